// The entry point `/conductor`. It exports what a conductor needs besides `planConductor`: its
// Lease, and the writes that it sends when it stops.

export type { ConductedUpdate } from './drivers/conductor/record-slot.js';
export { conductorLease, type ConductorRecord } from './drivers/conductor/record.js';
export { withdrawalWrites } from './drivers/conductor/withdrawal.js';
