// Describes a node as the scheduler sees it, and keeps account of the resources and host ports that
// the node has left.
import type { Node, Pod, Taint } from '@gardener-inplace/api';
import { readPoolNode } from '../../node/pool-node.js';
import { findCondition, lazy, nameOf } from '../../objects/helpers.js';
import { permanentTaints } from '../placement.js';
import { parseMilliValue, type ResourceAmounts } from './quantities.js';
import {
  type HostPort,
  noRequirements,
  type PodRequirements,
  readRequirements,
  wildcardHostIP,
} from './requirements.js';

/** A node before any drain has begun. */
export interface NodeInfo {
  readonly name: string;
  readonly object: Node;
  readonly labels: Readonly<Record<string, string>>;
  /** The taints that keep pods off the node, without those that end with a running update. */
  readonly taints: readonly Taint[];
  /** Whether the node is not `Ready` for another reason than an update. */
  readonly isDown: boolean;
  /** Undefined if `status.allocatable` is missing, empty or malformed. */
  readonly allocatable: ResourceAmounts | undefined;
  /** What the node's own pods leave free. It is computed on the first call. */
  readonly initialCapacity: () => FreeCapacity;
}

/** What a node has left for further pods. */
export interface FreeCapacity {
  /** Allocatable minus requests. Undefined if allocatable is unknown; any requests then fit. */
  readonly resources: ResourceAmounts | undefined;
  readonly usedHostPorts: readonly HostPort[];
}

/** What one pod takes of the resource `pods`, which is counted in thousandths like all others. */
export const onePod = 1000;

export function createNodeInfo(node: Node, pods: readonly Pod[]): NodeInfo {
  const allocatable = readAllocatable(node);
  return {
    name: nameOf(node),
    object: node,
    labels: node.metadata?.labels ?? {},
    taints: permanentTaints(node),
    isDown: isDownWithoutUpdate(node),
    allocatable,
    initialCapacity: lazy(() => computeFreeCapacity(allocatable, pods)),
  };
}

function readAllocatable(node: Node): ResourceAmounts | undefined {
  const allocatable = new Map<string, number>();
  for (const [resource, quantity] of Object.entries(node.status?.allocatable ?? {})) {
    const amount = parseMilliValue(quantity);
    if (Number.isNaN(amount) || amount < 0) return undefined;
    allocatable.set(resource, amount);
  }
  return allocatable.size > 0 ? allocatable : undefined;
}

/** A node that has no `Ready` condition at all does not count as down. */
function isDownWithoutUpdate(node: Node): boolean {
  const readyStatus = findCondition(node, 'Ready')?.status ?? 'True';
  // `away` gives one reason why a node is unavailable, and an update comes before `not-ready`.
  return readyStatus !== 'True' && readPoolNode(node).away === 'not-ready';
}

function computeFreeCapacity(
  allocatable: ResourceAmounts | undefined,
  pods: readonly Pod[],
): FreeCapacity {
  const requirements = pods.map((pod) => readRequirements(pod) ?? noRequirements);
  const resources =
    allocatable === undefined ? undefined : withUnlistedResources(allocatable, requirements);
  return subtractPods({ resources, usedHostPorts: [] }, requirements);
}

/**
 * Adds the resources that a node does not list although its pods use them. Something else, such as
 * a DRA driver, provides them there. Their amount is unknown, so it counts as unlimited.
 */
function withUnlistedResources(
  allocatable: ResourceAmounts,
  pods: readonly PodRequirements[],
): ResourceAmounts {
  const resources = new Map(allocatable);
  for (const { requests } of pods) {
    for (const [resource, amount] of requests) {
      if (amount > 0 && !resources.has(resource)) resources.set(resource, Infinity);
    }
  }
  return resources;
}

/** Returns the capacity that is left once the pods run on the node too. */
export function subtractPods(
  capacity: FreeCapacity,
  pods: readonly PodRequirements[],
): FreeCapacity {
  const usedHostPorts = capacity.usedHostPorts.concat(...pods.map((pod) => pod.hostPorts));
  if (capacity.resources === undefined) return { resources: undefined, usedHostPorts };

  const resources = new Map(capacity.resources);
  for (const { requests } of pods) {
    for (const [resource, amount] of requests) {
      resources.set(resource, (resources.get(resource) ?? 0) - amount);
    }
  }
  resources.set('pods', freePodCapacity(resources) - pods.length * onePod);
  return { resources, usedHostPorts };
}

/**
 * Returns what is left of the resource `pods`. If a node does not list it, the model assumes no
 * limit, whereas kube-scheduler would put no pod there.
 */
const freePodCapacity = (resources: ResourceAmounts): number => resources.get('pods') ?? Infinity;

/**
 * Says what a node lacks for a pod, as a phrase that "on 3 nodes" can follow. Returns undefined if
 * the pod fits. This models kube-scheduler's plugins NodePorts and NodeResourcesFit.
 */
export function findShortage(
  { resources, usedHostPorts }: FreeCapacity,
  { requests, hostPorts }: PodRequirements,
): string | undefined {
  const conflict = hostPorts.find((port) => usedHostPorts.some((used) => isConflict(port, used)));
  if (conflict !== undefined) return `host port ${conflict.hostPort} in use`;

  if (resources === undefined) return undefined;
  for (const [resource, amount] of requests) {
    // A request of zero fits even on a node whose free amount is negative.
    if (amount > 0 && amount > (resources.get(resource) ?? 0)) return `too little ${resource}`;
  }
  return freePodCapacity(resources) < onePod ? 'too many pods' : undefined;
}

function isConflict(a: HostPort, b: HostPort): boolean {
  if (a.hostPort !== b.hostPort || a.protocol !== b.protocol) return false;
  const hasWildcard = a.hostIP === wildcardHostIP || b.hostIP === wildcardHostIP;
  return hasWildcard || a.hostIP === b.hostIP;
}
