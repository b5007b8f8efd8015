// Rules for what a profile says about its machine images: their update strategies, container
// runtimes and architectures. A flavor is one build of an image version, such as that for arm64.
import { type ImageCatalog, type ImageVersion, runtimeTypesOf } from '../model/cloud-profile.js';
import { entriesOf, memberAt, membersOf, textOf, textsOf } from '../model/input.js';
import { isDefinedHere, type VersionLists } from '../model/profile-state.js';
import { isConstraint } from '../model/versions.js';
import {
  duplicate,
  type FieldPath,
  type Finding,
  forbidden,
  invalid,
  required,
  type Rule,
} from '../rule.js';
import { collect, type Findings, oneOf, repeated } from './field-checks.js';
import { isLabelValue } from './string-formats.js';

const updateStrategies = ['patch', 'minor', 'major'];
const knownArchitectures = ['amd64', 'arm64'];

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
    ...collect(own.images, ({ path, updateStrategy }) =>
      oneOf(updateStrategy, path.child('updateStrategy'), updateStrategies),
    ),
    ...collect(own.versions, (version) => [
      ...checkCris(version),
      ...checkKubeletConstraint(version),
    ]),
  ],
};

/** Checks the list `cri`, which names the container runtime interfaces of an image version. */
function checkCris({ path, entry }: ImageVersion): Findings {
  const cris = entriesOf(memberAt(entry, 'cri'));
  const criPath = path.child('cri');
  const names = cris.map((cri) => textOf(memberAt(cri, 'name')) ?? '');
  return [
    ...repeated(names, (name, index) => listedTwice(criPath.index(index), name)),
    ...collect(names, (name, index) =>
      oneOf(name, criPath.index(index).child('name'), ['containerd']),
    ),
    ...collect(cris, (cri, index) => checkRuntimeTypes(cri, criPath.index(index))),
  ];
}

function checkRuntimeTypes(cri: unknown, path: FieldPath): Findings {
  const types = runtimeTypesOf(cri);
  const typePath = (index: number) => path.child('containerRuntimes').index(index).child('type');
  const malformed = collect(types, (type, index) => {
    const isName = type !== '' && isLabelValue(type);
    return isName ? [] : [invalid(typePath(index), type, { problem: 'name' })];
  });
  return [...malformed, ...repeated(types, (type, index) => listedTwice(typePath(index), type))];
}

const listedTwice = (path: FieldPath, value: string): Finding =>
  duplicate(path, value, { problem: 'twice', value });

function checkKubeletConstraint({ path, kubeletVersionConstraint: value }: ImageVersion): Findings {
  if (value === undefined || isConstraint(value)) return [];
  return [invalid(path.child('kubeletVersionConstraint'), value, { problem: 'constraint', value })];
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
    collect(state.own.versions, (version) => {
      if (!isDefinedHere(version, state)) return [];
      return state.capabilities.size === 0
        ? checkWithoutCapabilities(version, state)
        : checkWithCapabilities(version, state);
    }),
};

const architecturesOf = (version: ImageVersion): readonly string[] =>
  textsOf(memberAt(version.entry, 'architectures'));

const flavorsOf = (version: ImageVersion): readonly unknown[] =>
  entriesOf(memberAt(version.entry, 'capabilityFlavors'));

const listFlavorArchitectures = (flavors: readonly unknown[]): readonly string[] =>
  flavors.flatMap((flavor) => textsOf(memberAt(flavor, 'architecture')));

/** Checks a version in a profile without `machineCapabilities`, where `architectures` counts. */
function checkWithoutCapabilities(version: ImageVersion, state: VersionLists): Findings {
  const isNamespaced = state.parent !== undefined;
  const architectures = architecturesOf(version);
  const flavors = flavorsOf(version);
  const flavorsPath = version.path.child('capabilityFlavors');

  // A NamespacedCloudProfile may name its architectures in flavors instead.
  if (isNamespaced && architectures.length === 0) {
    return collect(listFlavorArchitectures(flavors), (architecture) =>
      oneOf(architecture, flavorsPath, knownArchitectures),
    );
  }

  const unknownArchitectures = collect(architectures, (architecture, index) =>
    oneOf(architecture, version.path.child('architectures').index(index), knownArchitectures),
  );
  // The server drops the flavors in the update that removes the capabilities.
  const mayHaveFlavors = isNamespaced || state.isMigration;
  if (flavors.length === 0 || mayHaveFlavors) return unknownArchitectures;
  return [forbidden(flavorsPath, undefined, { problem: 'undefined' }), ...unknownArchitectures];
}

/** Checks a version in a profile with `machineCapabilities`, where the flavors count. */
function checkWithCapabilities(version: ImageVersion, state: VersionLists): Findings {
  const profileArchitectures = state.capabilities.get('architecture') ?? [];
  const flavors = resolveFlavors(version, state, profileArchitectures);
  const path = version.path.child('capabilityFlavors');
  if (flavors.length === 0 && profileArchitectures.length > 1) {
    return [required(path, undefined, { problem: 'flavor' })];
  }

  return [
    ...collect(flavors, (flavor, index) =>
      checkOneArchitecture(flavor, path.index(index), profileArchitectures),
    ),
    ...checkArchitecturesHaveFlavors(version, flavors, profileArchitectures),
    ...collect(flavors, (flavor, index) => checkCapabilityValues(flavor, path.index(index), state)),
  ];
}

/**
 * Returns the flavors that a version lists, or else those that the server derives from its
 * `architectures`. The server derives flavors in a NamespacedCloudProfile, and in the update that
 * gives a CloudProfile with several architectures its first capabilities.
 */
function resolveFlavors(
  version: ImageVersion,
  { parent, isMigration }: VersionLists,
  profileArchitectures: readonly string[],
): readonly unknown[] {
  const flavors = flavorsOf(version);
  if (flavors.length > 0) return flavors;

  const isDerived = parent !== undefined || (isMigration && profileArchitectures.length > 1);
  if (!isDerived) return [];

  const architectures = architecturesOf(version);
  if (isMigration && architectures.length === 0) return [{ architecture: ['amd64'] }];
  return architectures.map((architecture) => ({ architecture: [architecture] }));
}

/** Checks that a flavor has one architecture. It may name none unless the profile has several. */
function checkOneArchitecture(
  flavor: unknown,
  flavorPath: FieldPath,
  profileArchitectures: readonly string[],
): Findings {
  const count = textsOf(memberAt(flavor, 'architecture')).length;
  const path = flavorPath.child('architecture');
  if (count > 1) return [invalid(path, undefined, { problem: 'flavor' })];
  if (count === 0 && profileArchitectures.length > 1) {
    return [required(path, undefined, { problem: 'flavor' })];
  }
  return [];
}

function checkArchitecturesHaveFlavors(
  version: ImageVersion,
  flavors: readonly unknown[],
  profileArchitectures: readonly string[],
): Findings {
  const flavorArchitectures = listFlavorArchitectures(flavors);
  // If no flavor names an architecture, the profile's only architecture is implied.
  const isImplied = flavorArchitectures.length === 0 && profileArchitectures.length === 1;
  const covered = isImplied ? profileArchitectures : flavorArchitectures;

  const architectures = architecturesOf(version);
  if (architectures.every((architecture) => covered.includes(architecture))) return [];
  return [invalid(version.path.child('architectures'), architectures, { problem: 'conflict' })];
}

/** Checks that a flavor uses only the capabilities and values that the profile defines. */
function checkCapabilityValues(
  flavor: unknown,
  path: FieldPath,
  { capabilities }: VersionLists,
): Findings {
  return collect(Object.entries(membersOf(flavor)), ([name, values]) => {
    const definedValues = capabilities.get(name);
    if (definedValues === undefined) return oneOf(name, path, [...capabilities.keys()]);
    return collect(textsOf(values), (value, index) =>
      oneOf(value, path.child(name).index(index), definedValues),
    );
  });
}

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
  check: (state) => [
    ...collect(state.own.images, (image) => checkNamespacedImage(image, state)),
    ...state.own.kubernetes
      .filter(({ classification }) => classification !== undefined)
      .map(({ path }) =>
        forbidden(path.child('classification'), undefined, { problem: 'classification' }),
      ),
  ],
};

type Image = ImageCatalog['images'][number];

/** Checks that an image has the fields that get no default, and keeps an inherited strategy. */
function checkNamespacedImage(image: Image, state: VersionLists): Findings {
  const { name, path, updateStrategy } = image;
  const isInParent = state.parent?.images.some((each) => each.name === name);
  const oldImage = state.old?.images.find((each) => each.name === name);
  const findings: Finding[] = [];

  const strategyPath = path.child('updateStrategy');
  if (!isInParent && updateStrategy === undefined) {
    findings.push(missingField(strategyPath, 'major'));
  }
  const hasStrategyChanged =
    oldImage !== undefined && (oldImage.updateStrategy ?? '') !== (updateStrategy ?? '');
  if (isInParent && hasStrategyChanged) {
    findings.push(forbidden(strategyPath, updateStrategy, { problem: 'strategy', image: name }));
  }

  const addedVersions = image.versions.filter((version) => isDefinedHere(version, state));
  for (const version of addedVersions) {
    if (lacksList(version, 'cri')) {
      findings.push(missingField(version.path.child('cri'), '[{name: containerd}]'));
    }
  }

  const needsArchitectures = !isInParent && state.capabilities.size === 0;
  if (needsArchitectures) {
    for (const version of addedVersions.filter(lacksArchitecture)) {
      findings.push(missingField(version.path.child('architectures'), '[amd64]'));
    }
  }
  return findings;
}

const missingField = (path: FieldPath, example: string): Finding =>
  required(path, undefined, { problem: 'missing', example });

const lacksList = ({ entry }: ImageVersion, field: string): boolean =>
  entriesOf(memberAt(entry, field)).length === 0;

const lacksArchitecture = (version: ImageVersion): boolean =>
  lacksList(version, 'architectures') && listFlavorArchitectures(flavorsOf(version)).length === 0;
