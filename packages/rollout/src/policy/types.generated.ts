// Generated from keys.ts by `npm run generate`. Do not edit.
import type { IntOrString } from '@gardener-inplace/api';
import type { CandidateView, Check, Hook, TimeWindow } from './values.js';

/**
 * The part of a policy that says when a node may start. Durations are written as `90s`, `1h30m`
 * or `2d`.
 */
export interface RolloutSchedule {
  /**
   * When nodes may be updated: one window such as `Mon-Thu 22:00-04:00`, a list, or `shoot` for the
   * Shoot's maintenance window. An update starts only if it is expected to finish before the window
   * closes. If a pod's grace period is too long for every window, its node starts as early in a
   * window as possible. Default: always. Limit: 50 entries. No effect for nodes that you select.
   */
  readonly window?: string | TimeWindow | readonly (string | TimeWindow)[];
  /**
   * IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Both follow its
   * daylight saving time. Abbreviations such as `BST` are refused. Default: `UTC`. No effect for
   * nodes that you select.
   */
  readonly timeZone?: string;
  /**
   * Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated.
   * A day lasts from midnight to midnight, and needs no `window`. Default: none. Limit: 1000
   * entries. No effect for nodes that you select.
   */
  readonly excludedDays?: readonly string[];
  /**
   * Assumed time to update one node, until an update has been measured. After that, the longest of
   * the last five updates is assumed. Long grace periods of pods are added. This field does not
   * include `loadBalancerDelay`. Changing either field discards the measurements. Default: `10m`.
   * No effect for nodes that you select.
   */
  readonly expectedNodeDuration?: string;
  /**
   * Number of nodes that are updated before all others, to test the new version. Each new version
   * gets its own canaries. If only control plane nodes were canaries, the first worker becomes one
   * too. Default: with a `soak` above zero 1, otherwise 0. Limit: 100. No effect for nodes that you
   * select.
   */
  readonly canary?: number;
  /**
   * How long the updated canaries must stay healthy before other nodes are updated. It starts again
   * when a canary has been unhealthy or cordoned, or when a check fails, or after five minutes
   * without an answer to a check. A changed value counts from the start of the soak, and also
   * applies to later canaries of the rollout. Default: one minute if `canary` is above zero,
   * otherwise no soak. No effect for nodes that you select.
   */
  readonly soak?: string;
  /**
   * Pause after each wave, a group of nodes that are updated together. Without a pause, the next
   * update starts as soon as another ends. Default: `0s`. No effect for nodes that you select.
   */
  readonly pauseBetweenWaves?: string;
  /**
   * No update starts while this many nodes have failed. Default: no limit. No effect for nodes that
   * you select.
   */
  readonly stopAfterFailures?: number;
  /**
   * Whether the next nodes wait until the pods evicted from the previous nodes are ready again and
   * none is crash-looping. Pods of Jobs, and pods that a scale-down has removed, are not waited
   * for. The controller recognizes a scale-down only in a ReplicaSet or StatefulSet that it may
   * read. For other workloads, it waits at most an hour for missing pods. With this field, a wave
   * has at most 100 nodes. Default: `false`. No effect for nodes that you select.
   */
  readonly waitForPods?: boolean;
  /**
   * The longest wait for pods with a do-not-disturb annotation, without a controller, or matching
   * `podHoldSelector`. With `0s`, no pod is waited for. The jobs that hold nodes when the pool
   * first has room share one such wait. For a later job, it begins when its node is tainted, which
   * counts against `maxUnavailable`. For other pods, it begins when no other node can be updated.
   * Their nodes all wait at the same time, or one zone after another with `order: zone-by-zone`. In
   * a Shoot's automatic pool, the annotations of the cluster autoscaler and Karpenter count only if
   * you set this field. A node of a Shoot that you select waits for no pod. Default: no limit, but
   * one hour for an annotated service.
   */
  readonly podHoldTimeout?: string;
  /**
   * A node waits until its matching pods have ended, in any namespace, or until `podHoldTimeout`.
   * That includes pods which no drain evicts, such as those of DaemonSets. Written as for kubectl's
   * `--selector`. Default: not set.
   */
  readonly podHoldSelector?: string;
  /**
   * Whether an updated node counts as unavailable while it is degraded. That means fewer devices or
   * huge pages than before, a new taint or problem condition, or a static or DaemonSet pod that is
   * not ready. CPU, memory and storage may shrink. Devices of DRA drivers count if the controller
   * may read ResourceSlices. Default: `true`.
   */
  readonly compareWithBaseline?: boolean;
  /**
   * How long a node may be degraded or missing after its update before it counts as failed.
   * Default: `30m`.
   */
  readonly recoveryTimeout?: string;
  /**
   * Resources, DRA drivers, keys of node or device taints, condition types and workloads
   * (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may change. A name
   * that ends with `*` is a prefix. Default: none. Limit: 100 entries.
   */
  readonly mayChange?: readonly string[];
  /**
   * The namespaces whose workloads can stop the rollout. A name that ends with `*` is a prefix, and
   * an empty list means none. Other workloads do not restart a soak, and `waitForPods` ignores
   * them. PodDisruptionBudgets still apply in every namespace. So do the checks of the node itself,
   * which include DaemonSet pods and static pods. Default: all namespaces. Limit: 100 entries.
   */
  readonly workloadNamespaces?: readonly string[];
  /**
   * Requests, Prometheus queries or commands that must pass before the update of a node, after it,
   * or both. They are repeated, so they must not change anything. A check runs again ten seconds
   * after each answer. An error or a timeout fails it, and the other nodes wait behind a node whose
   * check fails. Default: none. Limit: 10 entries.
   */
  readonly checks?: readonly Check[];
  /**
   * Requests or commands that run before and after the update of a node, even if it fails. They
   * must be safe to repeat. A failed hook is repeated after ten seconds, and the pause doubles up
   * to five minutes. After the outcome `failed`, the hooks run again when the node recovers, is
   * retried or is set aside. Default: none. Limit: 10 entries.
   */
  readonly hooks?: readonly Hook[];
}

/**
 * How a pool is rolled out. Every key is optional. Use `checkPolicy` on one that comes from a
 * file or a form.
 */
export interface PoolPolicy extends RolloutSchedule {
  /**
   * Order in which nodes are updated. Within a zone, which is the label
   * `topology.kubernetes.io/zone`, the oldest node goes first. `zone-by-zone` takes the zones
   * alphabetically, and leaves a zone only when each of its nodes is updated, failed or held. To
   * finish one rack at a time, use the racks as zones. In an InPlacePool, hosts that asked for the
   * update earlier go first. Names break ties. Default: `zone-balanced`. No effect for nodes that
   * you select.
   */
  readonly order?: 'zone-balanced' | 'zone-by-zone' | 'oldest' | 'fewest-pods' | ((a: CandidateView, b: CandidateView) => number);
  /**
   * Maximum number of the pool's nodes that are unavailable at once, for any reason. That includes
   * a node that still has a startup taint, or that disappeared during its update. Nodes that you
   * select obey `manualMaximumParallel` instead. In a Shoot, each MachineDeployment has its own
   * limit. If you set this field or `order: zone-by-zone`, only one limit for the whole pool
   * applies. Default: what each MachineDeployment allows, or 1 under `roll` and without Gardener.
   */
  readonly maxUnavailable?: IntOrString;
  /**
   * Maximum number of the pool's nodes that are unavailable at once for each value of a label, such
   * as `{ example.com/rack: 1 }`. Nodes without the label count as one group, and a node that
   * disappeared during its update counts in every group. The limit also covers nodes that you
   * select. `maxUnavailable` still applies. Default: no limit.
   */
  readonly maxUnavailablePer?: Readonly<Record<string, number>>;
  /**
   * No update starts while more than this many nodes have failed. Default: no limit. No effect for
   * nodes that you select.
   *
   * @deprecated Use `stopAfterFailures`, with a number that is higher by one. Only `failureBudget`
   * takes a percentage.
   */
  readonly failureBudget?: IntOrString;
  /**
   * Maximum number of nodes that are updated at once in a manual pool. A node counts until it is
   * healthy again. Under `roll`, it lowers `maxUnavailable`. A provider's machine controller
   * ignores it, and drains every node that you select. Default: the same as `maxUnavailable`
   * without Gardener, and no limit in a Shoot. No effect for automatic pools.
   */
  readonly manualMaximumParallel?: number;
  /**
   * Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or
   * those that Gardener uses (`shipped`). Do not use `gep` beside dependency-watchdog, which would
   * not see that a node is being updated. Default: in an InPlacePool `gep`, elsewhere `shipped`. No
   * effect for `roll`.
   */
  readonly vocabulary?: 'gep' | 'shipped';
  /**
   * Name that is recorded with each cordon. Not allowed in an InPlacePool. Default:
   * `gardener-inplace`. No effect for `roll`.
   */
  readonly owner?: string;
  /**
   * Whether automatic selection skips nodes that someone else cordoned. `kubectl inplace roll`
   * always skips them. Default: `true`. No effect for nodes that you select or `roll`.
   */
  readonly skipForeignCordons?: boolean;
  /**
   * Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the
   * drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to
   * block during this rollout. Nothing is deleted while another pod would still block the drain, or
   * if Kubernetes cannot compute the PodDisruptionBudget. If `onDrainTimeout` is set, this field
   * only lets such drains begin. Default: `false`. Limit: 100 entries.
   */
  readonly drainDespiteImpossibleBudgets?: boolean | readonly string[];
  /**
   * Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned.
   * Another component has to remove the taint, as in Gardener's shoots. Default: `false`. No effect
   * for `roll`.
   */
  readonly taintAfterUpdate?: boolean;
  /**
   * Whether machines that failed to update, or that stay unknown, are replaced after their health
   * timeout. Gardener disables that timeout for in-place pools. Machines in phase `Failed` are
   * replaced in any case. Default: `false`. No effect for `roll` or pools without Gardener.
   */
  readonly replaceUnhealthy?: boolean;
  /**
   * Whether an updated node counts as unavailable until it has been ready for the `minReadySeconds`
   * of its MachineDeployment. Gardener always sets 500 s, which is meant for new machines. Default:
   * `false`. No effect for `roll` or pools without Gardener.
   */
  readonly waitMinReadySeconds?: boolean;
  /**
   * How long a cordoned node waits for its load balancers to drop it. The evictions and the drain
   * timeout start after this delay. The node has the label
   * `node.kubernetes.io/exclude-from-external-load-balancers=true` until it is uncordoned. MetalLB,
   * Calico with BGP, and the load balancers of a cloud-controller-manager obey that label. A
   * Service with `externalTrafficPolicy: Local` is unreachable during the delay if all its pods are
   * on such nodes, so spread them over more nodes than `maxUnavailable`. A node gets no label and
   * does not wait if it is not `Ready`, if you force its drain, or if no other node can take
   * traffic. `0s` sets no label. Default: no delay.
   */
  readonly loadBalancerDelay?: string;
  /**
   * How long a drain may go on without progress, or after its window has closed, until
   * `onDrainTimeout` applies. A timeout on the node's Machine takes precedence. `0s` does not turn
   * the timeout off. For that, set `onDrainTimeout: wait`. Default: not set, and a drain times out
   * after two hours without progress.
   */
  readonly drainTimeout?: string;
  /**
   * What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait`
   * keeps draining. `force` deletes the remaining pods, whatever protects them. Each gets its grace
   * period, but no more than `drainTimeout`. Default: not set, and the node is uncordoned unless
   * `drainDespiteImpossibleBudgets` or a limit on its Machine deletes its pods.
   */
  readonly onDrainTimeout?: 'give-back' | 'wait' | 'force';
  /**
   * The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the
   * node during its update. Gardener's pools refuse it. Default: not set, and all pods are drained.
   */
  readonly drainPodSelector?: string;
  /**
   * How long the update of a drained node may take. A timeout on the node's Machine takes
   * precedence. Default: `20m`.
   */
  readonly updateTimeout?: string;
  /**
   * How long `replaceUnhealthy` waits. A timeout on the node's Machine takes precedence. Default:
   * `10m`. No effect for `roll` or pools without Gardener.
   */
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
   * How many times in a row a node is drained again because its agent reported the wrong target,
   * before it fails. Default: `3`. No effect for `roll`.
   */
  readonly maximumRejectedResults?: number;
  /**
   * Maximum number of evictions in progress on one node. A pod with attachable volumes counts until
   * it is gone or stuck. Set 1 if your storage system moves one volume at a time. Default: `10`.
   */
  readonly maximumParallelEvictions?: number;
}

/**
 * A policy as results hold it, such as that of `checkPolicy`. A window that was given as a string
 * is an object here.
 */
export interface CanonicalPolicy extends PoolPolicy {
  /**
   * When nodes may be updated: one window such as `Mon-Thu 22:00-04:00`, a list, or `shoot` for the
   * Shoot's maintenance window. An update starts only if it is expected to finish before the window
   * closes. If a pod's grace period is too long for every window, its node starts as early in a
   * window as possible.
   */
  readonly window?: 'shoot' | TimeWindow | readonly TimeWindow[];
}

/** A policy with its defaults filled in, apart from those of the schedule. */
export interface ResolvedPolicy extends CanonicalPolicy {
  /**
   * Order in which nodes are updated. Within a zone, which is the label
   * `topology.kubernetes.io/zone`, the oldest node goes first. `zone-by-zone` takes the zones
   * alphabetically, and leaves a zone only when each of its nodes is updated, failed or held. To
   * finish one rack at a time, use the racks as zones. In an InPlacePool, hosts that asked for the
   * update earlier go first. Names break ties.
   */
  readonly order: 'zone-balanced' | 'zone-by-zone' | 'oldest' | 'fewest-pods' | ((a: CandidateView, b: CandidateView) => number);
  /**
   * Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or
   * those that Gardener uses (`shipped`). Do not use `gep` beside dependency-watchdog, which would
   * not see that a node is being updated.
   */
  readonly vocabulary: 'gep' | 'shipped';
  /** Name that is recorded with each cordon. Not allowed in an InPlacePool. */
  readonly owner: string;
  /**
   * Whether automatic selection skips nodes that someone else cordoned. `kubectl inplace roll`
   * always skips them.
   */
  readonly skipForeignCordons: boolean;
  /**
   * Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the
   * drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to
   * block during this rollout. Nothing is deleted while another pod would still block the drain, or
   * if Kubernetes cannot compute the PodDisruptionBudget. If `onDrainTimeout` is set, this field
   * only lets such drains begin.
   */
  readonly drainDespiteImpossibleBudgets: boolean | readonly string[];
  /**
   * Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned.
   * Another component has to remove the taint, as in Gardener's shoots.
   */
  readonly taintAfterUpdate: boolean;
  /**
   * Whether machines that failed to update, or that stay unknown, are replaced after their health
   * timeout. Gardener disables that timeout for in-place pools. Machines in phase `Failed` are
   * replaced in any case.
   */
  readonly replaceUnhealthy: boolean;
  /**
   * Whether an updated node counts as unavailable until it has been ready for the `minReadySeconds`
   * of its MachineDeployment. Gardener always sets 500 s, which is meant for new machines.
   */
  readonly waitMinReadySeconds: boolean;
  /** `drainTimeout` in milliseconds. */
  readonly drainTimeoutMilliseconds: number;
  /** `updateTimeout` in milliseconds. */
  readonly updateTimeoutMilliseconds: number;
  /** `healthTimeout` in milliseconds. */
  readonly healthTimeoutMilliseconds: number;
  /**
   * How many times in a row a node is drained again because its agent reported the wrong target,
   * before it fails.
   */
  readonly maximumRejectedResults: number;
  /**
   * Maximum number of evictions in progress on one node. A pod with attachable volumes counts until
   * it is gone or stuck. Set 1 if your storage system moves one volume at a time.
   */
  readonly maximumParallelEvictions: number;
  /** Whether the drain timeout was configured, or is the default. */
  readonly isDrainTimeoutStated?: boolean;
}
