// The entry `@gardener-inplace/api/helpers`: small helpers that several of our packages need.

export { annotationsOf, controllerOf, findCondition, isReady, nameOf } from './helpers/objects.js';
export { groupBy, listed } from './helpers/lists.js';
export { mergePatch, own, parseJson, sameContent } from './helpers/json.js';
export {
  controlPlaneLabels,
  isControlPlaneNode,
  matches,
  selectsNode,
} from './helpers/selectors.js';
export { fnv32a } from './helpers/hash.js';
export { isMoment } from './input/time.js';
export { editDistance, nearestNames } from './input/near-misses.js';
export { durationText, readDuration } from './values/typed-duration.js';
export { replaceVariables, versionsText, withOlderNames } from './helpers/variables.js';
export { isSafeInCode, mayBeCode, scriptIndex } from './helpers/scripts.js';
export { unreplacedVariables } from './helpers/unreplaced-variables.js';
export { kindProblem, warnOfKind } from './input/kinds.js';
export { warnOfDroppedFields } from './input/client-classes.js';
export { offeredProfile } from './shoot/offered-profile.js';
