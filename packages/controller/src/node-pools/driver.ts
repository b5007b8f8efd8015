// The loop's driver for one pool that is known by the labels of its nodes and keeps its record in a
// Lease. It decides when the pool is planned again, and which objects a plan reads from the server.
import { type Node, resources } from '@gardener-inplace/api';
import { type KubeObject, systemClock } from '@gardener-inplace/kube-runtime';
import type { ConductorPlan } from '@gardener-inplace/rollout';
import {
  type LoopDriver,
  type Facts,
  nothingToDo,
  type Pass,
  type Plan,
  type PoolView,
  type Step,
} from '../loop/driver.js';
import { deletionWarnings, workOf } from '../loop/events.js';
import { find } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { namespaceWarnings } from '../loop/workloads.js';
import { createNodePoolReader, type NodePoolObjects, type NodePoolSource } from './reader.js';

export type NodePoolPlan = Pick<ConductorPlan, 'poolStatus' | 'reliesOn' | 'calls'>;

/** What a conductor and `runNodeRollout` do differently. */
export interface NodePoolKind<P extends NodePoolPlan, S> extends NodePoolSource {
  /**
   * Plans the pool. It is called up to three times in a pass: with cached objects, with live nodes,
   * and with the live pods of `reliesOn`.
   */
  plan(objects: NodePoolObjects, facts: PassFacts): Promise<Planned<P, S>>;
  /**
   * What the plan depends on beside the objects. It is read with every poll, and a change causes a
   * new plan.
   */
  settings?(): unknown;
  /**
   * While another replica is active, returns the steps to send instead of a plan. The list may be
   * empty. Undefined means that this replica plans.
   */
  standBy?(lease: NodePoolObjects['lease']): readonly Step[] | undefined;
}

export interface PassFacts extends Facts, Pick<Pass, 'replicas'> {
  /** No plan has been applied yet. */
  readonly isFirst: boolean;
  /** The pool was not observed for a while, after a start, an outage or a suspend. */
  readonly isAfterGap: boolean;
  /** The cached nodes outside the pool. */
  readonly otherNodes: () => readonly Node[];
}

/** A planner's plan, with the snapshot that it was made from and the steps that apply it. */
export interface Planned<P, S> extends Pick<PoolView, 'stored' | 'isReleasedByOthers'> {
  readonly plan: P;
  readonly snapshot: S;
  readonly steps: readonly Step[];
  /** In milliseconds since 1970, or Infinity. */
  readonly requeueAt: number;
}

interface Hooks<P, S> extends Required<Pick<LoopDriver, 'onStep' | 'onFailure'>> {
  readonly isFinal: (plan: P) => boolean;
  /** Nothing is stored, so no check or hook is called. */
  readonly isDryRun: boolean;
  /** Called before the first write, and again after a rejection. */
  readonly onStart: (plan: P) => Promise<void> | void;
  readonly onPlan: (plan: P, objects: NodePoolObjects) => void;
  readonly onApplied: (plan: P, snapshot: S) => void;
  /** Called after `onApplied` if the server has confirmed that the plan is final. */
  readonly onFinal: (plan: P) => void;
  /** Called in place of a plan while another replica is active. */
  readonly onStandBy: () => void;
  /** Called before `onFailure` once a read has kept failing. */
  readonly onInterrupted: (cause: string) => void;
}

/** What all plans of one pass share. */
interface PassInput {
  /** The objects from the caches, with the Lease from the server. */
  readonly cached: NodePoolObjects;
  readonly facts: PassFacts;
  /** Changes with the Lease, the ConfigMap `shoot-info` and the pool's settings. */
  readonly version: string;
  readonly signal: AbortSignal;
}

/** A plan that has been applied, and need not be made again while nothing changes. */
interface CurrentPlan<P> {
  readonly plan: P;
  /** The `version` of its pass. */
  readonly version: string;
  /** When it expires, in milliseconds since 1970. */
  readonly until: number;
}

/** Where the nodes of a plan came from. Only a plan with `live` nodes may be final. */
type NodeSource = 'cached' | 'live';

/** The Lease and the ConfigMap are not watched, so they are read at least this often. */
const leasePollMilliseconds = 10_000;
/** A plan is made at least this often, even if nothing has changed. */
const resyncMilliseconds = 30_000;
/**
 * After this long without an applied plan, the conductor may have missed a canary's death. The time
 * is measured by the wall clock, which also runs while a laptop sleeps.
 */
const gapMilliseconds = 45_000;

export function createNodePoolDriver<P extends NodePoolPlan, S>(
  loop: Loop,
  kind: NodePoolKind<P, S>,
  hooks: Hooks<P, S>,
): LoopDriver {
  const { target, clock } = loop;
  const { pool, lease } = kind;
  const { isFinal } = hooks;
  const reader = createNodePoolReader(loop, kind);
  let isStarted = false;
  let lastAppliedAt: number | undefined;
  let current: CurrentPlan<P> | undefined;
  let lastLease: KubeObject | undefined;
  loop.enqueue(pool);

  async function planPass(_: string, pass: Pass): Promise<Plan> {
    const polled = await reader.poll(pass.signal);
    lastLease = polled.lease;

    const standbySteps = kind.standBy?.(polled.lease);
    if (standbySteps !== undefined) {
      hooks.onStandBy();
      // The active replica reports the pool, so the alerts of this one resolve.
      return { ...nothingToDo(leasePollMilliseconds), view: 'gone', begin: () => standbySteps };
    }

    const leaseVersion = polled.lease?.metadata?.resourceVersion;
    const version = JSON.stringify([leaseVersion, polled.shootInfo, kind.settings?.()]);
    const isAfterGap = systemClock.now() - (lastAppliedAt ?? 0) >= gapMilliseconds;
    const mayHaveChanged = loop.takeChange(pool) || isAfterGap;
    if (current !== undefined && !mayHaveChanged && stillHolds(current, version)) {
      return nothingToDo(delayUntilNextPoll(current));
    }
    current = undefined;

    const cached = reader.cached(polled);
    // The time is taken before the pods are read, so that they prove a soak up to then even if the
    // process is suspended.
    const facts = {
      ...pass.facts(),
      replicas: pass.replicas,
      isFirst: lastAppliedAt === undefined,
      isAfterGap,
      otherNodes: reader.otherNodes,
    };
    const input = { cached, facts, version, signal: pass.signal };
    return isStarted ? planForWrites(input) : planForStart(input);
  }

  function stillHolds(applied: CurrentPlan<P>, version: string): boolean {
    const isUpToDate = applied.version === version && clock.now() < applied.until;
    return isUpToDate && !isFinal(applied.plan);
  }

  function delayUntilNextPoll({ until }: CurrentPlan<P>): number {
    return Math.min(leasePollMilliseconds, until - clock.now());
  }

  /** Shows the first plan to `onStart`, and writes nothing. The next pass follows at once. */
  async function planForStart({ cached, facts }: PassInput): Promise<Plan> {
    const { plan } = await kind.plan(cached, facts);
    await hooks.onStart(plan);
    isStarted = true;
    return { ...nothingToDo(0), work: workOf(plan.poolStatus) };
  }

  /** Plans with nodes from the server, unless the cached ones show that there is nothing to do. */
  async function planForWrites(input: PassInput): Promise<Plan> {
    const { cached, facts, signal } = input;
    if (!facts.isAfterGap) {
      const preview = await kind.plan(cached, facts);
      const isIdle = preview.steps.length === 0 && !isFinal(preview.plan);
      if (isIdle) return buildLoopPlan(input, preview, 'cached');
    }

    const objects = await reader.withLiveNodes(cached, signal);
    const planned = await kind.plan(objects, facts);
    return {
      ...buildLoopPlan(input, planned, 'live'),
      reliesOn: {
        nodes: planned.plan.reliesOn ?? [],
        async replan(live) {
          const { pods } = await live.pods(objects.pods);
          return buildLoopPlan(input, await kind.plan({ ...objects, pods }, facts), 'live');
        },
      },
    };
  }

  function buildLoopPlan(input: PassInput, planned: Planned<P, S>, source: NodeSource): Plan {
    const { plan, snapshot, steps, requeueAt, ...view } = planned;
    return {
      work: workOf(plan.poolStatus),
      view: () => ({
        ...view,
        status: plan.poolStatus,
        warnings: [
          ...deletionWarnings(kind.policy),
          ...namespaceWarnings(loop.caches, kind.policy),
        ],
        regarding: referToLease(input.cached.lease),
      }),
      calls: () => (hooks.isDryRun ? undefined : (plan.calls ?? [])),
      begin: () => {
        hooks.onPlan(plan, input.cached);
        return steps;
      },
      async end({ applied, isRefused }) {
        const lacksRequiredStep = steps.some((step) => step.isRequired && !applied.includes(step));
        if (lacksRequiredStep) return undefined;

        lastAppliedAt = systemClock.now();
        if (plan.poolStatus.state === 'done') reader.ignoreWorkloads();
        hooks.onApplied(plan, snapshot);
        if (isRefused) return undefined;

        const hasStoredRecord = applied.some(({ isRecord }) => isRecord);
        if (source === 'live' && isFinal(plan)) {
          const isConfirmed = hasStoredRecord || (await isLeaseUnchanged(input));
          if (isConfirmed) hooks.onFinal(plan);
        }

        // A refused eviction changes no object, but the next plan has to see it.
        if (applied.some(({ isRequired }) => !isRequired)) return 0;
        // A hook is called only once it is due in the stored record.
        if (hasStoredRecord && kind.policy.hooks?.length) return 0;

        const until = Math.min(clock.now() + choosePlanLifetime(input.facts), requeueAt);
        current = { plan, version: input.version, until };
        return delayUntilNextPoll(current);
      },
    };
  }

  /**
   * Reads the Lease again, because a plan that writes no record has no precondition. Another
   * conductor may have started a node, and lost it, between the reads of the Lease and the nodes.
   */
  async function isLeaseUnchanged({ cached, signal }: PassInput): Promise<boolean> {
    const liveLease = await find(target, resources.leases, lease, signal);
    return liveLease?.metadata?.resourceVersion === cached.lease?.metadata?.resourceVersion;
  }

  function referToLease(storedLease: KubeObject | undefined): KubeObject {
    const metadata = storedLease?.metadata ?? lease;
    return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata };
  }

  const onFailure: LoopDriver['onFailure'] = (error, source) => {
    if (source === 'reconcile') loop.enqueue(pool, leasePollMilliseconds);
    hooks.onFailure(error, source);
  };
  const interrupted: LoopDriver['interrupted'] = (_, { blocker }) => {
    hooks.onInterrupted(blocker.cause);
    return { regarding: referToLease(lastLease) };
  };
  return { ...reader, plan: planPass, interrupted, onStep: hooks.onStep, onFailure };
}

/**
 * Chooses for how long a plan holds if nothing changes. A status report frees the slot of a node
 * that was skipped as unwritable, but does not count as a change. So such a plan expires sooner.
 */
const choosePlanLifetime = ({ unwritable }: PassFacts): number =>
  Object.keys(unwritable).length > 0 ? leasePollMilliseconds : resyncMilliseconds;
