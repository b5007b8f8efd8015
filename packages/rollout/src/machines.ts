// The entry point `/machines`, for pools with Machines. It exports what a caller of `planPool`
// needs to fill a snapshot, and to run the checks and hooks.

export type { Budget } from './core/types.js';
export { agentSecretOf } from './drivers/machines/agent-secret.js';
export { dueCalls } from './drivers/machines/plan.js';
export {
  type CheckedSnapshot,
  readSnapshot,
  type SnapshotInput,
} from './drivers/machines/snapshot.js';
export { leadersOf, type LeaseFacts } from './objects/leader.js';
export { isAwayForUpdate } from './public/machines.js';
