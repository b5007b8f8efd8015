import { marks, type Node, type Pod, type PodDisruptionBudget, requireOptions, resolveIntOrPercent } from '@gardener-inplace/api';
import { readNodeObjects } from '../../drain/cluster.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { isReady } from '../../objects/helpers.js';
import { readableMetadata } from '../../objects/read.js';
import { checkPolicy } from '../../policy/check.js';
import { type PoolPolicy, type ResolvedPolicy, resolvePolicy } from '../../policy/policy.js';
import { parseProgress, type RolloutProgress } from '../../rollout/progress.js';
import { isLeftOut, type SetAsideNodes, setAsideNodes } from '../../rollout/set-aside.js';
import type { GateInput, GateNode } from '../../rollout/start-types.js';
import { isAway, type ObservedNode, observeNode } from './observe.js';
import { type ConductedUpdate, type ConductorRecord, type ConductorSlot, maxSlots, readConductorRecord } from './record.js';
import { failureOf, hasSucceeded, isPending, syncRecord } from './slots.js';
import type { ConductorSnapshot } from './types.js';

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
  readonly maxUnavailable: number;
  readonly deadlineMilliseconds: number;
  readonly stored: ReturnType<typeof readConductorRecord>;
  readonly record: ConductorRecord | undefined;
  /** Slots whose nodes have been selected, by node. */
  readonly started: ReadonlyMap<string, ConductorSlot>;
  /** Nodes that have a slot but have not been selected yet. */
  readonly pending: ReadonlySet<string>;
}

export function viewConductor(caller: string, snapshot: ConductorSnapshot, policy: PoolPolicy, now: string): ConductorView {
  requireOptions(caller, snapshot, ['pool', 'nodes', 'pods', 'budgets'], ['lease']);
  requireValid(caller, policy);
  const { nodes: all, pods, budgets, volumes } = readNodeObjects(caller, snapshot);
  const otherNodes = all.filter(({ metadata }) => metadata?.labels?.[marks.pool] !== snapshot.pool);
  const nodes = all
    .filter(({ metadata }) => metadata?.labels?.[marks.pool] === snapshot.pool)
    .map(observeNode)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const byName = new Map(nodes.map((seen) => [seen.name, seen]));
  const { drainTimeoutMilliseconds, updateTimeoutMilliseconds } = resolvePolicy(policy);
  const limits = {
    maxUnavailable: limitOf(caller, policy, nodes.length),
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
  const pending = new Set(slots.filter((slot) => isPending(slot, byName.get(slot.node))).map(({ node }) => node));
  const started = new Map(slots.filter(({ node }) => !pending.has(node)).map((slot) => [slot.node, slot]));
  return { nodes, byName, setAside, tracked, pods, budgets, volumes, otherNodes, ...limits, stored, record, started, pending };
}

/** A misspelt key would drop a window or a soak without notice. `resolvePolicy` checks the timeouts, and its result is accepted too. */
function requireValid(caller: string, policy: PoolPolicy & Pick<ResolvedPolicy, 'isDrainTimeoutStated'>): void {
  const { order, drainTimeout: _drain, updateTimeout: _update, healthTimeout: _health, isDrainTimeoutStated: _stated, ...rest } = policy;
  const checked = checkPolicy(typeof order === 'function' ? rest : { ...rest, order });
  if (!checked.ok) throw new TypeError(`${caller}: ${checked.errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; ')}`);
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
    setAside,
    removalOf: (name, uid) => (byName.has(name) ? (isRemovedOnPurpose(byName.get(name)!, uid) ? 'intended' : undefined) : absence),
    deadlineOf: (startedAt) => Date.parse(startedAt) + deadlineMilliseconds,
  } satisfies Partial<GateInput>;
}

const isRemovedOnPurpose = ({ isLeaving, step, node }: ObservedNode, uid: string): boolean =>
  isLeaving && (node.metadata?.uid ?? '') === uid && step !== 'updating' && isReady(node);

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

/** A percentage is rounded down, but not to zero: the pool would never move. */
function limitOf(caller: string, { manualMaximumParallel, maxUnavailable = 1 }: PoolPolicy, nodes: number): number {
  const limit = resolveIntOrPercent(maxUnavailable, nodes, 'down');
  if (!limit.ok) throw new TypeError(`${caller}: policy.maxUnavailable must be an integer or a percentage such as "25%"`);
  const atLeast = Number.parseInt(String(maxUnavailable), 10) > 0 ? 1 : 0;
  return Math.min(Math.max(atLeast, limit.value), manualMaximumParallel ?? maxSlots, maxSlots);
}

/** Whether the node counts against the limit by its marks or its slot. */
export const takesSlot = ({ started, setAside }: ConductorView, seen: ObservedNode): boolean =>
  (isAway(seen) || started.has(seen.name)) && !isLeftOut(setAside, seen.name);

/** The nodes as the rollout policy sees them. */
function gateNodes(view: ConductorView, isBlocked: (name: string) => boolean): readonly GateNode[] {
  const ends = new Map(view.record?.finished.map((update) => [update.node, endOf(update)]));
  return view.nodes.map((seen): GateNode => {
    const { node, name, step } = seen;
    const slot = view.started.get(name);
    const base = { node, isAway: takesSlot(view, seen) };
    const isReturning = slot !== undefined && step === undefined && hasSucceeded(slot, seen) && node.spec?.unschedulable !== true;
    if (failureOf(slot, seen) !== undefined) return { ...base, state: 'failed', isReturning };
    // It may end on the previous version, so it must not pass for a canary.
    if (slot?.isSuperseded === true) return { ...base, state: 'waiting', isBlocked: true, isPending: true };
    if (step !== undefined) return { ...base, state: 'updating', isUntouched: step !== 'updating' };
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
