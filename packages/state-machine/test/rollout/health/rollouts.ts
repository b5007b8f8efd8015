import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import * as library from '../../../src/index.js';
import type { Call, CallAnswer, ConductorSnapshot, NodeReport, PoolPolicy, PoolSnapshot, SetAside, Write } from '../../../src/index.js';
import { mergePatch } from '../../../src/objects/merge.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';

export const [first, second, third, fourth] = ['node-01', 'node-02', 'node-03', 'node-04'] as const;

export const ready = { type: 'Ready', status: 'True' } as const;
export const notReady = { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };
export const gpus = (amount: string | null) => ({ status: { allocatable: { 'nvidia.com/gpu': amount } } });

/** A ready pod of a workload with this kind and name. */
export const podOf = (kind: string, owner: string, nodeName: string, status: object = {}, name = `${owner}-${nodeName}`): Pod => ({
  metadata: {
    name,
    namespace: 'apps',
    uid: name,
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name: owner, uid: owner, controller: true }],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [ready], ...status },
});

export const unready = { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: '2026-11-01T00:00:00Z' }] };
export const exited = (exitCode: number, finishedAt?: string) => ({ restartCount: 9, lastState: { terminated: { exitCode, finishedAt } } });
export const backedOff = (exitCode: number) => ({
  ...unready,
  containerStatuses: [{ ...exited(exitCode), ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
});

interface Outcome {
  readonly isComplete: boolean;
  readonly failed: number;
  readonly nodes: readonly NodeReport[];
  readonly warnings: readonly { readonly detail: string }[];
}

/** A pool of GPU nodes that all need an update, from 12:00 on. The same story can be told to either planner. */
export abstract class Rollout {
  minute = 0;
  pods: readonly Pod[] = [];
  replicas: Readonly<Record<string, number>> = {};
  answers: Readonly<Record<string, CallAnswer>> = {};
  /** Called whenever nothing is left to write. Returns whether it changed `answers`. */
  onRest = (): boolean => false;
  /** Every start of an update, in order. */
  readonly started: string[] = [];
  protected nodes: readonly Node[];

  constructor(
    public policy: PoolPolicy = {},
    size = 4,
  ) {
    const allocatable = { cpu: '64', memory: '512Gi', 'hugepages-1Gi': '16Gi', 'nvidia.com/gpu': '8' };
    this.nodes = poolBeforeUpdate({ nodes: size }).nodes.map((node) => mergePatch(node, { status: { allocatable } }) as Node);
  }

  time(minute = this.minute): string {
    return new Date(Date.UTC(2026, 10, 30, 12, minute)).toISOString().replace('.000', '');
  }

  node(name: string): Node {
    return this.nodes.find(({ metadata }) => metadata?.name === name)!;
  }

  /** Conditions are merged by type. */
  change(name: string, patch: object): this {
    const before = this.node(name);
    const added = (patch as Node).status?.conditions ?? [];
    const conditions = [...(before.status?.conditions ?? []).filter(({ type }) => !added.some((each) => each.type === type)), ...added];
    const resourceVersion = `${before.metadata?.resourceVersion ?? ''}+`;
    const after = mergePatch(mergePatch(before, patch), { metadata: { resourceVersion }, status: { conditions } }) as Node;
    this.nodes = this.nodes.map((node) => (node === before ? after : node));
    return this;
  }

  /** Lets minutes pass, then plans and writes until nothing is left to do. Returns how many updates have started so far. */
  after(minutes: number): number {
    this.minute += minutes;
    for (let round = 0; this.step() || this.onRest(); round += 1) if (round > 100) throw new Error('the plans never come to rest');
    return this.started.length;
  }

  /** The node's update takes ten minutes and succeeds. Afterwards the node has these changes. */
  update(name: string, patch: object = {}): number {
    this.after(0);
    this.minute += 10;
    this.succeed(name);
    return this.change(name, patch).after(0);
  }

  /** Only the Node object goes. */
  removeNode(name: string): this {
    this.nodes = this.nodes.filter((node) => node !== this.node(name));
    this.pods = this.pods.filter(({ spec }) => spec?.nodeName !== name);
    return this;
  }

  /** A new Node object of that name, without any mark of an update. */
  register(name: string): this {
    const metadata = { name, uid: `again-${name}`, resourceVersion: 'again', labels: { [marks.pool]: 'gpu' } };
    const allocatable = { 'hugepages-1Gi': '16Gi', 'nvidia.com/gpu': '8' };
    this.nodes = [...this.nodes, { metadata, status: { allocatable, conditions: [ready] } }];
    return this;
  }

  /** Everything that `explain` says. */
  said(): string {
    const { nodes, warnings } = this.report();
    return [...nodes.map(({ node, waitsFor, detail }) => `${node} ${waitsFor}: ${detail}`), ...warnings.map(({ detail }) => detail)].join(
      '\n',
    );
  }

  isProtected(name: string): boolean {
    return this.node(name).metadata?.annotations?.[marks.autoscalerScaleDownDisabled] === 'true';
  }

  abstract report(): Outcome;
  abstract calls(): readonly Call[];
  /** The node and its machine go, and the pool is as large as before. */
  abstract remove(name: string): this;
  /** The pool shrinks by this node. */
  abstract scaleDown(name: string): this;
  abstract fail(name: string): this;
  abstract newVersion(): this;
  /** Returns the code of a refusal. */
  abstract setAside(name: string, decision: SetAside | undefined): string | undefined;
  abstract record(): string;
  protected abstract succeed(name: string): void;
  /** False if nothing was written. */
  protected abstract step(): boolean;
}

export class Conducted extends Rollout {
  lease: ConductorSnapshot['lease'];
  isAfterGap = false;

  constructor(policy?: PoolPolicy, size?: number) {
    super(policy, size);
    this.newVersion();
  }

  snapshot(): ConductorSnapshot {
    const { lease, nodes, pods, replicas, isAfterGap, answers } = this;
    return { pool: 'gpu', lease, nodes, pods, budgets: [], replicas, isAfterGap, answers };
  }

  calls(): readonly Call[] {
    return this.plan().calls ?? [];
  }

  plan() {
    return library.planConductor(this.snapshot(), this.policy, this.time());
  }

  report(): Outcome {
    const { lease, replicas, policy } = this;
    const report = library.explainNodePool(this.pool(), { lease, replicas, policy, now: this.time() });
    if (report.isComplete !== (this.plan().state === 'done')) throw new Error('explain and the plan disagree');
    return report;
  }

  remove(name: string): this {
    return this.removeNode(name);
  }

  scaleDown(name: string): this {
    const conditions = [{ type: 'Terminating', status: 'True', reason: 'ScaleDown' }];
    this.change(name, { spec: { unschedulable: true }, status: { conditions } }).after(0);
    this.change(name, notReady).after(1);
    return this.removeNode(name);
  }

  fail(name: string): this {
    return this.mark(name, 'UpdateFailed', { [marks.updateResult]: 'failed' });
  }

  newVersion(): this {
    for (const { metadata } of this.nodes)
      this.mark(metadata!.name!, 'CandidateForUpdate', { [marks.pool]: 'gpu', [marks.candidate]: 'true' });
    return this;
  }

  setAside(name: string, decision: SetAside | undefined): string | undefined {
    const result = library.setAsideWrite(this.pool(), name, decision, { lease: this.lease, now: this.time() });
    if (result.ok && result.value !== undefined) this.apply(result.value);
    return result.ok ? undefined : result.error.code;
  }

  record(): string {
    return this.lease?.metadata?.annotations?.['inplace.gardener.cloud/conductor-record'] ?? '';
  }

  protected succeed(name: string): void {
    this.pods = this.pods.filter((pod) => pod.spec?.nodeName !== name || library.staysBecause(pod) !== undefined);
    this.mark(name, 'UpdateSuccessful', { [marks.candidate]: null, [marks.selected]: null, [marks.updateResult]: null });
  }

  protected step(): boolean {
    const { writes } = this.plan();
    for (const write of writes) this.apply(write);
    this.started.push(...writes.filter(({ purpose }) => purpose === 'select').map(({ object }) => object.name));
    return writes.length > 0;
  }

  private pool() {
    const cluster = { nodes: this.nodes, pods: this.pods, budgets: [] };
    return library.nodePools(cluster)[0] ?? { name: 'gpu', members: [], isRolling: false, cluster };
  }

  private mark(name: string, reason: string, labels: object): this {
    const conditions = [{ type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: this.time() }];
    return this.change(name, { metadata: { labels }, status: { conditions } });
  }

  private apply(write: Write): void {
    const body = 'body' in write ? write.body : {};
    if (write.resource.kind === 'Node') this.change(write.object.name, body);
    else this.lease = mergePatch(this.lease, body) as ConductorSnapshot['lease'];
  }
}

export class Controlled extends Rollout {
  control: Pick<PoolSnapshot, 'deployments' | 'machineSets' | 'machines'>;
  budgets: readonly PodDisruptionBudget[] = [];
  private version = 2;

  constructor(policy?: PoolPolicy, size = 4, zones = 1) {
    super(policy, size);
    const { deployments, machineSets, machines } = poolBeforeUpdate({ nodes: size, zones });
    this.control = { deployments, machineSets, machines };
  }

  /** With the pods as the controller caches them. */
  snapshot(): PoolSnapshot {
    const isHere = ({ spec }: Pod): boolean => this.nodes.some(({ metadata }) => metadata?.name === spec?.nodeName);
    const pods = this.pods.map(library.trimPod);
    const { nodes, replicas, budgets, answers } = this;
    return { ...this.control, nodes, budgets, pods: pods.filter(isHere), otherPods: pods.filter((pod) => !isHere(pod)), replicas, answers };
  }

  calls(): readonly Call[] {
    return library.dueCalls(this.snapshot(), this.policy, this.time());
  }

  report(): Outcome {
    return library.explain(this.snapshot(), this.policy, this.time());
  }

  /** A new machine has joined in its place by the next plan. */
  remove(name: string): this {
    this.removeMachine(name).after(0);
    const created = this.control.machines.find(({ metadata }) => metadata?.labels?.['node'] === undefined);
    const joined = mergePatch(created, { metadata: { labels: { node: `new-${name}` } } }) as NonNullable<typeof created>;
    this.control = { ...this.control, machines: this.control.machines.map((each) => (each === created ? joined : each)) };
    return this.register(`new-${name}`);
  }

  scaleDown(name: string): this {
    return this.removeMachine(name).patchDeployments({ spec: { replicas: this.nodes.length } });
  }

  fail(name: string): this {
    return this.answer(name, 'failed');
  }

  newVersion(only?: number): this {
    if (only === undefined) this.version += 1;
    return this.patchDeployments({ spec: { template: { spec: { class: { name: `metal-v${this.version}` } } } } }, only);
  }

  patchDeployments(patch: object, only?: number): this {
    const deployments = this.control.deployments.map((each, index) => ((only ?? index) === index ? mergePatch(each, patch) : each));
    this.control = { ...this.control, deployments: deployments as PoolSnapshot['deployments'] };
    return this;
  }

  setAside(name: string, decision: SetAside | undefined): string | undefined {
    const result = library.setAsideWrite({ namespace: 'shoot', name: 'gpu', snapshot: this.snapshot() }, name, decision, {
      now: this.time(),
    });
    if (result.ok && result.value?.verb === 'patch') this.patchDeployments(result.value.body, 0);
    return result.ok ? undefined : result.error.code;
  }

  record(): string {
    return this.control.deployments[0]?.metadata?.annotations?.[marks.poolRecord] ?? '';
  }

  protected succeed(name: string): void {
    this.answer(name, 'successful');
  }

  protected step(): boolean {
    const world = library.rehearse(this.snapshot());
    const decisions = library.planPool(world.snapshot(), this.policy, this.time());
    for (const { writes } of decisions) writes.every((write) => world.perform(write, this.time()));
    const { deployments, machineSets, machines, nodes, pods = [], otherPods = [] } = world.snapshot();
    const claimOf = (node: Node) => node.metadata?.annotations?.[marks.selectedSince];
    const claimed = nodes.filter((node) => claimOf(node) !== undefined && claimOf(this.node(node.metadata!.name!)) === undefined);
    this.started.push(...claimed.map(({ metadata }) => metadata!.name!));
    this.pods = this.pods.filter((pod) => [...pods, ...otherPods].some(({ metadata }) => metadata?.uid === pod.metadata?.uid));
    [this.control, this.nodes] = [{ deployments, machineSets, machines }, nodes];
    return decisions.length > 0;
  }

  private answer(name: string, result: 'successful' | 'failed'): this {
    const { vocabulary, target = '' } = library.readiness(this.node(name));
    const attempt = { target, bootID: 'after', started: this.time(), ended: this.time() };
    return this.change(name, library.resultPatch(this.node(name), vocabulary, { result, attempt, message: 'no space left' }));
  }

  private removeMachine(name: string): this {
    this.control = { ...this.control, machines: this.control.machines.filter(({ metadata }) => metadata?.labels?.['node'] !== name) };
    return this.removeNode(name);
  }
}

export const planners = [
  ['the conductor', Conducted],
  ['the controller', Controlled],
] as const;
