// Decides which nodes their groups let start together. A group is a part of the pool, such as one
// MachineDeployment. It has two counters, and a node has to fit into both:
//
// - `free`: how many more of its nodes may be unavailable now, under its own `maxUnavailable`. A
//   node that is unavailable already may need none of these slots.
// - `remaining`: how many more of its nodes are to be updated at all. Every start uses one. A group
//   with a surge may have more old nodes than that, and the rest are removed instead of updated.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { hasSlotInPool, isTracked } from '../observe/nodes.js';
import type { NodeGroup, RolloutContext } from '../types.js';
import { admitWithinBudgets } from './budgets.js';
import { listClosedNodes } from './closing.js';
import { isAlreadyCounted, nodeGroupOf } from './limit.js';

type Counters = Pick<NodeGroup, 'free' | 'remaining'>;

/** The counters after the nodes counted so far. A group without an entry still has its own. */
type CountersByGroup = Map<NodeGroup, Counters>;

/**
 * Yields the nodes that their groups and their disruption budgets allow to be drained together.
 *
 * @param ordered some of `rollout.candidates()`, in the policy's order. Users have selected either
 *   all of them or none.
 * @param mayGo the caller's own condition. It is asked last, and only after the earlier nodes have
 *   been yielded, so its answer may depend on them.
 */
export function* admitNodes(
  rollout: RolloutContext,
  ordered: readonly Node[],
  mayGo: (node: Node) => boolean = () => true,
): Iterable<Node> {
  const candidates = new Map(rollout.candidates().map((member) => [member.node, member]));
  const members = ordered.map((node) => candidates.get(node)!);

  // Neither counter applies to the nodes that users select.
  if (members.some(hasManualSelection)) {
    yield* admitWithinBudgets(rollout, members, ({ node }) => mayGo(node));
    return;
  }

  // A node is closed to new pods when its turn has come, but its jobs may finish first.
  const closed = listClosedNodes(rollout.record?.progress, rollout.now);
  const counters = reserveForClosedNodes(rollout, closed, ordered);
  const inTurn = moveConfiguredNodesLast(rollout, closed, members);

  // `admitWithinBudgets` is lazy, so each node is counted before the next one is tested.
  const mayStart = (member: RolloutNode): boolean =>
    fitsIntoGroup(rollout, counters, member) && mayGo(member.node);
  for (const node of admitWithinBudgets(rollout, inTurn, mayStart)) {
    countAgainstGroup(rollout, counters, candidates.get(node)!);
    yield node;
  }
}

/**
 * Keeps other nodes from taking the place of a closed node that is not among `ordered`, for example
 * because it cannot start now. If it does not fit into its group, nothing is reserved for it.
 */
function reserveForClosedNodes(
  rollout: RolloutContext,
  closed: readonly string[],
  ordered: readonly Node[],
): CountersByGroup {
  const counters: CountersByGroup = new Map();
  const notStarting = closed.filter((name) => !ordered.some((node) => nameOf(node) === name));
  if (notStarting.length === 0) return counters;

  for (const member of rollout.nodes) {
    // A node that is not `isWorking` counts against the limit already.
    const needsReservation = notStarting.includes(member.name) && member.isWorking;
    if (needsReservation && fitsIntoGroup(rollout, counters, member)) {
      countAgainstGroup(rollout, counters, member);
    }
  }
  return counters;
}

/**
 * gardenlet may write a pool's new configuration for the node agents long after its new machine
 * template. So a node that has applied the latest configuration may have nothing to install yet,
 * and goes last. A closed node keeps its turn.
 */
function moveConfiguredNodesLast(
  { driver }: RolloutContext,
  closed: readonly string[],
  members: readonly RolloutNode[],
): readonly RolloutNode[] {
  const hasAppliedLatest = (member: RolloutNode): boolean =>
    driver.appliedConfiguration?.(member) !== undefined;
  const goesLast = (member: RolloutNode): boolean =>
    !closed.includes(member.name) && hasAppliedLatest(member);

  return [...members.filter((member) => !goesLast(member)), ...members.filter(goesLast)];
}

function fitsIntoGroup(
  rollout: RolloutContext,
  counters: CountersByGroup,
  member: RolloutNode,
): boolean {
  const { free, remaining } = countersAfterStart(rollout, counters, member);
  return free >= 0 && remaining >= 0;
}

function countAgainstGroup(
  rollout: RolloutContext,
  counters: CountersByGroup,
  member: RolloutNode,
): void {
  counters.set(nodeGroupOf(rollout, member), countersAfterStart(rollout, counters, member));
}

/** Returns the counters that the node's group would have if the node started too. */
function countersAfterStart(
  rollout: RolloutContext,
  counters: CountersByGroup,
  member: RolloutNode,
): Counters {
  const group = nodeGroupOf(rollout, member);
  const { free, remaining } = counters.get(group) ?? group;
  return { free: needsFreeSlot(rollout, member) ? free - 1 : free, remaining: remaining - 1 };
}

/**
 * Whether the `maxUnavailable` of a node's group would let it start, if no other node did. This is
 * about `free` alone. The node starts only if `admitNodes` yields it, which checks `remaining` too.
 */
export function groupLimitAllows(rollout: RolloutContext, member: RolloutNode): boolean {
  return nodeGroupOf(rollout, member).free > 0 || !needsFreeSlot(rollout, member);
}

/** Whether the node's start uses one of its group's `free` slots. */
function needsFreeSlot(rollout: RolloutContext, member: RolloutNode): boolean {
  // The node is unavailable already, and within the limits of both its pool and its group.
  if (isAlreadyCounted(rollout, member)) return false;

  // The record tracks a node from the start of an update until it no longer needs watching. If a
  // waiting node is still tracked and is unavailable, its last update may have broken it. Only the
  // next one can bring it back, so it may start even if its group is over the limit.
  const needsRepair = !member.isAvailable && isTracked(rollout, member);
  return !needsRepair;
}

/**
 * Finds the candidates that are to be removed instead of updated: their group has no `remaining`
 * update, and none of its nodes has a slot.
 */
export function findSurplusNodes(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
): ReadonlySet<Node> {
  const withSlot = rollout.nodes.filter((member) => hasSlotInPool(rollout, member));
  const busyGroups = new Set(withSlot.map((member) => nodeGroupOf(rollout, member)));
  const isComplete = (group: NodeGroup): boolean => group.remaining <= 0 && !busyGroups.has(group);

  const surplus = candidates.filter((member) => isComplete(nodeGroupOf(rollout, member)));
  return new Set(surplus.map(({ node }) => node));
}
