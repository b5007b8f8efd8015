import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { type Enqueue, follow, poolNamesOf } from '../loop/cluster-caches.js';
import { type Caches, hasController, index, orphanedSetsKey } from './caches.js';
import { isOrphaned, isOrphanedSet } from './snapshot.js';

const ownersOf = ({ metadata }: KubeObject): readonly string[] =>
  (metadata?.ownerReferences ?? []).map(({ uid }) => uid);

const poolsOfSet = (caches: Caches, set: KubeObject): readonly string[] =>
  isOrphanedSet(caches, set)
    ? [orphanedSetsKey]
    : ownersOf(set)
        .flatMap((uid) => caches.deployments.byIndex(index.uid, uid))
        .map(({ poolKey }) => poolKey);

const poolsOfMachine = (caches: Caches, machine: KubeObject): readonly string[] =>
  ownersOf(machine)
    .flatMap((uid) => caches.machineSets.byIndex(index.uid, uid))
    .flatMap((set) => poolsOfSet(caches, set));

/** A node belongs to the pool of its Machine. Without one, its label counts. */
export const poolsOfNode = (caches: Caches, name: string): readonly string[] =>
  isOrphaned(caches, name)
    ? poolNamesOf(caches.nodes.get(name))
        .flatMap((pool) => caches.deployments.byIndex(index.poolName, pool))
        .map(({ poolKey }) => poolKey)
    : caches.machines
        .byIndex(index.node, name)
        .flatMap((machine) => poolsOfMachine(caches, machine));

/** Enqueues the pools that a changed deployment, set or machine may affect. */
export function followMachines(caches: Caches, enqueue: Enqueue): void {
  // Any pool may adopt an object without an owner.
  const adopters = (object: CheckedObject<unknown>): readonly string[] =>
    hasController(object) ? [] : caches.deployments.list().map(({ poolKey }) => poolKey);
  follow(caches.deployments, enqueue, {
    poolsOf: ({ poolKey, metadata }) => [
      poolKey,
      ...caches.machineSets
        .byIndex(index.owner, metadata.uid ?? '')
        .flatMap((set) => poolsOfSet(caches, set)),
    ],
  });
  follow(caches.machineSets, enqueue, {
    poolsOf: (set) => [...poolsOfSet(caches, set), ...adopters(set)],
  });
  follow(caches.machines, enqueue, {
    poolsOf: (machine) => [...poolsOfMachine(caches, machine), ...adopters(machine)],
  });
}
