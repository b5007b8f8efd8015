// Exported functions that serve several planners. They check the caller's objects, which the
// planners do not repeat.
import {
  type MachineDeployment,
  type Node,
  type ObjectMeta,
  requireOptions,
  requireTimestamp,
  resources,
  type Result,
} from '@gardener-inplace/api';
import type { ObjectInput } from '@gardener-inplace/node-state';
import { readableMetadata, readableNode } from '@gardener-inplace/node-state/internal';
import { type AwaitedWorkload, workloadsToRead } from '../core/observe/evicted-workloads.js';
import { followedNodes } from '../core/record/record.js';
import { readSnapshot, type SnapshotInput } from '../drivers/machines/snapshot.js';
import { memberNodeName, viewPool } from '../drivers/machines/view.js';
import { deploymentPatch } from '../drivers/machines/writes.js';
import type { NodePool } from '../drivers/conductor/node-pools.js';
import { readConductorRecord } from '../drivers/conductor/record.js';
import type { ConductorSnapshot } from '../drivers/conductor/types.js';
import { leaseWrite } from '../drivers/conductor/writes.js';
import { parseNodesRecord } from '../drivers/nodes/driver.js';
import { isNodeOfPool, readSetAsideNodes } from '../drivers/nodes/sharing.js';
import type { InPlacePoolSnapshot, NodesSnapshot } from '../drivers/nodes/types.js';
import { readPoolNode } from '../node/pool-node.js';
import { isReady, nameOf } from '../objects/helpers.js';
import { readablePod } from '../objects/read.js';
import { timestamp } from '../objects/time.js';
import type { Write } from '../objects/write.js';
import { namespacesWithStops } from '../core/record/failed-workload.js';
import { parseProgress } from '../core/record/progress-format.js';
import { noProgress, type RolloutProgress } from '../core/record/progress.js';
import * as aside from '../core/record/set-aside.js';
import { poolRecordOf } from './machines.js';
import type { LeasedPool } from './nodes-lease.js';
import type { NamedPool } from './pool-snapshots.js';

export function conductorProgress(lease: ConductorSnapshot['lease']): RolloutProgress | undefined {
  const stored = readConductorRecord(lease);
  return stored.ok ? parseProgress(stored.value?.progress) : undefined;
}

const readStoredProgress = (
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): RolloutProgress | undefined =>
  'lease' in pool ? conductorProgress(pool.lease) : parseNodesRecord(pool.record ?? '')?.progress;

/**
 * For `waitForPods`: the UIDs of the workloads that lost a pod in the last wave. A snapshot that
 * leaves out pods of other nodes must keep the pods of these workloads, and of those that run on
 * the pool's nodes.
 *
 * @example evictedWorkloads({ lease }) // for planConductor; pass { record } for planNodes
 */
export const evictedWorkloads = (
  pool: Pick<ConductorSnapshot, 'lease'> | Pick<NodesSnapshot, 'record'>,
): readonly string[] => readStoredProgress(pool)?.workloads.map(([uid]) => uid) ?? [];

/**
 * The namespaces of the workloads that have stopped a rollout. A snapshot that leaves out pods of
 * other nodes must keep all pods of these namespaces, or a workload that runs elsewhere counts as
 * gone.
 *
 * @example
 * awaitedNamespaces({ record });
 * // for planNodes; pass { lease } for planConductor, and { deployments } for planPool
 */
export function awaitedNamespaces(
  pool:
    | Pick<ConductorSnapshot, 'lease'>
    | Pick<NodesSnapshot, 'record'>
    | { readonly deployments: readonly ObjectInput<MachineDeployment>[] },
): readonly string[] {
  if ('deployments' in pool) {
    return namespacesWithStops(poolRecordOf(pool.deployments)?.progress?.failedWorkloads);
  }
  if ('lease' in pool) {
    return namespacesWithStops(conductorProgress(pool.lease)?.failedWorkloads);
  }
  const { memory, progress } = parseNodesRecord(pool.record ?? '') ?? {};
  return namespacesWithStops((progress ?? memory)?.failedWorkloads);
}

/**
 * The nodes that a record of `planNodes` or of an InPlacePool still follows. A snapshot needs their
 * pods even if they have left the pool. An unreadable record names no node, and the planner stops
 * for it.
 *
 * @example nodesInRecord({ record: pool.status?.record }).has('metal-1')
 */
export function nodesInRecord(pool: Pick<NodesSnapshot, 'record'>): ReadonlySet<string> {
  const { selected = {}, memory, progress } = parseNodesRecord(pool.record ?? '') ?? {};
  return new Set([
    ...Object.keys(selected),
    ...followedNodes({ ...noProgress, ...memory, ...progress }),
  ]);
}

/**
 * For `waitForPods`: the workloads that have fewer pods than before the last wave, at most 100.
 * Read them, and put their `spec.replicas` into the snapshot's `replicas`. Otherwise the rollout
 * cannot tell a scale-down from pods that are not created, and waits for an hour. It takes the
 * snapshot of any planner; for an InPlacePool, pass `{ record: pool.status?.record, pods }`.
 *
 * @example
 * planConductor(
 *   { ...snapshot, replicas: await readReplicas(client, awaitedWorkloads(snapshot)) },
 *   policy,
 *   new Date(),
 * );
 */
export function awaitedWorkloads(
  pool:
    | SnapshotInput
    | Pick<ConductorSnapshot, 'lease' | 'pods'>
    | Pick<NodesSnapshot, 'record' | 'pods'>,
): readonly AwaitedWorkload[] {
  if ('lease' in pool || 'record' in pool) {
    const progress = readStoredProgress(pool);
    return progress?.workloadFacts === undefined
      ? []
      : workloadsToRead(progress, pool.pods.map(readablePod));
  }
  const { deployments, pods = [], otherPods = [] } = readSnapshot(pool).snapshot;
  const progress = poolRecordOf(deployments)?.progress;
  return progress?.workloadFacts === undefined
    ? []
    : workloadsToRead(progress, [...pods, ...otherPods]);
}

/** These keep the annotation small enough to share an object with a record. */
const maximumSetAside = 50;
const maximumSetAsideReasonLength = 200;

/** Where a pool's decisions are stored, and what they may be about. */
interface Place {
  /** The decisions that apply, as the planner reads them. */
  readonly entries: ReadonlyMap<string, aside.StoredSetAside>;
  readonly nodes: readonly Node[];
  /** Also the names of nodes that only a Machine knows. */
  readonly names: readonly string[];
  readonly progress: Partial<RolloutProgress> | undefined;
  readonly write: (annotations: Readonly<Record<string, string>>) => Write;
}

const decidedOn = (
  holder: ObjectMeta | undefined,
  nodes: Place['nodes'],
  progress: Place['progress'],
) => ({
  entries: aside.findActiveSetAside([holder], nodes, progress),
  progress,
});

/**
 * A manual pool with Machines has two places: the Lease for a conductor, and then a
 * MachineDeployment for our controller.
 */
function findGardenerPlaces(
  pool: NamedPool | NodePool,
  name: string,
  lease: ConductorSnapshot['lease'],
): readonly Place[] {
  const view = 'snapshot' in pool ? viewPool(pool.snapshot) : undefined;
  const nodes = 'snapshot' in pool ? view!.snapshot.nodes : pool.members.map(({ node }) => node);
  const known = {
    nodes,
    names: [...nodes.map(nameOf), ...(view?.members.map(memberNodeName) ?? [])],
  };
  const metadata = lease && readableMetadata(lease);
  const ofLease: Place = {
    ...known,
    ...decidedOn(metadata, nodes, conductorProgress(lease)),
    write: (annotations) => leaseWrite(pool.name, metadata, annotations),
  };
  if (view?.holder === undefined) return [ofLease];
  const noted = view.snapshot.deployments.find((deployment) =>
    aside.readSetAside(deployment.metadata).some(([each]) => each === name),
  );
  const holder = noted ?? view.holder;
  const write: Place['write'] = (annotations) =>
    deploymentPatch(holder, { metadata: { annotations } });
  const ofDeployment = {
    ...known,
    ...decidedOn(holder.metadata, nodes, view.record?.progress),
    write,
  };
  if (view.isAuto) return [ofDeployment];
  return noted === undefined && view.snapshot.leader === 'machine-controller-manager'
    ? [ofLease]
    : [ofLease, ofDeployment];
}

/** A node that two pools select keeps both from completing, so either may set it aside. */
function findInPlacePoolPlace({ pool, nodes: given }: InPlacePoolSnapshot): Place {
  const record = parseNodesRecord(pool.status?.record ?? '');
  const progress = record?.progress ?? record?.memory;
  const all = given.map(readableNode);
  const nodes = all.filter((node) => isNodeOfPool(pool, progress, node));
  const { uid, resourceVersion } = pool.metadata ?? {};
  const write: Place['write'] = (annotations) => ({
    store: 'target',
    resource: resources.inPlacePools,
    object: { name: nameOf(pool) },
    ...annotating({ uid, resourceVersion }, annotations),
  });
  return {
    nodes,
    names: nodes.map(nameOf),
    entries: readSetAsideNodes(pool, all),
    progress,
    write,
  };
}

function findLeasedPoolPlace(
  { nodes: given, record }: LeasedPool,
  lease: ConductorSnapshot['lease'],
): Place {
  const nodes = given.map(readableNode);
  const metadata = readableMetadata(lease);
  const { namespace = '', name = '', uid, resourceVersion } = metadata;
  const address = {
    store: 'target',
    resource: resources.leases,
    object: { namespace, name },
  } as const;
  const write: Place['write'] = (annotations) => ({
    ...address,
    ...annotating({ uid, resourceVersion }, annotations),
  });
  return {
    nodes,
    names: nodes.map(nameOf),
    ...decidedOn(metadata, nodes, readStoredProgress({ record })),
    write,
  };
}

const annotating = (precondition: object, annotations: object) =>
  ({ verb: 'patch', type: 'merge', body: { metadata: { ...precondition, annotations } } }) as const;

const refused = (code: string, value: string, detail: string): Result<never> => ({
  ok: false,
  error: { code, value, detail },
});

/**
 * The write that sets a node aside, or takes that back if `decision` is undefined. Rollouts then go
 * on without the node: it is not started, counts neither as failed nor as a canary, and takes no
 * slot. The node need not exist any more. The value is undefined if nothing changes. A manual pool
 * with Machines may need two writes, so read again and ask again until then.
 *
 * With `accepted`, the name may be the `workload` of a blocker's action. The rollout then goes on
 * although that has failed on updated nodes.
 *
 * @param options.lease the Lease of a `LeasedPool`, or the conductor's for a manual pool of
 *   Gardener; undefined if it does not exist
 * @returns the error `NODE_UNKNOWN`, `NOT_IN_SERVICE` for a node that cannot be accepted,
 *   `UPDATE_RUNNING` while a Ready node is being updated, `NOT_A_NODE` for another decision about a
 *   workload, or `TOO_MANY_SET_ASIDE` beyond 50 nodes
 * @example
 * setAsideWrite(
 *   pool,
 *   'gpu-3',
 *   { as: 'repair', reason: 'waiting for a mainboard' },
 *   { now: new Date(), lease },
 * );
 */
export function setAsideWrite(
  pool: NamedPool | NodePool | InPlacePoolSnapshot | LeasedPool,
  name: string,
  decision: aside.SetAside | undefined,
  options: Partial<Pick<ConductorSnapshot, 'lease'>> & { readonly now: string | Date },
): Result<Write | undefined> {
  requireOptions('setAsideWrite', options, ['now']);
  const at = timestamp(
    Math.floor(Date.parse(requireTimestamp(options.now, 'setAsideWrite: now')) / 1000) * 1000,
  );
  if (decision !== undefined && !Object.hasOwn(aside.setAsideKinds, decision.as)) {
    throw new TypeError(
      `setAsideWrite: "as" must be one of ${Object.keys(aside.setAsideKinds).join(', ')}`,
    );
  }
  const places = findPlaces(pool, name, options.lease);
  const results = places.map((place) =>
    (aside.isWorkloadName(name) ? acceptAt : writeAt)(place, name, decision, at),
  );
  const known = results.filter((result) => result.ok || result.error.code !== 'NODE_UNKNOWN');
  return (
    known.find((result) => !result.ok) ??
    known.find((result) => result.ok && result.value !== undefined) ??
    known[0] ??
    results[0]!
  );
}

function findPlaces(
  pool: NamedPool | NodePool | InPlacePoolSnapshot | LeasedPool,
  name: string,
  lease: ConductorSnapshot['lease'],
): readonly Place[] {
  if ('review' in pool) return [findInPlacePoolPlace(pool)];
  if ('labels' in pool) return [findLeasedPoolPlace(pool, lease)];
  return findGardenerPlaces(pool, name, lease);
}

function acceptAt(
  place: Place,
  name: string,
  decision: aside.SetAside | undefined,
  at: string,
): Result<Write | undefined> {
  const failed = place.progress?.failedWorkloads?.find((each) => each.name === name);
  if (failed === undefined) {
    return refused(
      'NODE_UNKNOWN',
      name,
      'no such workload has failed on an updated node of the pool',
    );
  }
  if (decision !== undefined && decision.as !== 'accepted') {
    return refused('NOT_A_NODE', name, 'a workload can only be accepted');
  }
  const { entries } = place;
  const reason = decision?.reason?.slice(0, maximumSetAsideReasonLength) || undefined;
  if (entries.get(name)?.as === decision?.as && entries.get(name)?.reason === reason) {
    return { ok: true, value: undefined };
  }
  return writeWith(
    place,
    entries,
    name,
    decision && { as: decision.as, reason, at, updatedAt: failed.seenAt },
  );
}

function writeWith(
  { write }: Place,
  before: ReadonlyMap<string, aside.StoredSetAside>,
  name: string,
  entry?: aside.StoredSetAside,
) {
  const entries = new Map(before);
  if (entry === undefined) entries.delete(name);
  else entries.set(name, entry);
  if (entry !== undefined && entries.size > maximumSetAside) {
    return refused(
      'TOO_MANY_SET_ASIDE',
      name,
      `${maximumSetAside} nodes of the pool are set aside already`,
    );
  }
  return {
    ok: true,
    value: write({ [aside.setAsideAnnotation]: JSON.stringify(Object.fromEntries(entries)) }),
  } as const;
}

function writeAt(
  place: Place,
  name: string,
  decision: aside.SetAside | undefined,
  at: string,
): Result<Write | undefined> {
  const { entries, nodes, names, progress } = place;
  const before = entries.get(name);
  const node = nodes.find((each) => nameOf(each) === name);
  const uid = aside.knownUid(name, node, progress) ?? before?.uid;
  if (before === undefined && uid === undefined && !names.includes(name)) {
    return refused('NODE_UNKNOWN', name, 'the pool has no such node');
  }
  const reason = decision?.reason?.slice(0, maximumSetAsideReasonLength) || undefined;
  if (before?.as === decision?.as && before?.reason === reason) {
    return { ok: true, value: undefined };
  }
  const poolNode = node && readPoolNode(node);
  if (decision?.as === 'accepted' && (poolNode?.phase !== 'Idle' || poolNode.away !== undefined)) {
    return refused(
      'NOT_IN_SERVICE',
      name,
      'only a node that is in service and needs no update can be accepted as it is',
    );
  }
  const track = progress?.tracked?.find((each) => each.name === name);
  const isAtWork =
    poolNode !== undefined &&
    isReady(poolNode.node) &&
    ['Selected', 'Draining', 'Ready', 'Updating'].includes(poolNode.phase);
  if (
    decision !== undefined &&
    isAtWork &&
    track?.state === 'updating' &&
    track.hasFailed !== true
  ) {
    return refused(
      'UPDATE_RUNNING',
      name,
      'its update is still running, and would no longer count against maxUnavailable',
    );
  }
  const updatedAt = decision?.as === 'accepted' ? poolNode?.updatedAt : undefined;
  return writeWith(
    place,
    entries,
    name,
    decision && { as: decision.as, reason, at, uid, updatedAt },
  );
}
