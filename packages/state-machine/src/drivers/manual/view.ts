import { marks, type Node, type Pod, type PodDisruptionBudget, requireOptions } from '@gardener-inplace/api';
import { readNodeObjects } from '../../drain/cluster.js';
import { type Disruptions, disruptionsOf, indexPods } from '../../drain/disruptions.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { poolNodeOf } from '../../node/pool-node.js';
import { blocked } from '../../objects/blocker.js';
import { readableMetadata } from '../../objects/read.js';
import { readAs } from '../../objects/shape.js';
import { factShapes } from '../../objects/shapes.js';
import { requireValidPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { budgetBlockerOfHandOver } from '../../rollout/budget-gate.js';
import { controlPlaneOf } from '../../rollout/control-plane.js';
import { nodeBlocker, type NodeFacts } from '../../rollout/gates.js';
import { limitOfPolicy } from '../../rollout/limit.js';
import { removalOfLeaving } from '../../rollout/nodes.js';
import { parseProgress, type RolloutProgress } from '../../rollout/progress.js';
import { isLeftOut, type SetAsideNodes, setAsideNodes } from '../../rollout/set-aside.js';
import type { ControlPlane, NodeProgress, StartInput } from '../../rollout/start-types.js';
import { isAway, isWaiting, type ObservedNode, observeNode } from './observe.js';
import { type ConductedUpdate, type ConductorRecord, type ConductorSlot, readConductorRecord } from './record.js';
import { failureOf, hasSucceeded, isPending, syncRecord } from './slots.js';
import type { BlockerOfConductor, ConductorSnapshot } from './types.js';

/** A checked snapshot, with its record brought up to date. */
export interface ConductorView {
  /** The nodes of the pool, sorted by name. */
  readonly nodes: readonly ObservedNode[];
  readonly byName: ReadonlyMap<string, ObservedNode>;
  readonly setAside: SetAsideNodes;
  /** The nodes whose last update the stored progress still follows. */
  readonly tracked: ReadonlySet<string>;
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes: readonly PersistentVolume[];
  /** The nodes of other pools. */
  readonly otherNodes: readonly Node[];
  readonly controlPlane: ControlPlane | undefined;
  readonly maxUnavailable: number;
  readonly deadlineMilliseconds: number;
  readonly stored: ReturnType<typeof readConductorRecord>;
  readonly record: ConductorRecord | undefined;
  /** Slots whose nodes have been selected, by node. */
  readonly started: ReadonlyMap<string, ConductorSlot>;
  /** Nodes that have a slot but have not been selected yet. */
  readonly pending: ReadonlySet<string>;
  /** Pending nodes that cannot be written to. A late patch may still select them, so they count as being updated instead. */
  readonly stalled: ReadonlySet<string>;
  readonly unwritable: ReadonlyMap<string, string>;
}

export function viewConductor(caller: string, snapshot: ConductorSnapshot, policy: PoolPolicy, now: string): ConductorView {
  requireOptions(caller, snapshot, ['pool', 'nodes', 'pods', 'budgets'], ['lease']);
  requireValidPolicy(caller, policy);
  const { nodes: all, pods, budgets, volumes } = readNodeObjects(caller, snapshot);
  const otherNodes = all.filter(({ metadata }) => metadata?.labels?.[marks.pool] !== snapshot.pool);
  const nodes = all.filter(({ metadata }) => metadata?.labels?.[marks.pool] === snapshot.pool).map(observeNode);
  const byName = new Map(nodes.map((seen) => [seen.name, seen]));
  const { drainTimeoutMilliseconds, updateTimeoutMilliseconds } = resolvePolicy(policy);
  const limits = {
    maxUnavailable: Math.min(limitOfPolicy(policy, nodes.length), policy.manualMaximumParallel ?? Infinity),
    deadlineMilliseconds: drainTimeoutMilliseconds + updateTimeoutMilliseconds,
  };
  const stored = readConductorRecord(snapshot.lease);
  const before = stored.ok ? stored.value : undefined;
  const progress = parseProgress(before?.progress);
  const tracked = new Set(progress?.tracked?.map(({ name }) => name));
  const setAside = setAsideNodes(
    [readableMetadata(snapshot.lease)],
    nodes.map(({ node }) => node),
    progress,
  );
  const record = syncRecord(before, byName, { ...limits, setAside, now });
  const slots = record?.slots ?? [];
  const unwritable = new Map(Object.entries(snapshot.unwritable ?? {}));
  const unused = slots.filter((slot) => isPending(slot, byName.get(slot.node))).map(({ node }) => node);
  const progressOfSlots = {
    started: new Map(slots.filter(({ node }) => !unused.includes(node)).map((slot) => [slot.node, slot])),
    pending: new Set(unused.filter((name) => !unwritable.has(name))),
    stalled: new Set(unused.filter((name) => unwritable.has(name))),
  };
  const controlPlane = controlPlaneOf(
    nodes,
    { nodes: all, pods },
    slots.map(({ node }) => node),
    now,
  );
  const objects = { pods, budgets, volumes, otherNodes, controlPlane };
  return { nodes, byName, setAside, tracked, unwritable, stored, record, ...objects, ...limits, ...progressOfSlots };
}

/** What the rollout policy needs to know about the pool, apart from the policy and the free slots. */
export function gateFacts(view: ConductorView, snapshot: ConductorSnapshot, isBlocked: (name: string) => boolean) {
  const { stored, record, setAside, deadlineMilliseconds, byName } = view;
  const before = stored.ok && stored.value?.endedAt === undefined ? stored.value : undefined;
  const absence = snapshot.isAfterGap === true ? 'unseen' : undefined;
  return {
    nodes: gateNodes(view, isBlocked),
    pods: view.pods,
    progress: before && gateProgress(before, view),
    // A record without the stored progress is that of a new rollout.
    isNewRollout: before?.progress !== record?.progress,
    shootInfo: snapshot.shootInfo,
    replicas: snapshot.replicas,
    answers: readAs(snapshot.answers, factShapes.answers).value as ConductorSnapshot['answers'],
    setAside,
    controlPlane: view.controlPlane,
    removalOf: (name, uid) => (byName.has(name) ? (isRemovedOnPurpose(byName.get(name)!, uid) ? 'intended' : undefined) : absence),
    deadlineOf: (startedAt) => Date.parse(startedAt) + deadlineMilliseconds,
  } satisfies Partial<StartInput>;
}

const isRemovedOnPurpose = ({ isLeaving, node }: ObservedNode, uid: string): boolean =>
  isLeaving && removalOfLeaving(node, poolNodeOf(node), uid) === 'intended';

/** The policy's state without the nodes that gave up their slot unfinished. It would take them for updated, and soak them as canaries. */
function gateProgress(before: ConductorRecord, { record, byName }: ConductorView): RolloutProgress | undefined {
  const progress = parseProgress(before.progress);
  if (record === undefined || progress === undefined) return undefined;
  const dropped = new Set(
    before.slots.filter(({ node, uid }) => byName.has(node) && byName.get(node)!.node.metadata?.uid === uid).map(({ node }) => node),
  );
  for (const { node } of [...record.slots, ...record.finished]) dropped.delete(node);
  const { running, canaries } = progress;
  return {
    ...progress,
    running: running.filter(({ name }) => !dropped.has(name)),
    canaries: canaries.filter((name) => !dropped.has(name)),
  };
}

/** Whether the node counts against the limit by its marks or its slot. */
export const takesSlot = ({ started, stalled, setAside }: ConductorView, seen: ObservedNode): boolean =>
  (isAway(seen) || started.has(seen.name) || stalled.has(seen.name)) && !isLeftOut(setAside, seen.name);

/** The nodes as the rollout policy sees them. */
function gateNodes(view: ConductorView, isBlocked: (name: string) => boolean): readonly NodeProgress[] {
  const ends = new Map(view.record?.finished.map((update) => [update.node, endOf(update)]));
  return view.nodes.map((seen): NodeProgress => {
    const { node, name, step } = seen;
    const slot = view.started.get(name);
    const base = { node, isAway: takesSlot(view, seen) };
    const isReturning = slot !== undefined && step === undefined && hasSucceeded(slot, seen) && node.spec?.unschedulable !== true;
    if (failureOf(slot, seen) !== undefined) return { ...base, state: 'failed', isReturning };
    // It may end on the previous version, so it must not pass for a canary.
    if (slot?.isSuperseded === true) return { ...base, state: 'waiting', isBlocked: true, isPending: true };
    if (step !== undefined || view.stalled.has(name)) return { ...base, state: 'updating', isUntouched: step !== 'updating' };
    if (slot !== undefined) return { ...base, state: 'updating', isReturning };
    if (seen.isCandidate) return { ...base, state: 'waiting', isBlocked: isBlocked(name), isPending: view.pending.has(name) };
    return {
      ...base,
      state: 'done',
      endedAt: ends.get(name),
      hasSuccess: seen.success !== undefined,
      isUpdated: ends.has(name) && !seen.isLeaving,
    };
  });
}

const longestReturnMilliseconds = 10 * 60_000;

/** If no conductor was running, the end is seen hours late. Taken as the duration of an update, that would fit into no window. */
const endOf = ({ endedAt = '', updatedAt = endedAt }: ConductedUpdate): string =>
  Date.parse(endedAt) - Date.parse(updatedAt) > longestReturnMilliseconds ? updatedAt : endedAt;

/** The drains of other pools use the same disruption budgets. */
export function disruptionsOfConductor(
  { nodes, otherNodes, pods, budgets, volumes, record, stalled }: ConductorView,
  policy: PoolPolicy,
): Disruptions {
  const all = [...nodes, ...(budgets.length === 0 ? [] : otherNodes.map(observeNode))];
  // Updates that began before the pool was changed again count too.
  const starts = record && [record.firstStartedAt ?? record.startedAt, ...record.slots.map(({ startedAt }) => startedAt)].map(Date.parse);
  return disruptionsOf({
    nodes: all.map(({ node }) => node),
    podsOn: indexPods(pods),
    budgets,
    volumes,
    draining: all.filter(({ name, step }) => step === 'selected' || step === 'draining' || stalled.has(name)).map(({ name }) => name),
    override: { budgets: policy.drainDespiteImpossibleBudgets, rolloutStart: starts && Math.min(...starts) },
    canGiveBack: false,
  });
}

/** A conductor has always reported these gates under two codes of its own. */
const renamed: ReadonlySet<string> = new Set(['GARDENLET', 'SCALED_DOWN', 'FOREIGN_CORDON', 'NOT_READY', 'NODE_TAINTED']);

/** What the gates for the state of a node say about each waiting node, and its disruption budgets if they are given. */
export function obstaclesOf(
  view: ConductorView,
  policy: PoolPolicy,
  now: string,
  disruptions?: Disruptions,
): ReadonlyMap<string, BlockerOfConductor> {
  const podsOn = indexPods(view.pods);
  const found = new Map<string, BlockerOfConductor>();
  for (const { name, node, outOfService } of view.nodes.filter(isWaiting)) {
    const facts: NodeFacts = { pods: podsOn(name), now, policy, selection: 'handed-over', isTracked: view.tracked.has(name) };
    const fault = view.unwritable.get(name);
    const blocker =
      fault === undefined
        ? (nodeBlocker(node, facts) ?? (disruptions && budgetBlockerOfHandOver(disruptions, name)))
        : blocked('NODES_SKIPPED', fault);
    if (blocker === undefined) continue;
    const code = !renamed.has(blocker.code) ? blocker.code : outOfService === undefined ? 'MANAGED_ELSEWHERE' : 'OUT_OF_SERVICE';
    // A further gate keeps its own code. The type lists only today's, because widening it would break exhaustive switches.
    found.set(name, { ...blocker, code } as BlockerOfConductor);
  }
  return found;
}
