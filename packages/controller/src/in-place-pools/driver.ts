import { type InPlacePoolVerdict, judgeInPlacePool } from '@gardener-inplace/admission-handlers';
import type { InPlacePool, Node } from '@gardener-inplace/api';
import {
  findCondition,
  isControlPlaneNode,
  nameOf,
  selectsNode,
} from '@gardener-inplace/api/helpers';
import { type Informer, readServerVersion } from '@gardener-inplace/kube-runtime';
import type { CheckedObject } from '@gardener-inplace/node-state';
import { checkPolicy, type PoolStatus } from '@gardener-inplace/rollout';
import {
  type InPlacePoolSnapshot,
  planInPlacePool,
  planOrphanedNodes,
} from '@gardener-inplace/rollout/nodes';
import { nodesInRecord } from '@gardener-inplace/rollout/reading';
import { follow, isTaken, nodeNameOf, takenNodes, valuesOf } from '../loop/cluster-caches.js';
import {
  type LoopDriver,
  nothingToDo,
  type Pass,
  type Plan,
  poolIsGone,
  type PoolView,
} from '../loop/driver.js';
import { workOf } from '../loop/events.js';
import type { Loop } from '../loop/loop.js';
import { namespaceWarnings, workloadsAround } from '../loop/workloads.js';
import { createStatusWriter, interruptedStatus } from './status.js';

/** Key in the work queue of the nodes whose pool was deleted. No pool can have it. */
const orphansKey = 'nodes of deleted pools';
/** Every change of a node asks for that pass, so it waits for more. */
const orphansMilliseconds = 2000;
/** A fallback in case the awaited watch event is lost. */
const lostEventRequeueMilliseconds = 1000;

const isComplete = (pool: InPlacePool): boolean =>
  findCondition(pool, 'Complete')?.status === 'True';

/** Every event of a node or pod asks, so each version of a pool is parsed once. */
const recorded = new WeakMap<InPlacePool, ReadonlySet<string>>();

function concerns(pool: InPlacePool, node: Pick<Node, 'metadata'>): boolean {
  if (selectsNode(pool, node)) return true;
  const names = recorded.get(pool) ?? nodesInRecord({ record: pool.status?.record });
  recorded.set(pool, names);
  return names.has(nameOf(node));
}

const referenceTo = ({ metadata = {} }: InPlacePool) => ({
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata,
});

function buildInPlacePoolView(pool: InPlacePool, status: PoolStatus): PoolView {
  const complete = findCondition(pool, 'Complete');
  const blocked = findCondition(pool, 'Blocked');
  return {
    status,
    regarding: referenceTo(pool),
    stored: () => ({
      isRunning: complete?.status === 'False',
      cause: blocked?.status === 'True' ? blocked.reason : undefined,
      areFailuresKnown: pool.status?.failedNodes === status.counts.failed,
    }),
  };
}

/** Drives the InPlacePools of a cluster, with `planInPlacePool`. */
export function createInPlacePoolDriver(
  loop: Loop,
  cache: Informer<InPlacePool>,
  namespace: string,
): LoopDriver {
  const { target, caches, clock } = loop;
  const status = createStatusWriter(clock, cache);
  const rolling = (): readonly string[] =>
    cache.list().flatMap((pool) => (isComplete(pool) ? [] : nameOf(pool)));
  // Pools depend on each other through `after`, shared nodes and the control plane.
  follow(cache, loop.enqueue, {
    poolsOf: (pool) => [nameOf(pool), ...cache.list().map(nameOf), orphansKey],
  });

  function unmatchedNamespaces({ spec }: InPlacePool): readonly string[] {
    const policy = checkPolicy(spec.policy ?? {});
    return policy.ok ? namespaceWarnings(caches, policy.value) : [];
  }

  function planOrphans({ facts }: Pass): Plan {
    const { now, unwritable } = facts();
    const nodes = caches.nodes.list().filter((node) => !Object.hasOwn(unwritable, nameOf(node)));
    return {
      begin: () => planOrphanedNodes(nodes, cache.list(), now),
      end: ({ applied }) => (applied.length > 0 ? 0 : undefined),
    };
  }

  async function plan(key: string, pass: Pass): Promise<Plan> {
    const { signal } = pass;
    if (key === orphansKey) return planOrphans(pass);
    // Read first: the caches must not change between the following lines.
    const serverVersion =
      cache.get(key)?.spec.kubernetesVersion === undefined
        ? undefined
        : await readServerVersion(target, { signal });
    const pool = cache.get(key);
    const pools = cache.list();
    const { now: _, ...facts } = pass.facts();
    if (pool === undefined) {
      status.forget(key);
      return poolIsGone();
    }
    if (status.isBehind()) return nothingToDo(lostEventRequeueMilliseconds);
    const nodes = valuesOf(caches.nodes.list());
    const around = [
      ...nodes.filter((node) => concerns(pool, node) || isControlPlaneNode(node)),
      ...takenNodes(caches),
    ];
    const stored = { record: pool.status?.record };
    const { pods, budgets, volumes, resourceSlices } = workloadsAround(
      caches,
      new Set(around.map(nameOf)),
      stored,
    );
    const review = judgeInPlacePool(pool, { pools, nodes, namespace, serverVersion });
    return buildPlan(
      { pool, pools, nodes, pods, budgets, volumes, resourceSlices, review, ...facts },
      pass,
    );
  }

  async function buildPlan(
    snapshot: InPlacePoolSnapshot & {
      readonly review: InPlacePoolVerdict;
      readonly nodes: readonly Node[];
      readonly pods: ReturnType<typeof workloadsAround>['pods'];
    },
    pass: Pass,
  ): Promise<Plan> {
    const { pool, nodes, pods } = snapshot;
    const replicas = await pass.replicas({ record: pool.status?.record, pods });
    const poolPlan = planInPlacePool({ ...snapshot, replicas }, pass.facts().now);
    const { decisions, calls = [], requeueAfter } = poolPlan;
    const write = status.plan(pool, poolPlan.status);
    return {
      work: workOf(poolPlan.poolStatus),
      reliesOn: {
        // A plan that changes nothing trusts nothing.
        nodes: decisions.length === 0 && write.steps.length === 0 ? [] : poolPlan.reliesOn,
        async replan(live) {
          const [liveNodes, livePods] = await Promise.all([live.nodes(nodes), live.pods(pods)]);
          return buildPlan({ ...snapshot, nodes: liveNodes, pods: livePods.pods }, pass);
        },
      },
      view: () => ({
        ...buildInPlacePoolView(pool, poolPlan.poolStatus),
        warnings: [...snapshot.review.warnings, ...unmatchedNamespaces(pool)],
      }),
      calls: () => calls,
      begin: () => [...write.steps, ...decisions],
      // A refused eviction changes no object, but the next plan has to see it.
      end: ({ applied }) =>
        applied.some((step) => !write.steps.includes(step))
          ? 0
          : Math.min(write.delay, requeueAfter ?? Infinity),
    };
  }

  const poolsOfNode = (node: CheckedObject<Node>): readonly string[] => [
    ...cache.list().flatMap((pool) => (concerns(pool, node) ? nameOf(pool) : [])),
    ...(isControlPlaneNode(node) || isTaken(node) ? rolling() : []),
  ];
  caches.nodes.onChange({
    added: () => loop.enqueue(orphansKey, orphansMilliseconds),
    updated(node, before) {
      // The loop does not look at labels, but any of them may decide the pool.
      const from = poolsOfNode(before);
      const to = poolsOfNode(node);
      if (from.join() !== to.join()) for (const pool of [...from, ...to]) loop.enqueue(pool);
      if (isTaken(before)) loop.enqueue(orphansKey, orphansMilliseconds);
    },
  });
  return {
    plan,
    interrupted(key, why) {
      const pool = cache.get(key);
      if (pool === undefined) return undefined;
      const steps = status.isBehind()
        ? []
        : status.plan(pool, interruptedStatus(pool, why, clock.now())).steps;
      return { regarding: referenceTo(pool), steps };
    },
    poolsOfNode,
    poolsOfPod(pod) {
      const node = caches.nodes.get(nodeNameOf(pod));
      const names = rolling();
      return node === undefined || names.length === 0
        ? []
        : poolsOfNode(node).filter((name) => names.includes(name));
    },
    poolsOfBudget: rolling,
  };
}
