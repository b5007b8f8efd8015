// The types of what `planUpdatePath` takes and returns.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';

/** What a pool runs. */
export interface PoolVersions {
  /** `1.34.7`. A request may also have `v1.34.7`, as kubectl prints it. */
  readonly kubernetes: string;
  readonly image: { readonly name: string; readonly version: string };
}

/** One update of every node of the pool. */
export interface UpdateStep extends PoolVersions {
  /** What the step changes; both at once is still one update. */
  readonly changes: readonly ('kubernetes' | 'image')[];
  /** Ids of the rules that the step breaks. Empty if the step is allowed. */
  readonly rulesBroken: readonly string[];
  /**
   * Which of the step's new versions have expired. Existing pools may still use them. Absent if
   * none has.
   */
  readonly expired?: readonly ('kubernetes' | 'image')[];
  /**
   * The version that the control plane must get first, because a pool with a version of its own
   * would pass it. Otherwise absent.
   */
  readonly controlPlane?: string;
}

/** Why a step is not allowed. */
export interface PathReason {
  /** Position in `steps`. */
  readonly step: number;
  /** Id of the rule that the step breaks. */
  readonly rule: string;
  /**
   * The field of the Shoot that is in the way. Absent without a Shoot, and for the rules `PATH-01`
   * to `PATH-05`.
   */
  readonly field?: string;
  /** Human-readable description. */
  readonly detail: string;
}

/** How to get from one pair of versions to another. */
export interface UpdatePath {
  /** Whether every step is allowed. */
  readonly possible: boolean;
  /**
   * The updates in order; empty if there is nothing to do. If the path is not possible, these are
   * the steps that break the fewest rules.
   */
  readonly steps: readonly UpdateStep[];
  /** One entry for each rule that a step breaks; empty when possible. */
  readonly reasons: readonly PathReason[];
  /** Why Gardener may still refuse a step. Absent if a stored Shoot was given. */
  readonly warnings?: readonly string[];
}

/**
 * The versions that a pool runs and should reach, and the CloudProfile that offers the steps
 * between them.
 */
export interface UpdatePathRequest {
  /** The Kubernetes version and the image that the pool runs now. */
  readonly current: PoolVersions;
  /** The versions to reach. */
  readonly target: PoolVersions;
  /** Offers the versions in between. With a Shoot, it must be the profile that the Shoot names. */
  readonly cloudProfile: CloudProfile;
  /** RFC 3339. Decides which versions have expired or are not available yet. */
  readonly now: string;
  /**
   * Versions of every API server the nodes talk to; a kubelet is never newer than the oldest. By
   * default, this is not checked.
   */
  readonly apiServers?: readonly string[];
}

/**
 * Everything that `planUpdatePath` accepts. Beyond a plain `UpdatePathRequest`, the options can
 * take the current versions from a Shoot, and can leave one of the two target versions out.
 */
export interface PlanUpdatePathOptions extends Omit<UpdatePathRequest, 'current' | 'target'> {
  /**
   * The stored Shoot. With it, `judgeShoot` judges every step. Default: only versions are checked,
   * and `warnings` says so.
   */
  readonly shoot?: Shoot;
  /**
   * The name of the Shoot's pool. Default: all its in-place pools, which must run the same
   * versions.
   */
  readonly pool?: string;
  /** What the pool runs now. Default: what the Shoot says. */
  readonly current?: Partial<PoolVersions>;
  /**
   * The versions to reach. One that is left out stays as it is, unless the other cannot be reached
   * that way.
   */
  readonly target: Partial<PoolVersions>;
}
