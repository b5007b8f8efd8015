export { check, checkShoot } from './check/check.js';
export type { StructureProblem } from './check/problem.js';
