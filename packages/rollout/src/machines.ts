// The entry point `/machines`, for pools with Machines. It exports the parts of `planPool`, and the
// names and limits that machine-controller-manager uses.

export { formatRecord, type PoolRecord, type Slot } from './core/record/record.js';
export type { Budget } from './core/types.js';
export { agentSecretOf, needsChecksum } from './drivers/machines/agent-secret.js';
export { budgetOf, maxUnavailableOf, surgeOf } from './drivers/machines/budget.js';
export { statusOfPool } from './drivers/machines/explain.js';
export {
  type Fenceposts,
  resolveFenceposts,
  type StatedLimits,
} from './drivers/machines/fenceposts.js';
export { planRollout } from './drivers/machines/forecast.js';
export type { HealthInput, HealthVerdict } from './drivers/machines/health.js';
export { dueCalls, planNodeDrain } from './drivers/machines/plan.js';
export { type Rehearsal, rehearse } from './drivers/machines/rehearse.js';
export {
  type CheckedSnapshot,
  readSnapshot,
  type SnapshotInput,
} from './drivers/machines/snapshot.js';
export {
  type DeploymentView,
  type Member,
  type PoolView,
  viewPool,
} from './drivers/machines/view.js';
export { leaderLeases, leadersOf, type LeaseFacts } from './objects/leader.js';
export {
  deletionOrder,
  hashOfSet,
  isAwayForUpdate,
  isHealthy,
  isPreserved,
  isSameTemplate,
  judgeHealth,
  machineNameOf,
  poolNameOf,
  poolRecordOf,
  readRecord,
  recordedNodes,
  recordHolder,
  setNameOf,
  templateHashOf,
} from './public/machines.js';
