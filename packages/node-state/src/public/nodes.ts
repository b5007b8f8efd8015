// The exported forms of functions that the planner also uses. These check the caller's objects
// first. The planner has checked its own already, and calls the functions in node/ directly.
import { type InputOptions, type Node, toPlain } from '@gardener-inplace/api';
import { requireOneOf, requireOptions, requireTimestamp } from '@gardener-inplace/api/internal';
import * as agent from '../node/agent.js';
import type { Attempt } from '../node/attempt.js';
import * as decode from '../node/decode.js';
import * as encode from '../node/encode.js';
import * as linter from '../node/lint.js';
import * as marks from '../node/marks.js';
import type { NodePatch } from '../node/patch.js';
import * as staging from '../node/staging.js';
import type { Effect } from '../node/transitions.js';
import { type ObjectInput, requireNode } from '../objects/read.js';

/**
 * Reads the labels, annotations and condition of an in-place update, in either vocabulary.
 * Malformed values count as absent. Prefer `decodeNode`, which returns these marks with the phase.
 */
export const readMarks = (node: ObjectInput<Node>): marks.NodeMarks =>
  marks.readMarks(requireNode(node));

/**
 * A `NodeState` whose phase narrows its marks. A claim may be absent in any phase, because
 * Gardener's own components write none.
 */
type NarrowedState = decode.NodeState &
  (
    | { readonly phase: 'Updating'; readonly marks: { readonly attempt: Attempt } }
    | {
        readonly phase: 'Succeeded' | 'Failed';
        readonly marks: { readonly results: readonly [marks.Result, ...marks.Result[]] };
      }
    | { readonly phase: 'Idle' | 'Candidate' | 'Selected' | 'Draining' | 'Ready' }
  );

/**
 * Reads the phase of a node. Every combination of marks maps to exactly one phase; `lint` reports
 * the inconsistent ones.
 *
 * @throws TypeError if the argument is no Node, such as `undefined`, a promise or a watch event.
 * @example decodeNode(node).phase // 'Draining'
 */
export const decodeNode = (node: ObjectInput<Node>): NarrowedState =>
  decode.decodeNode(requireNode(node)) as NarrowedState;

/**
 * Finds inconsistent marks on a node.
 *
 * @param leader the controller in charge, since some marks are normal under one and stale under the
 *   other. Default: ours.
 * @example
 * for (const { code, detail, help } of lint(node)) console.warn(code, detail, help);
 */
export function lint(node: ObjectInput<Node>, leader?: linter.Leader): readonly linter.Finding[] {
  if (leader !== undefined) requireOneOf(leader, leaders, 'lint: the leader');
  return linter.lint(requireNode(node), leader);
}

const leaders: readonly linter.Leader[] = [
  'gardener-inplace-controller',
  'machine-controller-manager',
  'nobody',
];

/**
 * Reads a node's ready mark, target, attempt and result, for its agent. `mayStart` says whether the
 * update may start.
 *
 * @example if (mayStart(node)) await install(readiness(node).target);
 */
export const readiness = (node: ObjectInput<Node>): agent.Readiness =>
  agent.readiness(requireNode(node));

/**
 * Reads whether the node's agent has fetched what its update needs, and whether a rollout has asked
 * it to. A stale report is left out, and one that cannot be read counts as a failure.
 *
 * @example stagingOf(node).report?.state // 'staged'
 */
export const stagingOf = (node: ObjectInput<Node>): staging.Staging =>
  staging.stagingOf(requireNode(node));

/**
 * Turns the effects of one transition into one patch. Undefined if the node already has them. The
 * ready mark goes to the status subresource. If both the condition and the cordon change, the patch
 * sets the condition; call again for the rest. Prefer `transitionNode`, which takes an event and
 * returns all its patches.
 */
export function encodeEffects(
  input: ObjectInput<Node>,
  effects: readonly Effect[],
  options: InputOptions<encode.EncodeContext, 'now' | 'claim'>,
): NodePatch | undefined {
  requireOptions('encodeEffects', options, ['vocabulary', 'owner']);
  const context = {
    ...toPlain<encode.EncodeContext>(options),
    now: requireTimestamp(options.now, 'encodeEffects: now'),
  };
  const node = requireNode(input);
  return encode.encodeEffects(node, marks.readMarks(node), effects, context);
}
