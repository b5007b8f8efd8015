// Defines what a command has read from a cluster or from files, and which pods it asks for.
import type { InPlacePool, Pod } from '@gardener-inplace/api';
import type { Leader } from '@gardener-inplace/node-state';
import type { ConductorSnapshot, PoolObjects, PoolPolicy } from '@gardener-inplace/rollout';
import type { PodQuestion } from '@gardener-inplace/rollout/internal';
import type { Pool } from './pool.js';

/** Everything that was read from a cluster or from files. */
export interface ClusterObjects extends PoolObjects {
  readonly inPlacePools?: readonly InPlacePool[];
  /** The user may not list InPlacePools, or the cluster does not have the kind. */
  readonly areInPlacePoolsHidden?: boolean;
  /** Read only if an InPlacePool names a Kubernetes version. */
  readonly serverVersion?: string | undefined;
  /** The Leases of conductors, and of pools under `runNodeRollout`. */
  readonly leases?: readonly Lease[];
  /** The user may not read some of the conductors' Leases. */
  readonly areLeasesHidden?: boolean;
  /** Why objects may be missing from files, such as "subfolders were skipped". */
  readonly gaps?: readonly string[];
  /** The kinds of workload, such as Deployment, that were in the files and were left out. */
  readonly workloadKinds?: readonly string[];
  /** The `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  /** Which controller runs in each namespace, as far as its Leases show. */
  readonly leaders?: ReadonlyMap<string, Leader | undefined>;
  /** The Lease of the InPlacePool controller. Undefined if it is held, or cannot be read. */
  readonly lapsedController?: LapsedLease | undefined;
  /** The versions by name of pool. */
  readonly configuredVersions?: ReadonlyMap<string, ConfiguredVersions>;
  /** Read only while a rollout is running. */
  readonly resourceSlices?: readonly object[] | undefined;
  /**
   * Set if not all pods were read: the entries of `workloadNamespaces` that are known to match no
   * pod.
   */
  readonly emptyNamespaces?: readonly string[];
  /** The desired replicas of workloads that a rollout waits for, by UID. */
  readonly replicas?: Readonly<Record<string, number>>;
}

/** The pools that a user can see, in the order of reports and forecasts. */
export interface LoadedPools {
  readonly pools: readonly Pool[];
  readonly objects: ClusterObjects;
  /** Why objects that may describe a pool were left out. */
  readonly unreadable: readonly string[];
}

export type MachineObjects = Pick<PoolObjects, 'deployments' | 'machineSets' | 'machines'>;

/** The versions in the configuration of a pool's agents. `os` lacks the name of the system. */
export type ConfiguredVersions = Readonly<Record<'kubelet' | 'os', string | undefined>>;

export type Lease = NonNullable<ConductorSnapshot['lease']>;

/** A Lease that a running program would have renewed. */
export interface LapsedLease {
  readonly namespace: string;
  readonly name: string;
  /** The time of its last renewal, in RFC 3339. */
  readonly since: string;
}

/** Which pods a command reads from a cluster: all, none, or those that its question needs. */
export type NeededPods = 'all' | 'none' | Question;

interface Question extends Omit<PodQuestion, 'now'> {
  /**
   * The user's policy, for a command that shows the warnings of pools. Without it,
   * `workloadNamespaces` is not checked.
   */
  readonly policy?: PoolPolicy;
}

export const shootInfoName = { namespace: 'kube-system', name: 'shoot-info' } as const;

/**
 * Whether any pod runs on one of the nodes. Pods from manifests do not, because they have no
 * `spec.nodeName`, and neither do those of another cluster.
 */
export function hasPlacedPods({ nodes, pods = [] }: Pick<PoolObjects, 'nodes' | 'pods'>): boolean {
  const nodeNames = new Set(nodes.flatMap(({ metadata }) => metadata?.name ?? []));
  return pods.some(({ spec }) => nodeNames.has(spec?.nodeName ?? ''));
}

/** Whether any of the pods has a PersistentVolumeClaim. */
export const hasVolumeClaims = (pods: readonly Pod[]): boolean =>
  pods.some(({ spec }) => spec?.volumes?.some((volume) => volume.persistentVolumeClaim));
