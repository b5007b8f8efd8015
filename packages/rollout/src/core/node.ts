// The model of a node that the whole core uses, whatever the kind of pool. A driver reads the
// `NodeFacts`, and the `UpdateState` says how far the node has come. The functions answer simple
// questions about nodes.
import type { Node } from '@gardener-inplace/api';
import type { NodeMarks, Phase } from '@gardener-inplace/node-state';
import {
  hasOpenAttempt,
  type Obstacle,
  readMarks,
  wayBackOwner,
} from '@gardener-inplace/node-state/internal';
import { type DrainRefusal, successTime, wasUpdatedOnRequest } from '../node/history.js';
import { nameOf } from '../objects/helpers.js';
import { isAboutAll, type PastFault } from './record/past-fault.js';

/** Who starts a node's update. */
export type SelectedBy =
  /** We select the node and drain it. */
  | 'ours'
  /** A user selects the node, and we drain it. */
  | 'by-user'
  /**
   * We drain the node if we may, and then select it. machine-controller-manager does the rest,
   * which cannot be taken back.
   */
  | 'handed-over';

/** What a driver reads from a Node and from related objects, such as its Machine. */
export interface NodeFacts {
  readonly name: string;
  readonly node: Node;
  /** The labels, annotations and conditions that store the phase of its update. */
  readonly marks: NodeMarks;
  /** The phase that its marks show, or `Failed` if it `isOverdue`. */
  readonly phase: Phase;
  /**
   * The driver has recorded that the update has timed out. The marks still let the agent finish.
   */
  readonly isOverdue: boolean;
  /**
   * The target that the node should have. Undefined while the driver is not ready to update it, for
   * example because its Machine has no new set to move to. A conductor never knows the target.
   */
  readonly target: string | undefined;
  /** The node has its target. For a conductor, that means that its phase is `Idle`. */
  readonly isUpdated: boolean;
  /**
   * The node has become up to date by other means. That is a separate fact, because a claimed node
   * is not `isUpdated` until its agent reports success.
   */
  readonly needsNoUpdate?: boolean;
  /**
   * The node's latest slot ended without an update. This is known only if its agent always records
   * its attempts.
   */
  readonly wasOnlyDrained?: boolean;
  /** Who starts the node's update. */
  readonly selection: SelectedBy;
  /** The node's MachineDeployment is paused, so the node does not become a candidate. */
  readonly isPaused: boolean;
  /**
   * The node is leaving the pool, or its InPlacePool does not know whether it needs the update. An
   * update that has begun may finish, but no other begins.
   */
  readonly isLeaving: boolean;
  /**
   * The node or its Machine is being deleted, so an update would be cut short. Always false for a
   * conductor, which has `isBeingRemoved` instead.
   */
  readonly isBeingDeleted: boolean;
  /** The node is Ready, and is not being deleted. */
  readonly isReady: boolean;
  /** The node takes pods, and its marks show no slot. The record may already have one for it. */
  readonly isAvailable: boolean;
  /**
   * The node is available, has no slot in the record either, and is not about to be removed. For
   * example, a node whose slot is stored but whose claim is not written yet `isAvailable`, but is
   * not working. A conductor sets this for every node that does not count against its limit.
   */
  readonly isWorking: boolean;
  /** Another rollout has taken the node out of service, and judges its health meanwhile. */
  readonly isInOtherPool?: boolean;
  /**
   * The node's pending or running update, or else its latest one, is only due to a request for this
   * node. Such an update brings no new version.
   */
  readonly isOnRequest?: boolean;
  /** What is configured for this node, apart from the policy. */
  readonly settings: NodeSettings;
}

/**
 * How far the rollout has come with a node. Each optional flag refines the `state` that its comment
 * names.
 */
export interface UpdateState {
  /**
   * - `waiting`: the node needs the update, and has no slot.
   * - `updating`: its slot is stored, and it does not take pods again yet.
   * - `failed`: its update has failed.
   * - `done`: it is updated and back in service, or never needed the update.
   * - `leaving`: it is no longer the rollout's concern.
   */
  readonly state: 'waiting' | 'updating' | 'failed' | 'done' | 'leaving';
  /** When a node that is done came back, RFC 3339. Default: when a plan first sees it done. */
  readonly endedAt?: string | undefined;
  /** When the update began, RFC 3339. Set only if the node's marks do not show that. */
  readonly startedAt?: string | undefined;
  /**
   * The node is waiting, but its update may have begun all the same. Only a conductor sets this.
   */
  readonly mayHaveStarted?: boolean | undefined;
  /**
   * The node is updating but still runs the old version. So its baseline can still be taken: the
   * state that the node is compared with after its update.
   */
  readonly runsOldVersion?: boolean | undefined;
  /** The node is updating or overdue, but has the new version and only has to become healthy. */
  readonly isReturning?: boolean | undefined;
  /** The node is done, and counts as having had a successful update. */
  readonly hasSuccess?: boolean | undefined;
  /** The node is done, and it was this rollout that updated it. */
  readonly isOfThisRollout?: boolean | undefined;
}

/** A node as every part of the core sees it, for every kind of pool. */
export interface RolloutNode extends NodeFacts, UpdateState {}

/** What is configured for a single node, for example on its Machine. */
interface NodeSettings {
  /** A duration that overrides the policy's `drainTimeout`. */
  readonly drainTimeout?: string | undefined;
  /** A duration that overrides the policy's `updateTimeout`. */
  readonly updateTimeout?: string | undefined;
  /** How often the eviction of a pod is tried, as in the Machine's field with this name. */
  readonly maxEvictRetries?: number | undefined;
  /** How long the node still counts as unavailable after its update, with `waitMinReadySeconds`. */
  readonly minReadySeconds?: number | undefined;
  /** A user has asked to delete the node's pods instead of evicting them. */
  readonly isDrainForced?: boolean | undefined;
  /** Gardener's rule for Machines applies: the pods of a node that stays broken are deleted. */
  readonly isForcedIfBroken?: boolean | undefined;
  /** The conditions that make the node unhealthy when they are true, separated by commas. */
  readonly problemConditions?: string | undefined;
  /** The taints that the node is meant to have. Their shape has not been checked. */
  readonly wantedTaints?: unknown;
  /** machine-controller-manager has given the nodes of its set the `PreferNoSchedule` taint. */
  readonly isTaintedByManager?: boolean | undefined;
  /**
   * The node needs that taint for as long as it is outdated. gardenlet fails the reconciliation of
   * a Shoot that has an outdated node without it.
   */
  readonly staysTainted?: boolean | undefined;
}

/** A canceled drain whose node was given back. */
export interface CanceledDrain extends DrainRefusal {
  /** The name of the node. */
  readonly name: string;
  readonly member: RolloutNode;
  /** The pod or disruption budget that blocked the drain, if that is known. */
  readonly obstacle: Obstacle | undefined;
}

/** The roles that nodes have while the canaries test a version. All nodes are given by name. */
export interface ProofRoles {
  /** The canaries, until their soak has passed. */
  readonly soaking: readonly string[];
  /** The canaries, while any trial is running, including that of a workload. */
  readonly onTrial: readonly string[];
  /** The node that is drained only to try a workload. */
  readonly workloadTrialNode: string | undefined;
}

const noMarks = readMarks({});

/**
 * Builds a node of which only the state matters, because it is lost, set aside or simulated. Its
 * other facts are those of an idle, healthy node.
 */
export const nodeInState = (
  node: Node,
  state: UpdateState['state'],
  selection: SelectedBy = 'ours',
): RolloutNode => ({
  name: nameOf(node),
  node,
  marks: noMarks,
  phase: 'Idle',
  isOverdue: false,
  target: undefined,
  isUpdated: state === 'done',
  selection,
  isPaused: false,
  isLeaving: false,
  isBeingDeleted: false,
  isReady: true,
  isAvailable: true,
  isWorking: true,
  settings: {},
  state,
});

export const kernelOf = ({ node }: RolloutNode): string | undefined =>
  node.status?.nodeInfo?.kernelVersion;

export const hasManualSelection = ({ selection }: Pick<NodeFacts, 'selection'>): boolean =>
  selection === 'by-user';

/** Whether the node gets no slot until a user selects it. */
export const awaitsUserSelection = (member: RolloutNode): boolean =>
  hasManualSelection(member) && !member.marks.selected;

/** Whether the node waits for the rollout's version, and not only for a requested update. */
export const awaitsVersion = ({ state, isOnRequest }: RolloutNode): boolean =>
  state === 'waiting' && isOnRequest !== true;

/**
 * Whether the node is waiting, and no update can be under way on it. A node that had a slot gets
 * here when it is given back, or needs another update.
 */
export const isWaitingUnstarted = ({ state, mayHaveStarted }: RolloutNode): boolean =>
  state === 'waiting' && mayHaveStarted !== true;

/**
 * Whether the node's drain may be canceled. A node that may be half updated has to continue, and so
 * does one that a user has selected.
 */
export const mayBeCanceled = (member: RolloutNode): boolean =>
  !hasManualSelection(member) && !hasOpenAttempt(member.marks);

/** Whether a user has cordoned the node to move failing applications back to old nodes. */
export const hasWayBackCordon = ({ marks }: RolloutNode): boolean =>
  marks.cordoned && marks.cordonOwner === wayBackOwner;

/** The nodes that we select, as opposed to those that a user has to select. */
export const automaticNodes = <N extends Pick<NodeFacts, 'selection'>>(
  nodes: readonly N[],
): readonly N[] => nodes.filter((each) => !hasManualSelection(each));

/** Whether any node of the pool is being updated. */
export function hasRunningUpdate({ nodes }: { readonly nodes: readonly RolloutNode[] }): boolean {
  return nodes.some(({ state }) => state === 'updating');
}

/**
 * Returns the past faults after which a user may have undone the node's update. A fault is left out
 * only if the node has been updated since, and the fault needs no new canary any more.
 */
export function faultsSinceUpdate(
  faults: readonly PastFault[],
  { marks }: RolloutNode,
): readonly PastFault[] {
  // A requested update brings no version, so it does not restore one that was taken off.
  if (wasUpdatedOnRequest(marks)) return faults;

  return faults.filter(({ isAnswered, seenAt }) => {
    // While a fault needs a new canary, even a later update may have brought the same fault again.
    const needsNewCanary = isAnswered !== true;
    if (needsNewCanary) return true;

    // If the time of the update is unknown, every fault counts as later.
    const updatedAt = successTime(marks) ?? 0;
    return Date.parse(seenAt) >= updatedAt;
  });
}

/**
 * Whether one of the `faultsSinceUpdate` may have been on this node, so that its health proves
 * nothing. When there are too many faults, one entry about all nodes replaces them.
 */
export const hasHadFault = (faults: readonly PastFault[], member: RolloutNode): boolean =>
  faultsSinceUpdate(faults, member).some(
    (fault) => fault.node === member.name || isAboutAll(fault),
  );
