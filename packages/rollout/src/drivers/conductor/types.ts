// The input and the result of `planConductor`.
import type { Input, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { PoolWarning } from '../../core/status/warnings.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import type { Heartbeats } from '../../node/heartbeats.js';
import type { Blocker } from '../../objects/blocker.js';
import type { Write } from '../../objects/write.js';
import type { Call, CallAnswer } from '../../core/record/calls.js';
import type { PoolStatus } from '../../core/status/status.js';
import type { ConductorLease, ConductorRecord } from './record.js';

/** What a conductor reads from the cluster. */
export interface ConductorSnapshot {
  /** Value of the node label `worker.gardener.cloud/pool`. */
  readonly pool: string;
  /** The Lease named by `conductorLease`, or `undefined` if it does not exist. */
  readonly lease: Input<ConductorLease> | undefined;
  /**
   * To apply a plan, list the pool's nodes from the API server after reading the Lease, not from a
   * cache. Add those of other pools: their drains use the same disruption budgets, and only one
   * control plane node may be unavailable.
   */
  readonly nodes: readonly Input<Node>[];
  /**
   * The nodes that are not in `nodes`, which may take evicted pods. May come from a cache. Default:
   * unknown.
   */
  readonly otherNodes?: readonly Input<Node>[] | undefined;
  /**
   * Pods of all nodes, and those that wait for one. May come from a cache, except those on the
   * nodes that the plan `reliesOn`.
   */
  readonly pods: readonly Input<Pod>[];
  /** May come from a cache. */
  readonly budgets: readonly Input<PodDisruptionBudget>[];
  /**
   * PersistentVolumes, to skip a node whose drain can only end by force. May come from a cache.
   * Default: not checked.
   */
  readonly volumes?: readonly object[] | undefined;
  /**
   * What the kubelets' Leases show, from `observeLeases`. Default: nodes are judged by their Node
   * objects alone.
   */
  readonly heartbeats?: Heartbeats | undefined;
  /**
   * The ResourceSlices of the nodes, to notice DRA devices that an update loses. Default: they are
   * not compared.
   */
  readonly resourceSlices?: readonly object[] | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`. Needed for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /**
   * For `waitForPods`: the desired replicas of the `awaitedWorkloads` that could be read, by UID. 0
   * for one that is gone.
   */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /**
   * The results of the check and hook calls that earlier plans listed, by id. Pass `{}` while there
   * are none.
   */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  /**
   * Set it after a start or an outage, until a plan has been applied. A canary that disappeared
   * during its soak then counts as lost, because its health was not observed, and the timeout of a
   * node that has yet to be closed to new pods starts again. Default: false.
   */
  readonly isAfterGap?: boolean | undefined;
  /**
   * Nodes whose writes keep failing, by name, each with the cause. The plan writes nothing to them
   * and goes on with the others, but does not end without them. One that already has a slot keeps
   * it. Leave a node out now and then to try it again. Default: none.
   */
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
  /**
   * Set it while `stage` writes are denied. Nodes are then selected without waiting for their
   * staging, unless it has failed. Default: false.
   */
  readonly isStagingDenied?: boolean | undefined;
}

/** A node of the pool, as it will be once the plan is applied. */
export interface ConductorNode {
  readonly name: string;
  readonly zone: string | undefined;
  /** `returning`: updated, but not yet taking pods, or degraded. `done`: needs no update. */
  readonly state:
    | 'waiting'
    | 'selected'
    | 'draining'
    | 'updating'
    | 'returning'
    | 'failed'
    | 'done';
  /**
   * Whether the node is unavailable, and so counts against the limit. A waiting node does so while
   * it is closed to new pods.
   */
  readonly isAway: boolean;
  /** Why the node failed or takes no pods, or what holds its drain up. */
  readonly detail?: string | undefined;
  /** Why a waiting node is skipped. */
  readonly blocker?: Blocker | undefined;
}

/**
 * Creates or merge-patches one object. A patch carries the `resourceVersion` that it was decided
 * on.
 */
export type ConductorWrite = Extract<Write, { readonly verb: 'create' | 'patch' }> & {
  /**
   * `close` and `open` set and remove the taint `marks.closed`. If `close` is denied, go on without
   * it: the node then waits without the taint. `cordon` begins a drain, `give-back` cancels it, and
   * `note` changes only its annotations.
   */
  readonly purpose:
    | 'record'
    | 'select'
    | 'remove-stray-selection'
    | 'autoscaler'
    | 'stage'
    | 'close'
    | 'open'
    | 'cordon'
    | 'give-back'
    | 'note';
};

/**
 * A write of a conductor that drains. A refused eviction is no failure: remember the eviction
 * response, and go on.
 */
export type DrainingWrite =
  | ConductorWrite
  | (Extract<Write, { readonly verb: 'evict' | 'check-drained' }> & { readonly purpose: 'drain' });

/**
 * With the last eviction responses by pod UID, or `{}` while there are none, a conductor drains
 * each node before it selects it.
 */
export type DrainingSnapshot = ConductorSnapshot & {
  readonly evictions?: Readonly<Record<string, EvictionAnswer>> | undefined;
};

/** The plan of a conductor that drains. Its writes include evictions. */
export type DrainingPlan = Omit<ConductorPlan, 'writes'> & {
  readonly writes: readonly DrainingWrite[];
};

/** What a conductor does next, and why. */
export interface ConductorPlan {
  /**
   * `done`: no node needs an update, and the last ones have passed all checks. `rolling`: nodes are
   * being updated. `waiting`: nothing runs, but that may change by itself. `held`: only held nodes
   * are left. `stopped`: a user has to act. That includes a failing workload once it needs manual
   * action, unless it is recovering, a fix is about to start or a hook has yet to be called. A wait
   * without a failure is never `stopped`; `poolStatus` says when it has lasted too long.
   */
  readonly state: 'done' | 'rolling' | 'waiting' | 'held' | 'stopped';
  /** The state of the pool, and whether it needs manual action. */
  readonly poolStatus: PoolStatus;
  /** Apply in order. If one fails, drop the rest, read again and plan again. */
  readonly writes: readonly ConductorWrite[];
  /** Why no further node starts. */
  readonly blocker: Blocker | undefined;
  /** Sorted by name. Includes nodes that have disappeared and still hold a slot. */
  readonly nodes: readonly ConductorNode[];
  /**
   * Nodes whose health the plan depends on. Before you apply it or take it as final, list their
   * pods from the server and plan again.
   */
  readonly reliesOn?: readonly string[];
  /** The checks and hooks to call once the record is stored. */
  readonly calls?: readonly Call[];
  /**
   * Nodes that fit no window, and that the conductor only selects. Absent if there is nothing to
   * say.
   */
  readonly warnings?: readonly PoolWarning[];
  /** The limit, in nodes. */
  readonly maxUnavailable: number;
  /** The record once the plan is applied. */
  readonly record: ConductorRecord | undefined;
  /** When to plan again even if no object changes, RFC 3339. */
  readonly requeueAt: string | undefined;
}
