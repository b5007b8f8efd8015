/**
 * The label state machine of one node in an in-place update: read its phase from its marks, and get
 * the patches for an event. Each patch has a `body` and a patch `type`. Send both unchanged, with a
 * client that supports strategic merge patches. `@gardener-inplace/rollout` decides for a whole
 * pool.
 *
 * - Move a node: {@link decodeNode}, {@link transitionNode}
 * - See what can happen: {@link phases}, {@link possibleTransitions}
 * - Find marks that contradict each other: {@link lint}
 *
 * `/agent` has what a node agent reads and reports, `/marks` the single labels and the condition,
 * and `/diagrams` draws the phases and their transitions.
 *
 * @packageDocumentation
 */

// Move a node
export { decodeNode } from './public/nodes.js';
export { transitionNode } from './public/transition-node.js';

// See what can happen
export { phases, phaseMeanings, type Phase } from './node/phase.js';
export {
  possibleTransitions,
  transitionFor,
  transitions,
  type Actor,
  type Effect,
  type NodeEvent,
  type Transition,
} from './node/transitions.js';

// Find marks that contradict each other
export { lint } from './public/nodes.js';
export type { Finding, Leader } from './node/lint.js';

// The types of the arguments
export type { CheckedObject, ObjectInput } from './objects/read.js';
export type { TransitionNodeOptions } from './public/transition-arguments.js';

// The types of what decodeNode returns
export type { NodeState } from './node/decode.js';
export type { Claim, NodeMarks, Result } from './node/marks.js';

// The types of what transitionNode returns
export type { NodeTransition } from './node/next.js';
export type { ObjectName, PatchWrite, Store } from './objects/write.js';
