import {
  createReader,
  entriesOf,
  memberAt,
  membersOf,
  resolveSettings,
  textOf,
  type Defect,
  type InputProblems,
  type Settings,
  type ValidationOptions,
} from '../model/input.js';
import { semanticallyEqual } from '../model/semantic-equality.js';
import {
  fieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
  type Block,
  type FieldPath,
  type Finding,
  type Rule,
} from '../rule.js';
import { readable } from './structure.js';

/** An extension resource as the rules see it: a Worker or an OperatingSystemConfig. */
export interface ExtensionView {
  readonly object: unknown;
  readonly spec: unknown;
  readonly isInDeletion: boolean;
}

/** What rules about an extension resource look at. */
export interface ExtensionState extends InputProblems {
  readonly settings: Settings;
  readonly old: ExtensionView | undefined;
  readonly current: ExtensionView;
}

const readExtension = (object: unknown): ExtensionView => ({
  object: membersOf(object),
  spec: memberAt(object, 'spec'),
  isInDeletion: textOf(memberAt(object, 'metadata', 'deletionTimestamp')) !== undefined,
});

const wrongTypes = (object: unknown): readonly Defect[] => {
  const read = createReader();
  const path = fieldPath('spec');
  const spec = read.members(memberAt(object, 'spec'), path);
  read.text(spec, path, 'type');
  read.text(spec, path, 'region');
  read.text(spec, path, 'purpose');
  read.text(spec, path, 'osVersion');
  read.text(spec, path, 'kubeletVersion');
  const section = read.members(spec, path, 'inPlaceUpdates');
  read.text(section, path.child('inPlaceUpdates'), 'operatingSystemVersion');
  read.text(section, path.child('inPlaceUpdates'), 'kubelet');
  read.list(spec, path, 'pools').forEach((given, index) => {
    const at = path.child('pools').index(index);
    const pool = read.object(given, at);
    for (const names of [
      ['name'],
      ['machineType'],
      ['architecture'],
      ['machineImage', 'name'],
      ['machineImage', 'version'],
    ]) {
      read.text(pool, at, ...names);
    }
  });
  return read.defects();
};

/** Context for rules about an extension resource of any shape. Without an old one it is created. */
export const extensionState = (
  old: unknown,
  current: unknown,
  options: ValidationOptions,
): ExtensionState => ({
  settings: resolveSettings(options),
  old: old === undefined || old === null ? undefined : readExtension(old),
  current: readExtension(current),
  defects: wrongTypes(current),
  contradictions: [],
});

/** An extension deletes what the stored spec describes. */
export const unchangedInDeletion: Rule<ExtensionState> = {
  id: 'V-EXT-02b',
  sentence: 'The spec of an extension resource in deletion does not change.',
  condition:
    'Forbidden at spec when deletionTimestamp is set and the specs differ semantically; immutable fields are not checked then.',
  source: 'ValidateWorkerUpdate, ValidateOperatingSystemConfigUpdate',
  decisive: true,
  messages: { 'V-EXT-02b': 'cannot change while the object is being deleted' },
  check: ({ old, current }) =>
    old && current.isInDeletion && !semanticallyEqual(old.spec, current.spec)
      ? [forbidden(fieldPath('spec'))]
      : [],
};

/** After such a change, the extension that created the resources would no longer clean them up. */
const immutable = (fields: readonly string[]): Rule<ExtensionState> => ({
  id: 'V-EXT-02c',
  sentence: 'The type, region and purpose of an extension resource are immutable.',
  condition:
    'Invalid when type or region of a Worker, or type or purpose of an OperatingSystemConfig, differs from before.',
  source: 'ValidateWorkerUpdate, ValidateOperatingSystemConfigUpdate',
  messages: { 'V-EXT-02c': 'cannot change from {from} to {to}' },
  check: ({ old, current }) =>
    fields
      .map((field) => ({
        field,
        from: memberAt(old?.spec, field) ?? '',
        to: memberAt(current.spec, field) ?? '',
      }))
      .filter(({ from, to }) => old !== undefined && from !== to)
      .map(({ field, from, to }) => invalid(fieldPath('spec', field), to, { field, from, to })),
});

/** A new extension would inherit resources it did not create, and the old one would orphan them. */
export const immutableWorkerFields: Rule<ExtensionState> = immutable(['type', 'region']);

/** Type and purpose determine which extension handles it, and how. */
export const immutableOperatingSystemConfigFields: Rule<ExtensionState> = immutable([
  'type',
  'purpose',
]);

const architectures: readonly unknown[] = ['amd64', 'arm64'];

const emptyString = (
  parent: unknown,
  path: FieldPath,
  ...names: readonly string[]
): readonly Finding[] => {
  const value = memberAt(parent, ...names);
  return typeof value === 'string' && value !== ''
    ? []
    : [required(path.child(...names), undefined, { field: names.join('.') })];
};

const poolFindings = (pool: unknown, index: number): readonly Finding[] => {
  const path = fieldPath('spec', 'pools').index(index);
  const architecture = memberAt(pool, 'architecture');
  return [
    ...emptyString(pool, path, 'machineType'),
    ...emptyString(pool, path, 'machineImage', 'name'),
    ...emptyString(pool, path, 'machineImage', 'version'),
    ...emptyString(pool, path, 'name'),
    ...(architecture === undefined || architectures.includes(architecture)
      ? []
      : [
          notSupported(path.child('architecture'), architecture, {
            value: architecture,
            supported: architectures,
          }),
        ]),
  ];
};

/**
 * A provider extension needs these fields to create machines. In-place restrictions are enforced on
 * the Shoot, not here.
 */
export const workerFields: Rule<ExtensionState> = {
  id: 'V-EXT-02',
  sentence:
    'A Worker has a type, region and secret, and each pool has a name, machine type and image.',
  condition:
    'Required for each that is missing or empty; NotSupported for an architecture other than amd64 and arm64.',
  source: 'ValidateWorker of the extensions API',
  messages: { 'V-EXT-02': 'must be set to a supported value' },
  check: ({ current: { spec } }) => [
    ...emptyString(spec, fieldPath('spec'), 'type'),
    ...emptyString(spec, fieldPath('spec'), 'region'),
    ...emptyString(spec, fieldPath('spec'), 'secretRef', 'name'),
    ...entriesOf(memberAt(spec, 'pools')).flatMap(poolFindings),
  ],
};

const requireFields = (
  parent: unknown,
  path: FieldPath,
  names: readonly string[],
): readonly Finding[] =>
  names
    .filter((name) => memberAt(parent, name) === undefined)
    .map((name) => required(path.child(name), undefined, { field: name }));

const specPath = fieldPath('spec');
const updatePath = fieldPath('status', 'inPlaceUpdates', 'osUpdate');

const specFindings = ({ current: { spec }, settings }: ExtensionState): readonly Finding[] => {
  const section = memberAt(spec, 'inPlaceUpdates');
  const shipped =
    section === undefined
      ? []
      : requireFields(section, specPath.child('inPlaceUpdates'), [
          'kubelet',
          'operatingSystemVersion',
        ]);
  const gepNames = ['osVersion', 'kubeletVersion'];
  const isGep =
    settings.vocabulary === 'gep' &&
    section === undefined &&
    gepNames.some((name) => memberAt(spec, name) !== undefined);
  return [...shipped, ...(isGep ? requireFields(spec, specPath, gepNames) : [])];
};

const statusFindings = ({ current: { object } }: ExtensionState): readonly Finding[] => {
  const given = memberAt(object, 'status', 'inPlaceUpdates', 'osUpdate');
  if (given === undefined) return [];
  // GEP-0031 shows a list.
  if (Array.isArray(given)) {
    return given.flatMap((each, index) =>
      requireFields(each, updatePath.index(index), ['command']),
    );
  }
  return requireFields(given, updatePath, ['command']);
};

/**
 * A node that is given only one of its target versions would report success without reaching the
 * other.
 */
export const inPlaceSectionComplete: Rule<ExtensionState> = {
  id: 'V-EXT-01',
  sentence:
    'An OperatingSystemConfig that asks for an in-place update names both versions, and its status names a command.',
  condition:
    'Required for each of kubelet and operatingSystemVersion missing from spec.inPlaceUpdates (an empty string is accepted), and for command missing from status.inPlaceUpdates.osUpdate.',
  source: 'CustomResourceDefinition operatingsystemconfigs.extensions.gardener.cloud',
  since: '1.113',
  messages: { 'V-EXT-01': 'must be set' },
  check: (state) => [...specFindings(state), ...statusFindings(state)],
};

/** A Worker: no rule about strategies, versions or in-place sections. */
export const workerRules: readonly Block<ExtensionState>[] = [
  [readable],
  [unchangedInDeletion, immutableWorkerFields],
  [workerFields],
];

/** An OperatingSystemConfig. */
export const operatingSystemConfigRules: readonly Block<ExtensionState>[] = [
  [readable],
  [unchangedInDeletion, immutableOperatingSystemConfigFields],
  [inPlaceSectionComplete],
];
