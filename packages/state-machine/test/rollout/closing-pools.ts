import { marks, type Node, type ObjectMeta, type Pod } from '@gardener-inplace/api';
import {
  type Blocker,
  type Call,
  type CallAnswer,
  decodeNode,
  dueCalls,
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  planNodes,
  planPool,
  type PoolPolicy,
  type PoolWarning,
  rehearse,
  type Rehearsal,
  transitionNode,
  trimPod,
  type Write,
} from '../../src/index.js';
import { labelledPool, objectsOf } from '../support/explainers.js';
import { pod } from '../support/pool-builder.js';

export const drivers = ['machines', 'manual', 'nodes'] as const;

export const marked = { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } };
export const nameOf = (number: number): string => `node-0${number}`;
export const job = (on: number): Pod => pod(`job-${on}`, nameOf(on), { metadata: marked, spec: { restartPolicy: 'Never' } });

const numbersOf = (nodes: readonly Node[]): string => nodes.map(({ metadata }) => metadata?.name?.at(-1)).join('');
const condition = (reason: string, lastTransitionTime: string) => ({
  conditions: [
    { type: 'Ready', status: 'True' },
    { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime },
  ],
});

/** The same outdated nodes under any driver, from 12:00 on. Nodes are known by their numbers. */
export class AnyPool {
  minute = 0;
  lease: { readonly metadata: ObjectMeta } | undefined;
  record: string | undefined;
  isAfterGap = false;
  answers: Readonly<Record<string, CallAnswer>> = {};
  /** Whether the server accepts a write. */
  admits: (write: Write) => boolean = () => true;
  readonly world: Rehearsal;

  constructor(
    readonly driver: (typeof drivers)[number],
    size: number,
    pods: readonly Pod[],
    public policy: PoolPolicy = {},
  ) {
    this.world = rehearse({ ...labelledPool({ nodes: size }), pods: pods.map(trimPod) });
    for (let number = 1; driver === 'manual' && number <= size; number += 1)
      this.patch(number, { metadata: { labels: { [marks.candidate]: 'true' } } });
  }

  now = (): string => new Date(Date.UTC(2026, 10, 30, 12, this.minute)).toISOString();

  nodes = (): readonly Node[] => this.world.snapshot().nodes;

  node = (number: number): Node => this.nodes().find(({ metadata }) => metadata?.name === nameOf(number))!;

  patch(number: number, patch: object): this {
    this.world.change('nodes', nameOf(number), patch);
    return this;
  }

  endJob(number: number): this {
    this.world.change('pods', `job-${number}`, { status: { phase: 'Succeeded' } });
    return this;
  }

  /** Lets the minutes pass, plans until nothing changes, and says which nodes are closed and which are cordoned. */
  after(minutes: number): string {
    this.minute += minutes;
    for (let round = 0; round < 50; round += 1) if (!this.step()) return this.state();
    throw new Error('the pool never comes to rest');
  }

  closed = (): string => numbersOf(this.nodes().filter(({ spec }) => spec?.taints?.some(({ key }) => key === marks.closed)));

  away = (): string => numbersOf(this.nodes().filter(({ spec }) => spec?.unschedulable));

  state = (): string => [this.closed() && `closed ${this.closed()}`, this.away() && `away ${this.away()}`].filter(Boolean).join(', ');

  /** Plans once, and sends at most so many writes. Returns whether anything changed. */
  step(most = Infinity): boolean {
    const before = JSON.stringify([this.world.snapshot(), this.lease, this.record]);
    for (const writes of this.plan()) writes.every((write) => (most -= 1) >= 0 && this.send(write));
    if (this.driver === 'manual') this.cordonSelected();
    return before !== JSON.stringify([this.world.snapshot(), this.lease, this.record]);
  }

  /** The writes of each decision. Under the driver for plain nodes, it stores the record too. */
  plan(): readonly (readonly Write[])[] {
    if (this.driver === 'machines') return planPool(this.machines(), this.policy, this.now()).map(({ writes }) => writes);
    if (this.driver === 'manual') return [planConductor(this.snapshot(), this.policy, this.now()).writes];
    const { record, decisions } = this.nodesPlan();
    this.record = record;
    return decisions.map(({ writes }) => writes);
  }

  calls(): readonly Call[] {
    if (this.driver === 'machines') return dueCalls(this.machines(), this.policy, this.now());
    return (this.driver === 'manual' ? planConductor(this.snapshot(), this.policy, this.now()) : this.nodesPlan()).calls ?? [];
  }

  snapshot() {
    const { lease, isAfterGap, answers } = this;
    return { ...objectsOf(this.world.snapshot()), pool: 'gpu', lease, isAfterGap, answers };
  }

  private machines = () => ({ ...this.world.snapshot(), answers: this.answers });

  send(write: Write): boolean {
    if (!this.admits(write)) return false;
    if (write.resource.kind !== 'Lease' || !('body' in write)) return this.world.perform(write, this.now());
    const { metadata } = write.body as { readonly metadata: ObjectMeta };
    const version = this.lease?.metadata.resourceVersion;
    if (metadata.resourceVersion !== version) return false;
    this.lease = { metadata: { ...metadata, resourceVersion: String(Number(version ?? 1) + 1) } };
    return true;
  }

  /** The node's update ends. */
  report(number: number, result: 'succeeded' | 'failed' = 'succeeded'): this {
    if (this.driver === 'manual') {
      if (result === 'failed')
        return this.patch(number, {
          metadata: { labels: { [marks.updateResult]: result } },
          status: condition('UpdateFailed', this.now()),
        });
      const labels = { [marks.candidate]: null, [marks.selected]: null };
      return this.patch(number, { metadata: { labels }, spec: { unschedulable: null }, status: condition('UpdateSuccessful', this.now()) });
    }
    for (const event of ['attempt-started', `update-${result}`] as const) {
      const next = transitionNode(this.node(number), event, { now: this.now() });
      if (!next.ok) throw new Error(next.error.detail);
      for (const patch of next.patches) this.send(patch);
    }
    return this;
  }

  explain(): { readonly nodes: readonly { readonly blocker: Blocker }[]; readonly warnings: readonly PoolWarning[] } {
    const { policy, lease } = this;
    if (this.driver === 'machines') return explain(this.world.snapshot(), policy, this.now());
    if (this.driver === 'nodes') return this.nodesPlan();
    return explainNodePool(nodePools(objectsOf(this.world.snapshot()))[0]!, { policy, lease, now: this.now() });
  }

  private nodesPlan() {
    const objects = objectsOf(this.world.snapshot());
    const nodes = objects.nodes.filter(({ metadata }) => metadata?.labels?.[marks.pool] === 'gpu');
    const { record, answers } = this;
    return planNodes({ ...objects, nodes, otherNodes: objects.nodes, target: 'v2', record, answers }, this.policy, this.now());
  }

  /** What machine-controller-manager does first with a selected node. */
  private cordonSelected(): void {
    for (const node of this.nodes())
      if (decodeNode(node).phase === 'Selected')
        this.patch(Number(numbersOf([node])), { spec: { unschedulable: true }, status: condition('SelectedForUpdate', this.now()) });
  }
}
