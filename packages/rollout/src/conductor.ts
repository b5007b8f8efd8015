// The entry point `/conductor`. It exports what a conductor needs besides `planConductor`: its
// Lease, its forecast, and the writes that it sends when it stops.

export { forecastConductor } from './drivers/conductor/forecast.js';
export type { ConductedUpdate } from './drivers/conductor/record-slot.js';
export {
  conductorLease,
  type ConductorRecord,
  readConductorRecord,
} from './drivers/conductor/record.js';
export { runningPolicy, runningPolicyWrites } from './drivers/conductor/running-policy.js';
export { withdrawalWrites } from './drivers/conductor/withdrawal.js';
