// What becomes of the drains that are under way when the version turns out to be bad, or may be.
import type { Observation } from '../observation.js';
import type { DrainOrders } from '../outcome.js';
import { trialRunning } from '../proof/blockers.js';
import { workloadTrialNode, runningTrial } from '../proof/state.js';
import { blockerFor } from './table.js';
import { takesFix } from './fixes.js';

export function drainOrdersOf(seen: Observation): DrainOrders {
  const { context, progress } = seen;
  const cancelReason = blockerFor('drain', seen)?.cause;
  const suspectedFailure = blockerFor('update', seen);
  const isAtRisk = (cancelReason ?? suspectedFailure ?? seen.ill) !== undefined;
  const fixes = isAtRisk
    ? context.nodes.filter((each) => each.state === 'updating' && takesFix(seen, each))
    : [];
  const goesOn =
    runningTrial(progress) !== undefined && blockerFor('workloadTrialDrain', seen) === undefined;
  const workloadTrial = goesOn ? workloadTrialNode(progress) : undefined;
  return {
    cancelReason,
    suspectedFailure,
    trial: trialRunning(seen),
    fixes: fixes.map(({ name }) => name),
    workloadTrial,
  };
}
