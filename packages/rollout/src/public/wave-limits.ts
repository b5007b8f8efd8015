// Says how many nodes of a pool may be away at once, for the previews that compare this with the
// room in the cluster.
import { groupBy, isControlPlaneNode } from '@gardener-inplace/api/internal';
import { resolveManualLimit, resolvePolicyLimit } from '../core/gates/limit.js';
import type { NodeInfo } from '../drain/room/node-info.js';
import { type NodeGroupLimit, takeWithinLimits } from '../drain/room/spare-nodes.js';
import { computeDeploymentLimits } from '../drivers/machines/deployment-limits.js';
import { budgetOf } from '../drivers/machines/limit-use.js';
import { memberNodeName, type PoolView } from '../drivers/machines/view.js';
import { own, zoneOf } from '../objects/helpers.js';
import { type PoolPolicy, resolvePolicy, settingOf } from '../policy/policy.js';

/** The limit of a pool. */
export interface WaveLimit {
  /** The setting that a user would change. */
  readonly key: 'maxUnavailable' | 'manualMaximumParallel';
  readonly value: number;
  /** The surge nodes that exist. Each adds a slot. One that is yet to join brings its own room. */
  readonly surge: number;
  /** Users select the nodes, so their order is unknown, and a node that is down takes no slot. */
  readonly isManual: boolean;
  readonly groups: readonly NodeGroupLimit[];
}

/** Who selects the nodes of a pool that has only its policy to go by. */
type Selection = 'controller' | 'conductor' | 'user';

export function waveLimitOfPolicy(
  policy: PoolPolicy,
  size: number,
  selection: Selection,
): WaveLimit {
  const automatic = resolvePolicyLimit(policy, size);
  const manual = resolveManualLimit(policy, size);
  const value = { controller: automatic, conductor: Math.min(automatic, manual), user: manual }[
    selection
  ];
  const isManualLimit = selection !== 'controller' && value === policy.manualMaximumParallel;
  const key = isManualLimit ? 'manualMaximumParallel' : 'maxUnavailable';
  return { key, value, surge: 0, isManual: selection === 'user', groups: [] };
}

/** Returns the limit of a Shoot's automatic pool. */
export function waveLimitOfMachines(view: PoolView, policy: PoolPolicy): WaveLimit {
  const resolved = resolvePolicy(policy);
  const { maxUnavailable, surge } = budgetOf(view, resolved);
  const groups = [...computeDeploymentLimits(view, resolved, new Set())].map(
    ([{ members }, { limit }]) => ({
      nodes: new Set(members.map(memberNodeName)),
      limit: limit.maxUnavailable + limit.surge,
    }),
  );
  return { key: 'maxUnavailable', value: maxUnavailable, surge, isManual: false, groups };
}

/** The most nodes that a rollout takes out of service at once. */
export interface LargestWave {
  readonly total: number;
  readonly byZone: ReadonlyMap<string, number>;
}

/**
 * Returns a function that applies the pool's other limits to a number of slots. The order
 * `zone-balanced` is no limit, because a zone whose nodes cannot start leaves its slots to others.
 */
export function measureWaves(
  nodes: readonly NodeInfo[],
  policy: PoolPolicy,
  { groups, isManual }: WaveLimit,
): (slots: number) => LargestWave {
  const limits = [...groups, ...listLimitsByLabel(nodes, policy)];
  const zoneLimits = [...groupBy(nodes, (node) => zoneOf(node.object))].map(
    ([zone, members]) => [zone, takeWithinLimits(members, limits).length] as const,
  );
  const goesZoneByZone = !isManual && settingOf(policy, 'order') === 'zone-by-zone';
  const poolLimit = goesZoneByZone
    ? Math.max(0, ...zoneLimits.map(([, limit]) => limit))
    : takeWithinLimits(nodes, limits).length;

  return (slots) => {
    const total = Math.min(slots, poolLimit);
    const byZone = new Map(zoneLimits.map(([zone, limit]) => [zone, Math.min(total, limit)]));
    return { total, byZone };
  };
}

/** Lists the groups of `maxUnavailablePer`, and the control plane, whose nodes go one by one. */
function listLimitsByLabel(
  nodes: readonly NodeInfo[],
  { maxUnavailablePer = {} }: PoolPolicy,
): readonly NodeGroupLimit[] {
  const toLimit = (members: readonly NodeInfo[], limit: number): NodeGroupLimit => ({
    nodes: new Set(members.map(({ name }) => name)),
    limit,
  });
  const limits = Object.entries(maxUnavailablePer).flatMap(([label, limit]) => {
    const groups = groupBy(nodes, ({ labels }) => JSON.stringify([own(labels, label)]));
    return [...groups.values()].map((members) => toLimit(members, limit));
  });
  return [
    ...limits,
    toLimit(
      nodes.filter(({ object }) => isControlPlaneNode(object)),
      1,
    ),
  ];
}
