// The driver for one pool that is known by the labels of its nodes and keeps its record in a Lease.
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
   * Called up to three times in a pass: with cached objects, with live nodes, and with the live
   * pods of `reliesOn`.
   */
  plan(objects: NodePoolObjects, facts: PassFacts): Promise<Planned<P, S>>;
  /**
   * What the plan depends on beside the objects. It is read with every poll, and a change causes a
   * new plan.
   */
  settings?(): unknown;
  /**
   * Returns steps, if only an empty list, while another replica is in charge. They are sent instead
   * of a plan.
   */
  standBy?(lease: NodePoolObjects['lease']): readonly Step[] | undefined;
}

interface PassFacts extends Facts, Pick<Pass, 'replicas'> {
  /** No plan has been applied yet. */
  readonly isFirst: boolean;
  /** The pool was not observed for a while, after a start, an outage or a suspend. */
  readonly isAfterGap: boolean;
  /** The cached nodes outside the pool. */
  readonly otherNodes: () => readonly Node[];
}

interface Planned<P, S> extends Pick<PoolView, 'stored' | 'isReleasedByOthers'> {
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
  /** Called in place of a plan while another replica is in charge. */
  readonly onStandBy: () => void;
  /** Called before `onFailure` once a read has kept failing. */
  readonly onInterrupted: (cause: string) => void;
}

/** The Lease and the ConfigMap are not watched, so they are read at least this often. */
const leasePollMilliseconds = 10_000;
/** A plan is made at least this often, even if nothing has changed. */
const resyncMilliseconds = 30_000;
/**
 * Longer without a pass, the conductor may have missed a canary's death. The wall clock also runs
 * while a laptop sleeps.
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
  let lastApplied: number | undefined;
  /** The last plan, what it read from the server, and until when it holds if nothing changes. */
  let current: { readonly plan: P; readonly polled: string; readonly until: number } | undefined;
  const nextPoll = (until: number): number => Math.min(leasePollMilliseconds, until - clock.now());
  let lastLease: KubeObject | undefined;
  const leaseReference = (storedLease: KubeObject | undefined): KubeObject => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: storedLease?.metadata ?? lease,
  });
  loop.enqueue(pool);

  async function planPass(_: string, { signal, facts, replicas }: Pass): Promise<Plan> {
    const polled = await reader.poll(signal);
    lastLease = polled.lease;
    const instead = kind.standBy?.(polled.lease);
    if (instead !== undefined) {
      hooks.onStandBy();
      // The replica in charge reports the pool, so the alerts of this one resolve.
      return { ...nothingToDo(leasePollMilliseconds), view: 'gone', begin: () => instead };
    }
    const leaseVersion = polled.lease?.metadata?.resourceVersion;
    const version = JSON.stringify([leaseVersion, polled.shootInfo, kind.settings?.()]);
    const isAfterGap = systemClock.now() - (lastApplied ?? 0) >= gapMilliseconds;
    const same =
      loop.takeChange(pool) || isAfterGap || current?.polled !== version ? undefined : current;
    if (same !== undefined && clock.now() < same.until && !isFinal(same.plan)) {
      return nothingToDo(nextPoll(same.until));
    }
    current = undefined;
    const cached = reader.cached(polled);
    // The time is taken before the pods are read, so that they prove a soak up to then even if the
    // process is suspended.
    const given = {
      ...facts(),
      replicas,
      isFirst: lastApplied === undefined,
      isAfterGap,
      otherNodes: reader.otherNodes,
    };

    const buildPlan = (
      { plan, snapshot, steps, requeueAt, ...view }: Planned<P, S>,
      isLive: boolean,
    ): Plan => ({
      work: workOf(plan.poolStatus),
      view: () => ({
        ...view,
        status: plan.poolStatus,
        warnings: [
          ...deletionWarnings(kind.policy),
          ...namespaceWarnings(loop.caches, kind.policy),
        ],
        regarding: leaseReference(polled.lease),
      }),
      calls: () => (hooks.isDryRun ? undefined : (plan.calls ?? [])),
      begin: () => {
        hooks.onPlan(plan, cached);
        return steps;
      },
      async end({ applied, isRefused }) {
        if (steps.some((step) => step.isRequired && !applied.includes(step))) return undefined;
        lastApplied = systemClock.now();
        if (plan.poolStatus.state === 'done') reader.ignoreWorkloads();
        hooks.onApplied(plan, snapshot);
        if (isRefused) return undefined;
        const isStored = applied.some(({ isRecord }) => isRecord);
        if (isLive && isFinal(plan) && (isStored || (await isLeaseUnchanged()))) {
          hooks.onFinal(plan);
        }
        // A refused eviction changes no object, but the next plan has to see it. A hook is called
        // only once it is due in the stored record.
        if (
          applied.some(({ isRequired }) => !isRequired) ||
          (isStored && kind.policy.hooks?.length)
        ) {
          return 0;
        }
        // A status report frees the slot of a skipped node, but does not count as a change.
        const lifetime =
          Object.keys(given.unwritable).length > 0 ? leasePollMilliseconds : resyncMilliseconds;
        current = { plan, polled: version, until: Math.min(clock.now() + lifetime, requeueAt) };
        return nextPoll(current.until);
      },
    });
    /**
     * A plan that writes no record has no precondition. Another conductor may have started a node,
     * and lost it, between the two reads.
     */
    const isLeaseUnchanged = async (): Promise<boolean> =>
      (await find(target, resources.leases, lease, signal))?.metadata?.resourceVersion ===
      leaseVersion;

    if (!isStarted) {
      const { plan } = await kind.plan(cached, given);
      await hooks.onStart(plan);
      isStarted = true;
      return { ...nothingToDo(0), work: workOf(plan.poolStatus) };
    }
    const preview = isAfterGap ? undefined : await kind.plan(cached, given);
    if (preview?.steps.length === 0 && !isFinal(preview.plan)) return buildPlan(preview, false);
    const objects = await reader.withLiveNodes(cached, signal);
    const listed = await kind.plan(objects, given);
    return {
      ...buildPlan(listed, true),
      reliesOn: {
        nodes: listed.plan.reliesOn ?? [],
        replan: async (live) =>
          buildPlan(
            await kind.plan({ ...objects, pods: (await live.pods(objects.pods)).pods }, given),
            true,
          ),
      },
    };
  }

  const onFailure: LoopDriver['onFailure'] = (error, source) => {
    if (source === 'reconcile') loop.enqueue(pool, leasePollMilliseconds);
    hooks.onFailure(error, source);
  };
  const interrupted: LoopDriver['interrupted'] = (_, { blocker }) => {
    hooks.onInterrupted(blocker.cause);
    return { regarding: leaseReference(lastLease) };
  };
  return { ...reader, plan: planPass, interrupted, onStep: hooks.onStep, onFailure };
}
