// Whether a confirmed failure has stopped a rollout, and what to call that failure in a few words.
import type { Blocker, PoolStatus } from '@gardener-inplace/rollout';
import { shorten } from './sanitize.js';
import { clausesOf } from './wrap.js';

const isAboutWorkload = (blocker: Blocker | undefined): boolean => blocker?.action?.workload !== undefined;

/**
 * The failure because of which no node starts, except to take a fix. It is confirmed some minutes before it needs manual action.
 *
 * @param reasonOf the reason of a node. It has the failure if the pool's blocker is about something else, such as a pause.
 */
export function findFailure(
  { nodes, blocker, needsPerson }: PoolStatus,
  reasonOf: (node: string) => Blocker | undefined,
): Blocker | undefined {
  const unhealthy = nodes.filter(({ isIll }) => isIll === true);
  const reasons = unhealthy.flatMap(({ name }) => reasonOf(name) ?? []);
  const ofWorkload = [needsPerson, blocker, ...reasons].find(isAboutWorkload);
  if (ofWorkload !== undefined || unhealthy.length === 0) return ofWorkload;
  const namesUnhealthyNode = (each: Blocker | undefined): boolean =>
    unhealthy.some(({ name }) => each?.cause.split(/[ ,:]/).includes(name));
  return [needsPerson, blocker, ...reasons].find(namesUnhealthyNode) ?? reasons[0] ?? blocker;
}

/**
 * The cause without its evidence.
 *
 * @example 'Deployment default/web crashes on updated node metal-1'
 */
export function shortCause({ code, cause, action }: Blocker): string {
  const [mainClause = cause] = clausesOf(shorten(cause));
  if (action?.workload === undefined) {
    // The cause of a trial ends with the pod that it waits for.
    const finding = code === 'CANARY_TRIAL' ? mainClause.replace(/^.*?: (?=on )/, '') : mainClause;
    return cutShort(finding.replace(/, while .*/, ''));
  }

  // A blocker has no field for the kind of the workload or for its problem, but its cause has both.
  const words = mainClause.split(' ');
  const kind = words[words.indexOf(action.workload) - 1] ?? 'workload';
  const place = action.node === undefined ? 'an updated node' : `updated node ${action.node}`;
  return `${kind} ${action.workload} ${problemIn(mainClause, action.workload)} on ${place}`;
}

/** A cause may quote an agent's message, which can have any length. */
const longestCause = 200;

const cutShort = (text: string): string => (text.length <= longestCause ? text : `${text.slice(0, longestCause)}...`);

function problemIn(cause: string, workload: string): string {
  if (cause.includes(`${workload} failed at `)) return 'has failed';
  return cause.includes('is crash-looping') ? 'crashes' : 'fails';
}
