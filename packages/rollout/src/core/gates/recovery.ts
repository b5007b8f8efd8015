// What may still end a stop without a user, once that stop needs manual action. `roll` waits for it
// instead of exiting.
import type { Pod } from '@gardener-inplace/api';
import { type Blocker, needsManualAction } from '../../objects/blocker.js';
import type { Observation } from '../observation.js';
import { crashedWithin, longestBackoff, type PodProblem, diagnosePod } from '../observe/pods.js';
import { isPodOf } from '../observe/workload-names.js';
import type { Recovery } from '../outcome.js';
import { dueWorkloadTrial } from '../proof/trial.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { takesFix } from './fixes.js';
import { blockerFor } from './table.js';
import { overdueStops } from './version-stop.js';

export const findRecovery = (observation: Observation): Recovery => ({
  areWorkloadsRecovering: overdueStops(observation).every((workload) =>
    isRecovering(observation, workload),
  ),
  dueNodes: findDueNodes(observation),
});

/** Whether the workload runs on an updated node, or is starting on one and fails on none. */
function isRecovering({ context, updated }: Observation, workload: FailedWorkload): boolean {
  if (workload.wellSince !== undefined) return true;
  const { podsOn, time } = context;
  const unready = updated.flatMap(({ name, node }) => {
    const pods = podsOn(name).filter((pod) => isPodOf(workload, pod));
    return pods.flatMap((pod) => {
      const problem = diagnosePod(pod, time, node);
      return problem === undefined ? [] : { pod, problem };
    });
  });
  return (
    unready.length > 0 && unready.every(({ pod, problem }) => isStartingAgain(pod, problem, time))
  );
}

/**
 * After a repair in place, a pod that has been unready for long runs again, and needs some minutes
 * to become ready.
 */
function isStartingAgain(pod: Pod, problem: PodProblem, time: number): boolean {
  if (problem.hasError) return false;
  return problem.stage !== 'failed' || crashedWithin(pod, longestBackoff, time);
}

/**
 * A closed window or a soak ends by itself. A failure that the user is asked to accept does not.
 */
const blockerEndsByItself = (blocker: Blocker | undefined): boolean =>
  blocker === undefined || (!needsManualAction(blocker) && blocker.action === undefined);

/**
 * The waiting nodes that will take a fix, or be drained to try a workload, when their turn comes.
 */
function findDueNodes(observation: Observation): readonly string[] {
  const { context, progress } = observation;
  const mayTakeFix = blockerEndsByItself(blockerFor('fix', observation));
  const mayTryWorkload = blockerEndsByItself(blockerFor('workloadTrial', observation));
  const triesWorkload = mayTryWorkload
    ? dueWorkloadTrial(context, progress, observation)
    : undefined;
  return context.nodes
    .filter((member) => member.state === 'waiting')
    .filter((member) =>
      takesFix(observation, member) ? mayTakeFix : triesWorkload?.(member.name) === true,
    )
    .map(({ name }) => name);
}
