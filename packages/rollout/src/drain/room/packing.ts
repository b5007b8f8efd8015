// Finds out whether the pods of several nodes fit on the remaining ones. Unlike `scheduler.ts`, it
// looks for a good placement instead of a likely one, so that a shortage is no matter of chance.
import type { Demand } from './demands.js';
import type { Effort } from './effort.js';
import { findShortage, type FreeCapacity, type NodeInfo, subtractPods } from './node-info.js';

/** A number of pods for each demand. */
export type PodCounts = ReadonlyMap<Demand, number>;

/** Pods of one demand that have found no node. */
export interface Shortfall {
  readonly demand: Demand;
  readonly podCount: number;
  /** What a remaining node lacks, such as "too little cpu". Undefined if no node remains. */
  readonly shortage: string | undefined;
}

/** `spread` suits pods that need different resources, and `fill` pods of different sizes. */
type Strategy = 'spread' | 'fill';

/** Returns pods that find no node with either strategy, or undefined if all fit. */
export function findShortfall(
  pods: PodCounts,
  away: ReadonlySet<NodeInfo>,
  effort: Effort,
): Shortfall | undefined {
  const [ifSpread] = placePods(pods, away, 'spread', effort);
  if (ifSpread === undefined) return undefined;

  const [ifFilled] = placePods(pods, away, 'fill', effort);
  return ifFilled;
}

/** Places the pods, beginning with those that have the least choice. Yields what does not fit. */
export function* placePods(
  pods: PodCounts,
  away: ReadonlySet<NodeInfo>,
  strategy: Strategy,
  effort: Effort,
): Iterable<Shortfall> {
  const capacities = new Map<NodeInfo, FreeCapacity>();
  const positions = new Map<Demand['hosts'], number>();

  for (const [demand, count] of [...pods].sort(([a], [b]) => compareDemands(a, b))) {
    const { hosts, requirements } = demand;
    let position = positions.get(hosts) ?? 0;
    let podCount = count;
    let shortage: string | undefined;
    let refusalsInARow = 0;

    while (podCount > 0 && refusalsInARow < hosts.length) {
      effort.steps += 1;
      const node = hosts[position % hosts.length]!;
      const capacity = capacities.get(node) ?? node.initialCapacity();
      const lack = away.has(node) ? undefined : findShortage(capacity, requirements);
      if (away.has(node) || lack !== undefined) {
        shortage ??= lack;
        refusalsInARow += 1;
        position += 1;
        continue;
      }
      capacities.set(node, subtractPods(capacity, [requirements]));
      podCount -= 1;
      refusalsInARow = 0;
      if (strategy === 'spread') position += 1;
    }

    positions.set(hosts, position);
    if (podCount > 0) yield { demand, podCount, shortage };
  }
}

/** Orders by the number of hosts, and then by size, the largest first. */
const compareDemands = (a: Demand, b: Demand): number =>
  a.hosts.length - b.hosts.length || sizeOf(b) - sizeOf(a);

/** The largest share of a host's resources that one pod takes. */
function sizeOf({ requirements, hosts: [host] }: Demand): number {
  let size = 0;
  for (const [resource, amount] of requirements.requests) {
    size = Math.max(size, amount / (host?.allocatable?.get(resource) || Infinity));
  }
  return size;
}
