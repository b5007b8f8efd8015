// Whether the programs that roll pools are active, as far as their Leases show it to this user.
import { resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type KubeClient, type KubeObject, listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { leaderLeases, leadersOf, type LeaseFacts } from '@gardener-inplace/rollout/machines';
import type { ClusterObjects, LapsedLease } from '../pools/find-pool.js';
import type { LeasedSource } from '../pools/kinds/leased.js';
import type { Cluster } from './cluster.js';
import { ifVisible } from './visible.js';

type Lease = KubeObject & LeaseFacts;

const [controllerLease, managerLease] = leaderLeases;

/**
 * A standby replica takes over within seconds of the end of a Lease, whether that has run out or
 * was released.
 */
const takeOverSeconds = 15;
/**
 * Only our controller renews its Lease by the server's clock. The clock of another program may be
 * behind.
 */
const clockSkewSeconds = 60;
const defaultDurationSeconds = 15;

const getLease = (
  { options }: Cluster,
  client: KubeClient,
  namespace: string,
  name: string,
): Promise<Lease | undefined> =>
  ifVisible(client.get<Lease>(resources.leases, { namespace, name }, options));

/**
 * The one that was renewed last, if all have lapsed. `cluster.now` is the server's time, whatever
 * this computer's clock says.
 */
function findLapsedLease(cluster: Cluster, leases: readonly Lease[]): LapsedLease | undefined {
  const renewedAt = ({ spec }: Lease): number => Date.parse(spec?.renewTime ?? '');
  const allowanceOf = (lease: Lease): number =>
    nameOf(lease) === controllerLease ? takeOverSeconds : clockSkewSeconds;
  const expiresAt = (lease: Lease): number =>
    renewedAt(lease) +
    ((lease.spec?.leaseDurationSeconds ?? defaultDurationSeconds) + allowanceOf(lease)) * 1000;
  // One that was never held says nothing.
  const held = leases.filter((lease) => !Number.isNaN(renewedAt(lease)));
  const [last] = held.toSorted((a, b) => renewedAt(b) - renewedAt(a));
  if (last === undefined || held.some((lease) => expiresAt(lease) >= Date.parse(cluster.now()))) {
    return undefined;
  }
  const since = new Date(renewedAt(last)).toISOString().replace(/\.\d+/, '');
  return { namespace: last.metadata?.namespace ?? '', name: nameOf(last), since };
}

/** Who works on the pools of a namespace; nothing where the Leases can't be read. */
export async function readLeaders(
  cluster: Cluster,
  namespace: string,
): Promise<ReturnType<typeof leadersOf>> {
  const visibleLeases = await Promise.all(
    leaderLeases.map((name) => getLease(cluster, cluster.control, namespace, name)),
  );
  const leases = visibleLeases.filter((lease) => lease !== undefined);
  const { leader, ...others } = leadersOf(leases, cluster.now());
  const ofLeaders = leases.filter(
    (lease) => nameOf(lease) === controllerLease || nameOf(lease) === managerLease,
  );
  // Without leader election our controller has no Lease.
  const isOursKnown = leases.some((lease) => nameOf(lease) === controllerLease);
  if (isOursKnown && findLapsedLease(cluster, ofLeaders) !== undefined) {
    return { ...others, leader: 'nobody' };
  }
  return leader === undefined || leader === 'nobody' ? others : { ...others, leader };
}

/**
 * No InPlacePool says where its controller runs. A user who may not list all Leases may still get
 * the one of `-n`.
 */
export async function readControllerLease(
  cluster: Cluster,
  { deployments }: ClusterObjects,
): Promise<LapsedLease | undefined> {
  const { target, namespace, options } = cluster;
  const all = await ifVisible(
    listAll<Lease>(target, resources.leases, {
      ...options,
      fieldSelector: `metadata.name=${controllerLease}`,
    }),
  );
  const visibleLeases =
    all?.items ??
    (namespace === undefined ? [] : [await getLease(cluster, target, namespace, controllerLease)]);
  const leases = visibleLeases.filter((lease) => lease !== undefined);
  if (leases.every((lease) => findLapsedLease(cluster, [lease]) === undefined)) return undefined;
  // A controller of Machines has a Lease of the same name.
  const everywhere = await ifVisible(listAll(target, resources.machineDeployments, options));
  const visible = everywhere?.items ?? (cluster.control === target ? deployments : []);
  const withMachines = new Set(visible.map(({ metadata }) => metadata?.namespace));
  const ours = leases.filter(({ metadata }) => !withMachines.has(metadata?.namespace));
  return findLapsedLease(cluster, ours);
}

/**
 * `runNodeRollout` renews a Lease only while it calls `update`. That Lease has a note for each call
 * whose result is on no node yet.
 */
export async function readUpdatesLease(
  cluster: Cluster,
  { namespace, name, nodes }: LeasedSource,
): Promise<LapsedLease | undefined> {
  if (!nodes.some((node) => decodeNode(node).phase === 'Updating')) return undefined;
  const lease = await getLease(cluster, cluster.target, namespace, `${name}-updates`);
  const hasNotes = Object.keys(lease?.metadata?.annotations ?? {}).some((key) =>
    key.startsWith('inplace.gardener.cloud/update-'),
  );
  return lease !== undefined && hasNotes ? findLapsedLease(cluster, [lease]) : undefined;
}
