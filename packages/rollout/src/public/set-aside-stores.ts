// Finds the objects in whose annotation a pool stores what is set aside. Depending on the kind of
// pool, that is an InPlacePool, a Lease or a MachineDeployment.
import {
  type MachineDeployment,
  type Node,
  type ObjectMeta,
  resources,
} from '@gardener-inplace/api';
import { readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import type { RolloutProgress } from '../core/record/progress.js';
import { findActiveSetAside, readSetAside, type StoredSetAside } from '../core/record/set-aside.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { leaseWrite } from '../drivers/conductor/writes.js';
import {
  isLedByManager,
  memberNodeName,
  type PoolView,
  viewPool,
} from '../drivers/machines/view.js';
import { deploymentPatch } from '../drivers/machines/writes.js';
import { isNodeOfPool, readSetAsideNodes } from '../drivers/nodes/in-place-pool/record.js';
import { parseNodesRecord, progressOrMemoryOf } from '../drivers/nodes/record.js';
import type { InPlacePoolSnapshot } from '../drivers/nodes/types.js';
import { nameOf } from '../objects/helpers.js';
import type { Write } from '../objects/write.js';
import type { LeasedPool } from './nodes-lease.js';
import type { NamedPool } from './pool-snapshots.js';
import { readConductorProgress } from './snapshot-needs.js';

type Lease = ConductorSnapshot['lease'];
type Annotations = Readonly<Record<string, string>>;

/** The nodes that a decision may be about. */
interface KnownNodes {
  readonly nodes: readonly Node[];
  /** The names of these nodes, and of those that only a Machine knows. */
  readonly nodeNames: readonly string[];
}

/** An object that stores the decisions of a pool, with what is needed to judge a new decision. */
export interface SetAsideStore extends KnownNodes {
  /** The decisions that apply, as the planner reads them. */
  readonly entries: ReadonlyMap<string, StoredSetAside>;
  readonly progress: Partial<RolloutProgress> | undefined;
  /** Returns the write that sets these annotations on the object. */
  readonly annotate: (annotations: Annotations) => Write;
}

/** Returns the one or two stores that need a decision about this name, in the order of writing. */
export function findSetAsideStores(
  pool: NamedPool | NodePool | InPlacePoolSnapshot | LeasedPool,
  name: string,
  lease: Lease,
): readonly SetAsideStore[] {
  // Each kind of pool has a key that the others lack. A `NodePool` is what remains.
  if ('review' in pool) return [readInPlacePoolStore(pool)];
  if ('labels' in pool) return [readNodesLeaseStore(pool, lease)];
  if ('snapshot' in pool) return findMachinePoolStores(pool, name, lease);

  const nodes = pool.members.map(({ node }) => node);
  return [readConductorStore(pool.name, lease, { nodes, nodeNames: nodes.map(nameOf) })];
}

/** A node that two pools select keeps both from completing, so either pool may set it aside. */
function readInPlacePoolStore(snapshot: InPlacePoolSnapshot): SetAsideStore {
  const { pool } = snapshot;
  const record = parseNodesRecord(pool.status?.record ?? '');
  // Between two rounds the record has no progress, but still remembers what has failed.
  const progress = progressOrMemoryOf(record);
  const allNodes = snapshot.nodes.map(readableNode);
  const nodes = allNodes.filter((node) => isNodeOfPool(pool, progress, node));
  const address = { resource: resources.inPlacePools, object: { name: nameOf(pool) } };

  return {
    nodes,
    nodeNames: nodes.map(nameOf),
    entries: readSetAsideNodes(pool, allNodes),
    progress,
    annotate: (annotations) => buildPatch(address, pool.metadata ?? {}, annotations),
  };
}

function readNodesLeaseStore(pool: LeasedPool, lease: Lease): SetAsideStore {
  const nodes = pool.nodes.map(readableNode);
  const metadata = readableMetadata(lease);
  const progress = parseNodesRecord(pool.record ?? '')?.progress;
  const { namespace = '', name = '' } = metadata;
  const address = { resource: resources.leases, object: { namespace, name } };

  return {
    nodes,
    nodeNames: nodes.map(nameOf),
    entries: findActiveSetAside([metadata], nodes, progress),
    progress,
    annotate: (annotations) => buildPatch(address, metadata, annotations),
  };
}

/** Builds a patch that conflicts if the object has changed since it was read. */
function buildPatch(
  address: Pick<Write, 'resource' | 'object'>,
  { uid, resourceVersion }: ObjectMeta,
  annotations: Annotations,
): Write {
  const body = { metadata: { uid, resourceVersion, annotations } };
  return { store: 'target', ...address, verb: 'patch', type: 'merge', body };
}

/**
 * A manual pool with Machines has two stores: first the Lease, which a conductor reads, and then a
 * MachineDeployment, which our controller reads. Under machine-controller-manager, the deployment
 * is written only if it has an entry for the name already. An automatic pool has no conductor, so
 * it needs only the deployment.
 */
function findMachinePoolStores(
  pool: NamedPool,
  name: string,
  lease: Lease,
): readonly SetAsideStore[] {
  const view = viewPool(pool.snapshot);
  const { nodes, deployments } = view.snapshot;
  const known = { nodes, nodeNames: [...nodes.map(nameOf), ...view.members.map(memberNodeName)] };
  const leaseStore = readConductorStore(pool.name, lease, known);
  // The holder is the deployment that stores the pool's record.
  if (view.holder === undefined) return [leaseStore];

  const withEntry = deployments.find((deployment) => hasEntry(deployment, name));
  const deploymentStore = readDeploymentStore(withEntry ?? view.holder, view, known);
  if (view.isAuto) return [deploymentStore];
  if (isLedByManager(view) && withEntry === undefined) return [leaseStore];
  return [leaseStore, deploymentStore];
}

const hasEntry = ({ metadata }: MachineDeployment, name: string): boolean =>
  readSetAside(metadata).some(([entryName]) => entryName === name);

function readDeploymentStore(
  deployment: MachineDeployment,
  { record }: PoolView,
  known: KnownNodes,
): SetAsideStore {
  return {
    ...known,
    entries: findActiveSetAside([deployment.metadata], known.nodes, record?.progress),
    progress: record?.progress,
    annotate: (annotations) => deploymentPatch(deployment, { metadata: { annotations } }),
  };
}

function readConductorStore(poolName: string, lease: Lease, known: KnownNodes): SetAsideStore {
  const metadata = lease && readableMetadata(lease);
  const progress = readConductorProgress(lease);
  return {
    ...known,
    entries: findActiveSetAside([metadata], known.nodes, progress),
    progress,
    annotate: (annotations) => leaseWrite(poolName, metadata, annotations),
  };
}
