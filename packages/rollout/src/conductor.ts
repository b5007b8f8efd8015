// For a conductor: its Lease, its forecast, and what it writes when it stops.

export { withdrawalWrites } from './drivers/conductor/closing.js';
export { forecastConductor } from './drivers/conductor/forecast.js';
export {
  type ConductedUpdate,
  conductorLease,
  type ConductorRecord,
  readConductorRecord,
} from './drivers/conductor/record.js';
export { runningPolicy, runningPolicyWrites } from './drivers/conductor/running-policy.js';
