// The caches of MachineDeployments, MachineSets and Machines, and lookups in their indexes.
import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  resources,
} from '@gardener-inplace/api';
import {
  createInformer,
  type Informer,
  type InformerOptions,
  type KubeClient,
  type KubeObject,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { poolNameOf } from '@gardener-inplace/rollout/internal';
import { readObject } from '@gardener-inplace/rollout/reading';
import type { ClusterCaches } from '../loop/cluster-caches.js';
import type { Loop } from '../loop/loop.js';

/**
 * A deployment with the facts that the indexes need. They are there even if the deployment is
 * unreadable, so that its pool still finds it and makes no decisions.
 */
export interface CachedDeployment extends CheckedObject<MachineDeployment> {
  readonly poolName: string;
  readonly poolKey: string;
  readonly isInPlace: boolean;
  /** True if it is updated in place or being deleted. A deletion is the same for every strategy. */
  readonly isManaged: boolean;
}

/** The loop's caches, and the Machine objects of one namespace. */
export interface Caches extends ClusterCaches {
  readonly deployments: Informer<CachedDeployment>;
  readonly machineSets: Informer<CheckedObject<MachineSet>>;
  readonly machines: Informer<CheckedObject<Machine>>;
}

/** The names of the caches' indexes. */
export const index = {
  /** Finds sets and machines by the UID of an owner, or by `unowned`. */
  owner: 'owner',
  /** Finds a deployment or set by its UID. */
  uid: 'uid',
  /** Finds machines by the name of their node. */
  node: 'node',
  /** Finds deployments by their `poolKey`. */
  pool: 'pool',
  /** Finds deployments by the name of their pool, as a node's label has it. */
  poolName: 'poolName',
} as const;

/** The key in the owner index of objects that have no controller. */
export const unowned = '';

/** The work queue's key for deleted sets whose deployment is gone. No pool can have this key. */
export const orphanedSetsKey = 'orphaned MachineSets';

/** Adds the caches of the Machine objects to the loop. */
export function createCaches(loop: Loop, control: KubeClient, namespace: string): Caches {
  function addCache<T extends KubeObject>(
    name: string,
    resource: Resource,
    options: InformerOptions<T>,
  ): Informer<T> {
    const informer = createInformer(control, resource, {
      ...options,
      namespace,
      onFailure: loop.onWatchFailure,
      onHandlerError: loop.onHandlerError,
    });
    return loop.addCache(name, resource.plural, informer);
  }

  return {
    ...loop.caches,
    deployments: addCache<CachedDeployment>('deployments', resources.machineDeployments, {
      transform: (raw: KubeObject) => readDeployment(raw as MachineDeployment),
      indexers: {
        [index.uid]: uidKeys,
        [index.pool]: (deployment) => [deployment.poolKey],
        [index.poolName]: (deployment) => [deployment.poolName],
      },
    }),
    machineSets: addCache<CheckedObject<MachineSet>>('machineSets', resources.machineSets, {
      transform: (raw) => readObject('MachineSet', raw),
      indexers: { [index.uid]: uidKeys, [index.owner]: ownerKeys },
    }),
    machines: addCache<CheckedObject<Machine>>('machines', resources.machines, {
      transform: (raw) => readObject('Machine', raw),
      indexers: {
        [index.owner]: ownerKeys,
        [index.node]: (machine) => [nodeNameOfMachine(machine)],
      },
    }),
  };
}

/** Key of a pool in the work queue. */
const poolKey = (deployment: MachineDeployment): string =>
  `${deployment.metadata?.namespace ?? ''}/${poolNameOf(deployment)}`;

export const poolNameInKey = (key: string): string => key.slice(key.indexOf('/') + 1);

export function hasController({ metadata }: CheckedObject<unknown>): boolean {
  return metadata.ownerReferences?.some(({ controller }) => controller) === true;
}

export function ownerUidsOf({ metadata }: KubeObject): readonly string[] {
  return (metadata?.ownerReferences ?? []).map(({ uid }) => uid);
}

/** Reads the name of a machine's node. Empty if it has none. */
export function nodeNameOfMachine({ metadata }: CheckedObject<Machine>): string {
  return metadata.labels?.[marks.machineNode] ?? '';
}

/** Finds the sets of a deployment, or the machines of a set. */
export function ownedBy<T extends KubeObject>(
  cache: Informer<T>,
  owner: CheckedObject<unknown>,
): readonly T[] {
  return cache.byIndex(index.owner, owner.metadata.uid ?? '');
}

export function hasMachine(caches: Caches, nodeName: string): boolean {
  return caches.machines.byIndex(index.node, nodeName).length > 0;
}

/**
 * Whether a set is being deleted and its deployment is gone. It belongs to no pool, so its
 * finalizer would keep it and its machines forever.
 */
export function isOrphanedSet(caches: Caches, set: KubeObject): boolean {
  if (set.metadata?.deletionTimestamp === undefined) return false;
  return ownerUidsOf(set).every((uid) => caches.deployments.byIndex(index.uid, uid).length === 0);
}

function readDeployment(deployment: MachineDeployment): CachedDeployment {
  const isInPlace = deployment.spec?.strategy?.type === 'InPlaceUpdate';
  return {
    ...readObject('MachineDeployment', deployment),
    poolName: poolNameOf(deployment),
    poolKey: poolKey(deployment),
    isInPlace,
    isManaged: isInPlace || deployment.metadata?.deletionTimestamp !== undefined,
  };
}

function ownerKeys(object: CheckedObject<unknown>): readonly string[] {
  const owners = ownerUidsOf(object);
  return hasController(object) ? owners : [...owners, unowned];
}

function uidKeys({ metadata }: KubeObject): readonly string[] {
  return metadata?.uid === undefined ? [] : [metadata.uid];
}
