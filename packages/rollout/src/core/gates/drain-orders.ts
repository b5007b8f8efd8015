// What becomes of the drains that are under way when the version turns out to be bad, or may be.
import type { Observation } from '../observation.js';
import type { DrainOrders } from '../outcome.js';
import { trialRunning } from '../proof/blockers.js';
import { workloadTrialNode, runningTrial } from '../proof/state.js';
import { blockerFor } from './table.js';
import { takesFix } from './fixes.js';

export function decideDrainOrders(observation: Observation): DrainOrders {
  const { context, progress } = observation;
  const cancelReason = blockerFor('drain', observation)?.cause;
  const suspectedFailure = blockerFor('update', observation);
  const isAtRisk = (cancelReason ?? suspectedFailure ?? observation.ill) !== undefined;
  const fixes = isAtRisk
    ? context.nodes.filter((each) => each.state === 'updating' && takesFix(observation, each))
    : [];
  const goesOn =
    runningTrial(progress) !== undefined &&
    blockerFor('workloadTrialDrain', observation) === undefined;
  const workloadTrial = goesOn ? workloadTrialNode(progress) : undefined;
  return {
    cancelReason,
    suspectedFailure,
    trial: trialRunning(observation),
    fixes: fixes.map(({ name }) => name),
    workloadTrial,
  };
}
