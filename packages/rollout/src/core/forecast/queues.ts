import type { Node } from '@gardener-inplace/api';
import { isControlPlaneNode } from '@gardener-inplace/api/helpers';
import type { Reservations } from '../../drain/reservations.js';
import { holdBlocker } from '../../node/hold.js';
import { groupBy, nameOf, zoneOf } from '../../objects/helpers.js';
import { orderCandidates } from '../gates/order.js';
import { hasOnlyJobs, markEnd } from '../gates/pod-marks.js';
import type { StartContext } from '../types.js';
import { graceOn } from '../gates/window.js';
import type { BudgetModel } from './budgets.js';
import type { SimulatedNode } from './capacity.js';
import type { ForecastGroup } from './input.js';

/**
 * How many more nodes of a queue are offered, in case nodes of other queues use up the disruption
 * budgets of the first ones.
 */
const substitutes = 8;

/** Whether the node's own gates let it start now. */
type IsOpen = (member: SimulatedNode) => boolean;

/** Waiting nodes that the gates treat alike, in the policy's order. */
class SimulatedQueue {
  readonly nodes: Set<SimulatedNode>;
  /** How many of the nodes need each disruption budget. */
  private readonly users = new Map<string, number>();

  constructor(
    nodes: readonly SimulatedNode[],
    private readonly budgets: BudgetModel,
  ) {
    this.nodes = new Set(nodes);
    for (const member of nodes) this.countUser(member, 1);
  }

  delete(member: SimulatedNode): void {
    if (this.nodes.delete(member)) this.countUser(member, -1);
  }

  /**
   * The first `room` nodes that can be drained together, and the first few that can be drained
   * beside those that are `updating`.
   */
  head(room: number, updating: readonly string[], isOpen: IsOpen): readonly SimulatedNode[] {
    const together = this.fitting(room, this.budgets.reservedBy(updating), true, isOpen);
    if (this.users.size === 0) return together;
    return [
      ...new Set([
        ...this.fitting(
          together.length + substitutes,
          this.budgets.reservedBy(updating),
          false,
          isOpen,
        ),
        ...together,
      ]),
    ];
  }

  private fitting(
    count: number,
    reservations: Reservations,
    areTogether: boolean,
    isOpen: IsOpen,
  ): readonly SimulatedNode[] {
    const startable: SimulatedNode[] = [];
    for (const member of this.nodes) {
      if (!isOpen(member)) continue;
      const short = reservations.shortage(nameOf(member.node));
      if (short === undefined && areTogether) reservations.reserve(nameOf(member.node));
      if (short === undefined) {
        startable.push(member);
        if (startable.length >= count) break;
      } else if (this.users.get(short.budget) === this.nodes.size) {
        // If all nodes need the budget that is in use, there is no point in looking further.
        break;
      }
    }
    return startable;
  }

  private countUser({ node }: SimulatedNode, change: number): void {
    for (const budget of this.budgets.of(nameOf(node))) {
      this.users.set(budget, (this.users.get(budget) ?? 0) + change);
    }
  }
}

/**
 * All waiting nodes. `decideStarts` sees only the head of each queue: with all nodes at every step,
 * a forecast would take quadratic time.
 */
export class Queues {
  private readonly queues: SimulatedQueue[];

  constructor(
    waiting: readonly SimulatedNode[],
    context: StartContext,
    private readonly budgets: BudgetModel,
  ) {
    const byNode = new Map<Node, SimulatedNode>(waiting.map((each) => [each.node, each]));
    const groups = [...new Set(waiting.map(({ group }) => group))];
    const queueKey = (member: SimulatedNode): string => {
      const { node, group, isBlocked } = member;
      const hold = holdBlocker(node, context.now);
      return [
        groups.indexOf(group),
        zoneOf(node),
        hold?.code,
        hold?.until,
        markEnd(context, node),
        graceOn(context, member)?.time,
        hasOnlyJobs(context, node),
        isBlocked,
        isControlPlaneNode(node),
        context.controlPlane?.get(nameOf(node))?.onlyEtcdPeer,
        ...Object.keys(context.policy.maxUnavailablePer ?? {}).map((label) =>
          JSON.stringify(node.metadata?.labels?.[label]),
        ),
      ].join();
    };
    const ordered = orderCandidates([...byNode.keys()], context).map((node) => byNode.get(node)!);
    this.queues = [...groupBy(ordered, queueKey).values()].map(
      (nodes) => new SimulatedQueue(nodes, budgets),
    );
  }

  add(member: SimulatedNode): void {
    this.queues.push(new SimulatedQueue([member], this.budgets));
  }

  delete(member: SimulatedNode): void {
    for (const queue of this.queues) queue.delete(member);
  }

  /**
   * Enough nodes of each queue to fill the free slots of its group. If no node of a queue can
   * start, its first node is returned instead, marked as blocked.
   */
  heads(
    roomIn: (group: ForecastGroup) => number,
    updating: readonly string[],
    isOpen: IsOpen,
  ): readonly SimulatedNode[] {
    return this.queues.flatMap((queue) => {
      const [first] = queue.nodes;
      if (first === undefined) return [];
      const room = first.isBlocked === true ? 0 : roomIn(first.group);
      const head = room > 0 ? queue.head(room, updating, isOpen) : [];
      return head.length > 0 ? head : [{ ...first, isBlocked: true }];
    });
  }
}
