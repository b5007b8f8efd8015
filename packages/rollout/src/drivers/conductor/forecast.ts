import { type Input, requireTimestamp } from '@gardener-inplace/api';
import { sharedStartInput } from '../../core/gates/plan-starts.js';
import { isReady } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import { recoveredBudget, type RolloutAssumptions } from '../../core/forecast/assumptions.js';
import { forecastGates } from '../../core/forecast/gates.js';
import { hasRolloutBegun, permanentObstacle } from '../../core/forecast/input.js';
import { simulate } from '../../core/forecast/simulate.js';
import type { RolloutForecast } from '../../core/forecast/types.js';
import { asConducted, createConductorRollout } from './driver.js';
import type { ConductorSnapshot } from './types.js';
import { viewConductor } from './view.js';

/**
 * Predicts the rest of a conducted rollout, assuming that every update succeeds. The time per node
 * comes from the nodes that have finished, unless `assumptions.minutesPerNode` is given. Prefer
 * `forecastPool`, which calls this for pools with a conductor.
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
  const started = new Map(
    [...view.started].map(([name, slot]) => [name, { ...slot, isSuperseded: false }]),
  );
  const rollout = createConductorRollout({ ...view, started }, snapshot, policy, now);
  const nodes = rollout.nodes.map((member) => {
    const obstacle = member.state === 'waiting' ? permanentObstacle(rollout, member) : undefined;
    const isDown =
      member.state !== 'updating' &&
      (!isReady(member.node) || member.node.spec?.unschedulable === true);
    return { ...member, obstacle: obstacle && asConducted(obstacle, member), isDown };
  });
  const { pods, maxUnavailable } = view;
  const input = {
    ...sharedStartInput(rollout),
    nodes,
    pods,
    budgets: hasRolloutBegun(rollout) ? view.budgets.map(recoveredBudget) : view.budgets,
    drains: rollout.disruptions.facts,
    maxUnavailable,
    simulatedGates: forecastGates(rollout),
  };
  return simulate('forecastConductor', input, { ...assumptions, now });
}
