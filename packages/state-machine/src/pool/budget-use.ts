import { marks, type Machine, type Node } from '@gardener-inplace/api';
import { decodeNode } from '../node/decode.js';
import type { Phase } from '../node/phase.js';

/** The phase of a node, or `Failed` where the deadline of its machine has passed. */
export function phaseBeside(machine: Machine | undefined, marked: Phase): Phase {
  const isOverdue = machine?.status?.currentStatus?.phase === 'InPlaceUpdateFailed' && (marked === 'Ready' || marked === 'Updating');
  return isOverdue ? 'Failed' : marked;
}

/**
 * Whether a node is away for an update that will end by itself, so that pods of other nodes may wait for it: `awayElsewhere` of a snapshot
 * lists such nodes. A failed one waits for a person.
 */
export const isAwayForUpdate = (node: Node, machine?: Machine): boolean =>
  node.metadata?.annotations?.[marks.target] !== undefined && phaseBeside(machine, decodeNode(node).phase) !== 'Failed';
