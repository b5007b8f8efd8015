// Decides what a pool needs a user for, which the status reports as `needsPerson`. A failure, an
// invalid pool or an alert is reported at once. An unplanned wait is reported once the pool is
// stuck, and a wait for a pod after some hours.
import {
  advisesWaiting,
  type Blocker,
  createBlocker,
  hasOwnHelp,
  hasTrait,
  withFacts,
} from '../../objects/blocker.js';
import { findEtcdOutageBlocker } from '../gates/control-plane.js';
import type { RolloutContext } from '../types.js';
import { isLine, type StatusLine } from './lines.js';
import type { StatusInput } from './wait.js';

/** A blocker that needs manual action. It has a `node` if it is about one. */
type Problem = Blocker & { readonly node?: string };

interface ManualActionFacts {
  readonly input: StatusInput;
  /** The nodes that are not done and not set aside. */
  readonly openLines: readonly StatusLine[];
  /** What the pool waits for, if it has made no progress for too long. */
  readonly stuckOn: StatusLine | Blocker | undefined;
  /** Returns the reason of a node, in words that name the node. */
  readonly describeLine: (line: StatusLine) => Blocker;
}

export function findManualAction(
  rollout: RolloutContext,
  facts: ManualActionFacts,
): Problem | undefined {
  const urgentProblem = findUrgentProblem(rollout, facts);
  const stuckProblem = describeStuckPool(facts);
  const problem = urgentProblem ?? stuckProblem ?? findOverdueHold(rollout, facts);
  if (problem === undefined) return undefined;

  // `shownAs` would present the problem as an ordinary wait.
  const { shownAs: _, ...withoutShownAs } = problem;
  return withNodeField(withoutShownAs, problem.action?.node);
}

/** In a paused pool, a pod delays nothing. */
function findOverdueHold(rollout: RolloutContext, { input }: ManualActionFacts) {
  return rollout.isPaused ? undefined : input.starts?.overdueHold;
}

/** Finds a problem that is reported at once, even while other nodes go on. */
function findUrgentProblem(
  rollout: RolloutContext,
  { input, openLines, describeLine }: ManualActionFacts,
): Problem | undefined {
  const { selectionBlocker, starts, alert } = input;
  const poolProblem = [rollout.driver.unreadable, selectionBlocker, starts?.blocker].find(isUrgent);
  if (poolProblem !== undefined) return poolProblem;

  const failed = openLines.find(({ state }) => state === 'failed');
  if (failed !== undefined) return withNodeField(describeLine(failed), failed.name);

  for (const line of openLines) {
    const obstacle = findObstacle(rollout, line);
    if (obstacle !== undefined && isUrgent(obstacle)) return withNodeField(obstacle, line.name);
  }
  return alert ?? starts?.alert ?? findEtcdOutageBlocker(rollout, starts);
}

function isUrgent(blocker: Blocker | undefined): boolean {
  return hasTrait(blocker, 'urgent');
}

/** Returns the driver's own blocker of a node, or else why a waiting node may not start. */
function findObstacle(
  rollout: RolloutContext,
  { driverBlocker, state, member }: StatusLine,
): Blocker | undefined {
  if (driverBlocker !== undefined) return driverBlocker;
  return state === 'waiting' && member !== undefined ? rollout.obstacleOf(member) : undefined;
}

function describeStuckPool({ stuckOn, describeLine }: ManualActionFacts): Problem | undefined {
  if (stuckOn === undefined) return undefined;

  const problem = isLine(stuckOn) ? withNodeField(describeLine(stuckOn), stuckOn.name) : stuckOn;
  const stuck = withFacts(problem, ['the pool has made no progress for an hour or more']);
  // `createBlocker` would drop the field `node`.
  return { ...problem, ...createBlocker({ ...stuck, help: chooseStuckHelp(problem) }) };
}

/** Returns the help for a stuck pool, or undefined for the default help of the blocker's code. */
function chooseStuckHelp(blocker: Blocker): string | undefined {
  // Waiting has not helped for an hour, so that advice is replaced.
  if (advisesWaiting(blocker)) return "check that the pool's program is running, and its log";
  return hasOwnHelp(blocker) ? blocker.help : undefined;
}

/** Notes which node a problem is about, unless that is noted already. */
function withNodeField(problem: Problem, node: string | undefined): Problem {
  return node === undefined ? problem : { node, ...problem };
}
