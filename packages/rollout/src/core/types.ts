// What the core is given. A driver describes its pool as a `RolloutPool` and a `Driver`, which
// `createRollout` joins into a `RolloutContext`. The gates of the policy and of health read a
// smaller `StartContext`, which a forecast can simulate.
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { Disruptions } from '../drain/disruptions.js';
import type { PersistentVolume } from '../drain/local-volumes.js';
import type { EvictionAnswer } from '../drain/plan-types.js';
import type { PodHoldScope } from '../drain/pod-holds.js';
import type { Heartbeats } from '../node/heartbeats.js';
import type { Blocker, BlockerCode, Cause } from '../objects/blocker.js';
import type { PoolPolicy, ResolvedPolicy } from '../policy/policy.js';
import type { Rules } from '../policy/rules.js';
import type { CallAnswer } from './record/calls.js';
import type { Gate } from './gate.js';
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
export interface Driver<N extends RolloutNode = RolloutNode> extends Pick<
  StartInput,
  | 'staging'
  | 'podHoldScope'
  | 'restartsHoldOfOpenNodes'
  | 'missingCount'
  | 'isRecurring'
  | 'configuredVersion'
  | 'hasConfiguredTarget'
> {
  /** The pool's limit, and how much of it is in use. */
  readonly limit: Budget;
  /**
   * How many nodes that users have selected may be updated at once. Default: the policy's
   * `manualMaximumParallel`, or else no limit.
   */
  readonly manualLimit?: number;
  /** How often the hosts of a recurring pool check for an update, in milliseconds. */
  readonly hostCheckInterval?: number | undefined;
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
  /** What messages call the program that updates a node. Default: the node agent. */
  readonly updater?: string | undefined;
  /**
   * Names the Nodes that should exist and do not, such as that of a Machine which has lost its
   * Node. Default: only the record shows missing nodes.
   */
  readonly absent?: () => readonly string[];
  /** What the disruption budgets allow. */
  readonly disruptions: Disruptions;
  /** Compares the stored progress with the pool's current target. */
  followTargets(rules: Rules): Targets;
  /**
   * The record holds the policy and the whole progress. Default: only as much of the progress as
   * the policy needs.
   */
  readonly recordsAll?: boolean;
  /** The pool names a Kubernetes version, which the control plane has to get first. */
  readonly hasConfiguredKubernetesVersion?: boolean;
  /**
   * Set if the node has already applied the pool's configuration, so that its agent would do
   * nothing. `wanted`: that configuration belongs to the target. `stale`: it may still be that of
   * the former target. `doubtful`: the driver cannot tell.
   */
  appliedConfiguration?(node: N): 'wanted' | 'stale' | 'doubtful' | undefined;
  /** Says why a node that the record follows, given by name and UID, is leaving or has left. */
  readonly classifyRemoval: NonNullable<StartInput['classifyRemoval']>;
  /** When a node that disappeared during its update counts as failed, in milliseconds. */
  readonly lostNodeDeadline: NonNullable<StartInput['lostNodeDeadline']>;
}

/** The stored progress, and how it relates to the pool's current target. */
export interface Targets
  extends
    Pick<StartInput, 'progress' | 'memory' | 'isNewRollout' | 'isNewRound' | 'isTargetKnown'>,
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

/**
 * What `decideStarts` reads. `sharedStartInput` takes it from a rollout, and a forecast then
 * changes it as its simulated clock advances.
 */
export interface StartInput extends Pick<ClusterFacts, 'heartbeats' | 'resourceSlices'> {
  /** Every node of the pool that is not leaving. */
  readonly nodes: readonly RolloutNode[];
  /**
   * Every node of the pool, including those that are leaving. A forecast omits this, and so assumes
   * that updated nodes are healthy.
   */
  readonly members?: readonly RolloutNode[] | undefined;
  /**
   * What the pool remembers between rollouts, as the previous call returned it. It is read only if
   * there is no `progress`.
   */
  readonly memory?: PoolMemory | undefined;
  /** The pool's hosts ask for their updates one by one, and do so again and again. */
  readonly isRecurring?: boolean | undefined;
  /**
   * The version that a recurring pool names, if any. A host that is up to date has that version.
   */
  readonly configuredVersion?: string | undefined;
  /** The pool has a `target`, which a user can change back to an earlier value. */
  readonly hasConfiguredTarget?: boolean | undefined;
  /** The label selector of the pods that drains evict. Default: all pods. */
  readonly podSelector?: string | undefined;
  /** The pods for which a node waits before its drain. Default: `all`. */
  readonly podHoldScope?: PodHoldScope | undefined;
  /** Pods of the pool's nodes, and the other pods of their workloads, wherever they run. */
  readonly pods?: readonly Pod[] | undefined;
  /** The policy as the gates apply it to this pool. */
  readonly rules: Rules;
  /**
   * How many more nodes the caller's limit allows to be unavailable. If negative, not even a node
   * that is already unavailable may start.
   */
  readonly freeSlots: number;
  /** How many more of the nodes that users have selected may start. Default: none. */
  readonly freeForUsers?: number | undefined;
  /**
   * Whether a waiting node needs no free slot, because it counts as unavailable already. Default:
   * every node needs one.
   */
  readonly isCounted?: ((node: Node) => boolean) | undefined;
  /** Whether a gate for single nodes keeps a waiting node from starting. Default: false. */
  readonly isBlocked?: ((node: Node) => boolean) | undefined;
  /** Whether an overlapping pool keeps a waiting node back for now. A forecast omits this. */
  readonly awaitsOtherPool?: ((node: RolloutNode) => boolean) | undefined;
  /** Returns why a waiting node should not become the canary yet. A forecast omits this. */
  readonly notYetCanary?: ((node: RolloutNode) => Blocker | undefined) | undefined;
  /** The `progress` that the previous call returned, if any. */
  readonly progress?: RolloutProgress | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /**
   * Takes nodes in the policy's order, and yields those that can be drained together. It calls
   * `mayGo` for a node only when that node's turn has come.
   */
  readonly admit?:
    | ((nodes: readonly Node[], mayGo?: (node: Node) => boolean) => Iterable<Node>)
    | undefined;
  /** The unavailable nodes, apart from those with an unreleased slot. Default: none. */
  readonly unavailableNodes?: UnavailableNodes | undefined;
  /** The caller's gates, each of which can keep a node from starting. */
  readonly gates?: readonly Gate[] | undefined;
  /**
   * Whether a waiting node is going to be removed instead of updated, because its group has all the
   * updated nodes that it needs. Default: false.
   */
  readonly isSurplus?: ((node: Node) => boolean) | undefined;
  /** No node starts until a user acts. Nodes that are closed to new pods are then opened again. */
  readonly isStopped?: boolean | undefined;
  /**
   * Before its drain, a node may be tainted against new pods while its do-not-disturb pods finish.
   * This says whether their timeout starts again if that taint is missing, as after a crash. It has
   * nothing to do with a user's hold. Default: true in a `Driver`. Here it is false, because the
   * taint may never be accepted.
   */
  readonly restartsHoldOfOpenNodes?: boolean | undefined;
  /** The desired replicas of workloads, by UID, for `waitForPods`. */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /** The results of earlier `calls`, by id. Undefined if the caller makes no calls. */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  /** The nodes and workloads that users have set aside. */
  readonly setAside?: SetAsideNodes | undefined;
  /** The control plane nodes of all pools. Undefined if this pool has none. */
  readonly controlPlane?: ControlPlane | undefined;
  /** The pool's target has changed since `progress` was stored. */
  readonly isNewRollout?: boolean | undefined;
  /** The new target is only the next round of a recurring pool, with the same commands. */
  readonly isNewRound?: boolean | undefined;
  /** Whether a drain can be canceled and its node given back. Default: false. */
  readonly canGiveBack?: boolean | undefined;
  /**
   * The driver reports every new target, which a conductor cannot do. A soak that has passed then
   * stays valid after its healthy canaries are gone. Default in `Targets`: true.
   */
  readonly isTargetKnown?: boolean | undefined;
  /**
   * Says why a node that the record follows, given by name and UID, is leaving or has left.
   * Default: a node that was healthy when it was last seen was removed on purpose.
   */
  readonly classifyRemoval?: ((name: string, uid: string) => Removal | undefined) | undefined;
  /** How many missing nodes the caller counts against the limit already. Default: 0. */
  readonly missingCount?: number | undefined;
  /**
   * When a node that disappeared during its update counts as failed, in milliseconds. Default:
   * after the same time as a degraded node.
   */
  readonly lostNodeDeadline?: ((startedAt: string, missingSince: string) => number) | undefined;
  /**
   * If set, a node has to stage the update before it starts. `checksum` identifies the pool's
   * configuration, if that is known. A forecast omits this.
   */
  readonly staging?: { readonly checksum?: string | undefined } | undefined;
  /** The time of the decision, RFC 3339. */
  readonly now: string;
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
