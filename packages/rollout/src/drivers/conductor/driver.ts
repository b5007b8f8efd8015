// Describes a conductor's pool to the core, as a `RolloutPool` and a `Driver`.
import type { Node } from '@gardener-inplace/api';
import { readAs } from '@gardener-inplace/node-state/internal';
import { createPoolDisruptions, createRollout } from '../../core/create.js';
import { poolKinds } from '../../core/kinds.js';
import { classifyDeparture } from '../../core/observe/nodes.js';
import { parseProgress } from '../../core/record/progress-format.js';
import type { RolloutProgress } from '../../core/record/progress.js';
import type { PoolRecord, Slot } from '../../core/record/record.js';
import { readStall } from '../../core/record/stall.js';
import type {
  Budget,
  ClusterFacts,
  Driver,
  Removal,
  RolloutContext,
  RolloutPool,
} from '../../core/types.js';
import { readNodeObjects } from '../../drain/cluster.js';
import { indexPods } from '../../drain/pods.js';
import { readPoolNode } from '../../node/pool-node.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { countWhere, lazy } from '../../objects/helpers.js';
import { recordUnreadable } from '../../objects/reasons.js';
import { factShapes } from '../../objects/shapes.js';
import { passReadingOn, readOnce } from '../../objects/shared-reading.js';
import { parsePodSelector } from '../../policy/pod-selector.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { type ConductedNode, deriveConductedNodes } from './conducted-nodes.js';
import { isSameNode, isWaiting, type ObservedNode, observeNode } from './observe.js';
import {
  conductorLease,
  type ConductorRecord,
  conductorRecordAnnotation,
  findRunningRecord,
  isRunning,
} from './record.js';
import { isOnlyDrained, seemsAutomatic } from './slots.js';
import type { DrainingSnapshot } from './types.js';
import type { ConductorView } from './view.js';

export type ConductorRollout = RolloutContext<ConductedNode>;

/** What the conductor does before it selects a node. */
export interface Abilities {
  /** It asks the node to stage its update. Default: false. */
  readonly stages?: boolean;
  /** It drains the node. A program that only reads omits this, and the record then decides. */
  readonly drains?: boolean;
}

const automaticPool = blocked(
  'POOL_SEEMS_AUTOMATIC',
  'something else keeps selecting nodes, so the pool seems to be automatic',
);

/** Creates the core's context for one plan of a conductor. */
export function createConductorRollout(
  view: ConductorView,
  snapshot: DrainingSnapshot,
  configuredPolicy: PoolPolicy,
  now: string,
  abilities: Abilities = {},
): ConductorRollout {
  const { record, stored } = view;
  const { stages = false, drains = stored.ok && stored.value?.drainsFirst === true } = abilities;
  const policy = resolvePolicy(configuredPolicy);

  // Drains in other pools use the same disruption budgets, if there are any.
  const nodesOfOtherPools = view.budgets.length === 0 ? [] : view.otherNodes.map(observeNode);
  const progress = readProgressForGates(view);
  const kind = drains ? poolKinds.conductor : poolKinds.selectingConductor;
  const pool = { kind, ...describePool(view, snapshot, progress, nodesOfOtherPools) };
  const disruptions = createPoolDisruptions(pool, policy, record && rolloutStartTime(record), {
    otherNodes: readOtherNodesLazily(snapshot),
    podSelector: selectAllButOwnPod(view),
    draining: listDrainingNodes(view, [...pool.nodes, ...nodesOfOtherPools]),
  });

  const driver: Driver<ConductedNode> = {
    limit: measureLimit(view, pool),
    unreadable: stored.ok ? undefined : unreadableRecordBlocker(snapshot.pool),
    prerequisite: () => automaticPoolBlocker(record, now),
    isInLine: (member) => isInLine(view, member),
    gates: [],
    describeOutages: () => describeOutages(pool),
    disruptions,
    followTargets: () => ({ progress, isNewRollout: isNewRollout(view) }),
    staging: stages ? {} : undefined,
    isAfterGap: snapshot.isAfterGap === true,
    classifyRemoval: (name, uid) => classifyRemoval(view, snapshot, name, uid),
    lostNodeDeadline: (startedAt) => Date.parse(startedAt) + view.deadlineMilliseconds,
  };
  return createRollout(pool, driver, policy, now);
}

/** Whether the conductor drains nodes before it selects them. Only then can it give them back. */
export const drainsFirst = ({ kind }: ConductorRollout): boolean => kind.canGiveBack;

/**
 * Reads the stored progress of the running rollout, without the nodes that lost their slot before
 * their update finished. The gates would count those as updated, and soak them as canaries.
 */
function readProgressForGates({
  stored,
  record,
  byName,
}: ConductorView): RolloutProgress | undefined {
  const previous = findRunningRecord(stored);
  if (previous === undefined || record === undefined) return undefined;

  const progress = parseProgress(previous.progress);
  if (progress === undefined) return undefined;

  const slotsOfPresentNodes = previous.slots.filter((slot) =>
    isSameNode(byName.get(slot.node), slot.uid),
  );
  const dropped = new Set(slotsOfPresentNodes.map(({ node }) => node));
  for (const { node } of [...record.slots, ...record.finished]) dropped.delete(node);

  return {
    ...progress,
    running: progress.running.filter(({ name }) => !dropped.has(name)),
    canaries: progress.canaries.filter((name) => !dropped.has(name)),
  };
}

function describePool(
  view: ConductorView,
  snapshot: DrainingSnapshot,
  progress: RolloutProgress | undefined,
  nodesOfOtherPools: readonly ObservedNode[],
): Omit<RolloutPool<ConductedNode>, 'kind'> {
  const { record } = view;
  const nodes = deriveConductedNodes(view);
  return {
    nodes,
    size: nodes.length,
    // The pool is manual for Gardener. To the core it is automatic, because we select its nodes.
    isAuto: true,
    isPaused: false,
    record: record && toPoolRecord(record, progress),
    slots: toPoolSlots(record),
    setAside: view.setAside,
    cluster: describeCluster(view, snapshot, nodesOfOtherPools),
    podsOn: readOnce(snapshot, indexPods, view.pods),
  };
}

/** Returns the record in the core's form. A conductor knows no target, and has its own slots. */
function toPoolRecord(record: ConductorRecord, progress: RolloutProgress | undefined): PoolRecord {
  return {
    templateHash: '',
    selected: {},
    ...(progress && { progress }),
    stall: readStall(record.stall),
  };
}

function toPoolSlots(record: ConductorRecord | undefined): ReadonlyMap<string, Slot> {
  const slots = record?.slots ?? [];
  return new Map(
    slots.map(({ node, uid = '', startedAt }) => [node, { uid, target: '', since: startedAt }]),
  );
}

function describeCluster(
  view: ConductorView,
  snapshot: DrainingSnapshot,
  nodesOfOtherPools: readonly ObservedNode[],
): ClusterFacts {
  return {
    ...passReadingOn(snapshot),
    nodes: [...view.nodes.map(({ node }) => node), ...view.otherNodes],
    pods: view.pods,
    budgets: view.budgets,
    volumes: view.volumes,
    awayElsewhere: nodesOfOtherPools
      .filter(({ step, failure }) => step !== undefined && failure === undefined)
      .map(({ name }) => name),
    evictions: readAs<ClusterFacts['evictions']>(snapshot.evictions, factShapes.evictions).value,
    shootInfo: snapshot.shootInfo,
    replicas: snapshot.replicas,
    answers: readAs<ClusterFacts['answers']>(snapshot.answers, factShapes.answers).value,
    unwritable: snapshot.unwritable,
    heartbeats: readAs<ClusterFacts['heartbeats']>(snapshot.heartbeats, factShapes.heartbeats)
      .value,
    resourceSlices: snapshot.resourceSlices,
  };
}

/** Returns when the rollout began, including the updates from before a change of the pool. */
function rolloutStartTime({
  startedAt,
  firstStartedAt = startedAt,
  slots,
}: ConductorRecord): number {
  return Math.min(Date.parse(firstStartedAt), ...slots.map((slot) => Date.parse(slot.startedAt)));
}

function readOtherNodesLazily({
  otherNodes,
}: DrainingSnapshot): (() => readonly Node[]) | undefined {
  return otherNodes && lazy(() => readNodeObjects('planConductor', { nodes: otherNodes }).nodes);
}

/**
 * Returns the selector of the pods that a drain evicts, or undefined if the conductor's name does
 * not fit into one. A conductor that evicted its own pod would give the node back as it exits.
 */
function selectAllButOwnPod({ owner }: ConductorView): string | undefined {
  const selector = `app.kubernetes.io/name!=${owner}`;
  return parsePodSelector(selector) && selector;
}

/**
 * Lists the nodes that are being drained, or may be at any moment. That includes the `stalled`
 * nodes: writes to them keep failing, but a patch that starts one may still arrive.
 */
function listDrainingNodes(
  { stalled }: ConductorView,
  nodes: readonly ObservedNode[],
): readonly string[] {
  return nodes
    .filter(({ name, step }) => step === 'selected' || step === 'draining' || stalled.has(name))
    .map(({ name }) => name);
}

/**
 * Counts the free slots. Every node that is not `isWorking` counts against the limit. All of them
 * are reported as `selected`, even those that are only down.
 */
function measureLimit({ maxUnavailable }: ConductorView, { nodes }: RolloutPool): Budget {
  const unavailable = countWhere(nodes, ({ isWorking }) => !isWorking);
  return {
    replicas: nodes.length,
    maxUnavailable,
    surge: 0,
    selected: unavailable,
    down: 0,
    free: maxUnavailable - unavailable,
  };
}

function unreadableRecordBlocker(pool: string): Driver['unreadable'] {
  const { namespace, name } = conductorLease(pool);
  return recordUnreadable(
    `the annotation ${conductorRecordAnnotation} of the Lease ${namespace}/${name}`,
  );
}

function automaticPoolBlocker(
  record: ConductorRecord | undefined,
  now: string,
): Blocker<'POOL_SEEMS_AUTOMATIC'> | undefined {
  return isRunning(record) && seemsAutomatic(record, now) ? automaticPool : undefined;
}

/** Whether the node is in line for a slot. */
function isInLine({ started, stalled, pending }: ConductorView, member: ConductedNode): boolean {
  if (!isWaiting(member)) return false;
  if (started.has(member.name) || stalled.has(member.name)) return false;

  // A pending node has a slot, and the patch that starts it may still arrive at any moment. Until
  // that is settled, only the pending nodes may start.
  return pending.size === 0 || pending.has(member.name);
}

/** Lists the nodes that count against the limit without a slot, each with its cause. */
function describeOutages({ nodes, slots }: RolloutPool<ConductedNode>): readonly string[] {
  return nodes
    .filter(({ name, isWorking }) => !isWorking && !slots.has(name))
    .map(({ name, outOfService }) => `${name} (${outOfService ?? 'selected'})`);
}

/**
 * Whether the stored progress belongs to a rollout that `syncRecord` has just replaced. The record
 * of the new rollout then lacks that progress.
 */
const isNewRollout = ({ stored, record }: ConductorView): boolean =>
  findRunningRecord(stored)?.progress !== record?.progress;

/** Says why the tracked node with this name and UID is leaving or has left, if that is known. */
function classifyRemoval(
  view: ConductorView,
  snapshot: DrainingSnapshot,
  name: string,
  uid: string,
): Removal | undefined {
  const observed = view.byName.get(name);

  // If the node's update had not begun, its removal says nothing about that update.
  if (!isSameNode(observed, uid) && wasOnlyDrained(view, name, uid)) return 'intended';

  // If the node disappeared while no conductor was watching, anything may have happened to it.
  if (observed === undefined) return snapshot.isAfterGap === true ? 'unseen' : undefined;
  if (!observed.isBeingRemoved) return undefined;

  const departure = classifyDeparture(observed.node, readPoolNode(observed.node), uid);
  return departure === 'intended' ? departure : undefined;
}

/** Whether the stored record proves that the node with this name and UID was not handed over. */
function wasOnlyDrained({ stored }: ConductorView, name: string, uid: string): boolean {
  const slots = findRunningRecord(stored)?.slots ?? [];
  return slots.some((slot) => slot.node === name && slot.uid === uid && isOnlyDrained(slot));
}
