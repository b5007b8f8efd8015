// Calls the user's `update` for one node, and keeps the deadline of that call.
import type { Timer } from '@gardener-inplace/kube-runtime';
import { orderView } from '@gardener-inplace/node-state/agent';
import type { UpdateOrder } from '@gardener-inplace/rollout/internal';
import { describeErrorForLog, describeErrorForNode } from './error-text.js';
import { throwIfFailed } from './failed-result.js';
import type { NodeRequests } from './node-requests.js';
import type { UpdateContext } from './update-context.js';

/** The shortest time between two warnings about a call that ignores its signal. */
const reminderMilliseconds = 60_000;
const timeoutMessage = 'the update did not finish in time';

interface Outcome {
  /** The message for the Node. Undefined for a success. */
  readonly failure?: string | undefined;
}

/** Resolves to the outcome of the call, or to `stopped` if the caller's signal interrupted it. */
export async function callUpdate(
  context: UpdateContext,
  requests: NodeRequests,
  order: UpdateOrder,
): Promise<Outcome | 'stopped'> {
  const { update, stop, onUpdateFailed } = context;
  if (stop.aborted) return 'stopped';

  const deadline = new Deadline(context, requests, order);
  try {
    const result = await update(order.node, order.target, AbortSignal.any([stop, deadline.signal]));
    throwIfFailed(result);
    return {};
  } catch (error) {
    if (stop.aborted) return 'stopped';

    const cause = deadline.signal.aborted ? new Error(timeoutMessage, { cause: error }) : error;
    onUpdateFailed(
      `node/${requests.name}: the update to ${order.target} failed: ${describeErrorForLog(cause)}`,
    );
    return { failure: deadline.signal.aborted ? timeoutMessage : describeErrorForNode(error) };
  } finally {
    await deadline.cancel();
  }
}

/** A running timer that aborts an overdue call and fails its node. */
class Deadline {
  private readonly overdue = new AbortController();
  private timer: Timer;
  private hasCallEnded = false;
  /** The writes that fail the node. Each expiry of the timer adds its own after the others. */
  private pendingWrites: Promise<void> | undefined;
  /** Aborts when the call is overdue. */
  readonly signal: AbortSignal = this.overdue.signal;

  constructor(
    private readonly context: UpdateContext,
    private readonly requests: NodeRequests,
    private readonly order: UpdateOrder,
  ) {
    this.timer = context.clock.startTimer(context.timeoutMilliseconds, () => this.onOverdue());
  }

  /** Stops the timer, and returns the writes that may still be failing the node. Await them. */
  cancel(): Promise<void> | undefined {
    this.hasCallEnded = true;
    this.timer.cancel();
    return this.pendingWrites;
  }

  private onOverdue(): void {
    const { clock, timeoutMilliseconds, onWarning } = this.context;
    if (this.signal.aborted) {
      onWarning(
        `node/${this.requests.name}: the update to ${this.order.target} ignores its signal, and no other begins until it ends`,
      );
    }
    this.overdue.abort(new Error(timeoutMessage));
    this.pendingWrites = Promise.resolve(this.pendingWrites).then(() =>
      this.requests.retry(
        () => this.failNode(),
        () => this.hasCallEnded,
      ),
    );

    // If the node is retried while this call hangs, the retry cannot begin. So the timer keeps
    // running, and fails the node again.
    const delay = Math.max(timeoutMilliseconds, reminderMilliseconds);
    this.timer = clock.startTimer(delay, () => this.onOverdue());
  }

  private async failNode(): Promise<void> {
    const { requests, order } = this;
    const node = await requests.read();
    if (node !== undefined && orderView(node, order).isRecorded) await requests.fail(node);
  }
}
