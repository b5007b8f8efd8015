import { resources } from '@gardener-inplace/api';
import { systemClock } from '@gardener-inplace/kube-runtime';
import type { Decision, Write } from '@gardener-inplace/state-machine';
import type { Answers } from '../calls/runner.js';
import { type Driver, nothingToDo, type Plan, type Step } from '../loop/driver.js';
import { find } from '../loop/live-nodes.js';
import type { Loop } from '../loop/loop.js';
import type { Refusal } from '../loop/perform.js';
import { createFaultyNodes } from './faulty-nodes.js';
import type { NodePoolPlan, NodePoolPlanner, Planned } from './planner.js';
import { createNodePoolReader, type NodePoolObjects } from './reader.js';

interface Hooks<P extends NodePoolPlan, S> {
  readonly isFinal: (plan: P) => boolean;
  /** Nothing is stored, so no check or hook is called. */
  readonly isDryRun: boolean;
  /** Called before the first write, and again after a rejection. */
  readonly onStart: (planned: Planned<P, S>) => Promise<void> | void;
  readonly onPlan: (planned: Planned<P, S>) => void;
  readonly onWrite: (write: P['writes'][number], planned: Planned<P, S>) => void;
  readonly onDecision: (decision: Decision, planned: Planned<P, S>) => void;
  readonly onRefused: (decision: Decision, refusal: Refusal) => void;
  /** Called once when the writes to a node keep being refused. */
  readonly onStuck: (node: string, cause: string, planned: Planned<P, S>) => void;
  readonly onApplied: (planned: Planned<P, S>) => void;
  /** Called after `onApplied` if the server has confirmed that the plan is final. */
  readonly onFinal: (plan: P) => void;
  readonly onFailure: NonNullable<Driver['onFailure']>;
}

interface Pass {
  /** Stands for all that the pass has polled. */
  readonly version: string;
  readonly answers: Answers | undefined;
  readonly signal: AbortSignal;
}

/** The Lease and the ConfigMap are not watched, so they are read at least this often. */
const pollMilliseconds = 10_000;
/** A plan is made at least this often, even if nothing has changed. */
const resyncMilliseconds = 30_000;
/** Longer without a pass, the conductor may have missed a canary's death. The wall clock also runs while a laptop sleeps. */
const gapMilliseconds = 45_000;

export const isRecordWrite = ({ resource }: Write): boolean => resource.plural === resources.leases.plural;

/** Drives one pool that is known by the labels of its nodes and keeps its record in a Lease. */
export function createNodePoolDriver<P extends NodePoolPlan, S>(loop: Loop, planner: NodePoolPlanner<P, S>, options: Hooks<P, S>): Driver {
  const { target, clock } = loop;
  const { pool, lease } = planner;
  const { isFinal } = options;
  const reader = createNodePoolReader(loop, planner);
  const faulty = createFaultyNodes(clock);
  let isStarted = false;
  let lastApplied: number | undefined;
  /** The last plan, what it read from the server, and until when it holds if nothing changes. */
  let current: { readonly plan: P; readonly polled: string; readonly until: number } | undefined;
  const nextPoll = (until: number): number => Math.min(pollMilliseconds, until - clock.now());
  loop.enqueue(pool);

  async function plan(_: string, signal: AbortSignal): Promise<Plan> {
    const polled = await reader.poll(signal);
    const version = JSON.stringify([polled.lease?.metadata?.resourceVersion, polled.shootInfo, planner.settings?.()]);
    const isAfterGap = systemClock.now() - (lastApplied ?? 0) >= gapMilliseconds;
    const same = loop.takeChange(pool) || isAfterGap || current?.polled !== version ? undefined : current;
    if (same !== undefined && clock.now() < same.until && !isFinal(same.plan)) return nothingToDo(nextPoll(same.until));
    current = undefined;
    const cached = reader.cached(polled);
    // Taken before the pods are read, so that they prove a soak up to this time even if the process is suspended.
    const now = new Date(clock.now());
    const facts = {
      now,
      isFirst: lastApplied === undefined,
      isAfterGap,
      skipped: faulty.skipped(),
      otherNodes: reader.otherNodes,
      evictions: loop.evictions.answers(now),
      answers: options.isDryRun ? undefined : loop.calls.answers(pool),
    };
    const decide = async (objects: NodePoolObjects): Promise<Planned<P, S>> => ({
      objects,
      ...(await planner.plan(objects, { ...facts, signal })),
    });
    if (!isStarted) {
      await options.onStart(await decide(cached));
      isStarted = true;
      return nothingToDo(0);
    }
    const preview = isAfterGap ? undefined : await decide(cached);
    const pass = { version, answers: facts.answers, signal };
    if (preview !== undefined && isIdle(preview.plan) && !isFinal(preview.plan)) return planOf(preview, false, pass);
    const listed = await decide(await reader.withLiveNodes(cached, signal));
    return {
      ...planOf(listed, true, pass),
      reliesOn: {
        nodes: listed.plan.reliesOn ?? [],
        replan: async (live) => planOf(await decide({ ...listed.objects, pods: (await live.pods(listed.objects.pods)).pods }), true, pass),
      },
    };
  }

  function planOf(planned: Planned<P, S>, isLive: boolean, { version, answers, signal }: Pass): Plan {
    const { state, requeueAt, writes, decisions = [] } = planned.plan;
    let written = 0;
    const requiredStep = (write: P['writes'][number]): Step => {
      const decision = { kind: planner.kindOf(write), subject: `${write.resource.kind}/${write.object.name}`, why: write.verb };
      const onApplied = (): void => {
        written += 1;
        options.onWrite(write, planned);
      };
      const step = stepOf({ ...decision, writes: [write] }, planned, onApplied);
      const onRefused = (refusal: Refusal): void => (planner.doesWithout?.(write, refusal) ? undefined : step.onRefused?.(refusal));
      return { ...step, onRefused, isRequired: true };
    };
    return {
      begin() {
        options.onPlan(planned);
        return [...writes.map(requiredStep), ...decisions.map((each) => stepOf(each, planned, () => options.onDecision(each, planned)))];
      },
      async end(refusals) {
        if (written < writes.length) return undefined;
        lastApplied = systemClock.now();
        if (state === 'done') reader.ignoreWorkloads();
        if (answers !== undefined) loop.calls.follow(pool, planned.plan.calls ?? [], answers);
        options.onApplied(planned);
        if (refusals.length > 0) return undefined;
        if (isLive && isFinal(planned.plan) && (await isOnCurrentLease(planned, signal))) options.onFinal(planned.plan);
        // A refused eviction changes no object, but the next plan has to see it.
        if (decisions.length > 0) return 0;
        // A hook is called only once the stored record says that it is due.
        if (planner.policy.hooks?.length && writes.some(isRecordWrite)) return 0;
        // A status report frees the slot of a skipped node, but does not count as a change.
        const lifetime = faulty.skipped().size > 0 ? pollMilliseconds : resyncMilliseconds;
        const until = Math.min(clock.now() + lifetime, requeueAt === undefined ? Infinity : Date.parse(requeueAt));
        current = { plan: planned.plan, polled: version, until };
        return nextPoll(until);
      },
    };
  }

  function stepOf(decision: Decision, planned: Planned<P, S>, onApplied: () => void): Step {
    const node = decision.writes.find(({ resource }) => resource.plural === resources.nodes.plural)?.object.name;
    return {
      ...decision,
      onApplied() {
        if (node !== undefined) faulty.written(node);
        onApplied();
      },
      onRefused(refusal) {
        const cause = node && faulty.refused(node, refusal);
        if (node && cause) options.onStuck(node, cause, planned);
        options.onRefused(decision, refusal);
      },
    };
  }

  /** A plan that writes no record has no precondition. Another conductor may have started a node, and lost it, between the two reads. */
  const isOnCurrentLease = async ({ objects, plan: { writes } }: Planned<P, S>, signal: AbortSignal): Promise<boolean> =>
    writes.some(isRecordWrite) ||
    (await find(target, resources.leases, lease, signal))?.metadata?.resourceVersion === objects.lease?.metadata?.resourceVersion;

  const onFailure: Driver['onFailure'] = (error, source) => {
    reader.onWatchFailure();
    if (source === 'reconcile') loop.enqueue(pool, pollMilliseconds);
    options.onFailure(error, source);
  };
  return { ...reader, plan, onFailure };
}

const isIdle = ({ writes, decisions = [] }: NodePoolPlan): boolean => writes.length + decisions.length === 0;
