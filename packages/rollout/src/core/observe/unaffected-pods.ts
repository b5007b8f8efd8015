// A version may break only some pods of a workload. The unaffected pods were Ready all along, so
// they do not show that the workload has recovered once the failing ones have left. A stop stores
// which pods have failed, and when the newest of the others was created.
//
// For example, ten replicas are on updated nodes, and two crash and then move to old ones. The
// other eight must not end the stop. Until the pool has a new target, only a pod that has failed
// (`failedPods`), or one that is newer than those eight (`bystandersUntil`), shows a recovery.
//
// Any newer pod counts, even if the version breaks only another replica.
import type { Pod } from '@gardener-inplace/api';
import { podName, shortHash } from '../../objects/helpers.js';
import { parseTime } from '../../objects/time.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { hasProblem } from './pod-problems.js';
import { belongsToNode } from './pods.js';
import { templateKey } from './workload-names.js';

/** This keeps the record small. One pod that recovers is enough to end the stop. */
const maximumFailedPods = 10;

/** Whether the pod was there when the workload last failed, and has not failed itself. */
export function isUnaffectedPod(workload: FailedWorkload, pod: Pod): boolean {
  const { bystandersUntil, hasNewTarget } = workload;
  if (bystandersUntil === undefined || hasNewTarget === true) return false;

  // A pod that belongs to its node is never replaced, so no newer pod could end the stop.
  if (belongsToNode(pod)) return false;

  return creationTime(pod) <= bystandersUntil && !isFailedPod(workload, pod);
}

/** Whether the stop lists the pod among those that have failed. */
export function isFailedPod({ failedPods = [] }: FailedWorkload, pod: Pod): boolean {
  return failedPods.includes(podHash(pod));
}

/**
 * Brings the fields that `isUnaffectedPod` reads up to date.
 *
 * @param pods the workload's pods on nodes that may have the version
 * @param failingPods those of them that fail now
 */
export function followUnaffectedPods(
  before: FailedWorkload,
  pods: readonly Pod[],
  failingPods: readonly Pod[],
  time: number,
): Pick<FailedWorkload, 'bystandersUntil' | 'failedPods'> {
  const { bystandersUntil, failedPods } = before;
  if (failingPods.length === 0) return { bystandersUntil, failedPods };

  // Pods recover one after the other. But one that has been healthy for a while beside a failing
  // one counts as unaffected again.
  const recoveringPods = pods.filter(
    (pod) => isFailedPod(before, pod) && hasProblem(pod, before.trouble, time),
  );
  const failedHashes = new Set([...recoveringPods, ...failingPods].map(podHash).sort());

  // A new release starts while the one before still fails, and may be the repair. So only the
  // failing templates have unaffected pods.
  const failingTemplates = new Set(failingPods.map(templateKey));
  const unaffectedPods = pods.filter(
    (pod) => failingTemplates.has(templateKey(pod)) && !failedHashes.has(podHash(pod)),
  );

  return {
    bystandersUntil: findLatestCreation(unaffectedPods, bystandersUntil),
    failedPods: [...failedHashes].slice(0, maximumFailedPods),
  };
}

/** Returns the latest of the stored time and the pods' creation times, if there is any. */
function findLatestCreation(pods: readonly Pod[], stored: number | undefined): number | undefined {
  if (pods.length === 0) return stored;
  return pods.reduce((latest, pod) => Math.max(latest, creationTime(pod)), stored ?? 0);
}

const podHash = (pod: Pod): string => shortHash(pod.metadata?.uid ?? podName(pod));

/** A pod without a creation time counts as the oldest. The record takes no negative number. */
const creationTime = ({ metadata }: Pod): number =>
  Math.max(0, parseTime(metadata?.creationTimestamp) ?? 0);
