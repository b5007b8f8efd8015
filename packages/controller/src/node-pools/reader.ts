import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import {
  controllerOf,
  controlPlaneLabels,
  isControlPlaneNode,
  nameOf,
} from '@gardener-inplace/api/helpers';
import { type KubeObject, listAll } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type { NodeObjects, NodesSnapshot, PoolPolicy } from '@gardener-inplace/rollout';
import { readNode } from '../loop/cached-objects.js';
import {
  type ClusterCaches,
  isTaken,
  nodeNameOf,
  podsOn,
  takenNodes,
  valuesOf,
} from '../loop/cluster-caches.js';
import type { LoopDriver } from '../loop/driver.js';
import { find } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { readShootInfo, type ShootInfo } from '../loop/shoot-info.js';
import {
  belongsTo,
  namespaceOf,
  collectWorkloadObjects,
  type StoredRollout,
  workloadsAround,
} from '../loop/workloads.js';

/** A pool that is known by the labels of its nodes, and keeps its record in a Lease. */
export interface NodePoolSource {
  /** Its key in the work queue. */
  readonly pool: string;
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Readonly<Record<string, string>>;
  readonly lease: { readonly namespace: string; readonly name: string };
  readonly policy: PoolPolicy;
  /**
   * Whether to read a node that has just left the pool, to tell it from one that is gone. That
   * takes the right to get nodes.
   */
  readonly followsDepartedNodes?: boolean;
  readonly storedIn: (lease: KubeObject | undefined) => StoredRollout;
}

/**
 * What is read from the server each time, because the right to watch it cannot be taken for
 * granted.
 */
interface Polled {
  readonly lease: KubeObject | undefined;
  readonly shootInfo: ShootInfo;
}

/**
 * The pool's nodes, those of other pools that are being updated or share the control plane, and
 * what their drains depend on.
 */
export type NodePoolObjects = Required<NodeObjects> &
  Pick<NodesSnapshot, 'resourceSlices'> &
  Polled;

/**
 * Reads such a pool, and knows which changes can affect it. The cost follows the pool, not the
 * cluster.
 */
export interface NodePoolReader extends Pick<
  LoopDriver,
  'poolsOfNode' | 'poolsOfPod' | 'poolsOfBudget'
> {
  /** Begins a pass. */
  poll(signal: AbortSignal): Promise<Polled>;
  /** Adds the rest from the caches. */
  cached(polled: Polled): NodePoolObjects;
  /**
   * The same with nodes from the server, which are at least as new as the Lease. A plan needs them
   * before it writes.
   */
  withLiveNodes(cached: NodePoolObjects, signal: AbortSignal): Promise<NodePoolObjects>;
  /** The cached nodes outside the pool. */
  otherNodes(this: void): readonly Node[];
  /** No rollout is running, so pods and budgets do not matter until the next `cached`. */
  ignoreWorkloads(): void;
}

const noInterest = {
  nodes: new Set<string>(),
  namespaces: new Set<string>(),
  workloads: new Set<string>(),
};

export function createNodePoolReader(
  { target, caches }: Loop,
  source: NodePoolSource,
): NodePoolReader {
  const { pool, policy } = source;
  const labels = Object.entries(source.labels);
  const isMember = (node: KubeObject): boolean => hasLabels(node, source.labels);
  let interest = noInterest;

  function objectsAround(
    nodes: readonly Node[],
    lease: KubeObject | undefined,
  ): Omit<NodePoolObjects, keyof Polled> {
    const names = new Set(nodes.map(nameOf));
    const { workloads, ...objects } = workloadsAround(caches, names, source.storedIn(lease));
    interest = {
      nodes: names,
      namespaces: new Set(objects.pods.map(namespaceOf)),
      workloads: policy.waitForPods ? workloads : noInterest.workloads,
    };
    return { ...objects, nodes };
  }

  const list = async (labelSelector: string, signal: AbortSignal): Promise<readonly Node[]> =>
    valuesOf(
      (
        await listAll<CheckedObject<Node>>(target, resources.nodes, {
          labelSelector,
          transform: readNode,
          signal,
        })
      ).items,
    );

  return {
    async poll(signal) {
      const shootInfo = policy.window === 'shoot' ? await readShootInfo(target, signal) : undefined;
      return { shootInfo, lease: await find(target, resources.leases, source.lease, signal) };
    },
    cached(polled) {
      const members = caches.nodes.list().filter(isMember);
      const controlPlane = members.some(isControlPlaneNode)
        ? caches.nodes.list().filter(isControlPlaneNode)
        : [];
      const nodes = valuesOf([...new Set([...takenNodes(caches), ...controlPlane, ...members])]);
      return { ...polled, ...objectsAround(nodes, polled.lease) };
    },
    async withLiveNodes(cached, signal) {
      const members = await list(labels.map((label) => label.join('=')).join(), signal);
      // Other pools matter only because their drains use the same disruption budgets, and for their
      // control plane nodes.
      const selected = cached.budgets.length === 0 ? [] : await list(marks.selected, signal);
      const roles = members.some(isControlPlaneNode) ? controlPlaneLabels : [];
      const controlPlane = (await Promise.all(roles.map((label) => list(label, signal)))).flat();
      const names = new Set(members.map(nameOf));
      const missing = source.followsDepartedNodes
        ? cached.nodes.filter((node) => isMember(node) && !names.has(nameOf(node)))
        : [];
      const left = await Promise.all(
        missing.map((node) => find<Node>(target, resources.nodes, { name: nameOf(node) }, signal)),
      );
      const others = [...cached.nodes, ...selected, ...controlPlane].filter(
        (node) => !isMember(node),
      );
      const nodes = new Map(
        [...others, ...left.flatMap((node) => node ?? []), ...members].map((node) => [
          nameOf(node),
          node,
        ]),
      );
      return { ...cached, ...objectsAround([...nodes.values()], cached.lease) };
    },
    otherNodes: () => valuesOf(caches.nodes.list().filter((node) => !isMember(node))),
    ignoreWorkloads: () => {
      interest = noInterest;
    },
    poolsOfNode: (node) =>
      isMember(node) ||
      (interest !== noInterest && (isTaken(node) || interest.nodes.has(nameOf(node))))
        ? [pool]
        : [],
    poolsOfPod: (pod) =>
      interest.nodes.has(nodeNameOf(pod)) || belongsTo(interest.workloads, pod) ? [pool] : [],
    poolsOfBudget: (budget) => (interest.namespaces.has(namespaceOf(budget)) ? [pool] : []),
  };
}

/**
 * What `checkDrain` needs for these nodes: all nodes, and the other pods of their workloads and
 * jobs.
 */
export function drainCheckObjects(
  caches: ClusterCaches,
  nodeNames: readonly string[],
): Required<NodeObjects> {
  const own = nodeNames.flatMap((name) => podsOn(caches, name));
  const families = new Set(own.map(podFamilyKey));
  // A job may span several controllers. The cache keeps `containers` for the pods of jobs, and for
  // few others.
  const mayBeJob = ({ value }: CheckedObject<Pod>): boolean =>
    value?.spec?.containers !== undefined;
  const withJobs = new Set(own.filter(mayBeJob).map(namespaceOf));
  const isRelated = (pod: CheckedObject<Pod>): boolean =>
    families.has(podFamilyKey(pod)) || (mayBeJob(pod) && withJobs.has(namespaceOf(pod)));
  const objects = collectWorkloadObjects(
    caches,
    new Set(nodeNames),
    own,
    own.length === 0 ? undefined : isRelated,
  );
  return { ...objects, nodes: valuesOf(caches.nodes.list()) };
}

/** Anything else would mean one thing to `hasLabels` and another in a label selector. */
export const isLabel = ([key, value]: readonly [string, unknown]): boolean =>
  typeof value === 'string' && /^[\w./-]+=[\w.-]*$/.test(`${key}=${value}`);

export const hasLabels = ({ metadata }: KubeObject, labels: NodePoolSource['labels']): boolean =>
  Object.entries(labels).every(([key, value]) => metadata?.labels?.[key] === value);

/** The same for all ReplicaSets of a Deployment, whose names differ only in their last part. */
const podFamilyKey = (pod: CheckedObject<Pod>): string =>
  `${pod.metadata.namespace}/${controllerOf(pod)?.name?.replace(/-[^-]*$/, '')}`;
