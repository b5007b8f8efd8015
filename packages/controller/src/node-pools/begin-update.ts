// Sends the requests that come before a call of `update`. The rollout package decides each step;
// its `replicas/update-start.ts` lists them.
import { randomInt } from 'node:crypto';
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { listAll } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { decodeNode } from '@gardener-inplace/node-state';
import { orderView } from '@gardener-inplace/node-state/agent';
import { podsToDrain } from '@gardener-inplace/rollout/drain';
import {
  buildDrainAgainPatch,
  decideAfterFailedStep,
  decideAttempt,
  decideStartStep,
  forgetConflictingOrder,
  type LastStartStep,
  noteUnusedAttempt,
  type UpdateOrder,
  type UpdateStart,
} from '@gardener-inplace/rollout/internal';
import { describeErrorForNode } from './error-text.js';
import type { NodeRequests } from './node-requests.js';
import type { PreviousCallWatch } from './signs-of-life.js';
import type { UpdateContext } from './update-context.js';

const shortestPollMilliseconds = 2000;
/** With many nodes, each is polled less often, so that there are at most ten polls a second. */
const pollMillisecondsPerNode = 100;

/** The start of one node's update. */
interface NodeStart {
  readonly context: UpdateContext;
  readonly requests: NodeRequests;
  readonly previousCallWatch: PreviousCallWatch;
  /** Each decision replaces it. It outlasts a request that fails. */
  state: UpdateStart;
}

/** The order to carry out, `wait` to try again later, or undefined to make no call. */
type StartResult = UpdateOrder | 'wait' | undefined;

/**
 * Waits until no other call is at work on the node, and records an attempt on it. Resolves to the
 * order to carry out, or to undefined if this process must make no call.
 */
export async function beginUpdate(
  context: UpdateContext,
  requests: NodeRequests,
): Promise<UpdateOrder | undefined> {
  const { signsOfLife, clock, stop, closing } = context;
  const isStopping = (): boolean => stop.aborted || closing.aborted;
  const previousCallWatch = signsOfLife.watch(requests.name, context.timeoutMilliseconds, stop);
  const start: NodeStart = { context, requests, previousCallWatch, state: {} };

  while (!isStopping()) {
    const result = await requests.retry(() => takeNextStep(start), isStopping);
    if (result === undefined) break;
    if (result !== 'wait') return result;

    const pause = Math.max(
      shortestPollMilliseconds,
      pollMillisecondsPerNode * context.countNodes(),
    );
    await sleep(clock, pause, closing);
  }

  const note = noteUnusedAttempt(start.state, { isStopping: isStopping() });
  if (note !== undefined) signsOfLife.note(requests.name, note);
  return undefined;
}

/** Reads the Node, and takes the steps that are left. */
async function takeNextStep(start: NodeStart): Promise<StartResult> {
  const { context, requests } = start;
  const { signsOfLife, timeoutMilliseconds: timeout } = context;
  const node = await requests.read(context.stop);
  if (node === undefined || context.isForeign(node)) return undefined;

  const { start: state, step } = decideStartStep(start.state, {
    node,
    isStandingBy: context.isStandingBy(),
    wantedTarget: context.wantedTarget(),
  });
  start.state = state;
  if (step.kind === 'leave') return undefined;

  try {
    if (step.kind === 'prove') {
      await signsOfLife.proveWritable();
    } else if (step.kind === 'announce') {
      await signsOfLife.announce(requests.name, { timeout, deaths: step.order.deaths });
    } else {
      return await takeLastStep(start, step);
    }
  } catch (error) {
    return failOrRethrow(start, node, error);
  }

  if (step.kind === 'prove') return recordAttempt(start, node, step.target);
  start.state = { ...start.state, isAnnounced: true };
  return takeNextStep(start);
}

/** Fails the node if its update has been unable to begin for too long. Throws for a retry. */
function failOrRethrow(start: NodeStart, node: Node, error: unknown): Promise<undefined> {
  const { timeoutMilliseconds, clock } = start.context;
  const next = decideAfterFailedStep(start.state, { node, timeoutMilliseconds }, clock.monotonic());
  start.state = next.start;

  if (next.step === 'retry') throw error;
  return start.requests.fail(node, `the update cannot begin: ${describeErrorForNode(error)}`);
}

/** Reads the note of the previous call, and records an attempt if that call is over. */
async function recordAttempt(start: NodeStart, node: Node, target: string): Promise<StartResult> {
  const { requests } = start;
  const { signsOfLife, clock, onWarning } = start.context;
  start.state = forgetConflictingOrder(start.state, node);

  const { phase, marks } = decodeNode(node);
  const previousCall = await start.previousCallWatch.poll({
    started: marks.attempt?.started,
    isUpdating: phase === 'Updating',
  });

  const digits = String(randomInt(1_000_000)).padStart(6, '0');
  const next = decideAttempt(start.state, { node, target, previousCall, digits }, clock.now());
  start.state = next.start;
  if (next.warning !== undefined) onWarning(next.warning);

  const { step } = next;
  switch (step.kind) {
    case 'wait':
      return 'wait';
    case 'fail':
      await requests.fail(node, step.message);
      signsOfLife.note(requests.name, step.note);
      return undefined;
    case 'drain-again':
      await requests.patch(step.patch);
      if (step.note !== undefined) signsOfLife.note(requests.name, step.note);
      return undefined;
    case 'record': {
      const patchedNode = await requests.patch(step.patch);
      return orderView(patchedNode, step.order).isRecorded ? takeNextStep(start) : 'wait';
    }
  }
}

/** Resolves to the order if it may be carried out. Otherwise the node goes back to its drain. */
async function takeLastStep(
  { context, requests }: NodeStart,
  { kind, order }: LastStartStep,
): Promise<UpdateOrder | undefined> {
  if (kind === 'use-outcome') return order;
  if (kind === 'check-pods' && (await isStillDrained(context, order.node))) return order;

  await requests.patch(buildDrainAgainPatch(order.node, order.attempt, context.clock.now()));
  return undefined;
}

/**
 * Lists the node's pods to see whether it is still drained. The ready mark may be old, and a cordon
 * that was lifted and put back leaves no trace.
 */
async function isStillDrained(
  { client, drainPodSelector, stop }: UpdateContext,
  node: Node,
): Promise<boolean> {
  if (drainPodSelector === 'none') return true;

  const { items: pods } = await listAll<Pod>(client, resources.pods, {
    fieldSelector: `spec.nodeName=${nameOf(node)}`,
    signal: stop,
  });
  return podsToDrain(pods, decodeNode(node).marks.claim?.since, drainPodSelector).length === 0;
}
