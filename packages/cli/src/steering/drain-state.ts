// Finds out how far the drain of a node has come and which program runs it. That decides whether a
// hold can still cancel the drain.
import { marks, type Node } from '@gardener-inplace/api';
import type { NodeMarks, Phase } from '@gardener-inplace/node-state';
import {
  conductorPrefix,
  decodeNode,
  drainNoteOf,
  hasGardenerBegunDrain,
  hasOpenAttempt,
  holdsSlot,
  isDrainedByMachineController,
  isUpdatedByGardenlet,
  readableNode,
} from '@gardener-inplace/node-state/internal';
import type { PoolMember } from '../pools/pool.js';

/** A drain can be canceled only in the states `by-conductor` and `by-controller`. */
export type DrainState =
  /** The node is not being drained. */
  | 'none'
  /** `roll` drains the node, and stops for any hold. */
  | 'by-conductor'
  /** The controller of this project drains the node, and stops for a hold with `--cancel-drain`. */
  | 'by-controller'
  /** The drain is over, and the update has been ordered. */
  | 'ordered'
  /** The update has failed. */
  | 'failed'
  /** The node is being drained again, after an attempt that may have left it half updated. */
  | 'half-updated'
  /** Gardener's components drain the node, or would do so despite a hold. */
  | 'by-gardener';

type MemberFacts = Pick<PoolMember, 'phase' | 'isDrainedByGardener'>;

/**
 * Returns the state of a node's drain.
 *
 * @param member what the node's pool knows of it. It is optional, because a program may embed the
 *   planner without storing a pool that the plugin can read.
 */
export function classifyDrain(storedNode: Node, member?: MemberFacts): DrainState {
  const node = readableNode(storedNode);
  const { phase, marks: nodeMarks } = decodeNode(node);
  // The pool also knows of a timeout, and of an update whose labels were removed.
  const phaseInPool = member?.phase ?? phase;

  if (phase === 'Failed' || phaseInPool === 'Failed') return 'failed';
  if (isPastDrain(phase) || isPastDrain(phaseInPool)) return 'ordered';
  if (isLeftToGardener(node, phase, nodeMarks, member)) return 'by-gardener';
  if (phase === 'Draining') return hasOpenAttempt(nodeMarks) ? 'half-updated' : 'by-controller';
  return isDrainedByConductor(node, nodeMarks) ? 'by-conductor' : 'none';
}

const isPastDrain = (phase: Phase): boolean => holdsSlot(phase) && phase !== 'Draining';

/** Whether machine-controller-manager or gardenlet drains the node, or is going to. */
function isLeftToGardener(
  node: Node,
  phase: Phase,
  nodeMarks: NodeMarks,
  member: MemberFacts | undefined,
): boolean {
  // If the pool knows who drains the node, its answer takes precedence over the node's marks.
  if (member?.isDrainedByGardener ?? hasMarksOfGardener(node, nodeMarks)) return true;
  if (isUpdatedByGardenlet(node)) return true;

  // Our controller claims a node before it drains it. Gardener's components use no claims.
  return phase === 'Draining' && nodeMarks.claim === undefined;
}

/** Whether the node alone shows that a machine controller of Gardener has taken up its update. */
function hasMarksOfGardener(node: Node, nodeMarks: NodeMarks): boolean {
  const isInWorkerPool = node.metadata?.labels?.[marks.pool] !== undefined;
  if (!isInWorkerPool) return false;

  // A claimed node belongs to our controller until Gardener's shows that it has taken it up.
  return nodeMarks.claim === undefined
    ? isDrainedByMachineController(nodeMarks)
    : hasGardenerBegunDrain(nodeMarks);
}

/** Whether `roll` has cordoned the node, and has not yet handed it over to Gardener. */
function isDrainedByConductor(node: Node, { cordoned, cordonOwner }: NodeMarks): boolean {
  const isCordonedByConductor = cordoned && cordonOwner?.startsWith(conductorPrefix) === true;
  return isCordonedByConductor && !drainNoteOf(node).handedOver;
}
