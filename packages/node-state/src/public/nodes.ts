// The exported forms of functions that the planner also uses: they check the caller's objects, which the planner does not repeat.
import {
  type InputOptions,
  marks as names,
  nearestName,
  nearMisses,
  type Node,
  requireOptions,
  requireTimestamp,
  toPlain,
} from '@gardener-inplace/api';
import * as agent from '../node/agent.js';
import type { Attempt } from '../node/attempt.js';
import * as decode from '../node/decode.js';
import * as encode from '../node/encode.js';
import * as linter from '../node/lint.js';
import * as marks from '../node/marks.js';
import * as next from '../node/next.js';
import * as staging from '../node/staging.js';
import type { NodePatch } from '../node/patch.js';
import { type Effect, type NodeEvent, transitions } from '../node/transitions.js';
import type { Leader } from '../node/lint.js';
import { type ObjectInput, readableNode } from '../objects/read.js';

/**
 * Reads the labels, annotations and condition of an in-place update, in either vocabulary. Malformed values count as absent. Prefer
 * `decodeNode`, which returns these marks with the phase.
 */
export const readMarks = (node: ObjectInput<Node>): marks.NodeMarks => marks.readMarks(readableNode(node));

/** A `NodeState` whose phase narrows its marks. A claim may be absent in any phase, because Gardener's own components write none. */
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
 * The phase of a node. Every combination of marks maps to exactly one phase; `lint` reports the inconsistent ones.
 *
 * @example decodeNode(node).phase // 'Draining'
 */
export const decodeNode = (node: ObjectInput<Node>): NarrowedState => decode.decodeNode(readableNode(node)) as NarrowedState;

/** Options of `transitionNode`. */
export interface TransitionNodeOptions {
  /** The current time. */
  readonly now: string | Date;
  /**
   * Your name for what the node is updated to, such as a version. Required for `slot-granted` and `retargeted`. Default for other events:
   * the target that the node already has.
   */
  readonly target?: string | undefined;
  /** Why the update failed, or why the drain was given up. Default: a general sentence. */
  readonly message?: string | undefined;
  /** How ready marks and results are written. Default: `gep` if the node has such a label of GEP-0031, otherwise `shipped`. */
  readonly vocabulary?: 'gep' | 'shipped' | undefined;
  /** Name that is recorded with the cordon. A cordon of another owner is never removed. Default: `gardener-inplace`. */
  readonly owner?: string | undefined;
}

const optionNames: readonly (keyof TransitionNodeOptions)[] = ['now', 'target', 'message', 'vocabulary', 'owner'];

/**
 * The next phase of a node after an event, and the patches that take it there. It covers the events of the orchestrator, the agent and the
 * user; `possibleTransitions` lists them. It does not drain the node or keep to a limit: the planners do that for a pool.
 *
 * @throws TypeError if the node has no name, the event does not exist, or an option is missing, misspelt or invalid.
 * @example transitionNode(node, 'slot-granted', { now: new Date(), target: 'v2' }) // { ok: true, phase: 'Draining', … }
 */
export function transitionNode(node: ObjectInput<Node>, event: NodeEvent, options: TransitionNodeOptions): next.NodeTransition {
  requireOptions('transitionNode', options, event === 'slot-granted' || event === 'retargeted' ? ['now', 'target'] : ['now']);
  const found = readableNode(node);
  const [mistake] = [...(found.metadata?.name ? [] : ['the first argument must be a Node with a name']), ...mistakesIn(event, options)];
  if (mistake !== undefined) throw new TypeError(`transitionNode: ${mistake}`);
  const { now: _, ...given } = toPlain<Partial<encode.EncodeContext>>(options);
  const gepLabels = [names.readyForUpdate, names.readyToUpdate, names.updateSuccessful, names.updateFailed];
  return next.transitionNode(found, event, {
    vocabulary: gepLabels.some((label) => label in marks.labelsOf(found)) ? 'gep' : 'shipped',
    owner: 'gardener-inplace',
    ...given,
    now: requireTimestamp(options.now, 'transitionNode: now'),
  });
}

function* mistakesIn(event: string, options: TransitionNodeOptions): Generator<string> {
  const events: readonly string[] = [...new Set(transitions.map(({ on }) => on))];
  if (!events.includes(event)) {
    const meant = nearestName(String(event), events);
    yield `there is no event ${JSON.stringify(event)}; ${meant ? `did you mean "${meant}"?` : `the events are ${events.join(', ')}`}`;
  }
  yield* nearMisses(options, optionNames, 'option');
  for (const name of ['target', 'owner', 'message'] as const) {
    const value: unknown = options[name];
    if (value !== undefined && (typeof value !== 'string' || (value === '' && name !== 'message')))
      yield `${name} must be a ${name === 'message' ? '' : 'non-empty '}string`;
  }
  if (![undefined, 'gep', 'shipped'].includes(options.vocabulary)) yield 'vocabulary must be gep or shipped';
}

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
 * Whether the node's agent has fetched what its update needs, and whether a rollout has asked it to. A stale report is left out, and one
 * that cannot be read counts as a failure.
 *
 * @example stagingOf(node).report?.state // 'staged'
 */
export const stagingOf = (node: ObjectInput<Node>): staging.Staging => staging.stagingOf(readableNode(node));

/**
 * Turns the effects of one transition into one patch. Undefined if the node already has them. The ready mark goes to the status
 * subresource. If both the condition and the cordon change, the patch sets the condition; call again for the rest. Prefer
 * `transitionNode`, which takes an event and returns all its patches.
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
