// Gives each error of the rules a code, by which a form can word why a version cannot be chosen.
import type { FieldError } from '../rule.js';

/**
 * Why a version can't be chosen. Later releases may add codes, so show `detail` for those that you
 * don't know.
 */
export type ChoiceReasonCode =
  /** The version is lower than the current one. */
  | 'DOWNGRADE'
  /** The Kubernetes version is more than one minor ahead. */
  | 'SKIPS_MINOR'
  /** The image version supports no in-place updates, or none from the current version. */
  | 'NOT_REACHABLE'
  /**
   * The version belongs to another image, and an in-place pool cannot change its operating system.
   */
  | 'OTHER_IMAGE'
  /** The version has expired in the CloudProfile. */
  | 'EXPIRED'
  /** The CloudProfile lists the version, but does not offer it yet. */
  | 'NOT_YET_AVAILABLE'
  /**
   * The image version is not built for the architecture or the capabilities of the machine type.
   */
  | 'MACHINE_UNSUPPORTED'
  /** The image version lacks a container runtime of the pool. */
  | 'RUNTIME_MISSING'
  /** An image version does not run the Kubernetes version of its pool. */
  | 'KUBELET_UNSUPPORTED'
  /** A pool would be newer than the control plane, or more than three minors older. */
  | 'VERSION_SKEW'
  /**
   * The Shoot has a setting, such as a feature gate, that does not work with this Kubernetes
   * version.
   */
  | 'SETTING_UNSUPPORTED'
  /** A pool that would change is still being updated in place. */
  | 'UPDATE_IN_PROGRESS'
  /** The Shoot is being deleted. */
  | 'SHOOT_DELETING'
  /** The Shoot's control plane is moving to another seed. */
  | 'SHOOT_MIGRATING'
  /**
   * Any other rule: one of your own, or for example a limit of the CloudProfile that the Shoot
   * exceeds.
   */
  | 'OTHER';

/** An error that `judgeShoot` reports for a choice, with a code to select your own wording by. */
export interface ChoiceReason extends FieldError {
  readonly code: ChoiceReasonCode;
}

/**
 * The code for each rule. A key of the form `ID/problem` applies only to the errors with that
 * `params.problem`, and takes precedence over the rule's id alone.
 */
const codes: Readonly<Record<string, ChoiceReasonCode>> = {
  'STRICT-02': 'OTHER_IMAGE',
  'STRICT-03': 'DOWNGRADE',
  'STRICT-04': 'NOT_REACHABLE',
  'V-ADM-02': 'NOT_REACHABLE',
  'V-ADM-03': 'NOT_REACHABLE',
  'V-ADM-05': 'EXPIRED',
  'V-ADM-05/architecture': 'MACHINE_UNSUPPORTED',
  'V-ADM-05/unavailable': 'NOT_YET_AVAILABLE',
  'V-ADM-06/expired': 'EXPIRED',
  'V-ADM-06/unreadable-expiry': 'EXPIRED',
  'V-ADM-06/unavailable': 'NOT_YET_AVAILABLE',
  'V-ADM-07': 'KUBELET_UNSUPPORTED',
  'V-ADM-08': 'RUNTIME_MISSING',
  'V-ADM-10': 'MACHINE_UNSUPPORTED',
  'V-ADM-16': 'SHOOT_MIGRATING',
  'V-SHOOT-07': 'OTHER_IMAGE',
  'V-SHOOT-10': 'DOWNGRADE',
  'V-SHOOT-11': 'SKIPS_MINOR',
  'V-SHOOT-12/downgrade': 'DOWNGRADE',
  'V-SHOOT-12/skip': 'SKIPS_MINOR',
  'V-SHOOT-15': 'DOWNGRADE',
  'V-SHOOT-18': 'UPDATE_IN_PROGRESS',
  'V-SHOOT-27b/retired': 'SETTING_UNSUPPORTED',
  'V-SHOOT-32': 'SHOOT_DELETING',
  'V-SHOOT-34/ahead': 'VERSION_SKEW',
  'V-SHOOT-34/behind': 'VERSION_SKEW',
  'V-SHOOT-50': 'SETTING_UNSUPPORTED',
  'V-SHOOT-51': 'SETTING_UNSUPPORTED',
  'V-SHOOT-53': 'SETTING_UNSUPPORTED',
  'V-SHOOT-54': 'SETTING_UNSUPPORTED',
};

/** Adds the code to an error. */
export function toChoiceReason(error: FieldError): ChoiceReason {
  const { problem } = error.params;
  const problemCode = typeof problem === 'string' ? codes[`${error.rule}/${problem}`] : undefined;
  return { code: problemCode ?? codes[error.rule] ?? 'OTHER', ...error };
}

/** Whether updates to other versions first could remove all of these reasons. */
export const isOnlyTooFar = (reasons: readonly ChoiceReason[]): boolean =>
  reasons.every(({ code }) => code === 'SKIPS_MINOR' || code === 'NOT_REACHABLE');
