/**
 * Decides whether Gardener accepts a Shoot, a CloudProfile or a MachineDeployment, and which
 * versions a pool can reach in place.
 *
 * - Judge a Shoot: {@link judgeShoot}
 * - Fill a form and a progress bar: {@link versionChoices}, {@link updateProgress}
 * - Check other kinds: {@link checkStructure}, {@link validateCloudProfile},
 *   {@link validateNamespacedCloudProfile}, {@link validateMachineDeployment},
 *   {@link reviewInPlacePool}
 * - Plan updates: {@link planUpdatePath}, {@link nextMaintenance}, {@link cloudProfileImpact}
 * - Prepare the input: {@link findCloudProfile}, {@link asUpdateOf}
 * - Report errors: {@link toStatus}
 * - Write rules of your own: {@link forbidden}
 *
 * @packageDocumentation
 */

// Judge a Shoot
export { judgeShoot, type ShootJudgement } from './verdict.js';
export { validateShootCreate, validateShootUpdate } from './validate.js';
export type { JudgeShootOptions, ShootRequest } from './verdict/request.js';
export type { ValidationOptions } from './model/input.js';
export type { ErrorType, FieldError } from './rule.js';

// Fill a form and a progress bar
export {
  versionChoices,
  type ImageVersionChoice,
  type VersionChoice,
  type VersionChoices,
} from './form/version-choices.js';
export type { ChoiceReason, ChoiceReasonCode } from './form/reasons.js';
export {
  updateProgress,
  type PoolProgress,
  type Progress,
  type UpdateProgress,
} from './form/update-progress.js';

// Check other kinds
export { checkStructure, type StructureKind, type StructureOptions } from './rules/structure.js';
export {
  validateCloudProfile,
  validateNamespacedCloudProfile,
  validateMachineDeployment,
  validateOperatingSystemConfig,
  validateWorkerResource,
} from './validate.js';
export {
  reviewInPlacePool,
  type InPlacePoolReview,
  type InPlacePoolSurroundings,
} from './review-in-place-pool.js';

// Plan updates
export { planUpdatePath } from './planning/update-path.js';
export type {
  PathReason,
  PoolVersions,
  UpdatePath,
  UpdatePathRequest,
  UpdateStep,
} from './planning/path-types.js';
export { nextMaintenance, type MaintainedVersion } from './planning/maintenance.js';
export type { MaintenanceUpdate } from './planning/maintenance-forecast.js';
export type { Obstacle } from './planning/obstacles.js';
export { cloudProfileImpact } from './impact/cloud-profile-impact.js';
export type {
  CloudProfileChange,
  CloudProfileImpact,
  ControlPlaneOutlook,
  ForcedUpdate,
  Outlook,
  PoolOutlook,
  UnansweredShoot,
  UncheckedPart,
} from './impact/impact-types.js';

// Prepare the input
export { asUpdateOf } from './defaulting/edits.js';
export { findCloudProfile } from './find-profile.js';
export type { ProfileReference } from './rules/shoot/named-profile.js';
export { mergeCloudProfile } from './model/profile-overrides.js';

// Report errors
export { toStatus, type Status, type StatusCause, type StatusKind } from './status.js';
export { messages } from './rules/all-rules.js';

// Write rules of your own
export type { ShootRule, UserInfo } from './custom-rule.js';
export {
  fieldPath,
  forbidden,
  invalid,
  required,
  duplicate,
  notSupported,
  type FieldPath,
  type Finding,
  type Params,
  type Rule,
} from './rule.js';
export { semanticallyEqual } from './model/semantic-equality.js';
export type { Pool, ShootView } from './model/shoot.js';
export type { PoolPair, ShootState, ShootUpdate } from './model/shoot-update.js';
