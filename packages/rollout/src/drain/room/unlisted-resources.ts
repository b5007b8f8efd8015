// Ignores requests for resources that the nodes do not list. A DRA driver or a scheduler extender
// can provide a resource such as nvidia.com/gpu, and no Node then says how much of it is left.
// Counting such a request would report a lack of room even while most devices are free.
import { lazy } from '../../objects/helpers.js';
import type { NodeInfo } from './node-info.js';
import type { ResourceAmounts } from './quantities.js';

export interface ResourceIndex {
  /** The resources of which some node has more than 0. They are collected on the first call. */
  readonly offeredResources: () => ReadonlySet<string>;
  /** The resources that `dropUnlistedRequests` has dropped so far. A note names them. */
  readonly unlistedResources: Set<string>;
}

export function indexResources(nodes: readonly NodeInfo[]): ResourceIndex {
  return {
    offeredResources: lazy(() => collectOfferedResources(nodes)),
    unlistedResources: new Set(),
  };
}

/**
 * Returns a pod's requests without those for unlisted resources, and adds these resources to the
 * index. A resource is unlisted if no node offers it, or if the pod runs on a node that lacks it.
 *
 * @param currentNode the node that the pod runs on, if it has one
 */
export function dropUnlistedRequests(
  index: ResourceIndex,
  requests: ResourceAmounts,
  currentNode: NodeInfo | undefined,
): ResourceAmounts {
  const offeredResources = index.offeredResources();
  // Nodes without `status.allocatable` get a note of their own. If all nodes are like that, a
  // second note that names every resource would add nothing.
  if (offeredResources.size === 0) return requests;

  const currentAllocatable = currentNode?.allocatable;
  const listedRequests = new Map<string, number>();
  for (const [resource, amount] of requests) {
    const isMissingOnNode = currentAllocatable !== undefined && !currentAllocatable.has(resource);
    const isUnlisted = isMissingOnNode || !offeredResources.has(resource);
    if (isUnlisted && amount !== 0) index.unlistedResources.add(resource);
    else listedRequests.set(resource, amount);
  }
  return listedRequests;
}

function collectOfferedResources(nodes: readonly NodeInfo[]): ReadonlySet<string> {
  const resources = new Set<string>();
  for (const { allocatable } of nodes) {
    for (const [resource, amount] of allocatable ?? []) {
      // A node whose device plugin has been removed still lists the resource, with an amount of 0.
      if (amount > 0) resources.add(resource);
    }
  }
  return resources;
}
