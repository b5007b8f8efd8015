// What a hold can still do about a node's drain.
import { marks, type Node } from '@gardener-inplace/api';
import { holdsSlot } from '@gardener-inplace/node-state';
import {
  conductorPrefix,
  decodeNode,
  drainNoteOf,
  hasOpenAttempt,
  isDrainedByMachineController,
  isTakenUpElsewhere,
  isUpdatedByGardenlet,
  readableNode,
} from '@gardener-inplace/node-state/internal';
import type { PoolMember } from '../pools/pool.js';

/**
 * `conducted`: `roll` drains the node, and stops for any hold. `ours`: it takes `--cancel-drain`.
 * The others cannot be stopped.
 */
export type DrainState =
  | 'none'
  | 'conducted'
  | 'ours'
  | 'ordered'
  | 'failed'
  | 'half-updated'
  | 'gardener';

/**
 * @param member the node in its pool. A program may embed the planner without showing the plugin a
 *   pool.
 */
export function classifyDrain(
  given: Node,
  member?: Pick<PoolMember, 'phase' | 'isDrainedByGardener'>,
): DrainState {
  const node = readableNode(given);
  const { phase, marks: nodeMarks } = decodeNode(node);
  // The pool also knows of a timeout, and of an update whose labels were removed.
  const phases = [phase, member?.phase ?? phase];
  if (phases.includes('Failed')) return 'failed';
  if (phases.some((each) => holdsSlot(each) && each !== 'Draining')) return 'ordered';
  // A node with our claim is ours until a machine controller shows that it has taken it up.
  const isTakenUp =
    nodeMarks.claim === undefined
      ? isDrainedByMachineController(nodeMarks)
      : isTakenUpElsewhere(nodeMarks);
  const isGardeners = node.metadata?.labels?.[marks.pool] !== undefined && isTakenUp;
  if (isUpdatedByGardenlet(node) || (member?.isDrainedByGardener ?? isGardeners)) return 'gardener';
  if (phase === 'Draining' && nodeMarks.claim === undefined) return 'gardener';
  if (phase === 'Draining') return hasOpenAttempt(nodeMarks) ? 'half-updated' : 'ours';
  const isConducted =
    nodeMarks.cordoned &&
    nodeMarks.cordonOwner?.startsWith(conductorPrefix) === true &&
    !drainNoteOf(node).handedOver;
  return isConducted ? 'conducted' : 'none';
}
