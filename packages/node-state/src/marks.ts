// The labels, annotations and condition behind the phases. `decodeNode` and `transitionNode` are
// built from these.

export { conditionOf } from './node/condition.js';
export type { EncodeContext } from './node/encode.js';
export { claimId } from './node/marks.js';
export type { NodePatch } from './node/patch.js';
export { encodeEffects, readMarks } from './public/nodes.js';
