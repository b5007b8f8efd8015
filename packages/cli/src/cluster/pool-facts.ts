import { marks, resources, type Secret } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  listAll,
  type ListOptions,
  readReplicas,
  readServerVersion,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { NamedPool } from '@gardener-inplace/rollout';
import { conductorLease } from '@gardener-inplace/rollout/conductor';
import { agentSecretOf, type leadersOf, needsChecksum } from '@gardener-inplace/rollout/machines';
import { awaitedWorkloads } from '@gardener-inplace/rollout/reading';
import {
  type ClusterObjects,
  conductorFacts,
  type LoadedPools,
  type NeededPods,
  shootInfoName,
} from '../pools/find-pool.js';
import { poolsIn, type PoolsByKind } from '../pools/kinds/kinds.js';
import type { LeasedSource } from '../pools/kinds/leased.js';
import type { Cluster } from './cluster.js';
import { readConfiguredVersions } from './configured-versions.js';
import { readControllerLease, readLeaders, readUpdatesLease } from './programs.js';
import { ifVisible } from './visible.js';

/** The Leases of the pools' conductors, as far as the user may read them. */
export async function readConductorLeases(
  { target, options }: Cluster,
  pools: readonly { readonly name: string }[],
): Promise<Required<Pick<ClusterObjects, 'leases' | 'areLeasesHidden'>>> {
  let areLeasesHidden = false;
  const noteRefusal = (error: unknown): never => {
    areLeasesHidden ||= isKubeError(error) && error.code === 403;
    throw error;
  };
  const read = (name: string) =>
    ifVisible(target.get(resources.leases, conductorLease(name), options).catch(noteRefusal));
  const leases = await Promise.all([...new Set(pools.map(({ name }) => name))].map(read));
  return { leases: leases.filter((lease) => lease !== undefined), areLeasesHidden };
}

/**
 * The Leases of pools under `runNodeRollout`. A user who may not list those of all namespaces may
 * still see the one of `-n`.
 */
export async function listPoolLeases(
  { target, namespace, options }: Cluster,
  list = async (client: KubeClient, resource: Resource, selection: ListOptions) =>
    (await listAll(client, resource, { ...options, ...selection })).items,
): Promise<readonly KubeObject[]> {
  const within = (where?: string) =>
    ifVisible(list(target, resources.leases, { namespace: where, labelSelector: marks.nodesPool }));
  return (await within()) ?? (namespace === undefined ? undefined : await within(namespace)) ?? [];
}

/**
 * Adds what not every user may read: leaders, the maintenance window, the agents' configuration and
 * the size of awaited workloads.
 */
export async function withFacts(
  cluster: Cluster,
  objects: ClusterObjects,
  kinds: PoolsByKind,
  needed: NeededPods,
): Promise<LoadedPools> {
  const { withMachines, nodesAlone, inPlace, leased } = kinds;
  const { target, options } = cluster;
  const namespaces = [
    ...new Set(objects.deployments.map(({ metadata }) => metadata?.namespace ?? '')),
  ];
  const leaders = new Map(
    await Promise.all(
      namespaces.map(async (each) => [each, await readLeaders(cluster, each)] as const),
    ),
  );
  const hasVersionRules =
    needed !== 'none' && inPlace.some((pool) => pool.spec.kubernetesVersion !== undefined);
  const isReported = needed !== 'none' && (needed === 'all' || needed.about !== 'drains');
  const withLapse = async (pool: LeasedSource) => ({
    ...pool,
    lapsed: await readUpdatesLease(cluster, pool),
  });
  const [led, configMap, serverVersion, lapsedController, judged] = await Promise.all([
    withLeaders(cluster, withMachines, leaders),
    ifVisible(
      target.get<KubeObject & { readonly data?: Record<string, string> }>(
        resources.configMaps,
        shootInfoName,
        options,
      ),
    ),
    hasVersionRules ? readServerVersion(target, options) : undefined,
    isReported && inPlace.length > 0 ? readControllerLease(cluster, objects) : undefined,
    isReported ? Promise.all(leased.map(withLapse)) : leased,
  ]);
  const shootInfo = configMap?.data && { shootInfo: configMap.data };
  const { nodes, pods = [] } = objects;
  const isAsked = poolsAskedAbout(needed, objects, kinds);
  const snapshots = [
    ...withMachines.filter(({ name }) => isAsked(name)).map(({ snapshot }) => snapshot),
    ...[...withMachines, ...nodesAlone]
      .filter(({ name }) => isAsked(name))
      .map(({ name }) => ({ lease: conductorFacts(objects, name).lease, pods })),
    ...inPlace
      .filter((pool) => isAsked(nameOf(pool)))
      .map((pool) => ({ record: pool.status?.record, pods })),
    ...leased.filter(({ name }) => isAsked(name)).map(({ record }) => ({ record, pods })),
  ];
  const replicas = await readReplicas(target, snapshots.flatMap(awaitedWorkloads), options);
  const facts = {
    ...shootInfo,
    replicas,
    serverVersion,
    lapsedController,
    leaders: new Map([...leaders].map(([namespace, { leader }]) => [namespace, leader])),
    configuredVersions: await readConfiguredVersions(cluster, nodes, isAsked),
  };
  const slices = objects.resourceSlices && { resourceSlices: objects.resourceSlices };
  const completed = led.map((pool) => ({
    ...pool,
    snapshot: { ...pool.snapshot, ...shootInfo, ...slices, replicas },
  }));
  return poolsIn({ ...objects, ...facts }, { ...kinds, withMachines: completed, leased: judged });
}

/** The workloads of other pools would all seem to lack pods, since those were not read. */
function poolsAskedAbout(
  needed: NeededPods,
  { nodes, inPlacePools = [] }: ClusterObjects,
  { leased }: PoolsByKind,
): (pool: string) => boolean {
  if (typeof needed === 'string' || needed.about === 'drains') return () => needed === 'all';
  const { subject } = needed;
  const node = nodes.find(({ metadata }) => metadata?.name === subject);
  const ofNode =
    node === undefined
      ? []
      : [node.metadata?.labels?.[marks.pool], ...assignmentOf(node, inPlacePools).selectedBy];
  const byLease = leased
    .filter((pool) => pool.nodes.some(({ metadata }) => metadata?.name === subject))
    .map(({ name }) => name);
  return (pool) => pool === (subject ?? pool) || [...ofNode, ...byLease].includes(pool);
}

function withLeaders(
  cluster: Cluster,
  pools: readonly NamedPool[],
  leaders: ReadonlyMap<string, ReturnType<typeof leadersOf>>,
): Promise<readonly NamedPool[]> {
  return Promise.all(
    pools.map(async (pool) => {
      const checksum = await readSecretChecksum(cluster, pool);
      const expected = checksum === undefined ? {} : { expected: { checksum } };
      return {
        ...pool,
        snapshot: { ...pool.snapshot, ...leaders.get(pool.namespace), ...expected },
      };
    }),
  );
}

async function readSecretChecksum(
  { target, options }: Cluster,
  { snapshot }: NamedPool,
): Promise<string | undefined> {
  const secret = needsChecksum(snapshot) ? agentSecretOf(snapshot) : undefined;
  const storedSecret =
    secret && (await ifVisible(target.get<Secret>(resources.secrets, secret, options)));
  return storedSecret?.metadata?.annotations?.[marks.secretChecksum];
}
