import type { Node, Pod } from '@gardener-inplace/api';
import type { PoolPolicy } from '../pool/policy.js';
import type { RolloutProgress } from './progress.js';

/** A node of the pool and how far the rollout has come with it. */
export interface GateNode {
  readonly node: Node;
  /**
   * `waiting`: needs the update and has no slot. `updating`: from the moment its slot is stored until it takes pods again. `failed`: its
   * update failed. `done`: updated and back, or never needed the update.
   */
  readonly state: 'waiting' | 'updating' | 'failed' | 'done';
  /** A waiting node that the caller will not start now for a reason of its own, such as a disruption budget. */
  readonly isBlocked?: boolean | undefined;
  /** When a node that is done came back, RFC 3339. Default: when the gate first sees it done. */
  readonly endedAt?: string | undefined;
}

export interface GateInput {
  /** Every node of the pool. */
  readonly nodes: readonly GateNode[];
  /** Pods of the pool's nodes. With `waitForPods`, also the other pods of their workloads, wherever they run. */
  readonly pods?: readonly Pod[] | undefined;
  readonly policy: PoolPolicy;
  /** How many more nodes the caller's limit allows to be away. */
  readonly freeSlots: number;
  /** What the previous call returned. */
  readonly progress?: RolloutProgress | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /** Picks, from nodes in the policy's order, those that can be drained together. Default: all. */
  readonly admit?: ((nodes: readonly Node[]) => Iterable<Node>) | undefined;
  /** RFC 3339. */
  readonly now: string;
}

/** Why the policy makes a pool or a node wait. */
export interface PolicyBlocker {
  readonly code:
    | 'TOO_MANY_FAILURES'
    | 'CANARY_FAILED'
    | 'CANARY_UPDATING'
    | 'CANARY_UNHEALTHY'
    | 'SOAKING'
    | 'MIN_READY'
    | 'WAVE_UPDATING'
    | 'PODS_NOT_READY'
    | 'PAUSE_BETWEEN_WAVES'
    | 'WINDOW_CLOSED'
    | 'WINDOW_TOO_SHORT'
    | 'WINDOW_UNKNOWN'
    | 'HELD'
    | 'HELD_BY_POD'
    | 'OTHER_ZONE_FIRST';
  /** The cause, and the cure if there is one. */
  readonly detail: string;
  /** When the wait ends by itself, RFC 3339. */
  readonly until?: string;
}

export interface GateResult {
  /** Names of the nodes to start now, in order. */
  readonly start: readonly string[];
  /** Why no node of the pool may start. A lack of free slots is not reported: the caller knows. */
  readonly blocker: PolicyBlocker | undefined;
  /** Waiting nodes that the policy skips, by name. */
  readonly skipped: ReadonlyMap<string, PolicyBlocker>;
  /** When the answer changes even if no object does, RFC 3339. */
  readonly requeueAt: string | undefined;
  /** Includes `start`, so store it in the same write as the slots. Undefined once every node is done. */
  readonly progress: RolloutProgress | undefined;
}
