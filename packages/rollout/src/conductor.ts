// The entry point `/conductor`. It exports what a conductor needs besides `planConductor`: its
// Lease, its forecast, and the writes that it sends when it stops.

export { withdrawalWrites } from './drivers/conductor/closing.js';
export { forecastConductor } from './drivers/conductor/forecast.js';
export {
  type ConductedUpdate,
  conductorLease,
  type ConductorRecord,
  readConductorRecord,
} from './drivers/conductor/record.js';
export { runningPolicy, runningPolicyWrites } from './drivers/conductor/running-policy.js';
