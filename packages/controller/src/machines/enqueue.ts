// Maps a changed MachineDeployment, MachineSet, Machine or Node to the keys of the pools that have
// to be reconciled.
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { type Enqueue, enqueueOnChange, poolNamesOf } from '../loop/cluster-caches.js';
import {
  type Caches,
  hasController,
  hasMachine,
  index,
  isOrphanedSet,
  orphanedSetsKey,
  ownedBy,
  ownerUidsOf,
} from './caches.js';

/** Enqueues the pools that a changed deployment, set or machine may affect. */
export function followMachines(caches: Caches, enqueue: Enqueue): void {
  enqueueOnChange(caches.deployments, enqueue, {
    // The sets of a deployment that is gone may now be orphaned.
    poolsOf: (deployment) => [
      deployment.poolKey,
      ...ownedBy(caches.machineSets, deployment).flatMap((set) => poolsOfSet(caches, set)),
    ],
  });
  enqueueOnChange(caches.machineSets, enqueue, {
    poolsOf: (set) => [...poolsOfSet(caches, set), ...poolsThatMayAdopt(caches, set)],
  });
  enqueueOnChange(caches.machines, enqueue, {
    poolsOf: (machine) => [
      ...poolsOfMachine(caches, machine),
      ...poolsThatMayAdopt(caches, machine),
    ],
  });
}

/** Finds the pool of a node's Machine. If the node has no Machine, its label names the pool. */
export function poolsOfNode(caches: Caches, name: string): readonly string[] {
  if (hasMachine(caches, name)) {
    return caches.machines
      .byIndex(index.node, name)
      .flatMap((machine) => poolsOfMachine(caches, machine));
  }
  return poolNamesOf(caches.nodes.get(name))
    .flatMap((poolName) => caches.deployments.byIndex(index.poolName, poolName))
    .map(({ poolKey }) => poolKey);
}

function poolsOfMachine(caches: Caches, machine: KubeObject): readonly string[] {
  return ownerUidsOf(machine)
    .flatMap((uid) => caches.machineSets.byIndex(index.uid, uid))
    .flatMap((set) => poolsOfSet(caches, set));
}

function poolsOfSet(caches: Caches, set: KubeObject): readonly string[] {
  if (isOrphanedSet(caches, set)) return [orphanedSetsKey];
  return ownerUidsOf(set)
    .flatMap((uid) => caches.deployments.byIndex(index.uid, uid))
    .map(({ poolKey }) => poolKey);
}

/** Lists every pool for an object without a controller, because any of them may adopt it. */
function poolsThatMayAdopt(caches: Caches, object: CheckedObject<unknown>): readonly string[] {
  if (hasController(object)) return [];
  return caches.deployments.list().map(({ poolKey }) => poolKey);
}
