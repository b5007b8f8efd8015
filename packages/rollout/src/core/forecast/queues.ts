// Sorts the waiting nodes of a simulation into queues of nodes that the gates treat alike.
// `decideStarts` sees only the head of each queue. With all nodes at every step, a forecast would
// take quadratic time.
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { holdBlocker } from '../../node/hold.js';
import { groupByNonEmptyKey, zoneOf } from '../../objects/helpers.js';
import { listHolds } from '../gates/holding-pods.js';
import { orderCandidates } from '../gates/order.js';
import { computeGraceTime } from '../gates/window.js';
import type { StartContext } from '../types.js';
import type { BudgetModel } from './budgets.js';
import type { ForecastGroup } from './input.js';
import type { SimulatedNode } from './simulated-nodes.js';

/**
 * How many more nodes a queue offers than can start, in case nodes of other queues use up the
 * disruption budgets of its first ones.
 */
const substitutes = 8;

/** Whether the node's own gates let it start now. */
type GateCheck = (member: SimulatedNode) => boolean;

/** All queues of a pool. */
export class Queues {
  private readonly queues: Queue[];

  constructor(
    waiting: readonly SimulatedNode[],
    context: StartContext,
    private readonly budgets: BudgetModel,
  ) {
    const groups = [...new Set(waiting.map(({ group }) => group))];
    const ordered = sortByPolicy(waiting, context);
    const nodesByKey = groupByNonEmptyKey(ordered, (member) => queueKey(member, context, groups));
    this.queues = [...nodesByKey.values()].map((nodes) => new Queue(nodes, budgets));
  }

  /** Adds a node that needs a second update. It gets a queue of its own. */
  add(member: SimulatedNode): void {
    this.queues.push(new Queue([member], this.budgets));
  }

  delete(member: SimulatedNode): void {
    for (const queue of this.queues) queue.delete(member);
  }

  /**
   * Returns enough nodes of each queue to fill the free slots of its group. If no node of a queue
   * can start, its first node is returned as blocked, so that the policy still sees a waiting node.
   *
   * @param updating the names of the nodes that are being updated
   */
  heads(
    countFreeSlots: (group: ForecastGroup) => number,
    updating: readonly string[],
    passesGates: GateCheck,
  ): readonly SimulatedNode[] {
    const heads: SimulatedNode[] = [];
    for (const queue of this.queues) {
      const [first] = queue.nodes;
      if (first === undefined) continue;

      // All nodes of a queue have the same group, and either all are blocked or none is.
      const freeSlots = first.isBlocked === true ? 0 : countFreeSlots(first.group);
      const head = freeSlots > 0 ? queue.head(freeSlots, updating, passesGates) : [];
      if (head.length > 0) heads.push(...head);
      else heads.push({ ...first, isBlocked: true });
    }
    return heads;
  }
}

function sortByPolicy(
  members: readonly SimulatedNode[],
  context: StartContext,
): readonly SimulatedNode[] {
  const membersByNode = new Map(members.map((member) => [member.node, member]));

  // `orderCandidates` returns the same Node objects that it is given.
  return orderCandidates([...membersByNode.keys()], context).map((node) =>
    membersByNode.get(node)!,
  );
}

/**
 * Joins the facts for which `decideStarts` may skip one node and take a later one. Nodes that agree
 * in all of them share a queue.
 */
function queueKey(
  member: SimulatedNode,
  context: StartContext,
  groups: readonly ForecastGroup[],
): string {
  const { name, node } = member;
  const hold = holdBlocker(node, context.now);
  const podHolds = listHolds(context, node).map(
    ({ isJob, expiresAt, timeout }) => `${isJob}:${expiresAt}:${timeout}`,
  );
  const limitedLabels = Object.keys(context.policy.maxUnavailablePer ?? {});
  return [
    groups.indexOf(member.group),
    zoneOf(node),
    hold?.code,
    hold?.until,
    [...new Set(podHolds)].sort().join(' '),
    computeGraceTime(context, member)?.time,
    member.isBlocked,
    isControlPlaneNode(node),
    context.controlPlane?.get(name)?.onlyEtcdPeer,
    ...limitedLabels.map((label) => JSON.stringify(node.metadata?.labels?.[label])),
  ].join();
}

/** Waiting nodes that the gates treat alike, in the policy's order. */
class Queue {
  readonly nodes: Set<SimulatedNode>;
  /** How many of the nodes need each disruption budget. */
  private readonly nodeCountByBudget = new Map<string, number>();

  constructor(
    nodes: readonly SimulatedNode[],
    private readonly budgets: BudgetModel,
  ) {
    this.nodes = new Set(nodes);
    for (const member of nodes) this.changeBudgetCounts(member, 1);
  }

  delete(member: SimulatedNode): void {
    if (this.nodes.delete(member)) this.changeBudgetCounts(member, -1);
  }

  /** Returns the first nodes that can be drained together, and a few substitutes for them. */
  head(
    freeSlots: number,
    updating: readonly string[],
    passesGates: GateCheck,
  ): readonly SimulatedNode[] {
    const together = this.findDrainable('together', freeSlots, updating, passesGates);
    const needsNoBudget = this.nodeCountByBudget.size === 0;
    if (needsNoBudget) return together;

    const singly = this.findDrainable(
      'singly',
      together.length + substitutes,
      updating,
      passesGates,
    );
    return [...new Set([...singly, ...together])];
  }

  /**
   * Returns the first `count` nodes whose evictions fit into the budgets beside those of the
   * `updating` nodes: all of them `together`, or each one `singly`.
   */
  private findDrainable(
    fit: 'together' | 'singly',
    count: number,
    updating: readonly string[],
    passesGates: GateCheck,
  ): readonly SimulatedNode[] {
    const reservations = this.budgets.reservedBy(updating);
    const drainable: SimulatedNode[] = [];
    for (const member of this.nodes) {
      if (!passesGates(member)) continue;

      const shortage = reservations.shortage(member.name);
      if (shortage !== undefined) {
        // If all nodes of the queue need the exhausted budget, the search ends here.
        if (this.nodeCountByBudget.get(shortage.budget) === this.nodes.size) break;
        continue;
      }

      if (fit === 'together') reservations.reserve(member.name);
      drainable.push(member);
      if (drainable.length >= count) break;
    }
    return drainable;
  }

  private changeBudgetCounts({ name }: SimulatedNode, change: 1 | -1): void {
    for (const budget of this.budgets.neededBy(name)) {
      this.nodeCountByBudget.set(budget, (this.nodeCountByBudget.get(budget) ?? 0) + change);
    }
  }
}
