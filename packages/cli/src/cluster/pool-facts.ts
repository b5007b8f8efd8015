// Reads what a report on pools can use but does not require, such as Leases, the maintenance window
// and the size of workloads. What the user may not read is left out.
import { marks, resources, type Secret } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type KubeObject, readReplicas } from '@gardener-inplace/kube-runtime';
import { readServerVersion } from '@gardener-inplace/kube-runtime/internal';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { NamedPool } from '@gardener-inplace/rollout';
import { agentSecretOf } from '@gardener-inplace/rollout/machines';
import { needsChecksum } from '@gardener-inplace/rollout/internal';
import { awaitedWorkloads } from '@gardener-inplace/rollout/reading';
import {
  type ClusterObjects,
  type LoadedPools,
  type NeededPods,
  shootInfoName,
} from '../pools/cluster-objects.js';
import { conductorFacts } from '../pools/conductor-state.js';
import { buildPools, type PoolsByKind } from '../pools/kinds/kinds.js';
import type { LeasedSource } from '../pools/kinds/leased.js';
import type { Cluster } from './cluster.js';
import { readConfiguredVersions } from './configured-versions.js';
import {
  type Leaders,
  readLapsedControllerLease,
  readUpdatesLease,
  readLeaders,
} from './program-leases.js';
import { ifVisible } from './visible.js';

type ConfigMap = KubeObject & { readonly data?: Record<string, string> };

/** Whether the command reports on the pool with this name. */
type PoolFilter = (pool: string) => boolean;

/**
 * Builds the pools with the facts that not every user may read: the leaders, the maintenance
 * window, the agents' configuration and the size of awaited workloads.
 */
export async function buildPoolsWithFacts(
  cluster: Cluster,
  objects: ClusterObjects,
  kinds: PoolsByKind,
  needed: NeededPods,
): Promise<LoadedPools> {
  const { target, options } = cluster;
  const leaders = await readLeadersByNamespace(cluster, objects);

  const needsServerVersion =
    needed !== 'none' && kinds.inPlace.some((pool) => pool.spec.kubernetesVersion !== undefined);
  const needsLapsedLeases = isForReport(needed);
  const needsControllerLease = needsLapsedLeases && kinds.inPlace.length > 0;
  const [machinePools, shootInfoMap, serverVersion, lapsedController, leased] = await Promise.all([
    Promise.all(kinds.withMachines.map((pool) => withLeadersAndChecksum(cluster, pool, leaders))),
    ifVisible(target.get<ConfigMap>(resources.configMaps, shootInfoName, options)),
    needsServerVersion ? readServerVersion(target, options) : undefined,
    needsControllerLease ? readLapsedControllerLease(cluster, objects) : undefined,
    needsLapsedLeases ? withUpdatesLeases(cluster, kinds.leased) : kinds.leased,
  ]);

  const isReported = createPoolFilter(needed, objects, kinds);
  const workloads = rolloutStates(objects, kinds, isReported).flatMap(awaitedWorkloads);
  const replicas = await readReplicas(target, workloads, options);
  const configuredVersions = await readConfiguredVersions(cluster, objects.nodes, isReported);

  const shootInfo = shootInfoMap?.data;
  const { resourceSlices } = objects;
  const facts = {
    ...(shootInfo && { shootInfo }),
    replicas,
    serverVersion,
    lapsedController,
    leaders: new Map([...leaders].map(([namespace, { leader }]) => [namespace, leader])),
    configuredVersions,
  };
  const snapshotFacts = {
    ...(shootInfo && { shootInfo }),
    ...(resourceSlices && { resourceSlices }),
    replicas,
  };
  const withMachines = machinePools.map((pool) => ({
    ...pool,
    snapshot: { ...pool.snapshot, ...snapshotFacts },
  }));
  return buildPools({ ...objects, ...facts }, { ...kinds, withMachines, leased });
}

/** Whether the command reports on rollouts, as opposed to checking drains or reading no pods. */
function isForReport(needed: NeededPods): boolean {
  if (typeof needed === 'string') return needed === 'all';
  return needed.about !== 'drains';
}

/**
 * Selects the pools whose pods have been read: the pool that the command is about, or the pools of
 * the node that it is about. The workloads of other pools would all seem to lack pods.
 */
function createPoolFilter(
  needed: NeededPods,
  { nodes, inPlacePools = [] }: ClusterObjects,
  { leased }: PoolsByKind,
): PoolFilter {
  if (!isForReport(needed)) return () => false;

  const subject = typeof needed === 'string' ? undefined : needed.subject;
  if (subject === undefined) return () => true;

  const poolNames = new Set<string | undefined>([subject]);
  const node = nodes.find(({ metadata }) => metadata?.name === subject);
  if (node !== undefined) {
    poolNames.add(node.metadata?.labels?.[marks.pool]);
    for (const name of assignmentOf(node, inPlacePools).selectedBy) poolNames.add(name);
  }
  for (const pool of leased) {
    if (pool.nodes.some(({ metadata }) => metadata?.name === subject)) poolNames.add(pool.name);
  }
  return (pool) => poolNames.has(pool);
}

/** Collects the stored state of each reported pool, which names the workloads that it waits for. */
function rolloutStates(
  objects: ClusterObjects,
  { withMachines, nodesAlone, inPlace, leased }: PoolsByKind,
  isReported: PoolFilter,
) {
  const { pods = [] } = objects;
  const ofControllers = withMachines
    .filter(({ name }) => isReported(name))
    .map(({ snapshot }) => snapshot);
  const ofConductors = [...withMachines, ...nodesAlone]
    .filter(({ name }) => isReported(name))
    .map(({ name }) => ({ lease: conductorFacts(objects, name).lease, pods }));
  const ofInPlacePools = inPlace
    .filter((pool) => isReported(nameOf(pool)))
    .map((pool) => ({ record: pool.status?.record, pods }));
  const ofLeasedPools = leased
    .filter(({ name }) => isReported(name))
    .map(({ record }) => ({ record, pods }));

  return [...ofControllers, ...ofConductors, ...ofInPlacePools, ...ofLeasedPools];
}

async function readLeadersByNamespace(
  cluster: Cluster,
  { deployments }: ClusterObjects,
): Promise<ReadonlyMap<string, Leaders>> {
  const namespaces = new Set(deployments.map(({ metadata }) => metadata?.namespace ?? ''));
  const entries = [...namespaces].map(
    async (namespace) => [namespace, await readLeaders(cluster, namespace)] as const,
  );
  return new Map(await Promise.all(entries));
}

/** Adds to a pool's snapshot which controllers run, and the checksum that agents should apply. */
async function withLeadersAndChecksum(
  cluster: Cluster,
  pool: NamedPool,
  leaders: ReadonlyMap<string, Leaders>,
): Promise<NamedPool> {
  const checksum = await readSecretChecksum(cluster, pool);
  const snapshot = {
    ...pool.snapshot,
    ...leaders.get(pool.namespace),
    ...(checksum !== undefined && { expected: { checksum } }),
  };
  return { ...pool, snapshot };
}

async function readSecretChecksum(
  { target, options }: Cluster,
  { snapshot }: NamedPool,
): Promise<string | undefined> {
  const secretName = needsChecksum(snapshot) ? agentSecretOf(snapshot) : undefined;
  if (secretName === undefined) return undefined;

  const secret = await ifVisible(target.get<Secret>(resources.secrets, secretName, options));
  return secret?.metadata?.annotations?.[marks.secretChecksum];
}

function withUpdatesLeases(
  cluster: Cluster,
  pools: readonly LeasedSource[],
): Promise<readonly LeasedSource[]> {
  return Promise.all(
    pools.map(async (pool) => ({ ...pool, ...(await readUpdatesLease(cluster, pool)) })),
  );
}
