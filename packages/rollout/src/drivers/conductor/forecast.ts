// Forecasts a conducted rollout, by turning the conductor's view into the input of `simulate`.
import type { Input } from '@gardener-inplace/api';
import { requireTimestamp } from '@gardener-inplace/api/internal';
import { collectRolloutFacts } from '../../core/gates/plan-starts.js';
import { isReady } from '../../objects/helpers.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutAssumptions } from '../../core/forecast/assumptions.js';
import { forecastGates } from '../../core/forecast/gates.js';
import {
  forecastBudgets,
  type ForecastNode,
  permanentObstacle,
} from '../../core/forecast/input.js';
import { simulate } from '../../core/forecast/simulate.js';
import type { RolloutForecast } from '../../core/forecast/types.js';
import { asConducted, type ConductedNode } from './conducted-nodes.js';
import { type ConductorRollout, createConductorRollout } from './driver.js';
import type { ConductorSnapshot } from './types.js';
import { type ConductorView, viewConductor } from './view.js';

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
  const rollout = createConductorRollout(withCurrentSlots(view), snapshot, policy, now);

  const input = {
    ...collectRolloutFacts(rollout),
    nodes: rollout.nodes.map((member) => toForecastNode(rollout, member)),
    gates: rollout.driver.gates,
    budgets: forecastBudgets(rollout),
    drains: rollout.disruptions.facts,
    maxUnavailable: view.maxUnavailable,
    simulatedGates: forecastGates(rollout),
  };
  return simulate('forecastConductor', input, { ...assumptions, now });
}

/**
 * Makes an update that began before the pool was changed again count as an ordinary running update.
 * The driver would show its node as waiting.
 */
function withCurrentSlots(view: ConductorView): ConductorView {
  const started = new Map(
    [...view.started].map(([name, slot]) => [name, { ...slot, isSuperseded: false }]),
  );
  return { ...view, started };
}

function toForecastNode(rollout: ConductorRollout, member: ConductedNode): ForecastNode {
  const { node, state } = member;
  const obstacle = state === 'waiting' ? permanentObstacle(rollout, member) : undefined;

  // A node that is being updated is expected to return to service.
  const isOutOfService = !isReady(node) || node.spec?.unschedulable === true;
  const isDown = state !== 'updating' && isOutOfService;

  return { ...member, obstacle: obstacle && asConducted(obstacle, member), isDown };
}
