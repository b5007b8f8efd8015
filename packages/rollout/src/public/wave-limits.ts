// Says how many nodes of a pool may be away at once, for the previews that compare this with the
// room in the cluster.
import { groupBy, isControlPlaneNode } from '@gardener-inplace/api/internal';
import { resolveManualLimit, resolvePolicyLimit } from '../core/gates/limit.js';
import type { NodeInfo } from '../drain/room/node-info.js';
import { type NodeGroupLimit, takeWithinLimits } from '../drain/room/spare-nodes.js';
import { computeDeploymentLimits } from '../drivers/machines/deployment-limits.js';
import { budgetOf } from '../drivers/machines/limit-use.js';
import { memberNodeName, type PoolView } from '../drivers/machines/view.js';
import { countWhere, own, zoneOf } from '../objects/helpers.js';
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
  const key = value === automatic ? 'maxUnavailable' : 'manualMaximumParallel';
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
 * Returns a function that applies the pool's other limits and its order to a number of slots.
 *
 * @param isHeld whether a node waits for a pod. It goes last, however that unbalances the zones.
 */
export function measureWaves(
  nodes: readonly NodeInfo[],
  policy: PoolPolicy,
  { groups, isManual }: WaveLimit,
  isHeld: (node: NodeInfo) => boolean,
): (slots: number) => LargestWave {
  const limits = [...groups, ...listLimitsByLabel(nodes, policy)];
  const order = isManual ? undefined : settingOf(policy, 'order');
  const zones = [...groupBy(nodes, (node) => zoneOf(node.object))]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([zone, members]) => ({
      zone,
      size: members.length,
      heldCount: countWhere(members, isHeld),
      limit: takeWithinLimits(members, limits).length,
    }));
  const poolLimit =
    order === 'zone-by-zone'
      ? Math.max(0, ...zones.map(({ limit }) => limit))
      : takeWithinLimits(nodes, limits).length;

  return (slots) => {
    const total = Math.min(slots, poolLimit);
    const peaks = order === 'zone-balanced' ? findPeaks(zones, total) : [];
    const byZone = zones.map(
      ({ zone, limit }, index) => [zone, peaks[index] ?? Math.min(total, limit)] as const,
    );
    return { total, byZone: new Map(byZone) };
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

interface Zone {
  readonly size: number;
  /** How many of its nodes wait for a pod. */
  readonly heldCount: number;
  readonly limit: number;
}

/** Returns the most nodes that a wave takes from each zone, if the held nodes go last. */
function findPeaks(zones: readonly Zone[], slots: number): readonly number[] {
  const free = zones.map((zone) => ({ ...zone, size: zone.size - zone.heldCount }));
  const held = zones.map((zone) => ({ ...zone, size: zone.heldCount }));
  const heldPeaks = balanceZones(held, slots);
  return balanceZones(free, slots).map((peak, index) => Math.max(peak, heldPeaks[index] ?? 0));
}

/** The zones take turns by name, so the zones that finish last can get more than their share. */
function balanceZones(zones: readonly Zone[], slots: number): readonly number[] {
  const counts = zones.map(({ size, limit }) => ({ left: size, limit, inWave: 0, peak: 0 }));
  let freeSlots = 0;
  while (freeSlots < slots) {
    freeSlots = slots;
    for (const zone of counts) zone.inWave = 0;
    while (freeSlots > 0) {
      const open = counts.filter(({ left, inWave, limit }) => left > 0 && inWave < limit);
      if (open.length === 0) break;
      for (const zone of open.slice(0, freeSlots)) {
        zone.left -= 1;
        zone.inWave += 1;
        zone.peak = Math.max(zone.peak, zone.inWave);
        freeSlots -= 1;
      }
    }
  }
  return counts.map(({ peak }) => peak);
}
