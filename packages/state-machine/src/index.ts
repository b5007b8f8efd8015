/**
 * Decides, explains and forecasts in-place rollouts: objects go in, conditional writes and reasons come out. Send the writes with any
 * client, or with `sendWrites` of `@gardener-inplace/controller`.
 *
 * - For one node: {@link transitionNode}, {@link decodeNode}, {@link possibleTransitions}
 * - For a pool without Machines: {@link planNodes}
 * - For a pool with Machines: {@link poolSnapshots}, {@link planPool}, {@link requeueAfter}, {@link explain}
 * - For a Shoot's pool, from its nodes alone: {@link nodePools}, {@link explainNodePool}, {@link planConductor}
 * - Before the rollout of a Shoot's pool: {@link checkPolicy}, {@link checkDrain}, {@link forecastPool}
 *
 * @packageDocumentation
 */

export { attemptPatch, resultPatch, type Outcome, type Readiness } from './node/agent.js';
export type { AgentProblem } from './node/agent-problems.js';
export { formatAttempt, parseAttempt, type Attempt } from './node/attempt.js';
export { conditionOf, conditionReasonOf, inPlaceConditionFor, mergeCondition } from './node/condition.js';
export type { NodeState } from './node/decode.js';
export { dotDiagram, mermaidDiagram, svgDiagram } from './node/diagram.js';
export type { EncodeContext } from './node/encode.js';
export type { Finding } from './node/lint.js';
export { claimId, type Claim, type NodeMarks, type Result } from './node/marks.js';
export { type Heartbeats, observeLeases } from './node/heartbeats.js';
export { hasRelevantChange } from './rollout/observe/relevant-change.js';
export type { NodeTransition } from './node/next.js';
export type { NodePatch } from './node/patch.js';
export { holdsSlot, phaseMeanings, phases, type Phase } from './node/phase.js';
export {
  possibleTransitions,
  transitionFor,
  transitions,
  type Actor,
  type Effect,
  type NodeEvent,
  type Transition,
} from './node/transitions.js';
export type { DrainBlocker } from './drain/budgets.js';
export { drainLimits, evictionIntervalMilliseconds, type DrainLimits, type ForceReason } from './drain/force.js';
export { type ForceInput } from './public/drains.js';
export type { DrainInput, DrainPlan, WaitingPod } from './drain/plan.js';
export { checkDrain, type DrainCheckOptions } from './drain/check.js';
export type { DrainRisk } from './drain/risks.js';
export { explainNodePool, type ExplainNodePoolOptions, type NodePoolReport } from './drivers/manual/explain.js';
export type { NodeObjects } from './drain/cluster.js';
export { nodePools, type NodePool } from './drivers/manual/node-pools.js';
export { type AwayReason, type PoolNode } from './node/pool-node.js';
export type { HealthInput, HealthVerdict } from './drivers/machines/health.js';
export { trimPod } from './drain/trim-pod.js';
export { createPodReader, type PodReaderOptions } from './drain/pod-reader.js';
export { agentSecretOf, needsChecksum } from './drivers/machines/agent-secret.js';
export { budgetOf, maxUnavailableOf, surgeOf } from './drivers/machines/budget.js';
export { type Budget } from './rollout/types.js';
export type { Decision, DecisionKind } from './objects/write.js';
export { explain, type PoolReport, statusOfPool } from './drivers/machines/explain.js';
export type { PoolStatus } from './rollout/status/status.js';
export type { NodeReport } from './rollout/status/report.js';
export type { PoolWarning } from './rollout/status/report.js';
export { resolveFenceposts, type Fenceposts, type StatedLimits } from './drivers/machines/fenceposts.js';
export { leaderLeases, leadersOf, type Leader, type LeaseFacts } from './objects/leader.js';
export { requeueAfter } from './drivers/machines/plan.js';
export { planNodeDrain } from './drivers/machines/plan.js';
export { dueCalls, planPool } from './drivers/machines/plan.js';
export type { Call, CallAnswer } from './rollout/gates/calls/types.js';
export { resolvePolicy, type CandidateView, type PoolPolicy, type ResolvedPolicy } from './policy/policy.js';
export { rehearse, type Rehearsal } from './drivers/machines/rehearse.js';
export { poolSnapshots, type NamedPool, type PoolObjects } from './public/pool-snapshots.js';
export { formatRecord, type PoolRecord, type Slot } from './rollout/record/record.js';
export type { EvictionAnswer } from './drain/plan.js';
export type { PoolSnapshot } from './drivers/machines/snapshot.js';
export type { SelectionStop } from './rollout/gates/gates.js';
export { viewPool, type DeploymentView, type Member, type PoolView } from './drivers/machines/view.js';
export type { ObjectName, Store, Write } from './objects/write.js';
export {
  covers,
  drainBlockers,
  exclusiveClaims,
  forceReason,
  isImpossible,
  leftAttached,
  planDrain,
  podsToDrain,
  staysBecause,
} from './public/drains.js';
export {
  deletionOrder,
  hashOfSet,
  isHealthy,
  isPreserved,
  isSameTemplate,
  judgeHealth,
  machineNameOf,
  poolNameOf,
  poolRecordOf,
  readRecord,
  recordHolder,
  recordedNodes,
  setNameOf,
  templateHashOf,
} from './public/machines.js';
export {
  decodeNode,
  encodeEffects,
  isAwayForUpdate,
  lint,
  readMarks,
  readiness,
  stagingOf,
  transitionNode,
  type TransitionNodeOptions,
} from './public/nodes.js';
export { type PodQuery, type PodQuestion, type PodSource, readNeededPods } from './reading/needed-pods.js';
export { awaitedWorkloads, evictedWorkloads, setAsideWrite } from './public/rollouts.js';
export type { Blocker, BlockerAction } from './objects/blocker.js';
export { blockerCodes } from './objects/blocker-codes.js';
export { readObject, type CheckedObject } from './objects/read.js';
export { readSnapshot, type CheckedSnapshot, type SnapshotInput } from './drivers/machines/snapshot.js';
export type { Unreadable } from './objects/shape.js';
export { conductorLease, readConductorRecord, type ConductedUpdate, type ConductorRecord } from './drivers/manual/record.js';
export * from './public/deprecated.js';
export { checkPolicy, type PolicyError } from './policy/check.js';
export { holdOf, holdPatch, type Hold } from './node/hold.js';
export type { Staging, StagingReport } from './node/staging.js';
export type { SetAside } from './rollout/record/set-aside.js';
export { policyWarnings, type RolloutSchedule, type TimeWindow } from './policy/policy.js';
export { policySchema } from './policy/schema.js';
export { timeText } from './policy/time-zones.js';
export { windowIntervals } from './policy/windows.js';
export type { RolloutAssumptions } from './rollout/forecast/assumptions.js';
export type { Interval } from './objects/time.js';
export type { NodeForecast, Rollout, RolloutForecast, Wave } from './rollout/forecast/types.js';
export { forecastPool, type ForecastPoolOptions, type PoolForecast } from './public/forecast-pool.js';
export { planRollout } from './drivers/machines/forecast.js';
export { type Assignment, assignmentOf } from './drivers/nodes/assignment.js';
export { type HostReport, hostReportOf } from './node/host-report.js';
export { poolView } from './node/pool-notes.js';
export { planInPlacePool } from './drivers/nodes/plan-pool.js';
export { planOrphanedNodes } from './drivers/nodes/orphans.js';
export { describeNodesLease, type LeasedPool, readNodesLease } from './public/nodes-lease.js';
export { planNodes } from './drivers/nodes/plan.js';
export type * from './drivers/nodes/types.js';
export type { Gate } from './rollout/gates/gate.js';
export { planConductor } from './drivers/manual/plan.js';
export { forecastConductor } from './drivers/manual/forecast.js';
export { withdrawalWrites } from './drivers/manual/closing.js';
export { runningPolicy, runningPolicyWrites } from './drivers/manual/running-policy.js';
export type { ConductorNode, ConductorPlan, ConductorSnapshot, ConductorWrite } from './drivers/manual/types.js';
export { rolloutHistory } from './public/history.js';
export type { Timeline, TimelineNode, TimelinePhase } from './public/timeline.js';
