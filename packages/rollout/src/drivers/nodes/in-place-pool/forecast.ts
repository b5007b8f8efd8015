// Forecasts the rollout of an InPlacePool. It fills in what the agents have not reported yet, and
// what the pools of `spec.after` will have done, and then runs the core's simulation.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import { assignmentOf, hostReportOf, poolView } from '@gardener-inplace/node-state/agent';
import {
  decodeNode,
  holdsSlot,
  readableNode,
  revisionOf,
} from '@gardener-inplace/node-state/internal';
import type { RolloutAssumptions } from '../../../core/forecast/assumptions.js';
import { withPoolBlocker } from '../../../core/forecast/gates.js';
import { type ForecastInput, forecastInput } from '../../../core/forecast/input.js';
import { simulate } from '../../../core/forecast/simulate.js';
import type { NodeForecast, RolloutForecast } from '../../../core/forecast/types.js';
import { withUpdateState } from '../../../core/observe/nodes.js';
import { blocked, type Blocker } from '../../../objects/blocker.js';
import { byName, listed, nameOf } from '../../../objects/helpers.js';
import type { CanonicalPolicy } from '../../../policy/policy.js';
import type { InPlacePoolSnapshot } from '../types.js';
import { planInPlacePool } from './plan.js';
import { createInPlacePoolRollout, type PoolRollout } from './rollout.js';

interface InPlacePoolForecast {
  readonly rollout: RolloutForecast;
  readonly policy: CanonicalPolicy;
  readonly drainTimeoutMilliseconds: number;
  /** Whether a node was assumed to need the update, because its agent has not reported yet. */
  readonly isAssumed: boolean;
}

/**
 * Predicts what `planInPlacePool` does in the rest of a rollout. A node whose agent has not
 * reported on the pool's current target and commands is assumed to need the update. So a user can
 * try a change before applying it.
 *
 * @param afterEndsAt when the pools of `after` are expected to be complete, RFC 3339; undefined if
 *   that is not in sight
 */
export function forecastInPlacePool(
  given: InPlacePoolSnapshot,
  assumptions: RolloutAssumptions,
  afterEndsAt: string | undefined,
): InPlacePoolForecast {
  const { now } = assumptions;
  const nodes = given.nodes.map(readableNode);

  const unreported = findUnreportedNodes(given, nodes);
  const reported = {
    ...given,
    nodes: nodes.map((node) => (unreported.has(node) ? asOutdated(node, given.pool, now) : node)),
  };
  const snapshot = afterEndsAt === undefined ? reported : afterEarlierPools(reported, nodes);

  const poolRollout = createInPlacePoolRollout(snapshot, now);
  const { rollout, policy = {}, invalid, leftAlone } = poolRollout;
  const input = buildForecastInput(poolRollout, invalid ?? waitForPools(given.pool, afterEndsAt));
  const forecast = simulate('forecastPool', input, assumptions);

  return {
    rollout: leftAlone.length === 0 ? forecast : withLeftAloneNodes(forecast, snapshot, now),
    policy,
    drainTimeoutMilliseconds: rollout.policy.drainTimeoutMilliseconds,
    isAssumed: unreported.size > 0,
  };
}

/** Finds the nodes without a slot whose agents obey the pool, and have yet to report on it. */
function findUnreportedNodes(
  { pool, pools }: InPlacePoolSnapshot,
  nodes: readonly Node[],
): ReadonlySet<Node> {
  const revision = revisionOf(pool);

  // `assignmentOf` tests every pool, so it is asked only about the nodes that may obey this one.
  const listedAs = pools.filter((each) => nameOf(each) === nameOf(pool));
  const selected = nodes.filter((node) => listedAs.some((each) => selectsNode(each, node)));

  const unreported = selected.filter((node) => {
    const { obeyed } = assignmentOf(node, pools);
    const obeysPool = obeyed?.some((each) => revisionOf(each) === revision);
    if (!obeysPool) return false;

    const report = hostReportOf(poolView(node, nameOf(pool)).node);
    return report?.revision !== revision && !holdsSlot(decodeNode(node).phase);
  });
  return new Set(unreported);
}

/** Returns the node as if its agent had reported at this time that it needs the pool's update. */
function asOutdated(node: Node, pool: InPlacePool, at: string): Node {
  const view = poolView(node, nameOf(pool));

  // An agent that has never reported is assumed to know every key.
  const { agentLevel } = hostReportOf(view.node) ?? { agentLevel: Number.MAX_SAFE_INTEGER };
  const report = { revision: revisionOf(pool), state: 'outdated', at, agentLevel };

  const annotations = {
    ...node.metadata?.annotations,
    [view.keyOf(marks.hostReport)]: JSON.stringify(report),
  };
  return { ...node, metadata: { ...node.metadata, annotations } };
}

/** Returns the snapshot as it will be once the pools of `spec.after` are complete. */
function afterEarlierPools(
  snapshot: InPlacePoolSnapshot,
  nodes: readonly Node[],
): InPlacePoolSnapshot {
  const { pool, review } = snapshot;
  const { after: _, ...spec } = pool.spec;

  // Once the control plane has the pool's version, no API server is behind any more.
  const isCaughtUp = isControlPlaneUpdatedFirst(snapshot, nodes);
  const refusals = Object.entries(review.refusals).filter(
    ([, { code }]) => !isCaughtUp || code !== 'API_SERVER_BEHIND',
  );

  return {
    ...snapshot,
    pool: { ...pool, spec },
    review: { ...review, refusals: Object.fromEntries(refusals) },
  };
}

/** Whether the pools of `spec.after` take every control plane node to this pool's version. */
function isControlPlaneUpdatedFirst(
  { pool, pools }: InPlacePoolSnapshot,
  nodes: readonly Node[],
): boolean {
  const { after = [], kubernetesVersion } = pool.spec;
  const earlierPools = pools.filter(
    (other) => after.includes(nameOf(other)) && other.spec.kubernetesVersion === kubernetesVersion,
  );
  const isInEarlierPool = (node: Node): boolean =>
    earlierPools.some((other) => selectsNode(other, node));

  const controlPlane = nodes.filter(isControlPlaneNode);
  return controlPlane.length > 0 && controlPlane.every(isInEarlierPool);
}

/** Returns the blocker that delays the pool until the pools of `spec.after` are complete. */
function waitForPools({ spec }: InPlacePool, until: string | undefined): Blocker | undefined {
  if (until === undefined) return undefined;

  const cause = `${listed(spec.after ?? [])} must be complete first`;
  return blocked('OTHER_POOL_FIRST', cause, { until });
}

function buildForecastInput(
  { rollout, whyUnknown }: PoolRollout,
  poolBlocker: Blocker | undefined,
): ForecastInput {
  // A node whose agent has not said whether it needs the update is left out of the round, but the
  // forecast has to name it.
  const nodes = rollout.nodes.map((member) =>
    withUpdateState(rollout, { ...member, isLeaving: false }),
  );

  const input = forecastInput({ ...rollout, nodes }, ({ name, phase }) => {
    const obstacle = holdsSlot(phase) ? undefined : whyUnknown(name);
    return obstacle === undefined ? {} : { state: 'waiting', obstacle };
  });
  return { ...input, simulatedGates: withPoolBlocker(input.simulatedGates, poolBlocker) };
}

/** Adds the nodes that the pool selects but leaves alone, because they do not obey it. */
function withLeftAloneNodes(
  forecast: RolloutForecast,
  snapshot: InPlacePoolSnapshot,
  now: string,
): RolloutForecast {
  const isInForecast = (name: string): boolean => forecast.nodes.some((each) => each.name === name);

  const leftAlone = planInPlacePool(snapshot, now)
    .nodes.filter(({ node, waitsFor }) => waitsFor === 'POOL_OVERLAP' && !isInForecast(node))
    .map(({ node: name, zone, detail: reason, blocker }): NodeForecast => {
      return { name, zone, outcome: 'left', reason, blocker, isCanary: false, phases: [] };
    });

  return {
    ...forecast,
    isComplete: false,
    left: [...forecast.left, ...leftAlone.map(({ name }) => name)].sort(),
    nodes: [...forecast.nodes, ...leftAlone].sort(byName),
  };
}
