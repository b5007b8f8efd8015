import type { Input, Node, PodDisruptionBudget } from '@gardener-inplace/api';
import type { PersistentVolume } from '../../drain/local-volumes.js';
import { holdBlocker } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { groupBy, isReady, listed, nameOf, zoneOf } from '../../objects/helpers.js';
import { timestamp } from '../../objects/time.js';
import { observe } from '../health/observe.js';
import { verdictBlocker } from '../health/tracks.js';
import { resolveLimit } from '../limit.js';
import { orderCandidates } from '../order.js';
import { markedPod } from '../pod-marks.js';
import { reasons } from '../reasons.js';
import { isLeftOut, setAsideBlocker } from '../set-aside.js';
import type { NodeProgress, StartContext, StartInput, Starts } from '../start-types.js';
import { decideStarts, startContext } from '../starts.js';
import { assume, healthyNode, healthyPod, type RolloutAssumptions } from './assumptions.js';
import { type BudgetModel, modelBudgets, recovered } from './budgets.js';
import { ForecastRecorder, nextChance } from './recorder.js';
import type { RolloutForecast } from './types.js';

/** A pool without Machine objects. A node with `isBlocked` stays blocked, so leave disruption budgets to `budgets`. */
export interface NodeRollout extends Omit<StartInput, 'freeSlots' | 'admit' | 'now'> {
  readonly budgets?: readonly PodDisruptionBudget[] | undefined;
  readonly volumes?: readonly PersistentVolume[] | undefined;
}

/** Runs the policy on a simulated clock, with at most `policy.maxUnavailable` nodes away, 1 by default. Every update succeeds. */
export function simulateNodes(input: NodeRollout, assumptions: Input<RolloutAssumptions> & { readonly now: string }): RolloutForecast {
  const { context, failures } = startingPoint(input, assumptions.now);
  const { progress } = observe(context);
  const assumed = assume('simulate', assumptions, { rules: context.rules, durations: progress.durations, size: input.nodes.length });
  const recorder = new ForecastRecorder(assumed, context.rules);
  const surroundings = { nodes: input.nodes.map(({ node }) => node), volumes: input.volumes };
  const pool = new SimulatedPool(
    { ...context, progress },
    modelBudgets(input.pods ?? [], (input.budgets ?? []).map(recovered), surroundings),
  );
  for (const { name, since } of progress.running)
    if (context.nodeNamed(name)?.state === 'updating') pool.start(name, recorder.resume(name, since));

  for (let round = 0, time = assumed.begun; round < assumed.maximumRounds && time < assumed.horizon; round += 1) {
    const decided = pool.advance(time);
    recorder.note(decided);
    for (const name of decided.start) pool.start(name, recorder.start(name, time));
    // After a start the gate is asked again at once, as it is in a cluster.
    if (decided.start.length === 0) time = Math.min(nextChance(decided, pool.ends.size > 0), ...pool.ends.values());
  }
  const { shootInfo } = input;
  return recorder.forecast({ nodes: [...pool.nodes.values()], limit: pool.limit, shootInfo, failures, whyLeft: pool.whyLeft(failures) });
}

/** Pods and nodes that are worse than before are assumed to recover, unless their time is up. A lost node does not come back. */
function startingPoint(
  input: NodeRollout,
  now: string,
): { readonly context: StartContext; readonly failures: ReadonlyMap<string, Blocker> } {
  const actual = startContext({ ...input, freeSlots: 0, now });
  const seen = observe(actual);
  const lasting = [...seen.verdicts].filter(([name, { isFailed }]) => isFailed || actual.nodeNamed(name) === undefined);
  const failures = new Map(lasting.map(([name, verdict]) => [name, verdictBlocker(name, verdict)]));
  const nodes = seen.context.nodes.map((each): NodeProgress => (failures.has(nameOf(each.node)) ? { ...each, state: 'failed' } : each));
  const { tracked, canaries } = seen.progress;
  // The soak is judged on simulated pods. What is stored stays, so that it does not start again.
  const soak = { soakingSince: seen.progress.soakingSince ?? (input.isNewRollout ? undefined : input.progress?.soakingSince) };
  const progress = { ...seen.progress, ...soak, workloads: [], tracked: tracked?.filter(({ name }) => canaries.includes(name)) };
  const policy = { ...input.policy, compareWithBaseline: false };
  const { shootInfo, setAside } = input;
  const pods = input.pods?.map(healthyPod);
  return { context: startContext({ nodes, pods, policy, progress, shootInfo, setAside, freeSlots: 0, now }), failures };
}

const isOutOfService = ({ node, state }: NodeProgress): boolean =>
  state === 'failed' || (state !== 'updating' && (!isReady(node) || node.spec?.unschedulable === true));

class SimulatedPool {
  readonly nodes = new Map<string, NodeProgress>();
  /** When each node that is being updated will be back. */
  readonly ends = new Map<string, number>();
  readonly limit: number;
  /** Nodes that use up a slot throughout. */
  private readonly down: readonly string[];
  /** Why a waiting node can never start. */
  private readonly obstacles = new Map<string, Blocker>();
  /** Waiting nodes that the policy treats alike, in order. The gate sees only the head of each, or 5,000 nodes would take minutes. */
  private readonly queues: readonly Set<Node>[];
  private context: StartContext;

  constructor(
    context: StartContext,
    private readonly budgets: BudgetModel,
  ) {
    const { nodes, policy, now } = context;
    const failureBudget = resolveLimit(policy.failureBudget ?? '100%', nodes.length);
    this.context = { ...context, pods: [], policy: { ...policy, failureBudget }, nodeNamed: (name) => this.nodes.get(name) };
    this.limit = resolveLimit(policy.maxUnavailable ?? 1, nodes.length);
    this.down = nodes
      .filter(isOutOfService)
      .map(({ node }) => nameOf(node))
      .filter((name) => !isLeftOut(context.setAside, name));
    for (const each of nodes) {
      const obstacle = each.state === 'waiting' ? this.obstacleOf(each) : undefined;
      if (obstacle !== undefined) this.obstacles.set(nameOf(each.node), obstacle);
      this.nodes.set(nameOf(each.node), { ...each, isBlocked: obstacle !== undefined });
    }
    const waiting = nodes.filter(({ state }) => state === 'waiting').map(({ node }) => node);
    const kindOf = (node: Node): string => {
      const hold = holdBlocker(node, now);
      return [zoneOf(node), hold?.code, hold?.until, markedPod(context, node) !== undefined, this.obstacles.has(nameOf(node))].join();
    };
    this.queues = [...groupBy(orderCandidates(waiting, context), kindOf).values()].map((queue) => new Set(queue));
  }

  start(name: string, end: number): void {
    const { node } = this.nodes.get(name)!;
    this.nodes.set(name, { node, state: 'updating' });
    this.ends.set(name, end);
    for (const queue of this.queues) queue.delete(node);
  }

  /** Brings back the nodes that are due, and asks the gate. */
  advance(time: number): Starts {
    for (const [name, end] of this.ends) {
      if (end > time) continue;
      this.nodes.set(name, { node: healthyNode(this.nodes.get(name)!.node), state: 'done' });
      this.ends.delete(name);
    }
    const freeSlots = this.limit - this.ends.size - this.down.length;
    const names = new Set([...this.ends.keys(), ...this.down, ...this.queues.flatMap((queue) => this.headOf(queue, freeSlots))]);
    const context = { ...this.context, time, now: timestamp(time) };
    const nodes = [...names].map((name) => this.nodes.get(name)!);
    const decided = decideStarts({ ...context, nodes, freeSlots, admit: (ordered) => this.budgets.admit(ordered, this.ends.keys()) });
    this.context = { ...context, progress: decided.progress };
    return decided;
  }

  whyLeft(failures: ReadonlyMap<string, Blocker>): (name: string) => Blocker | undefined {
    const { blocker, skipped } = decideStarts({ ...this.context, nodes: [...this.nodes.values()] });
    const usedUp =
      this.down.length < this.limit ? undefined : blocked('NO_FREE_SLOT', `unavailable nodes use up the limit: ${listed(this.down)}`);
    const noSlot = this.limit === 0 ? reasons.noLimit : usedUp;
    // The simulation knows these nodes only as failed, and would advise a retry.
    const isAboutFailure = blocker?.code === 'CANARY_FAILED' || blocker?.code === 'TOO_MANY_FAILURES';
    const [judged] = isAboutFailure ? failures.values() : [];
    return (name) => {
      const own = skipped.get(name);
      return own?.code === 'HELD' ? own : (this.obstacles.get(name) ?? judged ?? blocker ?? noSlot ?? own);
    };
  }

  private headOf(queue: ReadonlySet<Node>, count: number): readonly string[] {
    const [first] = queue;
    const head = first === undefined ? [] : [first];
    for (const node of count > 0 ? this.budgets.admit(queue, this.ends.keys()) : []) if (head.push(node) > count) break;
    return head.map(nameOf);
  }

  private obstacleOf(waiting: NodeProgress): Blocker | undefined {
    const name = nameOf(waiting.node);
    if (isLeftOut(this.context.setAside, name)) return setAsideBlocker(this.context.setAside, name);
    if (isOutOfService(waiting))
      return blocked('OUT_OF_SERVICE', 'the node is cordoned or not ready', { help: 'it is updated once it is back in service' });
    const impossible = this.budgets.impossible(name, this.context.policy.drainDespiteImpossibleBudgets);
    return impossible ?? (waiting.isBlocked === true ? blocked('BLOCKED', 'the node cannot be selected') : undefined);
  }
}
