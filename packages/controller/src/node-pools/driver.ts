// The loop's driver for one pool that is known by the labels of its nodes and keeps its record in a
// Lease. In each pass it polls the Lease, calls the planner if anything may have changed, and hands
// the steps to the loop. Afterwards it decides whether the run ends, and when the next pass is due.
// A `PoolPlan` is what the planner returns and callbacks get. A `LoopPlan` wraps it for the loop.
import { resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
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
import { PassSchedule, pollMilliseconds } from './pass-schedule.js';
import type { NodePoolKind, NodePoolPlan, PassFacts, PlannerResult } from './pool-kind.js';
import { type NodePoolObjects, NodePoolReader } from './reader.js';

export interface DriverOptions<PoolPlan, Snapshot> extends Required<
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
  const changes = new ChangeFilter(kind.labels);
  const passes = new Passes(loop, kind, changes, options);
  return {
    poolsOfNode: (node) => (changes.matchesNode(node) ? [kind.pool] : []),
    poolsOfPod: (pod) => (changes.matchesPod(pod) ? [kind.pool] : []),
    poolsOfBudget: (budget) => (changes.matchesBudget(budget) ? [kind.pool] : []),
    plan: (_pool, pass) => passes.begin(pass),
    interrupted: (_pool, { blocker }) => passes.interrupt(blocker.cause),
    onStep: options.onStep,
    onFailure(error, source) {
      // The polls must go on, however long the loop backs off after a failed pass.
      if (source === 'reconcile') loop.enqueue(kind.pool, pollMilliseconds);
      options.onFailure(error, source);
    },
  };
}

/** Takes the pool through its passes. The loop applies the steps between `begin` and `end`. */
class Passes<PoolPlan extends NodePoolPlan, Snapshot> {
  private readonly reader: NodePoolReader;
  private readonly schedule: PassSchedule<PoolPlan>;
  /** Whether `onStart` has resolved, so that plans may write. */
  private isStarted = false;
  /** The Lease of the last poll that has succeeded. */
  private lastLease: KubeObject | undefined;

  constructor(
    private readonly loop: Loop,
    private readonly kind: NodePoolKind<PoolPlan, Snapshot>,
    private readonly changes: ChangeFilter,
    private readonly options: DriverOptions<PoolPlan, Snapshot>,
  ) {
    this.reader = new NodePoolReader(loop, kind, changes);
    this.schedule = new PassSchedule(loop.clock);
  }

  async begin(pass: Pass): Promise<LoopPlan> {
    const { kind, schedule } = this;
    const polled = await this.reader.poll(pass.signal);
    this.lastLease = polled.lease;

    const standbySteps = kind.standBy?.(polled.lease);
    if (standbySteps !== undefined) return this.standBy(standbySteps);

    const leaseVersion = polled.lease?.metadata?.resourceVersion;
    const polledVersion = JSON.stringify([leaseVersion, polled.shootInfo, kind.settings?.()]);
    const isAfterGap = schedule.isAfterGap();
    const mayHaveChanged = this.loop.takeChange(kind.pool) || isAfterGap;

    // A kept plan saves a call of the planner, unless the caller now wants to end with it.
    const kept = mayHaveChanged ? undefined : schedule.keptPlan(polledVersion);
    if (kept !== undefined && !this.options.isFinal(kept.plan)) {
      return nothingToDo(schedule.delayUntilNextPass(kept));
    }
    schedule.dropKeptPlan();

    const cached = this.reader.withCachedObjects(polled);
    // `pass.facts()` takes the time, and must do so before the live pods are read. Otherwise a
    // suspend in between would count as time in which those pods were healthy, and shorten a soak.
    const facts = {
      ...pass.facts(),
      replicas: pass.replicas,
      isFirst: !schedule.hasAppliedPlan(),
      isAfterGap,
      otherNodes: () => this.reader.otherNodes(),
    };
    const input = { cached, facts, polledVersion, signal: pass.signal };
    return this.isStarted ? this.planForWrites(input) : this.planForStart(input);
  }

  interrupt(cause: string): { readonly regarding: KubeObject } {
    this.options.onInterrupted(cause);
    return { regarding: this.referToLease(this.lastLease) };
  }

  private standBy(steps: readonly Step[]): LoopPlan {
    this.options.onStandBy();
    // The active replica reports the pool. `gone` removes this replica's metrics, so that their
    // alerts resolve.
    return { ...nothingToDo(pollMilliseconds), view: 'gone', begin: () => steps };
  }

  /** Shows the first plan to `onStart`, and writes nothing. */
  private async planForStart({ cached, facts }: PassInput): Promise<LoopPlan> {
    const { plan } = await this.kind.plan(cached, facts);
    await this.options.onStart(plan);
    this.isStarted = true;
    return { ...nothingToDo(noDelay), work: workOf(plan.poolStatus) };
  }

  /** Plans with nodes from the server, unless the cached ones show that there is nothing to do. */
  private async planForWrites(input: PassInput): Promise<LoopPlan> {
    const { cached, facts, signal } = input;

    // After a gap the caches may be stale, so they cannot show that there is nothing to do.
    if (!facts.isAfterGap) {
      const preview = await this.kind.plan(cached, facts);
      const isIdle = preview.steps.length === 0 && !this.options.isFinal(preview.plan);
      if (isIdle) return this.buildLoopPlan({ input, result: preview, nodeSource: 'cached' });
    }

    const objects = await this.reader.withLiveNodes(cached, signal);
    const result = await this.kind.plan(objects, facts);
    return {
      ...this.buildLoopPlan({ input, result, nodeSource: 'live' }),
      reliesOn: {
        nodes: result.plan.reliesOn ?? [],
        replan: async (live) => {
          const { pods } = await live.pods(objects.pods);
          const resultWithLivePods = await this.kind.plan({ ...objects, pods }, facts);
          return this.buildLoopPlan({ input, result: resultWithLivePods, nodeSource: 'live' });
        },
      },
    };
  }

  private buildLoopPlan(planning: Planning<PoolPlan, Snapshot>): LoopPlan {
    const { plan, steps } = planning.result;
    return {
      work: workOf(plan.poolStatus),
      view: () => this.buildView(planning),
      calls: () => (this.options.isDryRun ? undefined : (plan.calls ?? [])),
      begin: () => {
        this.options.onPlan(plan, planning.input.cached);
        return steps;
      },
      end: (outcome) => this.end(planning, outcome),
    };
  }

  private buildView({ input, result }: Planning<PoolPlan, Snapshot>): PoolView {
    const { policy } = this.kind;
    return {
      ...result.reporting,
      status: result.plan.poolStatus,
      warnings: [...deletionWarnings(policy), ...namespaceWarnings(this.loop.caches, policy)],
      regarding: this.referToLease(input.cached.lease),
    };
  }

  /**
   * Reports an applied plan, and ends the run if the plan is final. Returns the milliseconds until
   * the next pass. If a step was refused or skipped, it may return undefined, which leaves the
   * retry to the loop.
   */
  private async end(
    planning: Planning<PoolPlan, Snapshot>,
    { applied, isRefused }: Outcome,
  ): Promise<number | undefined> {
    const { input, result, nodeSource } = planning;
    const { plan, snapshot, steps } = result;

    const lacksRequiredStep = steps.some((step) => step.isRequired && !applied.includes(step));
    if (lacksRequiredStep) return undefined;

    this.schedule.noteApplied();
    if (plan.poolStatus.state === 'done') this.changes.clearDependencies();
    this.options.onApplied(plan, snapshot);
    if (isRefused) return undefined;

    if (nodeSource === 'live' && this.options.isFinal(plan)) {
      // The write of a record proves that the Lease was current, because it has a precondition.
      const wasLeaseCurrent = storesRecord(applied) || (await this.isLeaseUnchanged(input));
      if (wasLeaseCurrent) this.options.onFinal(plan);
    }

    if (mustPlanAgainAtOnce(applied, this.kind.policy)) return noDelay;
    return this.schedule.keep(plan, {
      polledVersion: input.polledVersion,
      unwritable: input.facts.unwritable,
      requeueAt: result.requeueAt,
    });
  }

  /**
   * Reads the Lease again and compares it with the one that the plan was made from. Between the
   * reads of the Lease and of the nodes, another conductor may have selected a node that has then
   * disappeared. Only the Lease would show that the rollout is not over.
   */
  private async isLeaseUnchanged({ cached, signal }: PassInput): Promise<boolean> {
    const lease = await getIfExists(this.loop.target, resources.leases, this.kind.lease, signal);
    return lease?.metadata?.resourceVersion === cached.lease?.metadata?.resourceVersion;
  }

  /** Refers to the Lease in an Event. If the Lease does not exist yet, only its name is known. */
  private referToLease(storedLease: KubeObject | undefined): KubeObject {
    const metadata = storedLease?.metadata ?? this.kind.lease;
    return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata };
  }
}

/** Whether the applied steps have a result that the planner needs, and that no watch reports. */
export function mustPlanAgainAtOnce(applied: readonly Step[], policy: PoolPolicy): boolean {
  // Evictions are among the steps that are not required. One that a budget refuses causes no watch
  // event, but the planner has to see the response.
  const mayHaveEvicted = applied.some(({ isRequired }) => !isRequired);
  if (mayHaveEvicted) return true;

  // The planner asks for a policy's hook only after it has read in the Lease that the hook is due.
  // The Lease is not watched, so the hook would otherwise wait for the next poll.
  const hasHooks = (policy.hooks?.length ?? 0) > 0;
  return hasHooks && storesRecord(applied);
}

const storesRecord = (steps: readonly Step[]): boolean => steps.some(({ isRecord }) => isRecord);
