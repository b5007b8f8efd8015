// Connects InPlacePools to the reconcile loop. It collects a pool's objects from the caches, plans
// with `planInPlacePool`, and says which pools a changed node, pod or budget affects.
import { type InPlacePoolVerdict, judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import type { InPlacePool, Node, Pod } from '@gardener-inplace/api';
import { findCondition, nameOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode, selectsNode } from '@gardener-inplace/api/internal';
import type { Informer, KubeObject } from '@gardener-inplace/kube-runtime';
import { readServerVersion } from '@gardener-inplace/kube-runtime/internal';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { checkPolicy, type PoolStatus } from '@gardener-inplace/rollout';
import {
  type InPlacePoolSnapshot,
  planInPlacePool,
  planOrphanedNodes,
} from '@gardener-inplace/rollout/nodes';
import { nodesInRecord } from '@gardener-inplace/rollout/internal';
import { follow, isInUpdate, nodeNameOf, nodesInUpdate, valuesOf } from '../loop/cluster-caches.js';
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
import type { LiveRead } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { namespaceWarnings, workOf } from '../loop/pool-status.js';
import { collectPoolWorkloads } from '../loop/workloads.js';
import { interruptedStatus } from './interrupted-status.js';
import { StatusWriter } from './status-writer.js';

/** The planner's input as this driver builds it, with plain nodes and pods and with a review. */
interface CachedSnapshot extends InPlacePoolSnapshot {
  readonly review: InPlacePoolVerdict;
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
}

/** The work queue's key for the nodes of deleted pools. It is not a valid name of a pool. */
const orphanedNodesKey = 'nodes of deleted pools';
/** Many node events enqueue that key, so it waits this long to handle them together. */
const orphanedNodesDelayMilliseconds = 2000;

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
  const { target, caches, clock } = loop;
  const statusWriter = new StatusWriter(clock, poolCache);

  // Pools depend on each other through `after`, shared nodes and the control plane.
  follow(poolCache, loop.enqueue, {
    poolsOf: (pool) => [
      ...orderTurns(poolCache.list().map(nameOf), nameOf(pool)),
      orphanedNodesKey,
    ],
  });
  caches.nodes.onChange({ added: enqueueOrphanedNodes, updated: onNodeUpdated });

  async function plan(key: string, pass: Pass): Promise<LoopPlan> {
    if (key === orphanedNodesKey) return planOrphans(pass);

    // This request comes first, because the caches must not change between the reads below.
    const needsServerVersion = poolCache.get(key)?.spec.kubernetesVersion !== undefined;
    const serverVersion = needsServerVersion
      ? await readServerVersion(target, { signal: pass.signal })
      : undefined;

    const pool = poolCache.get(key);
    const pools = poolCache.list();
    const { now: _now, ...facts } = pass.facts();
    if (pool === undefined) {
      statusWriter.forget(key);
      return poolIsGone();
    }
    if (statusWriter.isCacheBehind()) return nothingToDo(lostEventRequeueMilliseconds);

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
    const review = judgeInPlacePool(pool, { pools, nodes, namespace, serverVersion });
    return buildPlan(
      { pool, pools, nodes, pods, budgets, volumes, resourceSlices, review, ...facts },
      pass,
    );
  }

  async function buildPlan(snapshot: CachedSnapshot, pass: Pass): Promise<LoopPlan> {
    const { pool, nodes, pods } = snapshot;
    const replicas = await pass.replicas({ record: pool.status?.record, pods });
    const poolPlan = planInPlacePool({ ...snapshot, replicas }, pass.facts().now);
    const { decisions, calls = [], requeueAfter } = poolPlan;
    const statusWrite = statusWriter.plan(pool, poolPlan.status);
    const steps = [...statusWrite.steps, ...decisions];

    async function replan(live: LiveRead): Promise<LoopPlan> {
      const [liveNodes, livePods] = await Promise.all([live.nodes(nodes), live.pods(pods)]);
      return buildPlan({ ...snapshot, nodes: liveNodes, pods: livePods.pods }, pass);
    }

    return {
      work: workOf(poolPlan.poolStatus),
      // A plan that writes nothing needs no live read of its nodes.
      reliesOn: { nodes: steps.length === 0 ? [] : poolPlan.reliesOn, replan },
      view: () => ({
        ...buildPoolView(pool, poolPlan.poolStatus),
        warnings: [...snapshot.review.warnings, ...warnOfUnmatchedNamespaces(pool)],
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
  function planOrphans({ facts }: Pass): LoopPlan {
    const { now, unwritable } = facts();
    const nodes = caches.nodes.list().filter((node) => !Object.hasOwn(unwritable, nameOf(node)));
    return {
      begin: () => planOrphanedNodes(nodes, poolCache.list(), now),
      end: ({ applied }) => (applied.length > 0 ? noDelay : undefined),
    };
  }

  function warnOfUnmatchedNamespaces({ spec }: InPlacePool): readonly string[] {
    const policy = checkPolicy(spec.policy ?? {});
    return policy.ok ? namespaceWarnings(caches, policy.value) : [];
  }

  function onNodeUpdated(node: CheckedObject<Node>, previous: CheckedObject<Node>): void {
    // The loop ignores changes of unrelated labels, but a pool may select nodes by any label.
    const previousPools = poolsOfNode(previous);
    const currentPools = poolsOfNode(node);
    if (previousPools.join() !== currentPools.join()) {
      for (const pool of [...previousPools, ...currentPools]) loop.enqueue(pool);
    }
    if (isInUpdate(previous)) enqueueOrphanedNodes();
  }

  function enqueueOrphanedNodes(): void {
    loop.enqueue(orphanedNodesKey, orphanedNodesDelayMilliseconds);
  }

  function incompletePools(): readonly string[] {
    return poolCache
      .list()
      .filter((pool) => !isComplete(pool))
      .map(nameOf);
  }

  function poolsOfNode(node: CheckedObject<Node>): readonly string[] {
    const ownPools = poolCache
      .list()
      .filter((pool) => isInPool(pool, node))
      .map(nameOf);
    // Every pool's plan reads the control plane nodes, and the nodes that are in an update.
    const affectsAllPools = isControlPlaneNode(node) || isInUpdate(node);
    return affectsAllPools ? [...ownPools, ...incompletePools()] : ownPools;
  }

  function poolsOfPod(pod: CheckedObject<Pod>): readonly string[] {
    const node = caches.nodes.get(nodeNameOf(pod));
    const incomplete = incompletePools();
    if (node === undefined || incomplete.length === 0) return [];
    return poolsOfNode(node).filter((name) => incomplete.includes(name));
  }

  return {
    plan,
    interrupted(key, interruption) {
      const pool = poolCache.get(key);
      if (pool === undefined) return undefined;

      const regarding = referenceTo(pool);
      if (statusWriter.isCacheBehind()) return { regarding, steps: [] };
      const { steps } = statusWriter.plan(pool, interruptedStatus(pool, interruption, clock.now()));
      return { regarding, steps };
    },
    poolsOfNode,
    poolsOfPod,
    poolsOfBudget: incompletePools,
  };
}

/**
 * Orders the pools that are planned after a change: the changed one, those that follow it, and then
 * the rest. No pool is planned while the cache lacks a written status, so each write ends a pass
 * through the pools. If each pass began at the first pool, a start would take quadratic time.
 */
export function orderTurns(pools: readonly string[], changed: string): readonly string[] {
  const following = pools.slice(pools.indexOf(changed) + 1);
  return [...new Set([changed, ...following, ...pools])];
}

function isComplete(pool: InPlacePool): boolean {
  return findCondition(pool, 'Complete')?.status === 'True';
}

/** Every event of a node or pod needs these names, so each version of a pool is parsed once. */
const recordedNodeNames = new WeakMap<InPlacePool, ReadonlySet<string>>();

/** Whether a pool selects a node, or still has the node in its record. */
function isInPool(pool: InPlacePool, node: Pick<Node, 'metadata'>): boolean {
  if (selectsNode(pool, node)) return true;

  const names = recordedNodeNames.get(pool) ?? nodesInRecord({ record: pool.status?.record });
  recordedNodeNames.set(pool, names);
  return names.has(nameOf(node));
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
