import { marks, type Node, type ObjectMeta, type Pod } from '@gardener-inplace/api';
import { mergePatch, nameOf } from '@gardener-inplace/api/helpers';
import { decodeNode } from '@gardener-inplace/node-state';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { dueCalls } from '../../src/machines.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import {
  type Call,
  explain,
  explainNodePool,
  nodePools,
  planConductor,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
  type RolloutForecast,
  type SetAside,
  setAsideWrite,
  type Write,
} from '../../src/index.js';
import { staysBecause } from '../../src/drain/pods.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';
import { type Control, type Report, Rollout } from './world.js';

/** Machines under `planPool`. */
export class Controlled extends Rollout {
  constructor(policy?: PoolPolicy, size = 4, zones = 1) {
    super(policy, size);
    const { deployments, machineSets, machines } = poolBeforeUpdate({ nodes: size, zones });
    this.control = { deployments, machineSets, machines };
  }

  /** The Lease in which a manual pool has its nodes set aside for a conductor. */
  private decisions: { readonly metadata?: ObjectMeta } | undefined;

  /** With the pods as the controller caches them. */
  snapshot(): PoolSnapshot {
    const { nodes, otherNodes, replicas, budgets, answers, blockers } = this;
    const isHere = ({ spec }: Pod): boolean =>
      nodes.some((node) => nameOf(node) === spec?.nodeName);
    const all = this.pods.map(trimPod);
    const pods = all.filter(isHere);
    const otherPods = all.filter((pod) => !isHere(pod));
    return {
      ...this.control,
      ...this.facts,
      nodes,
      otherNodes,
      volumes: this.volumes,
      budgets,
      pods,
      otherPods,
      replicas,
      answers,
      blockers,
      ...(this.evictions && { evictions: this.evictions }),
    };
  }

  calls(): readonly Call[] {
    return dueCalls(this.snapshot(), this.policy, this.time());
  }

  report(): Report {
    const snapshot = this.snapshot();
    // Unlike the controller, the plugin keeps what the scheduler says about a pod.
    const placed = snapshot.otherPods!.filter(({ spec }) => spec?.nodeName);
    const otherPods = [...placed, ...this.pods.filter(({ spec }) => !spec?.nodeName)];
    return explain({ ...snapshot, otherPods }, this.policy, this.time());
  }

  forecast(): RolloutForecast {
    return planRollout(this.snapshot(), this.policy, this.assumptions());
  }

  /** A new machine has joined in its place by the next plan. */
  override remove(name: string): this {
    this.removeMachine(name).after(0);
    const created = this.control.machines.find(
      ({ metadata }) => metadata?.labels?.['node'] === undefined,
    );
    const joined = mergePatch(created, {
      metadata: { labels: { node: `new-${name}` } },
    }) as NonNullable<typeof created>;
    this.control = {
      ...this.control,
      machines: this.control.machines.map((each) => (each === created ? joined : each)),
    };
    this.updated.add(`new-${name}`);
    return this.register(`new-${name}`);
  }

  override scaleDown(name: string): this {
    return this.removeMachine(name).patchDeployments({ spec: { replicas: this.nodes.length } });
  }

  /** @param only a deployment that catches up with the others */
  override newVersion(only?: number): this {
    if (only === undefined) super.newVersion();
    return this.patchDeployments(
      { spec: { template: { spec: { class: { name: `metal-v${this.version}` } } } } },
      only,
    );
  }

  override pause(paused: boolean): this {
    return this.patchDeployments({ spec: { paused } });
  }

  patchDeployments(patch: object, only?: number): this {
    const deployments = this.control.deployments.map((each, index) =>
      (only ?? index) === index ? mergePatch(each, patch) : each,
    );
    this.control = { ...this.control, deployments: deployments as Control['deployments'] };
    return this;
  }

  setAside(name: string, decision: SetAside | undefined): string | undefined {
    const pool = { namespace: 'shoot', name: 'gpu', snapshot: this.snapshot() };
    const ask = () =>
      setAsideWrite(pool, name, decision, { now: this.time(), lease: this.decisions });
    const first = ask();
    const write = first.ok ? first.value : undefined;
    if (write?.resource.kind !== 'Lease' || !('body' in write)) return this.decide(first);
    this.decisions = mergePatch(this.decisions, write.body) as { readonly metadata?: ObjectMeta };
    return this.decide(ask());
  }

  record(): string {
    return this.control.deployments[0]?.metadata?.annotations?.[marks.poolRecord] ?? '';
  }

  setRecord(text: string | undefined): this {
    return this.patchDeployments(
      { metadata: { annotations: { [marks.poolRecord]: text ?? null } } },
      0,
    );
  }

  protected reconcile(): boolean {
    return this.send(
      ...planPool(this.snapshot(), this.policy, this.time()).map(({ writes }) => writes),
    );
  }

  private removeMachine(name: string): this {
    this.control = {
      ...this.control,
      machines: this.control.machines.filter(({ metadata }) => metadata?.labels?.['node'] !== name),
    };
    return this.removeNode(name);
  }
}

const conductorRecord = 'inplace.gardener.cloud/conductor-record';

/**
 * A manual pool under `planConductor`. This class also plays machine-controller-manager, which
 * drains and releases the nodes.
 */
export class Conducted extends Rollout {
  lease: { readonly metadata?: ObjectMeta } | undefined;

  constructor(policy?: PoolPolicy, size?: number) {
    super(policy, size);
    this.newVersion();
  }

  snapshot() {
    const { lease, pods, budgets, replicas, isAfterGap, answers } = this;
    return {
      ...this.facts,
      pool: 'gpu',
      lease,
      nodes: [...this.nodes, ...this.otherNodes],
      pods,
      budgets,
      volumes: this.volumes,
      replicas,
      isAfterGap,
      answers,
    };
  }

  plan() {
    return planConductor(
      { ...this.snapshot(), evictions: this.evictions },
      this.policy,
      this.time(),
    );
  }

  calls(): readonly Call[] {
    return this.plan().calls ?? [];
  }

  report(): Report {
    const { lease, replicas, policy } = this;
    const report = explainNodePool(this.pool(), {
      lease,
      replicas,
      policy,
      now: this.time(),
      resourceSlices: this.facts.resourceSlices,
    });
    const { state, poolStatus } = this.plan();
    if (report.isComplete !== (state === 'done')) throw new Error('explain and the plan disagree');
    return { ...report, poolStatus };
  }

  forecast(): RolloutForecast {
    return forecastConductor(this.snapshot(), this.policy, this.assumptions());
  }

  /** Their pods leave when the update ends. */
  override drained(): readonly string[] {
    return this.nodes
      .filter((node) => ['Draining', 'Ready'].includes(decodeNode(node).phase))
      .map(nameOf);
  }

  override retry(name: string): this {
    return this.event(name, 'drain-requested');
  }

  override newVersion(): this {
    for (const node of this.nodes) {
      this.mark(nameOf(node), 'CandidateForUpdate', { [marks.candidate]: 'true' });
    }
    return super.newVersion();
  }

  setAside(name: string, decision: SetAside | undefined): string | undefined {
    return this.decide(
      setAsideWrite(this.pool(), name, decision, { lease: this.lease, now: this.time() }),
    );
  }

  record(): string {
    return this.lease?.metadata?.annotations?.[conductorRecord] ?? '';
  }

  setRecord(text: string | undefined): this {
    this.lease = mergePatch(this.lease, {
      metadata: { annotations: { [conductorRecord]: text ?? null } },
    }) as typeof this.lease;
    return this;
  }

  protected reconcile(): boolean {
    const hasWritten = this.send(this.plan().writes);
    const selected = this.nodes.filter((node) => decodeNode(node).phase === 'Selected').map(nameOf);
    const hasPods = (name: string) =>
      this.pods.some((pod) => pod.spec?.nodeName === name && staysBecause(pod) === undefined);
    for (const name of selected) {
      this.mark(
        name,
        hasPods(name) ? 'SelectedForUpdate' : 'ReadyForUpdate',
        {},
        { unschedulable: true },
      );
    }
    return hasWritten || selected.length > 0;
  }

  protected override store(write: Write): boolean | undefined {
    if (write.resource.kind !== 'Lease' || !('body' in write)) return undefined;
    const version = this.lease?.metadata?.resourceVersion;
    if ((write.body as NonNullable<typeof this.lease>).metadata?.resourceVersion !== version) {
      return false;
    }
    const metadata = { resourceVersion: String(Number(version ?? 0) + 1) };
    this.lease = mergePatch(mergePatch(this.lease, write.body), { metadata }) as typeof this.lease;
    return true;
  }

  protected override isStarted({ metadata, spec }: Node): boolean {
    return (
      (metadata?.labels?.[marks.selected] ??
        (spec?.unschedulable ? metadata?.annotations?.[marks.cordonOwner] : undefined)) !==
      undefined
    );
  }

  protected override end(name: string, result: 'successful' | 'failed'): this {
    if (result === 'failed') {
      return this.mark(name, 'UpdateFailed', { [marks.updateResult]: result });
    }
    this.pods = this.pods.filter(
      (pod) => pod.spec?.nodeName !== name || staysBecause(pod) !== undefined,
    );
    const labels = { [marks.candidate]: null, [marks.selected]: null, [marks.updateResult]: null };
    return this.mark(name, 'UpdateSuccessful', labels, { unschedulable: null });
  }

  private pool() {
    const { nodes, pods, budgets } = this.snapshot();
    const cluster = { nodes, pods, budgets };
    return (
      nodePools(cluster).find(({ name }) => name === 'gpu') ?? {
        name: 'gpu',
        members: [],
        isRolling: false,
        cluster,
      }
    );
  }

  private mark(name: string, reason: string, labels: object, spec: object = {}): this {
    const conditions = [
      { type: marks.inPlaceCondition, status: 'True', reason, lastTransitionTime: this.time() },
    ];
    return this.change(name, { metadata: { labels }, spec, status: { conditions } });
  }
}
