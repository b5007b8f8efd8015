import type { Node } from '@gardener-inplace/api';
import type { GateResult } from '../../policy/gate-types.js';
import { decideStarts, gateContext } from '../../policy/gate.js';
import { needsHistory } from '../../policy/rules.js';
import { budgetOf } from '../budget.js';
import { freeIn } from '../deployment-limits.js';
import { fitting } from '../disruptions.js';
import { numberOf } from '../number-of.js';
import { gateNodes, minReadyWaits } from '../policy-facts.js';
import { isUpToDate } from '../success.js';
import { type DeploymentView, hasSlot, type Member, type PoolView } from '../view.js';
import type { StepContext } from './context.js';
import { selectable, stopBeforePolicy } from './selectable.js';

/** Applies the rollout policy to the automatic deployments of a pool. Steps read the result from `context.gate()`. */
export function gatePool(context: StepContext): GateResult {
  const { view, now } = context;
  const { pods = [], otherPods = [], shootInfo } = view.snapshot;
  // The failure budget is a share of the replicas here, and has a stop of its own.
  const { failureBudget: _, ...policy } = context.policy;
  const candidates = selectable(context);
  const waits = minReadyWaits(context);
  const free = stopBeforePolicy(context, candidates) === undefined ? budgetOf(view, policy).free : 0;
  const automatic = view.members.filter(({ deployment }) => deployment.isAuto);
  const startable = candidates.filter(({ deployment }) => freeIn(deployment, context) > 0);
  const input = gateContext({
    nodes: gateNodes(view, automatic, new Set(startable)),
    pods: policy.waitForPods === true ? [...pods, ...otherPods] : pods,
    policy,
    freeSlots: free - waits.length,
    progress: view.record?.progress,
    shootInfo,
    admit: (nodes) => admit(context, candidates, nodes),
    now,
  });
  const result = decideStarts({ ...input, podsOn: view.podsOf });
  // Under the default policy the record stays as small, and is written as rarely, as without one.
  const isWorthStoring = needsHistory(input.rules) || result.progress?.podHoldSince !== undefined;
  return {
    ...result,
    blocker:
      result.blocker ?? ((free > 0 && free <= waits.length) || (candidates.length > 0 && startable.length === 0) ? waits[0] : undefined),
    progress: isWorthStoring ? result.progress : undefined,
  };
}

function* admit(context: StepContext, candidates: readonly Member[], ordered: readonly Node[]): Iterable<Node> {
  const { view } = context;
  const byNode = new Map(candidates.map((member) => [member.node, member]));
  const members = ordered.map((node) => byNode.get(node)!);
  const rooms = new Map(
    view.deployments.map((deployment) => [deployment, Math.min(machinesToUpdate(view, deployment), freeIn(deployment, context))]),
  );
  // Nodes that already run the current configuration go last: the new one may not have been written yet.
  const outdatedFirst = [false, true].flatMap((isLast) => members.filter((member) => isUpToDate(member, view.snapshot) === isLast));
  const takeRoom = ({ deployment }: Member): boolean => {
    const room = rooms.get(deployment) ?? 0;
    rooms.set(deployment, room - 1);
    return room > 0;
  };
  for (const { node } of fitting(context, outdatedFirst, takeRoom)) yield node!;
}

/** With surge the last old machines are surplus: they are deleted, not updated. */
const machinesToUpdate = (view: PoolView, { replicas, members }: DeploymentView): number =>
  replicas - numberOf(members, (member) => member.isUpdated || hasSlot(view, member));
