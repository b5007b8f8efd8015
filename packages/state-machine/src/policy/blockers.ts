import { resolveIntOrPercent } from '@gardener-inplace/api';
import { nameOf } from '../pool/decision.js';
import { timestamp } from './calendar.js';
import type { PolicyBlocker } from './gate-types.js';
import { recoveryProblem } from './health.js';
import { type GateContext, unhealthyCanary } from './observe.js';
import type { RolloutProgress } from './progress.js';
import { windowBlocker } from './windows.js';

/** Why no node of the pool may start. What needs a person comes first. */
export const poolBlocker = (context: GateContext, progress: RolloutProgress): PolicyBlocker | undefined =>
  failureBlocker(context) ?? canaryBlocker(context, progress) ?? waveBlocker(context, progress) ?? timeBlocker(context, progress);

/** One update that fits no window, among others that do, is an outlier. No newer measurement could ever replace it. */
export function timeBlocker(
  context: Pick<GateContext, 'policy' | 'rules' | 'shootInfo' | 'now'>,
  { durations }: RolloutProgress,
): PolicyBlocker | undefined {
  const [longest = context.rules.expected, next = longest] = durations.toSorted((a, b) => b - a);
  const blocker = windowBlocker(context, longest);
  return blocker?.code === 'WINDOW_TOO_SHORT' && next < longest ? windowBlocker(context, next) : blocker;
}

const listed = (names: readonly string[]): string =>
  names.length > 3 ? `${names.slice(0, 3).join(', ')} and ${names.length - 3} more` : names.join(', ');

function failureBlocker({ nodes, policy: { stopAfterFailures = Infinity, failureBudget } }: GateContext): PolicyBlocker | undefined {
  const failed = nodes.filter(({ state }) => state === 'failed').map(({ node }) => nameOf(node));
  const budget = failureBudget === undefined ? undefined : resolveIntOrPercent(failureBudget, nodes.length, 'down');
  const limit = Math.min(stopAfterFailures, budget?.ok ? budget.value + 1 : Infinity);
  if (failed.length < limit) return undefined;
  const failures = limit === 1 ? 'the first failure' : `${limit} failures`;
  return {
    code: 'TOO_MANY_FAILURES',
    detail: `${listed(failed)} failed, and the policy stops after ${failures}; fix the cause, then run kubectl inplace retry`,
  };
}

function canaryBlocker(context: GateContext, { canaries, soakingSince, soakedAt }: RolloutProgress): PolicyBlocker | undefined {
  const { rules, nodeNamed } = context;
  if (rules.canary === 0 || soakedAt !== undefined) return undefined;
  const failed = canaries.find((name) => nodeNamed(name)?.state === 'failed');
  if (failed !== undefined)
    return { code: 'CANARY_FAILED', detail: `canary ${failed} failed; fix the cause, then run kubectl inplace retry ${failed}` };
  const problem = unhealthyCanary(context, canaries);
  if (problem !== undefined) return { code: 'CANARY_UNHEALTHY', detail: `${problem}; the soak starts again once that is fixed` };
  if (canaries.length < rules.canary) return undefined;
  if (soakingSince === undefined) return { code: 'CANARY_UPDATING', detail: `waiting for the canary update of ${listed(canaries)}` };
  const until = timestamp(Date.parse(soakingSince) + rules.soak);
  return { code: 'SOAKING', detail: `the soak of ${listed(canaries)} lasts until ${until}`, until };
}

function waveBlocker(context: GateContext, { running, lastWave, lastEndedAt, workloads }: RolloutProgress): PolicyBlocker | undefined {
  const { rules, policy, nodeNamed, podsOn, pods = [], time } = context;
  if (!rules.hasWaves) return undefined;
  const updating = running.map(({ name }) => name).filter((name) => nodeNamed(name)?.state === 'updating');
  if (updating.length > 0) return { code: 'WAVE_UPDATING', detail: `waiting for the current wave: ${listed(updating)}` };
  const problem = policy.waitForPods === true ? recoveryProblem(lastWave.flatMap(podsOn), pods, workloads) : undefined;
  if (problem !== undefined) return { code: 'PODS_NOT_READY', detail: `${problem}; the next wave starts once it is ready or gone` };
  if (lastEndedAt === undefined || time >= Date.parse(lastEndedAt) + rules.pause) return undefined;
  const until = timestamp(Date.parse(lastEndedAt) + rules.pause);
  return { code: 'PAUSE_BETWEEN_WAVES', detail: `pausing between waves until ${until}`, until };
}
