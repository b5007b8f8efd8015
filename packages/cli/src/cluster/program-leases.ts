// Finds out from their Leases whether the programs that update pools are running. A Lease that the
// user may not read leaves that question open, and is never an error.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { noteKeyPrefix, updatesLeaseOf } from '@gardener-inplace/controller/internal';
import { type KubeClient, type KubeObject, listAll } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { leadersOf, type LeaseFacts } from '@gardener-inplace/rollout/machines';
import {
  createForeignNodeCheck,
  leaderLeases,
  type OpenCall,
} from '@gardener-inplace/rollout/internal';
import type { ClusterObjects, LapsedLease } from '../pools/cluster-objects.js';
import type { LeasedSource } from '../pools/kinds/leased.js';
import type { Cluster } from './cluster.js';
import { openCallOf } from './open-calls.js';
import { ifVisible } from './visible.js';

type Lease = KubeObject & LeaseFacts;

/** Which controllers are running in a namespace. A field is absent if the Leases do not show it. */
export type Leaders = ReturnType<typeof leadersOf>;

/** The names of the Leases of our controller and of machine-controller-manager. */
const [controllerLeaseName, managerLeaseName] = leaderLeases;

/** A standby replica takes over within this time after a Lease has run out or was released. */
const takeOverSeconds = 15;
/** Only our controller renews its Lease by the server's clock. Another clock may be behind. */
const clockSkewSeconds = 60;
const defaultLeaseDurationSeconds = 15;

/** Reads which controllers work on the pools of a namespace. */
export async function readLeaders(cluster: Cluster, namespace: string): Promise<Leaders> {
  const responses = await Promise.all(
    leaderLeases.map((name) => getLease(cluster, cluster.control, namespace, name)),
  );
  const leases = responses.filter((lease) => lease !== undefined);
  const { leader, ...otherFacts } = leadersOf(leases, cluster.now());

  // Without leader election, our controller has no Lease. Lapsed Leases therefore prove that no
  // controller is running only if ours is among them.
  const hasOurLease = leases.some((lease) => nameOf(lease) === controllerLeaseName);
  const electionLeases = leases.filter(
    (lease) => nameOf(lease) === controllerLeaseName || nameOf(lease) === managerLeaseName,
  );
  if (hasOurLease && findLapsedLease(cluster, electionLeases) !== undefined) {
    return { ...otherFacts, leader: 'nobody' };
  }

  if (leader === undefined || leader === 'nobody') return otherFacts;
  return { ...otherFacts, leader };
}

/** Returns the Lease of the controller of InPlacePools if that controller has stopped. */
export async function readLapsedControllerLease(
  cluster: Cluster,
  objects: ClusterObjects,
): Promise<LapsedLease | undefined> {
  const leases = await listControllerLeases(cluster);
  const hasAnyLapsed = leases.some((lease) => findLapsedLease(cluster, [lease]) !== undefined);
  if (!hasAnyLapsed) return undefined;

  // A controller of Machines has a Lease of the same name, in the namespace of its machines.
  const machineNamespaces = await readMachineNamespaces(cluster, objects);
  const poolControllerLeases = leases.filter(
    ({ metadata }) => !machineNamespaces.has(metadata?.namespace),
  );
  return findLapsedLease(cluster, poolControllerLeases);
}

/**
 * Reads what the second Lease of a pool under `runNodeRollout` says about its calls of `update`.
 * The program renews that Lease only while it makes a call or waits for one, and notes on it each
 * call whose result is not yet on a node.
 */
export async function readUpdatesLease(
  cluster: Cluster,
  source: LeasedSource,
): Promise<Pick<LeasedSource, 'lapsed' | 'openCalls'>> {
  const isForeign = createForeignNodeCheck(source);
  const awaited = (source.nodes as readonly Node[]).filter((node) => {
    const { phase } = decodeNode(node);
    return (phase === 'Ready' || phase === 'Updating') && !isForeign(node);
  });
  if (awaited.length === 0) return {};

  const { namespace, name } = updatesLeaseOf(source);
  const lease = await getLease(cluster, cluster.target, namespace, name);
  if (lease === undefined) return {};

  const openCalls = new Map<string, OpenCall>();
  for (const node of awaited) {
    const call = openCallOf(node, lease);
    if (call !== undefined) openCalls.set(nameOf(node), call);
  }

  const isUpdating = awaited.some((node) => decodeNode(node).phase === 'Updating');
  const keys = Object.keys(lease.metadata?.annotations ?? {});
  const hasNotes = keys.some((key) => key.startsWith(noteKeyPrefix));
  const lapsed = isUpdating && hasNotes ? findLapsedLease(cluster, [lease]) : undefined;
  return { lapsed, openCalls };
}

/**
 * Searches all namespaces, because an InPlacePool does not say where its controller runs. A user
 * who may not list all Leases may still be able to get the one in the namespace of `-n`.
 */
async function listControllerLeases(cluster: Cluster): Promise<readonly Lease[]> {
  const { target, namespace, options } = cluster;
  const fieldSelector = `metadata.name=${controllerLeaseName}`;
  const all = await ifVisible(
    listAll<Lease>(target, resources.leases, { ...options, fieldSelector }),
  );
  if (all !== undefined) return all.items;
  if (namespace === undefined) return [];

  const lease = await getLease(cluster, target, namespace, controllerLeaseName);
  return lease === undefined ? [] : [lease];
}

/** Returns the namespaces of the target cluster that are known to have MachineDeployments. */
async function readMachineNamespaces(
  { control, target, options }: Cluster,
  objects: ClusterObjects,
): Promise<ReadonlySet<string | undefined>> {
  const all = await ifVisible(listAll(target, resources.machineDeployments, options));
  const alreadyRead = control === target ? objects.deployments : [];
  const deployments = all?.items ?? alreadyRead;
  return new Set(deployments.map(({ metadata }) => metadata?.namespace));
}

const getLease = (
  { options }: Cluster,
  client: KubeClient,
  namespace: string,
  name: string,
): Promise<Lease | undefined> =>
  ifVisible(client.get<Lease>(resources.leases, { namespace, name }, options));

/**
 * Returns the Lease that was renewed last, if all of them have lapsed. It goes by the server's
 * time, because this computer's clock may be wrong.
 */
function findLapsedLease(cluster: Cluster, leases: readonly Lease[]): LapsedLease | undefined {
  // A Lease that was never held says nothing about its program.
  const onceHeld = leases.filter((lease) => !Number.isNaN(renewedAt(lease)));
  const [latest] = onceHeld.toSorted((a, b) => renewedAt(b) - renewedAt(a));
  if (latest === undefined) return undefined;

  const isAnyValid = onceHeld.some((lease) => lapsesAt(lease) >= Date.parse(cluster.now()));
  if (isAnyValid) return undefined;

  // Fractions of a second are left out.
  const since = new Date(renewedAt(latest)).toISOString().replace(/\.\d+/, '');
  return { namespace: latest.metadata?.namespace ?? '', name: nameOf(latest), since };
}

const renewedAt = ({ spec }: Lease): number => Date.parse(spec?.renewTime ?? '');

function lapsesAt(lease: Lease): number {
  const durationSeconds = lease.spec?.leaseDurationSeconds ?? defaultLeaseDurationSeconds;
  const graceSeconds = nameOf(lease) === controllerLeaseName ? takeOverSeconds : clockSkewSeconds;
  return renewedAt(lease) + (durationSeconds + graceSeconds) * 1000;
}
