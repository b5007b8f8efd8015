// Reads the objects of one pool from the caches and from the server, and knows which changes in the
// cluster can affect the pool.
import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  controllerOf,
  controlPlaneLabels,
  isControlPlaneNode,
} from '@gardener-inplace/api/internal';
import { type KubeObject, listAll } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import type { NodeObjects, NodesSnapshot, PoolPolicy } from '@gardener-inplace/rollout';
import { readNode } from '../loop/cached-objects.js';
import {
  type ClusterCaches,
  isInUpdate,
  nodeNameOf,
  nodesInUpdate,
  podsOn,
  valuesOf,
} from '../loop/cluster-caches.js';
import type { LoopDriver } from '../loop/driver.js';
import { getIfExists } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { readShootInfo, type ShootInfo } from '../loop/shoot-info.js';
import {
  belongsTo,
  collectPoolWorkloads,
  collectWorkloadObjects,
  namespaceOf,
  type StoredRollout,
} from '../loop/workloads.js';

/** A pool that is known by the labels of its nodes, and keeps its record in a Lease. */
export interface NodePoolSource {
  /** The pool's key in the work queue. */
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

/** Reads one pool. The cost of its reads grows with the pool, not with the cluster. */
export interface NodePoolReader extends Pick<
  LoopDriver,
  'poolsOfNode' | 'poolsOfPod' | 'poolsOfBudget'
> {
  /** Reads what is not watched. Each pass begins with this. */
  poll(signal: AbortSignal): Promise<Polled>;
  /** Adds the nodes, pods and other objects from the caches. */
  cached(polled: Polled): NodePoolObjects;
  /**
   * Replaces the pool's nodes with those of the server, which are at least as new as the Lease. A
   * plan needs them before it writes.
   */
  withLiveNodes(cached: NodePoolObjects, signal: AbortSignal): Promise<NodePoolObjects>;
  /** The cached nodes outside the pool. */
  otherNodes(this: void): readonly Node[];
  /** Ignores changes of pods and budgets until the next `cached`. Call it if no rollout runs. */
  ignoreWorkloads(): void;
}

/**
 * A reader remembers, as its `interest`, the nodes, namespaces and workloads whose changes cause a
 * new plan. While it has this empty one, only a change of the pool's own nodes causes a plan.
 */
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
  const poolSelector = Object.entries(source.labels)
    .map(([key, value]) => `${key}=${value}`)
    .join();
  const isMember = (node: KubeObject): boolean => hasLabels(node, source.labels);
  let interest = noInterest;

  /** Collects what the drains of these nodes depend on, and watches it from now on. */
  function collectObjects(
    nodes: readonly Node[],
    lease: KubeObject | undefined,
  ): Omit<NodePoolObjects, keyof Polled> {
    const names = new Set(nodes.map(nameOf));
    const { workloads, ...objects } = collectPoolWorkloads(caches, names, source.storedIn(lease));
    interest = {
      nodes: names,
      namespaces: new Set(objects.pods.map(namespaceOf)),
      workloads: policy.waitForPods ? workloads : noInterest.workloads,
    };
    return { ...objects, nodes };
  }

  async function listNodes(labelSelector: string, signal: AbortSignal): Promise<readonly Node[]> {
    const options = { labelSelector, transform: readNode, signal };
    const { items } = await listAll<CheckedObject<Node>>(target, resources.nodes, options);
    return valuesOf(items);
  }

  async function withLiveNodes(
    cached: NodePoolObjects,
    signal: AbortSignal,
  ): Promise<NodePoolObjects> {
    const members = await listNodes(poolSelector, signal);

    // Other pools matter only because their drains use the same disruption budgets, and for their
    // control plane nodes.
    const selected = cached.budgets.length === 0 ? [] : await listNodes(marks.selected, signal);
    const roles = members.some(isControlPlaneNode) ? controlPlaneLabels : [];
    const controlPlane = (await Promise.all(roles.map((role) => listNodes(role, signal)))).flat();
    const nonMembers = [...cached.nodes, ...selected, ...controlPlane].filter(
      (node) => !isMember(node),
    );

    // A member that the server no longer lists has either left the pool or is gone.
    const memberNames = new Set(members.map(nameOf));
    const unlisted = source.followsDepartedNodes
      ? cached.nodes.filter((node) => isMember(node) && !memberNames.has(nameOf(node)))
      : [];
    const unlistedNow = await Promise.all(
      unlisted.map((node) =>
        getIfExists<Node>(target, resources.nodes, { name: nameOf(node) }, signal),
      ),
    );
    const departed = unlistedNow.filter((node) => node !== undefined);

    const nodes = lastOfEachName([...nonMembers, ...departed, ...members]);
    return { ...cached, ...collectObjects(nodes, cached.lease) };
  }

  function isAffectedBy(node: CheckedObject<Node>): boolean {
    if (isMember(node)) return true;
    if (interest === noInterest) return false;
    return isInUpdate(node) || interest.nodes.has(nameOf(node));
  }

  return {
    async poll(signal) {
      const shootInfo = policy.window === 'shoot' ? await readShootInfo(target, signal) : undefined;
      return {
        shootInfo,
        lease: await getIfExists(target, resources.leases, source.lease, signal),
      };
    },
    cached(polled) {
      const members = caches.nodes.list().filter(isMember);
      const controlPlane = members.some(isControlPlaneNode)
        ? caches.nodes.list().filter(isControlPlaneNode)
        : [];
      const nodes = valuesOf([...new Set([...nodesInUpdate(caches), ...controlPlane, ...members])]);
      return { ...polled, ...collectObjects(nodes, polled.lease) };
    },
    withLiveNodes,
    otherNodes: () => valuesOf(caches.nodes.list().filter((node) => !isMember(node))),
    ignoreWorkloads: () => {
      interest = noInterest;
    },
    poolsOfNode: (node) => (isAffectedBy(node) ? [pool] : []),
    poolsOfPod: (pod) =>
      interest.nodes.has(nodeNameOf(pod)) || belongsTo(interest.workloads, pod) ? [pool] : [],
    poolsOfBudget: (budget) => (interest.namespaces.has(namespaceOf(budget)) ? [pool] : []),
  };
}

/**
 * Collects what `checkDrain` needs for these nodes: all nodes, and the other pods of their
 * workloads and jobs.
 */
export function drainCheckObjects(
  caches: ClusterCaches,
  nodeNames: readonly string[],
): Required<NodeObjects> {
  const podsOnNodes = nodeNames.flatMap((name) => podsOn(caches, name));
  const families = new Set(podsOnNodes.map(podFamilyKey));

  // A job may span several controllers. The cache keeps `containers` for the pods of jobs, and for
  // few others.
  const mayBeJob = ({ value }: CheckedObject<Pod>): boolean =>
    value?.spec?.containers !== undefined;
  const namespacesWithJobs = new Set(podsOnNodes.filter(mayBeJob).map(namespaceOf));
  const isRelated = (pod: CheckedObject<Pod>): boolean =>
    families.has(podFamilyKey(pod)) || (mayBeJob(pod) && namespacesWithJobs.has(namespaceOf(pod)));

  const objects = collectWorkloadObjects(
    caches,
    new Set(nodeNames),
    podsOnNodes,
    podsOnNodes.length === 0 ? undefined : isRelated,
  );
  return { ...objects, nodes: valuesOf(caches.nodes.list()) };
}

/** Removes duplicates by name. Of several copies of a node, the last one is kept. */
export function lastOfEachName(nodes: readonly Node[]): readonly Node[] {
  const nodesByName = new Map(nodes.map((node) => [nameOf(node), node]));
  return [...nodesByName.values()];
}

/**
 * Whether a key and a value have only the characters of a label. Any other character could mean one
 * thing to `hasLabels` and another in a label selector.
 */
export const isLabel = ([key, value]: readonly [string, unknown]): boolean =>
  typeof value === 'string' && /^[\w./-]+=[\w.-]*$/.test(`${key}=${value}`);

export const hasLabels = ({ metadata }: KubeObject, labels: NodePoolSource['labels']): boolean =>
  Object.entries(labels).every(([key, value]) => metadata?.labels?.[key] === value);

/**
 * Identifies a pod's controller without the last part of its name, so that all ReplicaSets of a
 * Deployment have the same key.
 */
const podFamilyKey = (pod: CheckedObject<Pod>): string =>
  `${pod.metadata.namespace}/${controllerOf(pod)?.name?.replace(/-[^-]*$/, '')}`;
