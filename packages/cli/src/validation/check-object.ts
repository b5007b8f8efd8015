// Checks one object for `kubectl inplace validate`, with the rules of its kind. InPlacePools are
// checked in in-place-pools.ts, because they need the other objects in the files.
import {
  type CloudProfile,
  type MachineDeployment,
  type NamespacedCloudProfile,
  type OperatingSystemConfig,
  type Shoot,
  type Worker,
} from '@gardener-inplace/api';
import {
  checkStructure,
  type FieldError,
  validateCloudProfile,
  validateMachineDeployment,
  validateNamespacedCloudProfile,
  validateOperatingSystemConfig,
  validateWorkerResource,
  type JudgeShootOptions,
  type ValidationOptions,
} from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import {
  type CheckedKind,
  findKindError,
  recognizeKind,
  type UncheckedObject,
} from '../files/kinds.js';
import { shootAfterApply } from '../shoots/apply.js';
import {
  findUnchecked,
  isProfileMissing,
  type Profiles,
  type Unchecked,
  withProfileHelp,
} from '../shoots/profiles.js';
import { describeAssumedVersions, listShootVersions } from '../shoots/shoot-files.js';
import { deploymentDrainWarnings, poolDrainWarnings } from './drain-limits.js';
import { checkFileModes } from './node-config.js';
import type { UsersCheck } from './profile-users.js';

/** The result of checking one object. */
export interface ObjectCheck {
  /** How far the check went. It is `structure` if the rules need an object that is missing. */
  readonly depth: 'nothing' | 'structure' | 'rules';
  readonly errors: readonly FieldError[];
  /** What was left out for lack of a profile. */
  readonly unchecked?: Unchecked;
  /** What was skipped or assumed. */
  readonly note?: string | undefined;
  /** What is allowed, but probably not intended. */
  readonly warnings?: readonly string[];
}

interface RuleInput {
  /** Its structure has been checked, so it can be cast to the type of its kind. */
  readonly object: unknown;
  readonly old: unknown;
  /** The parent of a NamespacedCloudProfile, if it is in the files. */
  readonly parent: CloudProfile | undefined;
  readonly options: ValidationOptions;
}

/** Applies the rules of one kind. */
type Rules = (input: RuleInput) => readonly FieldError[];

const rulesByKind: Partial<Readonly<Record<CheckedKind, Rules>>> = {
  CloudProfile: ({ object, old, options }) =>
    validateCloudProfile(object as CloudProfile, { ...options, old: old as CloudProfile }),
  NamespacedCloudProfile: ({ object, old, parent, options }) => {
    const profile = object as NamespacedCloudProfile;
    return validateNamespacedCloudProfile(
      { profile, parent: parent as CloudProfile, ...oldIfAny(old as NamespacedCloudProfile) },
      options,
    );
  },
  MachineDeployment: ({ object, options }) =>
    validateMachineDeployment(object as MachineDeployment, options),
  Worker: ({ object, old, options }) =>
    validateWorkerResource({ worker: object as Worker, ...oldIfAny(old as Worker) }, options),
  OperatingSystemConfig: ({ object, old, options }) => {
    const operatingSystemConfig = object as OperatingSystemConfig;
    const change = { operatingSystemConfig, ...oldIfAny(old as OperatingSystemConfig) };
    return [
      ...validateOperatingSystemConfig(change, options),
      ...checkFileModes(operatingSystemConfig),
    ];
  },
};

/**
 * Checks the creation of an object, or its update if `old` is given. Unknown fields are errors.
 *
 * @param checkUsers Pass it with `old`, or a profile is not checked against its Shoots.
 */
export function checkObject(
  object: UncheckedObject,
  old: UncheckedObject | undefined,
  profiles: Profiles | undefined,
  options: JudgeShootOptions,
  checkUsers?: UsersCheck,
): ObjectCheck {
  const kind = recognizeKind(object);
  if (kind === undefined) return checkUnrecognizedKind(object);
  if (kind === 'Shoot') return checkShoot(object, old, profiles?.ofShoot(object), options);

  // The structure comes first, because a rule would read a field of the wrong type as absent.
  const structureErrors = checkStructure(kind, object);
  if (structureErrors.length > 0) return { depth: 'rules', errors: structureErrors };

  const rules = rulesByKind[kind];
  const parent = kind === 'NamespacedCloudProfile' ? profiles?.parentOf(object) : undefined;
  const { allowMissingProfile, ...ruleOptions } = options;
  const errors = rules === undefined ? [] : rules({ object, old, parent, options: ruleOptions });
  if (allowMissingProfile && errors.some(isProfileMissing)) {
    const unchecked = { unresolved: ['spec'], warnings: ['not checked against its parent: spec'] };
    return { depth: 'structure', errors: [], unchecked };
  }

  const isProfile = kind === 'CloudProfile' || kind === 'NamespacedCloudProfile';
  if (isProfile && old && checkUsers && errors.length === 0) {
    return { depth: 'rules', ...checkUsers({ old, profile: object, parent }, ruleOptions) };
  }

  const warnings =
    kind === 'MachineDeployment'
      ? deploymentDrainWarnings(object as unknown as MachineDeployment)
      : [];
  return { depth: 'rules', errors: withProfileHelp(errors), warnings };
}

/** Whether a kind has rules, which may need the whole old object to judge a change. */
export function hasRules(kind: CheckedKind | undefined): boolean {
  if (kind === undefined) return false;
  return kind === 'Shoot' || kind === 'InPlacePool' || kind in rulesByKind;
}

function checkUnrecognizedKind(object: UncheckedObject): ObjectCheck {
  const error = findKindError(object);
  if (error) return { depth: 'nothing', errors: [error] };
  return { depth: 'nothing', errors: [], note: 'this kind is not checked' };
}

function checkShoot(
  object: UncheckedObject,
  old: UncheckedObject | undefined,
  cloudProfile: CloudProfile | undefined,
  options: JudgeShootOptions,
): ObjectCheck {
  const review = reviewShoot(
    { old: old ?? null, shoot: shootAfterApply(old, object), cloudProfile },
    options,
  );
  const warnings = review.allowed ? poolDrainWarnings(review.shoot) : [];
  const note = describeAssumedVersions(old as Shoot | undefined, listShootVersions(review.old));
  const errors = withProfileHelp(review.errors);
  return { depth: 'rules', errors, unchecked: findUnchecked(review), warnings, note };
}

/** Returns `{ old }` for an update, and leaves the key out for a creation. */
const oldIfAny = <T>(old: T | undefined): { readonly old?: T } =>
  old === undefined ? {} : { old };
