import { type Node, resources } from '@gardener-inplace/api';
import { isControlPlaneNode, nameOf } from '@gardener-inplace/api/helpers';
import { type EventRecorder, readReplicas } from '@gardener-inplace/kube-runtime';
import {
  agentSecretOf,
  awaitedWorkloads,
  type CheckedSnapshot,
  type Decision,
  dueCalls,
  needsChecksum,
  type Phase,
  planPool,
  type PoolPolicy,
  readSnapshot,
  requeueAfter,
  viewPool,
} from '@gardener-inplace/state-machine';
import type { Answers } from '../calls/runner.js';
import { nodeNameOf } from '../loop/cluster-caches.js';
import { type Driver, nothingToDo, type Plan } from '../loop/driver.js';
import { recordEvents } from '../loop/events.js';
import type { LiveRead } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { createShootInfoReader } from '../loop/shoot-info.js';
import { createAgentSecrets } from './agent-secrets.js';
import { type Caches, index, orphanedSetsKey } from './caches.js';
import { createControlPlaneTurns, type Turn } from './control-plane-turn.js';
import { followMachines, poolsOfNode } from './enqueue.js';
import { snapshotOf } from './snapshot.js';
import { createStatusPace } from './status-pace.js';

interface MachineOptions {
  readonly caches: Caches;
  readonly policyOf: (pool: string) => PoolPolicy;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion: string | undefined;
  readonly isMachineControllerRunning: () => boolean;
  /** Returns the milliseconds after which to call it again, if any. */
  readonly reportUnmanaged: (pool: string) => number | undefined;
  readonly recorder: EventRecorder | undefined;
  readonly onDecision: ((pool: string, decision: Decision) => void) | undefined;
}

/** What stays the same when a pool is planned again within one reconcile. */
interface Pass {
  readonly key: string;
  readonly policy: PoolPolicy;
  readonly now: Date;
  readonly answers: Answers;
  readonly reportAgain: number | undefined;
  readonly turn: Turn;
  readonly signal: AbortSignal;
}

/** How soon a pool that had to let another one claim a control plane node is planned again. */
const turnMilliseconds = 200;

/** Drives the pools that have MachineDeployments, with `planPool`. */
export function createMachineDriver(loop: Loop, options: MachineOptions): Driver {
  const { target, log, clock } = loop;
  const { caches, kubernetesVersion, recorder } = options;
  const readShootInfo = createShootInfoReader(target, log, clock);
  const agentSecrets = createAgentSecrets(target, log, clock);
  const statusPace = createStatusPace(clock);
  const turnOf = createControlPlaneTurns();
  /** The pools that are being reconciled or wait for something. */
  const active = new Set<string>();
  followMachines(caches, loop.enqueue);

  async function plan(key: string, signal: AbortSignal): Promise<Plan> {
    active.add(key);
    const turn = turnOf(key);
    const reportAgain = options.reportUnmanaged(key);
    // An embedder's function is only asked about pools that exist.
    const policy = caches.deployments.byIndex(index.pool, key).some(({ isInPlace }) => isInPlace) ? options.policyOf(key) : {};
    const shootInfo = policy.window === 'shoot' ? await readShootInfo(signal) : undefined;
    const [now, answers] = [new Date(clock.now()), loop.calls.answers(key)];
    const objects = snapshotOf(caches, key, {
      evictions: loop.evictions.answers(now),
      needsOtherPods: policy.waitForPods === true,
      kubernetesVersion,
      isMachineControllerRunning: options.isMachineControllerRunning(),
    });
    if (objects === undefined) {
      loop.metrics?.countNodes(key, []);
      loop.calls.follow(key, [], answers);
      active.delete(key);
      return nothingToDo(reportAgain);
    }
    const secret = needsChecksum(objects) ? agentSecretOf(objects) : undefined;
    const checksum = secret && (await agentSecrets.checksumOf(secret, signal));
    const pool = readSnapshot({ ...objects, shootInfo, answers, ...(checksum !== undefined && { expected: { checksum } }) });
    return planOf(pool, { key, policy, now, answers, reportAgain, turn, signal });
  }

  async function withReplicas(pool: CheckedSnapshot, { policy, signal }: Pass): Promise<CheckedSnapshot> {
    // Reading a snapshot again would forget that a deployment is unreadable.
    const awaited = policy.waitForPods === true && !pool.isUnclear ? awaitedWorkloads(pool) : [];
    return awaited.length === 0 ? pool : readSnapshot({ ...pool.snapshot, replicas: await readReplicas(target, awaited, { signal }) });
  }

  async function planOf(pool: CheckedSnapshot, pass: Pass): Promise<Plan> {
    const { key, policy, now } = pass;
    const { snapshot } = pool;
    const complete = await withReplicas(pool, pass);
    const decisions = pool.isUnclear ? [] : planPool(complete, policy, now);
    const unstored = new Set(decisions.filter(writesDeployment));
    const pauses = decisions.map(statusPace.waitFor);
    const due = decisions.filter((_, at) => pauses[at] === 0);
    let isPostponed = false;
    const replan = async (live: LiveRead): Promise<Plan> => {
      const { nodes: own, otherNodes: others = [] } = snapshot;
      const [all, pods] = await Promise.all([live.nodes([...own, ...others]), live.pods(snapshot.pods, snapshot.otherPods)]);
      // Among the pool's nodes, one of another pool would be taken for a node that has left, and lose its claim.
      const names = new Set(own.map(nameOf));
      const [nodes, otherNodes] = [all.filter((node) => names.has(nameOf(node))), all.filter((node) => !names.has(nameOf(node)))];
      return planOf(readSnapshot({ ...snapshot, nodes, otherNodes, ...pods }), pass);
    };
    const onApplied = (decision: Decision): void => {
      unstored.delete(decision);
      statusPace.written(decision);
      if (recorder !== undefined) recordEvents(recorder, decision, snapshot);
      options.onDecision?.(key, decision);
    };
    return {
      reliesOn: { nodes: decisions.flatMap(({ reliesOn = [] }) => reliesOn), replan },
      begin() {
        const claims = due.filter((decision) => claimsControlPlane(decision, snapshot.nodes));
        isPostponed = claims.length > 0 && !pass.turn.take();
        const sent = isPostponed ? due.filter((decision) => !claims.includes(decision)) : due;
        return sent.map((decision) => ({ ...decision, onApplied: () => onApplied(decision) }));
      },
      end(refusals) {
        pass.turn.end();
        if (isPostponed) return turnMilliseconds;
        if (unstored.size === 0 && !pool.isUnclear) loop.calls.follow(key, dueCalls(complete, policy, now), pass.answers);
        if (due.length > 0 && refusals.length === 0) return 0;
        if (key !== orphanedSetsKey) loop.metrics?.countNodes(key, phasesOf(pool));
        if (refusals.length > 0) return undefined;
        const delay = Math.min(...pauses, requeueAfter(pool, now.toISOString()) ?? Infinity);
        if (delay < Infinity) return delay;
        active.delete(key);
        return pass.reportAgain;
      },
    };
  }

  return {
    plan,
    poolsOfNode: ({ metadata }) => poolsOfNode(caches, metadata.name ?? ''),
    poolsOfPod: (pod) => poolsOfNode(caches, nodeNameOf(pod)),
    // Finding the pools of a budget's pods would mean matching every pod of its namespace on every change.
    poolsOfBudget: () => [...active],
  };
}

const claimsControlPlane = ({ kind, writes }: Decision, nodes: readonly Node[]): boolean =>
  kind === 'select' && nodes.some((node) => isControlPlaneNode(node) && writes.some(({ object }) => object.name === nameOf(node)));

/** The pool record is an annotation of a deployment. */
const writesDeployment = ({ writes }: Decision): boolean =>
  writes.some((write) => write.resource.plural === resources.machineDeployments.plural && write.verb === 'patch' && !write.subresource);

function phasesOf(pool: CheckedSnapshot): readonly Phase[] {
  const { members, record } = viewPool(pool);
  const byNode = new Map(members.flatMap(({ node, phase }) => (node === undefined ? [] : [[node.metadata?.name, phase] as const])));
  // Only the record knows that a node has failed by being worse than before, or lost.
  for (const { name, hasFailed } of record?.progress?.tracked ?? []) if (hasFailed === true) byNode.set(name, 'Failed');
  return [...byNode.values()];
}
