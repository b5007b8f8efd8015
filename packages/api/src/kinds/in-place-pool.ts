import type {
  DurationString,
  Integer,
  KubernetesObject,
  LabelSelector,
  Timestamp,
} from './meta.js';

/**
 * A group of nodes that are updated in place by commands on their hosts. Anyone who may write it
 * can run commands as root there.
 */
export interface InPlacePool extends KubernetesObject<
  'inplace.gardener.cloud/v1alpha1',
  'InPlacePool'
> {
  /**
   * The nodes to update, and the commands that update them. Commands are a program and its
   * arguments, run as root without a shell. They get the environment of the node agent's systemd
   * unit, and `TARGET`, `KUBERNETES_VERSION`, `NODE_NAME` and `POOL`. Write `"$TARGET"` in a
   * script, and `$(TARGET)` in an ordinary argument. Node agents notice a change within 40 seconds.
   * Every node can read the spec, so it must hold no secrets.
   */
  readonly spec: InPlacePoolSpec;
  /** Observed state. */
  readonly status?: InPlacePoolStatus;
}

/**
 * The desired state of an InPlacePool. Commands are a program and its arguments, run as root
 * without a shell.
 */
export interface InPlacePoolSpec {
  /**
   * The nodes of the pool. `{}` selects all. Nodes of a Gardener worker pool are never selected. If
   * several pools select a node, each of them updates it, one at a time. None does if they name
   * different Kubernetes versions.
   */
  readonly nodeSelector: LabelSelector;
  /**
   * The version that the nodes should run, in any format. Commands get it in the environment
   * variable `TARGET`.
   */
  readonly target?: string;
  /**
   * The kubelet version after the update, such as `1.34.3`. Turns on version skew checks. Commands
   * get it in `KUBERNETES_VERSION`. An update succeeds only once the Node shows this version. After
   * the pool has reached it, a node that joins with a later patch counts as up to date.
   */
  readonly kubernetesVersion?: string;
  /**
   * Command that checks whether the node is up to date. Exit code 0 means yes, 1 no, and any other
   * an error. It must change nothing, and end within two minutes.
   */
  readonly upToDate: readonly string[];
  /**
   * Command that downloads what the update needs while the node is in service. It does not wait for
   * the maintenance window, so it can run days before the drain. It must be safe to repeat. If it
   * fails, the node stays in service and the command is repeated. While it fails on the canary, or
   * on three nodes, no further node runs it.
   */
  readonly prepare?: readonly string[];
  /**
   * Command that updates the drained node. It must be safe to repeat. Required unless `reboot` is
   * `Always` or `IfRequired`. If it has failed, a retry runs it again, even if you have finished
   * the update by hand. When it ends, all file systems are synced, so a network mount that hangs
   * can make it time out. It is not stopped if the node is uncordoned meanwhile.
   */
  readonly apply?: readonly string[];
  /**
   * Whether the node reboots after `apply`. `IfRequired` means if `/run/reboot-required` or
   * `/run/reboot-needed` exists. Default: `Never`.
   */
  readonly reboot?: 'Never' | 'IfRequired' | 'Always';
  /** How often each node runs `upToDate`, from `10s` to `12h`. Default: `5m`. */
  readonly interval?: DurationString;
  /** Who selects the next node: the controller (`Auto`) or you (`Manual`). Default: `Auto`. */
  readonly orchestrationType?: 'Auto' | 'Manual';
  /** If true, no further update starts. Updates that have begun still finish. Default: false. */
  readonly paused?: boolean;
  /**
   * Names of the pools that are updated first. This pool starts no update until those pools are
   * complete. A retry waits too, unless the failed node is a control plane node or blocks one of
   * those pools.
   */
  readonly after?: readonly string[];
  /**
   * When nodes are updated, how many at once, and with which checks. Default: one node at a time.
   */
  readonly policy?: Readonly<Record<string, unknown>>;
}

/** What the controller has seen of an InPlacePool. */
export interface InPlacePoolStatus {
  /** The generation that this status describes. It is -1 until a controller has seen the pool. */
  readonly observedGeneration?: Integer;
  /** Number of nodes in the pool. */
  readonly nodes?: Integer;
  /** Number of nodes that are up to date, and on which no update runs or has failed. */
  readonly updatedNodes?: Integer;
  /**
   * Number of nodes that are being drained or updated, or have not yet recovered from their update.
   */
  readonly updatingNodes?: Integer;
  /**
   * Number of nodes whose update failed or is overdue, or that have not recovered from it in time.
   */
  readonly failedNodes?: Integer;
  /**
   * The Kubernetes version of a rollout that has begun on a node and is not complete. Another
   * version is refused unless the annotation `inplace.gardener.cloud/force-kubernetes-version`
   * names it.
   */
  readonly pendingKubernetesVersion?: string;
  /**
   * `Complete`: every node is up to date and has passed all checks. Nodes that are set aside do not
   * count, but the reason is then `NodesSetAside`, and the message names them. `Blocked`: the
   * rollout needs manual action. In a script, wait for `Complete`, and alert on `Blocked`. The
   * others follow kstatus, for Helm 4's `--wait` and Flux's health checks.
   */
  readonly conditions?: readonly InPlacePoolCondition[];
  /** The stored state of the rollout, in an internal format. Do not edit it. */
  readonly record?: string;
}

/** A condition of an InPlacePool. */
export interface InPlacePoolCondition {
  /**
   * `Complete`, `Blocked`, `Ready`, `Reconciling` or `Stalled`. `Ready`: the pool has been complete
   * since its `spec` last changed, and is not blocked, so it stays true during later reboots.
   * `Reconciling`: the pool has not been complete since then, and is not blocked. `Stalled` equals
   * `Blocked`.
   */
  readonly type: string;
  /** Whether the condition is true. */
  readonly status: 'True' | 'False' | 'Unknown';
  /** The generation of the pool that the condition describes. */
  readonly observedGeneration?: Integer;
  /** When `status` last changed. */
  readonly lastTransitionTime: Timestamp;
  /** The code of the reason in CamelCase, such as `CanaryFailed`. */
  readonly reason: string;
  /** The cause, and what to do. */
  readonly message: string;
}
