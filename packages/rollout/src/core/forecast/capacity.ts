import { describeNodeOutage } from '../../node/taints.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { byName, listed, nameOf } from '../../objects/helpers.js';
import { coversUnavailable, limitUsedUp, computeLimitUse } from '../gates/limit.js';
import { isLeftOut, type SetAsideNodes } from '../record/set-aside.js';
import type { Budget, NodeGroup } from '../types.js';
import type { ForecastGroup, ForecastInput, ForecastNode } from './input.js';

/** A node during a simulation. */
export interface SimulatedNode extends ForecastNode {
  readonly group: ForecastGroup;
  /** It has the target, even if it counts as failed. */
  readonly hasTarget: boolean;
}

export type Room = Omit<NodeGroup, 'blocker'>;

/** The nodes of a group by how they count. Those that are set aside count as available. */
class Tally {
  available = 0;
  updated = 0;
  joining: number;
  readonly outdated = new Set<SimulatedNode>();
  readonly selected = new Set<SimulatedNode>();
  readonly down = new Set<SimulatedNode>();

  constructor(readonly group: ForecastGroup) {
    this.joining = group.joining;
    this.updated = group.joining;
  }

  get isRolling(): boolean {
    return this.outdated.size > 0 && this.updated < this.group.size;
  }

  /** The nodes beyond those that the group wants now. */
  get leaving(): number {
    return Math.max(
      0,
      this.updated + this.outdated.size - this.group.size - (this.isRolling ? this.group.surge : 0),
    );
  }
}

/**
 * Keeps count of the limits of a pool and its groups, so that no step of a simulation has to look
 * at every node.
 */
export class Capacity {
  private readonly tallies: ReadonlyMap<ForecastGroup, Tally>;
  private readonly maxUnavailable: number;
  private readonly setAside: SetAsideNodes | undefined;

  /** @param lost nodes that keep a slot although they no longer exist */
  constructor(
    { maxUnavailable, setAside }: ForecastInput,
    groups: readonly ForecastGroup[],
    private readonly lost: readonly string[],
  ) {
    this.tallies = new Map(groups.map((group) => [group, new Tally(group)]));
    this.maxUnavailable = maxUnavailable;
    this.setAside = setAside;
  }

  /** Adds a node to the counts, or takes it out. */
  count(member: SimulatedNode, change: 1 | -1): void {
    const tally = this.tallies.get(member.group)!;
    const put = (set: Set<SimulatedNode>): void => {
      if (change > 0) set.add(member);
      else set.delete(member);
    };
    const hasSlot = member.state === 'updating' || member.state === 'failed';
    const isDown = member.isDown === true || (member.state === 'waiting' && !member.isWorking);
    if (isLeftOut(this.setAside, nameOf(member.node)) || (!hasSlot && !isDown)) {
      tally.available += change;
    } else {
      put(hasSlot ? tally.selected : tally.down);
    }
    if (member.hasTarget) tally.updated += change;
    else put(tally.outdated);
  }

  /** The new nodes arrive. */
  join(): void {
    for (const tally of this.tallies.values()) {
      tally.available = tally.available + tally.joining;
      tally.joining = 0;
    }
  }

  get isJoining(): boolean {
    return this.all.some(({ joining }) => joining > 0);
  }

  /** The unavailable nodes: those that hold a slot or are down. */
  get unavailable(): readonly SimulatedNode[] {
    return this.all.flatMap(({ selected, down }) => [...selected, ...down]);
  }

  get selected(): number {
    return sum(this.all, ({ selected }) => selected.size);
  }

  /**
   * The free slots of the pool. A lost node counts only once: as missing, or by the slot that it
   * keeps.
   */
  get free(): number {
    const missing = sum(
      this.all,
      ({ group, updated, joining, outdated }) => group.size - (updated - joining + outdated.size),
    );
    return (
      tallyLimitUse(this.all, this.maxUnavailable).free -
      Math.max(0, this.lost.length - Math.max(0, missing))
    );
  }

  /** @param waiting updated nodes that count as unavailable although they take pods */
  roomIn(group: ForecastGroup, waiting: readonly SimulatedNode[]): Room {
    const tally = this.tallies.get(group)!;
    const notBack = waiting.filter((each) => each.group === group).length;
    const own = group.limit && tallyLimitUse([tally], group.limit.maxUnavailable, notBack);
    return {
      free: own?.free ?? Infinity,
      coversUnavailable:
        tally.down.size > 0 &&
        coversUnavailable(tallyLimitUse(this.all, this.maxUnavailable)) &&
        (own === undefined || coversUnavailable(own)),
      remaining:
        group.size -
        tally.updated -
        [...tally.selected].filter(({ hasTarget }) => !hasTarget).length,
    };
  }

  /** The outdated nodes of the groups that have enough updated ones. */
  get surplus(): readonly SimulatedNode[] {
    return this.all.flatMap(({ isRolling, outdated }) =>
      isRolling ? [] : [...outdated].filter(({ state }) => state !== 'updating'),
    );
  }

  /** Whether the limit lets one more working node go. */
  get hasSpare(): boolean {
    return (
      sum(this.all, ({ available, group }) => available - group.size) + this.maxUnavailable > 0
    );
  }

  surgeBlocker(): Blocker | undefined {
    const lacking = ({ down }: Tally) => [...down].filter(({ hasTarget }) => hasTarget);
    if (
      !this.all.some(
        (tally) =>
          tally.group.surge > 0 && tally.isRolling && tally.joining + lacking(tally).length > 0,
      )
    ) {
      return undefined;
    }
    const down = this.all.flatMap(lacking).map(withOutage);
    return down.length === 0
      ? blocked('WAITING_FOR_SURGE', 'surge nodes come first and have not joined yet')
      : blocked('WAITING_FOR_SURGE', `surge nodes come first; not available: ${listed(down)}`, {
          help: 'if this lasts, repair them',
        });
  }

  /** The limit that keeps the nodes of a group from starting. Its own comes first. */
  limitBlocker(group: ForecastGroup): Blocker | undefined {
    const tally = this.tallies.get(group)!;
    const own = group.limit && tallyLimitUse([tally], group.limit.maxUnavailable);
    const users = [...tally.selected, ...tally.down].map(({ node }) => nameOf(node));
    if (own?.free === 0) return group.limit?.usedUp(own, users.sort());
    if (this.free > 0) return undefined;
    const holders = this.all.flatMap(({ selected }) => [...selected]);
    return limitUsedUp(
      tallyLimitUse(this.all, this.maxUnavailable),
      holders
        .map(({ node, state }) => ({ name: nameOf(node), needsRetry: state === 'failed' }))
        .sort(byName),
      [
        ...this.all.flatMap(({ down }) => [...down].map(withOutage)),
        ...this.lost.map((name) => `${name} (lost)`),
      ].sort(),
    );
  }

  private get all(): readonly Tally[] {
    return [...this.tallies.values()];
  }
}

const sum = (tallies: readonly Tally[], count: (tally: Tally) => number): number =>
  tallies.reduce((total, each) => total + count(each), 0);

const tallyLimitUse = (tallies: readonly Tally[], maxUnavailable: number, notBack = 0): Budget =>
  computeLimitUse({
    maxUnavailable,
    replicas: sum(tallies, ({ group }) => group.size),
    available: sum(tallies, ({ available }) => available) - notBack,
    selected: sum(tallies, ({ selected }) => selected.size) + notBack,
    wantedSurge: sum(tallies, ({ group }) => group.surge),
    leaving: sum(tallies, ({ leaving }) => leaving),
  });

const withOutage = ({ node, obstacle }: SimulatedNode): string =>
  `${nameOf(node)} (${obstacle?.code === 'SCALED_DOWN' ? 'being deleted' : describeNodeOutage(node)})`;
