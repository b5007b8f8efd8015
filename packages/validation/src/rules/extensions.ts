// Rules for the two resources that Gardener hands to its extensions for a worker pool: the Worker
// and the OperatingSystemConfig.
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

/** Reads the fields that the rules use. The reader records each field that has the wrong type. */
const findWrongTypes = (object: unknown): readonly Defect[] => {
  const read = createReader();
  const path = fieldPath('spec');
  const spec = read.members(memberAt(object, 'spec'), path);
  for (const name of ['type', 'region', 'purpose', 'osVersion', 'kubeletVersion']) {
    read.text(spec, path, name);
  }

  const section = read.members(spec, path, 'inPlaceUpdates');
  read.text(section, path.child('inPlaceUpdates'), 'operatingSystemVersion');
  read.text(section, path.child('inPlaceUpdates'), 'kubelet');

  read.list(spec, path, 'pools').forEach((entry, index) => {
    const poolPath = path.child('pools').index(index);
    const pool = read.object(entry, poolPath);
    for (const name of ['name', 'machineType', 'architecture']) read.text(pool, poolPath, name);
    read.text(pool, poolPath, 'machineImage', 'name');
    read.text(pool, poolPath, 'machineImage', 'version');
  });
  return read.defects();
};

/** Builds what the rules look at, from unchecked objects. `old` is absent for a new resource. */
export const readExtensionState = (
  old: unknown,
  current: unknown,
  options: ValidationOptions,
): ExtensionState => ({
  settings: resolveSettings(options),
  old: old === undefined || old === null ? undefined : readExtension(old),
  current: readExtension(current),
  defects: findWrongTypes(current),
  contradictions: [],
});

/** An extension deletes what the stored spec describes. */
const unchangedInDeletion: Rule<ExtensionState> = {
  id: 'V-EXT-02b',
  sentence: 'The spec of an extension resource in deletion does not change.',
  condition:
    'Forbidden at spec when deletionTimestamp is set and the specs differ semantically; immutable fields are not checked then.',
  source: 'ValidateWorkerUpdate, ValidateOperatingSystemConfigUpdate',
  decisive: true,
  messages: { 'V-EXT-02b': 'cannot change while the object is being deleted' },
  check({ old, current }) {
    if (old === undefined || !current.isInDeletion) return [];
    return semanticallyEqual(old.spec, current.spec) ? [] : [forbidden(fieldPath('spec'))];
  },
};

/** After such a change, the extension that created the resources would no longer clean them up. */
const createImmutabilityRule = (fields: readonly string[]): Rule<ExtensionState> => ({
  id: 'V-EXT-02c',
  sentence: 'The type, region and purpose of an extension resource are immutable.',
  condition:
    'Invalid when type or region of a Worker, or type or purpose of an OperatingSystemConfig, differs from before.',
  source: 'ValidateWorkerUpdate, ValidateOperatingSystemConfigUpdate',
  messages: { 'V-EXT-02c': 'cannot change from {from} to {to}' },
  check({ old, current }) {
    if (old === undefined) return [];
    return fields.flatMap((field) => {
      const from = memberAt(old.spec, field) ?? '';
      const to = memberAt(current.spec, field) ?? '';
      return from === to ? [] : [invalid(fieldPath('spec', field), to, { field, from, to })];
    });
  },
});

/** A new extension would inherit resources it did not create, and the old one would orphan them. */
const immutableWorkerFields: Rule<ExtensionState> = createImmutabilityRule(['type', 'region']);

/** Type and purpose determine which extension handles it, and how. */
const immutableOperatingSystemConfigFields: Rule<ExtensionState> = createImmutabilityRule([
  'type',
  'purpose',
]);

const architectures: readonly unknown[] = ['amd64', 'arm64'];

/** Reports a field that is missing, empty or not a string. */
const requireString = (
  parent: unknown,
  path: FieldPath,
  ...names: readonly string[]
): readonly Finding[] => {
  const value = memberAt(parent, ...names);
  return typeof value === 'string' && value !== ''
    ? []
    : [required(path.child(...names), undefined, { field: names.join('.') })];
};

const checkWorkerPool = (pool: unknown, index: number): readonly Finding[] => {
  const path = fieldPath('spec', 'pools').index(index);
  const findings = [
    ...requireString(pool, path, 'machineType'),
    ...requireString(pool, path, 'machineImage', 'name'),
    ...requireString(pool, path, 'machineImage', 'version'),
    ...requireString(pool, path, 'name'),
  ];

  const architecture = memberAt(pool, 'architecture');
  if (architecture !== undefined && !architectures.includes(architecture)) {
    const params = { value: architecture, supported: architectures };
    findings.push(notSupported(path.child('architecture'), architecture, params));
  }
  return findings;
};

/**
 * A provider extension needs these fields to create machines. In-place restrictions are enforced on
 * the Shoot, not here.
 */
const workerFields: Rule<ExtensionState> = {
  id: 'V-EXT-02',
  sentence:
    'A Worker has a type, region and secret, and each pool has a name, machine type and image.',
  condition:
    'Required for each that is missing or empty; NotSupported for an architecture other than amd64 and arm64.',
  source: 'ValidateWorker of the extensions API',
  messages: { 'V-EXT-02': 'must be set to a supported value' },
  check: ({ current: { spec } }) => [
    ...requireString(spec, fieldPath('spec'), 'type'),
    ...requireString(spec, fieldPath('spec'), 'region'),
    ...requireString(spec, fieldPath('spec'), 'secretRef', 'name'),
    ...entriesOf(memberAt(spec, 'pools')).flatMap(checkWorkerPool),
  ],
};

/** Reports each field that is missing. An empty string counts as present. */
const requireFields = (
  parent: unknown,
  path: FieldPath,
  names: readonly string[],
): readonly Finding[] =>
  names
    .filter((name) => memberAt(parent, name) === undefined)
    .map((name) => required(path.child(name), undefined, { field: name }));

const specPath = fieldPath('spec');
const osUpdatePath = fieldPath('status', 'inPlaceUpdates', 'osUpdate');

const checkTargetVersions = ({
  current: { spec },
  settings,
}: ExtensionState): readonly Finding[] => {
  const section = memberAt(spec, 'inPlaceUpdates');
  if (section !== undefined) {
    return requireFields(section, specPath.child('inPlaceUpdates'), [
      'kubelet',
      'operatingSystemVersion',
    ]);
  }
  if (settings.vocabulary !== 'gep') return [];

  // GEP-0031 has no section, and puts the two versions directly into the spec.
  const gepFields = ['osVersion', 'kubeletVersion'];
  const asksForUpdate = gepFields.some((name) => memberAt(spec, name) !== undefined);
  return asksForUpdate ? requireFields(spec, specPath, gepFields) : [];
};

const checkOsUpdateCommand = ({ current: { object } }: ExtensionState): readonly Finding[] => {
  const osUpdate = memberAt(object, 'status', 'inPlaceUpdates', 'osUpdate');
  if (osUpdate === undefined) return [];

  // Gardener's releases have one object here, and GEP-0031 has a list of them.
  if (!Array.isArray(osUpdate)) return requireFields(osUpdate, osUpdatePath, ['command']);
  return osUpdate.flatMap((entry, index) =>
    requireFields(entry, osUpdatePath.index(index), ['command']),
  );
};

/**
 * A node that is given only one of its target versions would report success without reaching the
 * other.
 */
const inPlaceSectionComplete: Rule<ExtensionState> = {
  id: 'V-EXT-01',
  sentence:
    'An OperatingSystemConfig that asks for an in-place update names both versions, and its status names a command.',
  condition:
    'Required for each of kubelet and operatingSystemVersion missing from spec.inPlaceUpdates (an empty string is accepted), and for command missing from status.inPlaceUpdates.osUpdate.',
  source: 'CustomResourceDefinition operatingsystemconfigs.extensions.gardener.cloud',
  since: '1.113',
  messages: { 'V-EXT-01': 'must be set' },
  check: (state) => [...checkTargetVersions(state), ...checkOsUpdateCommand(state)],
};

/** The rules for a Worker. Its update strategies and versions are checked on the Shoot instead. */
export const workerRules: readonly Block<ExtensionState>[] = [
  [readable],
  [unchangedInDeletion, immutableWorkerFields],
  [workerFields],
];

export const operatingSystemConfigRules: readonly Block<ExtensionState>[] = [
  [readable],
  [unchangedInDeletion, immutableOperatingSystemConfigFields],
  [inPlaceSectionComplete],
];
