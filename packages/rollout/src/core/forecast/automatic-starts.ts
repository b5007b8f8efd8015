// Decides which nodes the planner starts in one step of a simulation. The real `decideStarts` makes
// that decision. This file gives it what a driver would: the free slots, the nodes to choose from,
// and the limits of groups and disruption budgets.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { decideStarts, noNodeMayStart } from '../gates/starts.js';
import type { Starts } from '../outcome.js';
import type { UnavailableNodes } from '../types.js';
import type { GroupRoom } from './capacity.js';
import type { ForecastGroup } from './input.js';
import type { SimulatedPool } from './pool.js';
import { isAutomatic, type SimulatedNode } from './simulated-nodes.js';

/** The state of the pool before any node of this step starts. */
interface Selection {
  readonly pool: SimulatedPool;
  readonly freeSlots: number;
  /** For each group: its `free` slots, and how many updates are `remaining` for it in all. */
  readonly rooms: ReadonlyMap<ForecastGroup, GroupRoom>;
  /** The names of the nodes that are being updated. */
  readonly updating: readonly string[];
  readonly unavailable: UnavailableNodes;
  /** The waiting nodes that have had a slot before, and need another update. They go first. */
  readonly leftBehind: readonly SimulatedNode[];
}

/** The nodes that `decideStarts` sees. Its callbacks identify them by their Node object. */
type OfferedNodes = ReadonlyMap<Node, SimulatedNode>;

/**
 * @param surplus the outdated nodes that are to be removed instead of updated
 * @param unrecorded the nodes whose update has ended in this step. They count against their group's
 *   limit until the next step, because the record does not show that end yet.
 */
export function decideAutomaticStarts(
  pool: SimulatedPool,
  surplus: readonly SimulatedNode[],
  unrecorded: readonly SimulatedNode[],
): Starts {
  const selection: Selection = {
    pool,
    freeSlots: countFreeSlots(pool),
    rooms: measureRooms(pool, unrecorded),
    updating: [...pool.updateEnds.keys()],
    unavailable: pool.collectUnavailable(),
    leftBehind: pool.findNodes(pool.leftBehind).filter(({ state }) => state === 'waiting'),
  };
  const offered = chooseOfferedNodes(selection, surplus);

  return decideStarts({
    ...pool.context,
    nodes: [...offered.values(), ...pool.lostNodes],
    listSimulatedNodes: () => [...pool.nodes.values()],
    freeSlots: selection.freeSlots,
    isBlocked(node) {
      const member = offered.get(node);
      return member !== undefined && !passesOwnGates(selection, member);
    },
    isCounted(node) {
      const member = offered.get(node);
      return member !== undefined && isAlreadyCounted(selection, member);
    },
    admit: (nodes, mayGo) => admitNodes(selection, offered, nodes, mayGo),
    isSurplus: (node) =>
      surplus.some((member) => member.node === node && member.obstacle === undefined),
    unavailableNodes: selection.unavailable,
    gates: pool.input.gates,
  });
}

function countFreeSlots(pool: SimulatedPool): number {
  const blocker = pool.selectionBlocker() ?? pool.capacity.surgeBlocker();
  if (blocker !== undefined) return noNodeMayStart;
  return pool.capacity.countFreeSlots() - pool.minReadyEnds.size;
}

function measureRooms(
  pool: SimulatedPool,
  unrecorded: readonly SimulatedNode[],
): Selection['rooms'] {
  const names = new Set([...pool.minReadyEnds.keys(), ...unrecorded.map(({ name }) => name)]);

  // These nodes are in service again, but still count as unavailable. One that is down is left out,
  // because it is counted already.
  const returning = pool.findNodes(names).filter(({ isDown }) => isDown !== true);
  return new Map(pool.input.groups.map((group) => [group, pool.capacity.roomIn(group, returning)]));
}

/** Chooses the nodes that matter in this step. With all nodes, a forecast takes quadratic time. */
function chooseOfferedNodes(selection: Selection, surplus: readonly SimulatedNode[]): OfferedNodes {
  const { pool, updating, leftBehind } = selection;
  const queueHeads = pool.queues.heads(
    (group) => countNodesToOffer(selection, group),
    updating,
    (member) => passesOwnGates(selection, member),
  );
  const unavailable = pool.capacity.listUnavailable();
  const closedNodes = pool.context.progress?.closed ?? [];
  const closedToNewPods = pool.findNodes(closedNodes.map(({ name }) => name));

  // A node may be in several lists. The map keeps its first position and its last entry.
  const members = [...surplus, ...leftBehind, ...queueHeads, ...unavailable, ...closedToNewPods];
  return new Map(members.filter(isAutomatic).map((member) => [member.node, member]));
}

function countNodesToOffer({ freeSlots, rooms }: Selection, group: ForecastGroup): number {
  const { free, remaining } = requireRoom(rooms, group);
  if (freeSlots <= 0 || free <= 0) return 0;

  // A group that needs no more updates still offers one node, because the wait for a
  // do-not-disturb pod begins only when its node could start.
  return Math.max(1, Math.min(freeSlots, free, remaining));
}

/**
 * Whether nothing about the node itself keeps it from starting. A user's hold is ignored here.
 * `decideStarts` applies holds itself, which saves a look at every node that has one.
 */
function passesOwnGates({ pool, unavailable }: Selection, member: SimulatedNode): boolean {
  const wait = pool.findNodeWait(member, unavailable);
  if (member.isBlocked === true) return false;
  return wait === undefined || wait.code === 'HELD';
}

/** Whether a node can start without a free slot, because the limits already count it as down. */
function isAlreadyCounted(selection: Selection, member: SimulatedNode): boolean {
  if (member.isDown !== true) return false;

  const { coversUnavailable } = requireRoom(selection.rooms, member.group);
  return coversUnavailable && passesOwnGates(selection, member);
}

/**
 * Yields, in order, the nodes that fit into their group's limit and into the disruption budgets
 * together. It is lazy, because the answer of `mayGo` depends on the nodes that were taken before.
 */
function* admitNodes(
  selection: Selection,
  offered: OfferedNodes,
  nodes: readonly Node[],
  mayGo: (node: Node) => boolean = () => true,
): Iterable<Node> {
  const reservations = selection.pool.budgets.reservedBy(selection.updating);
  const rooms = new Map(selection.rooms);

  for (const node of nodes) {
    const member = offered.get(node);
    if (member === undefined) throw new Error(`node ${nameOf(node)} was not offered`);

    const room = requireRoom(rooms, member.group);
    const slots = needsFreeSlot(selection, member) ? 1 : 0;
    if (room.remaining <= 0 || room.free < slots) continue;
    if (reservations.shortage(member.name) !== undefined) continue;
    if (!mayGo(node)) continue;

    rooms.set(member.group, { ...room, free: room.free - slots, remaining: room.remaining - 1 });
    reservations.reserve(member.name);
    yield node;
  }
}

function needsFreeSlot(selection: Selection, member: SimulatedNode): boolean {
  if (isAlreadyCounted(selection, member)) return false;

  // Its last update may have broken such a node, and then only the next one can bring it back.
  const isLeftBehindAndDown = !member.isWorking && selection.leftBehind.includes(member);
  return !isLeftBehindAndDown;
}

function requireRoom(rooms: Selection['rooms'], group: ForecastGroup): GroupRoom {
  const room = rooms.get(group);
  if (room === undefined) throw new Error("a node's group is not among the forecast's groups");
  return room;
}
