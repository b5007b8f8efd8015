import { marks, type Node, type ObjectMeta } from '@gardener-inplace/api';
import {
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  planConductor,
  type PoolPolicy,
} from '../../src/index.js';

export interface NodeFacts {
  readonly candidate?: boolean;
  readonly selected?: boolean;
  readonly result?: string;
  readonly reason?: string;
  readonly since?: string;
  readonly cordoned?: boolean;
  readonly notReady?: boolean;
  readonly tainted?: boolean;
  readonly held?: boolean;
  readonly annotations?: Readonly<Record<string, string>>;
}

export const candidate = { candidate: true, reason: 'CandidateForUpdate' };
export const draining = {
  candidate: true,
  selected: true,
  cordoned: true,
  reason: 'SelectedForUpdate',
};
export const failed = { ...draining, result: 'failed', reason: 'UpdateFailed' };
export const updated = { reason: 'UpdateSuccessful' };

export const at = (minute: number): string =>
  new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString();

export const selections = ({ writes }: ConductorPlan): readonly string[] =>
  writes.filter(({ purpose }) => purpose === 'select').map(({ object }) => object.name);

/** The nodes and the Lease of a pool, behind an API server that checks versions. */
export class ManualPool {
  minute = 0;
  lease: { readonly metadata: ObjectMeta } | undefined;
  workloads: Pick<ConductorSnapshot, 'pods' | 'budgets'> = { pods: [], budgets: [] };
  readonly nodes = new Map<string, NodeFacts & { readonly version: string }>();
  private version = 1;

  constructor(
    nodes: Readonly<Record<string, NodeFacts>>,
    public policy: PoolPolicy = {},
  ) {
    for (const [name, facts] of Object.entries(nodes)) this.set(name, facts);
  }

  set(name: string, facts: NodeFacts): this {
    this.version += 1;
    this.nodes.set(name, { since: at(this.minute), ...facts, version: String(this.version) });
    return this;
  }

  after(minutes: number): this {
    this.minute += minutes;
    return this;
  }

  snapshot(): ConductorSnapshot {
    return {
      pool: 'gpu',
      lease: this.lease,
      nodes: [...this.nodes].map(([name, facts]) => nodeOf(name, facts.version, facts)),
      ...this.workloads,
    };
  }

  plan(): ConductorPlan {
    return planConductor(this.snapshot(), this.policy, at(this.minute));
  }

  /** Plans and applies. */
  run(): ConductorPlan {
    const plan = this.plan();
    if (!this.apply(plan.writes)) throw new Error('a write was refused');
    return plan;
  }

  /** False at the first write that is refused. */
  apply(writes: readonly ConductorWrite[]): boolean {
    return writes.every(({ resource, object, body }) => {
      const { metadata } = body as { readonly metadata: ObjectMeta };
      const node = this.nodes.get(object.name);
      if (metadata.resourceVersion !== (node?.version ?? this.lease?.metadata.resourceVersion)) {
        return false;
      }
      if (resource.kind === 'Lease') {
        this.version += 1;
        this.lease = { metadata: { ...metadata, resourceVersion: String(this.version) } };
      } else if (metadata.labels === undefined) {
        this.set(object.name, {
          ...node,
          annotations: { ...node?.annotations, ...metadata.annotations },
        });
      } else {
        this.set(object.name, { ...node, selected: metadata.labels?.[marks.selected] === 'true' });
      }
      return true;
    });
  }
}

const nodeOf = (name: string, resourceVersion: string, facts: NodeFacts): Node => ({
  metadata: {
    name,
    uid: `uid-${name}`,
    resourceVersion,
    labels: {
      [marks.pool]: 'gpu',
      ...(facts.candidate && { [marks.candidate]: 'true' }),
      ...(facts.selected && { [marks.selected]: 'true' }),
      ...(facts.result && { [marks.updateResult]: facts.result }),
    },
    annotations: {
      ...facts.annotations,
      ...(facts.held && { 'inplace.gardener.cloud/hold': '{"reason":"exam"}' }),
    },
  },
  spec: {
    unschedulable: facts.cordoned ?? false,
    taints: facts.tainted ? [{ key: marks.criticalComponentsTaint, effect: 'NoSchedule' }] : [],
  },
  status: {
    conditions: [
      { type: 'Ready', status: facts.notReady ? 'Unknown' : 'True' },
      ...(facts.reason
        ? [
            {
              type: marks.inPlaceCondition,
              status: 'True',
              reason: facts.reason,
              lastTransitionTime: facts.since ?? '',
            } as const,
          ]
        : []),
    ],
  },
});
