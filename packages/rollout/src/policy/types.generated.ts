// Generated from keys.ts by `npm run generate`. Do not edit.
import type { IntOrString } from '@gardener-inplace/api';
import type { CandidateView, Check, Hook, TimeWindow } from './values.js';

/** The part of a policy that says when a node may start. Durations are written as `90s`, `1h30m` or `2d`. */
export interface RolloutSchedule {
  /**
   * When nodes may be updated: one window such as `Mon-Thu 22:00-04:00`, a list, or `shoot` for the Shoot's maintenance window. A node
   * starts only if it is expected to be back before the window closes. Default: always. Limit: 50 entries. No effect for selection by
   * hand.
   */
  readonly window?: string | TimeWindow | readonly (string | TimeWindow)[];
  /**
   * IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Abbreviations such as `BST` are refused. Default: `UTC`. No
   * effect for selection by hand.
   */
  readonly timeZone?: string;
  /**
   * Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. Default: none. Limit: 1000 entries. No
   * effect for selection by hand.
   */
  readonly excludedDays?: readonly string[];
  /**
   * Time assumed for one node until one has been measured, without `loadBalancerDelay`. Changing either discards the measurements.
   * Default: `10m`. No effect for selection by hand.
   */
  readonly expectedNodeDuration?: string;
  /**
   * Number of nodes that are updated before any other starts. Default: 0, or 1 with `soak`. Limit: 100. No effect for selection by hand.
   */
  readonly canary?: number;
  /**
   * How long the updated canaries must stay healthy before other nodes start. With `canary` alone, it is one minute. Default: `0s`. No
   * effect for selection by hand.
   */
  readonly soak?: string;
  /**
   * Pause from the end of one wave to the start of the next. Without one, a free slot is filled at once. Default: `0s`. No effect for
   * selection by hand.
   */
  readonly pauseBetweenWaves?: string;
  /** No node starts while this many nodes have failed. Default: no limit. No effect for selection by hand. */
  readonly stopAfterFailures?: number;
  /**
   * Whether a wave starts only when the pods of the previous one are ready again and none is crash-looping. Default: `false`. No effect
   * for selection by hand.
   */
  readonly waitForPods?: boolean;
  /**
   * How long to wait for pods with a do-not-disturb mark: for jobs from when their node is closed to new pods, for others once no other
   * node can start. `0s` ignores the marks. The marks of the cluster autoscaler and Karpenter count for InPlacePools and the conductor,
   * and elsewhere only if this is set. Default: `1h`. No effect for selection by hand.
   */
  readonly podHoldTimeout?: string;
  /**
   * Whether an updated node keeps its slot while it is worse than before. That means fewer devices or huge pages, a new taint or problem
   * condition, or a static or DaemonSet pod that is not ready. Default: `true`.
   */
  readonly compareWithBaseline?: boolean;
  /** How long a node may be worse than before, or missing after its update, until it counts as failed. Default: `30m`. */
  readonly recoveryTimeout?: string;
  /**
   * Resources, taint keys, condition types and workloads (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may
   * change. A name that ends with `*` is a prefix. Default: none. Limit: 100 entries.
   */
  readonly mayChange?: readonly string[];
  /**
   * Requests, Prometheus queries or commands that must pass before a node starts, after it is back, or both. They are repeated, so they
   * must not act. Default: none. Limit: 10 entries.
   */
  readonly checks?: readonly Check[];
  /**
   * Requests or commands that act before a node starts and after it ends, however it ends. They must be safe to repeat. Default: none.
   * Limit: 10 entries.
   */
  readonly hooks?: readonly Hook[];
}

/** How a pool is rolled out. Every key is optional. Use `checkPolicy` on one that comes from a file or a form. */
export interface PoolPolicy extends RolloutSchedule {
  /** Order in which nodes are updated. Names break ties. Default: `zone-balanced`. No effect for selection by hand. */
  readonly order?: 'zone-balanced' | 'zone-by-zone' | 'oldest' | 'fewest-pods' | ((a: CandidateView, b: CandidateView) => number);
  /**
   * Maximum number of the pool's nodes that are away at once. The conductor sees no MachineDeployments, so its default is 1. Default: what
   * each MachineDeployment allows, or 1. No effect for selection by hand.
   */
  readonly maxUnavailable?: IntOrString;
  /**
   * Maximum number of the pool's nodes that are away at once for each value of a label, such as `{ example.com/rack: 1 }`. Nodes without
   * the label count as one group. `maxUnavailable` still applies. Default: no limit.
   */
  readonly maxUnavailablePer?: Readonly<Record<string, number>>;
  /**
   * No node starts while more than this many have failed. Default: no limit. No effect for selection by hand.
   *
   * @deprecated Use `stopAfterFailures`, with a number that is higher by one. Only `failureBudget` takes a percentage.
   */
  readonly failureBudget?: IntOrString;
  /**
   * Maximum number of nodes that are updated at once in a manual pool. A provider's machine controller ignores it, and drains every node
   * that a person selects. Default: no limit. No effect for automatic pools.
   */
  readonly manualMaximumParallel?: number;
  /**
   * How ready marks and failures are written: as in GEP-0031, or as in the releases of Gardener. Default: `shipped`. No effect for the
   * conductor.
   */
  readonly vocabulary?: 'gep' | 'shipped';
  /** Name that is recorded with each cordon. Default: `gardener-inplace`. No effect for the conductor. */
  readonly owner?: string;
  /**
   * Whether automatic selection skips nodes that someone else cordoned. Default: `true`. No effect for selection by hand or the conductor.
   */
  readonly skipForeignCordons?: boolean;
  /**
   * Whether pods are deleted at the drain timeout although their disruption budget can never allow the drain. A list names such budgets as
   * `namespace/name`; `true` means all but those that closed during this rollout. With `onDrainTimeout`, it only lets such drains begin.
   * Default: `false`. Limit: 100 entries.
   */
  readonly drainDespiteImpossibleBudgets?: boolean | readonly string[];
  /**
   * Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned. Another component has to remove the
   * taint, as in Gardener's shoots. Default: `false`. No effect for the conductor.
   */
  readonly taintAfterUpdate?: boolean;
  /**
   * Whether machines that failed to update, or that stay unknown, are replaced after their health timeout. Gardener disables that timeout
   * for in-place pools. Machines in phase `Failed` are replaced in any case. Default: `false`. No effect for the conductor or plain nodes.
   */
  readonly replaceUnhealthy?: boolean;
  /**
   * Whether an updated node counts as away until it has been ready for the `minReadySeconds` of its MachineDeployment. Gardener always
   * sets 500 s, which is meant for new machines. Default: `false`. No effect for the conductor or plain nodes.
   */
  readonly waitMinReadySeconds?: boolean;
  /**
   * How long a cordoned node waits for its load balancers to drop it, before its first pod is evicted. The node has the label
   * `node.kubernetes.io/exclude-from-external-load-balancers` until it is uncordoned. The last node that can take traffic gets no label
   * and does not wait. `0s` sets no label. Default: `0s`.
   */
  readonly loadBalancerDelay?: string;
  /**
   * How long a drain may go on without progress, or after its window has closed, for nodes whose machine states no timeout. Without
   * `onDrainTimeout`, a stated timeout counts from the start of the drain, and then deletes pods whose eviction is refused. Default: `2h`.
   */
  readonly drainTimeout?: string;
  /**
   * What happens at the drain timeout: the node returns to service without its update, the drain goes on, or the remaining pods are
   * deleted whatever protects them. Default: `give-back`, but see `drainTimeout`.
   */
  readonly onDrainTimeout?: 'give-back' | 'wait' | 'force';
  /**
   * The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the node during its update. Gardener's
   * pools refuse it. Default: all.
   */
  readonly drainPodSelector?: string;
  /** Update timeout for nodes whose machine states none. Default: `20m`. */
  readonly updateTimeout?: string;
  /** Health timeout of `replaceUnhealthy` for machines that state none. Default: `10m`. No effect for the conductor or plain nodes. */
  readonly healthTimeout?: string;
  /**
   * `drainTimeout` in milliseconds.
   *
   * @deprecated Use `drainTimeout`.
   */
  readonly drainTimeoutMilliseconds?: number;
  /**
   * `updateTimeout` in milliseconds.
   *
   * @deprecated Use `updateTimeout`.
   */
  readonly updateTimeoutMilliseconds?: number;
  /**
   * `healthTimeout` in milliseconds.
   *
   * @deprecated Use `healthTimeout`.
   */
  readonly healthTimeoutMilliseconds?: number;
  /**
   * How many times in a row a node is drained again because its agent reported the wrong target, before it fails. Default: `3`. No effect
   * for the conductor.
   */
  readonly maximumRejectedResults?: number;
  /** Maximum number of evictions in progress on one node. Default: `10`. */
  readonly maximumParallelEvictions?: number;
}

/** A policy as `checkPolicy` returns it, with each value in one form. */
export interface CanonicalPolicy extends PoolPolicy {
  /**
   * When nodes may be updated: one window such as `Mon-Thu 22:00-04:00`, a list, or `shoot` for the Shoot's maintenance window. A node
   * starts only if it is expected to be back before the window closes.
   */
  readonly window?: 'shoot' | TimeWindow | readonly TimeWindow[];
}

/** A policy with its defaults filled in, apart from those of the schedule. */
export interface ResolvedPolicy extends CanonicalPolicy {
  /** Order in which nodes are updated. Names break ties. */
  readonly order: 'zone-balanced' | 'zone-by-zone' | 'oldest' | 'fewest-pods' | ((a: CandidateView, b: CandidateView) => number);
  /** How ready marks and failures are written: as in GEP-0031, or as in the releases of Gardener. */
  readonly vocabulary: 'gep' | 'shipped';
  /** Name that is recorded with each cordon. */
  readonly owner: string;
  /** Whether automatic selection skips nodes that someone else cordoned. */
  readonly skipForeignCordons: boolean;
  /**
   * Whether pods are deleted at the drain timeout although their disruption budget can never allow the drain. A list names such budgets as
   * `namespace/name`; `true` means all but those that closed during this rollout. With `onDrainTimeout`, it only lets such drains begin.
   */
  readonly drainDespiteImpossibleBudgets: boolean | readonly string[];
  /**
   * Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned. Another component has to remove the
   * taint, as in Gardener's shoots.
   */
  readonly taintAfterUpdate: boolean;
  /**
   * Whether machines that failed to update, or that stay unknown, are replaced after their health timeout. Gardener disables that timeout
   * for in-place pools. Machines in phase `Failed` are replaced in any case.
   */
  readonly replaceUnhealthy: boolean;
  /**
   * Whether an updated node counts as away until it has been ready for the `minReadySeconds` of its MachineDeployment. Gardener always
   * sets 500 s, which is meant for new machines.
   */
  readonly waitMinReadySeconds: boolean;
  /** `drainTimeout` in milliseconds. */
  readonly drainTimeoutMilliseconds: number;
  /** `updateTimeout` in milliseconds. */
  readonly updateTimeoutMilliseconds: number;
  /** `healthTimeout` in milliseconds. */
  readonly healthTimeoutMilliseconds: number;
  /** How many times in a row a node is drained again because its agent reported the wrong target, before it fails. */
  readonly maximumRejectedResults: number;
  /** Maximum number of evictions in progress on one node. */
  readonly maximumParallelEvictions: number;
  /** Whether the drain timeout was stated, or is the default. */
  readonly isDrainTimeoutStated?: boolean;
}
