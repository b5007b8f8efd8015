// Keeps the nodes that start together within the limits of their groups. A group is a part of the
// pool with a limit of its own, such as one MachineDeployment.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { hasSlotInPool, isTracked } from '../observe/nodes.js';
import type { NodeGroup, RolloutContext } from '../types.js';
import { admitWithinBudgets } from './budgets.js';
import { listClosedNodes } from './closing.js';
import { isAlreadyCounted, nodeGroupOf } from './limit.js';

/** What is left of the limit of each group that has admitted a node. */
type RoomLeft = Map<NodeGroup, Pick<NodeGroup, 'free' | 'remaining'>>;

const anyNodeMayGo = (): boolean => true;

/**
 * Yields the nodes that their groups and their disruption budgets allow to be drained together.
 *
 * @param ordered some of `rollout.candidates()`, in the policy's order. Users have selected either
 *   all of them or none.
 * @param mayGo is asked about a node only when its turn has come
 */
export function* admitNodes(
  rollout: RolloutContext,
  ordered: readonly Node[],
  mayGo: (node: Node) => boolean = anyNodeMayGo,
): Iterable<Node> {
  const candidates = new Map(rollout.candidates().map((member) => [member.node, member]));
  const members = ordered.map((node) => candidates.get(node)!);

  // The limits of the groups do not apply to the nodes that users select.
  if (members.some(hasManualSelection)) {
    yield* admitWithinBudgets(rollout, members, ({ node }) => mayGo(node));
    return;
  }

  const closed = listClosedNodes(rollout.record?.progress, rollout.now);
  const roomLeft = reserveRoomForClosedNodes(rollout, closed, ordered);
  const inTurn = moveConfiguredNodesLast(rollout, closed, members);
  yield* admitWithinBudgets(rollout, inTurn, (member) =>
    takeRoom(rollout, roomLeft, member, mayGo),
  );
}

/** A node that is closed to new pods uses the limit of its group even if it cannot start now. */
function reserveRoomForClosedNodes(
  rollout: RolloutContext,
  closed: readonly string[],
  ordered: readonly Node[],
): RoomLeft {
  const roomLeft: RoomLeft = new Map();
  const heldBack = closed.filter((name) => !ordered.some((node) => nameOf(node) === name));
  if (heldBack.length === 0) return roomLeft;

  for (const member of rollout.nodes) {
    if (heldBack.includes(member.name) && member.isWorking) {
      takeRoom(rollout, roomLeft, member, anyNodeMayGo);
    }
  }
  return roomLeft;
}

/**
 * Nodes that already run the current configuration go last, because the new one may not have been
 * written yet. A node that is closed to new pods keeps its turn.
 */
function moveConfiguredNodesLast(
  { driver }: RolloutContext,
  closed: readonly string[],
  members: readonly RolloutNode[],
): readonly RolloutNode[] {
  const goesLast = (member: RolloutNode): boolean =>
    !closed.includes(member.name) && driver.appliedConfiguration?.(member) !== undefined;

  return [...members.filter((member) => !goesLast(member)), ...members.filter(goesLast)];
}

/** Counts a node against the limit of its group, if it fits and may go. Returns whether it did. */
function takeRoom(
  rollout: RolloutContext,
  roomLeft: RoomLeft,
  member: RolloutNode,
  mayGo: (node: Node) => boolean,
): boolean {
  const group = nodeGroupOf(rollout, member);
  const room = roomLeft.get(group) ?? group;
  const remaining = room.remaining - 1;
  const free = needsNoRoom(rollout, member) ? room.free : room.free - 1;

  const isAdmitted = remaining >= 0 && free >= 0 && mayGo(member.node);
  if (isAdmitted) roomLeft.set(group, { remaining, free });
  return isAdmitted;
}

/** Whether the limit of a node's group would let it start, if it were the only one to do so. */
export function hasRoomInGroup(rollout: RolloutContext, member: RolloutNode): boolean {
  return nodeGroupOf(rollout, member).free > 0 || needsNoRoom(rollout, member);
}

/** Whether a node counts against the limit of its group already, so that its start adds nothing. */
function needsNoRoom(rollout: RolloutContext, member: RolloutNode): boolean {
  if (isAlreadyCounted(rollout, member)) return true;

  // If a node has been down since its last update, only the next one can bring it back.
  return !member.isAvailable && isTracked(rollout, member);
}

/**
 * Finds the candidates that are only left to be removed: their group needs no further updated
 * node, and none of its nodes has a slot.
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
