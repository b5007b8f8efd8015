/**
 * Decides, explains and forecasts the in-place rollout of a pool: objects go in, conditional writes
 * and reasons come out. Send the writes with `sendWrites` of `@gardener-inplace/controller`, or
 * with a client that sends each patch unchanged and with its `type`.
 *
 * - For a pool without Machines: {@link planNodes}
 * - For a pool with Machines: {@link poolSnapshots}, {@link planPool}, {@link requeueAfter},
 *   {@link explain}
 * - For a Shoot's pool, from its nodes alone: {@link nodePools}, {@link explainNodePool},
 *   {@link planConductor}
 * - Before the rollout of a Shoot's pool: {@link checkPolicy}, {@link checkDrain},
 *   {@link forecastPool}
 *
 * The building blocks are in `/policy`, `/drain` and `/reading`, and those for one kind of pool in
 * `/machines`, `/conductor` and `/nodes`.
 *
 * @packageDocumentation
 */

// These appear in the planner's signatures, so its users can name them without depending on
// node-state.
export type {
  CheckedObject,
  Finding,
  Leader,
  NodeMarks,
  ObjectInput,
  ObjectName,
  PatchWrite,
  Phase,
  Store,
} from '@gardener-inplace/node-state';
export type { RolloutAssumptions } from './core/forecast/assumptions.js';
export type {
  NodeForecast,
  Rollout,
  RolloutDelay,
  RolloutForecast,
  Wave,
} from './core/forecast/types.js';
export type { Call, CallAnswer } from './core/record/calls.js';
export type { Gate } from './core/gate.js';
export type { SelectionStop } from './core/gates/gates.js';
export { hasRelevantChange } from './core/observe/relevant-change.js';
export type { SetAside } from './core/record/set-aside.js';
export type { NodeReport } from './core/status/report.js';
export type { PoolWarning } from './core/status/warnings.js';
export type { PoolStatus } from './core/status/status.js';
export { checkDrain, type DrainCheckOptions } from './drain/check.js';
export type { NodeObjects } from './drain/cluster.js';
export type { EvictionAnswer } from './drain/plan-types.js';
export type { DrainRisk } from './drain/risks.js';
export {
  explainNodePool,
  type ExplainNodePoolOptions,
  type NodePoolReport,
} from './drivers/conductor/explain.js';
export { type NodePool, nodePools } from './drivers/conductor/node-pools.js';
export { planConductor } from './drivers/conductor/plan.js';
export type {
  ConductorNode,
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
} from './drivers/conductor/types.js';
export { explain, type PoolReport } from './drivers/machines/explain.js';
export { planPool, requeueAfter } from './drivers/machines/plan.js';
export type { PoolSnapshot } from './drivers/machines/snapshot.js';
export { planNodes } from './drivers/nodes/plan.js';
export type { NodesOptions, NodesPlan, NodesSnapshot } from './drivers/nodes/types.js';
export type { AgentProblem } from './node/agent-problems.js';
export { type Heartbeats, observeLeases } from './node/heartbeats.js';
export { type Hold, holdOf, holdPatch } from './node/hold.js';
export type { AwayReason, PoolNode } from './node/pool-node.js';
export { blockerCodes } from './objects/blocker-codes.js';
export type { Blocker, BlockerAction } from './objects/blocker.js';
export type { Unreadable } from './objects/read.js';
export type { Decision, DecisionKind, Write } from './objects/write.js';
export { checkPolicy } from './policy/check.js';
export type { PolicyError } from './policy/errors.js';
export type { CandidateView, CanonicalPolicy, PoolPolicy, TimeWindow } from './policy/policy.js';
export {
  forecastPool,
  type ForecastPoolOptions,
  type PoolForecast,
} from './public/forecast-pool.js';
export { rolloutHistory } from './public/history.js';
export { type NamedPool, type PoolObjects, poolSnapshots } from './public/pool-snapshots.js';
export { setAsideWrite } from './public/set-aside.js';
export { retryWrite, selectWrite } from './public/steering.js';
export type { Timeline, TimelineNode, TimelinePhase } from './public/timeline.js';
