// Which nodes are the canaries. They change when one leaves, after a control plane canary, and
// after a fault.
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { own } from '../../objects/helpers.js';
import { automatic, awaitsVersion, hasManualSelection } from '../node.js';
import type { Health } from '../observe/unhealthy-nodes.js';
import { isNodeDown } from '../observe/known-versions.js';
import type { Tracking } from '../observe/tracks.js';
import type { FailedWorkload } from '../record/failed-workload.js';
import { markFaultsAnswered, faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { followSoak } from './soak.js';
import {
  beginAgain,
  hasSoaked,
  type ProofFacts,
  workloadTrialNode,
  runningTrial,
  untriedCanaries,
} from './state.js';
import { dueTrial, observeTrials } from './trial.js';

/** Brings the canaries, their soak and their trial up to date. */
export function followProof(
  given: StartContext,
  context: StartContext,
  before: RolloutProgress,
  facts: Tracking & Health,
): RolloutProgress {
  const { rules, nodeNamed, setAside, isTargetKnown } = context;
  const tried = followNextCanary(
    context,
    { ...before, ...observeTrials(given, before, facts) },
    facts,
  );
  // A canary that was removed or given back has proved nothing. A node that someone else started is
  // as good a canary as one of ours.
  const serves = (name: string): boolean =>
    facts.tracks.has(name) &&
    !setAside?.has(name) &&
    workloadTrialNode(tried) !== name &&
    nodeNamed(name)?.state !== 'waiting' &&
    nodeNamed(name)?.isOnRequest !== true &&
    nodeNamed(name)?.selection !== 'by-person';
  const kept = tried.canaries.filter(serves);
  const gone = tried.canaries.filter((name) => !kept.includes(name));
  const isVoid = gone.some(
    (name) => wasUnhealthy(context, name) || wasNeededForTrial(context, facts, name),
  );
  const progress = isVoid ? beginAgain(tried, kept, tried.restartedBy) : tried;
  if (hasSoaked(progress, rules) && (isTargetKnown === true || kept.length > 0)) {
    return { ...progress, canaries: kept };
  }
  // A failure that the policy has tolerated must not come back as a failed canary.
  const isOldFailure = (name: string): boolean =>
    progress.harms !== undefined && nodeNamed(name)?.state === 'failed';
  // Nothing shows whether a node that has disappeared was getting the version, or only a requested
  // update.
  const isPresent = (name: string): boolean => given.nodeNamed(name) !== undefined;
  const running = progress.running
    .map(({ name }) => name)
    .filter((name) => serves(name) && isPresent(name) && !isOldFailure(name));
  return followSoak(
    context,
    progress,
    [...new Set([...kept, ...running])].slice(0, rules.canary),
    facts,
  );
}

/**
 * Whether the record last saw a canary with a problem. What such a canary had passed before does
 * not prove the version.
 */
function wasUnhealthy({ progress }: StartContext, name: string): boolean {
  const { ill, tracked = [], failedWorkloads = [], failedTrials = 0 } = progress ?? {};
  const hasProblemState = tracked.some(
    (each) => each.name === name && each.state !== 'back' && each.state !== 'updating',
  );
  return (
    hasProblemState ||
    failedTrials > 0 ||
    own(ill, name) !== undefined ||
    failedWorkloads.some(({ nodes }) => nodes.includes(name))
  );
}

/**
 * Whether no drain could try the version without this canary: after a fault, or if it was the only
 * updated node and has gone down.
 */
function wasNeededForTrial(context: StartContext, { updated }: Health, name: string): boolean {
  const { progress, nodeNamed } = context;
  if (progress?.harms !== undefined && untriedCanaries(progress).includes(name)) return true;
  const member = nodeNamed(name);
  return updated.length === 0 && member !== undefined && isNodeDown(context, member);
}

/**
 * Whether a fault is over, but still needs a new canary. The next node is then updated alone, as
 * the next canary.
 */
export const needsNextCanary = ({ harms, allowsOnlyFixes }: Health): boolean =>
  !allowsOnlyFixes && faultsAwaitingCanary(harms).length > 0;

/**
 * The next canary takes the place of the canaries only once its own drain has tried them. Otherwise
 * a version that kills nodes under load would get a new canary after each death. Under a policy
 * without canaries, it is enough that this node is back and healthy.
 */
function followNextCanary(
  { rules, nodes, nodeNamed }: StartContext,
  progress: RolloutProgress,
  health: Health,
): RolloutProgress {
  if (progress.successor === undefined) return progress;
  const member = nodeNamed(progress.successor);
  const isGivenBack = member?.state === 'waiting' && member.isPending !== true;
  if (member === undefined || isGivenBack || !needsNextCanary(health)) {
    return { ...progress, successor: undefined };
  }
  const after = { ...progress, successor: undefined, harms: markFaultsAnswered(progress.harms) };
  const areOnlyManualNodesLeft =
    hasManualSelection(member) && !automatic(nodes).some(awaitsVersion);
  if (rules.canary === 0 || areOnlyManualNodesLeft) {
    return member.state === 'done' ? after : progress;
  }
  const isDue =
    member.state !== 'waiting' &&
    !hasManualSelection(member) &&
    runningTrial(progress) === undefined;
  return isDue ? beginAgain(after, [member.name]) : progress;
}

const isWorker = ({ nodeNamed }: StartContext, name: string): boolean =>
  !isControlPlaneNode(nodeNamed(name)?.node ?? {});

/** Undefined if the rollout is past its canaries or has none. */
export function missingCanaries(
  context: StartContext,
  progress: RolloutProgress,
): number | undefined {
  const { rules, nodes } = context;
  const { canaries } = progress;
  if (rules.canary === 0) return undefined;
  if (!hasSoaked(progress, rules)) return rules.canary - canaries.length;
  // A control plane node runs none of the workers' pods and often has other hardware, so the
  // workers get canaries of their own.
  const areControlPlane = canaries.length > 0 && !canaries.some((name) => isWorker(context, name));
  return areControlPlane &&
    nodes.some((each) => awaitsVersion(each) && !isControlPlaneNode(each.node))
    ? rules.canary
    : undefined;
}

export const isCanaryNext = (facts: ProofFacts): boolean =>
  facts.context.rules.canary > 0 &&
  (needsNextCanary(facts) || (missingCanaries(facts.context, facts.progress) ?? 0) > 0);

function withCanaries(
  context: StartContext,
  progress: RolloutProgress,
  started: readonly string[],
): RolloutProgress {
  if (missingCanaries(context, progress) === undefined) return progress;
  if (!hasSoaked(progress, context.rules)) {
    return { ...progress, canaries: [...progress.canaries, ...started] };
  }
  const workers = started.filter((name) => isWorker(context, name));
  return workers.length > 0 ? beginAgain(progress, workers) : progress;
}

/**
 * Gives the nodes that start now their roles. A node that a user has selected is not a canary, and
 * its drain does not try one. A requested update proves nothing.
 */
export function withRoles(
  facts: ProofFacts,
  progress: RolloutProgress,
  started: readonly string[],
  isWorkloadTrial: boolean,
): RolloutProgress {
  const { context } = facts;
  const ours = started.filter((name) => !hasManualSelection(context.nodeNamed(name)!));
  if (isWorkloadTrial && ours[0] !== undefined) return withWorkloadTrial(facts, progress, ours[0]);
  const isTrial = dueTrial(context, progress, facts);
  const tried = isTrial && ours.find(isTrial);
  const getsVersion = (name: string): boolean => context.nodeNamed(name)!.isOnRequest !== true;
  return {
    ...withCanaries(context, progress, ours.filter(getsVersion)),
    ...(tried !== undefined && { trial: { node: tried } }),
    ...(needsNextCanary(facts) && { successor: started.find(getsVersion) }),
  };
}

function withWorkloadTrial(
  { stops }: Health,
  progress: RolloutProgress,
  node: string,
): RolloutProgress {
  const trial = { node, givesBack: true };
  if (stops.length === 0) return { ...progress, trial, hasTriedRelease: true };
  const counted = (workload: FailedWorkload): FailedWorkload =>
    workload.unattendedSince ? { ...workload, trials: (workload.trials ?? 0) + 1 } : workload;
  return { ...progress, trial, failedWorkloads: progress.failedWorkloads?.map(counted) };
}
