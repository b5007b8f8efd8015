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
import { poolNameOf } from '@gardener-inplace/rollout/machines';
import { readObject } from '@gardener-inplace/rollout/reading';
import type { ClusterCaches } from '../loop/cluster-caches.js';
import type { Loop } from '../loop/loop.js';

/** An unreadable deployment must still be found in its pool, where it stops all decisions. */
interface CachedDeployment extends CheckedObject<MachineDeployment> {
  readonly poolName: string;
  readonly poolKey: string;
  readonly isInPlace: boolean;
  /** Updated in place, or being deleted: a deletion is the same under every strategy. */
  readonly isManaged: boolean;
}

/** The loop's caches, and the Machine objects of one namespace. */
export interface Caches extends ClusterCaches {
  readonly deployments: Informer<CachedDeployment>;
  readonly machineSets: Informer<CheckedObject<MachineSet>>;
  readonly machines: Informer<CheckedObject<Machine>>;
}

export const index = {
  owner: 'owner',
  uid: 'uid',
  node: 'node',
  pool: 'pool',
  poolName: 'poolName',
} as const;

/** The key in the owner index of objects that have no controller. */
export const unowned = '';

export const hasController = ({ metadata }: CheckedObject<unknown>): boolean =>
  metadata.ownerReferences?.some(({ controller }) => controller) === true;

const byOwner = (object: CheckedObject<unknown>): readonly string[] => [
  ...(object.metadata.ownerReferences ?? []).map(({ uid }) => uid),
  ...(hasController(object) ? [] : [unowned]),
];
const byUid = (object: KubeObject): readonly string[] =>
  object.metadata?.uid === undefined ? [] : [object.metadata.uid];

/** Key of a pool in the work queue. */
export const poolKey = (deployment: MachineDeployment): string =>
  `${deployment.metadata?.namespace ?? ''}/${poolNameOf(deployment)}`;

/** Key in the work queue of the deleted sets whose deployment is gone. No pool can have it. */
export const orphanedSetsKey = 'orphaned MachineSets';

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

/** Adds the caches of the Machine objects to the loop. */
export function createCaches(loop: Loop, control: KubeClient, namespace: string): Caches {
  const cache = <T extends KubeObject>(
    name: string,
    resource: Resource,
    options: InformerOptions<T>,
  ): Informer<T> =>
    loop.addCache(
      name,
      resource.plural,
      createInformer(control, resource, { ...options, namespace, onFailure: loop.onWatchFailure }),
    );
  return {
    ...loop.caches,
    deployments: cache<CachedDeployment>('deployments', resources.machineDeployments, {
      transform: (raw: KubeObject) => readDeployment(raw as MachineDeployment),
      indexers: {
        [index.uid]: byUid,
        [index.pool]: (deployment) => [deployment.poolKey],
        [index.poolName]: (deployment) => [deployment.poolName],
      },
    }),
    machineSets: cache<CheckedObject<MachineSet>>('machineSets', resources.machineSets, {
      transform: (raw) => readObject('MachineSet', raw),
      indexers: { [index.uid]: byUid, [index.owner]: byOwner },
    }),
    machines: cache<CheckedObject<Machine>>('machines', resources.machines, {
      transform: (raw) => readObject('Machine', raw),
      indexers: {
        [index.owner]: byOwner,
        [index.node]: ({ metadata }) => [metadata.labels?.[marks.machineNode] ?? ''],
      },
    }),
  };
}
