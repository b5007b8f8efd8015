// Decides what follows from a canceled drain: which nodes wait because of it, and until when. The
// node that was given back stores the time, the reason and the obstacle in its annotations.
// `drain-obstacles.ts` says whether that obstacle is still there.
import { marks, type Pod } from '@gardener-inplace/api';
import { drainNoteOf, type Obstacle } from '@gardener-inplace/node-state/internal';
import type { Eviction } from '../../drain/evictions.js';
import { hasForceCondition } from '../../drain/force.js';
import { backoffUntil, formatRefusal, parseDrainRefusal } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { podName } from '../../objects/helpers.js';
import { formatTime, isoTime } from '../../objects/time.js';
import { awaitsUserSelection, type CanceledDrain, type RolloutNode } from '../node.js';
import type { RolloutContext } from '../types.js';
import {
  findUnplacedPod,
  identifyObstacle,
  isInBackoff,
  mayHaveMoreRoom,
  wouldMeetObstacle,
} from './drain-obstacles.js';

/** Returns why a node waits because its own drain, or one with the same obstacle, was canceled. */
export function canceledDrainBlocker(
  rollout: RolloutContext,
  candidate: RolloutNode,
): Blocker | undefined {
  if (isNeverGivenBack(rollout, candidate)) return undefined;

  for (const canceledDrain of rollout.canceledDrains()) {
    const wait = chooseWait(rollout, canceledDrain, candidate);
    if (wait !== undefined && wouldMeetObstacle(rollout, candidate.name, canceledDrain)) {
      return describeWait(rollout, candidate, canceledDrain, wait);
    }
  }
  return undefined;
}

function isNeverGivenBack({ policy }: RolloutContext, { node, settings }: RolloutNode): boolean {
  if (policy.onDrainTimeout === 'force' || policy.onDrainTimeout === 'wait') return true;
  return hasForceCondition(node, settings);
}

/** What a node has to wait for if it would meet the obstacle of a canceled drain. */
type Wait =
  /** The evicted pods found no node. Time alone does not change that. */
  | 'more-room'
  | 'end-of-backoff'
  /** The backoff is over, and the node that was given back is tried again first. */
  | 'other-node';

function chooseWait(
  rollout: RolloutContext,
  canceledDrain: CanceledDrain,
  candidate: RolloutNode,
): Wait | undefined {
  const didPodsLackRoom = canceledDrain.obstacle?.room !== undefined;
  if (didPodsLackRoom) return 'more-room';
  if (isInBackoff(canceledDrain, rollout.now)) return 'end-of-backoff';
  if (keepsItsTurn(rollout, canceledDrain, candidate)) return 'other-node';
  return undefined;
}

/** After this many canceled drains, other nodes get their turn. The budget may open for those. */
const attemptsOfFirstNode = 3;

/**
 * Whether the node that was given back is tried again before the candidate, because it is nearly
 * empty already. A candidate that was given back itself does not wait for it.
 */
function keepsItsTurn(
  rollout: RolloutContext,
  { member, obstacle, count }: CanceledDrain,
  candidate: RolloutNode,
): boolean {
  if (obstacle?.budget === undefined || count >= attemptsOfFirstNode) return false;
  if (parseDrainRefusal(candidate.node) !== undefined) return false;

  // The candidate does not wait for a node that cannot start.
  return !awaitsUserSelection(member) && rollout.obstacleOf(member) === undefined;
}

function describeWait(
  rollout: RolloutContext,
  candidate: RolloutNode,
  canceledDrain: CanceledDrain,
  wait: Wait,
): Blocker {
  const { name, at, reason, obstacle } = canceledDrain;
  const cause =
    name === candidate.name
      ? `${reason}; the drain was canceled at ${formatTime(at)}`
      : `its drain would be canceled for the same reason as that of ${name} (${reason})`;
  const howToRetry = `to try again now, remove the annotation ${marks.drainRefused} from ${name}`;

  switch (wait) {
    case 'more-room':
      return blocked('DRAIN_IMPOSSIBLE', cause, { help: `add a node or make room; ${howToRetry}` });
    case 'other-node':
      return blocked('BUDGET_IN_USE', cause, { help: `${name} is tried again first` });
    case 'end-of-backoff': {
      const until = isoTime(backoffUntil(canceledDrain));
      const nextTry = `the next try is when that has changed, or after ${formatTime(until)}`;
      const remedy =
        findBudgetRemedy(rollout, candidate, obstacle) ?? 'check the pod and what refused it';
      const help = `${remedy}; ${howToRetry}`;
      return blocked('DRAIN_IMPOSSIBLE', `${cause}; ${nextTry}`, { help, until });
    }
  }
}

/** Returns what a user can do about the obstacle's budget, if it refuses a pod of the node now. */
function findBudgetRemedy(
  { disruptions }: RolloutContext,
  candidate: RolloutNode,
  obstacle: Obstacle | undefined,
): string | undefined {
  const budget = obstacle?.budget;
  if (budget === undefined) return undefined;

  const eviction = disruptions
    .on(candidate.name)
    .find(({ blocker }) => blocker?.budgets.includes(budget));
  if (eviction === undefined) return undefined;

  const blocker = disruptions.blockerAfterOverride(eviction) ?? eviction.blocker;
  return blocker?.help;
}

/** Lists the canceled drains of waiting nodes whose obstacle is still there, the latest first. */
export function listCanceledDrains(rollout: RolloutContext): readonly CanceledDrain[] {
  return rollout.nodes
    .filter(({ state }) => state === 'waiting')
    .map(readCanceledDrain)
    .filter((canceledDrain) => canceledDrain !== undefined)
    .filter((canceledDrain) => isObstacleStillThere(rollout, canceledDrain))
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
}

function readCanceledDrain(member: RolloutNode): CanceledDrain | undefined {
  const refusal = parseDrainRefusal(member.node);
  if (refusal === undefined) return undefined;
  return { ...refusal, name: member.name, member, obstacle: drainNoteOf(member.node).obstacle };
}

function isObstacleStillThere(rollout: RolloutContext, canceledDrain: CanceledDrain): boolean {
  return (
    wouldMeetObstacle(rollout, canceledDrain.name, canceledDrain) &&
    !mayHaveMoreRoom(rollout, canceledDrain)
  );
}

/** A pod that does not leave its node. */
export interface StuckPod {
  readonly pod: Pod;
  readonly cause: string;
  /** Set if a disruption budget refuses the pod's eviction. */
  readonly eviction?: Eviction | undefined;
  /** The drain does not try to evict the pod, because the node has not waited it out. */
  readonly isSkipped?: boolean;
}

/**
 * Returns what to store on a node that is given back.
 *
 * @param stuck the pod to blame, or undefined if the drain ends only because its window has closed
 */
export function describeCanceledDrain(
  rollout: RolloutContext,
  member: RolloutNode,
  reason: string,
  stuck: StuckPod | undefined,
): { readonly message: string; readonly obstacle: Obstacle | undefined } {
  // The node waits for a skipped pod like any other node, so that pod is no obstacle.
  if (stuck === undefined || stuck.isSkipped) return { message: reason, obstacle: undefined };

  const obstacle = identifyObstacle(rollout, member, stuck.pod, stuck.eviction);
  const attempts = countEarlierAttempts(rollout, member, obstacle) + 1;
  return { message: formatRefusal(attempts, reason), obstacle };
}

/** The backoff grows with each attempt of the node, and of other nodes at the same obstacle. */
function countEarlierAttempts(
  rollout: RolloutContext,
  member: RolloutNode,
  obstacle: Obstacle,
): number {
  const key = obstacleKey(obstacle);
  const countsAtObstacle = rollout
    .canceledDrains()
    .filter((other) => other.obstacle !== undefined && obstacleKey(other.obstacle) === key)
    .map(({ count }) => count);
  const ownCount = parseDrainRefusal(member.node)?.count ?? 0;
  return Math.max(ownCount, ...countsAtObstacle);
}

function obstacleKey({ budget, workload, pod }: Obstacle): string {
  return budget ?? workload ?? pod;
}

/**
 * Returns a clause to append to a refusal. It names a pod of the used-up budget that the scheduler
 * has not placed, and is empty if there is no such pod.
 */
export function unplacedClause(rollout: RolloutContext, eviction: Eviction | undefined): string {
  if (eviction === undefined) return '';

  const pod = findUnplacedPod(rollout, eviction);
  return pod === undefined ? '' : `, and pod ${podName(pod)} has no node yet`;
}
