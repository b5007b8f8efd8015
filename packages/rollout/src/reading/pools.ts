// The pools of every kind, as far as it takes to tell which pods matter.
import type { InPlacePool, Input } from '@gardener-inplace/api';
import { selectsNode } from '@gardener-inplace/api/helpers';
import { poolView } from '@gardener-inplace/node-state/agent';
import { readableMetadata, readableNode, revisionOf } from '@gardener-inplace/node-state/internal';
import { viewPool } from '../drivers/machines/view.js';
import { nodePools } from '../drivers/conductor/node-pools.js';
import { conductorLease } from '../drivers/conductor/record.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { parseNodesRecord } from '../drivers/nodes/driver.js';
import { judgeHostReport } from '../drivers/nodes/reports.js';
import { type PoolNode, readPoolNode } from '../node/pool-node.js';
import { nameOf } from '../objects/helpers.js';
import { readNodesLease } from '../public/nodes-lease.js';
import { type PoolObjects, poolSnapshots } from '../public/pool-snapshots.js';
import { conductorProgress } from '../public/rollouts.js';
import { noProgress, type RolloutProgress } from '../core/record/progress.js';

/**
 * Everything but the pods. Pass the Leases of conductors and of `runNodeRollout`, or their rollouts
 * are misjudged.
 */
export type Objects = Input<Omit<PoolObjects, 'pods' | 'volumes'>> & {
  readonly leases?: readonly ConductorSnapshot['lease'][] | undefined;
  readonly inPlacePools?: readonly InPlacePool[] | undefined;
};

export interface PoolOutline {
  readonly name: string;
  /**
   * Whether the core drains its nodes. That is not assumed of a pool that is known by its label
   * alone.
   */
  readonly isDriven: boolean;
  readonly members: readonly PoolNode[];
  /** Those that need an update or are in the middle of one. */
  readonly pending: readonly PoolNode[];
  readonly progress: readonly RolloutProgress[];
}

export const listPools = (
  objects: Objects,
  nodes: readonly PoolNode[],
  now: string,
): readonly PoolOutline[] => [
  ...gardenerPools(objects),
  ...(objects.inPlacePools ?? []).map((pool) => {
    const wanted = { revision: revisionOf(pool), kubernetesVersion: pool.spec.kubernetesVersion };
    const members = nodes.filter(({ node }) => selectsNode(pool, node));
    const pending = members.filter(
      ({ node, phase }) =>
        phase !== 'Idle' ||
        judgeHostReport(poolView(node, nameOf(pool)).node, wanted, now) !== 'up-to-date',
    );
    const record = parseNodesRecord(pool.status?.record ?? '');
    // A failed workload also blocks the version between two rounds.
    const progress =
      record?.progress ?? (record?.memory?.failedWorkloads && { ...noProgress, ...record.memory });
    return {
      name: nameOf(pool),
      isDriven: true,
      members,
      pending,
      progress: progress ? [progress] : [],
    };
  }),
  ...(objects.leases ?? []).flatMap((lease) =>
    lease === undefined ? [] : leasedPool(lease, nodes, objects),
  ),
];

function leasedPool(
  lease: NonNullable<ConductorSnapshot['lease']>,
  nodes: readonly PoolNode[],
  objects: Objects,
): PoolOutline | [] {
  const read = readNodesLease(lease, objects.nodes);
  if (!read.ok) return [];
  const names = new Set(read.value.nodes.map(({ metadata }) => metadata?.name));
  const members = nodes.filter(({ name }) => names.has(name));
  const progress = parseNodesRecord(read.value.record ?? '')?.progress;
  const pending = members.filter(({ phase }) => phase !== 'Idle');
  return {
    name: readableMetadata(lease).name ?? '',
    isDriven: true,
    members,
    pending,
    progress: progress ? [progress] : [],
  };
}

function gardenerPools(objects: Objects): readonly PoolOutline[] {
  const conducted = (pool: string): readonly RolloutProgress[] =>
    (objects.leases ?? []).flatMap(
      (lease) =>
        (readableMetadata(lease).name === conductorLease(pool).name && conductorProgress(lease)) ||
        [],
    );
  if (objects.deployments.length === 0) {
    return nodePools({ nodes: objects.nodes }).map(({ name, members }) => {
      return {
        name,
        isDriven: false,
        members,
        pending: members.filter(({ phase }) => phase !== 'Idle'),
        progress: conducted(name),
      };
    });
  }
  return poolSnapshots({ ...objects, pods: [] }).map(({ name, snapshot }) => {
    const view = viewPool(snapshot);
    const members = snapshot.nodes.map((node) => readPoolNode(readableNode(node)));
    const outdated = new Set(
      view.members.filter(({ isUpdated }) => !isUpdated).map(({ node }) => node?.metadata?.name),
    );
    const pending = members.filter((each) => each.phase !== 'Idle' || outdated.has(each.name));
    return {
      name,
      isDriven: true,
      members,
      pending,
      progress: [...(view.record?.progress ? [view.record.progress] : []), ...conducted(name)],
    };
  });
}
