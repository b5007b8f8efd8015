import type { Node } from '@gardener-inplace/api';
import { budgetOf, failureBudgetOf, isLeaving } from '../../drivers/machines/budget.js';
import type { StepContext } from '../../drivers/machines/context.js';
import { freeIn } from '../../drivers/machines/deployment-limits.js';
import { isUpToDate } from '../../drivers/machines/success.js';
import { followTargets } from '../../drivers/machines/targets.js';
import { type DeploymentView, hasSlot, type Member, nodeNameOf, type PoolView, setAsideOf } from '../../drivers/machines/view.js';
import { isUpdatedByGardenlet } from '../../node/marks.js';
import { countOf, nameOf } from '../../objects/helpers.js';
import { timeoutOf } from '../../objects/time.js';
import { needsHistory, rulesOf } from '../../policy/rules.js';
import { fitting } from '../disruptions.js';
import { gateNodes, minReadyWaits, missingNodes, removalsOf } from '../facts.js';
import { selectable, stopBeforePolicy } from '../gates.js';
import { noProgress, type RolloutProgress } from '../progress.js';
import type { GateResult } from '../start-types.js';
import { decideStarts, gateContext } from '../starts.js';

/** Applies the rollout policy to the automatic deployments of a pool. Steps read the result from `context.gate()`. */
export function gatePool(context: StepContext): GateResult {
  const { view, now } = context;
  const { pods = [], otherPods = [], shootInfo, replicas } = view.snapshot;
  const failureBudget = failureBudgetOf(view, context.policy);
  const policy = { ...context.policy, ...(failureBudget !== undefined && { failureBudget }) };
  const candidates = selectable(context);
  const waits = minReadyWaits(context);
  const { targets, changing, ...stored } = followTargets(view, rulesOf(policy), now);
  const stop = stopBeforePolicy(context, candidates);
  const isHalted = (stop !== undefined && stop !== 'NO_FREE_SLOT') || changing !== undefined || isWorseNodeDue(view);
  const free = isHalted ? -1 : stop === undefined ? budgetOf(view, policy).free : 0;
  const automatic = view.members.filter(({ deployment }) => deployment.isAuto);
  const startable = candidates.filter((member) => freeIn(member.deployment, context) > 0 || isDownSinceUpdate(view, member));
  const updateTimeout = timeoutOf(automatic[0]?.machine.spec.inPlaceUpdateTimeout, policy.updateTimeoutMilliseconds);
  const input = gateContext({
    ...stored,
    nodes: gateNodes(view, automatic, new Set(startable)),
    pods: policy.waitForPods === true ? [...pods, ...otherPods] : pods,
    policy,
    freeSlots: free - waits.length,
    shootInfo,
    replicas,
    setAside: setAsideOf(view),
    isTargetKnown: true,
    removalOf: removalsOf(view),
    countedMissing: missingNodes(view),
    deadlineOf: (_, missingSince) => Date.parse(missingSince) + updateTimeout,
    admit: (nodes) => admit(context, candidates, nodes),
    now,
  });
  const result = decideStarts({ ...input, podsOn: view.podsOf });
  const progress = result.progress && (needsHistory(input.rules) ? result.progress : withoutHistory(result.progress));
  const isMinReadyWait = (free > 0 && free <= waits.length) || (candidates.length > 0 && startable.length === 0);
  return {
    ...result,
    blocker: changing?.blocker ?? result.blocker ?? (isMinReadyWait ? waits[0] : undefined),
    requeueAt: changing?.blocker.until ?? result.requeueAt,
    progress: progress && { ...progress, targets, changingSince: changing?.since },
  };
}

/** Such a node counts against its deployment's limit already, and only its next update can bring it back. */
const isDownSinceUpdate = ({ record }: PoolView, member: Member): boolean =>
  !member.isAvailable && record?.progress?.tracked?.some(({ name }) => name === nodeNameOf(member)) === true;

/** A node that the last version left worse goes first, but becomes a candidate one plan later than those that were waiting. */
function isWorseNodeDue({ members, record }: PoolView): boolean {
  const tracked = new Set(record?.progress?.tracked?.map(({ name }) => name));
  const isDue = ({ node, phase, isUpdated, isGoing, deployment }: Member): boolean =>
    node !== undefined &&
    tracked.has(nameOf(node)) &&
    !isUpdatedByGardenlet(node) &&
    phase === 'Idle' &&
    !isUpdated &&
    !isGoing &&
    !isLeaving(deployment);
  return tracked.size > 0 && members.some(isDue);
}

/** Under the default policy the record stays small: it holds the tracked nodes, and nothing while there are none. */
const withoutHistory = ({ tracked, baselines, podHoldSince }: RolloutProgress): RolloutProgress | undefined =>
  (tracked ?? podHoldSince) === undefined ? undefined : { ...noProgress, tracked, baselines, podHoldSince };

function* admit(context: StepContext, candidates: readonly Member[], ordered: readonly Node[]): Iterable<Node> {
  const { view } = context;
  const byNode = new Map(candidates.map((member) => [member.node, member]));
  const members = ordered.map((node) => byNode.get(node)!);
  const rooms = new Map(
    view.deployments.map((deployment) => [
      deployment,
      { machines: machinesToUpdate(view, deployment), slots: freeIn(deployment, context) },
    ]),
  );
  // Nodes that already run the current configuration go last: the new one may not have been written yet.
  const outdatedFirst = [false, true].flatMap((isLast) => members.filter((member) => isUpToDate(member, view.snapshot) === isLast));
  const takeRoom = (member: Member): boolean => {
    const { machines, slots } = rooms.get(member.deployment)!;
    const left = { machines: machines - 1, slots: slots - (isDownSinceUpdate(view, member) ? 0 : 1) };
    const fits = left.machines >= 0 && left.slots >= 0;
    if (fits) rooms.set(member.deployment, left);
    return fits;
  };
  for (const { node } of fitting(context, outdatedFirst, takeRoom)) yield node!;
}

/** With surge the last old machines are surplus: they are deleted, not updated. */
const machinesToUpdate = (view: PoolView, { replicas, members }: DeploymentView): number =>
  replicas - countOf(members, (member) => member.isUpdated || hasSlot(view, member));
