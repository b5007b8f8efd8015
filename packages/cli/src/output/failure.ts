// Whether a confirmed failure has stopped a rollout, and what to call that failure in a few words.
// A blocker has no fields for some of this, so it is read from the planner's sentences.
// test/conductor/failing-workload.slow.test.ts holds the two together.
import { type Blocker, blockerCodes, type PoolStatus } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { splitIntoClauses } from './wrap.js';

const isAboutWorkload = (blocker: Blocker | undefined): boolean =>
  blocker?.action?.workload !== undefined;

/**
 * The failure because of which no node starts, except to take a fix. It is confirmed some minutes
 * before it needs manual action.
 *
 * @param reasonOf the reason of a node. It has the failure if the pool's blocker is about something
 *   else, such as a pause.
 */
export function findFailure(
  { nodes, blocker, needsPerson }: PoolStatus,
  reasonOf: (node: string) => Blocker | undefined,
): Blocker | undefined {
  const unhealthy = nodes.filter(({ isIll }) => isIll === true);
  const reasons = unhealthy.flatMap(({ name }) => reasonOf(name) ?? []);
  const ofWorkload = [needsPerson, blocker, ...reasons].find(isAboutWorkload);
  const [first] = unhealthy;
  if (ofWorkload !== undefined || first === undefined) return ofWorkload;
  const namesUnhealthyNode = (reason: Blocker | undefined): boolean =>
    unhealthy.some(({ name }) => reason?.cause.split(/[ ,:]/).includes(name));
  const cause = `${first.name} has been unhealthy since its update`;
  const unexplained = {
    code: 'NODE_WORSE',
    cause,
    detail: cause,
    help: blockerCodes.NODE_WORSE.help,
  };
  return [needsPerson, blocker, ...reasons].find(namesUnhealthyNode) ?? unexplained;
}

/** In these phases a node is on its way to another version. */
const phasesOfUpdate: readonly string[] = ['Selected', 'Draining', 'Ready', 'Updating'];

/** Whether a fix is being installed or tried, and nothing fails meanwhile. */
export function isBeingResolved(
  { nodes, blocker, needsPerson }: PoolStatus,
  { cause, action }: Blocker,
): boolean {
  if (needsPerson !== undefined) return false;
  if (action?.workload !== undefined) {
    // The planner advises to wait only if the pool has a new version, or the workload has begun to
    // run.
    const isAdvisedToWait = action.intro?.startsWith('the other nodes wait until ') === true;
    return isAdvisedToWait && problemIn(cause, action.workload) === 'has failed';
  }
  // Without a blocker, a node is about to start.
  if (blocker === undefined) return true;
  const unhealthy = nodes.filter(({ isIll }) => isIll === true);
  return unhealthy.every(
    ({ phase, reason }) => phasesOfUpdate.includes(phase) || reason === 'STARTING',
  );
}

/**
 * The cause without its evidence.
 *
 * @example 'Deployment default/web crashes on updated node metal-1'
 */
export function shortCause({ code, cause, action }: Blocker): string {
  const [mainClause = cause] = splitIntoClauses(shorten(cause));
  if (action?.workload === undefined) {
    // The cause of a trial ends with the pod that it waits for.
    const finding = code === 'CANARY_TRIAL' ? mainClause.replace(/^.*?: (?=on )/, '') : mainClause;
    return cutShort(finding.replace(/, while .*/, ''));
  }

  // The cause names the workload after its kind.
  const words = mainClause.split(' ');
  const kind = words[words.indexOf(action.workload) - 1] ?? 'workload';
  const place = action.node === undefined ? 'an updated node' : `updated node ${action.node}`;
  return `${kind} ${action.workload} ${problemIn(mainClause, action.workload)} on ${place}`;
}

/** A cause may quote an agent's message, which can have any length. */
const longestCause = 200;

export const cutShort = (text: string): string =>
  text.length <= longestCause ? text : `${text.slice(0, longestCause)}...`;

function problemIn(cause: string, workload: string): string {
  if (cause.includes(`${workload} failed at `)) return 'has failed';
  return cause.includes('is crash-looping') ? 'crashes' : 'fails';
}
