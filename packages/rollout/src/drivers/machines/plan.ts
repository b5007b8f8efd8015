// The entry points that plan a pool of MachineDeployments. A plan runs the core's steps for the
// nodes, and the steps in steps/ for the Machines, MachineSets and MachineDeployments.
import { requireKind, requireTimestamp } from '@gardener-inplace/api/internal';
import { dropConflictingDecisions, requeueDelay } from '../../core/finish-plan.js';
import { planCanceledDrains } from '../../core/steps/give-back.js';
import type { DrainPlan } from '../../drain/plan-types.js';
import type { Decision } from '../../objects/write.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { Call } from '../../core/record/calls.js';
import { planCandidates } from '../../core/steps/candidates.js';
import { planOpenings } from '../../core/steps/closing.js';
import { planDrainStep } from '../../core/steps/drain.js';
import { planReleases } from '../../core/steps/release.js';
import { planRepairs } from '../../core/steps/repair.js';
import { planSoftTaints } from '../../core/steps/soft-taints.js';
import { planStaging } from '../../core/steps/staging.js';
import { planUpdates } from '../../core/steps/update.js';
import type { StepContext } from './context.js';
import { getOrCreateContext } from './driver.js';
import { planPreservation } from './preservation.js';
import type { SnapshotInput } from './snapshot.js';
import { planAdoption } from './steps/adoption.js';
import { planConfiguration } from './steps/configure.js';
import { planDeletion, planFinalizers } from './steps/deletion.js';
import { planHealth } from './steps/health.js';
import { planMachinePhases } from './steps/machine-phase.js';
import { planMachines } from './steps/machines.js';
import { planMoves } from './steps/move.js';
import { oldSetKeptUntil } from './steps/old-sets.js';
import { planNodesWithoutMachine } from './steps/orphaned-nodes.js';
import { planRollbacks } from './steps/rollback.js';
import { planSelection } from './steps/select.js';
import { planSizes } from './steps/set-size.js';
import { planSets } from './steps/sets.js';
import { planStatus } from './steps/status.js';
import { planUnfreezing } from './steps/unfreeze.js';
import { isLedByManager, type Member, type PoolView, viewPool } from './view.js';

type PlanningStep = (context: StepContext) => readonly Decision[];

/**
 * The steps of a plan, in order of urgency: those that protect nodes come first, and those that
 * only report come last. If two steps write to the same object, the earlier one wins.
 */
const planningSteps: readonly PlanningStep[] = [
  planDeletion,
  planRollbacks,
  planRepairs,
  planNodesWithoutMachine,
  planOpenings,
  planCanceledDrains,
  ifRecordIsReadable(planUpdates),
  planMoves,
  ifRecordIsReadable(planReleases),
  planMachinePhases,
  planSets,
  planCandidates,
  planSelection,
  planStaging,
  planHealth,
  planPreservation,
  planSoftTaints,
  planMachines,
  planSizes,
  planConfiguration,
  planUnfreezing,
  planFinalizers,
  planStatus,
];

/**
 * Decides what to do next in a pool. The same snapshot, policy and time always give the same
 * decisions. Decisions are independent of each other. Apply the writes of each in order, and stop
 * at the first that fails. A plan writes each object at most once. If it is empty, `explain` says
 * why. Use it in a controller. Without access to Machines, use `planConductor`; to look ahead,
 * `forecastPool`.
 *
 * Pass the same policy to `planPool` and `explain`, so that the explanation matches the decisions.
 * Use each decision's `reliesOn` and the function `requeueAfter` as you would with `planNodes`. To
 * delay a node for a reason of your own, add the reason to `snapshot.blockers`.
 *
 * - A malformed MachineDeployment stops the rollout of its pool. Any other malformed object is
 *   skipped, and `explain(…).unreadable` lists it.
 * - Plans delete, preserve and adopt Machines. They do not create machines, or mark a Machine
 *   `Unknown` when its node is not ready. The provider must do both. Node conditions are not copied
 *   to `Machine.status`.
 * - If two or more nodes are down, and their number exceeds `maxUnavailable`, a zone or the network
 *   has probably failed. No drain is then forced and no machine replaced just because a node is
 *   down. Nodes that the node agent may be restarting do not count as down.
 * - Pods with volumes are evicted in parallel. A drain waits for a volume to detach only if
 *   `snapshot.attachedNames` lists the volume.
 *
 * @throws TypeError if a list of the snapshot is missing, the policy has an unknown key, or the
 *   time is invalid
 * @source GEP-0031 "Machine Controller Manager"
 * @example
 * for (const { writes } of planPool(snapshot, {}, '2026-11-30T12:00:00Z')) await apply(writes);
 */
export function planPool(
  snapshot: SnapshotInput,
  policy: PoolPolicy,
  time: string | Date,
): readonly Decision[] {
  const now = requireTimestamp(time, 'planPool: now');
  return planMachineDecisions(getOrCreateContext(snapshot, policy, now));
}

/** Runs the steps of a plan, and returns the decisions that can be applied together. */
export function planMachineDecisions(context: StepContext): readonly Decision[] {
  if (!mayPlan(context.view)) return [];

  // Until its orphans are adopted, the pool seems to lack machines. So every step but the deletion
  // of deployments and sets has to wait.
  const adoptions = planAdoption(context.view);
  if (adoptions.length > 0) {
    return dropConflictingDecisions(context, [...planDeletion(context), ...adoptions]);
  }

  const decisions: Decision[] = [];
  for (const step of planningSteps) {
    for (const decision of step(context)) decisions.push(decision);
  }
  return dropConflictingDecisions(context, decisions);
}

/** Whether all deployments can be read, and machine-controller-manager does not manage the pool. */
function mayPlan(view: PoolView): boolean {
  return !view.isUnclear && !isLedByManager(view);
}

/**
 * Skips a step while the pool record is unreadable. Only the record says whether a node may begin
 * its update, and whether it has come back as it was.
 */
function ifRecordIsReadable(step: PlanningStep): PlanningStep {
  return (context) => (context.driver.unreadable === undefined ? step(context) : []);
}

/**
 * Returns the policy's checks and hooks whose results `planPool` needs now. Make the calls once its
 * decisions about the record are applied, and put the results into the `answers` of later
 * snapshots.
 *
 * @example for (const call of dueCalls({ ...snapshot, answers }, policy, now)) start(call);
 */
export function dueCalls(
  snapshot: SnapshotInput,
  policy: PoolPolicy,
  time: string | Date,
): readonly Call[] {
  const now = requireTimestamp(time, 'dueCalls: now');
  requireKind(policy, 'policy');
  if (!policy.checks?.length && !policy.hooks?.length) return [];

  const context = getOrCreateContext(snapshot, policy, now);
  if (!mayPlan(context.view) || context.driver.unreadable !== undefined) return [];
  return context.starts().calls;
}

/**
 * Returns the next step in the drain of one node, as `planPool` decides it. To see what a drain
 * would do before it starts, use `checkDrain`.
 *
 * @example planNodeDrain(snapshot, {}, now, 'node-1')?.waiting
 */
export function planNodeDrain(
  snapshot: SnapshotInput,
  policy: PoolPolicy,
  time: string | Date,
  node: string,
): DrainPlan | undefined {
  const now = requireTimestamp(time, 'planNodeDrain: now');
  const context = getOrCreateContext(snapshot, policy, now);
  const machineNode = context.nodes.find(({ name }) => name === node);
  return machineNode && planDrainStep(context, machineNode)?.plan;
}

/**
 * Returns when to reconcile a pool again even if nothing changes, because an eviction is due for a
 * retry, a deadline is running or an old set is due for deletion. The result is undefined if only a
 * change can make a difference.
 *
 * @returns milliseconds from `time`
 * @example
 * const wait = requeueAfter(snapshot, now);
 * if (wait !== undefined) setTimeout(reconcile, wait);
 */
export function requeueAfter(pool: SnapshotInput, time: string | Date): number | undefined {
  const now = requireTimestamp(time, 'requeueAfter: now');
  const view = viewPool(pool);
  const delay = requeueDelay(view.snapshot, mayHaveDeadline(view), now);

  // An old set that is kept for a while is due for deletion when that time ends.
  const oldSetDelays = view.deployments
    .map((deployment) => oldSetKeptUntil(deployment, now) - Date.parse(now))
    .filter((milliseconds) => milliseconds > 0);
  return oldSetDelays.length === 0 ? delay : Math.min(delay ?? Infinity, ...oldSetDelays);
}

/** Whether anything is under way in the pool that may time out. */
function mayHaveDeadline({ members, deployments, record }: PoolView): boolean {
  const isScaling = deployments.some(({ members, replicas }) => members.length !== replicas);
  const hasRolloutState = (record?.progress ?? record?.stall) !== undefined;
  return isScaling || hasRolloutState || members.some(isUpdatingOrDown);
}

function isUpdatingOrDown({ phase, machinePhase, node, isReady }: Member): boolean {
  const isUpdating = phase !== 'Idle' || machinePhase === 'InPlaceUpdateSuccessful';
  const isDown = machinePhase === 'Failed' || (node !== undefined && !isReady);
  return isUpdating || isDown;
}
