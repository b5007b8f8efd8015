// The blockers that users see while the canaries' proof is not complete. gates/table.ts says where
// each of them applies.
import { advice, blocked, type Blocker, createBlocker } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { timeText } from '../../policy/time-zones.js';
import { checkBlocker, firstUnpassed } from '../calls/checks.js';
import { failureTime, showsFailure } from '../observe/failed-workloads.js';
import { unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import { startupAllowance } from '../observe/pods.js';
import { belongsToNode, type Finding } from '../observe/workload-health.js';
import type { BlockerOfPolicy, WindowWarning } from '../outcome.js';
import { faultsAwaitingCanary } from '../record/past-fault.js';
import type { RolloutProgress } from '../record/progress.js';
import { needsNextCanary } from './canaries.js';
import { areMoreDue, canaryProbes, startingPods, unhealthyCanary } from './soak.js';
import { hasSoaked, type ProofFacts, runningTrial } from './state.js';
import { mostTrials, findTrialProblems, trialBlocker } from './trial.js';

export function canariesUnproven(facts: ProofFacts): BlockerOfPolicy | undefined {
  const { context, progress } = facts;
  const { rules } = context;
  const { canaries, soakingSince, restartedBy, traces = [] } = progress;
  if (rules.canary === 0) return undefined;
  const isOver = hasSoaked(progress, rules);
  const problem = unhealthyCanary(context, progress, facts);
  if (problem !== undefined) return problem;
  const end = soakingSince === undefined ? Infinity : Date.parse(soakingSince) + rules.soak;
  const starting = startingPods(facts, end).find(
    ({ node, pod }) =>
      canaries.includes(node.name) && (belongsToNode(pod!) || (!isOver && context.time >= end)),
  );
  if (starting !== undefined) return unhealthyNodeBlocker(starting, true);
  if (isOver || areMoreDue(context, canaries) || canaries.length === 0) return undefined;
  if (soakingSince === undefined) {
    return blocked('CANARY_UPDATING', `waiting for the canary update of ${listed(canaries, 3)}`);
  }
  const until = timestamp(end);
  const unpassed =
    context.time < Date.parse(until)
      ? undefined
      : firstUnpassed(canaryProbes(context, progress, facts));
  if (unpassed !== undefined) return checkBlocker(unpassed);
  const nodesWithFaults = new Set(
    facts.harms?.flatMap(({ node, isAnswered }) => (isAnswered === true ? (node ?? []) : [])),
  );
  const afterFault =
    nodesWithFaults.size === 0 ? '' : ` (after trouble on ${listed([...nodesWithFaults], 3)})`;
  const restart = restartedBy === undefined ? afterFault : ` (it started again: ${restartedBy})`;
  const isAboutPods =
    restartedBy !== undefined && traces.some(([, lastOfPods = 0]) => lastOfPods > 0);
  return blocked(
    'SOAKING',
    `the soak of ${listed(canaries, 3)} lasts until ${timeText(until, rules.policy.timeZone)}${restart}`,
    {
      help: isAboutPods
        ? 'if the failure of a pod is unrelated to the version, name its workload under mayChange'
        : undefined,
      until,
    },
  );
}

export function trialsSpent({
  progress: { failedTrials = 0, canaries },
}: ProofFacts): BlockerOfPolicy | undefined {
  const [node] = canaries;
  if (failedTrials < mostTrials || node === undefined) return undefined;
  const wayOut = advice({
    type: 'accept',
    node,
    intro: 'give the pool a fixed version; to try another canary,',
  });
  return blocked(
    'CANARY_UNHEALTHY',
    `canary ${node} has failed each of ${failedTrials} times that pods were moved to it`,
    wayOut,
  );
}

export function trialRunning(facts: ProofFacts): BlockerOfPolicy | undefined {
  const trial = runningTrial(facts.progress);
  if (trial === undefined) return undefined;
  const findings = findTrialProblems(facts.progress, facts);
  const blocker: Blocker = createBlocker({
    ...trialBlocker(trial, findings),
    help: describeOutlook(facts, findings),
  });
  return blocker as BlockerOfPolicy;
}

/** What follows from a failure during a trial. Undefined while pods are only slow to start. */
function describeOutlook(
  { context, failedWorkloads, allowsOnlyFixes }: ProofFacts,
  findings: readonly Finding[],
): string | undefined {
  const { time, rules } = context;
  const failures = findings.filter(showsFailure);
  if (failures.length === 0) return undefined;
  if (allowsOnlyFixes) return 'the rollout stays stopped while this lasts';
  // A pod's own time begins again with each restart, but that of its workload adds up.
  const failing = failedWorkloads.filter(({ failingSince }) => failingSince !== undefined);
  const ofWorkloads = failing.map((each) => time + startupAllowance - failureTime(each, time));
  const end = Math.min(...failures.map(({ until = Infinity }) => until), ...ofWorkloads);
  const when =
    end > time && end < Infinity ? ` at ${timeText(timestamp(end), rules.policy.timeZone)}` : '';
  return `if this lasts, the rollout stops${when}`;
}

/** After a fault, one node is updated alone. */
export function nextCanaryAlone(facts: ProofFacts): BlockerOfPolicy | undefined {
  const running = needsNextCanary(facts)
    ? facts.context.nodes.filter(({ state }) => state === 'updating').map(({ name }) => name)
    : [];
  if (running.length === 0) return undefined;
  const [{ node = 'an updated node' } = {}] = faultsAwaitingCanary(facts.harms);
  return blocked(
    'WAVE_UPDATING',
    `${node} was unhealthy after its update, so only one node is updated at first: waiting for ${listed(running.sort(), 3)}`,
  );
}

export function idleCanary({ trial, canaries }: RolloutProgress): readonly WindowWarning[] {
  if (trial?.outcome !== 'idle' || trial.givesBack === true) return [];
  const warning = {
    code: 'CANARY_IDLE',
    detail: `the canary ran no workload: no pod that left ${trial.node} has run on an updated node`,
    help: 'the rollout goes on; to try a version on your applications, add a check',
    nodes: canaries,
  };
  // The exported types list only the codes that they began with.
  return [warning as WindowWarning];
}
