// Counts how much of `maxUnavailable` a simulated pool and each of its groups use. The counts are
// updated whenever a node changes, so that no step of a simulation has to look at every node.
import { describeNodeOutage } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { byName, countWhere, listed } from '../../objects/helpers.js';
import { computeLimitUse, hasSlotForUnavailableNode, limitUsedUp } from '../gates/limit.js';
import { type SetAsideNodes, takesNoSlot } from '../record/set-aside.js';
import type { Budget, NodeGroup } from '../types.js';
import type { ForecastGroup, ForecastInput } from './input.js';
import { isBeingDeleted, type SimulatedNode } from './simulated-nodes.js';

/**
 * How many nodes of a group may start.
 *
 * - `free`: the free slots under the group's own limit. Infinite if it has none.
 * - `remaining`: how many more of its nodes are to be updated, now or later.
 * - `coversUnavailable`: the limits let a node start that is down already.
 */
export type GroupRoom = Omit<NodeGroup, 'blocker'>;

/** The counts of a whole pool. A node that changes must be removed, and then added again. */
export class Capacity {
  private readonly groups: readonly GroupCounts[];
  private readonly countsByGroup: ReadonlyMap<ForecastGroup, GroupCounts>;
  private readonly maxUnavailable: number;
  private readonly setAside: SetAsideNodes;

  /** @param lostNodes the nodes that keep a slot although they no longer exist */
  constructor(
    { maxUnavailable, setAside }: Pick<ForecastInput, 'maxUnavailable' | 'setAside'>,
    groups: readonly ForecastGroup[],
    private readonly lostNodes: readonly string[],
  ) {
    this.countsByGroup = new Map(groups.map((group) => [group, new GroupCounts(group)]));
    this.groups = [...this.countsByGroup.values()];
    this.maxUnavailable = maxUnavailable;
    this.setAside = setAside;
  }

  add(member: SimulatedNode): void {
    this.countsOf(member.group).add(member, classifyAvailability(member, this.setAside));
  }

  remove(member: SimulatedNode): void {
    this.countsOf(member.group).remove(member, classifyAvailability(member, this.setAside));
  }

  hasJoiningNodes(): boolean {
    return this.groups.some(({ joining }) => joining > 0);
  }

  /** Counts the new nodes as available from now on. */
  joinNewNodes(): void {
    for (const counts of this.groups) {
      counts.available += counts.joining;
      counts.joining = 0;
    }
  }

  /** Lists the nodes that hold a slot or are down. */
  listUnavailable(): readonly SimulatedNode[] {
    return this.groups.flatMap(({ selected, down }) => [...selected, ...down]);
  }

  countSelected(): number {
    return sum(this.groups, ({ selected }) => selected.size);
  }

  /** Counts the free slots of the pool. Lost nodes can make the result negative. */
  countFreeSlots(): number {
    // The limit already counts the nodes that the groups are short of. A lost node may be one of
    // those, and must not count twice.
    const missing = Math.max(
      0,
      sum(this.groups, (counts) => counts.missing),
    );
    const uncountedLostNodes = Math.max(0, this.lostNodes.length - missing);
    return this.poolLimitUse().free - uncountedLostNodes;
  }

  /** @param returning updated nodes of any group that take pods, but still count as unavailable */
  roomIn(group: ForecastGroup, returning: readonly SimulatedNode[]): GroupRoom {
    const counts = this.countsOf(group);
    const ownLimitUse = counts.ownLimitUse(
      countWhere(returning, (member) => member.group === group),
    );
    const fitsOwnLimit = ownLimitUse === undefined || hasSlotForUnavailableNode(ownLimitUse);
    const updatesUnderWay = countWhere([...counts.selected], ({ hasTarget }) => !hasTarget);

    return {
      free: ownLimitUse?.free ?? Infinity,
      coversUnavailable:
        counts.down.size > 0 && fitsOwnLimit && hasSlotForUnavailableNode(this.poolLimitUse()),
      remaining: group.size - counts.updated - updatesUnderWay,
    };
  }

  /**
   * Lists the outdated nodes of the groups that have enough updated ones. A failed node is listed,
   * but not one that is being updated.
   */
  listSurplus(): readonly SimulatedNode[] {
    return this.groups
      .filter((counts) => !counts.needsUpdates)
      .flatMap(({ outdated }) => [...outdated].filter(({ state }) => state !== 'updating'));
  }

  /** Whether the pool stays within its limit if one more available node is removed. */
  canSpareNode(): boolean {
    // Negative if the pool has fewer available nodes than its size.
    const beyondSize = sum(this.groups, ({ available, group }) => available - group.size);
    return beyondSize + this.maxUnavailable > 0;
  }

  /** Returns a blocker while any group waits for its surge nodes. */
  surgeBlocker(): Blocker | undefined {
    if (!this.groups.some((counts) => counts.isWaitingForSurge())) return undefined;

    const down = this.groups.flatMap((counts) => counts.listUpdatedButDown()).map(describeOutage);
    if (down.length === 0) {
      return blocked('WAITING_FOR_SURGE', 'surge nodes come first and have not joined yet');
    }
    return blocked('WAITING_FOR_SURGE', `surge nodes come first; not available: ${listed(down)}`, {
      help: 'if this lasts, repair them',
    });
  }

  /** Returns a blocker if the group's own limit is used up, or else if the pool's limit is. */
  limitBlocker(group: ForecastGroup): Blocker | undefined {
    return this.countsOf(group).ownLimitBlocker() ?? this.poolLimitBlocker();
  }

  private poolLimitBlocker(): Blocker | undefined {
    if (this.countFreeSlots() > 0) return undefined;

    const slotHolders = this.groups
      .flatMap(({ selected }) => [...selected])
      .map(({ name, state }) => ({ name, needsRetry: state === 'failed' }));
    const outages = [
      ...this.groups.flatMap(({ down }) => [...down].map(describeOutage)),
      ...this.lostNodes.map((name) => `${name} (lost)`),
    ];
    return limitUsedUp(this.poolLimitUse(), slotHolders.sort(byName), outages.sort());
  }

  private poolLimitUse(): Budget {
    return sumLimitUse(this.groups, this.maxUnavailable);
  }

  private countsOf(group: ForecastGroup): GroupCounts {
    const counts = this.countsByGroup.get(group);
    if (counts === undefined) throw new Error("a node's group is not among the forecast's groups");
    return counts;
  }
}

/** How a node counts against `maxUnavailable`. A `selected` node holds a slot. */
type Availability = 'available' | 'selected' | 'down';

function classifyAvailability(member: SimulatedNode, setAside: SetAsideNodes): Availability {
  // A node that is set aside uses none of the limit, whatever its state.
  if (takesNoSlot(setAside, member.name)) return 'available';
  if (member.state === 'updating' || member.state === 'failed') return 'selected';

  // `isWorking`: the node takes pods, has no slot, and is not about to be removed.
  const isDown = member.isDown === true || (member.state === 'waiting' && !member.isWorking);
  return isDown ? 'down' : 'available';
}

/** Counts the nodes of one group in two ways: by their availability, and by their version. */
class GroupCounts {
  available = 0;
  readonly selected = new Set<SimulatedNode>();
  readonly down = new Set<SimulatedNode>();

  /** The number of nodes that have the target, including those that are still `joining`. */
  updated: number;
  readonly outdated = new Set<SimulatedNode>();

  /** The number of new nodes that are not available yet. */
  joining: number;

  constructor(readonly group: ForecastGroup) {
    this.updated = group.joining;
    this.joining = group.joining;
  }

  add(member: SimulatedNode, availability: Availability): void {
    if (availability === 'available') this.available += 1;
    else this[availability].add(member);

    if (member.hasTarget) this.updated += 1;
    else this.outdated.add(member);
  }

  remove(member: SimulatedNode, availability: Availability): void {
    if (availability === 'available') this.available -= 1;
    else this[availability].delete(member);

    if (member.hasTarget) this.updated -= 1;
    else this.outdated.delete(member);
  }

  /** Whether the group has outdated nodes, and too few updated ones to do without them. */
  get needsUpdates(): boolean {
    return this.outdated.size > 0 && this.updated < this.group.size;
  }

  /** How many nodes the group is short of its size now. Negative if it has more. */
  get missing(): number {
    const present = this.updated - this.joining + this.outdated.size;
    return this.group.size - present;
  }

  /** How many nodes the group has beyond those that it wants now. */
  get leaving(): number {
    const wanted = this.needsUpdates ? this.group.size + this.group.surge : this.group.size;
    return Math.max(0, this.updated + this.outdated.size - wanted);
  }

  /** With surge, no update starts until the new nodes have joined and all updated nodes are up. */
  isWaitingForSurge(): boolean {
    if (this.group.surge <= 0 || !this.needsUpdates) return false;
    return this.joining > 0 || this.listUpdatedButDown().length > 0;
  }

  listUpdatedButDown(): readonly SimulatedNode[] {
    return [...this.down].filter(({ hasTarget }) => hasTarget);
  }

  /** Returns undefined if the group has no limit of its own. */
  ownLimitUse(returning = 0): Budget | undefined {
    const { limit } = this.group;
    return limit === undefined ? undefined : sumLimitUse([this], limit.maxUnavailable, returning);
  }

  ownLimitBlocker(): Blocker | undefined {
    const limitUse = this.ownLimitUse();
    if (limitUse?.free !== 0) return undefined;

    const unavailable = [...this.selected, ...this.down].map(({ name }) => name);
    return this.group.limit?.usedUp(limitUse, unavailable.sort());
  }
}

/** @param returning how many of the available nodes are counted as if they still held a slot */
function sumLimitUse(
  groups: readonly GroupCounts[],
  maxUnavailable: number,
  returning = 0,
): Budget {
  return computeLimitUse({
    maxUnavailable,
    replicas: sum(groups, ({ group }) => group.size),
    available: sum(groups, ({ available }) => available) - returning,
    selected: sum(groups, ({ selected }) => selected.size) + returning,
    wantedSurge: sum(groups, ({ group }) => group.surge),
    leaving: sum(groups, ({ leaving }) => leaving),
  });
}

function sum(groups: readonly GroupCounts[], count: (counts: GroupCounts) => number): number {
  return groups.reduce((total, counts) => total + count(counts), 0);
}

function describeOutage(member: SimulatedNode): string {
  const cause = isBeingDeleted(member) ? 'being deleted' : describeNodeOutage(member.node);
  return `${member.name} (${cause})`;
}
