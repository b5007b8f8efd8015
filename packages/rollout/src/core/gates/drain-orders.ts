// Decides what becomes of the drains that are under way when the version turns out to be bad, or
// may be. steps/cancel-drain.ts applies the result to each node.
import type { Observation } from '../observation.js';
import type { DrainOrders } from '../outcome.js';
import { trialRunning } from '../proof/blockers.js';
import { runningTrial, workloadTrialNode } from '../proof/state.js';
import { takesFix } from './fixes.js';
import { blockerFor } from './table.js';

export function decideDrainOrders(observation: Observation): DrainOrders {
  // A blocker for `drain` cancels the drains. One for `update` only makes a drained node wait.
  const cancelReason = blockerFor('drain', observation)?.cause;
  const suspectedFailure = blockerFor('update', observation);

  const hasUnhealthyNode = observation.unhealthyNodes.length > 0;
  const hasProblem =
    cancelReason !== undefined || suspectedFailure !== undefined || hasUnhealthyNode;
  const fixes = hasProblem ? listRunningFixes(observation) : [];
  const workloadTrial = findContinuingWorkloadTrial(observation);

  return {
    cancelReason,
    suspectedFailure,
    trialBlocker: trialRunning(observation),
    fixes,
    workloadTrial,
  };
}

/** Lists the nodes whose running update may fix the problem. They go on in spite of it. */
function listRunningFixes(observation: Observation): readonly string[] {
  return observation.context.nodes
    .filter((member) => member.state === 'updating' && takesFix(observation, member))
    .map(({ name }) => name);
}

/** Returns the node that is being drained to try a workload, unless that drain has to end. */
function findContinuingWorkloadTrial(observation: Observation): string | undefined {
  if (runningTrial(observation.progress) === undefined) return undefined;
  if (blockerFor('workloadTrialDrain', observation) !== undefined) return undefined;
  return workloadTrialNode(observation.progress);
}
