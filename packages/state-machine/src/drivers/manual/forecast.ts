import { type Input, requireTimestamp } from '@gardener-inplace/api';
import { isReady, nameOf } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { withPodHold } from '../../policy/rules.js';
import { recovered, type RolloutAssumptions } from '../../rollout/forecast/assumptions.js';
import { simulate } from '../../rollout/forecast/simulate.js';
import type { RolloutForecast } from '../../rollout/forecast/types.js';
import type { ConductorSnapshot } from './types.js';
import { gateFacts, obstaclesOf, viewConductor } from './view.js';

/**
 * Predicts the rest of a conducted rollout, assuming that every update succeeds. The time per node comes from the nodes that have finished,
 * unless `assumptions.minutesPerNode` is given. Prefer `forecastPool`, which calls this for pools with a conductor.
 *
 * @example forecastConductor(snapshot, { maxUnavailable: 2 }, { now: new Date() }).endsAt
 */
export function forecastConductor(
  snapshot: ConductorSnapshot,
  policy: PoolPolicy,
  assumptions: Omit<Input<RolloutAssumptions>, 'now'> & { readonly now: string | Date },
): RolloutForecast {
  const now = requireTimestamp(assumptions?.now, 'forecastConductor: now');
  const view = viewConductor('forecastConductor', snapshot, policy, now);
  const obstacles = obstaclesOf(view, policy, now);
  const started = new Map([...view.started].map(([name, slot]) => [name, { ...slot, isSuperseded: false }]));
  const facts = gateFacts({ ...view, started }, snapshot, () => false);
  const nodes = facts.nodes.map((each) => ({
    ...each,
    obstacle: each.state === 'waiting' ? obstacles.get(nameOf(each.node)) : undefined,
    isDown: each.state !== 'updating' && (!isReady(each.node) || each.node.spec?.unschedulable === true),
  }));
  const { volumes, maxUnavailable } = view;
  const input = { ...facts, nodes, budgets: view.budgets.map(recovered), volumes, maxUnavailable, policy: withPodHold(policy) };
  return simulate('forecastConductor', input, { ...assumptions, now });
}
