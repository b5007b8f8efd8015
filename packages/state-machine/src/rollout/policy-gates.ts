import { resolveIntOrPercent } from '@gardener-inplace/api';
import { listed, nameOf } from '../objects/helpers.js';
import { minute, timestamp } from '../objects/time.js';
import { windowBlocker } from '../policy/windows.js';
import type { Observation } from './health/observe.js';
import { areMoreDue, startingDaemon, unhealthyCanary } from './health/soak.js';
import { verdictText } from './health/tracks.js';
import { hasSoaked, type RolloutProgress } from './progress.js';
import type { GateContext, PolicyBlocker } from './start-types.js';

/** How long missing pods are waited for if their workload cannot be read. */
const unseenWait = 60 * minute;

/** Why no node of the pool may start. What needs a person comes first. */
export const poolBlocker = (seen: Observation): PolicyBlocker | undefined =>
  failureBlocker(seen) ??
  canaryBlocker(seen) ??
  waveBlocker(seen) ??
  podsBlocker(seen) ??
  pauseBlocker(seen) ??
  timeBlocker(seen.context, seen.progress);

/** Why a rollout without a node left to start is not over. Its last wave has to pass what a further wave would wait for. */
export const proofBlocker = (seen: Observation): PolicyBlocker | undefined => canaryBlocker(seen) ?? podsBlocker(seen);

const healthCodes = ['SOAKING', 'CANARY_UNHEALTHY', 'CANARY_FAILED', 'PODS_NOT_READY', 'NODE_WORSE', 'NODE_LOST'];

/** Whether a blocker is about what updated nodes still have to prove. That counts even if no other node is going to start. */
export const isAboutHealth = (blocker: { readonly code: string } | undefined): boolean => healthCodes.includes(blocker?.code ?? '');

/** The first node that keeps its slot by a verdict, failed ones first. */
export function verdictBlocker({ verdicts }: Observation): PolicyBlocker | undefined {
  const [name, verdict] = [...verdicts].find(([, { isFailed }]) => isFailed) ?? [...verdicts][0] ?? [];
  return verdict && { code: verdict.code, detail: verdictText(name!, verdict), ...(verdict.until && { until: verdict.until }) };
}

/** One update that fits no window, among others that do, is an outlier. No newer measurement could ever replace it. */
export function timeBlocker(
  context: Pick<GateContext, 'policy' | 'rules' | 'shootInfo' | 'now'>,
  { durations }: RolloutProgress,
): PolicyBlocker | undefined {
  const [longest = context.rules.expected, next = longest] = durations.toSorted((a, b) => b - a);
  const blocker = windowBlocker(context, longest);
  return blocker?.code === 'WINDOW_TOO_SHORT' && next < longest ? windowBlocker(context, next) : blocker;
}

export function failureBlocker({ context: { nodes, policy }, verdicts }: Observation): PolicyBlocker | undefined {
  const { stopAfterFailures = Infinity, failureBudget } = policy;
  const failed = nodes.filter(({ state }) => state === 'failed').map(({ node }) => nameOf(node));
  const budget = failureBudget === undefined ? undefined : resolveIntOrPercent(failureBudget, nodes.length, 'down');
  const limit = Math.min(stopAfterFailures, budget?.ok ? budget.value + 1 : Infinity);
  if (failed.length < limit) return undefined;
  const cause = `${listed(failed, 3)} failed, and the policy stops after ${limit === 1 ? 'the first failure' : `${limit} failures`}`;
  const judged = failed.find((name) => verdicts.has(name));
  const rest = judged === undefined ? '; fix the cause, then run kubectl inplace retry' : `: ${verdictText(judged, verdicts.get(judged)!)}`;
  return { code: 'TOO_MANY_FAILURES', detail: cause + rest };
}

function canaryBlocker(seen: Observation): PolicyBlocker | undefined {
  const { context, progress, verdicts } = seen;
  const { rules, nodeNamed } = context;
  const { canaries, soakingSince, restartedBy } = progress;
  if (rules.canary === 0) return undefined;
  const failed = canaries.find((name) => nodeNamed(name)?.state === 'failed');
  const judged = failed ?? canaries.find((name) => verdicts.has(name));
  if (judged !== undefined) {
    const verdict = verdicts.get(judged);
    const text =
      verdict === undefined ? `${judged} failed; fix the cause, then run kubectl inplace retry ${judged}` : verdictText(judged, verdict);
    return { code: failed === undefined ? 'CANARY_UNHEALTHY' : 'CANARY_FAILED', detail: `canary ${text}` };
  }
  const isOver = hasSoaked(progress, rules);
  const problem = unhealthyCanary(context, progress, seen);
  const next = isOver ? 'the rollout goes on' : 'the soak starts again';
  if (problem !== undefined) return { code: 'CANARY_UNHEALTHY', detail: `${problem}; ${next} once that is fixed` };
  const starting = startingDaemon(context, progress, seen);
  if (starting !== undefined) return { code: 'CANARY_UNHEALTHY', detail: `${starting}; no node starts before it is` };
  if (isOver || areMoreDue(context, canaries) || canaries.length === 0) return undefined;
  if (soakingSince === undefined) return { code: 'CANARY_UPDATING', detail: `waiting for the canary update of ${listed(canaries, 3)}` };
  const until = timestamp(Date.parse(soakingSince) + rules.soak);
  const restart = restartedBy === undefined ? '' : ` (it started again: ${restartedBy})`;
  return { code: 'SOAKING', detail: `the soak of ${listed(canaries, 3)} lasts until ${until}${restart}`, until };
}

function waveBlocker({ context: { rules, nodeNamed }, progress, verdicts }: Observation): PolicyBlocker | undefined {
  const updating = rules.hasWaves ? progress.running.map(({ name }) => name).filter((name) => nodeNamed(name)?.state === 'updating') : [];
  if (updating.length === 0) return undefined;
  const judged = updating.find((name) => verdicts.has(name));
  if (judged !== undefined) return { code: verdicts.get(judged)!.code, detail: verdictText(judged, verdicts.get(judged)!) };
  return { code: 'WAVE_UPDATING', detail: `waiting for the current wave: ${listed(updating, 3)}` };
}

function podsBlocker({ context, progress: { unseenSince }, recovery }: Observation): PolicyBlocker | undefined {
  if (recovery === undefined) return undefined;
  const code = 'PODS_NOT_READY';
  if (recovery.missing !== 'unseen' || unseenSince === undefined)
    return { code, detail: `${recovery.cause}; the rollout goes on once the workload has recovered` };
  const until = timestamp(Date.parse(unseenSince) + unseenWait);
  const detail = `${recovery.cause}, and cannot be read to see if it was scaled down; the rollout waits until ${until} at most`;
  return context.time < Date.parse(until) ? { code, detail, until } : undefined;
}

function pauseBlocker({ context: { rules, time }, progress: { lastEndedAt } }: Observation): PolicyBlocker | undefined {
  if (!rules.hasWaves || lastEndedAt === undefined || time >= Date.parse(lastEndedAt) + rules.pause) return undefined;
  const until = timestamp(Date.parse(lastEndedAt) + rules.pause);
  return { code: 'PAUSE_BETWEEN_WAVES', detail: `pausing between waves until ${until}`, until };
}
