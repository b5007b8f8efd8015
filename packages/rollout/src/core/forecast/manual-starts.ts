// Decides which of the nodes that users have selected start in one step of a simulation.
// They have a limit of their own, against which a node that is merely down does not count.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '../../objects/helpers.js';
import { controlPlaneGate, keepOneControlPlaneNode } from '../gates/control-plane.js';
import { neighbourBlocker } from '../gates/neighbours.js';
import type { UnavailableNodes } from '../types.js';
import type { SimulatedPool } from './pool.js';

/** Returns the names of the nodes that start. */
export function decideManualStarts(pool: SimulatedPool): readonly string[] {
  if (pool.selectedByUser.size === 0 || pool.userSelectionBlocker() !== undefined) return [];

  const unavailable = pool.collectUnavailable();
  const startable = findStartableNodes(pool, unavailable);
  const compatible = applyNeighbourRules(pool, startable, unavailable);
  const reservations = pool.budgets.reservedBy(pool.updateEnds.keys());
  const names = [...reservations.admit(compatible)].map(nameOf);

  // A node that is closed to new pods has its slot already.
  const closed = new Set(pool.input.progress?.closed?.map(({ name }) => name));
  const withTurn = [...pool.selectedByUser].filter(({ name }) => closed.has(name));
  const limit = pool.input.manualLimit ?? pool.context.policy.manualMaximumParallel ?? Infinity;
  const room = Math.max(0, limit - countTakenSlots(pool) - withTurn.length);
  return [
    ...names.filter((name) => closed.has(name)),
    ...names.filter((name) => !closed.has(name)).slice(0, room),
  ];
}

/** Lists the selected nodes that pass their own gates, with at most one control plane node. */
function findStartableNodes(pool: SimulatedPool, unavailable: UnavailableNodes): readonly Node[] {
  const { context } = pool;
  const quorumBlocker = controlPlaneGate(context, context.progress?.tracked ?? []);
  const nodes = [...pool.selectedByUser]
    .filter(({ node }) => quorumBlocker(node) === undefined)
    .filter((member) => pool.findNodeWait(member, unavailable) === undefined)
    .map(({ node }) => node);
  return keepOneControlPlaneNode(nodes, (node) => node);
}

/**
 * Applies the limits per label and the caller's gates. Each node that passes counts as unavailable
 * for the nodes after it.
 */
function applyNeighbourRules(
  pool: SimulatedPool,
  nodes: readonly Node[],
  alreadyUnavailable: UnavailableNodes,
): readonly Node[] {
  const context = { ...pool.context, gates: pool.input.gates };
  const unavailable = new Map(alreadyUnavailable);
  const passed: Node[] = [];
  for (const node of nodes) {
    if (neighbourBlocker(context, node, unavailable) !== undefined) continue;
    unavailable.set(nameOf(node), node);
    passed.push(node);
  }
  return passed;
}

function countTakenSlots(pool: SimulatedPool): number {
  return (
    pool.capacity.countSelected() + pool.minReadyEnds.size + pool.listLostNodesWithSlot().length
  );
}
