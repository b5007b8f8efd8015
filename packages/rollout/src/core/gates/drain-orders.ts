// What becomes of the drains that are under way when the version turns out to be bad, or may be.
import { isFailing } from '../observe/failed-workloads.js';
import { illnessBlocker } from '../observe/illness.js';
import type { Observation } from '../observe/observe.js';
import { objections } from '../observe/trial.js';
import type { DrainOrders } from '../outcome.js';
import { calmingWorkload, standingVerdict, takesFix } from './version-verdict.js';
import { stoppedByFailures, trialRunning } from './policy.js';

export function drainOrdersOf(seen: Observation): DrainOrders {
  const { context, progress, findings } = seen;
  const objection = objections(progress, seen).find(({ stage }) => stage === 'failed');
  const failure = stoppedByFailures(seen)?.cause ?? (objection && `on updated node ${objection.node.name}, ${objection.cause}`);
  const harm = failure ?? standingVerdict(seen)?.cause;
  const suspect = findings.find((each) => each.wasWell === true && isFailing(each));
  const doubt = suspect === undefined ? calmingWorkload(seen) : illnessBlocker(suspect);
  const isAtRisk = (harm ?? doubt ?? seen.ill) !== undefined;
  const fixes = isAtRisk ? context.nodes.filter((each) => each.state === 'updating' && takesFix(seen, each)) : [];
  const { node, givesBack = false, outcome } = progress.trial ?? {};
  const retrial = givesBack && outcome === undefined && failure === undefined ? node : undefined;
  return { harm, doubt, trial: trialRunning(seen), fixes: fixes.map(({ name }) => name), retrial };
}
