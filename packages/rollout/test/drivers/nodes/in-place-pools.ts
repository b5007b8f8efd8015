import {
  type InPlacePool,
  type InPlacePoolSpec,
  marks,
  type Node,
  type Pod,
} from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { assignmentOf, type HostReport } from '@gardener-inplace/node-state/agent';
import type { Decision } from '../../../src/index.js';
import {
  type InPlacePoolPlan,
  type InPlacePoolSnapshot,
  planInPlacePool,
  planOrphanedNodes,
} from '../../../src/nodes.js';
import { type Rehearsal, rehearse } from '../../../src/drivers/machines/rehearse.js';
import { nodeNamed, start } from './pool.js';

/**
 * A capital letter is a control plane node in the pool `control`, any other a node in the pool
 * `metal`.
 */
function nodeOf(name: string): Node {
  const node = nodeNamed(name);
  const labels =
    name === name.toLowerCase() ? { pool: 'metal' } : { pool: 'control', [marks.controlPlane]: '' };
  return { ...node, metadata: { ...node.metadata, labels } };
}

/**
 * InPlacePools and their nodes behind an API server that checks the versions of nodes, with agents
 * and a clock.
 */
export class Cluster {
  minute = 0;
  review: InPlacePoolSnapshot['review'] = { errors: [], refusals: {} };
  readonly pools = new Map<string, InPlacePool>();
  private readonly server: Rehearsal;

  /** @param nodes one letter for each node */
  constructor(nodes: string, spec: Partial<InPlacePoolSpec> = {}, pods: readonly Pod[] = []) {
    this.server = rehearse({
      deployments: [],
      machineSets: [],
      machines: [],
      nodes: nodes.split('').map(nodeOf),
      pods,
    });
    this.apply(spec);
  }

  now = (): string => new Date(start + this.minute * 60_000).toISOString();

  all = (): readonly Node[] => this.server.snapshot().nodes;

  node = (name: string): Node => this.all().find((node) => nameOf(node) === name)!;

  /** Creates a pool, or changes some fields of its spec. */
  apply(change: Partial<InPlacePoolSpec>, name = 'metal'): this {
    const usual: InPlacePoolSpec = {
      nodeSelector: { matchLabels: { pool: name } },
      upToDate: ['ask'],
      apply: ['update'],
    };
    const pool = this.pools.get(name) ?? { spec: usual };
    const metadata = { ...pool.metadata, name, generation: (pool.metadata?.generation ?? 0) + 1 };
    this.pools.set(name, { ...pool, metadata, spec: { ...pool.spec, ...change } });
    return this;
  }

  snapshot(name = 'metal'): InPlacePoolSnapshot {
    const { nodes, pods = [] } = this.server.snapshot();
    return {
      pool: this.pools.get(name)!,
      pools: [...this.pools.values()],
      nodes,
      pods,
      budgets: [],
      review: this.review,
    };
  }

  plan = (name?: string): InPlacePoolPlan => planInPlacePool(this.snapshot(name), this.now());

  /** Stores the status of a plan, and sends at most so many writes. */
  carryOut(name: string, { status, decisions }: InPlacePoolPlan, writes = Infinity): this {
    this.pools.set(name, { ...this.pools.get(name)!, status });
    return this.send(decisions, writes);
  }

  /** Lets the minutes pass, and plans all pools until nothing changes. */
  settle(minutes = 0, writesPerPlan = Infinity): this {
    this.minute += minutes;
    const state = (): string => JSON.stringify([[...this.pools.values()], this.server.snapshot()]);
    for (let round = 0; round < 200; round += 1) {
      const before = state();
      for (const name of this.pools.keys()) this.carryOut(name, this.plan(name), writesPerPlan);
      this.send(planOrphanedNodes(this.all(), [...this.pools.values()], this.now()), writesPerPlan);
      if (state() === before) return this;
    }
    throw new Error('the pools never come to rest');
  }

  /** The agents of these nodes answer for their pool's current spec. */
  report(names: string, state: HostReport['state'], detail?: string): this {
    for (const name of names.split('')) {
      const { revision } = assignmentOf(this.node(name), [...this.pools.values()]);
      this.patch(name, {
        metadata: {
          annotations: {
            [marks.hostReport]: JSON.stringify({ revision, state, at: this.now(), detail }),
          },
        },
      });
    }
    return this;
  }

  event(name: string, event: NodeEvent): this {
    const next = transitionNode(this.node(name), event, { now: this.now() });
    if (!next.ok) throw new Error(next.error.detail);
    if (!next.patches.every((patch) => this.server.perform(patch, this.now()))) {
      throw new Error(`${event} was refused`);
    }
    return this;
  }

  /** The agent updates its node in a minute, and changes it by the patch. */
  update(name: string, patch: object = {}): this {
    this.event(name, 'attempt-started').settle(1);
    return this.patch(name, patch)
      .report(name, 'up-to-date')
      .event(name, 'update-succeeded')
      .settle();
  }

  /** Updates the nodes that are ready until none is. Returns the waves. */
  finish(): readonly string[] {
    const waves: string[] = [];
    for (
      let wave = this.settle().inPhase('Ready');
      wave !== '' && waves.length < 20;
      wave = this.inPhase('Ready')
    ) {
      waves.push(wave);
      for (const name of wave.split('')) this.update(name);
    }
    return waves;
  }

  patch(name: string, patch: object): this {
    this.server.change('nodes', name, patch);
    return this;
  }

  inPhase = (phase: string): string => this.namesOf((node) => decodeNode(node).phase === phase);

  away = (): string => this.namesOf(({ spec }) => spec?.unschedulable === true);

  waitsFor = (node: string, pool?: string) =>
    this.plan(pool).nodes.find((each) => each.node === node)?.waitsFor;

  /** The stored conditions, such as `Complete=False/Soaking Blocked=False`. */
  conditions(name = 'metal'): string {
    const [complete, blocked] = ['Complete', 'Blocked'].map((type) =>
      findCondition(this.pools.get(name), type),
    );
    return `Complete=${complete?.status}/${complete?.reason} Blocked=${blocked?.status}`;
  }

  private namesOf = (holds: (node: Node) => boolean): string =>
    this.all().filter(holds).map(nameOf).join('');

  private send(decisions: readonly Decision[], writes: number): this {
    for (const decision of decisions) {
      decision.writes.every((write) => {
        writes -= 1;
        return writes >= 0 && this.server.perform(write, this.now());
      });
    }
    return this;
  }
}

export const complete = 'Complete=True/UpToDate Blocked=False';

export const outdated = (nodes: string, spec?: Partial<InPlacePoolSpec>): Cluster =>
  new Cluster(nodes, spec).report(nodes, 'outdated').settle();

export const label = (key: string, value: string | null) => ({
  metadata: { labels: { [key]: value } },
});

export const kubelet = (kubeletVersion: string) => ({ status: { nodeInfo: { kubeletVersion } } });
