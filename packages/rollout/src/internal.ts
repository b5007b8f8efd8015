// Unsupported for users. These names are for this project's other packages and tests, and follow
// semantic versioning between the packages: see tools/public-api/README.md.

// Decisions of the controller and the plugin. Their arguments are not checked.
export {
  doesGardenerSelect,
  drainPolicyForMachine,
  isDrainedByGardener,
} from './drivers/machines/who-acts.js';
export { listUnfinishedNodes } from './core/status/status.js';
export { nodesRecordAnnotation, updatingAnnotation } from './drivers/nodes/lease-annotations.js';
export { mergeConductorReport } from './public/merge-reports.js';

// For `runConductor`.
export { chooseConductorWrites, findAwaitedDrains } from './drivers/conductor/running.js';
export {
  judgeMarkDenial,
  type PossibleMarks,
  trackPossibleMarks,
} from './drivers/conductor/unused-marks.js';

// For `runNodeRollout`: its plans, and which of its replicas makes them.
export {
  adaptPlanToPool,
  choosePlanWarnings,
  createForeignNodeCheck,
  isGardenerNode,
  reportAbandonedRollout,
  rolloutIdOf,
} from './drivers/nodes/labelled-pool.js';
export { isTarget } from './drivers/nodes/input.js';
export { hasMarksOfProgram } from './drivers/nodes/snapshot.js';
export { annotateRecord, type AnnotationChanges, readSharedLease } from './replicas/lease.js';
export { annotateResignation, answerCompetitors, newReplica } from './replicas/replica.js';
export { decideTurn, noteLeaseWrite, type Turn } from './replicas/turns.js';

// For its option `update`: whether a call may begin, and what becomes of its outcome.
export {
  buildDrainAgainPatch,
  buildFailurePatches,
  carryOutcome,
  decideResult,
  type UpdateOrder,
} from './replicas/attempts.js';
export {
  type OpenCall,
  readOpenCall,
  reportRenewalMilliseconds,
  reportSilence,
  withSilentCalls,
} from './replicas/open-calls.js';
export type { Silence } from './replicas/silence.js';
export {
  isRunningNote,
  judgePreviousCall,
  mustWriteBeforeRead,
  noteRenewalMilliseconds,
  noteStoppedAttempt,
  type PreviousCall,
  shortestSilenceMilliseconds,
  type UpdateNote,
} from './replicas/update-notes.js';
export {
  decideAfterFailedStep,
  decideAttempt,
  decideStartStep,
  forgetConflictingOrder,
  isDueForUpdate,
  type LastStartStep,
  noteUnusedAttempt,
  type UpdateStart,
} from './replicas/update-start.js';

// Parts of the planners, for the controller, the plugin and the conformance cases.
export { selectionQuorumBlocker } from './core/gates/control-plane.js';
export { seeExplain } from './core/gates/way-back.js';
export { advisesNothing, advisesWaiting, hasOwnHelp } from './objects/blocker.js';
export { isSimplyDone } from './objects/reasons.js';
export { evictionIntervalMilliseconds } from './drain/force.js';
export { forecastConductor } from './drivers/conductor/forecast.js';
export { readConductorRecord } from './drivers/conductor/record.js';
export { runningPolicy, runningPolicyWrites } from './drivers/conductor/running-policy.js';
export { needsChecksum } from './drivers/machines/agent-secret.js';
export { budgetOf, maxUnavailableOf } from './drivers/machines/limit-use.js';
export { statusOfPool } from './drivers/machines/explain.js';
export { resolveFenceposts, type StatedLimits } from './drivers/machines/fenceposts.js';
export { planRollout } from './drivers/machines/forecast.js';
export { planNodeDrain } from './drivers/machines/plan.js';
export { type Rehearsal, rehearse } from './drivers/machines/rehearse.js';
export { type PoolView, viewPool } from './drivers/machines/view.js';
export { leaderLeases } from './objects/leader.js';
export { passReadingOn, readOnce, withSharedReading } from './objects/shared-reading.js';
export { requireKnownPolicyKeys } from './policy/check.js';
export { overridePolicy } from './policy/policy.js';
export { deletionWarnings, namespaceWarnings } from './policy/warnings.js';
export { timeText } from './policy/time-zones.js';
export { exclusiveClaims, isImpossible } from './public/drains.js';
export {
  deletionOrder,
  poolNameOf,
  poolRecordOf,
  readRecord,
  recordedNodes,
  recordHolder,
  templateHashOf,
} from './public/machines.js';
export { describeNodesLease, readNodesLease } from './public/nodes-lease.js';
export { forecastRoom, type RoomForecast } from './public/room-forecast.js';
export { type WaveLimit, waveLimitOfMachines, waveLimitOfPolicy } from './public/wave-limits.js';
export { evictedWorkloads, nodesInRecord } from './public/snapshot-needs.js';
export {
  type PodQuery,
  type PodQuestion,
  type PodSource,
  readNeededPods,
} from './reading/needed-pods.js';
