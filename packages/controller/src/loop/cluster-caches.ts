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
import { type CheckedObject, decodeNode, holdsSlot } from '@gardener-inplace/node-state';
import { hasRelevantChange } from '@gardener-inplace/rollout';
import { readObject } from '@gardener-inplace/rollout/reading';
import { hasPodChanged, type PodReader, readNode } from './cached-objects.js';
import type { LoopDriver } from './driver.js';
import { createOptionalCaches, type OptionalOptions } from './optional-caches.js';

/**
 * What every driver reads, checked once on arrival. Nothing is decided before all of it has synced.
 */
export interface ClusterCaches extends ReturnType<typeof createOptionalCaches> {
  readonly nodes: Informer<CheckedObject<Node>>;
  readonly pods: Informer<CheckedObject<Pod>>;
  readonly budgets: Informer<CheckedObject<PodDisruptionBudget>>;
}

type CacheOptions = Omit<OptionalOptions, 'serving'> & { readonly readPod: PodReader };

/** The pool that a node's label names, as a list of one or none. */
export const poolNamesOf = (node: KubeObject | undefined): readonly string[] => {
  const name = node?.metadata?.labels?.[marks.pool];
  return name === undefined ? [] : [name];
};

/** Whether anything has closed, cordoned, selected or claimed the node for an update. */
export function isTaken(node: CheckedObject<Node>): boolean {
  const { phase, marks: nodeMarks } = decodeNode(node);
  // A drain of machine-controller-manager goes on by the condition, even without the labels.
  const isDraining =
    nodeMarks.reason === 'SelectedForUpdate' || nodeMarks.reason === 'DrainSuccessful';
  const isClosed = node.value?.spec?.taints?.some(({ key }) => key === marks.closed) === true;
  const isCordoned = nodeMarks.cordoned && nodeMarks.cordonOwner !== undefined;
  return (
    holdsSlot(phase) ||
    isDraining ||
    isCordoned ||
    isClosed ||
    nodeMarks.selected ||
    node.metadata.annotations?.[marks.target] !== undefined
  );
}

export const nodeNameOf = ({ value }: CheckedObject<Pod>): string => value?.spec?.nodeName ?? '';

/**
 * Creates the caches; `start` fills them. An informer has one type for what arrives and what it
 * stores: `transform` gets the raw object.
 */
export function createClusterCaches(
  target: KubeClient,
  { readPod, clock, onFailure, onRefused }: CacheOptions,
): ClusterCaches {
  const nodes = createInformer<CheckedObject<Node>>(target, resources.nodes, {
    onFailure,
    transform: readNode,
    indexers: { pool: poolNamesOf, taken: (node) => (isTaken(node) ? [''] : []) },
  });
  return {
    nodes,
    pods: createInformer<CheckedObject<Pod>>(target, resources.pods, {
      onFailure,
      transform: readPod,
      indexers: { node: (pod) => [nodeNameOf(pod)] },
    }),
    budgets: createInformer<CheckedObject<PodDisruptionBudget>>(
      target,
      resources.podDisruptionBudgets,
      {
        onFailure,
        transform: (raw) => readObject('PodDisruptionBudget', raw),
      },
    ),
    ...createOptionalCaches(target, { serving: nodes.synced, clock, onFailure, onRefused }),
  };
}

export const nodesOfPool = (
  { nodes }: ClusterCaches,
  pool: string,
): readonly CheckedObject<Node>[] => nodes.byIndex('pool', pool);

export const takenNodes = ({ nodes }: ClusterCaches): readonly CheckedObject<Node>[] =>
  nodes.byIndex('taken', '');

export const podsOn = ({ pods }: ClusterCaches, node: string): readonly CheckedObject<Pod>[] =>
  pods.byIndex('node', node);

export const valuesOf = <T>(objects: readonly CheckedObject<T>[]): readonly T[] =>
  objects.map(({ value }) => value).filter((value) => value !== undefined);

/** Queues a pool, at once or after some milliseconds. */
export type Enqueue = (pool: string, milliseconds?: number) => void;

/**
 * Pods and budgets change all the time. Planning after each change would keep the watches of a
 * large cluster from being read.
 */
const gatherMilliseconds = 500;

interface Following<T> {
  readonly poolsOf: (object: T) => readonly string[];
  /** Default: every change matters. */
  readonly matters?: (before: T, after: T) => boolean;
  /** In milliseconds. Default: 0. */
  readonly delayOf?: (object: T) => number;
}

/** Enqueues the pools that a changed object belongs to, or has just left. */
export function follow<T extends KubeObject>(
  cache: Informer<T>,
  enqueue: Enqueue,
  { poolsOf, matters, delayOf }: Following<T>,
): void {
  const add = (object: T, pools = poolsOf(object)): void =>
    pools.forEach((pool) => enqueue(pool, delayOf?.(object)));
  cache.onChange({
    added: (object) => add(object),
    deleted: (object) => add(object),
    updated(object, before) {
      const pools = [...new Set([...poolsOf(before), ...poolsOf(object)])];
      if (pools.length > 0 && (matters?.(before, object) ?? true)) add(object, pools);
    },
  });
}

export function followCluster(
  { nodes, pods, budgets, slices }: ClusterCaches,
  driver: LoopDriver,
  enqueue: Enqueue,
): void {
  follow(nodes, enqueue, {
    poolsOf: (node) => driver.poolsOfNode(node),
    matters: hasRelevantChange,
  });
  // A drain goes on as soon as a pod has left.
  const delayOf = (pod: CheckedObject<Pod>): number =>
    nodes.get(nodeNameOf(pod))?.value?.spec?.unschedulable ? 0 : gatherMilliseconds;
  follow(pods, enqueue, {
    poolsOf: (pod) => driver.poolsOfPod(pod),
    matters: hasPodChanged,
    delayOf,
  });
  follow(budgets, enqueue, {
    poolsOf: (budget) => driver.poolsOfBudget(budget),
    delayOf: () => gatherMilliseconds,
  });
  const poolsOn = (node: CheckedObject<Node> | undefined): readonly string[] =>
    node === undefined ? [] : driver.poolsOfNode(node);
  follow(slices, enqueue, {
    poolsOf: ({ spec }) => poolsOn(nodes.get(spec?.nodeName ?? '')),
    delayOf: () => gatherMilliseconds,
  });
}

/**
 * A watch that has not failed for this long is open. The first bookmark would show that only after
 * a minute.
 */
const settledMilliseconds = 2000;

/**
 * Returns a function that gives the informer's last failure while its watch cannot be reopened. One
 * broken watch is routine. Call the function after each failure too, so that it can tell when the
 * next attempt has begun.
 */
export function createWatchCheck(informer: Pick<Informer<KubeObject>, 'health'>): () => unknown {
  let last = { failures: 0, watches: 0, since: Infinity };
  return () => {
    const { consecutiveFailures, lastFailure, totals } = informer.health();
    const { failures, watches } = totals;
    if (failures !== last.failures) {
      last = { failures, watches, since: Infinity };
    } else if (watches > last.watches) {
      last = { failures, watches, since: Math.min(last.since, performance.now()) };
    }
    return consecutiveFailures > 1 && performance.now() - last.since < settledMilliseconds
      ? lastFailure
      : undefined;
  };
}
