// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.
//
// A function that has the same name as a public one takes objects that are already checked.

export {
  decodeNode,
  decodeUnclaimed,
  hasOpenAttempt,
  isAgentUpdatingHost,
  isClaimOver,
  isMarkedReadyByGardener,
  isReadyMarkCurrent,
  hasAttemptEndedSinceClaim,
} from './node/decode.js';
export {
  conductorPrefix,
  type DrainNote,
  drainNoteOf,
  isAdmissionDenial,
  type Obstacle,
  type CapacitySummary,
  wayBackOwner,
} from './node/drain-note.js';
export { encodeEffects, type ExtraEffect, timeoutMessage } from './node/encode.js';
export {
  isCordonOfMachineController,
  isDrainedByMachineController,
  hasGardenerBegunDrain,
  isUpdatedByGardenlet,
} from './node/gardener-components.js';
export { lint } from './node/lint.js';
export {
  exclusionMarks,
  exclusionOf,
  exclusionRemoval,
  hasExclusionMarks,
  hasLostExclusion,
  hasOwnExclusion,
} from './node/load-balancers.js';
export { claimStartOf, hasRetryRequest, readMarks } from './node/marks.js';
export { nodePatch } from './node/patch.js';
export { poolNamedIn, suffixedKeys } from './node/pool-notes.js';
export { stagingOf } from './node/staging.js';
export {
  hasSoftTaint,
  hasTaintOfRollout,
  isHardTaint,
  noTaintOwner,
  poolAnnotation,
  taintedBy,
  taintOwnerOf,
} from './node/taints.js';
export {
  checkedAs,
  conditions,
  metadata,
  nodeShape,
  readableMetadata,
  readableNode,
  readingOf,
  requireNode,
} from './objects/read.js';
export {
  amount,
  count,
  data,
  flag,
  integer,
  limit,
  list,
  map,
  moment,
  object,
  objectOfData,
  readAs,
  scalar,
  type Shape,
  text,
  time,
} from './objects/shape.js';
export { type Addressed, strategicPatch } from './objects/write.js';
export {
  formatTarget,
  parseTarget,
  poolId,
  revisionOf,
  withoutConflicts,
} from './protocol/assignment.js';
export {
  formatRequestTarget,
  isRequestTarget,
  parseRequestTarget,
  requestOn,
} from './protocol/requests.js';
export { formatAttempt } from './node/attempt.js';
export { conditionReasonOf, inPlaceConditionFor, mergeCondition } from './node/condition.js';
export { holdsSlot } from './node/phase.js';
