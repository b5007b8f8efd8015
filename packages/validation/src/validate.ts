// One function for each kind of object, which returns that kind's errors.
import type {
  CloudProfile,
  Input,
  MachineDeployment,
  NamespacedCloudProfile,
  OperatingSystemConfig,
  Shoot,
  Worker,
} from '@gardener-inplace/api';
import {
  requireKind,
  requireKnownKeys,
  requireOptions,
  sameContent,
} from '@gardener-inplace/api/internal';
import type { ShootRule } from './custom-rule.js';
import type { ValidationOptions } from './model/input.js';
import { namespacedProfileState, profileState } from './model/profile-state.js';
import { runBlocks, runRules, type FieldError } from './rule.js';
import { cloudProfileRules, namespacedCloudProfileRules } from './rules/cloud-profile.js';
import { readExtensionState, operatingSystemConfigRules, workerRules } from './rules/extensions.js';
import { checkKinds } from './rules/kinds.js';
import { machineDeploymentRules, readMachineDeploymentState } from './rules/machine-deployment.js';
import { namedParent } from './rules/shoot/named-profile.js';
import { judgeShoot } from './verdict.js';
import { requireKnownOptions } from './verdict/mistakes.js';
import type { JudgeShootOptions } from './verdict/request.js';

interface ShootValidationOptions extends Omit<JudgeShootOptions<ShootRule>, 'allowMissingProfile'> {
  /** The profile that the Shoot names. */
  readonly cloudProfile?: Input<CloudProfile> | Input<NamespacedCloudProfile> | undefined;
}

/**
 * Returns the errors of {@link judgeShoot} for a new Shoot.
 *
 * @throws TypeError as `judgeShoot` does.
 */
export function validateShootCreate(
  shoot: Input<Shoot>,
  options: ShootValidationOptions,
): readonly FieldError[] {
  return errorsOfVerdict({ shoot }, options);
}

/**
 * Returns the errors of {@link judgeShoot} for an update of the stored Shoot `old`.
 *
 * ```ts
 * const errors = validateShootUpdate(old, shoot, { cloudProfile, now: new Date() });
 * for (const { field, detail } of errors) console.error(`${field}: ${detail}`);
 * // spec.provider.workers[0].machine.type: cannot change from m5.large to m5.xlarge: an in-place
 * //   update keeps the machine
 * ```
 * @throws TypeError as `judgeShoot` does.
 */
export function validateShootUpdate(
  old: Input<Shoot>,
  shoot: Input<Shoot>,
  options: ShootValidationOptions,
): readonly FieldError[] {
  // Without `old`, the judge would take the update for a creation.
  return errorsOfVerdict({ old: old ?? {}, shoot }, options);
}

function errorsOfVerdict(
  { old, shoot }: { readonly old?: unknown; readonly shoot: unknown },
  options: ShootValidationOptions,
): readonly FieldError[] {
  requireKind(options ?? {}, 'set of options');
  const { cloudProfile, ...verdictOptions } = options ?? {};
  if ('allowMissingProfile' in verdictOptions) {
    throw new TypeError(
      'a list of errors cannot say what was left out: pass "allowMissingProfile" to judgeShoot',
    );
  }
  return judgeShoot(
    { ...(old !== undefined && { old }), shoot: shoot ?? null, cloudProfile },
    verdictOptions,
  ).errors;
}

/**
 * Validates the Kubernetes and machine image versions of a CloudProfile, and nothing else in it.
 * Pass `old` for an update.
 *
 * Gardener's feature gates for version life cycles and capabilities are assumed to be on. Expired
 * versions in a new profile are checked too, although Gardener's API server drops them unchecked.
 *
 * @throws TypeError without `now`, for an update or if the answer depends on the date.
 * @example
 * const errors = validateCloudProfile(cloudProfile, { now: new Date() });
 */
export function validateCloudProfile(
  profile: Input<CloudProfile>,
  options: ValidationOptions & {
    /** The stored profile, for an update. */
    readonly old?: Input<CloudProfile> | undefined;
  } = {},
): readonly FieldError[] {
  requireKnownOptions(options ?? {}, ['old']);
  const wrongKinds = checkKinds('CloudProfile', { profile, old: options?.old });
  if (wrongKinds.length > 0) return wrongKinds;
  return checkAtTime(options?.now, options?.old, (now) => {
    const state = profileState(profile, { ...options, now });
    return runBlocks(cloudProfileRules, state, state.settings.strict);
  });
}

/** Runs the check of a profile. Only one whose dates make no difference can do without the time. */
function checkAtTime(
  now: ValidationOptions['now'],
  old: unknown,
  check: (now: string | Date) => readonly FieldError[],
): readonly FieldError[] {
  if (now !== undefined) return check(now);
  const errors = check('1970-01-01T00:00:00Z');
  if (!old && sameContent(errors, check('9999-01-01T00:00:00Z'))) return errors;
  throw new TypeError('the option "now" is required, because the answer depends on the date');
}

/**
 * Validates the versions of a NamespacedCloudProfile against its parent. Pass `old` for an update.
 *
 * @throws TypeError without `now`, for an update or if the answer depends on the date.
 * @example
 * const errors = validateNamespacedCloudProfile({ profile, parent }, { now: new Date() });
 */
export function validateNamespacedCloudProfile(
  request: {
    /** The NamespacedCloudProfile to store. */
    readonly profile: Input<NamespacedCloudProfile>;
    /** The stored one, for an update. */
    readonly old?: Input<NamespacedCloudProfile>;
    /** The CloudProfile that `spec.parent` names. */
    readonly parent: Input<CloudProfile>;
  },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateNamespacedCloudProfile', request, [], ['profile', 'parent']);
  requireKnownKeys(request, ['profile', 'old', 'parent'], 'key');
  requireKnownOptions(options ?? {});
  const { profile, old, parent } = request;
  const wrongKinds = [
    ...checkKinds('NamespacedCloudProfile', { profile, old }),
    ...checkKinds('CloudProfile', { parent }),
  ];
  if (wrongKinds.length > 0) return wrongKinds;
  const parentErrors = runRules([namedParent], request);
  if (parentErrors.length > 0) return parentErrors;
  return checkAtTime(options?.now, old, (now) => {
    const state = namespacedProfileState(request, { ...options, now });
    return runBlocks(namespacedCloudProfileRules, state, state.settings.strict);
  });
}

/**
 * Validates a MachineDeployment. machine-controller-manager does not reconcile one that fails these
 * rules.
 *
 * @source machine-controller-manager ValidateMachineDeployment
 * @example
 * const errors = validateMachineDeployment(machineDeployment);
 */
export function validateMachineDeployment(
  machineDeployment: Input<MachineDeployment>,
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireKnownOptions(options ?? {});
  const wrongKinds = checkKinds('MachineDeployment', { machineDeployment });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = readMachineDeploymentState(machineDeployment, options);
  return runBlocks(machineDeploymentRules, state, state.settings.strict);
}

/** Validates the required and immutable fields of a Worker. Pass `old` for an update. */
export function validateWorkerResource(
  request: { readonly worker: Input<Worker>; readonly old?: Input<Worker> },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateWorkerResource', request, [], ['worker']);
  requireKnownKeys(request, ['worker', 'old'], 'key');
  requireKnownOptions(options ?? {});
  const { worker, old } = request;
  const wrongKinds = checkKinds('Worker', { worker, old });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = readExtensionState(old, worker, options);
  return runBlocks(workerRules, state, state.settings.strict);
}

/**
 * Validates the in-place section and immutable fields of an OperatingSystemConfig. Pass `old` for
 * an update.
 */
export function validateOperatingSystemConfig(
  request: {
    readonly operatingSystemConfig: Input<OperatingSystemConfig>;
    readonly old?: Input<OperatingSystemConfig>;
  },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateOperatingSystemConfig', request, [], ['operatingSystemConfig']);
  requireKnownKeys(request, ['operatingSystemConfig', 'old'], 'key');
  requireKnownOptions(options ?? {});
  const { operatingSystemConfig, old } = request;
  const wrongKinds = checkKinds('OperatingSystemConfig', { operatingSystemConfig, old });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = readExtensionState(old, operatingSystemConfig, options);
  return runBlocks(operatingSystemConfigRules, state, state.settings.strict);
}
