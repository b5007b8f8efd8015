import type { DurationString, Integer, KubernetesObject, LabelSelector, Timestamp } from './meta.js';

/** Nodes without a Machine that are updated in place by commands on their hosts. The right to write it means root on its nodes. */
export interface InPlacePool extends KubernetesObject<'inplace.gardener.cloud/v1alpha1', 'InPlacePool'> {
  /**
   * Which nodes, what they are to run, and how they get there. Commands are a program and its arguments, run as root without a shell.
   * Every node can read the spec, so it must hold no secrets.
   */
  readonly spec: InPlacePoolSpec;
  /** Observed state. */
  readonly status?: InPlacePoolStatus;
}

/** The desired state of an InPlacePool. Commands are a program and its arguments, run as root without a shell. */
export interface InPlacePoolSpec {
  /**
   * The nodes of the pool. `{}` selects all. Nodes of a Gardener worker pool are never selected. If several pools select a node, each of
   * them updates it, one at a time, unless they name different Kubernetes versions.
   */
  readonly nodeSelector: LabelSelector;
  /** What the nodes are to run. Commands get it in the environment variable `TARGET`. */
  readonly target?: string;
  /** The kubelet version after the update, such as `1.34.3`. It turns on the version rules. Commands get it in `KUBERNETES_VERSION`. */
  readonly kubernetesVersion?: string;
  /** Asks whether the node is up to date. Exit code 0 means yes, 1 means no, and anything else is a problem. It must change nothing. */
  readonly upToDate: readonly string[];
  /** Fetches what the update needs, before the node is cordoned. It must be safe to repeat. */
  readonly prepare?: readonly string[];
  /** Updates the drained node. It must be safe to repeat. Required unless `reboot` is `Always` or `IfRequired`. */
  readonly apply?: readonly string[];
  /** Whether the node reboots after `apply`. `IfRequired` means if `/run/reboot-required` or `/run/reboot-needed` exists. Default: `Never`. */
  readonly reboot?: 'Never' | 'IfRequired' | 'Always';
  /** How often each node runs `upToDate`, from `10s` to `12h`. Default: `5m`. */
  readonly interval?: DurationString;
  /** Who selects the next node: the controller, or a person. Default: `Auto`. */
  readonly orchestrationType?: 'Auto' | 'Manual';
  /** No further node starts, and updates that have begun finish. Default: false. */
  readonly paused?: boolean;
  /** Names of the pools that go first. No node starts until they are complete. */
  readonly after?: readonly string[];
  /** The limit and the rollout policy, with the keys of a policy file. Default: one node at a time, and no limit in a manual pool. */
  readonly policy?: Readonly<Record<string, unknown>>;
}

/** What the controller has seen of an InPlacePool. */
export interface InPlacePoolStatus {
  /** The generation that this status describes. It is -1 until a controller has seen the pool. */
  readonly observedGeneration?: Integer;
  /** Nodes in the pool. */
  readonly nodes?: Integer;
  /** Nodes that are up to date, and on which no update runs or has failed. */
  readonly updatedNodes?: Integer;
  /** Nodes that are being drained or updated, or have not yet recovered from their update. */
  readonly updatingNodes?: Integer;
  /** Nodes whose update failed or is overdue, or that have not recovered from it in time. */
  readonly failedNodes?: Integer;
  /**
   * The Kubernetes version of a rollout that has touched a node and is not complete. Another version is refused unless the annotation
   * `inplace.gardener.cloud/force-kubernetes-version` names it.
   */
  readonly pendingKubernetesVersion?: string;
  /** `Complete`: every node is up to date or set aside. `Blocked`: the rollout needs manual action. The others follow kstatus. */
  readonly conditions?: readonly InPlacePoolCondition[];
  /** The controller's record of slots, canaries and baselines. Do not edit it. */
  readonly record?: string;
}

/** A condition of an InPlacePool. */
export interface InPlacePoolCondition {
  /** `Complete`, `Blocked`, `Ready`, `Reconciling` or `Stalled`. */
  readonly type: string;
  /** Whether it holds. */
  readonly status: 'True' | 'False' | 'Unknown';
  /** The generation that it describes. */
  readonly observedGeneration?: Integer;
  /** When `status` last changed. */
  readonly lastTransitionTime: Timestamp;
  /** The code of the reason in CamelCase, such as `CanaryFailed`. */
  readonly reason: string;
  /** The cause, and what to do. */
  readonly message: string;
}
