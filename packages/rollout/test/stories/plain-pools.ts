import { type InPlacePool, marks, type Node } from '@gardener-inplace/api';
import { mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { assignmentOf, hostReportOf } from '@gardener-inplace/node-state/agent';
import {
  type Call,
  forecastPool,
  type NodesPlan,
  type NodesSnapshot,
  planNodes,
  type RolloutForecast,
  type SetAside,
  setAsideWrite,
  type Write,
} from '../../src/index.js';
import { type InPlacePoolSnapshot, planInPlacePool } from '../../src/nodes.js';
import { type Report, Rollout } from './world.js';

const isMember = ({ metadata }: Node): boolean => metadata?.labels?.['pool'] === 'gpu';

/** No InPlacePool takes a node that has Gardener's label. */
abstract class WithoutGardener extends Rollout {
  override labels(pool = 'gpu') {
    return { pool };
  }

  abstract plan(): Omit<NodesPlan, 'record'>;

  calls(): readonly Call[] {
    return this.plan().calls ?? [];
  }

  report(): Report {
    const { isComplete, poolStatus, nodes, warnings } = this.plan();
    return { isComplete, poolStatus, nodes, warnings, failed: poolStatus.counts.failed };
  }

  protected refusals() {
    return Object.fromEntries(
      Object.entries(this.blockers).map(([name, cause]) => [name, { code: 'BLOCKED', cause }]),
    );
  }
}

/**
 * Nodes without Machines under `planNodes`, with a caller that stores the record and what is set
 * aside.
 */
export class Plain extends WithoutGardener {
  private stored: string | undefined;
  private steering: NodesSnapshot['steering'];
  private readonly aside = new Map<string, SetAside>();

  snapshot(): NodesSnapshot {
    const { pods, budgets, replicas, answers, evictions, steering } = this;
    const nodes = {
      nodes: this.nodes.filter(isMember),
      otherNodes: [...this.nodes, ...this.otherNodes],
      volumes: this.volumes,
    };
    const stored = {
      target: `v${this.version}`,
      record: this.stored,
      setAside: Object.fromEntries(this.aside),
    };
    return {
      ...nodes,
      ...stored,
      ...this.facts,
      pods,
      budgets,
      replicas,
      answers,
      evictions,
      steering,
    };
  }

  plan() {
    return planNodes(this.snapshot(), this.policy, this.time(), this.options());
  }

  forecast(): RolloutForecast {
    return forecastPool(
      { ...this.snapshot(), policy: this.policy, options: this.options() },
      this.assumptions(),
    ).rollout;
  }

  override pause(paused: boolean): this {
    this.steering = paused ? { [marks.paused]: 'true' } : {};
    return this;
  }

  setAside(name: string, decision: SetAside | undefined): undefined {
    if (decision === undefined) this.aside.delete(name);
    else this.aside.set(name, decision);
  }

  record(): string {
    return this.stored ?? '';
  }

  setRecord(text: string | undefined): this {
    this.stored = text;
    return this;
  }

  protected reconcile(): boolean {
    const before = this.stored;
    const { record, decisions } = this.plan();
    return (
      this.setRecord(record).send(...decisions.map(({ writes }) => writes)) || record !== before
    );
  }

  private options() {
    return { gates: [(node: Node) => this.refusals()[nameOf(node)], ...this.gates] };
  }
}

/**
 * An InPlacePool under `planInPlacePool`, with agents that report whether their hosts are up to
 * date.
 */
export class InPlace extends WithoutGardener {
  protected override readonly vocabulary = 'gep';
  private object: InPlacePool = {
    metadata: { name: 'gpu', generation: 1 },
    spec: { nodeSelector: { matchLabels: this.labels() }, upToDate: ['ask'], apply: ['update'] },
  };

  snapshot(): InPlacePoolSnapshot {
    const { pods, budgets, replicas, answers, evictions } = this;
    const pool = {
      ...this.object,
      spec: { ...this.object.spec, target: `v${this.version}`, policy: this.policy },
    } as InPlacePool;
    const review = { errors: [], refusals: this.refusals() };
    return {
      pool,
      pools: [pool],
      nodes: [...this.nodes, ...this.otherNodes],
      pods,
      budgets,
      volumes: this.volumes,
      replicas,
      answers,
      evictions,
      review,
      ...this.facts,
    };
  }

  plan() {
    return planInPlacePool(this.snapshot(), this.time());
  }

  forecast(): RolloutForecast {
    return forecastPool(this.snapshot(), this.assumptions()).rollout;
  }

  override newVersion(): this {
    return super.newVersion().patchPool({ metadata: { generation: this.version } });
  }

  override pause(paused: boolean): this {
    return this.patchPool({ spec: { paused } });
  }

  patchPool(patch: object): this {
    this.object = mergePatch(this.object, patch) as InPlacePool;
    return this;
  }

  setAside(name: string, decision: SetAside | undefined): string | undefined {
    return this.decide(setAsideWrite(this.snapshot(), name, decision, { now: this.time() }));
  }

  record(): string {
    return this.object.status?.record ?? '';
  }

  setRecord(text: string | undefined): this {
    return this.patchPool({ status: { record: text ?? null } });
  }

  protected reconcile(): boolean {
    this.renewReports();
    const before = JSON.stringify(this.object.status);
    const { status, decisions } = this.plan();
    this.object = { ...this.object, status };
    return this.send(...decisions.map(({ writes }) => writes)) || JSON.stringify(status) !== before;
  }

  protected override store(write: Write): boolean | undefined {
    return write.resource.kind === 'InPlacePool' && 'body' in write
      ? Boolean(this.patchPool(write.body))
      : undefined;
  }

  private renewReports(): void {
    const { pools } = this.snapshot();
    for (const node of this.nodes.filter((each) => !this.silent.has(nameOf(each)))) {
      const { revision } = assignmentOf(node, pools);
      const last = hostReportOf(node);
      const state = this.updated.has(nameOf(node)) ? 'up-to-date' : 'outdated';
      if (
        revision === undefined ||
        (last?.revision === revision &&
          last.state === state &&
          last.at > this.time(this.minute - 360))
      ) {
        continue;
      }
      this.change(nameOf(node), {
        metadata: {
          annotations: {
            [marks.hostReport]: JSON.stringify({ revision, state, at: this.time(), agentLevel: 2 }),
          },
        },
      });
    }
  }
}
