// Finds the confirmed failure that has stopped a rollout, and describes it in a few words.
//
// A blocker has no fields for some of these facts, so they are read from the planner's sentences.
// test/conductor/failing-workload.slow.test.ts checks that the two still fit together.
import { type Blocker, blockerCodes, type PoolStatus } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { splitIntoClauses } from './wrap.js';

/** Matches what follows a node's name in "on canary a, pod ..." or "a is unhealthy: ...". */
export const wordSeparator = /[ ,:]/;

/** Starts the advice "the other nodes wait until lab/web has run on an updated node". */
const adviceToWait = 'the other nodes wait until ';

/** Follows the workload in "Deployment lab/web failed at 2026-11-30T12:00:00Z (...), and ...". */
const pastFailure = 'failed at ';

/** Describes the pod in "on canary a, pod lab/web-a is crash-looping". */
const crashLoop = 'is crash-looping';

/** Matches up to the colon in "b is drained before the other nodes, ...: on a, pod lab/web-b". */
const trialPlan = /^.*?: (?=on )/;

/**
 * Matches the second half of "pod lab/web-a is crash-looping, while Deployment lab/web is healthy
 * on nodes without the update".
 */
const comparisonWithOldNodes = /, while .*/;

/**
 * Finds the failure that keeps all nodes from starting, except to install a fix. A failure is
 * confirmed some minutes before the pool needs manual action.
 *
 * @param blockerOfNode returns a node's own blocker. That blocker has the failure if the pool's
 *   blocker is about something else, such as a pause.
 */
export function findFailure(
  poolStatus: PoolStatus,
  blockerOfNode: (node: string) => Blocker | undefined,
): Blocker | undefined {
  const unhealthyNames = unhealthyNodes(poolStatus).map(({ name }) => name);
  const blockers = [
    poolStatus.needsPerson,
    poolStatus.blocker,
    ...unhealthyNames.map((name) => blockerOfNode(name)),
  ].filter((blocker) => blocker !== undefined);

  const workloadFailure = blockers.find(({ action }) => action?.workload !== undefined);
  if (workloadFailure !== undefined) return workloadFailure;

  const [firstUnhealthy] = unhealthyNames;
  if (firstUnhealthy === undefined) return undefined;

  const nodeFailure = blockers.find(({ cause }) => mentionsAny(cause, unhealthyNames));
  return nodeFailure ?? unexplainedFailure(firstUnhealthy);
}

const unhealthyNodes = ({ nodes }: PoolStatus): PoolStatus['nodes'] =>
  nodes.filter(({ isIll }) => isIll === true);

function mentionsAny(cause: string, nodeNames: readonly string[]): boolean {
  const words = cause.split(wordSeparator);
  return nodeNames.some((name) => words.includes(name));
}

/** Builds a blocker for an unhealthy node that no blocker of the planner mentions. */
function unexplainedFailure(node: string): Blocker {
  const cause = `${node} has been unhealthy since its update`;
  return { code: 'NODE_WORSE', cause, detail: cause, help: blockerCodes.NODE_WORSE.help };
}

/** In these phases a node is on its way to another version. */
const phasesOfUpdate: readonly string[] = ['Selected', 'Draining', 'Ready', 'Updating'];

/** Whether a fix for the failure is being installed or tried, and nothing fails meanwhile. */
export function isBeingResolved(poolStatus: PoolStatus, { cause, action }: Blocker): boolean {
  if (poolStatus.needsPerson !== undefined) return false;

  if (action?.workload !== undefined) {
    // The planner advises waiting only if the pool has a new version, or the workload has begun to
    // run again.
    const isAdvisedToWait = action.intro?.startsWith(adviceToWait) === true;
    return isAdvisedToWait && isPastFailure(cause, action.workload);
  }

  // Without a blocker, a node is about to start.
  if (poolStatus.blocker === undefined) return true;

  return unhealthyNodes(poolStatus).every(
    ({ phase, reason }) => phasesOfUpdate.includes(phase) || reason === 'STARTING',
  );
}

/** Whether the cause says that the workload failed earlier, and not that it is failing now. */
const isPastFailure = (cause: string, workload: string): boolean =>
  cause.includes(`${workload} ${pastFailure}`);

/**
 * Returns a blocker's cause without its evidence.
 *
 * @example 'Deployment default/web crashes on updated node metal-1'
 */
export function shortCause({ code, cause, action }: Blocker): string {
  const [mainClause = cause] = splitIntoClauses(shorten(cause));
  if (action?.workload !== undefined) {
    return describeWorkloadFailure(mainClause, action.workload, action.node);
  }

  // The cause of a trial first explains the trial, and ends with the pod that it waits for.
  const problem = code === 'CANARY_TRIAL' ? mainClause.replace(trialPlan, '') : mainClause;
  return cutShort(problem.replace(comparisonWithOldNodes, ''));
}

function describeWorkloadFailure(
  cause: string,
  workload: string,
  node: string | undefined,
): string {
  // The cause names the workload right after its kind, as in "Deployment lab/web".
  const words = cause.split(' ');
  const kind = words[words.indexOf(workload) - 1] ?? 'workload';
  const place = node === undefined ? 'an updated node' : `updated node ${node}`;
  return `${kind} ${workload} ${chooseFailureVerb(cause, workload)} on ${place}`;
}

function chooseFailureVerb(cause: string, workload: string): string {
  if (isPastFailure(cause, workload)) return 'has failed';
  return cause.includes(crashLoop) ? 'crashes' : 'fails';
}

const longestCause = 200;

/** Cuts off the end of a cause. It may quote an agent's message, which can have any length. */
export const cutShort = (text: string): string =>
  text.length <= longestCause ? text : `${text.slice(0, longestCause)}...`;
