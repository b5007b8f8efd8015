import type { InPlacePool, Node } from '@gardener-inplace/api';
import { findCondition, isControlPlaneNode, nameOf, selectsNode } from '@gardener-inplace/api/helpers';
import { type EventRecorder, type Informer, readReplicas, readServerVersion } from '@gardener-inplace/kube-runtime';
import {
  awaitedWorkloads,
  type CheckedObject,
  type Decision,
  evictedWorkloads,
  type InPlacePoolSnapshot,
  planInPlacePool,
  planOrphanedNodes,
} from '@gardener-inplace/state-machine';
import { reviewInPlacePool } from '@gardener-inplace/validation';
import type { Answers } from '../calls/runner.js';
import { follow, isTaken, nodeNameOf, takenNodes, valuesOf } from '../loop/cluster-caches.js';
import { type Driver, nothingToDo, type Plan } from '../loop/driver.js';
import { recordEvents } from '../loop/events.js';
import type { Loop } from '../loop/loop.js';
import { workloadsAround } from '../loop/workloads.js';
import { createStatusWriter } from './status.js';

interface Options {
  readonly namespace: string;
  readonly recorder?: EventRecorder | undefined;
}

/** Key in the work queue of the nodes whose pool was deleted. No pool can have it. */
const orphansKey = 'nodes of deleted pools';
/** Every change of a node asks for that pass, so it waits for more. */
const orphansMilliseconds = 2000;
/** A fallback in case the awaited watch event is lost. */
const behindMilliseconds = 1000;

const isComplete = (pool: InPlacePool): boolean => findCondition(pool, 'Complete')?.status === 'True';

/** Drives the InPlacePools of a cluster, with `planInPlacePool`. */
export function createInPlacePoolDriver(loop: Loop, cache: Informer<InPlacePool>, { namespace, recorder }: Options): Driver {
  const { target, caches, clock } = loop;
  const status = createStatusWriter(loop, cache, recorder);
  const rolling = (): readonly string[] => cache.list().flatMap((pool) => (isComplete(pool) ? [] : nameOf(pool)));
  // Pools depend on each other through `after`, shared nodes and the control plane.
  follow(cache, loop.enqueue, { poolsOf: (pool) => [nameOf(pool), ...cache.list().map(nameOf), orphansKey] });

  const stepOf = (decision: Decision, nodes: readonly Node[], onApplied?: () => void) => ({
    ...decision,
    onApplied() {
      if (recorder !== undefined) recordEvents(recorder, decision, { deployments: [], machineSets: [], machines: [], nodes });
      onApplied?.();
    },
  });

  function planOrphans(): Plan {
    const decisions = planOrphanedNodes(caches.nodes.list(), cache.list(), new Date(clock.now()));
    const nodes = valuesOf(caches.nodes.list());
    return { begin: () => decisions.map((each) => stepOf(each, nodes)), end: () => (decisions.length > 0 ? 0 : undefined) };
  }

  async function plan(key: string, signal: AbortSignal): Promise<Plan> {
    if (key === orphansKey) return planOrphans();
    // Read first: the caches must not change between the following lines.
    const serverVersion = cache.get(key)?.spec.kubernetesVersion === undefined ? undefined : await readServerVersion(target, { signal });
    const [pool, pools, now, answers] = [cache.get(key), cache.list(), new Date(clock.now()), loop.calls.answers(key)];
    if (pool === undefined) {
      status.forget(key);
      loop.calls.follow(key, [], answers);
      return nothingToDo();
    }
    if (status.isBehind()) return nothingToDo(behindMilliseconds);
    const nodes = valuesOf(caches.nodes.list());
    const around = [...nodes.filter((node) => selectsNode(pool, node) || isControlPlaneNode(node)), ...takenNodes(caches)];
    const evicted = pool.spec.policy?.['waitForPods'] === true ? evictedWorkloads({ record: pool.status?.record }) : undefined;
    const { pods, budgets, volumes } = workloadsAround(caches, new Set(around.map(nameOf)), evicted);
    const review = reviewInPlacePool(pool, { pools, nodes, namespace, serverVersion });
    const snapshot = { pool, pools, nodes, pods, budgets, volumes, review, answers, evictions: loop.evictions.answers(now) };
    return planOf(snapshot, { now, answers, signal });
  }

  async function planOf(
    snapshot: InPlacePoolSnapshot & { readonly nodes: readonly Node[]; readonly pods: ReturnType<typeof workloadsAround>['pods'] },
    pass: { readonly now: Date; readonly answers: Answers; readonly signal: AbortSignal },
  ): Promise<Plan> {
    const { pool, nodes, pods } = snapshot;
    const replicas = await readReplicas(target, awaitedWorkloads({ record: pool.status?.record, pods }), { signal: pass.signal });
    const found = planInPlacePool({ ...snapshot, replicas }, pass.now);
    const { decisions, calls = [], requeueAfter } = found;
    const write = status.plan(pool, found);
    return {
      reliesOn: {
        // A plan that changes nothing trusts nothing.
        nodes: decisions.length === 0 && write.steps.length === 0 ? [] : found.reliesOn,
        async replan(live) {
          const [liveNodes, livePods] = await Promise.all([live.nodes(nodes), live.pods(pods)]);
          return planOf({ ...snapshot, nodes: liveNodes, pods: livePods.pods }, pass);
        },
      },
      begin: () => [...write.steps, ...decisions.map((each) => stepOf(each, nodes, () => status.decided(pool, each)))],
      end() {
        if (write.isStored()) loop.calls.follow(nameOf(pool), calls, pass.answers);
        // A refused eviction changes no object, but the next plan has to see it.
        return decisions.length > 0 ? 0 : Math.min(write.delay ?? Infinity, requeueAfter ?? Infinity);
      },
    };
  }

  const poolsOfNode = (node: CheckedObject<Node>): readonly string[] => [
    ...cache.list().flatMap((pool) => (selectsNode(pool, node) ? nameOf(pool) : [])),
    ...(isControlPlaneNode(node) || isTaken(node) ? rolling() : []),
  ];
  caches.nodes.onChange({
    added: () => loop.enqueue(orphansKey, orphansMilliseconds),
    updated(node, before) {
      // The loop does not look at labels, but any of them may decide the pool.
      const [from, to] = [poolsOfNode(before), poolsOfNode(node)];
      if (from.join() !== to.join()) for (const pool of [...from, ...to]) loop.enqueue(pool);
      if (isTaken(before)) loop.enqueue(orphansKey, orphansMilliseconds);
    },
  });
  return {
    plan,
    poolsOfNode,
    poolsOfPod(pod) {
      const node = caches.nodes.get(nodeNameOf(pod));
      const names = rolling();
      return node === undefined || names.length === 0 ? [] : poolsOfNode(node).filter((name) => names.includes(name));
    },
    poolsOfBudget: rolling,
  };
}
