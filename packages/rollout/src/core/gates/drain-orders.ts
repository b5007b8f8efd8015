// What becomes of the drains that are under way when the version turns out to be bad, or may be.
import type { Observation } from '../observation.js';
import type { DrainOrders } from '../outcome.js';
import { runningTrial } from '../record/trial.js';
import { trialRunning } from './policy.js';
import { blockerFor } from './table.js';
import { takesFix } from './version-verdict.js';

export function drainOrdersOf(seen: Observation): DrainOrders {
  const { context, progress } = seen;
  const harm = blockerFor('drain', seen)?.cause;
  const doubt = blockerFor('update', seen);
  const isAtRisk = (harm ?? doubt ?? seen.ill) !== undefined;
  const fixes = isAtRisk ? context.nodes.filter((each) => each.state === 'updating' && takesFix(seen, each)) : [];
  const trial = runningTrial(progress);
  const retrial = trial?.givesBack === true && blockerFor('retrialDrain', seen) === undefined ? trial.node : undefined;
  return { harm, doubt, trial: trialRunning(seen), fixes: fixes.map(({ name }) => name), retrial };
}
