import type { Node, Pod } from '@gardener-inplace/api';
import type { Blocker } from '../objects/blocker.js';
import type { PoolPolicy } from '../policy/policy.js';
import type { Rules } from '../policy/rules.js';
import type { Call, CallAnswer } from './calls/types.js';
import type { RolloutProgress } from './progress.js';
import type { SetAsideNodes } from './set-aside.js';

/** A node of the pool and how far the rollout has come with it. */
export interface NodeProgress {
  readonly node: Node;
  /**
   * `waiting`: needs the update and has no slot. `updating`: from the moment its slot is stored until it takes pods again. `failed`: its
   * update failed. `done`: updated and back, or never needed the update.
   */
  readonly state: 'waiting' | 'updating' | 'failed' | 'done';
  /** What it is to run, for checks and hooks. */
  readonly target?: string | undefined;
  /** A waiting node that the caller will not start now for a reason of its own, such as a disruption budget. */
  readonly isBlocked?: boolean | undefined;
  /** When a node that is done came back, RFC 3339. Default: when it is first seen done. */
  readonly endedAt?: string | undefined;
  /** The caller counts it against the limit already. */
  readonly isAway?: boolean | undefined;
  /** A waiting node whose update may have begun all the same. */
  readonly isPending?: boolean | undefined;
  /** An updating node that still runs the old version, so that a baseline can be taken. */
  readonly isUntouched?: boolean | undefined;
  /** An updating or overdue node that has the new version, and only has to become well. */
  readonly isReturning?: boolean | undefined;
  /** A node that is done shows that it had an update. */
  readonly hasSuccess?: boolean | undefined;
  /** That update belongs to this rollout. */
  readonly isUpdated?: boolean | undefined;
  /** Its own drain timeout, unchecked. Default: the policy's. */
  readonly drainTimeout?: string | undefined;
  /** The taints that it is meant to have, unchecked. */
  readonly wantedTaints?: unknown;
  /** The conditions that make it unhealthy when they are true. */
  readonly problemConditions?: readonly string[] | undefined;
}

/**
 * What the caller knows about a node that is leaving or has left. `intended`: it is being removed on purpose, and no update is at work on
 * it. `unexplained`: it should still exist. `unseen`: anything may have happened to it. `elsewhere`: it is no longer the policy's concern.
 */
export type Removal = 'intended' | 'unexplained' | 'unseen' | 'elsewhere';

/** Why a node keeps its slot although no update is at work on it. It exists in the rollout's record only. */
export interface Verdict {
  readonly code: 'NODE_WORSE' | 'NODE_LOST';
  /** A phrase that follows the node's name. */
  readonly cause: string;
  readonly isFailed: boolean;
  /** It is back and no worse than before, but has not passed its checks. */
  readonly isCheck?: boolean;
  /** No node has this name. */
  readonly isAbsent?: boolean;
  /** From when it counts as failed, RFC 3339. */
  readonly until?: string;
}

/** A control plane node, as the others see it. */
export interface ControlPlaneNode {
  /** Why no other may start, as a phrase that follows its name. A forecast expects that to end, unless it `isLasting`. */
  readonly trouble?: { readonly cause: string; readonly help?: string; readonly isLasting?: boolean } | undefined;
  /** It is labelled as selected, and has yet to start. */
  readonly isSelected?: boolean;
  /** A record has a slot for it that its marks do not show yet. */
  readonly isGranted?: boolean;
  /** It is Ready, and its update has not got beyond the drain. */
  readonly isDraining?: boolean;
}

/** Those of all pools, sorted by name. */
export type ControlPlane = ReadonlyMap<string, ControlPlaneNode>;

export interface StartInput {
  /** Every node of the pool. */
  readonly nodes: readonly NodeProgress[];
  /** Pods of the pool's nodes. With `waitForPods`, also the other pods of their workloads, wherever they run. */
  readonly pods?: readonly Pod[] | undefined;
  readonly policy: PoolPolicy;
  /** How many more nodes the caller's limit allows to be away. If negative, not even a node that is away already may start. */
  readonly freeSlots: number;
  /** What the previous call returned. */
  readonly progress?: RolloutProgress | undefined;
  /** The `data` of the ConfigMap `kube-system/shoot-info`, for `window: shoot`. */
  readonly shootInfo?: Readonly<Record<string, string>> | undefined;
  /** Picks, from nodes in the policy's order, those that can be drained together. Default: all. */
  readonly admit?: ((nodes: readonly Node[]) => Iterable<Node>) | undefined;
  /** Whether a waiting node is only left to be removed, because its group has all the updated nodes that it needs. Default: none is. */
  readonly isSurplus?: ((node: Node) => boolean) | undefined;
  /** The caller starts no node until a person acts, so none stays closed. */
  readonly isStopped?: boolean | undefined;
  /** The timeout of a node that has its turn but is not closed starts again. Default: it runs, because the taint may be refused for good. */
  readonly restartsOpenNodes?: boolean | undefined;
  /** The desired replicas of workloads, by UID, for `waitForPods`. */
  readonly replicas?: Readonly<Record<string, number>> | undefined;
  /** The answers to earlier `calls`, by id. Undefined if the caller makes none. */
  readonly answers?: Readonly<Record<string, CallAnswer>> | undefined;
  readonly setAside?: SetAsideNodes | undefined;
  /** Undefined if the pool has no control plane node. */
  readonly controlPlane?: ControlPlane | undefined;
  /** The pool has a new target since `progress` was stored. */
  readonly isNewRollout?: boolean | undefined;
  /** The caller reports every new target, so a soak that has passed outlives its canaries. */
  readonly isTargetKnown?: boolean | undefined;
  /** Default: a node that was healthy when it was last seen was removed on purpose. */
  readonly removalOf?: ((name: string, uid: string) => Removal | undefined) | undefined;
  /** How many missing nodes the caller counts against the limit already. Default: 0. */
  readonly countedMissing?: number | undefined;
  /** When a node that disappeared during its update counts as failed, in milliseconds. Default: as for a node that is worse. */
  readonly deadlineOf?: ((startedAt: string, missingSince: string) => number) | undefined;
  /** Makes nodes stage before they start, with the checksum of the pool's config if it is known. A forecast leaves it out. */
  readonly staging?: { readonly checksum?: string | undefined } | undefined;
  /** RFC 3339. */
  readonly now: string;
}

/** The input with its indexes. */
export interface StartContext extends StartInput {
  readonly rules: Rules;
  /** `now` in milliseconds. */
  readonly time: number;
  readonly nodeNamed: (name: string) => NodeProgress | undefined;
  readonly podsOn: (node: string) => readonly Pod[];
}

/** Why the policy makes a pool or a node wait. */
export type BlockerOfPolicy = Blocker<
  | 'TOO_MANY_FAILURES'
  | 'CANARY_FAILED'
  | 'CANARY_UPDATING'
  | 'CANARY_UNHEALTHY'
  | 'SOAKING'
  | 'MIN_READY'
  | 'POOL_CHANGING'
  | 'WAVE_UPDATING'
  | 'PODS_NOT_READY'
  | 'PAUSE_BETWEEN_WAVES'
  | 'CHECK_FAILED'
  | 'CHECK_PENDING'
  | 'CHECK_MISSING'
  | 'HOOK_DUE'
  | 'STAGING'
  | 'STAGING_FAILED'
  | 'WINDOW_CLOSED'
  | 'WINDOW_TOO_SHORT'
  | 'WINDOW_UNKNOWN'
  | 'NODE_WORSE'
  | 'NODE_LOST'
  | 'SET_ASIDE'
  | 'HELD'
  | 'HELD_BY_POD'
  | 'OTHER_ZONE_FIRST'
>;

/** The `PoolWarning` about nodes that fit no window. */
export interface WindowWarning {
  readonly code: 'FITS_NO_WINDOW';
  readonly detail: string;
  readonly help: string;
  readonly nodes: readonly string[];
}

export interface Starts {
  /** Names of the nodes to start now, in order. */
  readonly start: readonly string[];
  /** Why no node of the pool may start, or why it is not finished. A lack of free slots is reported only if verdicts cause it. */
  readonly blocker: BlockerOfPolicy | undefined;
  /** Waiting nodes whose agents are to be asked to stage the update. */
  readonly toStage?: readonly string[];
  /** Waiting nodes that the policy skips, by name. */
  readonly skipped: ReadonlyMap<string, BlockerOfPolicy>;
  readonly verdicts: ReadonlyMap<string, Verdict>;
  /** Nodes whose health the answer rests on. */
  readonly reliesOn: readonly string[];
  readonly calls: readonly Call[];
  /** Canaries whose soak has not ended. */
  readonly soaking: readonly string[];
  /** When the answer changes even if no object does, RFC 3339. */
  readonly requeueAt: string | undefined;
  readonly warnings?: readonly WindowWarning[];
  /** Includes `start`, so store it in the same write as the slots. Undefined once every node is done and has passed all checks. */
  readonly progress: RolloutProgress | undefined;
}
