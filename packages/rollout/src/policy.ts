// The entry point `/policy`. It exports the defaults, the schema and the windows of a policy.

export type { Interval } from './objects/time.js';
export { type ResolvedPolicy, resolvePolicy, type RolloutSchedule } from './policy/policy.js';
export { policySchema } from './policy/schema.js';
export { policyWarnings } from './policy/warnings.js';
export { windowIntervals } from './policy/windows.js';
