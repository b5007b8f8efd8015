// What an image version says that it runs, and runs on.
import { type ImageVersion, runtimeTypesOf } from '../model/cloud-profile.js';
import { entriesOf, memberAt, membersOf, textOf, textsOf } from '../model/input.js';
import { isDefinedHere, type VersionLists } from '../model/profile-state.js';
import { isConstraint } from '../model/versions.js';
import { duplicate, forbidden, invalid, notSupported, required, type Rule } from '../rule.js';
import { type Findings, isLabelValue, repeated } from './field-checks.js';

const strategies = ['patch', 'minor', 'major'];
const knownArchitectures = ['amd64', 'arm64'];

const outside = (
  values: readonly string[],
  supported: readonly string[],
  at: (index: number) => ImageVersion['path'],
): Findings =>
  values.flatMap((value, index) =>
    supported.includes(value)
      ? []
      : notSupported(at(index), value, { problem: 'unknown', value, supported }),
  );

function imageRuntimeFindings({
  path,
  entry,
  kubeletVersionConstraint: constraint,
}: ImageVersion): Findings {
  const cris = entriesOf(memberAt(entry, 'cri'));
  const at = path.child('cri');
  const names = cris.map((cri) => textOf(memberAt(cri, 'name')) ?? '');
  return [
    ...repeated(names, (value, index) =>
      duplicate(at.index(index), value, { problem: 'twice', value }),
    ),
    ...outside(names, ['containerd'], (index) => at.index(index).child('name')),
    ...cris.flatMap((cri, place) => {
      const types = runtimeTypesOf(cri);
      const typeAt = (index: number) =>
        at.index(place).child('containerRuntimes').index(index).child('type');
      return [
        ...types.flatMap((value, index) =>
          value !== '' && isLabelValue(value)
            ? []
            : invalid(typeAt(index), value, { problem: 'name' }),
        ),
        ...repeated(types, (value, index) =>
          duplicate(typeAt(index), value, { problem: 'twice', value }),
        ),
      ];
    }),
    ...(constraint === undefined || isConstraint(constraint)
      ? []
      : [
          invalid(path.child('kubeletVersionConstraint'), constraint, {
            problem: 'constraint',
            value: constraint,
          }),
        ]),
  ];
}

/** Maintenance and admission read these to choose a version for a pool. */
export const knownImageSettings: Rule<VersionLists> = {
  id: 'V-CP-10',
  sentence:
    'An image has a known update strategy, and its versions have known runtimes and a readable kubelet constraint.',
  condition:
    'NotSupported for another strategy or CRI; Duplicate for a repeated CRI or runtime; Invalid for a malformed runtime or constraint.',
  source: 'ValidateMachineImage, validateContainerRuntimesInterfaces',
  messages: {
    'V-CP-10/unknown': '"{value}" is not supported; use {supported}',
    'V-CP-10/twice': '{value} is listed twice',
    'V-CP-10/name': 'must be a name such as gvisor',
    'V-CP-10/constraint': '"{value}" is not a constraint such as ">= 1.33, < 1.36"',
  },
  check: ({ own }) => [
    ...own.images.flatMap(({ path, updateStrategy = 'major' }) =>
      outside([updateStrategy], strategies, () => path.child('updateStrategy')),
    ),
    ...own.versions.flatMap(imageRuntimeFindings),
  ],
};

const flavorArchitectures = (entry: unknown): readonly string[] =>
  entriesOf(memberAt(entry, 'capabilityFlavors')).flatMap((each) =>
    textsOf(memberAt(each, 'architecture')),
  );

function flavorFindings(
  { path, entry }: ImageVersion,
  { capabilities, parent, isMigration }: VersionLists,
): Findings {
  const listed = textsOf(memberAt(entry, 'architectures'));
  const given = entriesOf(memberAt(entry, 'capabilityFlavors'));
  const at = path.child('capabilityFlavors');
  const architectureAt = (index: number) => path.child('architectures').index(index);
  if (capabilities.size === 0) {
    const refused =
      given.length > 0 && parent === undefined && !isMigration
        ? [forbidden(at, undefined, { problem: 'undefined' })]
        : [];
    const derived = listed.length === 0 && parent !== undefined ? flavorArchitectures(entry) : [];
    return [
      ...refused,
      ...outside(listed, knownArchitectures, architectureAt),
      ...outside(derived, knownArchitectures, () => at),
    ];
  }
  const offered = capabilities.get('architecture') ?? [];
  const isDerived =
    given.length === 0 && (parent !== undefined || (isMigration && offered.length > 1));
  const architectures = listed.length > 0 || !isMigration ? listed : ['amd64'];
  const flavors = isDerived
    ? architectures.map((architecture) => ({ architecture: [architecture] }))
    : given;
  if (flavors.length === 0 && offered.length > 1) {
    return [required(at, undefined, { problem: 'flavor' })];
  }
  const ofFlavors = flavors.map((each) => textsOf(memberAt(each, 'architecture')));
  const covered =
    ofFlavors.flat().length === 0 && offered.length === 1 ? offered : ofFlavors.flat();
  return [
    ...ofFlavors.flatMap(({ length }, index) => {
      const isAmbiguous = length > 1 || (length === 0 && offered.length > 1);
      if (!isAmbiguous) return [];
      const refuse = length > 1 ? invalid : required;
      return refuse(at.index(index).child('architecture'), undefined, { problem: 'flavor' });
    }),
    ...(listed.every((each) => covered.includes(each))
      ? []
      : [invalid(path.child('architectures'), listed, { problem: 'conflict' })]),
    ...flavors.flatMap((flavor, place) =>
      Object.entries(membersOf(flavor)).flatMap(([name, values]) =>
        capabilities.has(name)
          ? outside(textsOf(values), capabilities.get(name)!, (index) =>
              at.index(place).child(name).index(index),
            )
          : outside([name], [...capabilities.keys()], () => at.index(place)),
      ),
    ),
  ];
}

/** A pool gets an image version only if one of its flavors fits the machine type. */
export const knownFlavors: Rule<VersionLists> = {
  id: 'V-CP-11',
  sentence:
    "The architectures and flavors of an image version agree with each other, and with the profile's capabilities.",
  condition:
    'NotSupported for an unknown architecture, capability or value; Forbidden for flavors without machineCapabilities; Required or Invalid unless each flavor has one architecture.',
  exceptions: 'A NamespacedCloudProfile may use either form, whatever its parent uses.',
  source: 'validateMachineImageVersionFlavors',
  messages: {
    'V-CP-11/unknown': '"{value}" is not supported; use {supported}',
    'V-CP-11/undefined': 'needs spec.machineCapabilities; define them, or use architectures',
    'V-CP-11/flavor': 'each version needs flavors with exactly one architecture each',
    'V-CP-11/conflict': 'names an architecture that no flavor has',
  },
  check: (state) =>
    state.own.versions
      .filter((each) => isDefinedHere(each, state))
      .flatMap((each) => flavorFindings(each, state)),
};

/** The server fills in no defaults in a NamespacedCloudProfile. */
export const additionsComplete: Rule<VersionLists> = {
  id: 'V-NCP-06',
  sentence:
    'What a NamespacedCloudProfile adds is complete, and it leaves classifications of Kubernetes to its parent.',
  condition:
    'Required at cri of a new version, and at updateStrategy and architectures of a new image; Forbidden at the classification of a Kubernetes version, and at a changed updateStrategy of an image that the parent has.',
  source: 'ValidateMachineImageAdditionalConfig, validateMachineImageOverrides',
  messages: {
    'V-NCP-06/missing':
      'must be set, for example to {example}: a NamespacedCloudProfile gets no defaults',
    'V-NCP-06/classification': 'belongs to the parent; remove it',
    'V-NCP-06/strategy': 'cannot be changed, because the parent has image {image}',
  },
  check(state) {
    const { own, old, parent, capabilities } = state;
    const missing = (path: ImageVersion['path'], example: string) =>
      required(path, undefined, { problem: 'missing', example });
    const lacks = ({ entry }: ImageVersion, field: string): boolean =>
      entriesOf(memberAt(entry, field)).length === 0;
    const ofImages = own.images.flatMap(({ name, path, updateStrategy, versions }) => {
      const [inherited, before] = [parent, old].map((catalog) =>
        catalog?.images.find((each) => each.name === name),
      );
      const added = versions.filter((each) => isDefinedHere(each, state));
      const isBare = (imageVersion: ImageVersion): boolean =>
        capabilities.size === 0 &&
        lacks(imageVersion, 'architectures') &&
        flavorArchitectures(imageVersion.entry).length === 0;
      const isChanged =
        inherited && before && (before.updateStrategy ?? '') !== (updateStrategy ?? '');
      return [
        ...(!inherited && updateStrategy === undefined
          ? [missing(path.child('updateStrategy'), 'major')]
          : []),
        ...(isChanged
          ? [
              forbidden(path.child('updateStrategy'), updateStrategy, {
                problem: 'strategy',
                image: name,
              }),
            ]
          : []),
        ...added
          .filter((each) => lacks(each, 'cri'))
          .map((each) => missing(each.path.child('cri'), '[{name: containerd}]')),
        ...added
          .filter((each) => !inherited && isBare(each))
          .map((each) => missing(each.path.child('architectures'), '[amd64]')),
      ];
    });
    const classified = own.kubernetes.filter(({ classification }) => classification !== undefined);
    return [
      ...ofImages,
      ...classified.map(({ path }) =>
        forbidden(path.child('classification'), undefined, { problem: 'classification' }),
      ),
    ];
  },
};
