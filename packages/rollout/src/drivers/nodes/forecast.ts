import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/helpers';
import { holdsSlot } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode, readableNode, revisionOf } from '@gardener-inplace/node-state/internal';
import { blocked } from '../../objects/blocker.js';
import { byName, listed, nameOf } from '../../objects/helpers.js';
import type { RolloutAssumptions } from '../../core/forecast/assumptions.js';
import { withPoolBlocker } from '../../core/forecast/gates.js';
import { forecastInput } from '../../core/forecast/input.js';
import { simulate } from '../../core/forecast/simulate.js';
import type { NodeForecast, RolloutForecast } from '../../core/forecast/types.js';
import { withUpdateState } from '../../core/observe/nodes.js';
import { planInPlacePool } from './plan-pool.js';
import { createInPlacePoolRollout } from './pool.js';
import type { InPlacePoolSnapshot } from './types.js';

/**
 * Predicts what `planInPlacePool` does in the rest of a rollout. A node that has not been asked
 * about the pool's current target and commands is taken to need the update, so that a change can be
 * tried before it is applied.
 *
 * @param afterEndsAt when the pools of `after` are expected to be complete, RFC 3339; undefined if
 *   that is not in sight
 */
export function forecastInPlacePool(
  given: InPlacePoolSnapshot,
  assumptions: RolloutAssumptions,
  afterEndsAt: string | undefined,
) {
  const { now } = assumptions;
  const revision = revisionOf(given.pool);
  const nodes = given.nodes.map(readableNode);
  const unasked = new Set(
    nodes.filter(
      (node) =>
        assignmentOf(node, given.pools).obeyed?.some((each) => revisionOf(each) === revision) &&
        hostReportOf(poolView(node, nameOf(given.pool)).node)?.revision !== revision &&
        !holdsSlot(decodeNode(node).phase),
    ),
  );
  const answered = {
    ...given,
    nodes: nodes.map((node) => (unasked.has(node) ? asOutdated(node, given.pool, now) : node)),
  };
  const snapshot = afterEndsAt === undefined ? answered : afterOthers(answered, nodes);
  const {
    rollout,
    policy = {},
    invalid,
    unknown,
    leftAlone,
  } = createInPlacePoolRollout(snapshot, now);
  // A node whose agent has not said whether it needs the update is left out of the round, but the
  // forecast has to name it.
  const input = forecastInput(
    {
      ...rollout,
      nodes: rollout.nodes.map((each) => withUpdateState(rollout, { ...each, isLeaving: false })),
    },
    ({ name, phase }) => {
      const obstacle = holdsSlot(phase) ? undefined : unknown(name);
      return obstacle === undefined ? {} : { state: 'waiting', obstacle };
    },
  );
  const wait = blocked(
    'OTHER_POOL_FIRST',
    `${listed(given.pool.spec.after ?? [])} must be complete first`,
    { until: afterEndsAt },
  );
  const stop = invalid ?? (afterEndsAt === undefined ? undefined : wait);
  const forecast = simulate(
    'forecastPool',
    { ...input, simulatedGates: withPoolBlocker(input.simulatedGates, stop) },
    assumptions,
  );
  return {
    rollout: leftAlone.length === 0 ? forecast : withLeftAlone(forecast, snapshot, now),
    policy,
    drainTimeoutMilliseconds: rollout.policy.drainTimeoutMilliseconds,
    isAssumed: unasked.size > 0,
  };
}

function asOutdated(node: Node, pool: InPlacePool, at: string): Node {
  const revision = revisionOf(pool);
  const view = poolView(node, nameOf(pool));
  // An agent that has never reported is taken to know every key.
  const { agentLevel } = hostReportOf(view.node) ?? { agentLevel: Number.MAX_SAFE_INTEGER };
  const annotations = {
    ...node.metadata?.annotations,
    [view.keyOf(marks.hostReport)]: JSON.stringify({ revision, state: 'outdated', at, agentLevel }),
  };
  return { ...node, metadata: { ...node.metadata, annotations } };
}

/**
 * The pool once those before it are complete. If they take the control plane to the same version,
 * no API server is behind any more.
 */
function afterOthers(snapshot: InPlacePoolSnapshot, nodes: readonly Node[]): InPlacePoolSnapshot {
  const { pool, pools, review } = snapshot;
  const { after = [], ...spec } = pool.spec;
  const leading = pools.filter(
    (each) =>
      after.includes(nameOf(each)) && each.spec.kubernetesVersion === spec.kubernetesVersion,
  );
  const controlPlane = nodes.filter(isControlPlaneNode);
  const isLed =
    controlPlane.length > 0 &&
    controlPlane.every((node) => leading.some((each) => selectsNode(each, node)));
  const refusals = Object.entries(review.refusals).filter(
    ([, { code }]) => !isLed || code !== 'API_SERVER_BEHIND',
  );
  return {
    ...snapshot,
    pool: { ...pool, spec },
    review: { ...review, refusals: Object.fromEntries(refusals) },
  };
}

/** Adds the nodes that do not obey the pool. */
function withLeftAlone(
  forecast: RolloutForecast,
  snapshot: InPlacePoolSnapshot,
  now: string,
): RolloutForecast {
  const alone = planInPlacePool(snapshot, now)
    .nodes.filter(
      ({ node, waitsFor }) =>
        waitsFor === 'POOL_OVERLAP' && !forecast.nodes.some(({ name }) => name === node),
    )
    .map(({ node: name, zone, detail: reason, blocker }): NodeForecast => {
      return { name, zone, outcome: 'left', reason, blocker, isCanary: false, phases: [] };
    });
  const left = [...forecast.left, ...alone.map(({ name }) => name)].sort();
  return {
    ...forecast,
    isComplete: false,
    left,
    nodes: [...forecast.nodes, ...alone].sort(byName),
  };
}
