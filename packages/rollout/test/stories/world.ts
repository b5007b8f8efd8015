import { marks, type Node, type Pod, type PodDisruptionBudget } from '@gardener-inplace/api';
import { mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import {
  type Call,
  type CallAnswer,
  type EvictionAnswer,
  type Gate,
  type NodeReport,
  type PoolPolicy,
  type PoolSnapshot,
  type PoolStatus,
  type PoolWarning,
  type RolloutForecast,
  type SetAside,
  type setAsideWrite,
  type Write,
} from '../../src/index.js';
import { rehearse } from '../../src/drivers/machines/rehearse.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

export const first = 'node-01';
export const second = 'node-02';
export const third = 'node-03';
export const fourth = 'node-04';
export const ready = { type: 'Ready', status: 'True' } as const;
export const notReady = { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } };
export const gpus = (amount: string | null) => ({
  status: { allocatable: { 'nvidia.com/gpu': amount } },
});

/** A ready pod of a workload with this kind and name. */
export const podOf = (
  kind: string,
  owner: string,
  nodeName: string,
  status: object = {},
  name = `${owner}-${nodeName}`,
): Pod => ({
  metadata: {
    name,
    namespace: 'apps',
    uid: name,
    ownerReferences: [{ apiVersion: 'apps/v1', kind, name: owner, uid: owner, controller: true }],
  },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [ready], ...status },
});

export const unready = {
  conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: '2026-11-01T00:00:00Z' }],
};

let lastVersion = 0;

export type Control = Pick<PoolSnapshot, 'deployments' | 'machineSets' | 'machines'>;

export interface Report {
  readonly isComplete: boolean;
  readonly failed: number;
  readonly poolStatus: PoolStatus;
  readonly nodes: readonly NodeReport[];
  readonly warnings: readonly PoolWarning[];
}

const allocatable = { cpu: '64', memory: '512Gi', 'hugepages-1Gi': '16Gi', 'nvidia.com/gpu': '8' };

/**
 * A pool of GPU nodes that all need an update, from 12:00 on, with its API server, its agents and a
 * clock. kinds.ts adds the planners.
 */
export abstract class Rollout {
  minute = 0;
  nodes: readonly Node[];
  /** Of other pools. */
  otherNodes: readonly Node[] = [];
  volumes: readonly object[] = [];
  pods: readonly Pod[] = [];
  budgets: readonly PodDisruptionBudget[] = [];
  replicas: Readonly<Record<string, number>> = {};
  answers: Readonly<Record<string, CallAnswer>> = {};
  facts: Pick<PoolSnapshot, 'heartbeats' | 'resourceSlices'> = {};
  /** Undefined if the program keeps no answers to evictions. */
  evictions: Readonly<Record<string, EvictionAnswer>> | undefined;
  /** Why the server refuses to evict a pod. By default every budget covers every pod. */
  refusal = (_pod: string): string | undefined =>
    this.budgets.some(({ status }) => status?.disruptionsAllowed === 0) ? 'no' : undefined;
  isAfterGap = false;
  /** In a manual pool: whether a user selects the candidates. */
  isAttended = true;
  /** Why the caller's own gate refuses a node, by name. */
  blockers: Readonly<Record<string, string>> = {};
  /** Further gates of the caller's. Only `planNodes` takes them. */
  gates: readonly Gate[] = [];
  /** The nodes whose agents do nothing. */
  readonly silent = new Set<string>();
  /** Whether the server accepts a write. */
  admits = (_write: Write): boolean => true;
  /** Called whenever nothing is left to write. Returns whether it changed `answers`. */
  onRest = (): boolean => false;
  /** Every start of an update, in order, and the minute of each. */
  readonly started: string[] = [];
  readonly startMinutes: number[] = [];
  /** The hosts that run the wanted version. */
  readonly updated = new Set<string>();
  control: Control = { deployments: [], machineSets: [], machines: [] };
  protected version = 2;
  protected readonly vocabulary: 'shipped' | 'gep' = 'shipped';
  private writesLeft = Infinity;

  constructor(
    public policy: PoolPolicy = {},
    size = 4,
  ) {
    const patch = {
      metadata: { labels: this.labels(), resourceVersion: '0' },
      status: { allocatable },
    };
    this.nodes = poolBeforeUpdate({ nodes: size }).nodes.map(
      (node) => mergePatch(node, patch) as Node,
    );
  }

  time(minute = this.minute): string {
    return new Date(Date.UTC(2026, 10, 30, 12, minute)).toISOString().replace('.000', '');
  }

  node(name: string): Node {
    return this.nodes.find((node) => nameOf(node) === name)!;
  }

  /** Conditions are merged by type. */
  change(name: string, patch: object): this {
    const before = this.node(name);
    const added = (patch as Node).status?.conditions ?? [];
    const conditions = [
      ...(before.status?.conditions ?? []).filter(
        ({ type }) => !added.some((each) => each.type === type),
      ),
      ...added,
    ];
    const resourceVersion = `${before.metadata?.resourceVersion ?? ''}+`;
    const after = mergePatch(mergePatch(before, patch), {
      metadata: { resourceVersion },
      status: { conditions },
    }) as Node;
    this.nodes = this.nodes.map((node) => (node === before ? after : node));
    return this;
  }

  /** Plans once, and dies after so many writes. Returns whether anything changed. */
  step(writes = Infinity): boolean {
    const before = new Set(this.nodes.filter((node) => this.isStarted(node)).map(nameOf));
    this.writesLeft = writes;
    const hasChanged = this.reconcile();
    this.writesLeft = Infinity;
    for (const node of this.nodes.filter(
      (each) => this.isStarted(each) && !before.has(nameOf(each)),
    )) {
      this.started.push(nameOf(node));
      this.startMinutes.push(this.minute);
    }
    return hasChanged;
  }

  /**
   * Lets minutes pass, then plans and writes until nothing is left to do. Returns how many updates
   * have started so far.
   */
  after(minutes: number): number {
    this.minute += minutes;
    for (let round = 0; this.step() || this.onRest(); round += 1) {
      if (round > 100) throw new Error('the plans never come to rest');
    }
    return this.started.length;
  }

  /** The same with a program that keeps running in the meantime. */
  run(minutes: number): this {
    for (let left = minutes; left > 0; left -= 2) this.after(Math.min(left, 2));
    return this;
  }

  /** The node's update takes ten minutes and succeeds. Afterwards the node has these changes. */
  update(name: string, patch: object = {}): number {
    this.after(0);
    this.minute += 10;
    return this.succeed(name).change(name, patch).after(0);
  }

  /** The same up to the moment in which the node takes pods again. The next one has not started. */
  release(name: string): this {
    this.after(0);
    this.minute += 10;
    this.succeed(name);
    for (let round = 0; round < 20 && this.node(name).spec?.unschedulable; round += 1) this.step();
    return this;
  }

  /** The nodes whose agents may begin. */
  drained(): readonly string[] {
    return this.nodes.filter((node) => decodeNode(node).phase === 'Ready').map(nameOf);
  }

  succeed(name: string): this {
    this.updated.add(name);
    return this.end(name, 'successful');
  }

  fail(name: string): this {
    return this.end(name, 'failed');
  }

  retry(name: string): this {
    return this.event(name, 'retry-requested');
  }

  newVersion(): this {
    this.version += 1;
    this.updated.clear();
    return this;
  }

  /** The pool goes back to the version before. */
  formerVersion(): this {
    this.version -= 2;
    return this.newVersion();
  }

  /** Only the Node object goes. */
  removeNode(name: string): this {
    this.nodes = this.nodes.filter((node) => nameOf(node) !== name);
    this.pods = this.pods.filter(({ spec }) => spec?.nodeName !== name);
    return this;
  }

  /** The node and its machine go. */
  remove(name: string): this {
    return this.removeNode(name);
  }

  /** The pool shrinks by this node. */
  scaleDown(name: string): this {
    const conditions = [{ type: 'Terminating', status: 'True', reason: 'ScaleDown' }];
    this.change(name, { spec: { unschedulable: true }, status: { conditions } }).after(0);
    this.change(name, notReady).after(1);
    return this.removeNode(name);
  }

  /** A new Node object of that name, without any mark of an update. */
  register(name: string): this {
    const metadata = {
      name,
      uid: `again-${name}`,
      resourceVersion: 'again',
      labels: this.labels(),
    };
    this.nodes = [...this.nodes, { metadata, status: { allocatable, conditions: [ready] } }];
    return this;
  }

  /**
   * Which nodes are closed to new pods and which are cordoned after so many minutes, by their
   * numbers: `closed 1, away 23`.
   */
  stateAfter(minutes: number): string {
    this.after(minutes);
    return this.state();
  }

  state(): string {
    const closed = this.nodes.filter(({ spec }) =>
      spec?.taints?.some(({ key }) => key === marks.closed),
    );
    const away = this.nodes.filter(({ spec }) => spec?.unschedulable);
    const groups = Object.entries({ closed, away }).filter(([, nodes]) => nodes.length > 0);
    return groups
      .map(([state, nodes]) => `${state} ${nodes.map((node) => nameOf(node).at(-1)).join('')}`)
      .join(', ');
  }

  /** The pod of that name gets this phase. */
  setPhase(name: string, phase: 'Running' | 'Succeeded'): this {
    this.pods = this.pods.map((pod) =>
      nameOf(pod) === name ? { ...pod, status: { phase } } : pod,
    );
    return this;
  }

  /** Everything that the reports say. */
  said(): string {
    const { nodes, warnings } = this.report();
    const lines = nodes.map(({ node, waitsFor, detail }) => `${node} ${waitsFor}: ${detail}`);
    return [...lines, ...warnings.map(({ detail }) => detail)].join('\n');
  }

  isProtected(name: string): boolean {
    return this.node(name).metadata?.annotations?.[marks.autoscalerScaleDownDisabled] === 'true';
  }

  /**
   * Sends the writes of each decision until one is refused. Returns whether anything was written.
   */
  send(...decisions: readonly (readonly Write[])[]): boolean {
    if (decisions.every((writes) => writes.length === 0)) return false;
    const server = rehearse({
      ...this.control,
      nodes: this.nodes,
      pods: this.pods,
      budgets: this.budgets,
    });
    let hasWritten = false;
    for (const writes of decisions) {
      for (const write of writes) {
        const detail = write.verb === 'evict' ? this.refusal(write.object.name) : undefined;
        if (detail !== undefined) {
          this.evictions &&= {
            ...this.evictions,
            [write.object.name]: {
              outcome: 'blocked',
              detail,
              retryAt: this.time(this.minute + 1),
            },
          };
          hasWritten ||= this.evictions !== undefined;
          continue;
        }
        this.writesLeft -= 1;
        if (
          this.writesLeft < 0 ||
          !this.admits(write) ||
          !(this.store(write) ?? server.perform(write, this.time()))
        ) {
          break;
        }
        hasWritten ||= !write.verb.startsWith('check');
      }
    }
    const { deployments, machineSets, machines, nodes, pods = [] } = server.snapshot();
    // Each rehearsal counts its versions from the start, and an API server never repeats one.
    const versioned = (node: Node): Node => {
      if (!/^[1-9]\d*$/.test(node.metadata?.resourceVersion ?? '')) return node;
      lastVersion += 1;
      return { ...node, metadata: { ...node.metadata, resourceVersion: `v${lastVersion}` } };
    };
    this.control = { deployments, machineSets, machines };
    this.nodes = nodes.map(versioned);
    this.pods = this.pods.filter((pod) => pods.some((each) => nameOf(each) === nameOf(pod)));
    return hasWritten;
  }

  /** Only where the pool has an object that can be paused. */
  pause(_isPaused: boolean): this {
    throw new Error('this kind of pool cannot be paused');
  }

  abstract snapshot(): object;
  abstract report(): Report;
  /** With ten minutes for each node. */
  abstract forecast(): RolloutForecast;
  abstract calls(): readonly Call[];
  /** Returns the code of a refusal. */
  abstract setAside(name: string, decision: SetAside | undefined): string | undefined;
  abstract record(): string;
  /** Undefined removes it. */
  abstract setRecord(text: string | undefined): this;
  /** Plans and writes. Returns whether anything changed. */
  protected abstract reconcile(): boolean;

  /** What makes a node a member of the pool with this name. */
  labels(pool = 'gpu'): Readonly<Record<string, string>> {
    return { [marks.pool]: pool };
  }

  protected assumptions() {
    return { now: this.time(), minutesPerNode: 10 };
  }

  /**
   * Stores an object that a rehearsal does not know, and returns whether that worked. Undefined for
   * any other.
   */
  protected store(_write: Write): boolean | undefined {
    return undefined;
  }

  protected isStarted({ metadata }: Node): boolean {
    return metadata?.annotations?.[marks.selectedSince] !== undefined;
  }

  protected end(name: string, result: 'successful' | 'failed'): this {
    const vocabulary = this.policy.vocabulary ?? this.vocabulary;
    const { target = '' } = readiness(this.node(name));
    const attempt = { target, bootID: 'after', started: this.time(), ended: this.time() };
    return this.change(
      name,
      resultPatch(this.node(name), vocabulary, { result, attempt, message: 'no space left' }),
    );
  }

  protected event(name: string, event: NodeEvent): this {
    const next = transitionNode(this.node(name), event, { now: this.time() });
    if (!next.ok) throw new Error(next.error.detail);
    this.send(next.patches);
    return this;
  }

  /** What `setAsideWrite` returned. */
  protected decide(result: ReturnType<typeof setAsideWrite>): string | undefined {
    if (result.ok && result.value !== undefined) this.send([result.value]);
    return result.ok ? undefined : result.error.code;
  }
}
