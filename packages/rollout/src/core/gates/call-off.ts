// What becomes of the drains that are under way when the version turns out to be bad, or may be.
import { hasOpenAttempt } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { isByPerson, type RolloutNode } from '../node.js';
import { isFailing } from '../observe/failed-workloads.js';
import { illnessBlocker } from '../observe/illness.js';
import type { Observation } from '../observe/observe.js';
import { objections } from '../observe/trial.js';
import type { DrainOrders } from '../outcome.js';
import type { RolloutContext } from '../types.js';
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

/** A node that may be half updated has to go on, and a person has chosen its time. */
const isOurs = (each: RolloutNode): boolean => !isByPerson(each) && !hasOpenAttempt(each.marks);

const isRetrial = ({ record }: RolloutContext, { name }: RolloutNode): boolean =>
  record?.progress?.trial?.givesBack === true && record.progress.trial.node === name;

/** Why a drain is called off. */
export function whyCalledOff(rollout: RolloutContext, each: RolloutNode): string | undefined {
  if (!isOurs(each)) return undefined;
  const { harm, fixes, retrial } = rollout.starts().drains;
  if (isRetrial(rollout, each)) return retrial === each.name ? undefined : (harm ?? 'its pods have been tried on the updated nodes');
  return fixes.includes(each.name) ? undefined : harm;
}

/** Why a drained node is not updated yet. Only a stored outcome counts, because it rests on pods that were read from the server. */
export function awaitedTrial(rollout: RolloutContext, each: RolloutNode): Blocker | undefined {
  const stored = rollout.record?.progress?.trial;
  const { trial, doubt, fixes } = rollout.starts().drains;
  const triesCanary = stored?.node === each.name && stored.outcome === undefined && rollout.rules().canary > 0;
  if (triesCanary || isRetrial(rollout, each))
    return trial ?? blocked('CANARY_TRIAL', 'its pods have been tried on the updated nodes, which is recorded next');
  return isOurs(each) && !fixes.includes(each.name) ? doubt : undefined;
}
