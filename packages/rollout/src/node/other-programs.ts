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

/** When the node was marked ready for its agent. Undefined if that is unknown. */
export const readyMarkSince = (nodeMarks: NodeMarks): string | undefined =>
  isMarkedReadyByGardener(nodeMarks) ? nodeMarks.reasonSince : nodeMarks.readySince;

/**
 * How far gardenlet has come before it marks the node ready: the agent has asked for a drain, or
 * the drain has begun. Meanwhile the node has no labels, and its condition is still that of the
 * last update.
 */
export function phaseUnderGardenlet(node: Node): Phase | undefined {
  if (!isUpdatedByGardenlet(node)) return undefined;
  return node.metadata?.annotations?.[marks.gardenletDrainStart] === undefined
    ? 'Candidate'
    : 'Draining';
}

/**
 * Since when a conductor has been draining the node. It writes no claim, because the pool's
 * controller would take that for its own.
 */
export function conductedSince(node: Node): string | undefined {
  const { spec, metadata: { labels, annotations } = {} } = node;
  if (
    spec?.unschedulable !== true ||
    !annotations?.[marks.cordonOwner]?.startsWith(conductorPrefix)
  ) {
    return undefined;
  }
  const { since, handedOver } = drainNoteOf(node);
  return labels?.[marks.candidate] !== undefined &&
    (handedOver ?? labels[marks.selected]) === undefined
    ? since
    : undefined;
}
