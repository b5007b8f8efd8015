import {
  type InPlacePool,
  type Machine,
  type MachineDeployment,
  type MachineSet,
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  resources,
} from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { decodeNode } from '@gardener-inplace/node-state';
import { readConductorRecord } from '@gardener-inplace/rollout/conductor';
import { readRecord } from '@gardener-inplace/rollout/machines';
import { readNeededPods } from '@gardener-inplace/rollout/reading';
import { stepsToStopAutomaticPool, stepsToStopRoll } from '../pools/automatic-pools.js';
import {
  type ClusterObjects,
  hasClaims,
  type LoadedPools,
  type NeededPods,
} from '../pools/find-pool.js';
import { obeysInPlacePools } from '../pools/in-place-facts.js';
import { poolsByKind } from '../pools/kinds/kinds.js';
import { explainFailure } from '../problem/explain-failure.js';
import { Problem } from '../problem/problem.js';
import type { Output } from '../run-options.js';
import { type Cluster, refuseGarden } from './cluster.js';
import { readEmptyNamespaces } from './empty-namespaces.js';
import { type Lister, podSource, withLister } from './lists.js';
import { listPoolLeases, readConductorLeases, withFacts } from './pool-facts.js';
import { ifVisible, isHidden } from './visible.js';

const silent: Output = { write: () => undefined };

/** For commands that cannot work from nodes alone. `names` are the pools asked for. */
export const readPools = (
  command: string,
  cluster: Cluster,
  needed: NeededPods,
  names: readonly string[],
  stderr = silent,
): Promise<LoadedPools> =>
  withLister(cluster, stderr, async (list) => {
    const [{ items: deployments, refusal }, plain] = await listPoolObjects(cluster, list);
    if (refusal === undefined) return load(cluster, list, needed, plain, deployments);
    if (cluster.control !== cluster.target) throw withoutMachines(command, refusal, false);
    const nodes = (await ifVisible(list<Node>(cluster.target, resources.nodes))) ?? [];
    const labels = new Set(nodes.flatMap(({ metadata }) => metadata?.labels?.[marks.pool] ?? []));
    const ours = [...plain.items, ...(await leasesBeside(cluster, list, nodes))].map(nameOf);
    const isPlain =
      ours.length > 0 ||
      nodes.some(obeysInPlacePools) ||
      (plain.refusal === undefined && nodes.length > 0 && labels.size === 0);
    if (!isPlain || names.some((name) => labels.has(name) && !ours.includes(name))) {
      throw withoutMachines(command, refusal, labels.size > 0);
    }
    if (ours.length === 0 && plain.refusal !== undefined) throw plain.refusal;
    // The nodes are not listed a second time.
    const again: Lister = async (...asked) =>
      asked[1] === resources.nodes && nodes.length > 0 ? (nodes as never) : list(...asked);
    return load(cluster, again, needed, plain);
  });

/** What the owner of a Shoot, who has no access to the seed, can do in place of each command. */
const alternatives: Readonly<Record<string, readonly string[]>> = {
  plan: ["in a Shoot's cluster, use status or simulate instead"],
  pause: [
    `to stop a manual pool, ${stepsToStopRoll}`,
    `to stop an automatic pool, ${stepsToStopAutomaticPool}`,
  ],
  resume: ['to continue a manual pool, start roll again'],
};

/**
 * What to tell a user who sees no machines.
 *
 * @param isShoot whether the cluster that was asked has Gardener's nodes. It answers 403 to most
 *   users for a kind that it does not have.
 */
function withoutMachines(command: string, refusal: unknown, isShoot: boolean): unknown {
  const isForbidden = isKubeError(refusal) && refusal.code === 403;
  if (isForbidden && !isShoot) return refusal;
  const where = 'API server';
  const consequence =
    command === 'pause' && isShoot
      ? '; nothing was paused, and Gardener keeps updating an automatic pool'
      : '';
  const help = "use the seed's kubeconfig, or else:";
  const remedies = alternatives[command] ?? [];
  if (!isForbidden) {
    const detail = `this command needs MachineDeployments, which this cluster does not have${consequence}`;
    return new Problem('NO_MACHINES', { where, detail, help, remedies });
  }
  const { code, facts } = explainFailure(refusal);
  const askForAccess = `if this cluster has the machines, ${facts.help}`;
  return new Problem(code, {
    where,
    detail: facts.detail + consequence,
    help,
    remedies: [...remedies, askForAccess],
  });
}

/**
 * The InPlacePools, and Gardener's pools: with their machines if the user can see any, otherwise
 * from the nodes alone.
 */
export const readVisiblePools = (
  cluster: Cluster,
  needed: NeededPods,
  stderr = silent,
): Promise<LoadedPools> =>
  withLister(cluster, stderr, (list) => listVisiblePools(cluster, list, needed));

export async function listVisiblePools(
  cluster: Cluster,
  list: Lister,
  needed: NeededPods,
): Promise<LoadedPools> {
  // A user who names a separate cluster for the machines expects to find them there.
  const expectsMachines = cluster.control !== cluster.target;
  const [{ items: deployments, refusal }, plain] = await listPoolObjects(cluster, list);
  if (expectsMachines && refusal !== undefined) throw refusal;
  if (expectsMachines || deployments.length > 0) {
    return load(cluster, list, needed, plain, deployments);
  }
  const loaded = await load(cluster, list, needed, plain);
  const needsPools = typeof needed === 'string' || needed.about !== 'drains';
  const reason = loaded.objects.nodes.some(obeysInPlacePools) ? plain.refusal : refusal;
  if (needsPools && loaded.pools.length === 0 && isKubeError(reason, 'Forbidden')) throw reason;
  return loaded;
}

/** A list, which is empty if the user may not read the kind or the cluster does not have it. */
interface Listed<T> {
  readonly items: readonly T[];
  readonly refusal?: unknown;
}

const listedOrHidden = <T>(answer: Promise<readonly T[]>): Promise<Listed<T>> =>
  answer.then(
    (items) => ({ items }),
    (refusal: unknown) =>
      isHidden(refusal) ? { items: [], refusal } : Promise.reject(refusal as Error),
  );

const listPoolObjects = ({ control, target, namespace }: Cluster, list: Lister) =>
  Promise.all([
    listedOrHidden(list<MachineDeployment>(control, resources.machineDeployments, { namespace })),
    listedOrHidden(list<InPlacePool>(target, resources.inPlacePools)),
  ]);

/**
 * Without `deployments`, only the nodes are required: the owner of a Shoot may lack the right to
 * list pods or budgets.
 */
async function load(
  cluster: Cluster,
  list: Lister,
  needed: NeededPods,
  plain: Listed<InPlacePool>,
  deployments?: readonly MachineDeployment[],
): Promise<LoadedPools> {
  const { control, target, namespace } = cluster;
  const mayFail = <T>(answer: Promise<T>): Promise<T | undefined> =>
    deployments === undefined ? ifVisible(answer) : answer;
  const [machineSets, machines, nodes, budgets] = await Promise.all([
    deployments ? list<MachineSet>(control, resources.machineSets, { namespace }) : [],
    deployments ? list<Machine>(control, resources.machines, { namespace }) : [],
    list<Node>(target, resources.nodes),
    needed === 'none'
      ? []
      : mayFail(list<PodDisruptionBudget>(target, resources.podDisruptionBudgets)),
  ]);
  if (nodes.length === 0) await refuseGarden(cluster);
  const inPlace = { inPlacePools: plain.items, areInPlacePoolsHidden: plain.refusal !== undefined };
  const listed = { deployments: deployments ?? [], machineSets, machines, nodes, ...inPlace };
  const { withMachines, nodesAlone } = poolsByKind(listed, deployments !== undefined);
  const [conductors, leases] = await Promise.all([
    readConductorLeases(cluster, [...withMachines, ...nodesAlone]),
    leasesBeside(cluster, list, nodes),
  ]);
  const known = { ...listed, ...conductors, leases: [...conductors.leases, ...leases] };
  const source = podSource(cluster, list);
  const readPods = async (): Promise<readonly Pod[]> => {
    if (typeof needed === 'string') return needed === 'all' ? source.list({}) : [];
    // A subject is taken for a pool first, but the user may mean a node of the same name.
    const pools = [
      ...[...withMachines, ...nodesAlone].map(({ name }) => name),
      ...[...plain.items, ...leases].map(nameOf),
    ];
    const isAmbiguous = [pools, nodes.map(nameOf)].every((names) =>
      names.some((name) => name === needed.subject),
    );
    const subject = isAmbiguous ? undefined : needed.subject;
    return readNeededPods(
      { ...known, budgets: budgets ?? [] },
      { ...needed, subject, now: cluster.now() },
      source,
    );
  };
  const pods = await mayFail(readPods());
  const volumes = hasClaims(pods ?? []) ? await source.volumes() : [];
  const resourceSlices =
    needed !== 'none' && isRolling(known)
      ? await ifVisible(list(target, resources.resourceSlices))
      : undefined;
  const objects: ClusterObjects = {
    ...known,
    volumes,
    resourceSlices,
    ...(pods && { pods }),
    ...(budgets && { budgets }),
  };
  const loaded = await withFacts(
    cluster,
    objects,
    poolsByKind(objects, deployments !== undefined),
    needed,
  );
  if (needed === 'all') return loaded;
  const entries = pods === undefined ? [] : namespacesToCheck(loaded, needed);
  const emptyNamespaces = await readEmptyNamespaces(cluster, list, source, entries, pods ?? []);
  return { ...loaded, objects: { ...loaded.objects, emptyNamespaces } };
}

/** The entries of `workloadNamespaces` in the pools whose warnings are shown. */
function namespacesToCheck({ pools }: LoadedPools, needed: NeededPods): readonly string[] {
  if (typeof needed === 'string' || needed.policy === undefined) return [];
  const { subject, policy } = needed;
  return pools
    .filter(({ name }) => name === (subject ?? name))
    .flatMap((pool) => pool.policy(policy).workloadNamespaces ?? []);
}

/**
 * The last nodes of a rollout are judged after they have lost their marks, so the records count
 * too.
 */
const isRolling = ({
  nodes,
  deployments,
  inPlacePools = [],
  leases = [],
}: ClusterObjects): boolean =>
  nodes.some((node) => decodeNode(node).phase !== 'Idle') ||
  deployments.some((deployment) => readRecord(deployment)?.progress !== undefined) ||
  inPlacePools.some((pool) => findCondition(pool, 'Complete')?.status === 'False') ||
  leases.some(
    ({ metadata }) =>
      metadata?.annotations?.['inplace.gardener.cloud/nodes-updating'] !== undefined,
  ) ||
  leases
    .map(readConductorRecord)
    .some((read) => read.ok && read.value !== undefined && read.value.endedAt === undefined);

/** `runNodeRollout` leaves Gardener's nodes alone, so a Shoot's cluster is spared the request. */
const leasesBeside = async (cluster: Cluster, list: Lister, nodes: readonly Node[]) =>
  nodes.length > 0 && nodes.every(({ metadata }) => metadata?.labels?.[marks.pool] !== undefined)
    ? []
    : listPoolLeases(cluster, list);
