// Holds the state of a pool during a simulation: its nodes, and when each running update ends. It
// keeps the counts and queues in step with the nodes, but decides nothing. Times are in
// milliseconds.
import type { Node } from '@gardener-inplace/api';
import type { Blocker } from '../../objects/blocker.js';
import { timestamp } from '../../objects/time.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { templateKey } from '../observe/workload-names.js';
import type { RolloutProgress } from '../record/progress.js';
import { takesNoSlot } from '../record/set-aside.js';
import type { StartContext, UnavailableNodes } from '../types.js';
import { type BudgetModel, modelBudgets } from './budgets.js';
import { Capacity } from './capacity.js';
import type { ForecastGroup, ForecastInput } from './input.js';
import { NodeWaits } from './node-waits.js';
import { Queues } from './queues.js';
import { afterUpdate, applyBudgets, isAutomatic, type SimulatedNode } from './simulated-nodes.js';

interface PoolInput extends ForecastInput {
  readonly nodes: readonly SimulatedNode[];
  readonly groups: readonly ForecastGroup[];
}

export class SimulatedPool {
  /** The nodes that exist, by name. */
  readonly nodes = new Map<string, SimulatedNode>();
  /** The lost nodes that have no Node. One that has registered again is among `nodes`. */
  readonly lostNodes: readonly RolloutNode[];
  /** When each node that is being updated will be back, by name. */
  readonly updateEnds = new Map<string, number>();
  /**
   * Until when `minReadySeconds` makes an updated node count as unavailable, by name. The caller
   * deletes an entry when its time has come: `setTime` does not.
   */
  readonly minReadyEnds = new Map<string, number>();
  /** The waiting nodes that a user has selected, and that are not blocked for good. */
  readonly selectedByUser = new Set<SimulatedNode>();
  /**
   * The names of the nodes that have had a slot and need another update, because the pool has a new
   * target or they are still degraded. They go first, and one that is down needs no free slot.
   */
  readonly leftBehind: readonly string[];
  /** The other waiting nodes that the planner selects. */
  readonly queues: Queues;
  readonly capacity: Capacity;
  readonly budgets: BudgetModel;
  readonly waits: NodeWaits;
  private currentContext: StartContext;

  /**
   * @param initial the context at the start, whose nodes include the lost ones
   * @param joinTime when the new nodes of the groups become available
   */
  constructor(
    readonly input: PoolInput,
    initial: StartContext,
    readonly joinTime: number,
  ) {
    this.budgets = modelBudgets(input);
    this.waits = new NodeWaits(input.simulatedGates);
    for (const member of input.nodes) {
      this.nodes.set(member.name, applyBudgets(member, this.budgets));
      if (member.unavailableUntil !== undefined) {
        this.minReadyEnds.set(member.name, Date.parse(member.unavailableUntil));
      }
    }

    this.lostNodes = initial.nodes.filter(({ name }) => !this.nodes.has(name));
    this.capacity = new Capacity(
      input,
      input.groups,
      this.lostNodes.map(({ name }) => name),
    );
    for (const member of this.nodes.values()) this.capacity.add(member);

    const waiting = [...this.nodes.values()].filter(({ state }) => state === 'waiting');
    for (const member of waiting) {
      if (hasManualSelection(member) && member.isBlocked !== true) this.selectedByUser.add(member);
    }

    const leftBehind = findLeftBehind(initial.progress);
    const queued = waiting.filter((member) => isAutomatic(member) && !leftBehind.has(member.name));
    this.leftBehind = [...leftBehind];
    this.queues = new Queues(queued, initial, this.budgets);

    this.currentContext = createSimulatedContext(initial, this.nodes);
  }

  /**
   * What the gates read. Its time, progress, `nodeNamed` and `podsOn` follow the simulation. But
   * its `nodes` stay as they were at the start, and its `pods` are empty.
   */
  get context(): StartContext {
    return this.currentContext;
  }

  setTime(time: number): void {
    this.currentContext = { ...this.currentContext, time, now: timestamp(time) };
  }

  setProgress(observed: RolloutProgress | undefined): void {
    const progress = observed && keepReadyCountsOfCanaries(observed, this.currentContext);
    this.currentContext = { ...this.currentContext, progress };
  }

  startUpdate(name: string, endTime: number): void {
    this.replaceNode({ ...this.requireNode(name), state: 'updating' });
    this.updateEnds.set(name, endTime);
  }

  /** Brings a node back from its update, which always succeeds. Returns the node as it is then. */
  finishUpdate(name: string, endTime: number): SimulatedNode {
    const member = afterUpdate(this.requireNode(name), this.budgets);
    this.replaceNode(member);
    this.updateEnds.delete(name);

    if (member.state === 'done') this.startMinReadyWait(member, endTime);
    else if (isAutomatic(member)) this.queues.add(member);
    return member;
  }

  /**
   * Leaves the node's entries in `updateEnds` and `minReadyEnds`. The caller must not remove a node
   * during its update, because `finishUpdate` would then throw.
   */
  removeNode(name: string): void {
    this.removeFromIndexes(this.requireNode(name));
    this.nodes.delete(name);
  }

  requireNode(name: string): SimulatedNode {
    const member = this.nodes.get(name);
    if (member === undefined) throw new Error(`the simulated pool has no node ${name}`);
    return member;
  }

  /** Returns the nodes with these names, leaving out those that no longer exist. */
  findNodes(names: Iterable<string>): readonly SimulatedNode[] {
    return [...names].map((name) => this.nodes.get(name)).filter((member) => member !== undefined);
  }

  /** A lost node keeps its slot until a user sets it aside. */
  listLostNodesWithSlot(): readonly RolloutNode[] {
    return this.lostNodes.filter(({ name }) => !takesNoSlot(this.input.setAside, name));
  }

  /** Returns a new map of the unavailable nodes, by name. A lost node has no Node object. */
  collectUnavailable(): Map<string, Node | undefined> {
    const existing = [
      ...this.capacity.listUnavailable(),
      ...this.findNodes(this.minReadyEnds.keys()),
    ];

    const unavailable = new Map<string, Node | undefined>();
    for (const { name, node } of existing) unavailable.set(name, node);
    for (const { name } of this.listLostNodesWithSlot()) unavailable.set(name, undefined);
    return unavailable;
  }

  /** Returns why the planner selects no node now. */
  selectionBlocker(): Blocker | undefined {
    return this.input.simulatedGates.selectionBlocker(this.context.now);
  }

  /** Returns why the nodes that a user has selected do not start now. */
  userSelectionBlocker(): Blocker | undefined {
    return this.input.simulatedGates.userSelectionBlocker(this.context.now);
  }

  /** Returns what a waiting node's gates say now. They are not asked if it has an `obstacle`. */
  findNodeWait(
    { name, state, obstacle }: SimulatedNode,
    unavailable: UnavailableNodes,
  ): Blocker | undefined {
    if (state !== 'waiting' || obstacle !== undefined) return undefined;
    return this.waits.findBlocker(name, this.context, unavailable);
  }

  private replaceNode(member: SimulatedNode): void {
    this.removeFromIndexes(this.requireNode(member.name));
    this.nodes.set(member.name, member);
    this.capacity.add(member);
  }

  private removeFromIndexes(member: SimulatedNode): void {
    this.capacity.remove(member);
    this.queues.delete(member);
    this.selectedByUser.delete(member);
  }

  private startMinReadyWait(
    { name, isDown, minReadySeconds = 0 }: SimulatedNode,
    endTime: number,
  ): void {
    // A node that stays down is unavailable anyway, and a wait that has begun is not extended.
    if (isDown || this.minReadyEnds.has(name)) return;
    if (minReadySeconds > 0) this.minReadyEnds.set(name, endTime + minReadySeconds * 1000);
  }
}

/**
 * Drops the workloads from `wasReady` that have no pod on a canary. A simulation judges no other
 * pods, and each start would otherwise copy the counts of all workloads that were evicted before.
 */
export function keepReadyCountsOfCanaries(
  next: RolloutProgress,
  context: Pick<StartContext, 'progress' | 'podsOn'>,
): RolloutProgress {
  if (next.wasReady === undefined || next.wasReady === context.progress?.wasReady) return next;

  const templates = new Set(next.canaries.flatMap((name) => context.podsOn(name)).map(templateKey));
  const counts = Object.entries(next.wasReady).filter(([template]) => templates.has(template));
  return { ...next, wasReady: Object.fromEntries(counts) };
}

/** The record's entry for a node has the state `waiting` only if the node needs another update. */
function findLeftBehind(progress: RolloutProgress | undefined): ReadonlySet<string> {
  const tracks = progress?.tracked ?? [];
  return new Set(tracks.filter(({ state }) => state === 'waiting').map(({ name }) => name));
}

/**
 * Returns a context whose `nodeNamed` and `podsOn` follow the changes of `nodes`. An update leaves
 * its node empty: the simulation does not place evicted pods anywhere. For a removed node,
 * `nodeNamed` and `podsOn` answer as at the start.
 */
function createSimulatedContext(
  initial: StartContext,
  nodes: ReadonlyMap<string, SimulatedNode>,
): StartContext {
  const wasUpdatedInSimulation = (name: string): boolean =>
    nodes.get(name)?.state === 'done' && initial.nodeNamed(name)?.state !== 'done';

  return {
    ...initial,
    pods: [],
    podsOn: (name) => (wasUpdatedInSimulation(name) ? [] : initial.podsOn(name)),
    nodeNamed: (name) => nodes.get(name) ?? initial.nodeNamed(name),
  };
}
