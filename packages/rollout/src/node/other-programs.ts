// What a node shows of the other programs that update it: a provider's machine controller,
// gardenlet and a conductor.
import { marks, type Node } from '@gardener-inplace/api';
import type { NodeMarks, Phase } from '@gardener-inplace/node-state';
import {
  conductorPrefix,
  drainNoteOf,
  isMarkedReadyByGardener,
  isUpdatedByGardenlet,
} from '@gardener-inplace/node-state/internal';

/** Returns when the node was marked ready for its agent, or undefined if that is unknown. */
export const readyMarkSince = (nodeMarks: NodeMarks): string | undefined =>
  isMarkedReadyByGardener(nodeMarks) ? nodeMarks.reasonSince : nodeMarks.readySince;

/**
 * Returns how far gardenlet has come before it marks the node ready: the agent has asked for a
 * drain, or the drain has begun. Meanwhile the node has no labels, and its condition is still that
 * of the last update.
 */
export function phaseUnderGardenlet(node: Node): Phase | undefined {
  if (!isUpdatedByGardenlet(node)) return undefined;

  const hasDrainBegun = node.metadata?.annotations?.[marks.gardenletDrainStart] !== undefined;
  return hasDrainBegun ? 'Draining' : 'Candidate';
}

/**
 * Returns since when a conductor has been draining the node, if one is. A conductor writes no
 * claim, because the pool's controller would take that for its own.
 */
export function conductedSince(node: Node): string | undefined {
  const { spec, metadata: { labels, annotations } = {} } = node;
  if (spec?.unschedulable !== true) return undefined;

  const isConductorsCordon = annotations?.[marks.cordonOwner]?.startsWith(conductorPrefix) === true;
  if (!isConductorsCordon || labels?.[marks.candidate] === undefined) return undefined;

  // The conductor's drain ends when it hands the node over to Gardener, by selecting it.
  const { since, handedOver } = drainNoteOf(node);
  const isHandedOver = (handedOver ?? labels[marks.selected]) !== undefined;
  return isHandedOver ? undefined : since;
}
