// The loop's driver for one pool that is known by the labels of its nodes and keeps its record in a
// Lease. In each pass it polls the Lease, calls the planner if anything may have changed, and hands
// the steps to the loop. Afterwards it decides whether the run ends, and when the next pass is due.
//
// A `PoolPlan` is what the planner returns, and what the caller's callbacks get. A `LoopPlan` wraps
// it for the loop.
import { resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import {
  type LoopDriver,
  type LoopPlan,
  noDelay,
  nothingToDo,
  type Outcome,
  type Pass,
  type PoolView,
  type Step,
} from '../loop/driver.js';
import { getIfExists } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { deletionWarnings, namespaceWarnings, workOf } from '../loop/pool-status.js';
import { ChangeFilter } from './change-filter.js';
import { createPassSchedule, pollMilliseconds } from './pass-schedule.js';
import type { NodePoolKind, NodePoolPlan, PassFacts, PlannerResult } from './pool-kind.js';
import { type NodePoolObjects, NodePoolReader } from './reader.js';

interface DriverOptions<PoolPlan, Snapshot> extends Required<
  Pick<LoopDriver, 'onStep' | 'onFailure'>
> {
  /** Whether the caller wants the run to end with this plan. It may be asked more than once. */
  readonly isFinal: (plan: PoolPlan) => boolean;
  /** A dry run stores no record, so the policy's checks and hooks are not called. */
  readonly isDryRun: boolean;
  /** Called before the first write. If it rejects, the next pass calls it again. */
  readonly onStart: (plan: PoolPlan) => Promise<void> | void;
  /** Called before the steps of a plan are applied. */
  readonly onPlan: (plan: PoolPlan, objects: NodePoolObjects) => void;
  /** Called when all required steps of a plan have been applied. */
  readonly onApplied: (plan: PoolPlan, snapshot: Snapshot) => void;
  /** Called after `onApplied` if the plan is final and was made from current objects. */
  readonly onFinal: (plan: PoolPlan) => void;
  /** Called in place of a plan while another replica is active. */
  readonly onStandBy: () => void;
  /** Called before `onFailure` once a read has kept failing. */
  readonly onInterrupted: (cause: string) => void;
}

/** What all calls of the planner in one pass share. */
interface PassInput {
  /** The objects from the caches, with the Lease from the server. */
  readonly cached: NodePoolObjects;
  readonly facts: PassFacts;
  /** Changes with the Lease, the ConfigMap `shoot-info` and the pool's settings. */
  readonly polledVersion: string;
  readonly signal: AbortSignal;
}

/** One call of the planner, with its input and its result. */
interface Planning<PoolPlan, Snapshot> {
  readonly input: PassInput;
  readonly result: PlannerResult<PoolPlan, Snapshot>;
  /** A cache may be stale, so only a plan from `live` nodes can end the run. */
  readonly nodeSource: 'cached' | 'live';
}

/** Creates the driver. The caller has to enqueue the pool for its first pass. */
export function createNodePoolDriver<PoolPlan extends NodePoolPlan, Snapshot>(
  loop: Loop,
  kind: NodePoolKind<PoolPlan, Snapshot>,
  options: DriverOptions<PoolPlan, Snapshot>,
): LoopDriver {
  const { isFinal } = options;
  const changes = new ChangeFilter(kind.labels);
  const reader = new NodePoolReader(loop, kind, changes);
  const schedule = createPassSchedule<PoolPlan>(loop.clock);
  let isStarted = false;
  let lastLease: KubeObject | undefined;

  async function beginPass(pass: Pass): Promise<LoopPlan> {
    const polled = await reader.poll(pass.signal);
    lastLease = polled.lease;

    const standbySteps = kind.standBy?.(polled.lease);
    if (standbySteps !== undefined) {
      options.onStandBy();
      // The active replica reports the pool. `gone` removes this replica's metrics, so that their
      // alerts resolve.
      return { ...nothingToDo(pollMilliseconds), view: 'gone', begin: () => standbySteps };
    }

    const leaseVersion = polled.lease?.metadata?.resourceVersion;
    const polledVersion = JSON.stringify([leaseVersion, polled.shootInfo, kind.settings?.()]);
    const isAfterGap = schedule.isAfterGap();
    const mayHaveChanged = loop.takeChange(kind.pool) || isAfterGap;

    // A kept plan saves a call of the planner, unless the caller now wants to end with it.
    const kept = mayHaveChanged ? undefined : schedule.keptPlan(polledVersion);
    if (kept !== undefined && !isFinal(kept.plan)) {
      return nothingToDo(schedule.delayUntilNextPass(kept));
    }
    schedule.forget();

    const cached = reader.withCachedObjects(polled);
    // `pass.facts()` takes the time, and must do so before the live pods are read. Otherwise a
    // suspend in between would count as time in which those pods were healthy, and shorten a soak.
    const facts = {
      ...pass.facts(),
      replicas: pass.replicas,
      isFirst: schedule.isFirst(),
      isAfterGap,
      otherNodes: () => reader.otherNodes(),
    };
    const input = { cached, facts, polledVersion, signal: pass.signal };
    return isStarted ? planForWrites(input) : planForStart(input);
  }

  /** Shows the first plan to `onStart`, and writes nothing. */
  async function planForStart({ cached, facts }: PassInput): Promise<LoopPlan> {
    const { plan } = await kind.plan(cached, facts);
    await options.onStart(plan);
    isStarted = true;
    return { ...nothingToDo(noDelay), work: workOf(plan.poolStatus) };
  }

  /** Plans with nodes from the server, unless the cached ones show that there is nothing to do. */
  async function planForWrites(input: PassInput): Promise<LoopPlan> {
    const { cached, facts, signal } = input;

    // After a gap the caches may be stale, so they cannot show that there is nothing to do.
    if (!facts.isAfterGap) {
      const preview = await kind.plan(cached, facts);
      const isIdle = preview.steps.length === 0 && !isFinal(preview.plan);
      if (isIdle) return buildLoopPlan({ input, result: preview, nodeSource: 'cached' });
    }

    const objects = await reader.withLiveNodes(cached, signal);
    const result = await kind.plan(objects, facts);
    return {
      ...buildLoopPlan({ input, result, nodeSource: 'live' }),
      reliesOn: {
        nodes: result.plan.reliesOn ?? [],
        async replan(live) {
          const { pods } = await live.pods(objects.pods);
          const resultWithLivePods = await kind.plan({ ...objects, pods }, facts);
          return buildLoopPlan({ input, result: resultWithLivePods, nodeSource: 'live' });
        },
      },
    };
  }

  function buildLoopPlan(planning: Planning<PoolPlan, Snapshot>): LoopPlan {
    const { plan, steps } = planning.result;
    return {
      work: workOf(plan.poolStatus),
      view: () => buildView(planning),
      calls: () => (options.isDryRun ? undefined : (plan.calls ?? [])),
      begin: () => {
        options.onPlan(plan, planning.input.cached);
        return steps;
      },
      end: (outcome) => endPass(planning, outcome),
    };
  }

  function buildView({ input, result }: Planning<PoolPlan, Snapshot>): PoolView {
    return {
      ...result.reporting,
      status: result.plan.poolStatus,
      warnings: [...deletionWarnings(kind.policy), ...namespaceWarnings(loop.caches, kind.policy)],
      regarding: referToLease(input.cached.lease),
    };
  }

  /**
   * Reports an applied plan, and ends the run if the plan is final. Returns the milliseconds until
   * the next pass. If a step was refused or skipped, it may return undefined, which leaves the
   * retry to the loop.
   */
  async function endPass(
    planning: Planning<PoolPlan, Snapshot>,
    outcome: Outcome,
  ): Promise<number | undefined> {
    const { plan, snapshot, steps } = planning.result;
    const { applied, isRefused } = outcome;

    const lacksRequiredStep = steps.some((step) => step.isRequired && !applied.includes(step));
    if (lacksRequiredStep) return undefined;

    schedule.noteApplied();
    if (plan.poolStatus.state === 'done') changes.followOnlyMembers();
    options.onApplied(plan, snapshot);
    if (isRefused) return undefined;

    if (planning.nodeSource === 'live' && isFinal(plan)) {
      // The write of a record proves that the Lease was current, because it has a precondition.
      const wasLeaseCurrent = storesRecord(applied) || (await isLeaseUnchanged(planning.input));
      if (wasLeaseCurrent) options.onFinal(plan);
    }
    return scheduleNextPass(planning, applied);
  }

  /**
   * Reads the Lease again and compares it with the one that the plan was made from. Between the
   * reads of the Lease and of the nodes, another conductor may have selected a node that has then
   * disappeared. Only the Lease would show that the rollout is not over.
   */
  async function isLeaseUnchanged({ cached, signal }: PassInput): Promise<boolean> {
    const liveLease = await getIfExists(loop.target, resources.leases, kind.lease, signal);
    return liveLease?.metadata?.resourceVersion === cached.lease?.metadata?.resourceVersion;
  }

  /** Returns the milliseconds until the next pass, and keeps the plan if none is due at once. */
  function scheduleNextPass(
    { input, result }: Planning<PoolPlan, Snapshot>,
    applied: readonly Step[],
  ): number {
    // Evictions are among the steps that are not required. One that a budget refuses causes no
    // watch event, but the planner has to see the response.
    const mayHaveEvicted = applied.some(({ isRequired }) => !isRequired);
    if (mayHaveEvicted) return noDelay;

    // The planner asks for a policy's hook only after it has read in the Lease that the hook is
    // due. The Lease is not watched, so the hook would otherwise wait for the next poll.
    const hasHooks = (kind.policy.hooks?.length ?? 0) > 0;
    if (hasHooks && storesRecord(applied)) return noDelay;

    return schedule.keep(result.plan, {
      polledVersion: input.polledVersion,
      unwritable: input.facts.unwritable,
      requeueAt: result.requeueAt,
    });
  }

  /** Refers to the Lease in an Event. If the Lease does not exist yet, only its name is known. */
  function referToLease(storedLease: KubeObject | undefined): KubeObject {
    const metadata = storedLease?.metadata ?? kind.lease;
    return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata };
  }

  return {
    poolsOfNode: (node) => (changes.matchesNode(node) ? [kind.pool] : []),
    poolsOfPod: (pod) => (changes.matchesPod(pod) ? [kind.pool] : []),
    poolsOfBudget: (budget) => (changes.matchesBudget(budget) ? [kind.pool] : []),
    plan: (_pool, pass) => beginPass(pass),
    interrupted(_pool, { blocker }) {
      options.onInterrupted(blocker.cause);
      return { regarding: referToLease(lastLease) };
    },
    onStep: options.onStep,
    onFailure(error, source) {
      // The polls must go on, however long the loop backs off after a failed pass.
      if (source === 'reconcile') loop.enqueue(kind.pool, pollMilliseconds);
      options.onFailure(error, source);
    },
  };
}

const storesRecord = (steps: readonly Step[]): boolean => steps.some(({ isRecord }) => isRecord);
