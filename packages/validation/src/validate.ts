// One function for each kind of object, which runs that kind's rules. For a Shoot these are only
// parts of the verdict; `judgeShoot` in verdict.ts reaches the whole.
import type {
  CloudProfile,
  Input,
  MachineDeployment,
  NamespacedCloudProfile,
  OperatingSystemConfig,
  Shoot,
  Worker,
} from '@gardener-inplace/api';
import { requireOptions, warnOfKind } from '@gardener-inplace/api/internal';
import { readAdmissionContext, type AdmissionRequest } from './model/admission.js';
import type { ValidationOptions } from './model/input.js';
import { namespacedProfileState, profileState } from './model/profile-state.js';
import { shootState, shootUpdate } from './model/shoot-update.js';
import { runBlocks, type FieldError } from './rule.js';
import { cloudProfileRules, namespacedCloudProfileRules } from './rules/cloud-profile.js';
import { readExtensionState, operatingSystemConfigRules, workerRules } from './rules/extensions.js';
import { checkKinds, readRequest } from './rules/kinds.js';
import { machineDeploymentRules, readMachineDeploymentState } from './rules/machine-deployment.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from './rules/shoot-rules.js';

interface ShootValidationOptions extends ValidationOptions {
  /**
   * The profile that the Shoot names. Default: none, so versions, images and machine types are not
   * looked up.
   */
  readonly cloudProfile?: Input<CloudProfile> | undefined;
}

/**
 * Returns the errors of a new Shoot, but leaves out the structure, the defaults and, unless you
 * pass one, the CloudProfile. Only `options.cloudProfile` shows whether versions and machine types
 * are offered, and whether an image supports in-place updates. This function never throws on a
 * malformed Shoot. For a verdict, use `judgeShoot`.
 */
export function validateShootCreate(
  shoot: Input<Shoot>,
  options: ShootValidationOptions = {},
): readonly FieldError[] {
  const wrongKinds = checkKinds('Shoot', { shoot });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = shootState(shoot, options);
  return withProfileErrors(
    runBlocks(shootCreateRules, state, state.settings.strict),
    { operation: 'create', shoot },
    options,
  );
}

/**
 * Returns the errors of a Shoot update, but leaves out the structure, the defaults, the provider's
 * rules and, unless you pass one, the CloudProfile. Only `options.cloudProfile` shows
 * `minVersionForUpdate`, whether an image supports in-place updates, and whether versions and
 * machine types are offered. Pools are matched by name, and `status` is read from the new Shoot.
 * For a verdict, use `judgeShoot`.
 *
 * ```ts
 * for (const { field, detail } of validateShootUpdate(old, shoot, { cloudProfile }))
 *   console.error(`${field}: ${detail}`);
 * // spec.provider.workers[0].machine.type: cannot change from m5.large to m5.xlarge: an in-place
 * //   update keeps the machine
 * ```
 */
export function validateShootUpdate(
  old: Input<Shoot>,
  shoot: Input<Shoot>,
  options: ShootValidationOptions = {},
): readonly FieldError[] {
  const wrongKinds = checkKinds('Shoot', { old, shoot });
  if (wrongKinds.length > 0) return wrongKinds;
  const update = shootUpdate(old, shoot, options);
  return withProfileErrors(
    runBlocks(shootUpdateRules, update, update.settings.strict),
    { operation: 'update', old, shoot },
    options,
  );
}

function withProfileErrors(
  errors: readonly FieldError[],
  request: Omit<Parameters<typeof admitShoot>[0], 'cloudProfile'>,
  options: ShootValidationOptions,
): readonly FieldError[] {
  warnOfKind(options, 'set of options');
  const cloudProfile = options?.cloudProfile ?? undefined;
  if (cloudProfile === undefined) return errors;
  // Both sets of rules report a field that cannot be read.
  const reported = new Set(errors.map(({ rule, field }) => `${rule} ${field}`));
  return [
    ...errors,
    ...admitShoot({ ...request, cloudProfile }, options).filter(
      ({ rule, field }) => !reported.has(`${rule} ${field}`),
    ),
  ];
}

/**
 * A request to store a Shoot. Deletions, and updates that change neither spec nor metadata, are not
 * checked.
 */
export interface ShootAdmissionRequest extends AdmissionRequest {
  readonly old?: Shoot;
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
}

/**
 * Checks a Shoot's versions, images, machine types and zones against its CloudProfile, but leaves
 * out the structure, the defaults and all other rules. Call it after {@link validateShootCreate} or
 * {@link validateShootUpdate} has passed. `options.now` determines which versions have expired. For
 * a verdict, use `judgeShoot`: this is only its last step.
 */
export function admitShoot(
  request: Pick<ShootAdmissionRequest, 'operation'> &
    Input<Omit<ShootAdmissionRequest, 'operation'>>,
  options: ValidationOptions = {},
): readonly FieldError[] {
  if (request?.operation !== 'delete') {
    requireOptions('admitShoot', request, [], ['shoot', 'cloudProfile']);
  }
  const { cloudProfile, errors } = readRequest(request);
  if (errors.length > 0 && request.operation !== 'delete') return errors;
  const admission = readAdmissionContext({ ...request, cloudProfile }, options);
  return runBlocks(admissionRules, admission, admission.settings.strict);
}

/**
 * Validates the Kubernetes and machine image versions of a CloudProfile, and nothing else in it.
 * Pass `old` for an update.
 */
export function validateCloudProfile(
  profile: Input<CloudProfile>,
  options: ValidationOptions & {
    /** The stored profile, for an update. */
    readonly old?: Input<CloudProfile> | undefined;
  } = {},
): readonly FieldError[] {
  const wrongKinds = checkKinds('CloudProfile', { profile, old: options?.old });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = profileState(profile, options);
  return runBlocks(cloudProfileRules, state, state.settings.strict);
}

/**
 * Validates the versions of a NamespacedCloudProfile against its parent. Pass `old` for an update.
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
  const { profile, old, parent } = request;
  const wrongKinds = [
    ...checkKinds('NamespacedCloudProfile', { profile, old }),
    ...checkKinds('CloudProfile', { parent }),
  ];
  if (wrongKinds.length > 0) return wrongKinds;
  const state = namespacedProfileState(request, options);
  return runBlocks(namespacedCloudProfileRules, state, state.settings.strict);
}

/**
 * Validates a MachineDeployment. machine-controller-manager does not reconcile one that fails these
 * rules.
 *
 * @source machine-controller-manager ValidateMachineDeployment
 */
export function validateMachineDeployment(
  machineDeployment: Input<MachineDeployment>,
  options: ValidationOptions = {},
): readonly FieldError[] {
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
  const { operatingSystemConfig, old } = request;
  const wrongKinds = checkKinds('OperatingSystemConfig', { operatingSystemConfig, old });
  if (wrongKinds.length > 0) return wrongKinds;
  const state = readExtensionState(old, operatingSystemConfig, options);
  return runBlocks(operatingSystemConfigRules, state, state.settings.strict);
}
