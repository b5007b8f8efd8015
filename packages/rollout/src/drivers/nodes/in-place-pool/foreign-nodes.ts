// Finds the foreign members of an InPlacePool, which are those that another pool has at the moment.
// The core sees such a node in the phase `Idle`, and only the other pool may change its marks. A
// pool's *use* of a node is what it is doing with it, such as `claimed` (`sharing/node-uses.ts`).
import { marks, type Node } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import type { NodeState } from '@gardener-inplace/node-state';
import { poolView } from '@gardener-inplace/node-state/agent';
import { decodeNode, poolAnnotation, poolNamedIn } from '@gardener-inplace/node-state/internal';
import { unpackUnhealthyNodes, wasUnhealthy } from '../../../core/record/unhealthy.js';
import { nameOf, own } from '../../../objects/helpers.js';
import { decodeAsIdle } from '../other-rollouts.js';
import type { AnsweredPool } from './host-answers.js';
import type { ObservedPool } from './requests.js';
import { isOutOfServiceUse, type NodeUse } from './sharing/node-uses.js';

/**
 * Returns the names of the foreign members. Another pool either uses such a node, or has marked it
 * last while this pool has no use for it.
 */
export function findForeignNodes(
  facts: ObservedPool,
  members: readonly Node[],
): ReadonlySet<string> {
  const { sharing } = facts;
  if (sharing === undefined) return new Set();

  const foreignNodes = members.filter((node) => {
    const name = nameOf(node);
    if (useByOtherPool(facts, name) !== undefined) return true;
    if (isWanted(facts, name)) return false;

    const markedBy = poolThatMarked(node);
    return sharing.overlappingPoolsOn(name).some((pool) => pool.name === markedBy);
  });
  return new Set(foreignNodes.map(nameOf));
}

/** Returns the use by which another pool keeps the node from this one. */
export function useByOtherPool(
  { sharing, hostAnswers }: AnsweredPool,
  name: string,
): NodeUse | undefined {
  const use = sharing?.useOf(name);

  // A `suspect` is a node on which a workload has failed after the other pool's update. That pool
  // does not keep it from us if we have an update for it.
  const mayTakeOurUpdate = use === 'suspect' && hostAnswers.get(name) === 'outdated';
  return mayTakeOurUpdate ? undefined : use;
}

/** Whether this pool has an update or a slot for the node. */
function isWanted(
  { hostAnswers, requests, setAside, record }: ObservedPool,
  name: string,
): boolean {
  const needsUpdate = hostAnswers.get(name) === 'outdated' || requests.due.has(name);
  const hasSlot = own(record?.selected, name) !== undefined;
  return (needsUpdate && !setAside.has(name)) || hasSlot;
}

/** Returns the pool that has claimed the node, has made it a candidate, or has updated it last. */
function poolThatMarked(node: Node): string | undefined {
  const annotations = annotationsOf(node);
  return poolNamedIn(
    annotations[marks.target] ?? annotations[poolAnnotation] ?? annotations[marks.attempt],
  );
}

/** Decodes a node without the annotations of other pools. A foreign node gets the phase `Idle`. */
export function decodeForPool(
  poolName: string,
  foreignNodes: ReadonlySet<string>,
  node: Node,
): NodeState & { readonly node: Node } {
  const state = foreignNodes.has(nameOf(node)) ? decodeAsIdle(node) : decodeNode(node);
  return { ...state, node: poolView(node, poolName).node };
}

/** Whether another pool judges the node's health in place of this one. */
export function isInOtherPool({ sharing, stored }: AnsweredPool, name: string): boolean {
  const use = sharing?.useOf(name);

  // The other pool has a slot for the node, but no claim yet. It may have got that slot only
  // because our record lists the node as unhealthy, so we keep judging the node until it is
  // claimed.
  if (use === 'granted' && wasUnhealthy(stored, name)) return false;

  // Until the node has taken our update, the other pool judges the failure of an application.
  return use === 'suspect' || isOutOfServiceUse(use);
}

/** Whether the node counts against this pool's limit because of what another pool does with it. */
export function isUnavailableElsewhere({ sharing, stored }: AnsweredPool, name: string): boolean {
  if (sharing === undefined) return false;

  // While we have unhealthy nodes, only their fixes start, and those do not wait for the unhealthy
  // nodes of other pools.
  const hasUnhealthyNodes = unpackUnhealthyNodes(stored).length > 0;
  if (hasUnhealthyNodes && sharing.awaitsFixElsewhere(name)) return false;

  return isOutOfServiceUse(sharing.useOf(name));
}
