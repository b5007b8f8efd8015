/**
 * The label state machine of one node in an in-place update: read its phase from its marks, and get
 * the patches for an event. Send each body unchanged and with its `type`, which takes a client that
 * can send strategic merge patches. `@gardener-inplace/rollout` decides for a whole pool.
 *
 * - Move a node: {@link decodeNode}, {@link transitionNode}
 * - See what can happen: {@link phases}, {@link possibleTransitions}
 * - Find marks that contradict each other: {@link lint}
 *
 * `/agent` has what a node agent reads and reports, `/marks` the single labels and the condition,
 * and `/diagrams` the table as a picture.
 *
 * @packageDocumentation
 */

export type { NodeState } from './node/decode.js';
export type { Finding, Leader } from './node/lint.js';
export type { Claim, NodeMarks, Result } from './node/marks.js';
export type { NodeTransition } from './node/next.js';
export { holdsSlot, type Phase, phaseMeanings, phases } from './node/phase.js';
export {
  type Actor,
  type Effect,
  type NodeEvent,
  possibleTransitions,
  type Transition,
  transitionFor,
  transitions,
} from './node/transitions.js';
export type { CheckedObject, ObjectInput } from './objects/read.js';
export type { ObjectName, PatchWrite, Store } from './objects/write.js';
export { decodeNode, lint } from './public/nodes.js';
export { transitionNode, type TransitionNodeOptions } from './public/transition-node.js';
