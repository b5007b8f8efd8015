// What the gates decide.
import type { Blocker } from '../objects/blocker.js';
import type { Call } from './record/calls.js';
import type { PoolMemory, RolloutProgress } from './record/progress.js';

/** One thing that a node has lost compared with its baseline. */
export interface Regression {
  /** The name by which `mayChange` would allow it. */
  readonly subject?: string;
  readonly text: string;
}

/**
 * Why a node keeps its slot although no update is at work on it. It exists in the rollout's record
 * only.
 */
export interface UnreleasedSlot {
  readonly code: 'NODE_WORSE' | 'NODE_LOST';
  /** A phrase that follows the node's name. */
  readonly cause: string;
  /** What has degraded, by the names that `mayChange` takes. */
  readonly subjects?: readonly string[];
  readonly isFailed: boolean;
  /** It is back and not degraded, but has not passed its checks. */
  readonly isCheck?: boolean;
  /** It has come back only just now, so nothing is wrong yet. */
  readonly isStarting?: boolean;
  /** No node has this name. */
  readonly isAbsent?: boolean;
  /** From when it counts as failed, RFC 3339. */
  readonly until?: string;
}

/** Why the policy makes a pool or a node wait. */
export type BlockerOfPolicy = Blocker<
  | 'TOO_MANY_FAILURES'
  | 'CANARY_FAILED'
  | 'CANARY_UPDATING'
  | 'CANARY_UNHEALTHY'
  | 'SOAKING'
  | 'MIN_READY'
  | 'POOL_CHANGING'
  | 'WAVE_UPDATING'
  | 'PODS_NOT_READY'
  | 'PAUSE_BETWEEN_WAVES'
  | 'CHECK_FAILED'
  | 'CHECK_PENDING'
  | 'CHECK_MISSING'
  | 'HOOK_DUE'
  | 'STAGING'
  | 'STAGING_FAILED'
  | 'WINDOW_CLOSED'
  | 'WINDOW_TOO_SHORT'
  | 'WINDOW_UNKNOWN'
  | 'NODE_WORSE'
  | 'NODE_LOST'
  | 'SET_ASIDE'
  | 'HELD'
  | 'HELD_BY_POD'
  | 'OTHER_ZONE_FIRST'
>;

/**
 * The `PoolWarning` about nodes that fit no window. Those about an idle canary and a lapsed stop
 * have the same fields.
 */
export interface WindowWarning {
  readonly code: 'FITS_NO_WINDOW';
  readonly detail: string;
  readonly help: string;
  readonly nodes: readonly string[];
}

/** What holds for the drains that are under way. */
export interface DrainOrders {
  /** Why they are canceled. */
  readonly cancelReason?: string | undefined;
  /**
   * A suspected failure, for which a drained node waits: a workload has begun to fail on an updated
   * node.
   */
  readonly suspectedFailure?: Blocker | undefined;
  /** The nodes that go on all the same, because their update may be the fix. */
  readonly fixes: readonly string[];
  /**
   * The node whose drain goes on in spite of `cancelReason`, to try a workload that blocks the
   * version.
   */
  readonly workloadTrial?: string | undefined;
  /** What the node that tries the updated ones waits for. */
  readonly trial?: Blocker | undefined;
}

/**
 * What a user does to get failing applications back onto old nodes, and to undo that. Every list
 * is complete, and none is stored.
 */
export interface WayBack {
  /**
   * The value for the annotation `marks.cordonOwner`. It tells these cordons from others, and keeps
   * us from removing them.
   */
  readonly cordonOwner: string;
  /** First, the nodes to annotate and cordon. */
  readonly cordon: readonly string[];
  /** Then, the pods to delete. */
  readonly pods: readonly { readonly namespace: string; readonly name: string }[];
  /**
   * To undo it, remove the annotation from these nodes, and then uncordon them. Includes `cordon`.
   */
  readonly uncordon: readonly string[];
  /** What to know beforehand, such as why a workload cannot move. */
  readonly notes: readonly string[];
}

export type WayBackSteps = Pick<WayBack, 'cordon' | 'pods' | 'notes'>;

/** What may still end a stop without a user. */
export interface Recovery {
  /** Every workload for which an alert is raised runs on an updated node, or is starting on one. */
  readonly areWorkloadsRecovering: boolean;
  /**
   * The waiting nodes that will take a fix or try a workload, unless a blocker of their own keeps
   * them back.
   */
  readonly dueNodes: readonly string[];
}

export interface Starts {
  /** Names of the nodes to start now, in order. */
  readonly start: readonly string[];
  /**
   * Why no node of the pool may start, or why it is not finished. A lack of free slots is reported
   * only if unreleased slots cause it.
   */
  readonly blocker: BlockerOfPolicy | undefined;
  /** Waiting nodes whose agents are to be asked to stage the update. */
  readonly toStage?: readonly string[];
  /** Waiting nodes that the policy skips, by name. */
  readonly skipped: ReadonlyMap<string, BlockerOfPolicy>;
  readonly unreleasedSlots: ReadonlyMap<string, UnreleasedSlot>;
  /** Nodes whose health this decision depends on. */
  readonly reliesOn: readonly string[];
  readonly calls: readonly Call[];
  /** Canaries whose soak has not ended, or whose trial is still due. */
  readonly soaking: readonly string[];
  /** No drain has moved pods to the canaries yet, so they stay protected after their soak. */
  readonly isTrialDue?: boolean;
  /** When this decision changes even if no object does, RFC 3339. */
  readonly requeueAt: string | undefined;
  readonly warnings?: readonly WindowWarning[];
  readonly drains: DrainOrders;
  /** A stop of the version that has been active for long enough to raise an alert. */
  readonly alert?: Blocker | undefined;
  /** Only with an `alert`, during a rollout. */
  readonly recovery?: Recovery | undefined;
  readonly wayBack?: WayBackSteps | undefined;
  /**
   * To store while there is no `progress`. It lasts for a day after the last update, and while a
   * node is unhealthy or a workload blocks the version.
   */
  readonly memory?: PoolMemory | undefined;
  /**
   * Includes `start`, so store it in the same write as the slots. Undefined once every node is done
   * and has passed all checks.
   */
  readonly progress: RolloutProgress | undefined;
}
