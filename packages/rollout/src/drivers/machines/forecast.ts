import { type Input, requireTime } from '@gardener-inplace/api';
import { countWhere, nameOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutAssumptions } from '../../core/forecast/assumptions.js';
import { type ForecastGroup, forecastInput } from '../../core/forecast/input.js';
import { simulate } from '../../core/forecast/simulate.js';
import type { RolloutForecast } from '../../core/forecast/types.js';
import { planUpdates } from '../../core/steps/update.js';
import { isLeaving, maxUnavailableOf, surgeOf, wantedMachines } from './budget.js';
import type { StepContext } from './context.js';
import { deploymentLimits, usedUp } from './deployment-limits.js';
import { getOrCreateContext } from './driver.js';
import { rehearse } from './rehearse.js';
import type { SnapshotInput } from './snapshot.js';
import { distinctMembers, isLost } from './steps/machines.js';
import { planRollbacks } from './steps/rollback.js';
import { mayBeDeleted, chooseSurplus } from './steps/surplus.js';
import type { DeploymentView, Member } from './view.js';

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
  const context = afterTurns(getOrCreateContext(start, policy, now));
  const { view } = context;
  const limits = deploymentLimits(view, context.policy, new Set());
  // A deployment that is listed twice is one.
  const deployments = [
    ...new Map(view.deployments.map((each) => [nameOf(each.object), each])).values(),
  ];
  const staying = new Set(deployments.flatMap((deployment) => stayingMembers(context, deployment)));
  const groups = new Map(
    deployments.map((each) => [each, buildForecastGroup(context, each, staying, limits.has(each))]),
  );
  // The set of a new template may not exist yet, but it is created first.
  const nodes = context.nodes
    .filter(({ member }) => staying.has(member))
    .map((each) => ({ ...each, target: each.member.deployment.hash }));
  const input = forecastInput({ ...context, nodes }, ({ member }) => ({
    group: groups.get(member.deployment),
    ...((member.machinePhase === 'Failed' || member.isScaledDown) && { isDown: true }),
  }));
  const forecast = simulate(
    'planRollout',
    { ...input, groups: [...groups.values()] },
    { ...assumptions, now },
  );
  const hasMachines = staying.size > 0 || [...groups.values()].some(({ joining }) => joining > 0);
  return { ...forecast, isComplete: forecast.isComplete && !view.isUnclear && hasMachines };
}

/**
 * Carries out the decisions of the next plan that change the course of the rollout: a rollback, a
 * rejected result, and the ready mark of a drained node, which it gets even if its target has just
 * been abandoned.
 */
function afterTurns(context: StepContext): StepContext {
  const { view, policy, now } = context;
  const decisions = view.isUnclear ? [] : [...planRollbacks(context), ...planUpdates(context)];
  const turns = decisions.filter(
    ({ kind }) => kind === 'rollback' || kind === 'repair' || kind === 'mark-ready',
  );
  if (turns.length === 0) return context;
  const rehearsal = rehearse(view.snapshot);
  for (const { writes } of turns) writes.every((write) => rehearsal.perform(write, now));
  return getOrCreateContext(rehearsal.snapshot(), policy, now);
}

/**
 * Leaves out the machines that are deleted at once: failed for good, chosen by the autoscaler, or
 * more than the deployment wants.
 */
function stayingMembers(context: StepContext, deployment: DeploymentView): readonly Member[] {
  const living = distinctMembers(deployment.members.filter(({ isGoing }) => !isGoing));
  if (context.view.isUnclear) return living;
  const kept = living.filter(
    (member) => !isLost(member, context) && !(member.isScaledDown && mayBeDeleted(member, context)),
  );
  const count = countWhere(kept, ({ isScaledDown }) => !isScaledDown) - wantedMachines(deployment);
  const surplus = new Set(
    count > 0 ? chooseSurplus(context, deployment, kept, count, Infinity) : [],
  );
  return kept.filter((member) => !surplus.has(member));
}

function buildForecastGroup(
  { view, policy }: StepContext,
  deployment: DeploymentView,
  staying: ReadonlySet<Member>,
  hasLimit: boolean,
): ForecastGroup {
  const { replicas, object } = deployment;
  const members = deployment.members.filter((member) => staying.has(member));
  const wanted = object.spec.paused === true ? replicas : wantedMachines(deployment);
  const missing = Math.min(
    wanted - members.length,
    replicas - countWhere(members, ({ isUpdated }) => isUpdated),
  );
  const created = view.isUnclear || isLeaving(deployment) ? 0 : Math.max(0, missing);
  const maxUnavailable = maxUnavailableOf({ ...view, deployments: [deployment], replicas }, policy);
  return {
    size: replicas,
    surge: surgeOf(deployment),
    joining: created + countWhere(members, isMachineStarting),
    limit: hasLimit
      ? { maxUnavailable, usedUp: (limit, unavailable) => usedUp(deployment, limit, unavailable) }
      : undefined,
  };
}

const isMachineStarting = ({ node, isUpdated, machinePhase }: Member): boolean =>
  node === undefined && isUpdated && (machinePhase === '' || machinePhase === 'Pending');
