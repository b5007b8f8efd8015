// Finds the nodes whose absence hurts most, because any nodes of a pool may be away together.
// Trying every combination would take too long, so each way to run out of room gets one order.
import { groupBy } from '@gardener-inplace/api/internal';
import { countWhere } from '../../objects/helpers.js';
import type { Demand } from './demands.js';
import type { Effort } from './effort.js';
import { type NodeInfo, onePod } from './node-info.js';

/** For each node, the demand of each pod that its drain moves. */
export type Loads = ReadonlyMap<NodeInfo, readonly Demand[]>;

/** How much room the cluster loses with a node: what is free there, and what its pods take. */
type Loss = (node: NodeInfo, load: readonly Demand[]) => number;

/**
 * Yields the nodes in several orders, each with the greatest loss first. Pods with the same hosts
 * can run out of a resource, or of nodes that have enough left for their largest pod.
 */
export function* listWorstOrders(loads: Loads, effort: Effort): Iterable<readonly NodeInfo[]> {
  const allDemands = new Set<Demand>();
  for (const load of loads.values()) for (const demand of load) allDemands.add(demand);

  for (const [hosts, demands] of groupBy([...allDemands], (demand) => demand.hosts)) {
    const isHost = new Set(hosts);
    const resources = new Set(
      demands.flatMap(({ requirements }) => [...requirements.requests.keys()]),
    );

    for (const resource of [...resources, 'pods']) {
      const largest = demands.reduce((a, b) =>
        requestOf(b, resource) > requestOf(a, resource) ? b : a,
      );
      for (const lossOf of [lossOfResource(resource), loadOf(resource), lossOfPlaces(largest)]) {
        effort.steps += loads.size;
        yield sortByLoss(loads, (node, load) => {
          const hasSuchPods = load.some((demand) => demand.hosts === hosts);
          return hasSuchPods || isHost.has(node) ? lossOf(node, load) : 0;
        });
      }
    }
  }
}

function sortByLoss(loads: Loads, lossOf: Loss): readonly NodeInfo[] {
  return [...loads]
    .map(([node, load]) => ({ node, loss: lossOf(node, load), podCount: load.length }))
    .sort((a, b) => b.loss - a.loss || b.podCount - a.podCount)
    .map(({ node }) => node);
}

function lossOfResource(resource: string): Loss {
  const requestedOn = loadOf(resource);
  return (node, load) => requestedOn(node, load) + freeOn(node, resource);
}

/** Leaves out what is free, because scattered gaps may be of no use to any pod. */
function loadOf(resource: string): Loss {
  return (_, load) => load.reduce((sum, demand) => sum + requestOf(demand, resource), 0);
}

/** Counts the pods of this demand that a node has, or could take. */
function lossOfPlaces(demand: Demand): Loss {
  const resources = [...demand.requirements.requests.keys(), 'pods'].filter(
    (resource) => requestOf(demand, resource) > 0,
  );
  return (node, load) => {
    const places = resources.map((each) => freeOn(node, each) / requestOf(demand, each));
    return Math.floor(Math.min(...places)) + countWhere(load, (each) => each === demand);
  };
}

function requestOf({ requirements }: Demand, resource: string): number {
  return resource === 'pods' ? onePod : (requirements.requests.get(resource) ?? 0);
}

/** An unlimited amount becomes a large number, which can be subtracted from another. */
function freeOn(node: NodeInfo, resource: string): number {
  const free = node.initialCapacity().resources?.get(resource) ?? 0;
  return Math.min(Math.max(0, free), Number.MAX_SAFE_INTEGER);
}
