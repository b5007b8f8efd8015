// Lists the pools of every kind, with just enough about each to tell which pods matter.
import type { InPlacePool, Input } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/internal';
import { poolView } from '@gardener-inplace/node-state/agent';
import { readableMetadata, readableNode, revisionOf } from '@gardener-inplace/node-state/internal';
import { viewPool } from '../drivers/machines/view.js';
import { type NodePool, nodePools } from '../drivers/conductor/node-pools.js';
import { conductorLease } from '../drivers/conductor/record.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { parseNodesRecord } from '../drivers/nodes/record.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { nameOf } from '../objects/helpers.js';
import { readNodesLease } from '../public/nodes-lease.js';
import { type NamedPool, type PoolObjects, poolSnapshots } from '../public/pool-snapshots.js';
import { readConductorProgress } from '../public/snapshot-needs.js';
import { noProgress, type RolloutProgress } from '../core/record/progress.js';
import { judgeHostReport } from '../drivers/nodes/in-place-pool/host-reports.js';

type Lease = ConductorSnapshot['lease'];

/**
 * Everything but the pods. Pass the Leases of conductors and of `runNodeRollout`, or their rollouts
 * are misjudged.
 */
export type ObjectsWithoutPods = Input<Omit<PoolObjects, 'pods' | 'volumes'>> & {
  readonly leases?: readonly ConductorSnapshot['lease'][] | undefined;
  readonly inPlacePools?: readonly InPlacePool[] | undefined;
};

export interface PoolOutline {
  readonly name: string;
  /**
   * Whether our planner is assumed to drain its nodes. False only for a Shoot's pool whose
   * MachineDeployments were not passed, so that it is known from the label of its nodes alone.
   */
  readonly isDriven: boolean;
  readonly members: readonly PoolNode[];
  /** The members that need an update or are in the middle of one. */
  readonly pending: readonly PoolNode[];
  /** The progress that the pool's records hold. A controller and a conductor may each have one. */
  readonly progress: readonly RolloutProgress[];
}

/** Lists the pools of the Shoot, the InPlacePools, and the pools under `runNodeRollout`. */
export function listPools(
  objects: ObjectsWithoutPods,
  nodes: readonly PoolNode[],
  now: string,
): readonly PoolOutline[] {
  const leases = objects.leases ?? [];
  const inPlacePools = objects.inPlacePools ?? [];
  return [
    ...listShootPools(objects, leases),
    ...inPlacePools.map((pool) => outlineInPlacePool(pool, nodes, now)),
    ...leases.flatMap((lease) => outlineLeasedPool(lease, nodes, objects) ?? []),
  ];
}

function listShootPools(
  objects: ObjectsWithoutPods,
  leases: readonly Lease[],
): readonly PoolOutline[] {
  if (objects.deployments.length === 0) {
    return nodePools({ nodes: objects.nodes }).map((pool) => outlineLabelledPool(pool, leases));
  }
  return poolSnapshots({ ...objects, pods: [] }).map((pool) => outlineMachinePool(pool, leases));
}

function outlineLabelledPool({ name, members }: NodePool, leases: readonly Lease[]): PoolOutline {
  return {
    name,
    isDriven: false,
    members,
    pending: members.filter(hasUpdateMarks),
    progress: listConductorProgress(name, leases),
  };
}

function outlineMachinePool({ name, snapshot }: NamedPool, leases: readonly Lease[]): PoolOutline {
  const view = viewPool(snapshot);
  const members = snapshot.nodes.map((node) => readPoolNode(readableNode(node)));
  const outdatedNames = new Set(
    view.members.filter(({ isUpdated }) => !isUpdated).map(({ node }) => node?.metadata?.name),
  );
  return {
    name,
    isDriven: true,
    members,
    pending: members.filter((member) => hasUpdateMarks(member) || outdatedNames.has(member.name)),
    progress: [...asList(view.record?.progress), ...listConductorProgress(name, leases)],
  };
}

function listConductorProgress(pool: string, leases: readonly Lease[]): readonly RolloutProgress[] {
  return leases
    .filter((lease) => readableMetadata(lease).name === conductorLease(pool).name)
    .flatMap((lease) => asList(readConductorProgress(lease)));
}

function outlineInPlacePool(
  pool: InPlacePool,
  nodes: readonly PoolNode[],
  now: string,
): PoolOutline {
  const name = nameOf(pool);
  const wanted = { revision: revisionOf(pool), kubernetesVersion: pool.spec.kubernetesVersion };
  const isUpToDate = ({ node }: PoolNode): boolean =>
    judgeHostReport(poolView(node, name).node, wanted, now) === 'up-to-date';

  const members = nodes.filter(({ node }) => selectsNode(pool, node));
  return {
    name,
    isDriven: true,
    members,
    pending: members.filter((member) => hasUpdateMarks(member) || !isUpToDate(member)),
    progress: asList(readInPlaceProgress(pool)),
  };
}

function readInPlaceProgress(pool: InPlacePool): RolloutProgress | undefined {
  const record = parseNodesRecord(pool.status?.record ?? '');

  // Between two rounds the record has no progress. It keeps what it knows about the pool's health
  // in `memory`, and a failed workload there still blocks the version.
  const betweenRounds = record?.memory?.failedWorkloads && { ...noProgress, ...record.memory };
  return record?.progress ?? betweenRounds;
}

/** Returns the pool of `runNodeRollout` that a Lease describes, or undefined if it has none. */
function outlineLeasedPool(
  lease: Lease,
  nodes: readonly PoolNode[],
  objects: ObjectsWithoutPods,
): PoolOutline | undefined {
  if (lease === undefined) return undefined;

  const pool = readNodesLease(lease, objects.nodes);
  if (!pool.ok) return undefined;

  const names = new Set(pool.value.nodes.map(({ metadata }) => metadata?.name));
  const members = nodes.filter(({ name }) => names.has(name));
  return {
    name: readableMetadata(lease).name ?? '',
    isDriven: true,
    members,
    pending: members.filter(hasUpdateMarks),
    progress: asList(parseNodesRecord(pool.value.record ?? '')?.progress),
  };
}

const hasUpdateMarks = ({ phase }: PoolNode): boolean => phase !== 'Idle';

const asList = (progress: RolloutProgress | undefined): readonly RolloutProgress[] =>
  progress ? [progress] : [];
