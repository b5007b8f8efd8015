import { marks, type Node, type Pod, type PodDisruptionBudget, requireOptions, resolveIntOrPercent } from '@gardener-inplace/api';
import type { PersistentVolume } from '../drain/local-volumes.js';
import { readNodeObjects } from '../node-pool/node-objects.js';
import { checkPolicy } from '../policy/check.js';
import type { GateNode } from '../policy/gate-types.js';
import { parseProgress, type RolloutProgress } from '../policy/progress.js';
import { type PoolPolicy, type ResolvedPolicy, resolvePolicy } from '../pool/policy.js';
import { type ObservedNode, observeNode } from './observe.js';
import { type ConductedUpdate, type ConductorRecord, type ConductorSlot, maxSlots, readConductorRecord } from './record.js';
import { failureOf, isPending, syncRecord } from './slots.js';
import type { ConductorSnapshot } from './types.js';

/** A checked snapshot, with its record brought up to date. */
export interface ConductorView {
  /** The nodes of the pool, sorted by name. */
  readonly nodes: readonly ObservedNode[];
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
  const record = syncRecord(stored.ok ? stored.value : undefined, byName, { ...limits, now });
  const slots = record?.slots ?? [];
  const pending = new Set(slots.filter((slot) => isPending(slot, byName.get(slot.node))).map(({ node }) => node));
  const started = new Map(slots.filter(({ node }) => !pending.has(node)).map((slot) => [slot.node, slot]));
  return { nodes, pods, budgets, volumes, otherNodes, ...limits, stored, record, started, pending };
}

/** A misspelt key would drop a window or a soak without notice. `resolvePolicy` checks the timeouts, and its result is accepted too. */
function requireValid(caller: string, policy: PoolPolicy & Pick<ResolvedPolicy, 'isDrainTimeoutStated'>): void {
  const { order, drainTimeout: _drain, updateTimeout: _update, healthTimeout: _health, isDrainTimeoutStated: _stated, ...rest } = policy;
  const checked = checkPolicy(typeof order === 'function' ? rest : { ...rest, order });
  if (!checked.ok) throw new TypeError(`${caller}: ${checked.errors.map(({ field, detail }) => `policy.${field} ${detail}`).join('; ')}`);
}

/** The policy's state without the nodes that lost their slot unfinished. It would take them for updated, and soak them as canaries. */
export function gateProgress({ record, stored }: ConductorView): RolloutProgress | undefined {
  const progress = parseProgress(record?.progress);
  if (record === undefined || progress === undefined || !stored.ok) return undefined;
  const lost = new Set(stored.value?.slots.map(({ node }) => node));
  for (const { node } of [...record.slots, ...record.finished]) lost.delete(node);
  const { running, canaries } = progress;
  return { ...progress, running: running.filter(({ name }) => !lost.has(name)), canaries: canaries.filter((name) => !lost.has(name)) };
}

/** A percentage is rounded down, but not to zero: the pool would never move. */
function limitOf(caller: string, { manualMaximumParallel, maxUnavailable = 1 }: PoolPolicy, nodes: number): number {
  const limit = resolveIntOrPercent(maxUnavailable, nodes, 'down');
  if (!limit.ok) throw new TypeError(`${caller}: policy.maxUnavailable must be an integer or a percentage such as "25%"`);
  const atLeast = Number.parseInt(String(maxUnavailable), 10) > 0 ? 1 : 0;
  return Math.min(Math.max(atLeast, limit.value), manualMaximumParallel ?? maxSlots, maxSlots);
}

/** The nodes as the rollout policy sees them. */
export function gateNodes({ nodes, started, record }: ConductorView, isBlocked: (name: string) => boolean): readonly GateNode[] {
  const ends = new Map(record?.finished.map((update) => [update.node, endOf(update)]));
  return nodes.map((seen): GateNode => {
    const { node, name } = seen;
    const slot = started.get(name);
    if (failureOf(slot, seen) !== undefined) return { node, state: 'failed' };
    // It may end on the previous version, so it must not pass for a canary.
    if (slot?.isSuperseded === true) return { node, state: 'waiting', isBlocked: true };
    if (slot !== undefined || seen.step !== undefined) return { node, state: 'updating' };
    return seen.isCandidate ? { node, state: 'waiting', isBlocked: isBlocked(name) } : { node, state: 'done', endedAt: ends.get(name) };
  });
}

const longestReturnMilliseconds = 10 * 60_000;

/** If no conductor was running, the end is seen hours late. Taken as the duration of an update, that would fit into no window. */
const endOf = ({ endedAt = '', updatedAt = endedAt }: ConductedUpdate): string =>
  Date.parse(endedAt) - Date.parse(updatedAt) > longestReturnMilliseconds ? updatedAt : endedAt;
