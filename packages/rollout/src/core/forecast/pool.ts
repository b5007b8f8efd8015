import type { Node } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { isReady, nameOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { closingTimes } from '../gates/closing.js';
import { controlPlaneGate, oneControlPlaneNode } from '../gates/control-plane.js';
import { requestGate } from '../gates/gates.js';
import { labelLimitBlocker, neighbourBlocker } from '../gates/neighbours.js';
import { decideStarts } from '../gates/starts.js';
import { hasManualSelection, nodeInState } from '../node.js';
import { isLeftOut, setAsideBlocker } from '../record/set-aside.js';
import type { Starts } from '../outcome.js';
import type { UnavailableNodes, StartContext } from '../types.js';
import { healthyNode } from './assumptions.js';
import { type BudgetModel, modelBudgets } from './budgets.js';
import { Capacity, type SimulatedNode } from './capacity.js';
import { findEndOfWait, NodeWaits } from './gates.js';
import type { ForecastGroup, ForecastInput } from './input.js';
import { Queues } from './queues.js';

interface PoolInput extends ForecastInput {
  readonly nodes: readonly SimulatedNode[];
  readonly groups: readonly ForecastGroup[];
}

/** A pool on a simulated clock, in which every update succeeds. Times are milliseconds. */
export class SimulatedPool {
  readonly nodes = new Map<string, SimulatedNode>();
  /** When each node that is being updated will be back. */
  private readonly ends = new Map<string, number>();
  /** Until when nodes that are back still count as unavailable. */
  private readonly notBack = new Map<string, number>();
  /** Nodes that a user has selected, and that can start. */
  private readonly chosen = new Set<SimulatedNode>();
  /**
   * Waiting nodes that a former target left behind. They go first, and one that is down needs no
   * free slot.
   */
  private readonly leftBehind: readonly string[];
  private readonly capacity: Capacity;
  private readonly budgets: BudgetModel;
  private readonly queues: Queues;
  private readonly waits: NodeWaits;
  private context: StartContext;

  /** @param lost nodes that the rollout misses */
  constructor(
    private readonly input: PoolInput,
    private readonly lost: StartContext['nodes'],
    context: StartContext,
    private readonly joinsAt: number,
  ) {
    this.budgets = modelBudgets(input);
    this.waits = new NodeWaits(input.ask);
    this.capacity = new Capacity(
      input,
      input.groups,
      lost.map(({ node }) => nameOf(node)),
    );
    for (const member of input.nodes) {
      const name = nameOf(member.node);
      const isGivenBack =
        member.stage === 'draining' &&
        member.state === 'updating' &&
        this.budgets.impossible(name) !== undefined;
      this.nodes.set(
        name,
        member.state === 'waiting' || isGivenBack ? this.asWaiting(member) : member,
      );
      if (member.unavailableUntil !== undefined) {
        this.notBack.set(name, Date.parse(member.unavailableUntil));
      }
    }
    for (const member of this.nodes.values()) this.capacity.count(member, 1);
    const waiting = [...this.nodes.values()].filter(({ state }) => state === 'waiting');
    for (const member of waiting) {
      if (hasManualSelection(member) && member.isBlocked !== true) this.chosen.add(member);
    }
    const behind = new Set(
      context.progress?.tracked?.filter(({ state }) => state === 'waiting').map(({ name }) => name),
    );
    this.leftBehind = [...behind];
    this.queues = new Queues(
      waiting.filter((each) => isAutomatic(each) && !behind.has(nameOf(each.node))),
      context,
      this.budgets,
    );
    const isEmptied = (name: string): boolean =>
      this.nodes.get(name)?.state === 'done' && context.nodeNamed(name)?.state !== 'done';
    const podsOn: StartContext['podsOn'] = (name) => (isEmptied(name) ? [] : context.podsOn(name));
    this.context = {
      ...context,
      pods: [],
      podsOn,
      nodeNamed: (name) => this.nodes.get(name) ?? context.nodeNamed(name),
    };
  }

  /** The next time at which something happens that the policy does not decide. */
  nextEvent(withHolds: boolean): number {
    const { progress, time } = this.context;
    return Math.min(
      ...closingTimes(progress, time),
      ...this.ends.values(),
      ...this.notBack.values(),
      this.capacity.isJoining ? this.joinsAt : Infinity,
      findEndOfWait(this.stop, time),
      findEndOfWait(this.stopForUserSelection, time),
      this.waits.nextEnd(time, withHolds),
    );
  }

  start(name: string, end: number): void {
    this.put(name, { ...this.nodes.get(name)!, state: 'updating' });
    this.ends.set(name, end);
  }

  /**
   * Brings back the nodes that are due, and decides which start. `hasChanged` asks for another step
   * at the same time.
   */
  advance(time: number): Starts & { readonly hasChanged: boolean } {
    this.context = { ...this.context, time, now: timestamp(time) };
    const hasJoined = time >= this.joinsAt && this.capacity.isJoining;
    if (hasJoined) this.capacity.join();
    const waited = [...this.notBack].filter(([, end]) => end <= time);
    for (const [name] of waited) this.notBack.delete(name);
    // Releasing a node takes several plans, so whatever else happens at the same time comes first.
    const due =
      hasJoined || waited.length > 0 ? [] : [...this.ends].filter(([, end]) => end <= time);
    for (const [name, end] of due) this.finish(name, end);
    const surplus =
      this.stop?.code === 'UNREADABLE' ? [] : this.capacity.surplus.filter(isAutomatic);
    // For its group's limit, a node is back only once the record says so. That is one step later.
    const unproven = due
      .map(([name]) => name)
      .filter(
        (name) =>
          this.nodes.get(name)!.hasTarget && this.nodes.get(name)!.group.limit !== undefined,
      );
    const decided = this.decide(surplus, unproven);
    this.context = { ...this.context, progress: decided.progress };
    const start = [...this.startChosen(), ...decided.start];
    return {
      ...decided,
      start,
      hasChanged: start.length + unproven.length > 0 || this.remove(surplus, decided),
    };
  }

  /**
   * Why each node is left at the end. `judged` replaces a policy blocker that knows a node only as
   * failed, and would advise a retry.
   */
  whyLeft(judged: Blocker | undefined): (name: string) => Blocker | undefined {
    const nodes = [...[...this.nodes.values()].filter(isAutomatic), ...this.lost];
    const { blocker, skipped } = decideStarts({
      ...this.context,
      nodes,
      isBlocked: (node) => this.nodes.get(nameOf(node))?.isBlocked === true,
      freeSlots: 0,
      away: this.unavailable,
    });
    const isAboutFailure =
      blocker?.code === 'CANARY_FAILED' || blocker?.code === 'TOO_MANY_FAILURES';
    const ofPool = this.capacity.surgeBlocker() ?? (isAboutFailure ? judged : undefined) ?? blocker;
    const { unavailable, stop, stopForUserSelection } = this;
    const limits = new Map(
      this.input.groups.map((group) => [group, ofPool ?? this.capacity.limitBlocker(group)]),
    );
    const quorum = controlPlaneGate(this.context, this.context.progress?.tracked ?? []);
    return (name) => {
      const member = this.nodes.get(name);
      if (member === undefined) return setAsideBlocker(this.input.setAside, name);
      const own =
        member.state === 'waiting'
          ? (requestGate(member.node, this.context) ??
            member.obstacle ??
            this.findNodeWait(member, unavailable))
          : member.obstacle;
      const turn =
        skipped.get(name) ??
        (member.state === 'waiting'
          ? (quorum(member.node) ??
            labelLimitBlocker(this.context.policy, member.node, unavailable))
          : undefined);
      const selectionBlocker = hasManualSelection(member) ? stopForUserSelection : stop;
      return (
        own ??
        (turn?.code === 'HELD_BY_POD' ? turn : undefined) ??
        selectionBlocker ??
        limits.get(member.group) ??
        turn
      );
    };
  }

  private get stop(): Blocker | undefined {
    return this.input.ask.ofPool(this.context.now);
  }

  private get stopForUserSelection(): Blocker | undefined {
    return this.input.ask.ofUserSelection(this.context.now);
  }

  /** What the node's own gates say now, unless they never open. */
  private findNodeWait(
    { name, state, obstacle }: SimulatedNode,
    unavailable: UnavailableNodes,
  ): Blocker | undefined {
    return state === 'waiting' && obstacle === undefined
      ? this.waits.of(name, this.context, unavailable)
      : undefined;
  }

  /** The lost nodes that keep their slots. */
  private get missing(): StartContext['nodes'] {
    return this.lost.filter(({ name }) => !isLeftOut(this.input.setAside, name));
  }

  /** The unavailable nodes by name. A lost node has no Node object. */
  private get unavailable(): Map<string, Node | undefined> {
    const present = [
      ...this.capacity.unavailable,
      ...[...this.notBack.keys()].flatMap((name) => this.nodes.get(name) ?? []),
    ];
    return new Map([
      ...present.map(({ name, node }) => [name, node] as const),
      ...this.missing.map(({ name }) => [name, undefined] as const),
    ]);
  }

  private asWaiting(member: SimulatedNode): SimulatedNode {
    const obstacle = member.obstacle ?? this.budgets.impossible(nameOf(member.node));
    return { ...member, state: 'waiting', obstacle, isBlocked: obstacle !== undefined };
  }

  private put(name: string, member: SimulatedNode | undefined): void {
    const before = this.nodes.get(name)!;
    this.capacity.count(before, -1);
    this.queues.delete(before);
    this.chosen.delete(before);
    if (member === undefined) {
      this.nodes.delete(name);
      return;
    }
    this.nodes.set(name, member);
    this.capacity.count(member, 1);
  }

  private finish(name: string, end: number): void {
    const member = this.nodes.get(name)!;
    const { group, isDown, selection, isApplied, settings, again, minReadySeconds = 0 } = member;
    const node = isDown ? member.node : healthyNode(member.node);
    const back = {
      ...nodeInState(node, 'done', selection),
      hasTarget: again === undefined,
      isOnRequest: member.isOnRequest === true,
      group,
      isDown,
      isApplied,
      settings,
      minReadySeconds,
    } as const;
    this.put(name, again === undefined ? back : this.asWaiting({ ...back, ...again }));
    this.ends.delete(name);
    if (again !== undefined && isAutomatic(member)) this.queues.add(this.nodes.get(name)!);
    if (again === undefined && minReadySeconds > 0 && !isDown && !this.notBack.has(name)) {
      this.notBack.set(name, end + minReadySeconds * 1000);
    }
  }

  private decide(surplus: readonly SimulatedNode[], unproven: readonly string[]): Starts {
    const { capacity, budgets } = this;
    const freeSlots =
      (this.stop ?? capacity.surgeBlocker()) === undefined ? capacity.free - this.notBack.size : -1;
    const notBack = [...new Set([...this.notBack.keys(), ...unproven])]
      .flatMap((name) => this.nodes.get(name) ?? [])
      .filter(({ isDown }) => isDown !== true);
    const rooms = new Map(
      this.input.groups.map((group) => [group, capacity.roomIn(group, notBack)]),
    );
    const updating = [...this.ends.keys()];
    const open = new Map(
      [...rooms].map(([group, { free, remaining }]) => [group, Math.min(free, remaining)]),
    );
    const unavailable = this.unavailable;
    const isOpen = (member: SimulatedNode): boolean => {
      const wait = this.findNodeWait(member, unavailable);
      // `decideStarts` applies holds itself, which saves a look at every held node.
      return member.isBlocked !== true && (wait === undefined || wait.code === 'HELD');
    };
    // A group that needs no more updates still offers a node: the wait for a marked pod begins only
    // when its node could start.
    const heads = this.queues.heads(
      (group) =>
        freeSlots > 0 && rooms.get(group)!.free > 0
          ? Math.max(1, Math.min(freeSlots, open.get(group)!))
          : 0,
      updating,
      isOpen,
    );
    const behind = this.leftBehind
      .flatMap((name) => this.nodes.get(name) ?? [])
      .filter(({ state }) => state === 'waiting');
    const closed = (this.context.progress?.closed ?? []).flatMap(
      ({ name }) => this.nodes.get(name) ?? [],
    );
    const offered = new Map(
      [...surplus, ...behind, ...heads, ...capacity.unavailable, ...closed]
        .filter(isAutomatic)
        .map((each) => [each.node, each]),
    );
    const isCounted = (node: Node): boolean => {
      const member = offered.get(node);
      return (
        member?.isDown === true && rooms.get(member.group)!.coversUnavailable && isOpen(member)
      );
    };
    function* admit(ordered: readonly Node[], mayGo = (_: Node): boolean => true): Iterable<Node> {
      const reserved = budgets.reservedBy(updating);
      const left = new Map(rooms);
      for (const node of ordered) {
        const member = offered.get(node)!;
        const room = left.get(member.group)!;
        const cost = isCounted(node) || (!member.isWorking && behind.includes(member)) ? 0 : 1;
        if (
          room.remaining <= 0 ||
          room.free < cost ||
          reserved.shortage(nameOf(node)) !== undefined ||
          !mayGo(node)
        ) {
          continue;
        }
        left.set(member.group, { ...room, free: room.free - cost, remaining: room.remaining - 1 });
        reserved.reserve(nameOf(node));
        yield node;
      }
    }
    const isSurplus = (node: Node): boolean =>
      surplus.some((each) => each.node === node && each.obstacle === undefined);
    const isBlocked = (node: Node): boolean => offered.has(node) && !isOpen(offered.get(node)!);
    return decideStarts({
      ...this.context,
      nodes: [...offered.values(), ...this.lost],
      freeSlots,
      isBlocked,
      isCounted,
      admit,
      isSurplus,
      away: unavailable,
      gates: this.input.gates,
    });
  }

  /** Users set the limit for the nodes that they select, unless the policy does. */
  private startChosen(): readonly string[] {
    if (this.chosen.size === 0 || this.stopForUserSelection !== undefined) return [];
    const taken = this.capacity.selected + this.notBack.size + this.missing.length;
    const room = (this.context.policy.manualMaximumParallel ?? Infinity) - taken;
    const quorum = controlPlaneGate(this.context, this.context.progress?.tracked ?? []);
    const { unavailable } = this;
    const safe = [...this.chosen].filter(
      (each) =>
        quorum(each.node) === undefined && this.findNodeWait(each, unavailable) === undefined,
    );
    const asked = { ...this.context, gates: this.input.gates };
    const fits = (node: Node): boolean =>
      neighbourBlocker(asked, node, unavailable) === undefined &&
      Boolean(unavailable.set(nameOf(node), node));
    const nodes = oneControlPlaneNode(
      safe.map(({ node }) => node),
      (node) => node,
    ).filter(fits);
    return [...this.budgets.reservedBy(this.ends.keys()).admit(nodes)]
      .slice(0, Math.max(0, room))
      .map(nameOf);
  }

  /**
   * Removing a node evicts its pods too, so holds and windows apply to one that works. Returns
   * whether any was removed.
   */
  private remove(surplus: readonly SimulatedNode[], { blocker, skipped }: Starts): boolean {
    const { size } = this.nodes;
    for (const { node, state, isDown, group, obstacle } of surplus) {
      // Whatever removes that node does so in its own time.
      if (obstacle?.code === 'SCALED_DOWN') continue;
      const isKept =
        state === 'waiting' &&
        isReady(node) &&
        group.surge > 0 &&
        (blocker !== undefined || skipped.has(nameOf(node)));
      if (!isKept && (state === 'failed' || isDown === true || this.capacity.hasSpare)) {
        this.put(nameOf(node), undefined);
      }
    }
    return this.nodes.size < size;
  }
}

const isAutomatic = (member: SimulatedNode): boolean => !hasManualSelection(member);
