import { marks, resources } from '@gardener-inplace/api';
import { type KubeObject, readReplicas, systemClock } from '@gardener-inplace/kube-runtime';
import {
  awaitedWorkloads,
  conductorLease,
  type ConductorPlan,
  type ConductorSnapshot,
  type ConductorWrite,
  type DecisionKind,
  type PoolPolicy,
  readConductorRecord,
  runningPolicyWrites,
} from '@gardener-inplace/state-machine';
import { type Driver, nothingToDo, type Plan, type Step } from '../loop/driver.js';
import { createFaultyNodes } from '../loop/faulty-nodes.js';
import { find } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import { createNodePoolReader, type NodePoolObjects, type Polled } from '../loop/node-pool.js';
import type { Refusal } from '../loop/perform.js';
import { planWithout } from './skip-nodes.js';

/** A plan with the objects that it was made from. */
export interface Planned {
  readonly plan: ConductorPlan;
  readonly snapshot: Omit<ConductorSnapshot, keyof NodePoolObjects> & NodePoolObjects;
}

interface ManualOptions {
  readonly pool: string;
  readonly policy: PoolPolicy;
  readonly isFinal: (plan: ConductorPlan) => boolean;
  /** Called before the first write, and again after a rejection. */
  readonly onStart: (planned: Planned) => Promise<void> | void;
  readonly onPlan: (planned: Planned) => void;
  readonly onWrite: (write: ConductorWrite, planned: Planned) => void;
  readonly onRefused: (write: ConductorWrite, refusal: Refusal) => void;
  readonly onApplied: (planned: Planned) => void;
  /** Called after `onApplied` if the server has confirmed that the plan is final. */
  readonly onFinal: (plan: ConductorPlan) => void;
  readonly onFailure: NonNullable<Driver['onFailure']>;
}

/** The Lease and the ConfigMap are not watched, so they are read at least this often. */
const pollMilliseconds = 10_000;
/** A plan is made at least this often, even if nothing has changed. */
const resyncMilliseconds = 30_000;
/** Longer without a pass, the conductor may have missed a canary's death. The wall clock also runs while a laptop sleeps. */
const gapMilliseconds = 45_000;

const kinds: Readonly<Record<ConductorWrite['purpose'], DecisionKind>> = {
  record: 'record',
  select: 'select',
  'remove-stray-selection': 'repair',
  autoscaler: 'configure',
};

/** Drives one manual pool with `planConductor`. It only selects nodes; machine-controller-manager drains and updates them. */
export function createManualDriver(loop: Loop, options: ManualOptions): Driver {
  const { target, clock } = loop;
  const { pool, policy, isFinal } = options;
  const lease = conductorLease(pool);
  const reader = createNodePoolReader(loop, { pool, policy, lease, labels: { [marks.pool]: pool }, evictedWorkloads });
  const faulty = createFaultyNodes(clock);
  let isStarted = false;
  let lastApplied: number | undefined;
  /** The last plan, what it read from the server, and until when it holds if nothing changes. */
  let current: { readonly plan: ConductorPlan; readonly polled: string; readonly until: number } | undefined;
  const nextPoll = (until: number): number => Math.min(pollMilliseconds, until - clock.now());
  loop.enqueue(pool);

  async function plan(_: string, signal: AbortSignal): Promise<Plan> {
    const polled = await reader.poll(signal);
    const isAfterGap = systemClock.now() - (lastApplied ?? 0) >= gapMilliseconds;
    const same = loop.takeChange(pool) || isAfterGap || current?.polled !== versionOf(polled) ? undefined : current;
    if (same !== undefined && clock.now() < same.until && !isFinal(same.plan)) return nothingToDo(nextPoll(same.until));
    current = undefined;
    const cached = reader.cached(polled);
    // Taken before the pods are read, so that they prove a soak up to this time even if the process is suspended.
    const now = new Date(clock.now());
    const decide = async (objects: NodePoolObjects): Promise<Planned> => {
      const snapshot = { ...objects, pool, isAfterGap, replicas: await readReplicas(target, awaitedWorkloads(objects), { signal }) };
      return { snapshot, plan: planWithout(faulty.skipped(), snapshot, policy, now) };
    };
    if (!isStarted) {
      await options.onStart(await decide(cached));
      isStarted = true;
      return nothingToDo(0);
    }
    const preview = isAfterGap ? undefined : await decide(cached);
    if (preview?.plan.writes.length === 0 && !isFinal(preview.plan)) return planOf(preview, false, signal);
    const listed = await decide(await reader.withLiveNodes(cached, signal));
    return {
      ...planOf(listed, true, signal),
      reliesOn: {
        nodes: listed.plan.reliesOn ?? [],
        replan: async (live) =>
          planOf(await decide({ ...listed.snapshot, pods: (await live.pods(listed.snapshot.pods)).pods }), true, signal),
      },
    };
  }

  const planOf = (planned: Planned, isLive: boolean, signal: AbortSignal): Plan => ({
    isSequence: true,
    begin() {
      const { snapshot, plan: next } = planned;
      options.onPlan(planned);
      const forPolicy = lastApplied === undefined ? runningPolicyWrites(snapshot, next, policy) : [];
      return [...forPolicy, ...next.writes].map((write) => stepOf(write, planned));
    },
    async end(refusals) {
      if (refusals.length > 0) return undefined;
      const { state, requeueAt } = planned.plan;
      lastApplied = systemClock.now();
      if (state === 'done') reader.ignoreWorkloads();
      options.onApplied(planned);
      if (isLive && isFinal(planned.plan) && (await isOnCurrentLease(planned, signal))) options.onFinal(planned.plan);
      const until = Math.min(clock.now() + resyncMilliseconds, requeueAt === undefined ? Infinity : Date.parse(requeueAt));
      current = { plan: planned.plan, polled: versionOf(planned.snapshot), until };
      return nextPoll(until);
    },
  });

  const stepOf = (write: ConductorWrite, planned: Planned): Step => ({
    kind: kinds[write.purpose],
    subject: `${write.resource.kind}/${write.object.name}`,
    why: write.purpose,
    writes: [write],
    onApplied() {
      if (write.purpose !== 'record') faulty.written(write.object.name);
      options.onWrite(write, planned);
    },
    onRefused(refusal) {
      if (write.purpose !== 'record') faulty.refused(write.object.name, refusal);
      options.onRefused(write, refusal);
    },
  });

  /** A plan that writes no record has no precondition. Another conductor may have started a node, and lost it, between the two reads. */
  const isOnCurrentLease = async ({ snapshot, plan: { writes } }: Planned, signal: AbortSignal): Promise<boolean> =>
    writes.some(({ purpose }) => purpose === 'record') ||
    (await find(target, resources.leases, lease, signal))?.metadata?.resourceVersion === snapshot.lease?.metadata?.resourceVersion;

  const onFailure: Driver['onFailure'] = (error, source) => {
    reader.onWatchFailure();
    if (source === 'reconcile') loop.enqueue(pool, pollMilliseconds);
    options.onFailure(error, source);
  };
  return { ...reader, plan, onFailure };
}

const versionOf = ({ lease, shootInfo }: Polled): string => JSON.stringify([lease?.metadata?.resourceVersion, shootInfo]);

/** If the progress is damaged, the planner discards it too. */
function evictedWorkloads(lease: KubeObject | undefined): readonly string[] {
  const stored = readConductorRecord(lease);
  try {
    const { workloads } = JSON.parse((stored.ok && stored.value?.progress) || '{}') as { readonly workloads?: readonly [string, number][] };
    return workloads?.map(([uid]) => uid) ?? [];
  } catch {
    return [];
  }
}
