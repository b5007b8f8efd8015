import {
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  requireOptions,
} from '@gardener-inplace/api';
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { refuseStayingPods, requireValidPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { resolvePolicyLimit } from '../../core/gates/limit.js';
import { parseProgress } from '../../core/record/progress-format.js';
import {
  findActiveSetAside,
  type SetAsideNodes,
  takesNoSlot,
} from '../../core/record/set-aside.js';
import { isUnavailable, type ObservedNode, observeNode } from './observe.js';
import {
  conductorLease,
  type ConductorRecord,
  type ConductorSlot,
  readConductorRecord,
} from './record.js';
import { isPending, syncRecord } from './slots.js';
import type { ConductorSnapshot } from './types.js';

/** A checked snapshot, with its record brought up to date. */
export interface ConductorView {
  /** The name under which the pool's conductors own their marks. */
  readonly owner: string;
  /** The nodes of the pool, sorted by name. */
  readonly nodes: readonly ObservedNode[];
  readonly byName: ReadonlyMap<string, ObservedNode>;
  readonly setAside: SetAsideNodes;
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
  /**
   * Pending nodes that cannot be written to. A late patch may still select them, so they count as
   * being updated instead.
   */
  readonly stalled: ReadonlySet<string>;
  readonly unwritable: ReadonlyMap<string, string>;
}

export function viewConductor(
  caller: string,
  snapshot: ConductorSnapshot,
  policy: PoolPolicy,
  now: string,
): ConductorView {
  requireOptions(caller, snapshot, ['pool', 'nodes', 'pods', 'budgets'], ['lease']);
  requireValidPolicy(caller, policy);
  refuseStayingPods(policy);
  const { nodes: all, pods, budgets, volumes } = readNodeObjects(caller, snapshot);
  const otherNodes = all.filter(({ metadata }) => metadata?.labels?.[marks.pool] !== snapshot.pool);
  const nodes = all
    .filter(({ metadata }) => metadata?.labels?.[marks.pool] === snapshot.pool)
    .map(observeNode);
  const byName = new Map(nodes.map((observed) => [observed.name, observed]));
  const { drainTimeoutMilliseconds, updateTimeoutMilliseconds } = resolvePolicy(policy);
  const limits = {
    maxUnavailable: Math.min(
      resolvePolicyLimit(policy, nodes.length),
      policy.manualMaximumParallel ?? Infinity,
    ),
    deadlineMilliseconds: drainTimeoutMilliseconds + updateTimeoutMilliseconds,
  };
  const stored = readConductorRecord(snapshot.lease);
  const before = stored.ok ? stored.value : undefined;
  const progress = parseProgress(before?.progress);
  const setAside = findActiveSetAside(
    [readableMetadata(snapshot.lease)],
    nodes.map(({ node }) => node),
    progress,
  );
  const record = syncRecord(before, byName, { ...limits, setAside, now });
  const slots = record?.slots ?? [];
  const unwritable = new Map(Object.entries(snapshot.unwritable ?? {}));
  const unused = slots
    .filter((slot) => isPending(slot, byName.get(slot.node)))
    .map(({ node }) => node);
  const progressOfSlots = {
    started: new Map(
      slots.filter(({ node }) => !unused.includes(node)).map((slot) => [slot.node, slot]),
    ),
    pending: new Set(unused.filter((name) => !unwritable.has(name))),
    stalled: new Set(unused.filter((name) => unwritable.has(name))),
  };
  const objects = { pods, budgets, volumes, otherNodes };
  return {
    owner: conductorLease(snapshot.pool).name,
    nodes,
    byName,
    setAside,
    unwritable,
    stored,
    record,
    ...objects,
    ...limits,
    ...progressOfSlots,
  };
}

/** Whether the node counts against the limit by its marks or its slot. */
export const takesSlot = (
  { started, stalled, setAside }: ConductorView,
  observed: ObservedNode,
): boolean =>
  (isUnavailable(observed) || started.has(observed.name) || stalled.has(observed.name)) &&
  !takesNoSlot(setAside, observed.name);
