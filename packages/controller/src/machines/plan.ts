// Plans a Gardener pool with `planPool`, and turns the decisions into the loop's steps.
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
import { type CheckedSnapshot, dueCalls, readSnapshot } from '@gardener-inplace/rollout/machines';
import { poolRecordOf, statusOfPool } from '@gardener-inplace/rollout/internal';
import type { ClusterCaches } from '../loop/cluster-caches.js';
import {
  type LoopPlan,
  noDelay,
  nothingToDo,
  type Pass,
  type PoolView,
  type Step,
} from '../loop/driver.js';
import type { LiveRead } from '../loop/live-nodes.js';
import { deletionWarnings, namespaceWarnings } from '../loop/pool-status.js';
import { orphanedSetsKey } from './caches.js';
import type { Turn } from './control-plane-turn.js';
import type { StatusPace } from './status-pace.js';

/** What stays the same when a pool is planned again within one reconcile. */
interface PlanContext {
  readonly key: string;
  readonly pass: Pass;
  readonly policy: PoolPolicy;
  readonly caches: ClusterCaches;
  readonly turn: Turn;
  readonly statusPace: StatusPace;
  /** The milliseconds until the pool's unmanaged deployments are reported again, if it has any. */
  readonly nextReportDelay: number | undefined;
  readonly onDecision: ((pool: string, decision: Decision) => void) | undefined;
  /** Called if the reconcile has written nothing, and the pool waits for nothing. */
  readonly onIdle: () => void;
}

/** How soon a pool is planned again after it has let another pool claim a control plane node. */
const turnRetryMilliseconds = 200;

export async function buildPlan(pool: CheckedSnapshot, context: PlanContext): Promise<LoopPlan> {
  const { key, pass, policy, turn } = context;
  const { now } = pass.facts();
  const { snapshot } = pool;

  // Adding the replicas takes another `readSnapshot`, which would forget that a deployment is
  // unreadable. So a pool with such a deployment gets none.
  const needsReplicas = policy.waitForPods === true && !pool.isUnclear;
  const replicas = needsReplicas ? await pass.replicas(pool) : {};
  const hasReplicas = Object.keys(replicas).length > 0;
  const poolWithReplicas = hasReplicas ? readSnapshot({ ...snapshot, replicas }) : pool;

  const decisions = pool.isUnclear ? [] : planPool(poolWithReplicas, policy, now);
  const { due, nextDueInMilliseconds } = context.statusPace.selectDue(decisions);

  const view = (): PoolView => ({
    ...buildPoolView(snapshot, statusOfPool(poolWithReplicas, policy, now), decisions),
    warnings: [...deletionWarnings(policy), ...namespaceWarnings(context.caches, policy)],
  });

  return {
    work: { nodes: snapshot.nodes.map(nameOf), isRunning: isRolloutRunning(snapshot, decisions) },
    reliesOn: {
      nodes: decisions.flatMap(({ reliesOn = [] }) => reliesOn),
      replan: async (live) => buildPlan(await refreshSnapshot(snapshot, live), context),
    },
    view: key === orphanedSetsKey ? undefined : view,
    begin: () =>
      takeTurnIfNeeded(due, snapshot, turn).map((each) => buildStep(each, snapshot, context)),
    calls() {
      if (turn.isDenied || pool.isUnclear) return undefined;
      // The planner's target is a hash. Without it, a call gets the one from `describeTarget`.
      const calls = dueCalls(poolWithReplicas, policy, now);
      return calls.map((call) => ({ ...call, target: undefined }));
    },
    end({ applied, isRefused }) {
      turn.end();
      if (turn.isDenied) return turnRetryMilliseconds;
      if (applied.length > 0 || isRefused) return noDelay;

      // Nothing was written, so the pool waits for its next deadline or a delayed status update.
      const plannerDelay = requeueAfter(pool, now.toISOString()) ?? Infinity;
      const delay = Math.min(nextDueInMilliseconds, plannerDelay);
      if (delay < Infinity) return Math.min(delay, context.nextReportDelay ?? Infinity);

      context.onIdle();
      return context.nextReportDelay;
    },
  };
}

/**
 * Plans a pool whose policy was refused. Without a policy, not even a running update can be judged.
 * So the plan writes nothing, shows the pool as stopped, and fails the reconcile.
 */
export function planWithoutPolicy(pool: CheckedSnapshot, now: Date, error: unknown): LoopPlan {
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

/**
 * Returns the decisions that may be applied. Only one pool at a time may claim a control plane
 * node, so such claims are left out if the turn is denied.
 */
function takeTurnIfNeeded(
  decisions: readonly Decision[],
  { nodes }: PoolSnapshot,
  turn: Turn,
): readonly Decision[] {
  const claims = decisions.filter((decision) => claimsControlPlane(decision, nodes));
  if (claims.length === 0 || turn.take()) return decisions;
  return decisions.filter((decision) => !claims.includes(decision));
}

function buildStep(decision: Decision, snapshot: PoolSnapshot, context: PlanContext): Step {
  return {
    ...decision,
    isRecord: mayWriteRecord(decision),
    regarding: () => findSubject(decision, snapshot),
    onApplied() {
      context.statusPace.onApplied(decision);
      context.onDecision?.(context.key, decision);
    },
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
