// Acts as the node agent for the option `update` of `runNodeRollout`. For each node that is ready,
// it begins an attempt, calls `update`, and writes the outcome to the Node.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  carryOutcome,
  decideResult,
  isDueForUpdate,
  noteStoppedAttempt,
  type UpdateOrder,
} from '@gardener-inplace/rollout/internal';
import { isRetriable } from '../loop/outage.js';
import { beginUpdate } from './begin-update.js';
import { callUpdate } from './call-update.js';
import { describeErrorForLog } from './error-text.js';
import { createNodeRequests, type NodeRequests } from './node-requests.js';
import { SignsOfLife } from './signs-of-life.js';
import type { UpdateContext, UpdateOptions } from './update-context.js';
import { updatesLeaseOf } from './updates-lease.js';

/** Once the program is stopping, a result is retried this often, which takes about ten seconds. */
const retriesWhileStopping = 10;

export interface Updates {
  /** Whether a call is running, or its outcome is not recorded yet. */
  isBusy(this: void): boolean;
  /** Takes the target and the nodes of a plan. A node is read again before it is updated. */
  follow(target: string, nodes: readonly Node[]): void;
  /** Begins no further update, and waits for those that are running. */
  close(): Promise<void>;
}

/** @param stop aborts the running calls of `update` */
export function startUpdates(options: UpdateOptions, stop: AbortSignal): Updates {
  const { client, lease, clock, onWarning } = options;
  const signsOfLife = new SignsOfLife(client, updatesLeaseOf(lease), clock);
  /** Aborts when `close` is called, so that no further update begins. */
  const closing = new AbortController();
  /** Aborts when the last update has ended, so that the notes are no longer renewed. */
  const closed = new AbortController();
  const renewing = signsOfLife.renew(closed.signal, (error) =>
    onWarning(`cannot show that updates are running: ${describeErrorForLog(error)}; retrying`),
  );

  /** At most one task runs for each node, by name. */
  const tasks = new Map<string, Promise<void>>();
  const busyNodes = new Set<string>();
  let wantedTarget: string | undefined;
  const context: UpdateContext = {
    ...options,
    signsOfLife,
    stop,
    closing: closing.signal,
    wantedTarget: () => wantedTarget,
    countNodes: () => tasks.size,
  };

  function startTask(name: string): void {
    const task = updateNode(context, name, () => busyNodes.add(name)).finally(() => {
      tasks.delete(name);
      busyNodes.delete(name);
    });
    tasks.set(name, task);
  }

  return {
    isBusy: () => busyNodes.size > 0,
    follow(target, nodes) {
      wantedTarget = target;
      for (const node of nodes) {
        if (!tasks.has(nameOf(node)) && isDueForUpdate(node)) startTask(nameOf(node));
      }
    },
    async close() {
      closing.abort();
      try {
        await Promise.all(tasks.values());
      } finally {
        closed.abort();
        await renewing;
      }
    },
  };
}

/** Takes one node through its update, and leaves a note that says how the update ended. */
async function updateNode(
  context: UpdateContext,
  name: string,
  onBegun: () => void,
): Promise<void> {
  const { signsOfLife, clock } = context;
  const requests = createNodeRequests(context, name);

  const order = await beginUpdate(context, requests);
  if (order === undefined) return;
  onBegun();

  const outcome = order.knownOutcome ?? (await callUpdate(context, requests, order));
  if (outcome === 'stopped') {
    signsOfLife.note(name, noteStoppedAttempt(order.attempt.started, order.deaths));
    return;
  }

  const isSettled = await requests.retry(
    () => writeResult(context, requests, order, outcome.failure),
    limitRetriesWhileStopping(context),
  );
  signsOfLife.note(name, isSettled ? null : carryOutcome(order, outcome.failure, clock.now()));
}

/**
 * Writes the outcome of a call to the Node. Resolves to false if a note has to carry it instead.
 */
async function writeResult(
  { clock }: UpdateContext,
  requests: NodeRequests,
  order: UpdateOrder,
  failure: string | undefined,
): Promise<boolean> {
  const node = await requests.read();
  const step = decideResult(order, { node, failure }, clock.now());
  if (step.kind === 'write') await requests.patch(step.patch);
  return step.kind !== 'carry';
}

/**
 * Returns a function that says when to give up writing a result. A lost outcome would cause a
 * second call, so the write is retried through any outage until the program stops.
 */
function limitRetriesWhileStopping({ stop, closing }: UpdateContext): (error: unknown) => boolean {
  let retriesLeft = retriesWhileStopping;
  return (error) => {
    const isHopeless = closing.aborted && !isRetriable(error);
    if (stop.aborted || isHopeless) retriesLeft -= 1;
    return retriesLeft < 0;
  };
}
