// The entry `@gardener-inplace/api/check`, which checks objects against their schemas.

export { check, checkShoot } from './check/check.js';
export type { StructureProblem } from './check/problem.js';
