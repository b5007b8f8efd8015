import type { Informer, KubeObject, WorkQueue } from '@gardener-inplace/kube-runtime';
import { hasRelevantChange } from '@gardener-inplace/state-machine';
import { hasPodChanged } from './cached-objects.js';
import { type Caches, index, poolNamesOf } from './caches.js';
import { isOrphaned } from './snapshot.js';

/** Budgets change with every pod that starts or stops, so their changes are gathered for this long. */
const budgetDelayMilliseconds = 500;

const ownersOf = ({ metadata }: KubeObject): readonly string[] => (metadata?.ownerReferences ?? []).map(({ uid }) => uid);

/**
 * Enqueues the pools that a changed object may affect.
 *
 * @param activePools the pools that are being reconciled or wait for something. Only they can be affected by a disruption budget.
 */
export function enqueueOnChange(caches: Caches, queue: WorkQueue, activePools: ReadonlySet<string>): void {
  const poolsOfSet = (set: KubeObject): readonly string[] =>
    ownersOf(set)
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

  follow(caches.deployments, ({ poolKey }) => [poolKey]);
  follow(caches.machineSets, poolsOfSet);
  follow(caches.machines, poolsOfMachine);
  follow(caches.nodes, ({ metadata }) => poolsOfNode(metadata.name), hasRelevantChange);
  follow(caches.pods, ({ value }) => poolsOfNode(value?.spec?.nodeName), hasPodChanged);
  // Finding the pools of a budget's pods would mean matching every pod of its namespace on every change.
  const onBudget = (): void => activePools.forEach((key) => queue.addAfter(key, budgetDelayMilliseconds));
  caches.budgets.onChange({ added: onBudget, updated: onBudget, deleted: onBudget });
}
