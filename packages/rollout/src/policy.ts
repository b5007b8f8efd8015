// The entry point `/policy`. It exports the check, the defaults, the schema and the windows of a
// policy, and loads without the planner.

export type { Interval } from './objects/time.js';
export { checkPolicy } from './policy/check.js';
export type { PolicyError } from './policy/errors.js';
export { type ResolvedPolicy, resolvePolicy, type RolloutSchedule } from './policy/policy.js';
export { policySchema } from './policy/schema.js';
export { policyWarnings } from './policy/warnings.js';
export { windowIntervals } from './policy/windows.js';
