// The arguments of `transitionNode`: its options, their defaults, and the checks that turn a
// caller's mistake into a TypeError.
import { marks, type Node, toPlain } from '@gardener-inplace/api';
import {
  nearestName,
  nearMisses,
  requireOptions,
  requireTimestamp,
} from '@gardener-inplace/api/internal';
import { messageLimit } from '../node/agent.js';
import { labelsOf, longestTarget } from '../node/marks.js';
import type { TransitionContext } from '../node/next.js';
import { type NodeEvent, transitions } from '../node/transitions.js';
import { type ObjectInput, requireNode } from '../objects/read.js';

/** Options of `transitionNode`. */
export interface TransitionNodeOptions {
  /** The current time. */
  readonly now: string | Date;
  /**
   * Your name for what the node is updated to, such as a version. Required for `slot-granted` and
   * `retargeted`. Default for other events: that of the open attempt for an agent's result, and
   * otherwise the target that the node already has. Limit: 200 characters.
   */
  readonly target?: string | undefined;
  /**
   * Why the update failed, or why the drain was canceled. It is cut after 4,096 characters.
   * Default: a general sentence.
   */
  readonly message?: string | undefined;
  /**
   * How ready marks and results are written. Default: `gep` if the node has such a label of
   * GEP-0031, otherwise `shipped`.
   */
  readonly vocabulary?: 'gep' | 'shipped' | undefined;
  /**
   * Name that is recorded with the cordon. Pass the same one with every event, because a cordon of
   * another owner is never removed. Default: `gardener-inplace`. Limit: 200 characters.
   */
  readonly owner?: string | undefined;
}

const optionNames: readonly (keyof TransitionNodeOptions)[] = [
  'now',
  'target',
  'message',
  'vocabulary',
  'owner',
];

const eventsThatNeedTarget: readonly NodeEvent[] = ['slot-granted', 'retargeted'];

/**
 * Checks the arguments of `transitionNode`, and returns the readable part of the node.
 *
 * @throws TypeError for the first mistake.
 */
export function checkArguments(
  node: ObjectInput<Node>,
  event: NodeEvent,
  options: TransitionNodeOptions,
): Node {
  const needsTarget = eventsThatNeedTarget.includes(event);
  requireOptions('transitionNode', options, needsTarget ? ['now', 'target'] : ['now']);

  const checkedNode = checkNode(node);
  checkEvent(event);
  checkOptions(options);
  return checkedNode;
}

/**
 * Fills in the defaults of the options, and cuts a long message.
 *
 * @throws TypeError if `now` is not a time.
 */
export function resolveOptions(options: TransitionNodeOptions, node: Node): TransitionContext {
  const { message, ...otherOptions } = toPlain<Partial<TransitionContext>>(options);
  return {
    vocabulary: hasGepLabel(node) ? 'gep' : 'shipped',
    owner: 'gardener-inplace',
    ...otherOptions,
    ...(message !== undefined && { message: message.slice(0, messageLimit) }),
    now: requireTimestamp(options.now, 'transitionNode: now'),
  };
}

const gepLabels = [
  marks.readyForUpdate,
  marks.readyToUpdate,
  marks.updateSuccessful,
  marks.updateFailed,
];

const hasGepLabel = (node: Node): boolean => gepLabels.some((label) => label in labelsOf(node));

const mistake = (detail: string): TypeError => new TypeError(`transitionNode: ${detail}`);

function checkNode(input: ObjectInput<Node>): Node {
  const node = requireNode(input);
  if (!node.metadata?.name) throw mistake('the first argument must be a Node with a name');
  return node;
}

function checkEvent(event: unknown): void {
  if (transitions.some(({ on }) => on === event)) return;

  const events = [...new Set(transitions.map(({ on }) => on))];
  const nearest = nearestName(String(event), events);
  const hint = nearest ? `did you mean "${nearest}"?` : `the events are ${events.join(', ')}`;
  throw mistake(`there is no event ${JSON.stringify(event)}; ${hint}`);
}

function checkOptions(options: TransitionNodeOptions): void {
  const [misspelling] = nearMisses(options, optionNames, 'option');
  if (misspelling !== undefined) throw mistake(misspelling);

  checkShortString('target', options.target);
  checkShortString('owner', options.owner);

  if (options.message !== undefined && typeof options.message !== 'string') {
    throw mistake('message must be a string');
  }
  if (![undefined, 'gep', 'shipped'].includes(options.vocabulary)) {
    throw mistake('vocabulary must be gep or shipped');
  }
}

function checkShortString(option: string, value: unknown): void {
  if (value === undefined) return;

  if (typeof value !== 'string' || value === '') {
    throw mistake(`${option} must be a non-empty string`);
  }
  if (value.length > longestTarget) {
    throw mistake(`${option} must have at most ${longestTarget} characters`);
  }
}
