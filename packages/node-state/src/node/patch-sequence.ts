// Turns effects into all the patches that they need. One patch cannot change both the status and
// the spec of a node, so a transition may take up to three.
import type { Node } from '@gardener-inplace/api';
import { strategicPatch } from '../objects/write.js';
import { type AnyEffect, type EncodeContext, encodeEffects } from './encode.js';
import type { NodeMarks } from './marks.js';
import type { NodePatch } from './patch.js';
import { hasTaintOfRollout } from './taints.js';

/** Returns the patches in the order in which to send them. Only the first has a precondition. */
export function encodePatchSequence(
  node: Node,
  nodeMarks: NodeMarks,
  effects: readonly AnyEffect[],
  context: EncodeContext,
): readonly NodePatch[] {
  const patch = encodeEffects(node, nodeMarks, effects, context);
  if (patch === undefined) return [];
  if (patch.subresource !== 'status') return [patch];

  // After a status patch, the effects are encoded again on the patched node until nothing is left.
  const first = encodeTaintRemoval(node, nodeMarks, effects, context) ?? patch;

  // A later patch cannot know the resourceVersion that an earlier one will cause.
  const afterFirst = withoutResourceVersion(applyPatch(node, first));
  const second = encodeEffects(afterFirst, nodeMarks, effects, context);
  if (second === undefined) return [first];

  const third = encodeEffects(applyPatch(afterFirst, second), nodeMarks, effects, context);
  return third === undefined ? [first, second] : [first, second, third];
}

/** Returns a copy of the node as the API server would store it after the patch. */
export const applyPatch = (node: Node, { body }: NodePatch): Node => strategicPatch(node, body);

/**
 * Returns a separate patch for the soft taint, if the effects remove it. That patch must go first,
 * because it replaces the whole list of taints. Without the precondition, it could undo a
 * concurrent change.
 */
function encodeTaintRemoval(
  node: Node,
  nodeMarks: NodeMarks,
  effects: readonly AnyEffect[],
  context: EncodeContext,
): NodePatch | undefined {
  if (!effects.includes('clear marks') || !hasTaintOfRollout(node, nodeMarks)) return undefined;
  return encodeEffects(node, nodeMarks, ['remove soft taint'], context);
}

function withoutResourceVersion(node: Node): Node {
  const { resourceVersion: _, ...metadata } = node.metadata ?? {};
  return { ...node, metadata };
}
