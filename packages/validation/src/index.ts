/**
 * Decides whether Gardener accepts a Shoot, a CloudProfile or a MachineDeployment, and which
 * versions a pool can reach in place.
 *
 * - Get the verdict on a Shoot: {@link judgeShoot}
 * - Fill a form and a progress bar: {@link versionChoices}, {@link updateProgress}
 * - Check other kinds: {@link checkStructure}, {@link validateCloudProfile},
 *   {@link validateNamespacedCloudProfile}, {@link validateMachineDeployment},
 *   {@link reviewInPlacePool}
 * - Plan updates: {@link planUpdatePath}, {@link nextMaintenance}
 * - Prepare the input: {@link asUpdateOf}, {@link mergeCloudProfile}
 * - Report errors: {@link forbidden}, {@link toStatus}
 *
 * @packageDocumentation
 */

export type { ShootRule } from './custom-rule.js';
export { defaultPool, defaultShoot } from './defaulting/default-shoot.js';
export { asUpdateOf } from './defaulting/edits.js';
export { defaultMachineImages, type DefaultedImages } from './defaulting/machine-images.js';
export type { ChoiceReason, ChoiceReasonCode } from './form/reasons.js';
export {
  updateProgress,
  type PoolProgress,
  type Progress,
  type UpdateProgress,
} from './form/update-progress.js';
export {
  versionChoices,
  type ImageVersionChoice,
  type VersionChoice,
  type VersionChoices,
} from './form/version-choices.js';
export type { ValidationOptions } from './model/input.js';
export { mergeCloudProfile } from './model/profile-overrides.js';
export { semanticallyEqual } from './model/semantic-equality.js';
export {
  shootState,
  shootUpdate,
  type PoolPair,
  type ShootState,
  type ShootUpdate,
} from './model/shoot-update.js';
export type { Pool, ShootView } from './model/shoot.js';
export {
  nextMaintenance,
  type MaintainedVersion,
  type MaintenanceUpdate,
} from './planning/maintenance.js';
export type {
  PathReason,
  PoolVersions,
  UpdatePath,
  UpdatePathRequest,
  UpdateStep,
} from './planning/path-rules.js';
export { planUpdatePath } from './planning/update-path.js';
export {
  reviewInPlacePool,
  type InPlacePoolReview,
  type InPlacePoolSurroundings,
} from './review-in-place-pool.js';
export {
  duplicate,
  fieldPath,
  forbidden,
  invalid,
  notSupported,
  required,
  runRules,
  type Block,
  type ErrorType,
  type FieldError,
  type FieldPath,
  type Finding,
  type Params,
  type Rule,
} from './rule.js';
export { messages, ruleDescriptions, type RuleDescription } from './rules/all-rules.js';
export { pendingLockRules, shootCreateRules, shootUpdateRules } from './rules/shoot-rules.js';
export { checkStructure, type StructureKind, type StructureOptions } from './rules/structure.js';
export { toStatus, type Status, type StatusCause, type StatusKind } from './status.js';
export {
  admitShoot,
  validateCloudProfile,
  validateMachineDeployment,
  validateNamespacedCloudProfile,
  validateOperatingSystemConfig,
  validateShootCreate,
  validateShootUpdate,
  validateWorkerResource,
  type ShootAdmissionRequest,
} from './validate.js';
export {
  judgeShoot,
  shootVerdict,
  type JudgeShootOptions,
  type ShootJudgement,
  type ShootRequest,
} from './verdict.js';
