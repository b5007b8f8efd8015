// Connects InPlacePools to the reconcile loop. It collects a pool's objects from the caches, plans
// with `planInPlacePool`, and adds the write of the pool's status.
import { type InPlacePoolVerdict, judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import type { Informer, KubeObject } from '@gardener-inplace/kube-runtime';
import { readServerVersion } from '@gardener-inplace/kube-runtime/internal';
import { checkPolicy, type PoolStatus } from '@gardener-inplace/rollout';
import {
  type InPlacePoolSnapshot,
  planInPlacePool,
  planOrphanedNodes,
} from '@gardener-inplace/rollout/nodes';
import { type ClusterCaches, nodesInUpdate, valuesOf } from '../loop/cluster-caches.js';
import {
  type LoopDriver,
  type LoopPlan,
  lostEventRequeueMilliseconds,
  noDelay,
  nothingToDo,
  type Pass,
  poolIsGone,
  type PoolView,
} from '../loop/driver.js';
import type { Interruption } from '../loop/failing-reads.js';
import type { LiveRead } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { namespaceWarnings, workOf } from '../loop/pool-status.js';
import { collectPoolWorkloads } from '../loop/workloads.js';
import {
  followPools,
  incompletePools,
  isInPool,
  orphanedNodesKey,
  poolsOfNode,
  poolsOfPod,
} from './enqueue.js';
import { interruptedStatus } from './interrupted-status.js';
import { StatusWriter } from './status-writer.js';

/** The planner's input as this driver builds it, with plain nodes and pods and with a review. */
interface CachedSnapshot extends InPlacePoolSnapshot {
  readonly review: InPlacePoolVerdict;
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

/**
 * Creates the loop's driver for the InPlacePools of a cluster.
 *
 * @param namespace the only namespace whose Secrets the pools may name.
 */
export function createInPlacePoolDriver(
  loop: Loop,
  poolCache: Informer<InPlacePool>,
  namespace: string,
): LoopDriver {
  const planner = new InPlacePoolPlanner(loop, poolCache, namespace);
  followPools(loop, poolCache);

  return {
    plan: (key, pass) => planner.plan(key, pass),
    interrupted: (key, interruption) => planner.planInterruption(key, interruption),
    poolsOfNode: (node) => poolsOfNode(poolCache, node),
    poolsOfPod: (pod) => poolsOfPod(poolCache, loop.caches, pod),
    poolsOfBudget: () => incompletePools(poolCache),
  };
}

class InPlacePoolPlanner {
  private readonly statusWriter: StatusWriter;

  constructor(
    private readonly loop: Loop,
    private readonly poolCache: Informer<InPlacePool>,
    private readonly namespace: string,
  ) {
    this.statusWriter = new StatusWriter(loop.clock, poolCache);
  }

  async plan(key: string, pass: Pass): Promise<LoopPlan> {
    if (key === orphanedNodesKey) return this.planOrphans(pass);
    const { loop, poolCache, namespace, statusWriter } = this;

    // This request comes first, because the caches must not change between the reads below.
    const needsServerVersion = poolCache.get(key)?.spec.kubernetesVersion !== undefined;
    const serverVersion = needsServerVersion
      ? await readServerVersion(loop.target, { signal: pass.signal })
      : undefined;

    const pool = poolCache.get(key);
    const pools = poolCache.list();
    const { now: _now, ...facts } = pass.facts();
    if (pool === undefined) {
      statusWriter.forget(key);
      return poolIsGone();
    }
    if (statusWriter.isCacheBehind()) return nothingToDo(lostEventRequeueMilliseconds);

    const objects = collectObjects(loop.caches, pool);
    const review = judgeInPlacePool(pool, {
      pools,
      nodes: objects.nodes,
      namespace,
      serverVersion,
    });
    return this.buildPlan({ pool, pools, ...objects, review, ...facts }, pass);
  }

  /** Plans the write that says in a pool's status why it cannot be planned. */
  planInterruption(key: string, interruption: Interruption): ReturnType<LoopDriver['interrupted']> {
    const pool = this.poolCache.get(key);
    if (pool === undefined) return undefined;

    const regarding = referenceTo(pool);
    if (this.statusWriter.isCacheBehind()) return { regarding, steps: [] };
    const status = interruptedStatus(pool, interruption, this.loop.clock.now());
    return { regarding, steps: this.statusWriter.plan(pool, status).steps };
  }

  private async buildPlan(snapshot: CachedSnapshot, pass: Pass): Promise<LoopPlan> {
    const { pool, nodes, pods } = snapshot;
    const replicas = await pass.replicas({ record: pool.status?.record, pods });
    const poolPlan = planInPlacePool({ ...snapshot, replicas }, pass.facts().now);
    const { decisions, calls = [], requeueAfter } = poolPlan;
    const statusWrite = this.statusWriter.plan(pool, poolPlan.status);
    const steps = [...statusWrite.steps, ...decisions];

    const replan = async (live: LiveRead): Promise<LoopPlan> => {
      const [liveNodes, livePods] = await Promise.all([live.nodes(nodes), live.pods(pods)]);
      return this.buildPlan({ ...snapshot, nodes: liveNodes, pods: livePods.pods }, pass);
    };

    return {
      work: workOf(poolPlan.poolStatus),
      // A plan that writes nothing needs no live read of its nodes.
      reliesOn: { nodes: steps.length === 0 ? [] : poolPlan.reliesOn, replan },
      view: () => ({
        ...buildPoolView(pool, poolPlan.poolStatus),
        warnings: [
          ...snapshot.review.warnings,
          ...warnOfUnmatchedNamespaces(this.loop.caches, pool),
        ],
      }),
      calls: () => calls,
      begin: () => steps,
      end({ applied }) {
        // The pool is planned again at once after any decision, because that may have been an
        // eviction. A refused eviction causes no watch event, but the planner has to see it.
        const hasAppliedDecision = applied.some((step) => !statusWrite.steps.includes(step));
        if (hasAppliedDecision) return noDelay;
        return Math.min(statusWrite.dueInMilliseconds, requeueAfter ?? Infinity);
      },
    };
  }

  /** Plans the nodes whose pool was deleted. */
  private planOrphans(pass: Pass): LoopPlan {
    const { now, unwritable } = pass.facts();
    const nodes = this.loop.caches.nodes
      .list()
      .filter((node) => !Object.hasOwn(unwritable, nameOf(node)));
    return {
      begin: () => planOrphanedNodes(nodes, this.poolCache.list(), now),
      end: ({ applied }) => (applied.length > 0 ? noDelay : undefined),
    };
  }
}

/** Collects all nodes, and the workloads of those nodes that the pool's plan depends on. */
function collectObjects(
  caches: ClusterCaches,
  pool: InPlacePool,
): Pick<CachedSnapshot, 'nodes' | 'pods' | 'budgets' | 'volumes' | 'resourceSlices'> {
  const nodes = valuesOf(caches.nodes.list());
  const relevantNodes = [
    ...nodes.filter((node) => isInPool(pool, node) || isControlPlaneNode(node)),
    ...nodesInUpdate(caches),
  ];
  const { pods, budgets, volumes, resourceSlices } = collectPoolWorkloads(
    caches,
    new Set(relevantNodes.map(nameOf)),
    { record: pool.status?.record },
  );
  return { nodes, pods, budgets, volumes, resourceSlices };
}

function warnOfUnmatchedNamespaces(
  caches: ClusterCaches,
  { spec }: InPlacePool,
): readonly string[] {
  const policy = checkPolicy(spec.policy ?? {});
  return policy.ok ? namespaceWarnings(caches, policy.value) : [];
}

function buildPoolView(pool: InPlacePool, status: PoolStatus): PoolView {
  const complete = findCondition(pool, 'Complete');
  const blocked = findCondition(pool, 'Blocked');
  return {
    status,
    regarding: referenceTo(pool),
    stored: () => ({
      isRunning: complete?.status === 'False',
      stopReason: blocked?.status === 'True' ? blocked.reason : undefined,
      areFailuresKnown: pool.status?.failedNodes === status.counts.failed,
    }),
  };
}

/** The part of a pool that an Event needs in order to refer to it. */
function referenceTo({ metadata = {} }: InPlacePool): KubeObject {
  return { apiVersion: 'inplace.gardener.cloud/v1alpha1', kind: 'InPlacePool', metadata };
}
