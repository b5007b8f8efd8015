import type { InPlacePool, Pod } from '@gardener-inplace/api';
import { listed, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode, type Leader } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import type { ConductorSnapshot, PoolObjects, PoolPolicy } from '@gardener-inplace/rollout';
import { conductorLease, readConductorRecord } from '@gardener-inplace/rollout/conductor';
import { planOrphanedNodes } from '@gardener-inplace/rollout/nodes';
import type { PodQuestion } from '@gardener-inplace/rollout/reading';
import type { Call, Name } from '../command-line/command.js';
import { commandsFor } from '../output/advised-commands.js';
import { Problem } from '../problem/problem.js';
import { suggesting } from '../problem/suggestions.js';
import type { Pool, PoolMember } from './pool.js';

export const shootInfoName = { namespace: 'kube-system', name: 'shoot-info' } as const;

/**
 * The versions in the config of a pool's agents. That of the operating system comes without its
 * name.
 */
export type ConfiguredVersions = Readonly<Record<'kubelet' | 'os', string | undefined>>;

/** A Lease that a running program would have renewed. */
export interface LapsedLease {
  readonly namespace: string;
  readonly name: string;
  /** Its last renewal, RFC 3339. */
  readonly since: string;
}

/** Everything that was read from a cluster or from files. */
export interface ClusterObjects extends PoolObjects {
  readonly inPlacePools?: readonly InPlacePool[];
  /** The user may not list InPlacePools, or the cluster does not have the kind. */
  readonly areInPlacePoolsHidden?: boolean;
  /** Read only if an InPlacePool names a Kubernetes version. */
  readonly serverVersion?: string | undefined;
  /** Those of conductors and of pools under `runNodeRollout`. */
  readonly leases?: readonly NonNullable<ConductorSnapshot['lease']>[];
  /** The user may not read some of the conductors' Leases. */
  readonly areLeasesHidden?: boolean;
  /** Why objects may be missing from files, such as "subfolders were skipped". */
  readonly gaps?: readonly string[];
  /** Kinds such as Deployment that were in the files, and were left out. */
  readonly workloadKinds?: readonly string[];
  /** The `data` of the ConfigMap `kube-system/shoot-info`. */
  readonly shootInfo?: Readonly<Record<string, string>>;
  /** Which controller runs in each namespace, as far as its Leases show. */
  readonly leaders?: ReadonlyMap<string, Leader | undefined>;
  /** That of the controller of InPlacePools. Undefined if it is held, or cannot be read. */
  readonly lapsedController?: LapsedLease | undefined;
  /** By pool. */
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

export type MachineObjects = Pick<PoolObjects, 'deployments' | 'machineSets' | 'machines'>;

/** Which pods a command reads from a cluster: all, none, or those that its question needs. */
export type NeededPods = 'all' | 'none' | Question;

interface Question extends Omit<PodQuestion, 'now'> {
  /**
   * The user's policy, for a command that shows the warnings of pools. Without it,
   * `workloadNamespaces` is not checked.
   */
  readonly policy?: PoolPolicy;
}

export const hasClaims = (pods: readonly Pod[]): boolean =>
  pods.some(({ spec }) => spec?.volumes?.some((volume) => volume.persistentVolumeClaim));

/** What a conductor of the pool reads besides nodes, pods and budgets. */
export function conductorFacts(
  { leases = [], shootInfo, replicas, resourceSlices }: ClusterObjects,
  pool: string,
): Pick<ConductorSnapshot, 'lease' | 'shootInfo' | 'replicas' | 'resourceSlices'> {
  const { namespace, name } = conductorLease(pool);
  const lease = leases.find(
    ({ metadata }) => metadata?.namespace === namespace && metadata.name === name,
  );
  return { lease, shootInfo, replicas, resourceSlices };
}

/** The policy of a conductor's rollout that has not ended. */
export function conductorPolicy(objects: ClusterObjects, pool: string): PoolPolicy | undefined {
  const stored = readConductorRecord(conductorFacts(objects, pool).lease);
  return stored.ok && stored.value?.endedAt === undefined ? stored.value?.policy : undefined;
}

/**
 * Whether a conductor has begun a rollout of the pool, and not ended it. The conductor may have
 * been stopped since.
 */
export function isBeingRolled(objects: ClusterObjects, pool: string): boolean {
  const stored = readConductorRecord(conductorFacts(objects, pool).lease);
  return stored.ok && stored.value !== undefined && stored.value.endedAt === undefined;
}

/** The pools that a user can see, in the order of reports and forecasts. */
export interface LoadedPools {
  readonly pools: readonly Pool[];
  readonly objects: ClusterObjects;
  /** Why objects that may describe a pool were left out. */
  readonly unreadable: readonly string[];
}

/** An empty policy means that the user gave none. */
export const ifGiven = (policy: PoolPolicy): PoolPolicy | undefined =>
  Object.keys(policy).length > 0 ? policy : undefined;

/**
 * False for pods from manifests, which have no `spec.nodeName`, and for those of another cluster.
 */
export function hasPlacedPods({ nodes, pods = [] }: PoolObjects): boolean {
  const names = new Set(nodes.flatMap(({ metadata }) => metadata?.name ?? []));
  return pods.some(({ spec }) => names.has(spec?.nodeName ?? ''));
}

/** A note if pods or budgets are missing. */
export function uncheckedPods({ flags }: Call, objects: ClusterObjects): readonly string[] {
  if (objects.pods === undefined) return ['you may not list pods, so they were not checked'];
  if (objects.budgets === undefined) {
    return ['you may not list PodDisruptionBudgets, so they were not checked'];
  }
  return flags.filename === undefined || hasPlacedPods(objects)
    ? []
    : ['the files contain no pods on these nodes, so none were checked'];
}

/** Keeps only the named pool, if a name is given. */
export const narrowPools = (
  loaded: LoadedPools,
  wanted: Name | string | undefined,
): LoadedPools => ({
  ...loaded,
  pools: onlyPool(loaded.pools, wanted),
});

type NamedPool = Pick<Pool, 'name'> & Partial<Pick<Pool, 'kind' | 'namespace'>>;

/** Pools of different kinds or namespaces may have the same name. */
const hasName = (pool: NamedPool, { name, kind = 'pool', namespace }: Name): boolean =>
  pool.name === name &&
  (kind === 'pool' || kind === pool.kind) &&
  (namespace === undefined || namespace === pool.namespace);

/** The same for one list of pools. */
export function onlyPool<Named extends NamedPool>(
  pools: readonly Named[],
  given: Name | string | undefined,
): readonly Named[] {
  if (given === undefined) return pools;
  const wanted = typeof given === 'string' ? { name: given } : given;
  const { name } = wanted;
  const matches = pools.filter((pool) => hasName(pool, wanted));
  if (matches.length > 0) return matches;
  throw new Problem('POOL_UNKNOWN', {
    where: `pool ${name}`,
    detail: pools.some((pool) => pool.name === name)
      ? 'the pool of this name has another kind or namespace'
      : 'no in-place pool has this name',
    help: suggesting(
      name,
      pools.map((pool) => pool.name),
      knownPools(pools),
    ),
  });
}

/**
 * For a command that takes a node or a pool: without the pools that only share the name of the one
 * that is meant.
 */
export function withoutSameNamedPools(loaded: LoadedPools, wanted: Name | undefined): LoadedPools {
  if (wanted === undefined || wanted.kind === 'node') return loaded;
  return {
    ...loaded,
    pools: loaded.pools.filter((pool) => pool.name !== wanted.name || hasName(pool, wanted)),
  };
}

/** For the same commands: whether a kind before the name rules out a pool. */
export const meansNode = ({ names }: Call): boolean => names?.[0]?.kind === 'node';

/** Help for a name that was not found. */
export function knownPools(pools: readonly { readonly name: string }[]): string {
  const names = pools.map(({ name }) => name);
  return names.length === 0
    ? 'no in-place pools were found; check the namespace (-n) and the context (--context)'
    : `available pools: ${listed(names, 20)}`;
}

/**
 * The name of a node that exists is not a typing mistake, so no other machine is suggested for it.
 */
export function unknownNodeHelp(
  { pools, objects }: LoadedPools,
  name: string,
  known: readonly string[],
): string {
  const isInNoPool = pools.length > 0 && objects.nodes.some((node) => nameOf(node) === name);
  return isInNoPool
    ? `check the node's labels; ${knownPools(pools)}`
    : suggesting(name, known, knownPools(pools));
}

/** Every node of the pools. */
export const membersOf = ({ pools }: LoadedPools): readonly PoolMember[] =>
  pools.flatMap((pool) => pool.members());

/** Looks nodes up by name, and throws a `Problem` for one that is in none of the pools. */
export function indexMembers(
  call: Pick<Call, 'flags'>,
  loaded: LoadedPools,
): (name: string) => PoolMember {
  // If several pools have the node, the one that has work for it wins, and a manual pool wins over
  // the others.
  const rankMember = ({ phase, isAuto }: PoolMember): number =>
    (phase === 'Idle' ? 0 : 2) + Number(isAuto === false);
  const byName = new Map(
    membersOf(loaded)
      .toSorted((a, b) => rankMember(a) - rankMember(b))
      .map((member) => [member.name, member]),
  );
  return (name) => {
    const member = byName.get(name);
    if (member !== undefined) return member;
    refuseStranded(call, loaded, name);
    const pools = findSelectingPools(loaded, name);
    const detail = `the pools ${listed(pools)} select the node, and it obeys none that fits this command`;
    if (pools.length > 1) {
      throw new Problem('NODE_UNKNOWN', {
        where: `node/${name}`,
        detail,
        help: `run ${commandsFor(call).explain(name)}`,
      });
    }
    throw new Problem('NODE_UNKNOWN', {
      where: `node/${name}`,
      detail: 'the node is not in an in-place pool',
      help: unknownNodeHelp(loaded, name, [...byName.keys()]),
    });
  };
}

/** The names of the InPlacePools that select the node. */
export function findSelectingPools(
  { objects: { nodes, inPlacePools = [] } }: LoadedPools,
  name: string,
): readonly string[] {
  const node = nodes.find((each) => nameOf(each) === name);
  return node === undefined ? [] : assignmentOf(node, inPlacePools).selectedBy;
}

/** The failed nodes that a deleted InPlacePool has left behind. */
export function strandedNodes(call: Pick<Call, 'flags'>, loaded: LoadedPools) {
  const { nodes, inPlacePools = [], areInPlacePoolsHidden } = loaded.objects;
  return (areInPlacePoolsHidden === true ? [] : nodes).flatMap((node) => {
    const name = nameOf(node);
    const { phase, marks: nodeMarks } = decodeNode(node);
    if (
      phase !== 'Failed' ||
      planOrphanedNodes([node], inPlacePools, new Date(0), true).length === 0
    ) {
      return [];
    }
    const detail = `its update has failed (${nodeMarks.failureMessage ?? 'no result in time'}), and its InPlacePool is gone`;
    const help = `create the pool again, or check the host and run ${commandsFor(call, '').releaseFailed(name)}`;
    return assignmentOf(node, inPlacePools).selectedBy.length > 0
      ? []
      : { where: `node/${name}`, detail, help };
  });
}

export function refuseStranded(call: Pick<Call, 'flags'>, loaded: LoadedPools, name: string): void {
  const stranded = strandedNodes(call, loaded).find(({ where }) => where === `node/${name}`);
  if (stranded !== undefined) throw new Problem('NODE_UNKNOWN', stranded);
}
