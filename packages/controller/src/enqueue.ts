import type { Pod } from '@gardener-inplace/api';
import type { Informer, KubeObject, WorkQueue } from '@gardener-inplace/kube-runtime';
import { type CheckedObject, hasRelevantChange } from '@gardener-inplace/state-machine';
import { hasPodChanged } from './cached-objects.js';
import { type Caches, hasController, index, orphanedSetsKey, poolNamesOf } from './caches.js';
import { isOrphaned, isOrphanedSet } from './snapshot.js';

/** Pods and budgets change all the time. Planning after each change would keep the watches of a large cluster from being read. */
const gatherMilliseconds = 500;

const ownersOf = ({ metadata }: KubeObject): readonly string[] => (metadata?.ownerReferences ?? []).map(({ uid }) => uid);

/**
 * Enqueues the pools that a changed object may affect.
 *
 * @param activePools the pools that are being reconciled or wait for something. Only they can be affected by a disruption budget.
 */
export function enqueueOnChange(caches: Caches, queue: WorkQueue, activePools: ReadonlySet<string>): void {
  const poolsOfSet = (set: KubeObject): readonly string[] =>
    isOrphanedSet(caches, set)
      ? [orphanedSetsKey]
      : ownersOf(set)
          .flatMap((uid) => caches.deployments.byIndex(index.uid, uid))
          .map(({ poolKey }) => poolKey);
  const poolsOfMachine = (machine: KubeObject): readonly string[] =>
    ownersOf(machine)
      .flatMap((uid) => caches.machineSets.byIndex(index.uid, uid))
      .flatMap(poolsOfSet);
  const poolsOfNode = (name = ''): readonly string[] =>
    isOrphaned(caches, name)
      ? poolNamesOf(caches.nodes.get(name))
          .flatMap((pool) => caches.deployments.byIndex(index.poolName, pool))
          .map(({ poolKey }) => poolKey)
      : caches.machines.byIndex(index.node, name).flatMap(poolsOfMachine);
  const follow = <T extends KubeObject>(
    cache: Informer<T>,
    poolsOf: (object: T) => readonly string[],
    matters?: (before: T, after: T) => boolean,
  ): void => {
    const add = (object: T): void => poolsOf(object).forEach((key) => queue.add(key));
    cache.onChange({ added: add, deleted: add, updated: (object, before) => (matters?.(before, object) ?? true) && add(object) });
  };

  // Any pool may adopt an object without an owner.
  const adopters = (object: CheckedObject<unknown>): readonly string[] =>
    hasController(object) ? [] : caches.deployments.list().map(({ poolKey }) => poolKey);

  follow(caches.deployments, ({ poolKey, metadata }) => [
    poolKey,
    ...caches.machineSets.byIndex(index.owner, metadata.uid ?? '').flatMap(poolsOfSet),
  ]);
  follow(caches.machineSets, (set) => [...poolsOfSet(set), ...adopters(set)]);
  follow(caches.machines, (machine) => [...poolsOfMachine(machine), ...adopters(machine)]);
  follow(caches.nodes, ({ metadata }) => poolsOfNode(metadata.name), hasRelevantChange);
  const onPod = ({ value }: CheckedObject<Pod>): void => {
    const name = value?.spec?.nodeName ?? '';
    // A drain goes on as soon as a pod has left.
    const isCordoned = caches.nodes.get(name)?.value?.spec?.unschedulable === true;
    for (const key of poolsOfNode(name)) {
      if (isCordoned) queue.add(key);
      else queue.addAfter(key, gatherMilliseconds);
    }
  };
  caches.pods.onChange({ added: onPod, deleted: onPod, updated: (pod, before) => hasPodChanged(before, pod) && onPod(pod) });
  // Finding the pools of a budget's pods would mean matching every pod of its namespace on every change.
  const onBudget = (): void => activePools.forEach((key) => queue.addAfter(key, gatherMilliseconds));
  caches.budgets.onChange({ added: onBudget, updated: onBudget, deleted: onBudget });
}
