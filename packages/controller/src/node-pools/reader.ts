// Reads the objects of one pool from the caches and from the server.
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
import { type ClusterCaches, nodesInUpdate, podsOn, valuesOf } from '../loop/cluster-caches.js';
import { getIfExists } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { readShootInfo, type ShootInfo } from '../loop/shoot-info.js';
import {
  collectPoolWorkloads,
  collectWorkloadObjects,
  namespaceOf,
  type StoredRollout,
} from '../loop/workloads.js';
import type { ChangeFilter } from './change-filter.js';
import { formatSelector, hasLabels, type Labels } from './labels.js';

/** A pool that is known by the labels of its nodes, and keeps its record in a Lease. */
export interface NodePoolSource {
  /** The pool's key in the work queue. */
  readonly pool: string;
  /** A node with all of these labels belongs to the pool. */
  readonly labels: Labels;
  readonly lease: { readonly namespace: string; readonly name: string };
  readonly policy: PoolPolicy;
  /**
   * Whether to read a node that has just left the pool, to tell it from one that is gone. That
   * takes the right to get nodes.
   */
  readonly followsDepartedNodes: boolean;
  /** Returns what the Lease has stored of the rollout. It names further workloads to read. */
  storedIn(lease: KubeObject | undefined): StoredRollout;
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
export class NodePoolReader {
  private readonly selector: string;

  /** @param changes follows the objects of each read, so that their changes cause a new plan */
  constructor(
    private readonly loop: Pick<Loop, 'target' | 'caches'>,
    private readonly source: NodePoolSource,
    private readonly changes: ChangeFilter,
  ) {
    this.selector = formatSelector(source.labels);
  }

  /** Reads what is not watched. Each pass begins with this. */
  async poll(signal: AbortSignal): Promise<Polled> {
    const { target } = this.loop;
    const needsShootInfo = this.source.policy.window === 'shoot';
    const shootInfo = needsShootInfo ? await readShootInfo(target, signal) : undefined;
    const lease = await getIfExists(target, resources.leases, this.source.lease, signal);
    return { shootInfo, lease };
  }

  /** Adds the nodes, pods and other objects from the caches. */
  withCachedObjects(polled: Polled): NodePoolObjects {
    const { caches } = this.loop;
    const members = caches.nodes.list().filter((node) => this.isMember(node));
    const controlPlane = members.some(isControlPlaneNode)
      ? caches.nodes.list().filter(isControlPlaneNode)
      : [];
    const nodes = valuesOf([...new Set([...nodesInUpdate(caches), ...controlPlane, ...members])]);
    return { ...polled, ...this.collectAndFollow(nodes, polled.lease) };
  }

  /**
   * Replaces the pool's nodes with those of the server, which are at least as new as the Lease. A
   * plan needs them before it writes.
   */
  async withLiveNodes(cached: NodePoolObjects, signal: AbortSignal): Promise<NodePoolObjects> {
    const members = await this.listNodes(this.selector, signal);

    // Other pools matter only because their drains use the same disruption budgets, and for their
    // control plane nodes.
    const hasBudgets = cached.budgets.length > 0;
    const selected = hasBudgets ? await this.listNodes(marks.selected, signal) : [];
    const roles = members.some(isControlPlaneNode) ? controlPlaneLabels : [];
    const nodesByRole = await Promise.all(roles.map((role) => this.listNodes(role, signal)));
    const nonMembers = [...cached.nodes, ...selected, ...nodesByRole.flat()].filter(
      (node) => !this.isMember(node),
    );

    const unlisted = await this.getUnlistedMembers(cached.nodes, members, signal);
    const departed = unlisted.filter((node) => node !== undefined);

    const nodes = lastOfEachName([...nonMembers, ...departed, ...members]);
    return { ...cached, ...this.collectAndFollow(nodes, cached.lease) };
  }

  /** Returns the cached nodes outside the pool. */
  otherNodes(): readonly Node[] {
    return valuesOf(this.loop.caches.nodes.list().filter((node) => !this.isMember(node)));
  }

  private isMember(node: KubeObject): boolean {
    return hasLabels(node, this.source.labels);
  }

  private async listNodes(labelSelector: string, signal: AbortSignal): Promise<readonly Node[]> {
    const options = { labelSelector, transform: readNode, signal };
    const list = await listAll<CheckedObject<Node>>(this.loop.target, resources.nodes, options);
    return valuesOf(list.items);
  }

  /**
   * Reads the cached members that the server has not listed. Each has either left the pool, or is
   * gone and yields undefined.
   */
  private getUnlistedMembers(
    cachedNodes: readonly Node[],
    listedMembers: readonly Node[],
    signal: AbortSignal,
  ): Promise<readonly (Node | undefined)[]> {
    if (!this.source.followsDepartedNodes) return Promise.resolve([]);

    const listedNames = new Set(listedMembers.map(nameOf));
    const cachedNames = cachedNodes.filter((node) => this.isMember(node)).map(nameOf);
    return Promise.all(
      cachedNames
        .filter((name) => !listedNames.has(name))
        .map((name) => getIfExists<Node>(this.loop.target, resources.nodes, { name }, signal)),
    );
  }

  /** Collects what the drains of these nodes depend on. From then on, its changes cause a plan. */
  private collectAndFollow(
    nodes: readonly Node[],
    lease: KubeObject | undefined,
  ): Omit<NodePoolObjects, keyof Polled> {
    const names = new Set(nodes.map(nameOf));
    const stored = this.source.storedIn(lease);
    const { workloads, ...objects } = collectPoolWorkloads(this.loop.caches, names, stored);
    this.changes.setDependencies({
      nodes: names,
      namespaces: new Set(objects.pods.map(namespaceOf)),
      workloads: this.source.policy.waitForPods ? workloads : new Set(),
    });
    return { ...objects, nodes };
  }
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

const lastNamePart = /-[^-]*$/;

/**
 * Identifies a pod's controller without the last part of its name, so that all ReplicaSets of a
 * Deployment have the same key.
 */
const podFamilyKey = (pod: CheckedObject<Pod>): string =>
  `${pod.metadata.namespace}/${controllerOf(pod)?.name?.replace(lastNamePart, '')}`;
