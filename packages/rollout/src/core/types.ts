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
import type { RolloutNode, CanceledDrain } from './node.js';
import type { BlockerOfPolicy, Starts } from './outcome.js';
import type { PoolMemory, RolloutProgress } from './record/progress.js';
import type { PoolRecord, Slot } from './record/record.js';
import type { SetAsideNodes } from './record/set-aside.js';

/** What the core reads of the cluster. `PoolSnapshot` documents the fields. */
export interface ClusterFacts {
  readonly nodes: readonly Node[];
  readonly pods?: readonly Pod[] | undefined;
  readonly otherPods?: readonly Pod[] | undefined;
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  readonly volumes?: readonly PersistentVolume[] | undefined;
  /**
   * Nodes of other pools that are unavailable because they are being updated, without failed ones.
   */
  readonly awayElsewhere?: readonly string[] | undefined;
  readonly otherNodes?: readonly Node[] | undefined;
  readonly otherRecords?: readonly string[] | undefined;
  readonly evictions?: Readonly<Record<string, EvictionAnswer>> | undefined;
  readonly attachedNames?: Readonly<Record<string, string>> | undefined;
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  readonly unwritable?: Readonly<Record<string, string>> | undefined;
  readonly heartbeats?: Heartbeats | undefined;
  readonly resourceSlices?: readonly object[] | undefined;
}

/** Which nodes a driver rolls, and what it has stored about them. */
export interface RolloutPool<N extends RolloutNode = RolloutNode> {
  readonly nodes: readonly N[];
  /** Tells this pool's candidates from those of other pools, for a driver that has no other way. */
  readonly id?: string | undefined;
  /** How many nodes the pool should have. */
  readonly size: number;
  /** False if users select all its nodes. */
  readonly isAuto: boolean;
  readonly isPaused: boolean;
  readonly record: PoolRecord | undefined;
  /** The slots in the record or on the nodes, by node name. */
  readonly slots: ReadonlyMap<string, Slot>;
  readonly setAside: SetAsideNodes;
  readonly cluster: ClusterFacts;
  readonly podsOn: (node: string) => readonly Pod[];
}

/** A part of the pool that keeps a limit of its own. */
export interface NodeGroup {
  /** Free slots under that limit. */
  readonly free: number;
  /** A node that is unavailable already may start under that limit. */
  readonly coversUnavailable: boolean;
  /** How many more of its nodes are to be updated at all. */
  readonly remaining: number;
  /** Set if `free` is 0. */
  readonly blocker: Blocker | undefined;
}

/**
 * What the gates ask of every driver. It is only ever called with its own nodes. One that drains
 * nodes is an `UpdateDriver`.
 */
export interface Driver<N extends RolloutNode = RolloutNode> extends Pick<
  StartInput,
  | 'staging'
  | 'restartsOpenNodes'
  | 'missingCount'
  | 'isRecurring'
  | 'configuredVersion'
  | 'statesTarget'
> {
  readonly limit: Budget;
  /**
   * How often the hosts of a recurring pool check whether they need the update, in milliseconds.
   */
  readonly hostCheckInterval?: number | undefined;
  /** Why the objects of the pool cannot be trusted. */
  readonly unreadable?: Blocker<'UNREADABLE' | 'RECORD_UNREADABLE' | 'POOL_INVALID'> | undefined;
  /** What has to come before any further update. */
  readonly prerequisite?: () => Blocker<'WAITING_FOR_SURGE' | 'POOL_SEEMS_AUTOMATIC'> | undefined;
  /** Whether the node is in line for a slot. Default: by its phase. */
  isInLine?(node: N): boolean;
  /** The driver's reason against one node. */
  nodeBlocker?(node: N): Cause | undefined;
  /** The caller's gates. */
  readonly gates: readonly Gate[];
  groupOf?(node: N): NodeGroup;
  /** What is down without holding a slot or being set aside, each with its cause. */
  readonly unavailable: () => readonly string[];
  /** What updates a node, as messages name it. Default: the node agent. */
  readonly updater?: string | undefined;
  /** The nodes that should exist and do not, apart from those that the record misses. */
  readonly absent?: () => readonly string[];
  readonly disruptions: Disruptions;
  followTargets(rules: Rules): Targets;
  /** Its record holds the policy and the whole progress, whatever the policy needs. */
  readonly recordsAll?: boolean;
  /** The pool states a Kubernetes version, which the control plane has to get first. */
  readonly statesKubernetesVersion?: boolean;
  /**
   * Whether the node runs what its agent would apply. `stale`: that may still be the configuration
   * of the former target.
   */
  appliedConfiguration?(node: N): 'wanted' | 'stale' | 'doubtful' | undefined;
  readonly classifyRemoval: NonNullable<StartInput['classifyRemoval']>;
  readonly lostNodeDeadline: NonNullable<StartInput['lostNodeDeadline']>;
}

/** The stored progress, as far as it applies to the current target. */
export interface Targets
  extends
    Pick<StartInput, 'progress' | 'memory' | 'isNewRollout' | 'isNewRound' | 'isTargetKnown'>,
    Pick<RolloutProgress, 'targets'> {
  /** Set while no node may start, because it could get the version that the pool is leaving. */
  readonly changing?: { readonly since: string; readonly blocker?: BlockerOfPolicy };
}

/** The updates that may be using a disruption budget. */
export interface UpdatesAround {
  /** The nodes of any pool that are being updated and will return without help, sorted. */
  readonly running: readonly string[];
  /** Of the finished updates that were under way at a time (RFC 3339), the one that ended last. */
  readonly endedAfter: (
    time: string,
  ) => { readonly name: string; readonly ended: number } | undefined;
}

/** What every part of the core decides on. The functions compute their result once. */
export interface RolloutContext<
  N extends RolloutNode = RolloutNode,
  D extends Driver<N> = Driver<N>,
> extends RolloutPool<N> {
  readonly driver: D;
  readonly policy: ResolvedPolicy;
  /** The policy as it applies to the starts of this pool. */
  readonly rules: () => Rules;
  readonly targets: () => Targets;
  /** RFC 3339. */
  readonly now: string;
  /**
   * More nodes are down than a rollout accounts for, so nothing is done to a node because it is
   * down.
   */
  readonly isMeltdown: boolean;
  /** Why no pod may be asked to leave a node: its kubelet or most kubelets are silent. */
  readonly silenceOn: (node: string) => Blocker | undefined;
  readonly disruptions: Disruptions;
  /** The pool's unavailable nodes, as the marks and slots show them. */
  readonly away: () => UnavailableNodes;
  /** Undefined if the pool has no control plane node. */
  readonly controlPlane: () => ControlPlane | undefined;
  readonly updatesAround: () => UpdatesAround;
  /** What the gates say about a waiting node, disruption budgets apart. */
  readonly obstacleOf: (node: RolloutNode) => Blocker | undefined;
  /** Whether a node may be tried whose pods are likely to resist. */
  readonly mayTry: () => boolean;
  /** The waiting nodes that were given back, and whose obstacle is still there. */
  readonly canceledDrains: () => readonly CanceledDrain[];
  /** The pods that the scheduler has not placed. */
  readonly unplaced: () => readonly Pod[];
  /** The nodes that could begin now, if the pool and the policy allow it. */
  readonly candidates: () => readonly N[];
  /** Why the state of the pool lets us select no node. */
  readonly selectionBlocker: () => Blocker<BlockerCode> | undefined;
  /** Which nodes start now. */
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

/**
 * What the caller knows about a node that is leaving or has left. `intended`: it is being removed
 * on purpose, and no update is at work on it. `unexplained`: it should still exist. `unseen`:
 * anything may have happened to it. `elsewhere`: it is no longer the policy's concern.
 */
export type Removal = 'intended' | 'unexplained' | 'unseen' | 'elsewhere';

/** A control plane node, as the others see it. */
export interface ControlPlaneNode {
  /**
   * The problem that keeps the other control plane nodes from starting, as a phrase that follows
   * this node's name. A forecast expects it to end, unless it `isPermanent`.
   */
  readonly problem?:
    | { readonly cause: string; readonly help?: string; readonly isPermanent?: boolean }
    | undefined;
  /** It is labelled as selected, and has yet to start. */
  readonly isSelected?: boolean;
  /** A record has a slot for it that its marks do not show yet. */
  readonly isGranted?: boolean;
  /** It is Ready, and its update has not got beyond the drain. */
  readonly isDraining?: boolean;
  /**
   * The other etcd member, if there are only two and no user has agreed that this one goes down.
   */
  readonly onlyEtcdPeer?: string | undefined;
  /** It is the only control plane node, and the workers of its pool go first. */
  readonly goesLast?: boolean | undefined;
}

/** Those of all pools, sorted by name. */
export type ControlPlane = ReadonlyMap<string, ControlPlaneNode>;

/** The pool's unavailable nodes, by name. Undefined for one that no longer exists. */
export type UnavailableNodes = ReadonlyMap<string, Node | undefined>;

/**
 * What `decideStarts` reads. `startInput` takes it from a rollout, and a forecast then moves it
 * along a simulated clock.
 */
export interface StartInput extends Pick<ClusterFacts, 'heartbeats' | 'resourceSlices'> {
  /** Every node of the pool that is not leaving. */
  readonly nodes: readonly RolloutNode[];
  /**
   * The same, including those that are leaving. A forecast leaves it out, and so assumes that
   * updated nodes are healthy.
   */
  readonly members?: readonly RolloutNode[] | undefined;
  /** What the previous call returned. It is read if there is no `progress`. */
  readonly memory?: PoolMemory | undefined;
  /** The pool's hosts ask for updates one by one, again and again. */
  readonly isRecurring?: boolean | undefined;
  /** The version that such a pool names, if any. A host that is up to date then has it. */
  readonly configuredVersion?: string | undefined;
  /** The pool has a `target`, which a user can set back. */
  readonly statesTarget?: boolean | undefined;
  /** The pods that drains evict. Default: all. */
  readonly podSelector?: string | undefined;
  /** Pods of the pool's nodes, and the other pods of their workloads, wherever they run. */
  readonly pods?: readonly Pod[] | undefined;
  readonly rules: Rules;
  /**
   * How many more nodes the caller's limit allows to be unavailable. If negative, not even a node
   * that is already unavailable may start.
   */
  readonly freeSlots: number;
  /** The same for the nodes that users select. Default: none starts. */
  readonly freeForUsers?: number | undefined;
  /**
   * Whether a waiting node needs no free slot, because it is counted as unavailable already.
   * Default: none is.
   */
  readonly isCounted?: ((node: Node) => boolean) | undefined;
  /** Whether a gate for single nodes keeps a waiting node back. Default: none does. */
  readonly isBlocked?: ((node: Node) => boolean) | undefined;
  /** Why a waiting node should not be the canary yet. A forecast leaves it out. */
  readonly notYetCanary?: ((node: RolloutNode) => Blocker | undefined) | undefined;
  /** What the previous call returned. */
  readonly progress?: RolloutProgress | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /**
   * Picks, from nodes in the policy's order, those that can be drained together. It asks `mayGo`
   * for each only when its turn has come.
   */
  readonly admit?:
    | ((nodes: readonly Node[], mayGo?: (node: Node) => boolean) => Iterable<Node>)
    | undefined;
  /** The unavailable nodes, apart from those with an unreleased slot. Default: none. */
  readonly away?: UnavailableNodes | undefined;
  /** The caller's gates. */
  readonly gates?: readonly Gate[] | undefined;
  /**
   * Whether a waiting node is only left to be removed, because its group has all the updated nodes
   * that it needs. Default: none is.
   */
  readonly isSurplus?: ((node: Node) => boolean) | undefined;
  /** The caller starts no node until a user acts, so no node stays closed to new pods. */
  readonly isStopped?: boolean | undefined;
  /**
   * The timeout of a node that has its turn but is not closed to new pods starts again. Default: it
   * runs, because the taint may be refused for good.
   */
  readonly restartsOpenNodes?: boolean | undefined;
  /** The desired replicas of workloads, by UID, for `waitForPods`. */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /** The results of earlier `calls`, by id. Undefined if the caller makes none. */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  readonly setAside?: SetAsideNodes | undefined;
  /** Undefined if the pool has no control plane node. */
  readonly controlPlane?: ControlPlane | undefined;
  /** The pool has a new target since `progress` was stored. */
  readonly isNewRollout?: boolean | undefined;
  /** That target is only the next round of a recurring pool, with the same commands. */
  readonly isNewRound?: boolean | undefined;
  /** A drain can be canceled. Default: false. */
  readonly canGiveBack?: boolean | undefined;
  /**
   * The caller reports every new target, so a soak that has passed stays valid after its healthy
   * canaries are gone.
   */
  readonly isTargetKnown?: boolean | undefined;
  /** Default: a node that was healthy when it was last seen was removed on purpose. */
  readonly classifyRemoval?: ((name: string, uid: string) => Removal | undefined) | undefined;
  /** How many missing nodes the caller counts against the limit already. Default: 0. */
  readonly missingCount?: number | undefined;
  /**
   * When a node that disappeared during its update counts as failed, in milliseconds. Default: as
   * for a degraded node.
   */
  readonly lostNodeDeadline?: ((startedAt: string, missingSince: string) => number) | undefined;
  /**
   * Makes nodes stage before they start, with the checksum of the pool's config if it is known. A
   * forecast leaves it out.
   */
  readonly staging?: { readonly checksum?: string | undefined } | undefined;
  /** RFC 3339. */
  readonly now: string;
}

/** The input with its indexes. */
export interface StartContext extends StartInput {
  readonly policy: PoolPolicy;
  /** `now` in milliseconds. */
  readonly time: number;
  readonly nodeNamed: (name: string) => RolloutNode | undefined;
  readonly podsOn: (node: string) => readonly Pod[];
}
