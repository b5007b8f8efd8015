import type { InPlacePool, Pod } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import {
  conductorLease,
  type ConductorSnapshot,
  type Leader,
  type NamedPool,
  type NodePool,
  nodePools,
  type PodQuestion,
  type PoolObjects,
  poolSnapshots,
} from '@gardener-inplace/state-machine';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';

export const shootInfoName = { namespace: 'kube-system', name: 'shoot-info' } as const;

/** The versions in the config of a pool's agents. That of the operating system comes without its name. */
export type ConfiguredVersions = Readonly<Record<'kubelet' | 'os', string | undefined>>;

/** Everything that was read from a cluster or from files. */
export interface ClusterObjects extends PoolObjects {
  readonly inPlacePools?: readonly InPlacePool[];
  /** The user may not list InPlacePools, or the cluster does not have the kind. */
  readonly areInPlacePoolsHidden?: boolean;
  /** Read only if an InPlacePool names a Kubernetes version. */
  readonly serverVersion?: string | undefined;
  readonly leases?: readonly NonNullable<ConductorSnapshot['lease']>[];
  /** The user may not read some of the conductors' Leases. */
  readonly areLeasesHidden?: boolean;
  /** Why objects may be missing from files, such as "subfolders were skipped". */
  readonly gaps?: readonly string[];
  /** The `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  /** By pool. */
  readonly configuredVersions?: ReadonlyMap<string, ConfiguredVersions>;
  /** The desired replicas of workloads that a rollout waits for, by UID. */
  readonly replicas?: Readonly<Record<string, number>>;
}

/** Which pods a command reads from a cluster: all, none, or those that its question needs. */
export type NeededPods = 'all' | 'none' | Omit<PodQuestion, 'now'>;

export const hasClaims = (pods: readonly Pod[]): boolean =>
  pods.some(({ spec }) => spec?.volumes?.some((volume) => volume.persistentVolumeClaim));

/** What a conductor of the pool reads besides nodes, pods and budgets. */
export function conductorFacts(
  { leases = [], shootInfo, replicas }: ClusterObjects,
  pool: string,
): Pick<ConductorSnapshot, 'lease' | 'shootInfo' | 'replicas'> {
  const { namespace, name } = conductorLease(pool);
  return { lease: leases.find(({ metadata }) => metadata?.namespace === namespace && metadata.name === name), shootInfo, replicas };
}

/** An InPlacePool under its name. */
export interface PlainPool {
  readonly name: string;
  readonly pool: InPlacePool;
}

/** The pools that a user can see. At most one of the first two lists has entries. */
export interface LoadedPools {
  /** In-place pools, with their machines. */
  readonly pools: readonly NamedPool[];
  /** Pools read from their nodes alone, when no MachineDeployment is visible. */
  readonly nodePools: readonly NodePool[];
  /** Sorted by name. */
  readonly plainPools: readonly PlainPool[];
  readonly objects: ClusterObjects;
  /** Which controller runs in each namespace, as far as its Leases show. */
  readonly leaders?: ReadonlyMap<string, Leader | undefined>;
}

export function poolsIn(objects: ClusterObjects): LoadedPools {
  const plainPools = (objects.inPlacePools ?? []).map((pool) => ({ name: nameOf(pool), pool })).sort((a, b) => (a.name < b.name ? -1 : 1));
  return objects.deployments.length === 0
    ? { pools: [], nodePools: nodePools(objects), plainPools, objects }
    : { pools: poolSnapshots(objects), nodePools: [], plainPools, objects };
}

/** The pools of every kind, in the order of reports and forecasts. */
export const allPools = ({ pools, nodePools, plainPools }: LoadedPools) => [...pools, ...nodePools, ...plainPools];

/** Keeps only the named pool, if a name is given. */
export function narrowPools(loaded: LoadedPools, name: string | undefined): LoadedPools {
  const kept = new Set(onlyPool(allPools(loaded), name));
  const among = <Pool extends NamedPool | NodePool | PlainPool>(pools: readonly Pool[]) => pools.filter((pool) => kept.has(pool));
  return { ...loaded, pools: among(loaded.pools), nodePools: among(loaded.nodePools), plainPools: among(loaded.plainPools) };
}

/** The same for one list of pools. */
export function onlyPool<Pool extends { readonly name: string }>(pools: readonly Pool[], name: string | undefined): readonly Pool[] {
  if (name === undefined) return pools;
  const found = pools.filter((pool) => pool.name === name);
  if (found.length > 0) return found;
  throw new Problem('POOL_UNKNOWN', {
    where: `pool ${name}`,
    detail: 'no in-place pool has this name',
    help: suggesting(
      name,
      pools.map((pool) => pool.name),
      knownPools(pools),
    ),
  });
}

/** Help for a name that was not found. */
export function knownPools(pools: readonly { readonly name: string }[]): string {
  const names = pools.map(({ name }) => name);
  return names.length === 0
    ? 'no in-place pools were found; check the namespace (-n) and the context (--context)'
    : `available pools: ${listed(names, 20)}`;
}
