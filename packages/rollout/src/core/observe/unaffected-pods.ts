// A version may break only some pods of a workload. The unaffected pods were ready all along, so
// they do not show that the workload has recovered once the failing ones have left.
import type { Pod } from '@gardener-inplace/api';
import { podName } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { shortHash } from './affected-nodes.js';
import { hasProblem } from './pods.js';
import { belongsToNode, templateKey } from './workload-health.js';

/** This keeps the record small. One pod that recovers is enough. */
const maximumFailedPods = 10;

const podHash = (pod: Pod): string => shortHash(pod.metadata?.uid ?? podName(pod));
const creationTimeOrZero = ({ metadata }: Pod): number =>
  Math.max(0, parseTime(metadata?.creationTimestamp) ?? 0);

export const hasFailed = ({ failedPods = [] }: FailedWorkload, pod: Pod): boolean =>
  failedPods.includes(podHash(pod));

/**
 * Whether the pod was there when the workload last failed, and has not failed itself. A pod that
 * belongs to its node is never replaced.
 */
export function isUnaffectedPod(workload: FailedWorkload, pod: Pod): boolean {
  const { bystandersUntil, hasNewTarget } = workload;
  if (bystandersUntil === undefined || hasNewTarget === true || belongsToNode(pod)) return false;
  return creationTimeOrZero(pod) <= bystandersUntil && !hasFailed(workload, pod);
}

/**
 * Brings up to date what `isUnaffectedPod` reads.
 *
 * @param pods the workload's pods on nodes that may have the version
 * @param failing those of them that fail now
 */
export function followUnaffectedPods(
  before: FailedWorkload,
  pods: readonly Pod[],
  failing: readonly Pod[],
  time: number,
): Pick<FailedWorkload, 'bystandersUntil' | 'failedPods'> {
  const { bystandersUntil, failedPods } = before;
  if (failing.length === 0) return { bystandersUntil, failedPods };
  // Pods recover one after the other. But one that has been healthy for a while beside a failing
  // one counts as unaffected again.
  const recovering = pods.filter(
    (pod) => hasFailed(before, pod) && hasProblem(pod, before.trouble, time),
  );
  const failed = new Set([...recovering, ...failing].map(podHash).sort());
  // A new release starts while the one before still fails, and may be the repair.
  const templates = new Set(failing.map(templateKey));
  const others = pods.filter((pod) => templates.has(templateKey(pod)) && !failed.has(podHash(pod)));
  const newest = others.reduce(
    (latest, pod) => Math.max(latest, creationTimeOrZero(pod)),
    bystandersUntil ?? -Infinity,
  );
  return {
    bystandersUntil: newest === -Infinity ? undefined : newest,
    failedPods: [...failed].slice(0, maximumFailedPods),
  };
}
