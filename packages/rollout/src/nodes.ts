// The entry point `/nodes`, for pools without Machines. It exports the planner of InPlacePools, and
// the functions that read the Lease of `runNodeRollout`.

export { planOrphanedNodes } from './drivers/nodes/in-place-pool/orphans.js';
export { planInPlacePool } from './drivers/nodes/in-place-pool/plan.js';
export type { InPlacePoolPlan, InPlacePoolSnapshot } from './drivers/nodes/types.js';
export { describeNodesLease, type LeasedPool, readNodesLease } from './public/nodes-lease.js';
