import { marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import {
  type NodesOptions,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type PoolPolicy,
  type Write,
} from '../../../src/index.js';
import { type Rehearsal, rehearse } from '../../../src/drivers/machines/rehearse.js';

export const start = Date.parse('2026-12-01T12:00:00Z');

export const nodeNamed = (name: string, pool = 'metal'): Node => ({
  metadata: { name, uid: `uid-${name}`, labels: { pool } },
  status: {
    allocatable: { 'nvidia.com/gpu': '8' },
    conditions: [{ type: 'Ready', status: 'True' }],
  },
});

export const notReady = { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };
export const gpus = (count: number) => ({
  status: { allocatable: { 'nvidia.com/gpu': String(count) } },
});

const nameOf = ({ metadata }: Node): string => metadata?.name ?? '';

/**
 * The nodes labelled `pool: metal` behind an API server that checks versions, with a caller that
 * stores the record, and a clock.
 */
export class Pool {
  minute = 0;
  target = 'v2';
  record: string | undefined;
  /** What the snapshot has beside nodes, pods, target and record. */
  facts: Partial<NodesSnapshot> = {};
  /** The API server refuses every eviction. */
  isProtected = false;
  readonly evicted: string[] = [];
  private readonly server: Rehearsal;

  /** @param nodes a string has one letter for each node */
  constructor(
    nodes: string | readonly Node[],
    public policy: PoolPolicy = {},
    public options: NodesOptions = {},
    pods: readonly Pod[] = [],
  ) {
    const objects =
      typeof nodes === 'string' ? nodes.split('').map((name) => nodeNamed(name)) : nodes;
    this.server = rehearse({
      deployments: [],
      machineSets: [],
      machines: [],
      nodes: objects,
      pods,
    });
  }

  now = (): string => new Date(start + this.minute * 60_000).toISOString();

  all = (): readonly Node[] => this.server.snapshot().nodes;

  node = (name: string): Node => this.all().find((node) => nameOf(node) === name)!;

  snapshot(): NodesSnapshot {
    const { nodes: otherNodes, pods = [] } = this.server.snapshot();
    const nodes = otherNodes.filter(({ metadata }) => metadata?.labels?.['pool'] === 'metal');
    return {
      nodes,
      otherNodes,
      pods,
      budgets: [],
      target: this.target,
      record: this.record,
      ...this.facts,
    };
  }

  plan = (): NodesPlan => planNodes(this.snapshot(), this.policy, this.now(), this.options);

  /**
   * Plans, stores the record, and sends at most so many writes. Returns whether anything changed.
   */
  step(writes = Infinity): boolean {
    const { record, decisions } = this.plan();
    const before = [this.record, ...this.all(), this.evicted.length];
    this.record = record;
    for (const decision of decisions) {
      decision.writes.every((write) => {
        writes -= 1;
        return writes >= 0 && this.send(write);
      });
    }
    return [this.record, ...this.all(), this.evicted.length].some(
      (each, index) => each !== before[index],
    );
  }

  /** Lets the minutes pass, and steps until nothing changes. */
  settle(minutes = 0): this {
    this.minute += minutes;
    for (let round = 0; round < 100; round += 1) if (!this.step()) return this;
    throw new Error('the pool never comes to rest');
  }

  /** An agent or a user acts on a node. */
  event(name: string, event: NodeEvent, target?: string): this {
    const next = transitionNode(this.node(name), event, { now: this.now(), target });
    if (!next.ok) throw new Error(next.error.detail);
    if (!next.patches.every((patch) => this.send(patch))) throw new Error(`${event} was refused`);
    return this;
  }

  /** The agent updates its node in a minute, and changes it by the patch. */
  update(name: string, patch: object = {}): this {
    this.event(name, 'attempt-started').settle(1);
    return this.patch(name, patch).event(name, 'update-succeeded').settle();
  }

  /** Updates the nodes that are ready until none is. Returns the waves. */
  finish(patch?: object): readonly string[] {
    const waves: string[] = [];
    for (
      let wave = this.settle().inPhase('Ready');
      wave.length > 0 && waves.length < 20;
      wave = this.inPhase('Ready')
    ) {
      waves.push(wave.join(''));
      for (const name of wave) this.update(name, patch);
    }
    return waves;
  }

  patch(name: string, patch: object): this {
    this.server.change('nodes', name, patch);
    return this;
  }

  add(body: Node): this {
    this.send({
      store: 'target',
      resource: resources.nodes,
      object: { name: nameOf(body) },
      verb: 'create',
      body,
    });
    return this.patch(nameOf(body), { metadata: { uid: `uid-of-minute-${this.minute}` } });
  }

  remove(name: string): this {
    this.send({
      store: 'target',
      resource: resources.nodes,
      object: { name },
      verb: 'delete',
      uid: this.node(name).metadata?.uid ?? '',
    });
    return this;
  }

  inPhase = (phase: string): readonly string[] =>
    this.all()
      .filter((node) => decodeNode(node).phase === phase)
      .map(nameOf);

  /** The cordoned nodes, as one string. */
  away = (): string =>
    this.all()
      .filter(({ spec }) => spec?.unschedulable)
      .map(nameOf)
      .join('');

  reached = (): readonly (string | undefined)[] =>
    this.all().map(({ metadata }) => metadata?.annotations?.[marks.reachedTarget]);

  blockerOf = (name: string) => this.plan().nodes.find(({ node }) => node === name)?.blocker;

  /** `complete`, or the code of the pool's blocker. */
  state(): string | undefined {
    const { isComplete, blocker } = this.plan();
    return isComplete ? 'complete' : blocker?.code;
  }

  send(write: Write): boolean {
    if (write.verb === 'evict' && this.isProtected) return true;
    const isDone = this.server.perform(write, this.now());
    if (isDone && write.resource.kind === 'Pod') {
      this.evicted.push(`${write.verb} ${write.object.name}`);
    }
    return isDone;
  }
}
