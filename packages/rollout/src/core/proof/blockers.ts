// The blockers that users see until the canaries have passed their soak and their trial. Each
// exported function but the last is a gate, and gates/table.ts says where it applies.
import { advice, blocked, type Blocker } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { timeText } from '../../policy/time-zones.js';
import { checkBlocker, firstUnpassed } from '../calls/checks.js';
import { showsFailure, startupAllowance } from '../observe/pod-problems.js';
import { unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import { failureTime } from '../observe/workload-failure.js';
import type { Finding } from '../observe/workload-health.js';
import type { GateWarning } from '../outcome.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import type { Trial } from '../record/trial.js';
import { needsNextCanary } from './canaries.js';
import { trialEndTime } from './follow-trial.js';
import { hasSeenPodProblem } from './missed-problems.js';
import { canaryProbes, findAwaitedPod, needsMoreCanaries, unhealthyCanaryBlocker } from './soak.js';
import {
  hasSoaked,
  isWorkloadTrial,
  maximumTrials,
  type ProofFacts,
  runningTrial,
  wasSoakRestarted,
} from './state.js';
import { findTrialProblems } from './trial.js';

/** A message names at most this many nodes. */
const maximumNames = 3;

/** Blocks while a canary is being updated, is soaking, or is unhealthy, even after its soak. */
export function canariesUnproven(facts: ProofFacts): Blocker | undefined {
  const { context, progress } = facts;
  const { canaries, soakingSince } = progress;
  if (context.rules.canary === 0) return undefined;

  const unhealthy = unhealthyCanaryBlocker(context, progress, canaries, facts);
  if (unhealthy !== undefined) return unhealthy;

  const awaitedPod = findAwaitedPod(facts, canaries, findOverdueSoakEnd(facts));
  if (awaitedPod !== undefined) return unhealthyNodeBlocker(awaitedPod, true);

  if (hasSoaked(progress, context.rules)) return undefined;

  // While canaries are missing, the nodes that will become canaries must be able to start.
  if (canaries.length === 0 || needsMoreCanaries(context, canaries)) return undefined;

  if (soakingSince === undefined) {
    const names = listed(canaries, maximumNames);
    const about = { nodes: canaries.slice(0, maximumNames) };
    return blocked('CANARY_UPDATING', `waiting for the canary update of ${names}`, { about });
  }
  return soakBlocker(facts, soakingSince);
}

/** If the time of the soak is up and it has not passed, returns when it was to end. */
function findOverdueSoakEnd({ context, progress }: ProofFacts): number | undefined {
  const { rules, time } = context;
  if (progress.soakingSince === undefined || hasSoaked(progress, rules)) return undefined;

  const endTime = Date.parse(progress.soakingSince) + rules.soak;
  return time >= endTime ? endTime : undefined;
}

function soakBlocker(facts: ProofFacts, soakingSince: string): Blocker {
  const { context, progress } = facts;
  const { rules, time } = context;
  const until = timestamp(Date.parse(soakingSince) + rules.soak);

  // Once its time is up, the soak still waits for checks that have not passed.
  if (time >= Date.parse(until)) {
    const unpassedProbe = firstUnpassed(canaryProbes(context, progress, facts));
    if (unpassedProbe !== undefined) return checkBlocker(unpassedProbe);
  }

  const names = listed(progress.canaries, maximumNames);
  const end = timeText(until, rules.policy.timeZone);
  const cause = `the soak of ${names} lasts until ${end}${explainRepeatedSoak(facts)}`;

  const mayBeDueToPod = wasSoakRestarted(progress) && hasSeenPodProblem(progress);
  const help = mayBeDueToPod
    ? 'if the failure of a pod is unrelated to the version, name its workload under mayChange'
    : undefined;
  const about = { nodes: progress.canaries.slice(0, maximumNames) };
  return blocked('SOAKING', cause, { help, until, about });
}

/** A remark to append to the cause. Empty unless the soak was restarted, or follows a fault. */
function explainRepeatedSoak({ progress, harms: faults = [] }: ProofFacts): string {
  if (progress.restartedBy !== undefined) return ` (it started again: ${progress.restartedBy})`;

  // A past fault `isAnswered` once it needs no further canary.
  const names = faults
    .filter(({ isAnswered }) => isAnswered === true)
    .map(({ node }) => node)
    .filter((name) => name !== undefined);
  if (names.length === 0) return '';

  return ` (after trouble on ${listed([...new Set(names)], maximumNames)})`;
}

/** Blocks once too many trials in a row have failed. */
export function tooManyFailedTrials({ progress }: ProofFacts): Blocker | undefined {
  const { failedTrials = 0, canaries } = progress;
  const [canary] = canaries;
  if (failedTrials < maximumTrials || canary === undefined) return undefined;

  const intro = 'give the pool a fixed version; to try another canary,';
  return blocked(
    'CANARY_UNHEALTHY',
    `canary ${canary} has failed each of ${failedTrials} times that pods were moved to it`,
    { ...advice({ type: 'accept', node: canary, intro }), about: { nodes: [canary] } },
  );
}

/** Blocks while a drain tries the canaries or a workload. */
export function trialRunning(facts: ProofFacts): Blocker | undefined {
  const trial = runningTrial(facts.progress);
  if (trial === undefined) return undefined;

  const problems = findTrialProblems(facts.progress, facts);
  const endTime = trialEndTime(trial);
  return blocked('CANARY_TRIAL', describeTrial(trial, problems), {
    until: endTime === undefined ? undefined : timestamp(endTime),
    help: describeOutlook(facts, problems),
    about: summarizeTrial(problems),
  });
}

function describeTrial(trial: Trial, [firstProblem]: readonly Finding[]): string {
  const purpose = isWorkloadTrial(trial)
    ? 'is drained to try its pods on the updated nodes, and is then uncordoned'
    : 'is drained before the other nodes, and is updated once its pods run on the updated nodes';
  if (firstProblem === undefined) return `${trial.node} ${purpose}`;

  return `${trial.node} ${purpose}: on ${firstProblem.node.name}, ${firstProblem.cause}`;
}

function summarizeTrial([firstProblem]: readonly Finding[]): Blocker['about'] {
  if (firstProblem === undefined) return undefined;
  const { node, description, cause } = firstProblem;
  return { nodes: [node.name], summary: `on ${node.name}, ${description ?? cause}` };
}

/** What follows from a failure during a trial. Undefined while pods are only slow to start. */
function describeOutlook(facts: ProofFacts, problems: readonly Finding[]): string | undefined {
  const failures = problems.filter(showsFailure);
  if (failures.length === 0) return undefined;

  // A node is unhealthy, or a workload blocks the version already.
  if (facts.allowsOnlyFixes) return 'the rollout stays stopped while this lasts';

  const stopTime = predictStopTime(facts, failures);
  if (stopTime === undefined) return 'if this lasts, the rollout stops';

  const { timeZone } = facts.context.rules.policy;
  return `if this lasts, the rollout stops at ${timeText(timestamp(stopTime), timeZone)}`;
}

/** When the failures will stop the rollout, in milliseconds. Undefined if unknown or overdue. */
function predictStopTime(
  { context: { time }, failedWorkloads }: ProofFacts,
  failures: readonly Finding[],
): number | undefined {
  const podDeadlines = failures
    .map(({ failsAt }) => failsAt)
    .filter((until) => until !== undefined);

  // A pod's deadline moves with each restart. But the times for which its workload has failed add
  // up, and lead to a stop once they reach `startupAllowance`.
  const workloadDeadlines = failedWorkloads
    .filter(({ failingSince }) => failingSince !== undefined)
    .map((workload) => time + startupAllowance - failureTime(workload, time));

  const [first] = [...podDeadlines, ...workloadDeadlines].sort((a, b) => a - b);
  return first !== undefined && first > time ? first : undefined;
}

/** Blocks while a node is being updated after a fault, because that node has to go alone. */
export function nextCanaryAlone(facts: ProofFacts): Blocker | undefined {
  if (!needsNextCanary(facts)) return undefined;

  const updating = facts.context.nodes.filter(({ state }) => state === 'updating');
  if (updating.length === 0) return undefined;

  const [fault] = faultsAwaitingCanary(facts.harms);
  const faultyNode = fault?.node ?? 'an updated node';
  const names = listed(updating.map(({ name }) => name).sort(), maximumNames);
  return blocked(
    'WAVE_UPDATING',
    `${faultyNode} was unhealthy after its update, so only one node is updated at first: waiting for ${names}`,
  );
}

/** Warns if the trial of the canaries has ended although no evicted pod ran on an updated node. */
export function idleCanaryWarnings({ trial, canaries }: RolloutProgress): readonly GateWarning[] {
  if (trial?.outcome !== 'idle' || isWorkloadTrial(trial)) return [];

  const warning: GateWarning = {
    code: 'CANARY_IDLE',
    detail: `the canary ran no workload: no pod that left ${trial.node} has run on an updated node`,
    help: 'the rollout goes on; to try a version on your applications, add a check',
    nodes: canaries,
  };
  return [warning];
}
