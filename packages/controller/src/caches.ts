import {
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { createInformer, type Informer, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import { type CheckedObject, poolNameOf, readObject } from '@gardener-inplace/state-machine';
import { createPodReader, readNode } from './cached-objects.js';
import { type CachedVolume, createVolumeCache } from './volume-cache.js';

/** An unreadable deployment must still be found in its pool, where it stops all decisions. */
export interface CachedDeployment extends CheckedObject<MachineDeployment> {
  readonly poolName: string;
  readonly poolKey: string;
  readonly isInPlace: boolean;
  /** Updated in place, or being deleted: a deletion is the same under every strategy. */
  readonly isManaged: boolean;
}

/** Everything the controller reads, checked once on arrival. Nothing is decided before all of it has synced. */
export interface Caches {
  readonly deployments: Informer<CachedDeployment>;
  readonly machineSets: Informer<CheckedObject<MachineSet>>;
  readonly machines: Informer<CheckedObject<Machine>>;
  readonly nodes: Informer<CheckedObject<Node>>;
  readonly pods: Informer<CheckedObject<Pod>>;
  readonly budgets: Informer<CheckedObject<PodDisruptionBudget>>;
  readonly volumes: Informer<CachedVolume>;
}

export const index = {
  owner: 'owner',
  uid: 'uid',
  node: 'node',
  pool: 'pool',
  poolName: 'poolName',
  claimed: 'claimed',
} as const;

/** The key in the owner index of objects that have no controller. */
export const unowned = '';

export const hasController = ({ metadata }: CheckedObject<unknown>): boolean =>
  metadata.ownerReferences?.some(({ controller }) => controller) === true;

const byOwner = (object: CheckedObject<unknown>): readonly string[] => [
  ...(object.metadata.ownerReferences ?? []).map(({ uid }) => uid),
  ...(hasController(object) ? [] : [unowned]),
];
const byUid = (object: KubeObject): readonly string[] => (object.metadata?.uid === undefined ? [] : [object.metadata.uid]);

/** The pool that a node's label names, as a list of one or none. */
export const poolNamesOf = (node: KubeObject | undefined): readonly string[] => {
  const name = node?.metadata?.labels?.[marks.pool];
  return name === undefined ? [] : [name];
};

/** Indexes all claimed nodes under one key. */
const claimedOf = ({ metadata }: KubeObject): readonly string[] =>
  metadata?.annotations?.[marks.target] === undefined ? [] : [index.claimed];

/** Key of a pool in the work queue. */
export const poolKey = (deployment: MachineDeployment): string => `${deployment.metadata?.namespace ?? ''}/${poolNameOf(deployment)}`;

/** Key in the work queue of the deleted sets whose deployment is gone. No pool can have it. */
export const orphanedSetsKey = 'orphaned MachineSets';

export interface CacheOptions {
  /** Holds MachineDeployments, MachineSets and Machines. */
  readonly control: KubeClient;
  /** Holds Nodes, Pods and PodDisruptionBudgets. */
  readonly target: KubeClient;
  /** Namespace of the machines. Default: all. */
  readonly namespace?: string | undefined;
  /** If given, pods keep the fields from which their required features are inferred. */
  readonly schedulerVersion?: string | undefined;
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Called once if PersistentVolumes may not be read. The other caches work without them. */
  readonly onVolumesRefused?: ((error: unknown) => void) | undefined;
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

/** Creates the caches; `start` fills them. */
export function createCaches({ control, target, namespace, schedulerVersion, onFailure, onVolumesRefused }: CacheOptions): Caches {
  const inControl = { namespace, onFailure };
  // An informer has one type for what arrives and what it stores: `transform` receives the raw object.
  return {
    deployments: createInformer<CachedDeployment>(control, resources.machineDeployments, {
      ...inControl,
      transform: (raw: KubeObject) => readDeployment(raw as MachineDeployment),
      indexers: {
        [index.uid]: byUid,
        [index.pool]: (deployment) => [deployment.poolKey],
        [index.poolName]: (deployment) => [deployment.poolName],
      },
    }),
    machineSets: createInformer<CheckedObject<MachineSet>>(control, resources.machineSets, {
      ...inControl,
      transform: (raw) => readObject('MachineSet', raw),
      indexers: { [index.uid]: byUid, [index.owner]: byOwner },
    }),
    machines: createInformer<CheckedObject<Machine>>(control, resources.machines, {
      ...inControl,
      transform: (raw) => readObject('Machine', raw),
      indexers: { [index.owner]: byOwner, [index.node]: ({ metadata }) => [metadata.labels?.[marks.machineNode] ?? ''] },
    }),
    nodes: createInformer<CheckedObject<Node>>(target, resources.nodes, {
      onFailure,
      transform: readNode,
      indexers: { [index.poolName]: poolNamesOf, [index.claimed]: claimedOf },
    }),
    pods: createInformer<CheckedObject<Pod>>(target, resources.pods, {
      onFailure,
      transform: createPodReader(schedulerVersion),
      indexers: { [index.node]: ({ value }) => [value?.spec?.nodeName ?? ''] },
    }),
    budgets: createInformer<CheckedObject<PodDisruptionBudget>>(target, resources.podDisruptionBudgets, {
      onFailure,
      transform: (raw) => readObject('PodDisruptionBudget', raw),
    }),
    volumes: createVolumeCache(target, { onFailure, onVolumesRefused }),
  };
}

export const informersOf = (caches: Caches): readonly Informer<never>[] => Object.values(caches) as unknown as readonly Informer<never>[];
