// The entry point `/nodes`, for pools without Machines. It exports the planner of InPlacePools.

export { planOrphanedNodes } from './drivers/nodes/in-place-pool/orphans.js';
export { planInPlacePool } from './drivers/nodes/in-place-pool/plan.js';
export type { InPlacePoolPlan, InPlacePoolSnapshot } from './drivers/nodes/types.js';
export type { LeasedPool } from './public/nodes-lease.js';
