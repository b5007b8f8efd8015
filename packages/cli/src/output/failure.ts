// Finds the confirmed failure that has stopped a rollout, and describes it in a few words.
import { type Blocker, blockerCodes, type PoolStatus } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { splitIntoClauses } from './wrap.js';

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

  const nodeFailure = blockers.find((blocker) => isAboutAny(blocker, unhealthyNames));
  return nodeFailure ?? unexplainedFailure(firstUnhealthy);
}

const unhealthyNodes = ({ nodes }: PoolStatus): PoolStatus['nodes'] =>
  nodes.filter(({ isIll }) => isIll === true);

function isAboutAny(
  { node, about }: NonNullable<PoolStatus['needsPerson']>,
  nodeNames: readonly string[],
): boolean {
  return nodeNames.some((name) => name === node || about?.nodes?.includes(name));
}

/** Builds a blocker for an unhealthy node that no blocker of the planner mentions. */
function unexplainedFailure(node: string): Blocker {
  const cause = `${node} has been unhealthy since its update`;
  return { code: 'NODE_WORSE', cause, detail: cause, help: blockerCodes.NODE_WORSE.help };
}

/** In these phases a node is on its way to another version. */
const phasesOfUpdate: readonly string[] = ['Selected', 'Draining', 'Ready', 'Updating'];

/** Whether a fix for the failure is being installed or tried, and nothing fails meanwhile. */
export function isBeingResolved(poolStatus: PoolStatus, { about }: Blocker): boolean {
  if (poolStatus.needsPerson !== undefined) return false;

  const workload = about?.workload;
  if (workload !== undefined) return workload.isBeingRetried && workload.state === 'failedEarlier';

  // Without a blocker, a node is about to start.
  if (poolStatus.blocker === undefined) return true;

  return unhealthyNodes(poolStatus).every(
    ({ phase, reason }) => phasesOfUpdate.includes(phase) || reason === 'STARTING',
  );
}

/**
 * Returns a blocker's cause without its evidence.
 *
 * @example 'Deployment default/web crashes on updated node metal-1'
 */
export function shortCause({ cause, action, about }: Blocker): string {
  if (about?.workload !== undefined) {
    const { kind, state } = about.workload;
    const place = action?.node === undefined ? 'an updated node' : `updated node ${action.node}`;
    return `${kind} ${action?.workload} ${failureVerbs[state]} on ${place}`;
  }

  const summary = about?.summary ?? cause;
  const [mainClause = summary] = splitIntoClauses(shorten(summary));
  return cutShort(mainClause);
}

const failureVerbs = {
  crashing: 'crashes',
  failing: 'fails',
  failedEarlier: 'has failed',
} as const;

const longestCause = 200;

/** Cuts off the end of a cause. It may quote an agent's message, which can have any length. */
export const cutShort = (text: string): string =>
  text.length <= longestCause ? text : `${text.slice(0, longestCause)}...`;
