// Forecasts the rollout of a pool with Machines. It works out which machines will be deleted or
// created, and passes the resulting pool to the core's simulation.
import type { Input } from '@gardener-inplace/api';
import { requireTime } from '@gardener-inplace/api/internal';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import type { DecisionKind } from '../../objects/write.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutAssumptions } from '../../core/forecast/assumptions.js';
import {
  type ForecastGroup,
  type ForecastInput,
  forecastInput,
} from '../../core/forecast/input.js';
import { simulate } from '../../core/forecast/simulate.js';
import type { RolloutForecast } from '../../core/forecast/types.js';
import { planUpdates } from '../../core/steps/update.js';
import {
  countWantedMachines,
  isDeploymentTerminating,
  maxUnavailableOf,
  surgeOf,
} from './limit-use.js';
import type { StepContext } from './context.js';
import { computeDeploymentLimits, deploymentLimitBlocker } from './deployment-limits.js';
import { getOrCreateContext } from './driver.js';
import { rehearse } from './rehearse.js';
import type { SnapshotInput } from './snapshot.js';
import { isReplaceable } from './steps/machines.js';
import { planRollbacks } from './steps/rollback.js';
import { chooseSurplus, mayDeleteScaledDown } from './steps/surplus.js';
import { type DeploymentView, distinctMembers, type Member, type PoolView } from './view.js';

/**
 * The decisions that change the course of a rollout: a rollback, the rejection of a result, and the
 * ready mark. A drained node gets that mark even if its target has just been abandoned.
 */
const courseChanges: readonly DecisionKind[] = ['rollback', 'repair', 'mark-ready'];

/**
 * Predicts what `planPool` does in the rest of a rollout, with agents that succeed and pods that
 * leave when they are evicted. Nodes that are being updated come back; nodes that have failed stay
 * failed. Prefer `forecastPool`, which calls this for pools without a conductor.
 *
 * @example
 * planRollout(snapshot, { canary: 1, soak: '1h' }, { now: '2026-11-30T12:00:00Z' }).endsAt;
 * // '2026-11-30T13:40:00Z'
 */
export function planRollout(
  start: SnapshotInput,
  policy: PoolPolicy,
  assumptions: Input<RolloutAssumptions>,
): RolloutForecast {
  const now = timestamp(requireTime(assumptions?.now, 'planRollout: now'));
  const context = applyCourseChanges(getOrCreateContext(start, policy, now));

  const deployments = listDistinctDeployments(context.view);
  const staying = new Set(deployments.flatMap((each) => listStayingMembers(context, each)));
  const groups = buildForecastGroups(context, deployments, staying);
  const input = buildForecastInput(context, staying, groups);
  const forecast = simulate('planRollout', input, { ...assumptions, now });

  const hasMachines = staying.size > 0 || [...groups.values()].some(({ joining }) => joining > 0);
  const canComplete = hasMachines && !context.view.isUnclear;
  return { ...forecast, isComplete: forecast.isComplete && canComplete };
}

/** Returns the pool as it will be after the `courseChanges` of the next plan. */
function applyCourseChanges(context: StepContext): StepContext {
  const { view, policy, now } = context;
  // A deployment is malformed, so the next plan is empty.
  if (view.isUnclear) return context;

  const decisions = [...planRollbacks(context), ...planUpdates(context)];
  const changes = decisions.filter(({ kind }) => courseChanges.includes(kind));
  if (changes.length === 0) return context;

  const rehearsal = rehearse(view.snapshot);
  for (const { writes } of changes) {
    for (const write of writes) {
      const isAccepted = rehearsal.perform(write, now);
      if (!isAccepted) break;
    }
  }
  return getOrCreateContext(rehearsal.snapshot(), policy, now);
}

/** A deployment that the snapshot lists twice counts once. */
function listDistinctDeployments({ deployments }: PoolView): readonly DeploymentView[] {
  const byName = new Map(deployments.map((deployment) => [nameOf(deployment.object), deployment]));
  return [...byName.values()];
}

/**
 * Lists the members that are not deleted at once. A machine is deleted if it has failed for good,
 * if the autoscaler has chosen it, or if its deployment has too many.
 */
function listStayingMembers(context: StepContext, deployment: DeploymentView): readonly Member[] {
  const living = distinctMembers(deployment.members.filter(({ isGoing }) => !isGoing));
  if (context.view.isUnclear) return living;

  const remaining = living
    .filter((member) => !isReplaceable(member, context))
    .filter((member) => !(member.isScaledDown && mayDeleteScaledDown(member, context)));
  const size = countWhere(remaining, ({ isScaledDown }) => !isScaledDown);
  const excess = size - countWantedMachines(deployment);
  if (excess <= 0) return remaining;

  // Unlike a plan, the forecast does not limit the deletions by `maxUnavailable`.
  const spareInPool = Infinity;
  const surplus = new Set(chooseSurplus(context, deployment, remaining, excess, spareInPool));
  return remaining.filter((member) => !surplus.has(member));
}

function buildForecastGroups(
  context: StepContext,
  deployments: readonly DeploymentView[],
  staying: ReadonlySet<Member>,
): ReadonlyMap<DeploymentView, ForecastGroup> {
  // This only tells which deployments have a limit of their own, not how much of it is in use.
  const ownLimits = computeDeploymentLimits(context.view, context.policy, new Set());
  const groups = new Map<DeploymentView, ForecastGroup>();
  for (const deployment of deployments) {
    groups.set(deployment, {
      size: deployment.replicas,
      surge: surgeOf(deployment),
      joining: countJoiningNodes(context.view, deployment, staying),
      limit: ownLimits.has(deployment) ? buildGroupLimit(context, deployment) : undefined,
    });
  }
  return groups;
}

/** Counts the machines that are starting, and those that the deployment has yet to create. */
function countJoiningNodes(
  view: PoolView,
  deployment: DeploymentView,
  staying: ReadonlySet<Member>,
): number {
  const members = deployment.members.filter((member) => staying.has(member));
  const starting = countWhere(members, isMachineStarting);
  if (view.isUnclear || isDeploymentTerminating(deployment)) return starting;

  const { replicas, object } = deployment;
  const wanted = object.spec.paused === true ? replicas : countWantedMachines(deployment);
  const updated = countWhere(members, ({ isUpdated }) => isUpdated);
  // As in a plan, the new template never gets more machines than `replicas`.
  const missing = Math.min(wanted - members.length, replicas - updated);
  return starting + Math.max(0, missing);
}

function isMachineStarting({ node, isUpdated, machinePhase }: Member): boolean {
  if (node !== undefined || !isUpdated) return false;
  return machinePhase === '' || machinePhase === 'Pending';
}

function buildGroupLimit(
  { view, policy }: StepContext,
  deployment: DeploymentView,
): ForecastGroup['limit'] {
  const ownView = { ...view, deployments: [deployment], replicas: deployment.replicas };
  return {
    maxUnavailable: maxUnavailableOf(ownView, policy),
    usedUp: (limit, unavailable) => deploymentLimitBlocker(deployment, limit, unavailable),
  };
}

function buildForecastInput(
  context: StepContext,
  staying: ReadonlySet<Member>,
  groups: ReadonlyMap<DeploymentView, ForecastGroup>,
): ForecastInput {
  // A node has no target while the set of its new template is missing. The planner creates that set
  // first, so the forecast assumes that it exists.
  const nodes = context.nodes
    .filter(({ member }) => staying.has(member))
    .map((node) => ({ ...node, target: node.member.deployment.hash }));

  const input = forecastInput({ ...context, nodes }, ({ member }) => {
    const group = groups.get(member.deployment);
    const isDown = member.machinePhase === 'Failed' || member.isScaledDown;
    return isDown ? { group, isDown } : { group };
  });
  return { ...input, groups: [...groups.values()] };
}
