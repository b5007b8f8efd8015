// What the gates decide. `Starts` is the result of `decideStarts`, and the steps, the status and
// the forecast all read it. The other types are its parts.
import type { Blocker } from '../objects/blocker.js';
import type { Call } from './record/calls.js';
import type { PoolMemory, RolloutProgress } from './record/progress.js';

/** Which nodes start now, why the others do not, and what to store. */
export interface Starts {
  /** Names of the nodes to start now, in order. */
  readonly start: readonly string[];
  /**
   * Why no node of the pool may start, or why it is not finished. A lack of free slots is reported
   * only if unreleased slots cause it.
   */
  readonly blocker: Blocker | undefined;
  /** The waiting nodes whose agents are to be asked to stage the update. */
  readonly toStage?: readonly string[];
  /** The waiting nodes that the policy skips, by name, each with the reason. */
  readonly skipped: ReadonlyMap<string, Blocker>;
  /** The nodes that keep their slot after their update, by name. */
  readonly unreleasedSlots: ReadonlyMap<string, UnreleasedSlot>;
  /**
   * The nodes whose health this decision depends on. A watch can lag, so the caller reads them from
   * the API server and plans again.
   */
  readonly reliesOn: readonly string[];
  /** The checks, hooks and notifications that are due. */
  readonly calls: readonly Call[];
  /** The canaries, until their soak has passed and no trial is due. */
  readonly soaking: readonly string[];
  /** No drain has moved pods to the canaries yet, so they stay protected after their soak. */
  readonly isTrialDue?: boolean;
  /** When this decision changes even if no object does, RFC 3339. */
  readonly requeueAt: string | undefined;
  /** Problems that are reported, but block no node. */
  readonly warnings?: readonly GateWarning[];
  /** What becomes of the drains that are under way. */
  readonly drains: DrainOrders;
  /** A stop of the version that has been active for long enough to raise an alert. */
  readonly alert?: Blocker | undefined;
  /** What may still end that stop without a user. Set only with an `alert`, during a rollout. */
  readonly recovery?: Recovery | undefined;
  /** A pod that has held its node for hours, so that a user should look at it. */
  readonly overdueHold?: (Blocker & { readonly node: string }) | undefined;
  /** How a user can move failing applications back to old nodes. */
  readonly wayBack?: WayBackSteps | undefined;
  /**
   * What the pool remembers between rollouts. Store it while there is no `progress`. It lasts for a
   * day after the last update, and while a node is unhealthy or a workload blocks the version.
   * Faults that still need a canary and lapsed stops last longer.
   */
  readonly memory?: PoolMemory | undefined;
  /**
   * The progress to store. It includes the nodes of `start`, so store it in the same write as their
   * slots. Undefined once every node is done and has passed all checks. Under a policy that needs
   * no history, `planStarts` also drops it while there is nothing to follow.
   */
  readonly progress: RolloutProgress | undefined;
}

/** One thing that a node has lost compared with its baseline: its state before the update. */
export interface Regression {
  /** The name under which `mayChange` would allow the loss. Absent if it cannot be allowed. */
  readonly subject?: string;
  /** Describes the loss in a message. */
  readonly text: string;
}

/**
 * Why a node keeps its slot although no update is at work on it. The node's marks do not show such
 * a slot. It follows from what the record stores about the node's update.
 */
export interface UnreleasedSlot {
  /**
   * `NODE_WORSE`: the node is degraded or has not passed its checks. `NODE_LOST`: it has
   * disappeared.
   */
  readonly code: 'NODE_WORSE' | 'NODE_LOST';
  /** A phrase that follows the node's name. */
  readonly cause: string;
  /** What has degraded, by the names that `mayChange` takes. */
  readonly subjects?: readonly string[];
  /** The node has not recovered in time, and counts as failed. */
  readonly isFailed: boolean;
  /** The node is back from its update and not degraded, but has not passed its checks. */
  readonly isCheck?: boolean;
  /** No check or hook has failed so far. */
  readonly awaitsFirstResult?: boolean;
  /** The node has only just come back from its update, so nothing is wrong yet. */
  readonly isStarting?: boolean;
  /** No Node with this name exists. */
  readonly isAbsent?: boolean;
  /** When the node begins to count as failed, RFC 3339. Absent once it `isFailed`. */
  readonly until?: string;
}

/** A `PoolWarning` that the gates give. */
export interface GateWarning {
  readonly code: 'FITS_NO_WINDOW' | 'CANARY_IDLE' | 'WORKLOAD_GONE';
  /** What is wrong. */
  readonly detail: string;
  /** What a user can do about it. */
  readonly help: string;
  /** The names of the nodes that the warning is about. */
  readonly nodes: readonly string[];
}

/** What the gates decide about the drains that are under way. */
export interface DrainOrders {
  /** Set if the drains are to be canceled, and says why. */
  readonly cancelReason?: string | undefined;
  /**
   * Set if a workload has begun to fail on an updated node. A drained node then waits for its
   * update.
   */
  readonly suspectedFailure?: Blocker | undefined;
  /**
   * The nodes that continue despite `cancelReason` and `suspectedFailure`, because their update may
   * be the fix.
   */
  readonly fixes: readonly string[];
  /**
   * The node whose drain continues despite `cancelReason`, to try a workload that blocks the
   * version.
   */
  readonly workloadTrial?: string | undefined;
  /** Set while a trial is running, and says what its node waits for. */
  readonly trialBlocker?: Blocker | undefined;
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

/** The steps of a `WayBack`, without those that undo it. */
export type WayBackSteps = Pick<WayBack, 'cordon' | 'pods' | 'notes'>;

/** What may still end a stop without a user. */
export interface Recovery {
  /** Every workload that has raised an alert runs on an updated node, or is starting on one. */
  readonly areWorkloadsRecovering: boolean;
  /**
   * The waiting nodes that will take a fix or try a workload, unless they have a blocker of their
   * own.
   */
  readonly dueNodes: readonly string[];
}
