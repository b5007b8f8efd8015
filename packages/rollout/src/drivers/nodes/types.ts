// What `planNodes` and `planInPlacePool` take and return.
import type {
  InPlacePool,
  InPlacePoolStatus,
  Input,
  Node,
  Pod,
  PodDisruptionBudget,
} from '@gardener-inplace/api';
import type { PoolWarning } from '../../core/status/warnings.js';
import type { EvictionAnswer } from '../../drain/plan-types.js';
import type { Heartbeats } from '../../node/heartbeats.js';
import type { Blocker } from '../../objects/blocker.js';
import type { Decision } from '../../objects/write.js';
import type { Call, CallAnswer, CheckResult } from '../../core/record/calls.js';
import type { Gate, GateFacts } from '../../core/gate.js';
import type { SetAside } from '../../core/record/set-aside.js';
import type { NodeReport } from '../../core/status/report.js';
import type { PoolStatus } from '../../core/status/status.js';
import type { PoolVersions } from '../../core/status/versions.js';
import type { Budget } from '../../core/types.js';

/** A pool of nodes without Machines. The objects may come from any client or cache. */
export interface NodesSnapshot {
  /**
   * The nodes of the pool. One that disappears during its update, or as a canary during the soak,
   * counts as lost.
   */
  readonly nodes: readonly Input<Node>[];
  /** Pods of all nodes and namespaces. */
  readonly pods: readonly Input<Pod>[];
  /** PodDisruptionBudgets of all namespaces. */
  readonly budgets: readonly Input<PodDisruptionBudget>[];
  /**
   * What the nodes are to run, such as a version or a hash: 1 to 200 ASCII characters without
   * spaces. Agents read it from the node.
   */
  readonly target: string;
  /**
   * Names the rollout on its nodes, such as `kube-system/firmware`: up to 320 letters, digits and
   * `_./-`. With an id, it takes turns with other rollouts and InPlacePools on the same nodes, and
   * does not take their updates for its own. Default: none, so its nodes must not be shared.
   */
  readonly id?: string | undefined;
  /** The `record` of the last plan. Undefined only before the first. */
  readonly record: string | undefined;
  /**
   * The other nodes of the cluster. They may take pods, their drains share budgets, and one that
   * left the pool is given back.
   */
  readonly otherNodes?: readonly Input<Node>[] | undefined;
  /**
   * The last eviction responses, by pod UID. Without them, a refused eviction is repeated with
   * every plan.
   */
  readonly evictions?: Readonly<Record<string, EvictionAnswer>> | undefined;
  /** PersistentVolumes, to skip a node whose drain can only end by force. Default: not checked. */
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
  /**
   * For `waitForPods`: the desired replicas of the `awaitedWorkloads` that could be read, by UID. 0
   * for one that is gone.
   */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /**
   * For `window: shoot`: the `data` of the ConfigMap `kube-system/shoot-info`. Without it, that
   * window stays closed.
   */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /** The results of the calls that earlier plans listed, by id. Pass `{}` while there are none. */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  /**
   * Nodes that the rollout goes on without, by name. Each entry applies for as long as you pass it.
   * Default: none.
   */
  readonly setAside?: Readonly<Record<string, SetAside>> | undefined;
  /**
   * The annotations of the pool's Lease, in which `kubectl inplace` pauses the pool and sets nodes
   * aside. Default: it cannot.
   */
  readonly steering?: Readonly<Record<string, string>> | undefined;
  /**
   * Nodes whose writes keep failing, by name, each with the cause. The plan writes nothing to them
   * and goes on with the others. Leave a node out now and then to try it again. Default: none.
   */
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
}

/**
 * What `planNodes` cannot read from the objects. `N` is your type for a Node, such as `V1Node`. Its
 * times are strings, not Dates.
 */
export interface NodesOptions<N = unknown> {
  /**
   * Your own reasons to keep a node from starting. They are asked after holds, and before our other
   * gates. Default: none.
   */
  readonly gates?: readonly ((node: Node & N, facts: GateFacts) => ReturnType<Gate>)[] | undefined;
  /**
   * Whether a node runs the target, for example by its kubelet version. A success counts only once
   * this is true. Default: whether a plan has noted the target on the node, so that a node which
   * joins the pool is updated once.
   */
  readonly isUpdated?: ((node: Node & N) => boolean) | undefined;
  /**
   * Who selects the next node. With `ManualInPlaceUpdate` a user does, with the label
   * `node.machine.sapcloud.io/selected-for-update`. It may change between plans, and updates that
   * have begun go on. Default: `AutoInPlaceUpdate`.
   */
  readonly updateStrategy?: 'AutoInPlaceUpdate' | 'ManualInPlaceUpdate' | undefined;
}

/** What to do next in a pool of nodes without Machines, and why. */
export interface NodesPlan {
  /**
   * Slots, canaries and baselines, at most about 200 kB. If it differs from the last one, store it
   * before you send any write, with a precondition if a second process may be running. If that
   * fails, drop the plan.
   */
  readonly record: string;
  /**
   * Independent of each other. Send the writes of each in order, and stop at the first that fails.
   */
  readonly decisions: readonly Decision[];
  /**
   * Every node runs the target and is back in service, and the last ones have passed all checks.
   * Nodes that are set aside do not count.
   */
  readonly isComplete: boolean;
  /**
   * Why no further node starts, or why the rollout is not complete although none is left to start.
   */
  readonly blocker: Blocker | undefined;
  /** The state of the pool, and whether it needs manual action. */
  readonly poolStatus: PoolStatus;
  /** What each node waits for, sorted by name. Includes nodes that were lost. */
  readonly nodes: readonly NodeReport[];
  /** Settings and states that need attention. */
  readonly warnings: readonly PoolWarning[];
  /**
   * Nodes whose health the plan depends on. A watch can be silent for minutes, so read them and
   * their pods from the server, and plan again.
   */
  readonly reliesOn: readonly string[];
  /** The checks and hooks to call once the record is stored. */
  readonly calls?: readonly Call[];
  /**
   * When to plan again even if no object changes, in milliseconds. Undefined if only a change can
   * make a difference.
   */
  readonly requeueAfter: number | undefined;
}

/** An InPlacePool and the cluster around it. The objects may come from any client or cache. */
export interface InPlacePoolSnapshot extends Pick<
  NodesSnapshot,
  | 'pods'
  | 'budgets'
  | 'evictions'
  | 'volumes'
  | 'replicas'
  | 'answers'
  | 'unwritable'
  | 'heartbeats'
  | 'resourceSlices'
> {
  /** The pool to plan. It must match the schema. */
  readonly pool: InPlacePool;
  /** Every InPlacePool of the cluster, from the same list or cache. */
  readonly pools: readonly InPlacePool[];
  /** Every node of the cluster. */
  readonly nodes: readonly Input<Node>[];
  /**
   * What `judgeInPlacePool` of the admission-handlers package returns for the pool and these nodes.
   */
  readonly review: {
    /** With any of these, no node starts. */
    readonly errors: readonly { readonly field: string; readonly detail: string }[];
    /** By node name: why it must not be drained. */
    readonly refusals: Readonly<Record<string, NonNullable<ReturnType<Gate>>>>;
  };
}

/** What to do next in an InPlacePool, and why. */
export interface InPlacePoolPlan extends Omit<NodesPlan, 'record'> {
  /**
   * The next status. If its `record` differs from the stored one, store it first, with the pool's
   * resourceVersion as a precondition. If that fails, drop the plan.
   */
  readonly status: InPlacePoolStatus;
  /** How many nodes may be unavailable, and how many are. */
  readonly budget: Budget;
  /** From which versions to which the pool is updated. Undefined if none is known. */
  readonly versions: PoolVersions | undefined;
  /** The last results of the policy's checks, as the record holds them. */
  readonly checks: readonly CheckResult[] | undefined;
}
