// Reads from the record of an InPlacePool, and from its claims, what it is doing with each node.
// That is the pool's *use* of the node. Other pools that select the same node go by it to decide
// whether they may update the node, and whether it counts against their limits.
import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { decodeNode, holdsSlot, poolNamedIn } from '@gardener-inplace/node-state/internal';
import { listClosedNodes } from '../../../../core/gates/closing.js';
import { classifySoak, runningTrial } from '../../../../core/proof/state.js';
import { collectSlots } from '../../../../core/record/record.js';
import { unpackUnhealthyNodes } from '../../../../core/record/unhealthy.js';
import { findStartupTaint } from '../../../../node/taints.js';
import { isReady, nameOf } from '../../../../objects/helpers.js';
import type { NodesRecord } from '../../record.js';
import type { StoredProgress } from '../record.js';

/** What a pool may be doing with a node. If several pools use a node, the earliest entry counts. */
export const nodeUses = [
  // The pool has claimed the node, and the update has failed.
  'failed',
  // The pool has claimed the node.
  'claimed',
  // The node is not claimed yet, but has a stored slot or is closed to new pods before its turn.
  'granted',
  // The claim is gone, but the record does not show the result of the update yet.
  'returning',
  // The pool has recorded the node as unhealthy.
  'unhealthy',
  // The node was last seen degraded, not Ready, failing or missing, or has yet to pass a check.
  'unproven',
  // The node is unhealthy, and a workload that has failed on it stops the pool.
  'suspect',
  // The node is a canary during the soak or the trial.
  'canary',
] as const;

export type NodeUse = (typeof nodeUses)[number];

/** The words for each use, as in the message "NODE is being updated by pool NAME". */
export const usePhrases: Readonly<Record<NodeUse, string>> = {
  failed: 'has failed under',
  claimed: 'is being updated by',
  granted: 'is about to be updated by',
  returning: 'is being returned to service by',
  unhealthy: 'has been unhealthy since its update by',
  unproven: 'has not proved healthy since its update by',
  suspect: 'has a failed application in',
  canary: 'is a canary of',
};

/** Whether a node with this use counts against the limits of the pools. */
export function isOutOfServiceUse(use: NodeUse | undefined): boolean {
  return use !== undefined && use !== 'suspect' && use !== 'canary';
}

/**
 * Whether a node with this use returns to service without manual action. Undefined stands for an
 * unavailable node that no pool uses. It is simply down, and does not.
 */
export function comesBack(use: NodeUse | undefined): boolean {
  if (use === undefined) return false;
  return use !== 'failed' && use !== 'unhealthy' && use !== 'suspect';
}

/** Whether the node exists and takes pods. */
export function isInService(node: Node | undefined): boolean {
  return node !== undefined && !isDown(node) && findStartupTaint(node) === undefined;
}

export const isDown = (node: Node): boolean => !isReady(node) || node.spec?.unschedulable === true;

interface UseFacts {
  readonly pool: InPlacePool;
  readonly record: NodesRecord | undefined;
  readonly stored: StoredProgress;
  /** Every node of the cluster, by name. */
  readonly nodes: ReadonlyMap<string, Node>;
  readonly members: ReadonlyMap<string, Node>;
  /** The names of the nodes on which a workload has failed and so stopped the pool. */
  readonly suspects: readonly string[];
  readonly now: string;
}

/** Returns the pool's use of each node, by name. Each step overrides the steps before it. */
export function readNodeUses(facts: UseFacts): ReadonlyMap<string, NodeUse> {
  const { tracked = [] } = facts.stored;
  const uses = new Map<string, NodeUse>();

  for (const name of listCanariesUnderProof(facts)) uses.set(name, 'canary');

  for (const { name, state } of tracked) {
    // The pool needs neither a node that is updated and Ready (`back`), nor one that is in the
    // record only to keep its baseline for the next version (`waiting`).
    if (state === 'back' || state === 'waiting') continue;
    uses.set(name, state === 'updating' ? 'returning' : 'unproven');
  }

  for (const name of unpackUnhealthyNodes(facts.stored)) {
    uses.set(name, isOnlySuspect(facts, name, uses.get(name)) ? 'suspect' : 'unhealthy');
  }

  for (const name of listGrantedNodes(facts)) uses.set(name, 'granted');

  for (const [name, node] of facts.members) {
    const use = readClaimedUse(facts.pool, node);
    if (use !== undefined) uses.set(name, use);
  }
  return uses;
}

/** Lists the canaries during their soak and trial. A paused pool does not keep its canaries. */
function listCanariesUnderProof({ pool, record, stored }: UseFacts): readonly string[] {
  if (pool.spec.paused === true) return [];

  const { canaries = [] } = stored;
  const isProving =
    classifySoak(record?.progress) === 'running' || runningTrial(record?.progress) !== undefined;
  return isProving ? canaries : [];
}

/**
 * Whether the pool can do without an unhealthy node on which a workload has failed. Such a workload
 * stops its pool wherever the node is, so the pool need not keep the node.
 */
function isOnlySuspect(
  { suspects, nodes, stored }: UseFacts,
  name: string,
  useSoFar: NodeUse | undefined,
): boolean {
  if (!suspects.includes(name)) return false;
  if (!isOutOfServiceUse(useSoFar)) return true;

  // Failing pods alone give a canary the state `unhealthy`, and so the use `unproven`. If it still
  // takes pods, the pool can do without it too.
  const { tracked = [] } = stored;
  const isFailingCanary = tracked.some((each) => each.name === name && each.state === 'unhealthy');
  return isFailingCanary && isInService(nodes.get(name));
}

/** Lists the nodes that have a slot in the record, or are closed to new pods before their turn. */
function listGrantedNodes({ record, nodes, now }: UseFacts): readonly string[] {
  const slots = collectSlots(record, (name) => nodes.get(name), []);
  return [...slots.keys(), ...listClosedNodes(record?.progress, now)];
}

function readClaimedUse(pool: InPlacePool, node: Node): 'claimed' | 'failed' | undefined {
  if (poolNamedIn(annotationsOf(node)[marks.target]) !== nameOf(pool)) return undefined;

  const { phase } = decodeNode(node);
  if (!holdsSlot(phase)) return undefined;
  return phase === 'Failed' ? 'failed' : 'claimed';
}
