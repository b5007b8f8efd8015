// Finds what may still end a stop without a user, although the stop has raised an alert. `roll`
// waits for such a recovery instead of exiting.
import type { Pod } from '@gardener-inplace/api';
import { type Blocker, needsManualAction } from '../../objects/blocker.js';
import type { Observation } from '../observation.js';
import { diagnosePod, type PodProblem } from '../observe/pod-problems.js';
import { crashedWithin, longestBackoff } from '../observe/pods.js';
import { isPodOf } from '../observe/workload-names.js';
import type { Recovery } from '../outcome.js';
import { createWorkloadTrialTest } from '../proof/workload-trial.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { takesFix } from './fixes.js';
import { overdueStops } from './stop-alerts.js';
import { blockerFor } from './table.js';

/** Says whether the failed workloads are recovering, and which nodes may still end the stop. */
export function findRecovery(observation: Observation): Recovery {
  const workloads = overdueStops(observation);
  return {
    areWorkloadsRecovering: workloads.every((workload) => isRecovering(observation, workload)),
    dueNodes: findDueNodes(observation),
  };
}

/** Whether the workload runs on an updated node, or is starting on one and fails on none. */
function isRecovering({ context, updated }: Observation, workload: FailedWorkload): boolean {
  const runsOnUpdatedNode = workload.wellSince !== undefined;
  if (runsOnUpdatedNode) return true;

  let hasStartingPod = false;
  for (const { name, node } of updated) {
    const pods = context.podsOn(name).filter((pod) => isPodOf(workload, pod));
    for (const pod of pods) {
      const problem = diagnosePod(pod, context.time, node);
      if (problem === undefined) continue;
      if (!isStarting(pod, problem, context.time)) return false;
      hasStartingPod = true;
    }
  }
  return hasStartingPod;
}

/** Whether a pod that is not ready may only need more time. */
function isStarting(pod: Pod, problem: PodProblem, time: number): boolean {
  if (problem.hasError) return false;
  if (problem.stage !== 'failed') return true;

  // The pod has been unready for long, but its last crash was recent and it shows no error now. It
  // may have been repaired without being replaced, and then needs some minutes to become ready.
  return crashedWithin(pod, longestBackoff, time);
}

/** Lists the waiting nodes that will take a fix, or be drained to try a workload, in their turn. */
function findDueNodes(observation: Observation): readonly string[] {
  const { context, progress } = observation;
  const willFixStart = opensWithoutUser(blockerFor('fix', observation));
  const willTrialStart = opensWithoutUser(blockerFor('workloadTrial', observation));
  const triesWorkload = willTrialStart
    ? createWorkloadTrialTest(context, progress, observation)
    : undefined;

  return context.nodes
    .filter((member) => {
      if (member.state !== 'waiting') return false;
      if (takesFix(observation, member)) return willFixStart;
      return triesWorkload?.(member.name) === true;
    })
    .map(({ name }) => name);
}

/**
 * Whether a gate is open, or its blocker ends by itself. A closed window or a soak does. A failure
 * that the user is asked to accept does not.
 */
function opensWithoutUser(blocker: Blocker | undefined): boolean {
  if (blocker === undefined) return true;
  return !needsManualAction(blocker) && blocker.action === undefined;
}
