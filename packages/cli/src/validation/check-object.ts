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
} from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import { type CheckedKind, kindError, recognizeKind } from '../files/kinds.js';
import { changedShoot } from '../shoots/apply.js';
import type { Profiles } from '../shoots/profiles.js';
import { assumedVersions, listShootVersions, withoutProfile } from '../shoots/shoot-files.js';
import { deploymentDrainWarnings, poolDrainWarnings } from './drain-limits.js';

type Plain = Readonly<Record<string, unknown>>;

export interface Checked {
  /** How far the check went: `structure` where rules would say more, had they what they need. */
  readonly depth: 'nothing' | 'structure' | 'rules';
  readonly errors: readonly FieldError[];
  /** What was not checked, and why. */
  readonly note?: string | undefined;
  /** What is allowed, but probably not meant. */
  readonly warnings?: readonly string[];
}

interface Request {
  readonly object: unknown;
  readonly old: unknown;
  readonly profile: CloudProfile | undefined;
  readonly options: JudgeShootOptions;
}

type Check = (request: Request) => readonly FieldError[] | undefined;

/**
 * Rules by kind; undefined where what they need is not given. Each kind's objects have its
 * structure by then.
 */
const checksByKind: Partial<Readonly<Record<CheckedKind, Check>>> = {
  CloudProfile: ({ object, old, options }) =>
    validateCloudProfile(object as CloudProfile, { ...options, old: old as CloudProfile }),
  NamespacedCloudProfile: ({ object, old, profile, options }) =>
    profile &&
    validateNamespacedCloudProfile(
      {
        profile: object as NamespacedCloudProfile,
        parent: profile,
        ...before(old as NamespacedCloudProfile),
      },
      options,
    ),
  MachineDeployment: ({ object, options }) =>
    validateMachineDeployment(object as MachineDeployment, options),
  Worker: ({ object, old, options }) =>
    validateWorkerResource({ worker: object as Worker, ...before(old as Worker) }, options),
  OperatingSystemConfig: ({ object, old, options }) =>
    validateOperatingSystemConfig(
      {
        operatingSystemConfig: object as OperatingSystemConfig,
        ...before(old as OperatingSystemConfig),
      },
      options,
    ),
};

/** Whether a change of an object is judged by rules, which need its old form. */
export const hasRules = (kind: CheckedKind | undefined): boolean =>
  kind === 'Shoot' || kind === 'InPlacePool' || (kind !== undefined && kind in checksByKind);

/**
 * Structure first, then rules: a rule reads a field of the wrong type as absent. Unknown fields are
 * reported.
 */
export function checkObject(
  object: Plain,
  old: Plain | undefined,
  profiles: Profiles | undefined,
  options: JudgeShootOptions,
): Checked {
  const kind = recognizeKind(object);
  if (kind === undefined) {
    const error = kindError(object);
    return error
      ? { depth: 'nothing', errors: [error] }
      : { depth: 'nothing', errors: [], note: 'this kind is not checked' };
  }
  if (kind === 'Shoot') {
    const cloudProfile = profiles?.ofShoot(object);
    const review = reviewShoot({ old, shoot: changedShoot(old, object), cloudProfile }, options);
    const { allowed, errors, unresolved, old: completed } = review;
    const warnings = allowed ? poolDrainWarnings(review.shoot) : [];
    if (allowed && cloudProfile === undefined) {
      return { depth: 'rules', errors, warnings, note: withoutProfile(unresolved) };
    }
    return {
      depth: 'rules',
      errors,
      warnings,
      note: assumedVersions(old as Shoot | undefined, listShootVersions(completed)),
    };
  }
  const structure = checkStructure(kind, object);
  if (structure.length > 0) return { depth: 'rules', errors: structure };
  const check = checksByKind[kind];
  const profile = kind === 'NamespacedCloudProfile' ? profiles?.parentOf(object) : undefined;
  const errors = check === undefined ? [] : check({ object, old, profile, options });
  const warnings =
    kind === 'MachineDeployment'
      ? deploymentDrainWarnings(object as unknown as MachineDeployment)
      : [];
  if (errors !== undefined) return { depth: 'rules', errors, warnings };
  return {
    depth: 'structure',
    errors: [],
    note: 'only the structure is checked; its parent is needed too (--cloudprofile)',
  };
}

const before = <T>(old: T | undefined): { readonly old?: T } => (old === undefined ? {} : { old });
