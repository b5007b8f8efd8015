// Checks a conductor's snapshot, and brings the stored record up to date with the nodes. Plans,
// reports and forecasts all begin with this view.
import {
  marks,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  type Result,
} from '@gardener-inplace/api';
import { requireKind, requireOptions } from '@gardener-inplace/api/internal';
import { readableMetadata } from '@gardener-inplace/node-state/internal';
import { readNodeObjects } from '../../drain/cluster.js';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { refuseDrainPodSelector, requireValidPolicy } from '../../policy/check.js';
import { type PoolPolicy, resolvePolicy } from '../../policy/policy.js';
import { resolvePolicyLimit } from '../../core/gates/limit.js';
import { parseProgress } from '../../core/record/progress-format.js';
import {
  findActiveSetAside,
  type SetAsideNodes,
  takesNoSlot,
} from '../../core/record/set-aside.js';
import { isUnavailable, type ObservedNode, observeNode } from './observe.js';
import type { ConductorSlot } from './record-slot.js';
import { conductorLease, type ConductorRecord, readConductorRecord } from './record.js';
import { isPending, syncRecord } from './slots.js';
import type { ConductorSnapshot } from './types.js';

/** A checked snapshot, with its record brought up to date. */
export interface ConductorView {
  /** The name under which the pool's conductors own their marks. */
  readonly owner: string;
  /** The nodes of the pool, sorted by name. */
  readonly nodes: readonly ObservedNode[];
  readonly byName: ReadonlyMap<string, ObservedNode>;
  /** The nodes and workloads that users have set aside. */
  readonly setAside: SetAsideNodes;
  readonly pods: readonly Pod[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly volumes: readonly PersistentVolume[];
  /** The nodes of other pools. */
  readonly otherNodes: readonly Node[];
  /** The limit, in nodes. */
  readonly maxUnavailable: number;
  /** How long a node may take to be back in service before it counts as failed. */
  readonly deadlineMilliseconds: number;
  /** The record as the Lease has it. */
  readonly stored: Result<ConductorRecord | undefined>;
  /** The record as `syncRecord` has brought it up to date. */
  readonly record: ConductorRecord | undefined;

  // The slot is stored before the patch that starts its node is sent. So each slot is in one of the
  // next three groups.

  /** The slots whose nodes have been cordoned or selected, by node name. */
  readonly started: ReadonlyMap<string, ConductorSlot>;
  /** The nodes that have a slot and are not cordoned or selected yet, except the `stalled`. */
  readonly pending: ReadonlySet<string>;
  /**
   * Pending nodes that cannot be written to. A late patch may still select them, so they count as
   * being updated instead.
   */
  readonly stalled: ReadonlySet<string>;
  /** By node name: why writes to the node keep failing. */
  readonly unwritable: ReadonlyMap<string, string>;
}

/**
 * Reads a snapshot into a view.
 *
 * @param caller the name of the exported function, for error messages
 * @throws TypeError if a field of the snapshot is missing, or the policy is invalid
 */
export function viewConductor(
  caller: string,
  snapshot: ConductorSnapshot,
  policy: PoolPolicy,
  now: string,
): ConductorView {
  requireOptions(caller, snapshot, ['pool', 'nodes', 'pods', 'budgets'], ['lease']);
  if (snapshot.lease) requireKind(snapshot.lease, 'Lease');
  requireValidPolicy(caller, policy);
  refuseDrainPodSelector(policy);

  const { nodes: allNodes, pods, budgets, volumes } = readNodeObjects(caller, snapshot);
  const isInPool = (node: Node): boolean => node.metadata?.labels?.[marks.pool] === snapshot.pool;
  const poolNodes = allNodes.filter(isInPool);
  const nodes = poolNodes.map(observeNode);
  const byName = new Map(nodes.map((observed) => [observed.name, observed]));
  const limits = resolveLimits(policy, nodes.length);

  const stored = readConductorRecord(snapshot.lease);
  const storedRecord = stored.ok ? stored.value : undefined;
  const progress = parseProgress(storedRecord?.progress);
  const setAside = findActiveSetAside([readableMetadata(snapshot.lease)], poolNodes, progress);
  const record = syncRecord(storedRecord, byName, { ...limits, setAside, now });
  const unwritable = new Map(Object.entries(snapshot.unwritable ?? {}));

  return {
    owner: conductorLease(snapshot.pool).name,
    nodes,
    byName,
    setAside,
    pods,
    budgets,
    volumes,
    otherNodes: allNodes.filter((node) => !isInPool(node)),
    ...limits,
    stored,
    record,
    ...groupSlots(record?.slots ?? [], byName, unwritable),
    unwritable,
  };
}

function resolveLimits(
  policy: PoolPolicy,
  poolSize: number,
): Pick<ConductorView, 'maxUnavailable' | 'deadlineMilliseconds'> {
  const { drainTimeoutMilliseconds, updateTimeoutMilliseconds } = resolvePolicy(policy);
  const policyLimit = resolvePolicyLimit(policy, poolSize);
  return {
    maxUnavailable: Math.min(policyLimit, policy.manualMaximumParallel ?? Infinity),
    deadlineMilliseconds: drainTimeoutMilliseconds + updateTimeoutMilliseconds,
  };
}

/** Groups the slots by whether their nodes have started, and whether the others can. */
function groupSlots(
  slots: readonly ConductorSlot[],
  byName: ConductorView['byName'],
  unwritable: ConductorView['unwritable'],
): Pick<ConductorView, 'started' | 'pending' | 'stalled'> {
  const unused = slots
    .filter((slot) => isPending(slot, byName.get(slot.node)))
    .map(({ node }) => node);
  const usedSlots = slots.filter(({ node }) => !unused.includes(node));

  return {
    started: new Map(usedSlots.map((slot) => [slot.node, slot])),
    pending: new Set(unused.filter((name) => !unwritable.has(name))),
    stalled: new Set(unused.filter((name) => unwritable.has(name))),
  };
}

/** Whether the node counts against the limit by its marks or its slot. */
export function takesSlot(view: ConductorView, observed: ObservedNode): boolean {
  const { started, stalled, setAside } = view;
  const hasSlot = started.has(observed.name) || stalled.has(observed.name);
  return (isUnavailable(observed) || hasSlot) && !takesNoSlot(setAside, observed.name);
}
