/** A node as the core sees it. The driver says what it is to run, and whether it does. */
export interface RolloutNode {
  readonly name: string;
  readonly node: Node;
  readonly marks: NodeMarks;
  /** The phase of its marks, or `Failed` if it `isOverdue`. */
  readonly phase: Phase;
  /** The driver has recorded that the deadline passed. The marks still let the agent finish. */
  readonly isOverdue: boolean;
  /** Undefined while the driver is not ready for updates to it. */
  readonly target: string | undefined;
  readonly isUpdated: boolean;
  /** False if a person or a conductor selects the node. */
  readonly isAuto: boolean;
  /** It does not become a candidate. */
  readonly isPaused: boolean;
  /** It is leaving the pool: an update that has begun may finish, and no other begins. */
  readonly isLeaving: boolean;
  /** It is being deleted, so an update would be cut short. */
  readonly isGoing: boolean;
  /** Ready, and not being deleted. */
  readonly isReady: boolean;
  /** It takes pods, and its marks show no slot. */
  readonly isAvailable: boolean;
  /** It is available, has no slot in the record either, and is going to stay. */
  readonly isWorking: boolean;
  readonly settings: NodeSettings;
}

/** What a driver may know about a single node. Timeouts override the policy's. */
interface NodeSettings {
  readonly drainTimeout?: string | undefined;
  readonly updateTimeout?: string | undefined;
  readonly maxEvictRetries?: number | undefined;
  readonly minReadySeconds?: number | undefined;
  /** A person asked to delete its pods instead of evicting them. */
  readonly isDrainForced?: boolean | undefined;
  /** How a person can ask for that, as a phrase. */
  readonly howToForce?: string | undefined;
  /** The conditions that make it unhealthy when they are true, separated by commas. */
  readonly problemConditions?: string | undefined;
  /** The taints that it is meant to have, unchecked. */
  readonly wantedTaints?: unknown;
  /** machine-controller-manager has given the nodes of its set the `PreferNoSchedule` taint. */
  readonly isTaintedByManager?: boolean | undefined;
}

/** What the core reads of the cluster. `PoolSnapshot` documents the fields. */
export interface ClusterFacts {
  readonly nodes: readonly Node[];
  readonly pods?: readonly Pod[] | undefined;
  readonly otherPods?: readonly Pod[] | undefined;
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  readonly volumes?: readonly PersistentVolume[] | undefined;
  readonly awayElsewhere?: readonly string[] | undefined;
  readonly otherNodes?: readonly Node[] | undefined;
  readonly otherRecords?: readonly string[] | undefined;
  readonly evictions?: Readonly<Record<string, EvictionAnswer>> | undefined;
  readonly attachedNames?: Readonly<Record<string, string>> | undefined;
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
}

/** Which nodes a driver rolls, and what it has stored about them. */
export interface Pool<N extends RolloutNode = RolloutNode> {
  readonly nodes: readonly N[];
  /** Tells this pool's candidates from those of other pools, for a driver that has no other way. */
  readonly id?: string | undefined;
  /** How many nodes the pool should have. */
  readonly size: number;
  readonly isAuto: boolean;
  readonly isPaused: boolean;
  readonly record: PoolRecord | undefined;
  /** The slots in the record or on the nodes, by node name. */
  readonly slots: ReadonlyMap<string, Slot>;
  readonly setAside: SetAsideNodes;
  readonly cluster: ClusterFacts;
  readonly podsOn: (node: string) => readonly Pod[];
}

/** What a node's success is worth. */
export type Success =
  | { readonly is: 'confirmed'; readonly target: string }
  /** Its agent recorded an update to something other than the claimed target. */
  | { readonly is: 'for another target' }
  /** It was for a target that is no longer wanted. */
  | { readonly is: 'outdated' }
  | { readonly is: 'unconfirmed' };

/** The points of an update that a driver may mirror on objects of its own. */
export type Milestone = 'drained' | 'overdue' | 'failed' | 'succeeded' | 'released';

/** A part of the pool that keeps a limit of its own. */
export interface NodeGroup {
  /** Free slots under that limit. */
  readonly free: number;
  /** How many more of its nodes are to be updated at all. */
  readonly remaining: number;
  /** Set if `free` is 0. */
  readonly blocker: Blocker | undefined;
}

/**
 * What the core asks of a driver that claims and drains nodes. A driver is only ever called with its own nodes. The optional parts
 * are for drivers with objects beside the nodes.
 */
export interface Driver<N extends RolloutNode = RolloutNode> {
  // Which nodes may start.
  readonly limit: Budget;
  /** Why the objects of the pool cannot be trusted. */
  readonly unreadable?: Blocker<'UNREADABLE' | 'RECORD_UNREADABLE' | 'POOL_INVALID'> | undefined;
  /** What has to come before any further update. */
  readonly prerequisite?: () => Blocker<'WAITING_FOR_SURGE'> | undefined;
  /** The driver's reason against one node. It comes before all others. */
  objection?(node: N): Cause | undefined;
  /** The caller's gates. */
  readonly gates: readonly Gate[];
  groupOf?(node: N): NodeGroup;
  /** What is down without holding a slot or being set aside, each with its cause. */
  readonly unavailable: () => readonly string[];

  // Which target.
  followTargets(rules: Rules): Targets;
  /** Whether a slot for another target than the node's is still to be taken up. */
  isKnownTarget?(node: N, target: string): boolean;
  /** Of the config that the pool's agents follow, if the driver has read it. */
  readonly checksum?: string | undefined;
  /** When the rollout began, in milliseconds. */
  readonly startedAt: number;

  // Who drains.
  /** Whether a provider's machine controller drains the nodes that are labelled as selected. */
  readonly hasMachineController?: boolean | undefined;

  // What ends an update.
  /** Whether the node runs what its agent would apply. `stale`: that may still be the configuration of the former target. */
  appliedConfiguration?(node: N): 'wanted' | 'stale' | 'doubtful' | undefined;
  judgeSuccess(node: N): Success;
  whyUnconfirmed(node: N): Blocker;
  /** Whether the driver has stored that the node reached this target, so that the marks can go. */
  hasStored(node: N, target: string): boolean;
  /** Writes that precede the node's own at this point. If there are some for `overdue`, the node is not marked as failed. */
  mirror?(node: N, milestone: Milestone): readonly Write[];
  /** What the driver records while the agent is at work. */
  whileUpdating?(node: N): Decision | undefined;
  /** Whether the autoscaler has to stay away from the node for a reason of the driver's. */
  isProtected?(node: N): boolean;
  /** Why a tracked node is leaving or gone. */
  readonly removalOf: NonNullable<StartInput['removalOf']>;
  /** How many nodes the pool lacks. `limit` counts them as down. */
  readonly missingCount?: number | undefined;
  /** The update timeout of a node that has disappeared. Default: the policy's. */
  readonly updateTimeout?: string | undefined;
}

/** The stored progress, as far as it applies to the current target. */
export interface Targets extends Pick<StartInput, 'progress' | 'isNewRollout'>, Pick<RolloutProgress, 'targets'> {
  /** Set while no node may start, because it could get the version that the pool is leaving. */
  readonly changing?: { readonly since: string; readonly blocker: BlockerOfPolicy };
}

/** The updates that may be using a disruption budget. */
export interface UpdatesAround {
  /** The nodes of any pool that are being updated and will return without help, sorted. */
  readonly running: readonly string[];
  /** Of the finished updates that were under way at a time (RFC 3339), the one that ended last. */
  readonly endedAfter: (time: string) => { readonly name: string; readonly ended: number } | undefined;
}

/** What every step of the core decides on. */
export interface RolloutContext<N extends RolloutNode = RolloutNode> extends Pool<N> {
  readonly driver: Driver<N>;
  readonly policy: ResolvedPolicy;
  /** RFC 3339. */
  readonly now: string;
  /** More nodes are down than a rollout accounts for, so nothing is done to a node because it is down. */
  readonly isMeltdown: boolean;
  readonly disruptions: Disruptions;
  /** Undefined if the pool has no control plane node. */
  readonly controlPlane: () => ControlPlane | undefined;
  readonly updatesAround: () => UpdatesAround;
  /** What the gates say about a waiting node, disruption budgets apart. */
  readonly obstacleOf: (node: RolloutNode) => Blocker | undefined;
  /** The one node that is drained although a disruption budget allows nothing. */
  readonly nodeToTry: () => RolloutNode | undefined;
  /** Which nodes start now. */
  readonly starts: () => Starts;
}
import type { Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import type { Disruptions } from '../drain/disruptions.js';
import type { PersistentVolume } from '../drain/local-volumes.js';
import type { EvictionAnswer } from '../drain/plan.js';
import type { NodeMarks } from '../node/marks.js';
import type { Phase } from '../node/phase.js';
import type { Blocker, Cause } from '../objects/blocker.js';
import type { Decision, Write } from '../objects/write.js';
import type { ResolvedPolicy } from '../policy/policy.js';
import type { Rules } from '../policy/rules.js';
import type { CallAnswer } from './calls/types.js';
import type { RolloutProgress } from './progress.js';
import type { PoolRecord, Slot } from './record.js';
import type { SetAsideNodes } from './set-aside.js';
import type { BlockerOfPolicy, ControlPlane, StartInput, Starts } from './start-types.js';

/** How many nodes may be away, and how many are. */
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

// Why a node is not selected. The lists are applied from top to bottom, and the first blocker counts.
// To add a gate, add its function to a list here and its code to objects/blocker-codes.ts.

/** What a gate knows beside the node. To check something outside the cluster, fetch it first and let the gate read the answer. */
export interface GateFacts {
  /** The pods on the node. */
  readonly pods: readonly Pod[];
  /** RFC 3339. */
  readonly now: string;
}

/**
 * Says why a node must not start its update now, or returns undefined. It must be synchronous. It does not stop an update that has begun.
 *
 * @example const backup: Gate = (node) => (node.metadata?.labels?.['backup'] ? { code: 'BACKUP', cause: 'a backup is running' } : undefined);
 */
export type Gate<Facts extends GateFacts = GateFacts> = (node: Node, facts: Facts) => Omit<Cause<string>, 'action'> | undefined;
