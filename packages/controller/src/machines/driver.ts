// Connects Gardener's pools to the reconcile loop. It collects a pool's objects, plans with
// `planPool`, and turns the decisions into the loop's steps.
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode, redactMessage } from '@gardener-inplace/api/internal';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import {
  type Decision,
  planPool,
  type PoolPolicy,
  type PoolSnapshot,
  type PoolStatus,
  requeueAfter,
} from '@gardener-inplace/rollout';
import {
  agentSecretOf,
  type CheckedSnapshot,
  dueCalls,
  readSnapshot,
} from '@gardener-inplace/rollout/machines';
import { needsChecksum, poolRecordOf, statusOfPool } from '@gardener-inplace/rollout/internal';
import { nodeNameOf } from '../loop/cluster-caches.js';
import {
  type LoopDriver,
  type LoopPlan,
  noDelay,
  nothingToDo,
  type Pass,
  type PoolView,
  poolIsGone,
  type Step,
} from '../loop/driver.js';
import type { LiveRead } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { deletionWarnings, namespaceWarnings } from '../loop/pool-status.js';
import { createShootInfoReader } from '../loop/shoot-info.js';
import { AgentChecksums, AgentVersions } from './agent-secrets.js';
import { type Caches, index, orphanedSetsKey } from './caches.js';
import { createControlPlaneTurns, type Turn } from './control-plane-turn.js';
import { followMachines, poolsOfNode } from './enqueue.js';
import { buildPoolSnapshot, type PoolObjects } from './snapshot.js';
import { StatusPace } from './status-pace.js';
import type { UnmanagedReporter } from './unmanaged-pools.js';

interface MachineDriverOptions {
  readonly caches: Caches;
  /** Returns the policy of a pool, or throws if that policy is refused. */
  readonly readPolicy: (pool: string) => PoolPolicy;
  /** If set, nodes whose drain would leave a pod unschedulable are skipped. */
  readonly kubernetesVersion: string | undefined;
  readonly isMachineControllerRunning: () => boolean;
  readonly unmanagedReporter: UnmanagedReporter;
  readonly onDecision: ((pool: string, decision: Decision) => void) | undefined;
}

/** What stays the same when a pool is planned again within one reconcile. */
interface PoolPass extends Pass {
  readonly key: string;
  readonly policy: PoolPolicy;
  /** The milliseconds until the pool's unmanaged deployments are reported again, if it has any. */
  readonly nextReportDelay: number | undefined;
  readonly turn: Turn;
}

/** The policy of a pool. If it was refused, `policy` is empty and `error` says why. */
interface PolicyRead {
  readonly policy: PoolPolicy;
  readonly error?: unknown;
}

/** How soon a pool is planned again after it has let another pool claim a control plane node. */
const turnRetryMilliseconds = 200;

/** Creates the loop's driver for the pools that have MachineDeployments. */
export function createMachineDriver(loop: Loop, options: MachineDriverOptions): LoopDriver {
  const { target, log, clock } = loop;
  const { caches, kubernetesVersion } = options;
  const readShootInfo = createShootInfoReader(target, log, clock);
  const checksums = new AgentChecksums(target, log, clock);
  const versions = new AgentVersions(target, clock);
  const statusPace = new StatusPace(clock);
  const beginTurn = createControlPlaneTurns();
  /** The pools that are being reconciled or wait for something. */
  const activePools = new Set<string>();
  followMachines(caches, loop.enqueue);

  /** Collects what the planner needs to know about a pool, and plans it. */
  async function plan(key: string, pass: Pass): Promise<LoopPlan> {
    const { signal } = pass;
    activePools.add(key);
    const turn = beginTurn(key);
    const nextReportDelay = options.unmanagedReporter.report(key);
    const { policy, error } = tryReadPolicy(key);
    const shootInfo = policy.window === 'shoot' ? await readShootInfo(signal) : undefined;

    const { now, evictions, ...facts } = pass.facts();
    const objects = buildPoolSnapshot(caches, key, {
      evictions,
      kubernetesVersion,
      isMachineControllerRunning: options.isMachineControllerRunning(),
    });
    if (objects === undefined) {
      activePools.delete(key);
      return poolIsGone(nextReportDelay);
    }
    if (error !== undefined) {
      return planWithoutPolicy(readSnapshot({ ...objects, ...facts }), now, error);
    }

    const secret = needsChecksum(objects) ? agentSecretOf(objects) : undefined;
    const checksum = secret === undefined ? undefined : await checksums.read(secret, signal);
    const pool = readSnapshot({
      ...objects,
      shootInfo,
      ...facts,
      ...(checksum !== undefined && { expected: { checksum } }),
    });
    return buildPlan(pool, { ...pass, key, policy, nextReportDelay, turn });
  }

  function tryReadPolicy(key: string): PolicyRead {
    // The caller's policy function is asked only about pools that are updated in place.
    const deployments = caches.deployments.byIndex(index.pool, key);
    if (!deployments.some(({ isInPlace }) => isInPlace)) return { policy: {} };

    try {
      return { policy: options.readPolicy(key) };
    } catch (error) {
      return { policy: {}, error };
    }
  }

  async function buildPlan(pool: CheckedSnapshot, pass: PoolPass): Promise<LoopPlan> {
    const { key, policy, turn } = pass;
    const { now } = pass.facts();
    const { snapshot } = pool;

    // Adding the replicas takes another `readSnapshot`, which would forget that a deployment is
    // unreadable. So a pool with such a deployment gets none.
    const needsReplicas = policy.waitForPods === true && !pool.isUnclear;
    const replicas = needsReplicas ? await pass.replicas(pool) : {};
    const hasReplicas = Object.keys(replicas).length > 0;
    const poolWithReplicas = hasReplicas ? readSnapshot({ ...snapshot, replicas }) : pool;

    const decisions = pool.isUnclear ? [] : planPool(poolWithReplicas, policy, now);
    const { due, nextDueInMilliseconds } = statusPace.selectDue(decisions);
    let isWaitingForTurn = false;

    const view = (): PoolView => ({
      ...buildPoolView(snapshot, statusOfPool(poolWithReplicas, policy, now), decisions),
      warnings: [...deletionWarnings(policy), ...namespaceWarnings(loop.caches, policy)],
    });

    return {
      work: { nodes: snapshot.nodes.map(nameOf), isRunning: isRolloutRunning(snapshot, decisions) },
      reliesOn: {
        nodes: decisions.flatMap(({ reliesOn = [] }) => reliesOn),
        replan: async (live) => buildPlan(await refreshSnapshot(snapshot, live), pass),
      },
      view: key === orphanedSetsKey ? undefined : view,

      calls() {
        if (isWaitingForTurn || pool.isUnclear) return undefined;
        // The planner's target is a hash. Without it, a call gets the one from `describeTarget`.
        const calls = dueCalls(poolWithReplicas, policy, now);
        return calls.map((call) => ({ ...call, target: undefined }));
      },

      begin() {
        // Only one pool at a time may claim a control plane node. Without the turn, this plan
        // leaves such claims out.
        const claims = due.filter((decision) => claimsControlPlane(decision, snapshot.nodes));
        if (claims.length > 0) isWaitingForTurn = !turn.take();

        const allowed = isWaitingForTurn ? due.filter((each) => !claims.includes(each)) : due;
        return allowed.map((decision) => buildStep(key, decision, snapshot));
      },

      end({ applied, isRefused }) {
        turn.end();
        if (isWaitingForTurn) return turnRetryMilliseconds;
        if (applied.length > 0 || isRefused) return noDelay;

        // Nothing was written, so the pool waits for its next deadline or a delayed status update.
        const plannerDelay = requeueAfter(pool, now.toISOString()) ?? Infinity;
        const delay = Math.min(nextDueInMilliseconds, plannerDelay);
        if (delay < Infinity) return Math.min(delay, pass.nextReportDelay ?? Infinity);

        // The pool waits for nothing, so changes of budgets need not enqueue it any more.
        activePools.delete(key);
        return pass.nextReportDelay;
      },
    };
  }

  function buildStep(key: string, decision: Decision, snapshot: PoolSnapshot): Step {
    return {
      ...decision,
      isRecord: mayWriteRecord(decision),
      regarding: () => findSubject(decision, snapshot),
      onApplied() {
        statusPace.onApplied(decision);
        options.onDecision?.(key, decision);
      },
    };
  }

  /** Collects the objects of a pool for other uses than a plan, which need none of its facts. */
  function readPoolObjects(key: string): PoolObjects | undefined {
    return buildPoolSnapshot(caches, key, { evictions: {}, isMachineControllerRunning: false });
  }

  /**
   * Describes a pool's target by its versions, which only the agents' Secret names. There is no
   * fallback, because a check that asked about any other name would match nothing, and pass.
   */
  async function describeTarget(key: string): Promise<string | undefined> {
    const objects = readPoolObjects(key);
    if (objects === undefined) return undefined;
    const secret = agentSecretOf(objects);
    if (secret === undefined) return undefined;

    const { nodes } = readSnapshot(objects).snapshot;
    return versions.read(secret, nodes).catch(() => undefined);
  }

  return {
    plan,
    describeTarget,
    interrupted(key) {
      const objects = readPoolObjects(key);
      if (objects === undefined) return undefined;
      const [deployment] = readSnapshot(objects).snapshot.deployments;
      return deployment === undefined ? undefined : { regarding: deployment };
    },
    poolsOfNode: (node) => poolsOfNode(caches, nameOf(node)),
    poolsOfPod: (pod) => poolsOfNode(caches, nodeNameOf(pod)),
    // A budget enqueues all active pools. Finding only the pools of its pods would mean matching
    // every pod of its namespace on every change.
    poolsOfBudget: () => [...activePools],
  };
}

/** Replaces the cached nodes and pods that a plan relies on with what the API server has now. */
async function refreshSnapshot(snapshot: PoolSnapshot, live: LiveRead): Promise<CheckedSnapshot> {
  const [allNodes, pods] = await Promise.all([
    live.nodes([...snapshot.nodes, ...(snapshot.otherNodes ?? [])]),
    live.pods(snapshot.pods, snapshot.otherPods),
  ]);

  // The two lists must be separated again. Among the pool's nodes, a node of another pool would be
  // taken for a node that has left, and would lose its claim.
  const poolNodeNames = new Set(snapshot.nodes.map(nameOf));
  const nodes = allNodes.filter((node) => poolNodeNames.has(nameOf(node)));
  const otherNodes = allNodes.filter((node) => !poolNodeNames.has(nameOf(node)));
  return readSnapshot({ ...snapshot, nodes, otherNodes, ...pods });
}

/** Whether a rollout is recorded, or starts with these decisions. */
function isRolloutRunning({ deployments }: PoolSnapshot, decisions: readonly Decision[]): boolean {
  if (poolRecordOf(deployments)?.progress !== undefined) return true;
  return decisions.some(({ kind }) => kind === 'select');
}

function claimsControlPlane({ kind, writes }: Decision, nodes: readonly Node[]): boolean {
  if (kind !== 'select') return false;
  const isWritten = (node: Node): boolean =>
    writes.some(({ object }) => object.name === nameOf(node));
  return nodes.some((node) => isControlPlaneNode(node) && isWritten(node));
}

/** Whether a decision patches a deployment, which stores the pool's record in an annotation. */
function mayWriteRecord({ writes }: Decision): boolean {
  return writes.some((write) => {
    if (write.resource.plural !== resources.machineDeployments.plural) return false;
    return write.verb === 'patch' && !write.subresource;
  });
}

/** Finds the object that a decision's subject names, as in `Machine/worker-1`. */
function findSubject(
  { subject }: Decision,
  { deployments, machineSets, machines }: PoolSnapshot,
): KubeObject | undefined {
  const [kind, name] = subject.split('/');
  const hasName = (object: KubeObject): boolean => nameOf(object) === name;
  if (kind === 'Machine') return machines.find(hasName);
  if (kind === 'MachineSet') return machineSets.find(hasName);
  return deployments.find(hasName);
}

function buildPoolView(
  { deployments }: PoolSnapshot,
  status: PoolStatus,
  decisions: readonly Decision[],
): PoolView {
  return {
    status,
    regarding: deployments[0],
    stored: () => ({
      isRunning: poolRecordOf(deployments)?.progress === undefined ? undefined : true,
      areFailuresKnown: !decisions.some(({ kind }) => kind === 'acknowledge' || kind === 'judge'),
    }),
  };
}

/**
 * Plans a pool whose policy was refused. Without a policy, not even a running update can be judged.
 * So the plan writes nothing, shows the pool as stopped, and fails the reconcile.
 */
function planWithoutPolicy(pool: CheckedSnapshot, now: Date, error: unknown): LoopPlan {
  const cause = redactMessage(error instanceof Error ? error.message : String(error));
  const help = 'correct what the policy function returns';
  const blocker = { code: 'POOL_INVALID', cause, help, detail: `${cause}; ${help}` } as const;

  return {
    ...nothingToDo(),
    view() {
      const status = statusOfPool(pool, {}, now);
      const stopped: PoolStatus = { ...status, state: 'stopped', blocker, needsPerson: blocker };
      return buildPoolView(pool.snapshot, stopped, []);
    },
    end: () => Promise.reject(error),
  };
}
