// The nodes of a simulation: how they are made from a driver's nodes, and what they are like after
// their update.
import { etcdOutageBlocker } from '../gates/control-plane.js';
import { hasManualSelection, nodeInState } from '../node.js';
import { setAsideBlocker, takesNoSlot } from '../record/set-aside.js';
import { healthyNode } from './assumptions.js';
import type { BudgetModel } from './budgets.js';
import type { ForecastGroup, ForecastInput, ForecastNode } from './input.js';
import type { StartingPoint } from './starting-point.js';

/** A node during a simulation. It is replaced by a new object whenever it changes. */
export interface SimulatedNode extends ForecastNode {
  readonly group: ForecastGroup;
  /** The node has the target. It may count as failed all the same. */
  readonly hasTarget: boolean;
}

/**
 * Returns the driver's nodes, in the state that the record and the decisions of users give them.
 *
 * @param groups a node without a group of its own belongs to the first of these
 */
export function createSimulatedNodes(
  { nodes, setAside, controlPlane }: ForecastInput,
  { simulated, restartTimes }: StartingPoint,
  [defaultGroup]: readonly ForecastGroup[],
): readonly SimulatedNode[] {
  return nodes.map((member) => {
    const { name, group = defaultGroup } = member;
    if (group === undefined) throw new Error(`node ${name} belongs to no group`);

    const { state } = simulated.nodeNamed(name) ?? member;
    const isSetAside = state === 'waiting' && takesNoSlot(setAside, name);
    const obstacle = isSetAside ? setAsideBlocker(setAside, name) : member.obstacle;

    // The driver sees the node as done, but it keeps its slot because it is degraded. Unless the
    // driver has given it a stage, it is simulated as a running update, after which it is healthy.
    const isRecovering =
      member.state === 'done' && state === 'updating' && member.stage === undefined;

    return {
      ...member,
      state,
      // A lost node that has registered again begins its update anew, in the slot that it has kept.
      stage: restartTimes.has(name) ? 'granted' : member.stage,
      obstacle: obstacle ?? etcdOutageBlocker(controlPlane, member),
      isDown: member.isDown === true && !isRecovering,
      group,
      hasTarget: member.state === 'done',
    };
  });
}

/**
 * Applies the disruption budgets to a node at the start. If they never let its pods leave, a
 * waiting node is blocked, and a node that is being drained is given back.
 */
export function applyBudgets(member: SimulatedNode, budgets: BudgetModel): SimulatedNode {
  const isDraining = member.state === 'updating' && member.stage === 'draining';
  const isGivenBack = isDraining && budgets.findDrainBlocker(member.name) !== undefined;
  return member.state === 'waiting' || isGivenBack ? asWaiting(member, budgets) : member;
}

/** Returns the node as it is after its running update: done, or waiting for its next update. */
export function afterUpdate(member: SimulatedNode, budgets: BudgetModel): SimulatedNode {
  const { group, isDown, selection, isApplied, settings, nextUpdate, minReadySeconds } = member;
  const node = isDown ? member.node : healthyNode(member.node);
  const updated = {
    ...nodeInState(node, 'done', selection),
    hasTarget: nextUpdate === undefined,
    isOnRequest: member.isOnRequest === true,
    group,
    isDown,
    isApplied,
    settings,
    minReadySeconds,
  };

  if (nextUpdate === undefined) return updated;
  return asWaiting({ ...updated, obstacle: nextUpdate.obstacle }, budgets);
}

function asWaiting(member: SimulatedNode, budgets: BudgetModel): SimulatedNode {
  const obstacle = member.obstacle ?? budgets.findDrainBlocker(member.name);
  return { ...member, state: 'waiting', obstacle, isBlocked: obstacle !== undefined };
}

/** Whether the planner selects the node, rather than a user. */
export const isAutomatic = (member: SimulatedNode): boolean => !hasManualSelection(member);

/** Whether another program, such as the cluster autoscaler, is about to delete the node. */
export const isBeingDeleted = ({ obstacle }: SimulatedNode): boolean =>
  obstacle?.code === 'SCALED_DOWN';
