/**
 * Decides, explains and forecasts in-place rollouts: objects go in, conditional writes and reasons come out. A controller sees a pool's
 * Machines; the owner of a Shoot sees only its nodes.
 *
 * - With Machines: {@link poolSnapshots}, {@link planPool}, {@link requeueAfter}, {@link explain}
 * - With nodes only: {@link nodePools}, {@link explainNodePool}, {@link planConductor}
 * - Before a rollout, with either: {@link checkPolicy}, {@link checkDrain}, {@link forecastPool}
 * - For one node: {@link decodeNode}, {@link possibleTransitions}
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
export { hasRelevantChange } from './node/relevant-change.js';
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
export { drainLimits, evictionIntervalMilliseconds, type DrainLimits, type ForceInput, type ForceReason } from './drain/force.js';
export type { DrainInput, DrainPlan, WaitingPod } from './drain/plan.js';
export { checkDrain, type DrainCheckOptions } from './drain-check/drain-check.js';
export type { DrainRisk } from './drain-check/risks.js';
export { explainNodePool, type ExplainNodePoolOptions, type NodePoolReport } from './node-pool/explain-node-pool.js';
export type { NodeObjects } from './node-pool/node-objects.js';
export { nodePools, type AwayReason, type NodePool, type PoolNode } from './node-pool/node-pool.js';
export type { HealthInput, HealthVerdict } from './machine/health.js';
export { trimPod } from './drain/trim-pod.js';
export { agentSecretOf, needsChecksum } from './pool/agent-secret.js';
export { budgetOf, maxUnavailableOf, surgeOf, type Budget } from './pool/budget.js';
export type { Decision, DecisionKind } from './pool/decision.js';
export { explain, type PoolReport } from './pool/explain.js';
export type { NodeReport } from './pool/node-report.js';
export type { PoolWarning } from './pool/warnings.js';
export { resolveFenceposts, type Fenceposts, type StatedLimits } from './pool/fenceposts.js';
export { leaderLeases, leadersOf, type Leader, type LeaseFacts } from './pool/leader.js';
export { requeueAfter } from './pool/requeue.js';
export { planNodeDrain } from './pool/node-drain.js';
export { planPool } from './pool/plan.js';
export { resolvePolicy, type CandidateView, type PoolPolicy, type ResolvedPolicy } from './pool/policy.js';
export { rehearse, type Rehearsal } from './pool/rehearse.js';
export { poolSnapshots, type NamedPool, type PoolObjects } from './pool/pool-snapshots.js';
export { formatRecord, type PoolRecord, type Slot } from './pool/record.js';
export type { EvictionAnswer, PoolSnapshot } from './pool/snapshot.js';
export type { SelectionStop } from './pool/steps/selectable.js';
export type { PassedOver } from './pool/steps/passed-over.js';
export { viewPool, type DeploymentView, type Member, type PoolView } from './pool/view.js';
export type { ObjectName, Store, Write } from './pool/write.js';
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
export { decodeNode, encodeEffects, isAwayForUpdate, lint, readMarks, readiness } from './public/nodes.js';
export { awaitedWorkloads, setAsideWrite } from './public/rollouts.js';
export { readObject, type CheckedObject } from './readable/objects.js';
export { readSnapshot, type CheckedSnapshot, type SnapshotInput } from './readable/snapshot.js';
export type { Unreadable } from './readable/shape.js';
export { conductorLease, readConductorRecord, type ConductedUpdate, type ConductorRecord } from './conductor/record.js';
export * from './deprecated.js';
export { checkPolicy, type PolicyError } from './policy/check.js';
export type { PolicyBlocker } from './policy/gate-types.js';
export { holdOf, holdPatch, type Hold } from './policy/hold.js';
export type { SetAside } from './policy/set-aside.js';
export type { RolloutSchedule, TimeWindow } from './policy/schedule.js';
export { policySchema } from './policy/schema.js';
export { windowIntervals } from './policy/windows.js';
export type { RolloutAssumptions } from './simulate/assumptions.js';
export type { Interval, NodeForecast, Rollout, RolloutForecast, Wave } from './simulate/forecast.js';
export { forecastPool, type ForecastPoolOptions, type PoolForecast } from './simulate/forecast-pool.js';
export { planRollout } from './simulate/plan-rollout.js';
export { planConductor } from './conductor/conductor.js';
export { forecastConductor } from './conductor/forecast.js';
export { runningPolicy, runningPolicyWrites } from './conductor/running-policy.js';
export type * from './conductor/types.js';
export { rolloutHistory } from './timeline/history.js';
export type { Timeline, TimelineNode, TimelinePhase } from './timeline/timeline.js';
