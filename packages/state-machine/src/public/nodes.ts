// The exported forms of functions that the planner also uses: they check the caller's objects, which the planner does not repeat.
import { type InputOptions, type Machine, type Node, requireOptions, requireTimestamp, toPlain } from '@gardener-inplace/api';
import * as budgetUse from '../drivers/machines/view.js';
import * as agent from '../node/agent.js';
import * as decode from '../node/decode.js';
import * as encode from '../node/encode.js';
import * as linter from '../node/lint.js';
import * as marks from '../node/marks.js';
import type { NodePatch } from '../node/patch.js';
import type { Effect } from '../node/transitions.js';
import type { Leader } from '../objects/leader.js';
import { type ObjectInput, readableMachine, readableNode } from '../objects/read.js';

/**
 * Reads the labels, annotations and condition of an in-place update, in either vocabulary. Malformed values count as absent. Prefer
 * `decodeNode`, which returns these marks with the phase.
 */
export const readMarks = (node: ObjectInput<Node>): marks.NodeMarks => marks.readMarks(readableNode(node));

/**
 * The phase of a node. Every combination of marks maps to exactly one phase; `lint` reports the inconsistent ones.
 *
 * @example decodeNode(node).phase // 'Draining'
 */
export const decodeNode = (node: ObjectInput<Node>): decode.NodeState => decode.decodeNode(readableNode(node));

/**
 * Finds inconsistent marks on a node.
 *
 * @param leader the controller in charge, since some marks are normal under one and stale under the other. Default: ours.
 */
export const lint = (node: ObjectInput<Node>, leader?: Leader): readonly linter.Finding[] => linter.lint(readableNode(node), leader);

/**
 * For a node agent: whether its node is drained and the update may start (GEP-0031, "Gardener Node Agent").
 *
 * @example if (readiness(node).ready) await update();
 */
export const readiness = (node: ObjectInput<Node>): agent.Readiness => agent.readiness(readableNode(node));

/**
 * Turns the effects of one transition into one patch. Undefined if the node already has them. The ready mark goes to the status
 * subresource. If both a condition and a cordon are due, the patch sets the condition; call again for the cordon.
 */
export function encodeEffects(
  found: ObjectInput<Node>,
  effects: readonly Effect[],
  options: InputOptions<encode.EncodeContext, 'now' | 'claim'>,
): NodePatch | undefined {
  requireOptions('encodeEffects', options, ['vocabulary', 'owner']);
  const context = { ...toPlain<encode.EncodeContext>(options), now: requireTimestamp(options.now, 'encodeEffects: now') };
  const node = readableNode(found);
  return encode.encodeEffects(node, marks.readMarks(node), effects, context);
}

/**
 * Whether a node is being updated and will return without help, so that other drains may wait for it. A failed node will not. Use it to
 * fill `awayElsewhere` of a snapshot.
 *
 * @example nodes.filter((node) => isAwayForUpdate(node, machineOf(node)))
 */
export const isAwayForUpdate = (node: ObjectInput<Node>, machine?: ObjectInput<Machine>): boolean =>
  budgetUse.isAwayForUpdate(readableNode(node), machine && readableMachine(machine));
