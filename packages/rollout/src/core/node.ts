// The one model of a node.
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
import { type PastFault, isAboutAll } from './record/past-fault.js';

/**
 * Who starts a node's update. `ours`: we select and drain it. `by-person`: a user selects it, and
 * we drain it. `handed-over`: we drain it if we may, and then select it. machine-controller-manager
 * does the rest, which cannot be taken back.
 */
export type Selector = 'ours' | 'by-person' | 'handed-over';

/** What a driver reads from a node and the objects beside it. */
export interface NodeFacts {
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
  /**
   * It has become up to date by other means. A claimed node is not `isUpdated` before its agent's
   * success, so this is a fact of its own.
   */
  readonly needsNoUpdate?: boolean;
  /**
   * Its latest slot ended without an update. Only agents that always record their attempts can show
   * that.
   */
  readonly wasOnlyDrained?: boolean;
  readonly selection: Selector;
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
  /** It is available, has no slot in the record either, and will stay. */
  readonly isWorking: boolean;
  /** Another InPlacePool has taken it out of service, and judges it meanwhile. */
  readonly isInOtherPool?: boolean;
  /**
   * Its pending or running update, or else its latest one, is only due to a request. Such an update
   * brings no new version.
   */
  readonly isOnRequest?: boolean;
  readonly settings: NodeSettings;
}

/** How far the rollout has come with a node. */
export interface UpdateState {
  /**
   * `waiting`: needs the update and has no slot. `updating`: from the moment its slot is stored
   * until it takes pods again. `failed`: its update failed. `done`: updated and back, or never
   * needed the update. `leaving`: no longer the rollout's concern.
   */
  readonly state: 'waiting' | 'updating' | 'failed' | 'done' | 'leaving';
  /** When a node that is done came back, RFC 3339. Default: when it is first seen done. */
  readonly endedAt?: string | undefined;
  /** When its update began, if its marks do not show that. */
  readonly startedAt?: string | undefined;
  /** A waiting node whose update may have begun all the same. */
  readonly isPending?: boolean | undefined;
  /** An updating node that still runs the old version, so that a baseline can be taken. */
  readonly isUntouched?: boolean | undefined;
  /** An updating or overdue node that has the new version, and only has to become healthy. */
  readonly isReturning?: boolean | undefined;
  /** A node that is done shows that it had an update. */
  readonly hasSuccess?: boolean | undefined;
  /** That update belongs to this rollout. */
  readonly isOfThisRollout?: boolean | undefined;
}

/** A node as every part of the core sees it, for every kind of pool. */
export interface RolloutNode extends NodeFacts, UpdateState {}

/** What a driver may know about a single node. Timeouts override the policy's. */
interface NodeSettings {
  readonly drainTimeout?: string | undefined;
  readonly updateTimeout?: string | undefined;
  readonly maxEvictRetries?: number | undefined;
  readonly minReadySeconds?: number | undefined;
  /** A user asked to delete its pods instead of evicting them. */
  readonly isDrainForced?: boolean | undefined;
  /** The conditions that make it unhealthy when they are true, separated by commas. */
  readonly problemConditions?: string | undefined;
  /** The taints that it is meant to have, unchecked. */
  readonly wantedTaints?: unknown;
  /** machine-controller-manager has given the nodes of its set the `PreferNoSchedule` taint. */
  readonly isTaintedByManager?: boolean | undefined;
  /**
   * It needs that taint for as long as it is outdated: gardenlet fails a Shoot's reconciliation
   * over an outdated node without it.
   */
  readonly staysTainted?: boolean | undefined;
}

const noMarks = readMarks({});

/** A node of which only the state counts: one that is lost, set aside or simulated. */
export const nodeInState = (
  node: Node,
  state: UpdateState['state'],
  selection: Selector = 'ours',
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
  isGoing: false,
  isReady: true,
  isAvailable: true,
  isWorking: true,
  settings: {},
  state,
});

export const kernelOf = ({ node }: RolloutNode): string | undefined =>
  node.status?.nodeInfo?.kernelVersion;

export const hasManualSelection = ({ selection }: Pick<NodeFacts, 'selection'>): boolean =>
  selection === 'by-person';

/** Whether the node waits for the rollout's version, and not only for a requested update. */
export const awaitsVersion = ({ state, isOnRequest }: RolloutNode): boolean =>
  state === 'waiting' && isOnRequest !== true;

/** A node that may be half updated has to go on, and so has one whose time a user has chosen. */
export const mayBeCanceled = (member: RolloutNode): boolean =>
  !hasManualSelection(member) && !hasOpenAttempt(member.marks);

export const hasWayBackCordon = ({ marks }: RolloutNode): boolean =>
  marks.cordoned && marks.cordonOwner === wayBackOwner;

/** The nodes that no user has to select. */
export const automatic = <N extends Pick<NodeFacts, 'selection'>>(
  nodes: readonly N[],
): readonly N[] => nodes.filter((each) => !hasManualSelection(each));

/** A canceled drain whose node was given back. */
export interface CanceledDrain extends DrainRefusal {
  readonly name: string;
  readonly member: RolloutNode;
  readonly obstacle: Obstacle | undefined;
}

/**
 * The past faults after which the node's update may have been undone. A later update rules that out
 * only once the fault needs no new canary any more (`isAnswered`): until then, the update may have
 * brought the same fault again.
 */
export const faultsSinceUpdate = (
  faults: readonly PastFault[],
  { marks }: RolloutNode,
): readonly PastFault[] =>
  wasUpdatedOnRequest(marks)
    ? faults
    : faults.filter(
        ({ isAnswered, seenAt }) =>
          isAnswered !== true || Date.parse(seenAt) >= (successTime(marks) ?? 0),
      );

/** Whether the node itself has had such a fault, so that its health proves nothing. */
export const hasHadFault = (faults: readonly PastFault[], member: RolloutNode): boolean =>
  faultsSinceUpdate(faults, member).some(
    (fault) => fault.node === member.name || isAboutAll(fault),
  );

/** The parts that nodes play in the canaries' proof. */
export interface Roles {
  /** The canaries, until their soak has passed. */
  readonly soaking: readonly string[];
  /** The canaries, while a drain tries them. */
  readonly onTrial: readonly string[];
  /** The node that is drained only to try a workload. */
  readonly workloadTrialNode: string | undefined;
}
