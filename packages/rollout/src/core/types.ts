// What the core is given. A driver describes its pool as a `RolloutPool` and a `Driver`, which
// `createRollout` joins into a `RolloutContext`. The gates of the policy and of health read a
// smaller `StartContext`, which a forecast can simulate.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { Disruptions } from '../drain/disruptions.js';
import type { PersistentVolume } from '../drain/local-volumes.js';
import type { EvictionAnswer } from '../drain/plan-types.js';
import type { Heartbeats } from '../node/heartbeats.js';
import type { Blocker, BlockerCode, Cause } from '../objects/blocker.js';
import type { PoolPolicy, ResolvedPolicy } from '../policy/policy.js';
import type { Rules } from '../policy/rules.js';
import type { CallAnswer } from './record/calls.js';
import type { Gate } from './gate.js';
import type { PoolKind } from './kinds.js';
import type { CanceledDrain, RolloutNode } from './node.js';
import type { Starts } from './outcome.js';
import type { PoolMemory, RolloutProgress } from './record/progress.js';
import type { PoolRecord, Slot } from './record/record.js';
import type { SetAsideNodes } from './record/set-aside.js';

/** What the core reads of the cluster. `PoolSnapshot` describes the fields for callers. */
export interface ClusterFacts {
  /** The pool's Nodes. A driver may add Nodes outside the pool. */
  readonly nodes: readonly Node[];
  /** The pods on the pool's nodes. A driver that has no `otherPods` puts those here too. */
  readonly pods?: readonly Pod[] | undefined;
  /** Pods that run on other nodes, or have no node yet. */
  readonly otherPods?: readonly Pod[] | undefined;
  /** The PodDisruptionBudgets of all namespaces. */
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  /** The PersistentVolumes. Without them, pods that a local volume ties to a node go unnoticed. */
  readonly volumes?: readonly PersistentVolume[] | undefined;
  /** The nodes of other pools that are unavailable for an update that has not failed. */
  readonly awayElsewhere?: readonly string[] | undefined;
  /**
   * The Nodes outside the pool that `nodes` lacks. They may take the pool's pods. If undefined,
   * `nodes` need not be the whole cluster.
   */
  readonly otherNodes?: readonly Node[] | undefined;
  /** The records of other pools, as JSON. They show which control plane nodes have a slot. */
  readonly otherRecords?: readonly string[] | undefined;
  /** The last eviction response for each pod, by the pod's UID. */
  readonly evictions?: Readonly<Record<string, EvictionAnswer>> | undefined;
  /** By volume claim (`namespace/name`): the name of its volume in `volumesAttached`. */
  readonly attachedNames?: Readonly<Record<string, string>> | undefined;
  /** The desired replicas of workloads, by UID, for `waitForPods`. */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /**
   * The results of checks and hooks, by the id of the call. Undefined if the caller makes no calls.
   */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /** By node name: why writes to the node keep failing. */
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
  /** What the kubelets' Leases show. Without it, nodes are judged by their Node objects alone. */
  readonly heartbeats?: Heartbeats | undefined;
  /** The ResourceSlices of the nodes. Without them, DRA devices are not compared. */
  readonly resourceSlices?: readonly object[] | undefined;
}

/** The nodes that a driver updates, and what it has stored about them. */
export interface RolloutPool<N extends RolloutNode = RolloutNode> {
  readonly kind: PoolKind;
  /** The nodes of the pool that exist, including those that are leaving. */
  readonly nodes: readonly N[];
  /**
   * Distinguishes this pool's candidates from those of other pools. Only a driver that has no other
   * way to do that sets it.
   */
  readonly id?: string | undefined;
  /** How many nodes the pool should have. */
  readonly size: number;
  /** Whether we select nodes. False if users select all of them. */
  readonly isAuto: boolean;
  /** A user has paused the pool. */
  readonly isPaused: boolean;
  /** The stored record. Undefined if there is none, or if it cannot be read. */
  readonly record: PoolRecord | undefined;
  /** The slots that the record or the marks of the nodes show, by node name. */
  readonly slots: ReadonlyMap<string, Slot>;
  /** The nodes and workloads that users have set aside. */
  readonly setAside: SetAsideNodes;
  readonly cluster: ClusterFacts;
  /** Returns the pods on the node with this name. */
  readonly podsOn: (node: string) => readonly Pod[];
}

/** A part of the pool that has a limit of its own, such as a MachineDeployment. */
export interface NodeGroup {
  /** How many more of its nodes may become unavailable now, under that limit. */
  readonly free: number;
  /** Whether that limit lets a node start that is unavailable already. */
  readonly coversUnavailable: boolean;
  /**
   * How many more updated nodes the group needs, beyond the updates that are under way. Unless
   * this is above 0, the planner selects none of its nodes, even if a slot is `free`.
   */
  readonly remaining: number;
  /** Why none of its nodes may start. Set if `free` is 0 and `remaining` is not. */
  readonly blocker: Blocker | undefined;
}

/**
 * What the gates need from every driver. Its functions are called only with the driver's own nodes.
 * A driver that also runs the steps of an update is an `UpdateDriver`.
 */
export interface Driver<N extends RolloutNode = RolloutNode>
  extends
    Pick<RolloutFacts, 'classifyRemoval'>,
    Pick<RealPoolFacts, 'staging' | 'lostNodeDeadline'> {
  /** The pool's limit, and how much of it is in use. */
  readonly limit: Budget;
  /**
   * How many nodes that users have selected may be updated at once. Default: the policy's
   * `manualMaximumParallel`, or else no limit.
   */
  readonly manualLimit?: number;
  /** Set if the objects of the pool cannot be read or trusted. */
  readonly unreadable?: Blocker<'UNREADABLE' | 'RECORD_UNREADABLE' | 'POOL_INVALID'> | undefined;
  /** Returns what has to happen before another node may start, if anything. */
  readonly prerequisite?: () => Blocker<'WAITING_FOR_SURGE' | 'POOL_SEEMS_AUTOMATIC'> | undefined;
  /** Whether the node is in line for a slot. Default: its phase decides. */
  isInLine?(node: N): boolean;
  /** Returns the driver's own reason why this node must not start, if any. */
  nodeBlocker?(node: N): Cause | undefined;
  /** The caller's gates, each of which can keep a node from starting. */
  readonly gates: readonly Gate[];
  /** Returns the node's group. Default: only the limit of the pool applies. */
  groupOf?(node: N): NodeGroup;
  /**
   * Lists the nodes that count against the limit without a slot. Each entry is for a message, and
   * has the form `name (cause)`.
   */
  readonly describeOutages: () => readonly string[];
  /**
   * Names the Nodes that should exist and do not, such as that of a Machine which has lost its
   * Node. Default: only the record shows missing nodes.
   */
  readonly absent?: () => readonly string[];
  /** How many missing nodes `limit` counts already. Default: 0. */
  readonly missingCount?: number;
  /** What the disruption budgets allow. */
  readonly disruptions: Disruptions;
  /** Compares the stored progress with the pool's current target. */
  followTargets(rules: Rules): Targets;
  /** Only a recurring pool has this. */
  readonly spec?: RecurringPoolSpec;
  /** The pool was not watched until just now. Only a conductor can tell. */
  readonly isAfterGap?: boolean;
  /**
   * Set if the node has already applied the pool's configuration, so that its agent would do
   * nothing. `wanted`: that configuration belongs to the target. `stale`: it may still be that of
   * the former target. `doubtful`: the driver cannot tell.
   */
  appliedConfiguration?(node: N): 'wanted' | 'stale' | 'doubtful' | undefined;
}

/** What the core reads from the spec of a recurring pool. */
export interface RecurringPoolSpec {
  /** How often the hosts check for an update, in milliseconds. */
  readonly hostCheckInterval: number;
  /** The version that the pool names, if any. A host that is up to date has that version. */
  readonly version: string | undefined;
  /** The pool has a `target`, which a user can change back to an earlier value. */
  readonly hasTarget: boolean;
  /** The pool names a Kubernetes version, which the control plane has to get first. */
  readonly hasKubernetesVersion: boolean;
}

/** The stored progress, and how it relates to the pool's current target. */
export interface Targets
  extends
    Partial<Pick<RolloutFacts, 'progress' | 'memory' | 'isNewRollout' | 'isNewRound'>>,
    Pick<RolloutProgress, 'targets'> {
  /**
   * Set while the pool has a new target, but keeps the progress of the old one: a MachineDeployment
   * still has its old template, or the canaries of an InPlacePool have yet to finish their soak. No
   * node starts meanwhile, because it could get the version that the pool is leaving.
   */
  readonly changing?: { readonly since: string; readonly blocker?: Blocker };
}

/** The updates that may be using a disruption budget. */
export interface RecentUpdates {
  /** The nodes of any pool that are being updated and will return without help, sorted. */
  readonly running: readonly string[];
  /**
   * Of the finished updates that were under way at this time (RFC 3339), returns the one that ended
   * last. `ended` is in milliseconds.
   */
  readonly findUpdateAt: (
    time: string,
  ) => { readonly name: string; readonly ended: number } | undefined;
}

/**
 * Everything that the core knows about a rollout during one plan. The costly parts are functions,
 * which compute their result when they are first called.
 */
export interface RolloutContext<
  N extends RolloutNode = RolloutNode,
  D extends Driver<N> = Driver<N>,
> extends RolloutPool<N> {
  readonly driver: D;
  /** The caller's policy, with its defaults. */
  readonly policy: ResolvedPolicy;
  /** The policy as the gates apply it to this pool. */
  readonly rules: () => Rules;
  /** The result of the driver's `followTargets`. */
  readonly targets: () => Targets;
  /** The time of the plan, RFC 3339. */
  readonly now: string;
  /**
   * More nodes are down than a rollout can explain. Meanwhile, we do not act on a node just because
   * it is down.
   */
  readonly isMeltdown: boolean;
  /** Returns why no pod may be evicted from a node: its kubelet or most kubelets are silent. */
  readonly silenceOn: (node: string) => Blocker | undefined;
  /** What the disruption budgets allow. */
  readonly disruptions: Disruptions;
  /** The pool's unavailable nodes, as the marks and slots show them. */
  readonly unavailableNodes: () => UnavailableNodes;
  /** The control plane nodes of all pools. Undefined if this pool has none. */
  readonly controlPlane: () => ControlPlane | undefined;
  /** The updates that may be using a disruption budget. */
  readonly recentUpdates: () => RecentUpdates;
  /** Returns why a waiting node may not start, apart from disruption budgets. */
  readonly obstacleOf: (node: RolloutNode) => Blocker | undefined;
  /** Whether a node may start whose drain is likely to be blocked. Such nodes go last and alone. */
  readonly mayStartBlockedDrain: () => boolean;
  /** The waiting nodes that were given back, and whose obstacle is still there. */
  readonly canceledDrains: () => readonly CanceledDrain[];
  /** The pods that the scheduler has not placed. */
  readonly unscheduledPods: () => readonly Pod[];
  /** The nodes that could start now, if the pool and the policy allow it. */
  readonly candidates: () => readonly N[];
  /** Why the state of the pool keeps us from selecting any node. */
  readonly selectionBlocker: () => Blocker<BlockerCode> | undefined;
  /** Which nodes start now, and why the others do not. */
  readonly starts: () => Starts;
}

/** How many nodes may be unavailable, and how many are. */
export interface Budget {
  /** Desired number of machines. */
  readonly replicas: number;
  /** Resolved maxUnavailable of the pool. */
  readonly maxUnavailable: number;
  /** Machines beyond `replicas` that are available. */
  readonly surge: number;
  /** Nodes that hold a slot, whatever their target. */
  readonly selected: number;
  /** Nodes that are unavailable without holding a slot. */
  readonly down: number;
  /** Slots that may be granted now. */
  readonly free: number;
}

/** What a driver knows about a node that is leaving or has left. */
export type Removal =
  /** The node is being removed on purpose, and no update is at work on it. */
  | 'intended'
  /** The node should still exist. */
  | 'unexplained'
  /** The node disappeared unobserved, so anything may have happened to it. */
  | 'unseen'
  /** The node exists, but no longer belongs to the pool. */
  | 'elsewhere';

/** What the other control plane nodes need to know about a control plane node. */
export interface ControlPlaneNode {
  /**
   * Why the other control plane nodes may not start. `cause` is a phrase that follows this node's
   * name. A forecast expects the problem to end, unless it `isPermanent`.
   */
  readonly problem?:
    | { readonly cause: string; readonly help?: string; readonly isPermanent?: boolean }
    | undefined;
  /** The node is labelled as selected, has no hold, and has yet to start. */
  readonly isSelected?: boolean;
  /** A record has a slot for the node, but its marks do not show that yet. */
  readonly isGranted?: boolean;
  /** The node is Ready, and its update has not got beyond the drain. */
  readonly isDraining?: boolean;
  /**
   * The name of the other etcd member, if there are only two. Undefined if a user has agreed that
   * this one goes down.
   */
  readonly onlyEtcdPeer?: string | undefined;
  /**
   * This is the only control plane node, and the workers of its pool go first. False if the pool's
   * Kubernetes version or a comparator decides the order.
   */
  readonly goesLast?: boolean | undefined;
}

/** The control plane nodes of all pools by name, in the order of their names. */
export type ControlPlane = ReadonlyMap<string, ControlPlaneNode>;

/** The pool's unavailable nodes by name. The value is undefined if the Node does not exist. */
export type UnavailableNodes = ReadonlyMap<string, Node | undefined>;

/** What `decideStarts` reads. */
export interface StartInput extends RolloutFacts, StartLimits {
  /** Undefined in a forecast. */
  readonly realPool: RealPoolFacts | undefined;
  /** Set by a forecast, whose `nodes` are only those that matter in one step. */
  readonly listSimulatedNodes?: () => readonly RolloutNode[];
  /** The time of the decision, RFC 3339. */
  readonly now: string;
}

/** The state of a rollout. A plan and a forecast both take it from `collectRolloutFacts`. */
export interface RolloutFacts {
  readonly kind: PoolKind;
  /** Undefined unless the pool is recurring. */
  readonly spec: RecurringPoolSpec | undefined;
  /** The policy as the gates apply it to this pool. */
  readonly rules: Rules;
  /** Every node of the pool that is not leaving. */
  readonly nodes: readonly RolloutNode[];
  /** The nodes and workloads that users have set aside. */
  readonly setAside: SetAsideNodes;
  /** The control plane nodes of all pools. Undefined if this pool has none. */
  readonly controlPlane: ControlPlane | undefined;
  /** Says why a node that the record follows, given by name and UID, is leaving or has left. */
  readonly classifyRemoval: (name: string, uid: string) => Removal | undefined;
  /** Pods of the pool's nodes, and the other pods of their workloads, wherever they run. */
  readonly pods: readonly Pod[] | undefined;
  /** The label selector of the pods that drains evict. Undefined if they evict all. */
  readonly podSelector: string | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo: Readonly<Record<string, string>> | undefined;
  /** The `progress` that the previous call returned, if any. */
  readonly progress: RolloutProgress | undefined;
  /** The `memory` that the previous call returned. It is read only if there is no `progress`. */
  readonly memory: PoolMemory | undefined;
  /** The pool's target has changed since `progress` was stored. */
  readonly isNewRollout: boolean;
  /** The new target is only the next round of a recurring pool, with the same commands. */
  readonly isNewRound: boolean;
}

/** What the caller's limits and gates allow. A forecast states them anew at each step. */
export interface StartLimits {
  /**
   * How many more nodes the caller's limit allows to be unavailable. If negative, not even a node
   * that is already unavailable may start.
   */
  readonly freeSlots: number;
  /**
   * Whether a waiting node needs no free slot, because it counts as unavailable already. Undefined
   * if every node needs one, which saves a look at each.
   */
  readonly isCounted: ((node: Node) => boolean) | undefined;
  /** Whether a gate for single nodes keeps a waiting node from starting. */
  readonly isBlocked: (node: Node) => boolean;
  /**
   * Whether a waiting node is going to be removed instead of updated, because its group has all the
   * updated nodes that it needs.
   */
  readonly isSurplus: (node: Node) => boolean;
  /**
   * Takes nodes in the policy's order, and yields those that can be drained together. It calls
   * `mayGo` for a node only when that node's turn has come.
   */
  readonly admit: (nodes: readonly Node[], mayGo?: (node: Node) => boolean) => Iterable<Node>;
  /** The unavailable nodes, apart from those with an unreleased slot. */
  readonly unavailableNodes: UnavailableNodes;
  /** The caller's gates, each of which can keep a node from starting. */
  readonly gates: readonly Gate[];
}

/**
 * What a forecast leaves out. It assumes that updated nodes are healthy and that staging, checks
 * and hooks succeed, and it has its own code for the nodes that users select.
 */
export interface RealPoolFacts extends Required<
  Pick<ClusterFacts, 'heartbeats' | 'resourceSlices' | 'replicas' | 'answers'>
> {
  /** Every node of the pool, including those that are leaving. */
  readonly members: readonly RolloutNode[];
  /** How many more of the nodes that users have selected may start. Undefined if none can. */
  readonly freeForUsers: number | undefined;
  /** How many missing nodes the caller counts against the limit already. */
  readonly missingCount: number;
  /** No node starts until a user acts. Nodes that are closed to new pods are then opened again. */
  readonly awaitsUser: boolean;
  /** The pool was not watched until just now. */
  readonly isAfterGap: boolean;
  /**
   * If set, a node has to stage the update before it starts. `checksum` identifies the pool's
   * configuration, if that is known.
   */
  readonly staging: { readonly checksum?: string | undefined } | undefined;
  /** Whether an overlapping pool keeps a waiting node back for now. */
  readonly awaitsOtherPool: (node: RolloutNode) => boolean;
  /** Returns why a waiting node should not become the canary yet. */
  readonly notYetCanary: (node: RolloutNode) => Blocker | undefined;
  /** When a node that disappeared during its update counts as failed, in milliseconds. */
  readonly lostNodeDeadline: (startedAt: string, missingSince: string) => number;
}

/** A `StartInput` with the shortcuts and indexes that `startContext` adds. */
export interface StartContext extends StartInput {
  /** The same as `rules.policy`. */
  readonly policy: PoolPolicy;
  /** `now` in milliseconds. */
  readonly time: number;
  /** Returns the entry of `nodes` with this name. */
  readonly nodeNamed: (name: string) => RolloutNode | undefined;
  /** Returns the pods on the node with this name. */
  readonly podsOn: (node: string) => readonly Pod[];
}
