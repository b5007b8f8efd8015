// The entry `@gardener-inplace/api/helpers`: small helpers for Kubernetes objects and their values.

export { annotationsOf, findCondition, isReady, nameOf } from './helpers/objects.js';
export { mergePatch } from './helpers/json.js';
export { fnv32a } from './helpers/hash.js';
export { readDuration } from './values/typed-duration.js';
