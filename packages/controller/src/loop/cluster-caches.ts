// The informer caches that every driver reads, their indexes, and the handlers that enqueue a pool
// when one of its objects changes.
import {
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import {
  createInformer,
  type Informer,
  type KubeClient,
  type KubeObject,
} from '@gardener-inplace/kube-runtime';
import { type CheckedObject, decodeNode } from '@gardener-inplace/node-state';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import { hasRelevantChange } from '@gardener-inplace/rollout';
import { readObject } from '@gardener-inplace/rollout/reading';
import { hasPodChanged, type PodReader, readNode } from './cached-objects.js';
import type { LoopDriver } from './driver.js';
import { createOptionalCaches, type OptionalCaches } from './optional-caches.js';
import type { OptionalInformerOptions } from './optional-informer.js';

/** Objects are checked once, on arrival. No pool is planned before all caches have synced. */
export interface ClusterCaches extends OptionalCaches {
  readonly nodes: Informer<CheckedObject<Node>>;
  readonly pods: Informer<CheckedObject<Pod>>;
  readonly budgets: Informer<CheckedObject<PodDisruptionBudget>>;
}

interface CacheOptions extends Omit<OptionalInformerOptions, 'serving'> {
  readonly readPod: PodReader;
}

/** Adds a pool to the work queue, at once or after some milliseconds. */
export type Enqueue = (pool: string, milliseconds?: number) => void;

/** The only key of the index `inUpdate`. */
const inUpdateKey = '';

/**
 * How long changes of pods and budgets are collected. They change all the time, and planning after
 * each change would keep the watches of a large cluster from being read.
 */
const batchMilliseconds = 500;

/** Creates the caches. They are empty until their informers are started. */
export function createClusterCaches(
  target: KubeClient,
  { readPod, clock, onFailure, onHandlerError, onRefused }: CacheOptions,
): ClusterCaches {
  // An informer has one type for what arrives and what it stores. `transform` gets the raw object.
  const nodes = createInformer<CheckedObject<Node>>(target, resources.nodes, {
    onFailure,
    onHandlerError,
    transform: readNode,
    indexers: { pool: poolNamesOf, inUpdate: (node) => (isInUpdate(node) ? [inUpdateKey] : []) },
  });
  const pods = createInformer<CheckedObject<Pod>>(target, resources.pods, {
    onFailure,
    onHandlerError,
    transform: readPod,
    indexers: { node: (pod) => [nodeNameOf(pod)] },
  });
  const budgets = createInformer<CheckedObject<PodDisruptionBudget>>(
    target,
    resources.podDisruptionBudgets,
    { onFailure, onHandlerError, transform: (budget) => readObject('PodDisruptionBudget', budget) },
  );
  const { volumes, slices } = createOptionalCaches(target, {
    serving: nodes.synced,
    clock,
    onFailure,
    onHandlerError,
    onRefused,
  });
  return { nodes, pods, budgets, volumes, slices };
}

/** Enqueues the affected pools whenever a node, pod, budget or ResourceSlice changes. */
export function followCluster(
  { nodes, pods, budgets, slices }: ClusterCaches,
  driver: LoopDriver,
  enqueue: Enqueue,
): void {
  enqueueOnChange(nodes, enqueue, {
    poolsOf: (node) => driver.poolsOfNode(node),
    matters: hasRelevantChange,
  });
  enqueueOnChange(pods, enqueue, {
    poolsOf: (pod) => driver.poolsOfPod(pod),
    matters: hasPodChanged,
    delayOf: (pod) => {
      // A drain should continue as soon as a pod has left.
      const isOnCordonedNode = nodes.get(nodeNameOf(pod))?.value?.spec?.unschedulable;
      return isOnCordonedNode ? 0 : batchMilliseconds;
    },
  });
  enqueueOnChange(budgets, enqueue, {
    poolsOf: (budget) => driver.poolsOfBudget(budget),
    delayOf: () => batchMilliseconds,
  });
  enqueueOnChange(slices, enqueue, {
    poolsOf: ({ spec }) => {
      const node = nodes.get(spec?.nodeName ?? '');
      return node === undefined ? [] : driver.poolsOfNode(node);
    },
    delayOf: () => batchMilliseconds,
  });
}

interface EnqueueOptions<T> {
  /** Maps an object to the pools that it affects. */
  readonly poolsOf: (object: T) => readonly string[];
  /** Filters updates. Default: every update matters. */
  readonly matters?: (before: T, after: T) => boolean;
  /** Returns the milliseconds after which to reconcile. Default: 0. */
  readonly delayOf?: (object: T) => number;
}

/** Enqueues the pools that a changed object belongs to, or has just left. */
export function enqueueOnChange<T extends KubeObject>(
  cache: Informer<T>,
  enqueue: Enqueue,
  { poolsOf, matters = () => true, delayOf }: EnqueueOptions<T>,
): void {
  function enqueueAll(pools: Iterable<string>, object: T): void {
    for (const pool of pools) enqueue(pool, delayOf?.(object));
  }

  cache.onChange({
    added: (object) => enqueueAll(poolsOf(object), object),
    deleted: (object) => enqueueAll(poolsOf(object), object),
    updated(object, before) {
      const pools = new Set([...poolsOf(before), ...poolsOf(object)]);
      if (pools.size > 0 && matters(before, object)) enqueueAll(pools, object);
    },
  });
}

/** Returns the nodes whose label names this pool. */
export const nodesOfPool = (
  { nodes }: ClusterCaches,
  pool: string,
): readonly CheckedObject<Node>[] => nodes.byIndex('pool', pool);

/** Returns the nodes of all pools for which {@link isInUpdate} holds. */
export const nodesInUpdate = ({ nodes }: ClusterCaches): readonly CheckedObject<Node>[] =>
  nodes.byIndex('inUpdate', inUpdateKey);

/** Returns the pods on a node. */
export const podsOn = ({ pods }: ClusterCaches, node: string): readonly CheckedObject<Pod>[] =>
  pods.byIndex('node', node);

/** Returns the pods that have no node. The index has them under the empty name. */
export const unscheduledPods = (caches: ClusterCaches): readonly CheckedObject<Pod>[] =>
  podsOn(caches, '');

/** Unwraps cached objects, and leaves out those that have failed their check. */
export const valuesOf = <T>(objects: readonly CheckedObject<T>[]): readonly T[] =>
  objects.map(({ value }) => value).filter((value) => value !== undefined);

/** Returns the name of a pod's node. It is empty if the pod has not been scheduled. */
export const nodeNameOf = ({ value }: CheckedObject<Pod>): string => value?.spec?.nodeName ?? '';

/** Returns the pool that a node's label names, as a list of one or none. */
export function poolNamesOf(node: KubeObject | undefined): readonly string[] {
  const name = node?.metadata?.labels?.[marks.pool];
  return name === undefined ? [] : [name];
}

/** Returns whether any program has closed, cordoned, selected or claimed the node for an update. */
export function isInUpdate(node: CheckedObject<Node>): boolean {
  const { phase, marks: nodeMarks } = decodeNode(node);
  // machine-controller-manager continues a drain by the condition alone, even without the labels.
  const isDraining =
    nodeMarks.reason === 'SelectedForUpdate' || nodeMarks.reason === 'DrainSuccessful';
  const isClosed = node.value?.spec?.taints?.some(({ key }) => key === marks.closed) === true;
  const isCordoned = nodeMarks.cordoned && nodeMarks.cordonOwner !== undefined;
  const hasTarget = node.metadata.annotations?.[marks.target] !== undefined;
  return (
    holdsSlot(phase) || isDraining || isCordoned || isClosed || nodeMarks.selected || hasTarget
  );
}
