import type { Machine, MachineDeployment, MachineSet, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';

/** The controller in charge of a pool. */
export type Leader = 'gardener-inplace-controller' | 'machine-controller-manager' | 'nobody';

/** What the API answered to the last eviction of a pod; the process's own memory, safe to lose. */
export interface EvictionAnswer {
  readonly outcome: 'accepted' | 'blocked' | 'throttled' | 'several-budgets' | 'forbidden' | 'error';
  /** RFC 3339; not before then it is asked again. */
  readonly retryAt: string;
  readonly detail: string;
  /** How often the pod itself would not leave, counted once in `evictionIntervalMilliseconds`; default 0. */
  readonly attempts?: number;
}

/** One pool as it was read. Any part may be stale: every write carries what it was decided on. */
export interface PoolSnapshot {
  /** All deployments of the pool, for example one per zone. */
  readonly deployments: readonly MachineDeployment[];
  readonly machineSets: readonly MachineSet[];
  readonly machines: readonly Machine[];
  /** Of the machines, and those that the record names although their machine left the pool: they are given back. */
  readonly nodes: readonly Node[];
  /** Pods on the pool's nodes. */
  readonly pods?: readonly Pod[];
  /** For `waitForPods`: pods on other nodes or on none. Those of workloads that never ran in the pool may be left out. */
  readonly otherPods?: readonly Pod[];
  /** For `window: shoot`: the `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  readonly budgets?: readonly PodDisruptionBudget[];
  /** Nodes of other pools that are being updated, without failed ones: a disruption budget may be used up by them. See `isAwayForUpdate`. */
  readonly awayElsewhere?: readonly string[];
  /** By pod uid. */
  readonly evictions?: Readonly<Record<string, EvictionAnswer>>;
  /**
   * By claim, as `namespace/name`: the name under which a node lists the claim's volume as attached. A node is told ready only when
   * the volumes of pods that left it are detached; volumes not named here are not waited for.
   */
  readonly attachedNames?: Readonly<Record<string, string>>;
  /** By node name: why it must not be selected now, for example a preflight's verdict. */
  readonly blockers?: Readonly<Record<string, string>>;
  /**
   * What an updated node looks like; decides on successes of agents that record no attempt. `checksum` is that of the configuration which
   * the pool's agents follow: see `agentSecretOf`.
   */
  readonly expected?: { readonly checksum?: string; readonly kubeletVersion?: string };
  /**
   * The provider's machine controller runs. It drains nodes that bear both labels, so nothing is evicted from them here. Default false.
   */
  readonly isMachineControllerRunning?: boolean;
  /**
   * Who decides about the pool, for whoever only looks at it: see `leadersOf`. Where machine-controller-manager does, nothing is decided
   * here, and claims of ours say nothing. Default: whoever plans.
   */
  readonly leader?: Leader;
}
