// Acts as the node agent for the option `update` of `runNodeRollout`. For each node that is ready,
// it begins an attempt, calls `update`, and writes the outcome to the Node.
import type { Node } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import type { NodesSnapshot } from '@gardener-inplace/rollout';
import {
  carryOutcome,
  createForeignNodeCheck,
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
import { UpdatesLease, updatesLeaseOf } from './updates-lease.js';

/** Once the program is stopping, a result is retried this often, which takes about ten seconds. */
const retriesWhileStopping = 10;

export class Updates {
  private readonly context: UpdateContext;
  /** At most one task runs for each node, by name. */
  private readonly tasks = new Map<string, Promise<void>>();
  /** The nodes whose task has begun its update. The other tasks are still waiting to begin. */
  private readonly busyNodes = new Set<string>();
  private wantedTarget: string | undefined;
  private isForeign: UpdateContext['isForeign'] = () => true;
  /** Aborts when `close` is called, so that no further update begins. */
  private readonly closing = new AbortController();
  /** Aborts when the last update has ended, so that the notes are no longer renewed. */
  private readonly closed = new AbortController();
  private readonly renewing: Promise<void>;

  /**
   * Starts to renew the notes, which goes on until `close` is called.
   *
   * @param stop aborts the running calls of `update`
   */
  constructor(options: UpdateOptions, stop: AbortSignal) {
    const { client, lease, clock, onWarning } = options;
    const updatesLease = new UpdatesLease(client, updatesLeaseOf(lease), clock);
    const signsOfLife = new SignsOfLife(updatesLease, clock);
    this.renewing = signsOfLife.renew(this.closed.signal, (error) =>
      onWarning(`cannot show that updates are running: ${describeErrorForLog(error)}; retrying`),
    );
    this.context = {
      ...options,
      signsOfLife,
      stop,
      closing: this.closing.signal,
      wantedTarget: () => this.wantedTarget,
      isForeign: (node) => this.isForeign(node),
      countNodes: () => this.tasks.size,
    };
  }

  /** Takes the snapshot of a plan. A node is read again before it is updated. */
  startDueUpdates(snapshot: NodesSnapshot): void {
    this.wantedTarget = snapshot.target;
    this.isForeign = createForeignNodeCheck(snapshot);
    for (const node of snapshot.nodes as readonly Node[]) {
      const isDue = isDueForUpdate(node) && !this.isForeign(node);
      if (isDue && !this.tasks.has(nameOf(node))) this.startTask(nameOf(node));
    }
  }

  /** Whether a call is running, or its outcome is not recorded yet. */
  isBusy(): boolean {
    return this.busyNodes.size > 0;
  }

  /** Begins no further update, and waits for those that are running. */
  async close(): Promise<void> {
    this.closing.abort();
    try {
      await Promise.all(this.tasks.values());
    } finally {
      this.closed.abort();
      await this.renewing;
    }
  }

  private startTask(name: string): void {
    const task = updateNode(this.context, name, () => this.busyNodes.add(name)).finally(() => {
      this.tasks.delete(name);
      this.busyNodes.delete(name);
    });
    this.tasks.set(name, task);
  }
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
