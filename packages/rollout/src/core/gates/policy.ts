import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import { advice, because, blocked, type Blocker, hasTrait, retryAdvice } from '../../objects/blocker.js';
import { listed, nameOf, podName } from '../../objects/helpers.js';
import { minute, timestamp } from '../../objects/time.js';
import { timeText } from '../../policy/time-zones.js';
import { windowBlocker } from '../../policy/windows.js';
import { automatic } from '../node.js';
import { illnessBlocker } from '../observe/illness.js';
import { type Observation, rememberedNodes } from '../observe/observe.js';
import { areMoreDue, canaryProbes, startingPods, unhealthyCanary } from '../observe/soak.js';
import { verdictBlocker } from '../observe/tracks.js';
import { mostTrials, objections, trialBlocker } from '../observe/trial.js';
import { belongsToNode, type Finding } from '../observe/witnesses.js';
import { hasSoaked, type RolloutProgress } from '../record/progress.js';
import type { BlockerOfPolicy } from '../outcome.js';
import type { StartContext } from '../types.js';
import { checkBlocker, firstUnpassed } from './calls/checks.js';
import { failureLimit } from './limit.js';
import { calmingWorkload, standingVerdict } from './version-verdict.js';

/** How long missing pods are waited for if their workload cannot be read. */
const unseenWait = 60 * minute;
/** How long the scheduler gets for a pod that may have been waiting for the last node. */
const schedulingWait = minute;

/** Why a rollout without a node left to start is not over. Its last wave has to pass what a further wave would wait for. */
export function proofBlocker(seen: Observation): BlockerOfPolicy | undefined {
  const { findings, verdicts, witnesses } = seen;
  const isAwaited = ({ node, pod, stage }: Finding): boolean =>
    !verdicts.has(node.name) && (stage !== 'starting' || (pod !== undefined && witnesses.isMissed(pod)));
  const found = findings.find(isAwaited);
  const byPods = () => (found === undefined ? (calmingWorkload(seen) ?? unplacedPod(seen)) : illnessBlocker(found));
  return canaryAway(seen) ?? standingVerdict(seen) ?? canariesUnproven(seen) ?? podsNotReady(seen) ?? byPods();
}

function unplacedPod({ context, progress: { unplacedSince = '' }, unplaced }: Observation): BlockerOfPolicy | undefined {
  const end = Date.parse(unplacedSince) + schedulingWait;
  if (unplaced === undefined || context.time >= end) return undefined;
  const until = timestamp(end);
  return blocked('PODS_NOT_READY', `pod ${podName(unplaced)} has no node yet`, { help: `the rollout waits until ${until} at most`, until });
}

/** A node that takes a fix skips this gate and `standingVerdict`. Of the policy's gates, only these two hold for a person's selection. */
export function illNodes(seen: Observation): BlockerOfPolicy | undefined {
  const found = seen.findings.find(({ stage }) => stage !== 'starting');
  if (found === undefined) return calmingWorkload(seen);
  const verdict = seen.verdicts.get(found.node.name);
  return verdict === undefined || found.pod !== undefined ? illnessBlocker(found) : verdictBlocker(found.node.name, verdict);
}

export function trialsSpent({ progress: { failedTrials = 0, canaries } }: Observation): BlockerOfPolicy | undefined {
  const [node] = canaries;
  if (failedTrials < mostTrials || node === undefined) return undefined;
  const wayOut = advice({ type: 'accept', node, intro: 'give the pool a fixed version; to try another canary,' });
  return blocked('CANARY_UNHEALTHY', `canary ${node} has failed each of ${failedTrials} times that pods were moved to it`, wayOut);
}

/** Why failures let no further node start, however long the pool waits. */
export function stoppedByFailures(seen: Observation): BlockerOfPolicy | undefined {
  const canary = canaryAway(seen);
  return tooManyFailures(seen) ?? (canary?.code === 'CANARY_FAILED' ? canary : undefined);
}

export const trialRunning = (seen: Observation): BlockerOfPolicy | undefined =>
  seen.progress.trial === undefined || seen.progress.trial.outcome !== undefined
    ? undefined
    : (trialBlocker(seen.progress.trial, objections(seen.progress, seen)) as Blocker as BlockerOfPolicy);

/** Whether a blocker is about what updated nodes still have to prove. That counts even if no other node is going to start. */
export const isAboutHealth = (blocker: Blocker | undefined): boolean => hasTrait(blocker, 'proof');

/** The first node that keeps its slot by a verdict, failed ones first. */
export function firstVerdict({ verdicts }: Observation): BlockerOfPolicy | undefined {
  const found = [...verdicts].find(([, { isFailed }]) => isFailed) ?? [...verdicts][0];
  return found && verdictBlocker(...found);
}

type Calendar = Pick<StartContext, 'rules' | 'shootInfo' | 'now'>;

/**
 * How long a node is expected to take, apart from long grace periods. One update that fits no window, among others that do, is an outlier.
 * No newer measurement could ever replace it.
 */
export function estimateOf(context: Calendar, { durations, netDurations = durations }: RolloutProgress): number {
  const [longest = context.rules.expected, next = longest] = netDurations.toSorted((a, b) => b - a);
  return next < longest && windowBlocker(context, longest)?.code === 'WINDOW_TOO_SHORT' ? next : longest;
}

export const outsideWindow = (context: Calendar, progress: RolloutProgress): BlockerOfPolicy | undefined =>
  windowBlocker(context, estimateOf(context, progress));

export function tooManyFailures({ context: { nodes: all, policy }, verdicts }: Observation): BlockerOfPolicy | undefined {
  const nodes = automatic(all);
  const failed = nodes.filter(({ state }) => state === 'failed').map(({ node }) => nameOf(node));
  const limit = failureLimit(policy, nodes.length);
  if (failed.length < limit) return undefined;
  const cause = `${listed(failed, 3)} failed, and the policy stops after ${limit === 1 ? 'the first failure' : `${limit} failures`}`;
  const judged = failed.find((name) => verdicts.has(name));
  if (judged === undefined) return blocked('TOO_MANY_FAILURES', cause, retryAdvice());
  const verdict = verdictBlocker(judged, verdicts.get(judged)!);
  return because('TOO_MANY_FAILURES', `${cause}: ${verdict.cause}`, verdict);
}

/** A canary that has failed, or keeps its slot because it is worse or lost. */
export function canaryAway({ context: { rules, nodeNamed }, progress: { canaries }, verdicts }: Observation): BlockerOfPolicy | undefined {
  const failed = canaries.find((name) => nodeNamed(name)?.state === 'failed');
  const judged = failed ?? canaries.find((name) => verdicts.has(name));
  if (rules.canary === 0 || judged === undefined) return undefined;
  const verdict = verdicts.get(judged);
  const found = verdict === undefined ? blocked('FAILED', `${judged} failed`, retryAdvice(judged)) : verdictBlocker(judged, verdict);
  return because(failed === undefined ? 'CANARY_UNHEALTHY' : 'CANARY_FAILED', `canary ${found.cause}`, found);
}

export function canariesUnproven(seen: Observation): BlockerOfPolicy | undefined {
  const { context, progress } = seen;
  const { rules } = context;
  const { canaries, soakingSince, restartedBy } = progress;
  if (rules.canary === 0) return undefined;
  const isOver = hasSoaked(progress, rules);
  const problem = unhealthyCanary(context, progress, seen);
  if (problem !== undefined) return problem;
  const end = Date.parse(soakingSince ?? '') + rules.soak;
  const starting = startingPods(seen, end).find(
    ({ node, pod }) => canaries.includes(node.name) && (belongsToNode(pod!) || (!isOver && context.time >= end)),
  );
  if (starting !== undefined) return illnessBlocker(starting, true);
  if (isOver || areMoreDue(context, canaries) || canaries.length === 0) return undefined;
  if (soakingSince === undefined) return blocked('CANARY_UPDATING', `waiting for the canary update of ${listed(canaries, 3)}`);
  const until = timestamp(end);
  const unanswered = context.time < Date.parse(until) ? undefined : firstUnpassed(canaryProbes(context, progress, seen));
  if (unanswered !== undefined) return checkBlocker(unanswered);
  const restart = restartedBy === undefined ? '' : ` (it started again: ${restartedBy})`;
  return blocked('SOAKING', `the soak of ${listed(canaries, 3)} lasts until ${timeText(until, rules.policy.timeZone)}${restart}`, {
    help: restartedBy?.includes(' pod ') ? 'if that pod says nothing about the version, name its workload under mayChange' : undefined,
    until,
  });
}

export function waveUpdating({ context: { rules, nodeNamed }, progress, verdicts }: Observation): BlockerOfPolicy | undefined {
  const updating = rules.hasWaves ? progress.running.map(({ name }) => name).filter((name) => nodeNamed(name)?.state === 'updating') : [];
  if (updating.length === 0) return undefined;
  const judged = updating.find((name) => verdicts.has(name));
  if (judged !== undefined) return verdictBlocker(judged, verdicts.get(judged)!);
  return blocked('WAVE_UPDATING', `waiting for the current wave: ${listed(updating, 3)}`);
}

export function podsNotReady({ context, progress: { unseenSince }, recovery }: Observation): BlockerOfPolicy | undefined {
  if (recovery === undefined) return undefined;
  const code = 'PODS_NOT_READY';
  if (recovery.missing !== 'unseen' || unseenSince === undefined)
    return blocked(code, recovery.cause, { help: 'the rollout goes on once the workload has recovered' });
  const until = timestamp(Date.parse(unseenSince) + unseenWait);
  const cause = `${recovery.cause}, and cannot be read to see if it was scaled down`;
  return context.time < Date.parse(until) ? blocked(code, cause, { help: `the rollout waits until ${until} at most`, until }) : undefined;
}

export function pauseBetweenWaves({ context: { rules, time }, progress: { lastEndedAt } }: Observation): BlockerOfPolicy | undefined {
  if (!rules.hasWaves || lastEndedAt === undefined || time >= Date.parse(lastEndedAt) + rules.pause) return undefined;
  const until = timestamp(Date.parse(lastEndedAt) + rules.pause);
  return blocked('PAUSE_BETWEEN_WAVES', `pausing between waves until ${timeText(until, rules.policy.timeZone)}`, { until });
}

/** A control plane node runs none of the workers' pods and often has other hardware, so the workers get canaries of their own. */
const lacksWorkerCanary = ({ nodes, nodeNamed }: StartContext, { canaries }: RolloutProgress): boolean =>
  canaries.length > 0 &&
  canaries.every((name) => isControlPlaneNode(nodeNamed(name)?.node ?? {})) &&
  nodes.some(({ state, node }) => state === 'waiting' && !isControlPlaneNode(node));

/** Undefined if the rollout is past its canaries or has none. */
export function missingCanaries(context: StartContext, progress: RolloutProgress): number | undefined {
  const { rules } = context;
  if (rules.canary === 0) return undefined;
  if (!hasSoaked(progress, rules)) return rules.canary - progress.canaries.length;
  return lacksWorkerCanary(context, progress) ? rules.canary : undefined;
}

/** How many nodes the policy lets start at once. */
export const roomOfPolicy = ({ context, progress }: Observation): number =>
  Math.min(
    missingCanaries(context, progress) ?? Infinity,
    context.policy.waitForPods === true ? Math.max(1, rememberedNodes - progress.running.length) : Infinity,
  );
