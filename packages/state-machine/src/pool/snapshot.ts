import type { Machine, MachineDeployment, MachineSet, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';

/** The controller in charge of a pool. */
export type Leader = 'gardener-inplace-controller' | 'machine-controller-manager' | 'nobody';

/** The response to the last eviction of a pod. Keep it in memory; losing it is harmless. */
export interface EvictionAnswer {
  readonly outcome: 'accepted' | 'blocked' | 'throttled' | 'several-budgets' | 'forbidden' | 'error';
  /** Earliest time for the next attempt, RFC 3339. */
  readonly retryAt: string;
  readonly detail: string;
  /** Number of refused evictions, counting at most one per `evictionIntervalMilliseconds`. Default: 0. */
  readonly attempts?: number;
}

/** The objects of one pool. They may come from a cache, because every write has a precondition. */
export interface PoolSnapshot {
  /** All deployments of the pool, for example one per zone. */
  readonly deployments: readonly MachineDeployment[];
  /** The sets of those deployments, old and new. */
  readonly machineSets: readonly MachineSet[];
  /** The machines of those sets. */
  readonly machines: readonly Machine[];
  /** The nodes of the machines, and those in the pool record whose machine has left the pool. */
  readonly nodes: readonly Node[];
  /** Pods on the pool's nodes. */
  readonly pods?: readonly Pod[];
  /**
   * Pods on other nodes or on none: those on the nodes of `awayElsewhere`, and for `waitForPods` those of workloads that have run in the
   * pool.
   */
  readonly otherPods?: readonly Pod[];
  /** For `waitForPods`: the desired replicas of the `awaitedWorkloads` that could be read, by UID. 0 for one that is gone. */
  readonly replicas?: Readonly<Record<string, number>>;
  /** For `window: shoot`: the `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  /** PodDisruptionBudgets of all namespaces. */
  readonly budgets?: readonly PodDisruptionBudget[];
  /** PersistentVolumes, to skip a node whose drain can only end by force. Default: not checked. */
  readonly volumes?: readonly object[];
  /** Nodes of other pools that are being updated, without failed ones: a disruption budget may be used up by them. See `isAwayForUpdate`. */
  readonly awayElsewhere?: readonly string[];
  /** The last eviction responses, by pod UID. */
  readonly evictions?: Readonly<Record<string, EvictionAnswer>>;
  /** Maps each claim (`namespace/name`) to its volume's name in a node's `volumesAttached`. A drain waits for these volumes to detach. */
  readonly attachedNames?: Readonly<Record<string, string>>;
  /** By node name: why it must not be selected now, for example a preflight's verdict. */
  readonly blockers?: Readonly<Record<string, string>>;
  /** What an updated node looks like. Used to confirm the success of agents that record no attempt. See `agentSecretOf` for `checksum`. */
  readonly expected?: { readonly checksum?: string; readonly kubeletVersion?: string };
  /**
   * Whether the provider's machine controller is running. If so, draining nodes that are labelled as selected is left to it. Default:
   * false.
   */
  readonly isMachineControllerRunning?: boolean;
  /**
   * Which controller manages the pool; see `leadersOf`. Under machine-controller-manager, plans are empty and claims are ignored.
   * Only under gardener-inplace-controller do plans add finalizers to deployments. Default: the caller.
   */
  readonly leader?: Leader;
}
