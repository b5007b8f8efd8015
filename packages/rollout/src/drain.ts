// The entry point `/drain`. It exports the parts of one drain: which pods leave, what protects
// them, and when force is used.

export type { DrainBlocker } from './drain/budgets.js';
export { drainLimits, type DrainLimits, type ForceReason } from './drain/force.js';
export type { DrainInput, DrainPlan, WaitingPod } from './drain/plan-types.js';
export {
  drainBlockers,
  type ForceInput,
  forceReason,
  leftAttached,
  planDrain,
  podsToDrain,
} from './public/drains.js';
