import {
  requireOptions,
  type CloudProfile,
  type Input,
  type MachineDeployment,
  type NamespacedCloudProfile,
  type OperatingSystemConfig,
  type Shoot,
  type Worker,
} from '@gardener-inplace/api';
import { shootAdmission, type AdmissionRequest } from './model/admission.js';
import type { ValidationOptions } from './model/input.js';
import { namespacedProfileState, profileState } from './model/profile-overrides.js';
import { shootState, shootUpdate } from './model/shoot-update.js';
import { runBlocks, type FieldError } from './rule.js';
import { cloudProfileRules, namespacedCloudProfileRules } from './rules/cloud-profile.js';
import { extensionState, operatingSystemConfigRules, workerRules } from './rules/extensions.js';
import { machineDeploymentRules, machineDeploymentState } from './rules/machine-deployment.js';
import { admissionRules, shootCreateRules, shootUpdateRules } from './rules/shoot-rules.js';

/**
 * May this Shoot be created? An empty list says yes.
 *
 * Static rules only: what the CloudProfile allows is {@link admitShoot}'s question, defaults are {@link defaultShoot}'s work.
 * Any shape of input is answered, none throws.
 */
export function validateShootCreate(shoot: Input<Shoot>, options: ValidationOptions = {}): readonly FieldError[] {
  const state = shootState(shoot, options);
  return runBlocks(shootCreateRules, state, state.settings.strict);
}

/**
 * May this Shoot become that one? An empty list says yes. Pools are matched by name; `status` is read from the new Shoot.
 *
 * ```ts
 * for (const { field, detail } of validateShootUpdate(old, shoot)) console.error(`${field}: ${detail}`);
 * // spec.provider.workers[0].machine.type: cannot change from m5.large to m5.xlarge: an in-place update keeps the machine
 * ```
 */
export function validateShootUpdate(old: Input<Shoot>, shoot: Input<Shoot>, options: ValidationOptions = {}): readonly FieldError[] {
  const update = shootUpdate(old, shoot, options);
  return runBlocks(shootUpdateRules, update, update.settings.strict);
}

/** A request to store a Shoot. Nothing is asked when neither spec nor metadata changed, and nothing on deletion. */
export interface ShootAdmissionRequest extends AdmissionRequest {
  readonly old?: Shoot;
  readonly shoot: Shoot;
  readonly cloudProfile: CloudProfile;
}

/**
 * Does the CloudProfile allow the machine images this Shoot chooses? Ask it after {@link validateShootCreate} or
 * {@link validateShootUpdate} had nothing to say. `options.now` decides what has expired.
 */
export function admitShoot(
  request: Pick<ShootAdmissionRequest, 'operation'> & Input<Omit<ShootAdmissionRequest, 'operation'>>,
  options: ValidationOptions = {},
): readonly FieldError[] {
  if (request?.operation !== 'delete') requireOptions('admitShoot', request, [], ['shoot', 'cloudProfile']);
  const admission = shootAdmission(request, options);
  return runBlocks(admissionRules, admission, admission.settings.strict);
}

/**
 * Are the machine image versions of a CloudProfile readable?
 */
export function validateCloudProfile(profile: Input<CloudProfile>, options: ValidationOptions = {}): readonly FieldError[] {
  const state = profileState(profile, options);
  return runBlocks(cloudProfileRules, state, state.settings.strict);
}

/**
 * Does a NamespacedCloudProfile leave its parent's versions alone? With `old` it is updated, without it is created.
 */
export function validateNamespacedCloudProfile(
  request: {
    readonly profile: Input<NamespacedCloudProfile>;
    readonly old?: Input<NamespacedCloudProfile>;
    readonly parent: Input<CloudProfile>;
  },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateNamespacedCloudProfile', request, [], ['profile', 'parent']);
  const state = namespacedProfileState(request, options);
  return runBlocks(namespacedCloudProfileRules, state, state.settings.strict);
}

/**
 * Would the machine controller act on this MachineDeployment? What fails here it drops without a word.
 *
 * @source machine-controller-manager ValidateMachineDeployment
 */
export function validateMachineDeployment(
  machineDeployment: Input<MachineDeployment>,
  options: ValidationOptions = {},
): readonly FieldError[] {
  const state = machineDeploymentState(machineDeployment, options);
  return runBlocks(machineDeploymentRules, state, state.settings.strict);
}

/**
 * Is a Worker complete, and unchanged where it must be? With `old` it is updated.
 */
export function validateWorkerResource(
  request: { readonly worker: Input<Worker>; readonly old?: Input<Worker> },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateWorkerResource', request, [], ['worker']);
  const state = extensionState(request.old, request.worker, options);
  return runBlocks(workerRules, state, state.settings.strict);
}

/**
 * Is the in-place section of an OperatingSystemConfig complete, and is it unchanged where it must be? With `old` it is updated.
 */
export function validateOperatingSystemConfig(
  request: { readonly operatingSystemConfig: Input<OperatingSystemConfig>; readonly old?: Input<OperatingSystemConfig> },
  options: ValidationOptions = {},
): readonly FieldError[] {
  requireOptions('validateOperatingSystemConfig', request, [], ['operatingSystemConfig']);
  const state = extensionState(request.old, request.operatingSystemConfig, options);
  return runBlocks(operatingSystemConfigRules, state, state.settings.strict);
}
