// Calls the user's `update` for one node, and keeps the deadline of that call.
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
  const { update, stop, onWarning } = context;
  if (stop.aborted) return 'stopped';

  const deadline = startDeadline(context, requests, order);
  try {
    const result = await update(order.node, order.target, AbortSignal.any([stop, deadline.signal]));
    throwIfFailed(result);
    return {};
  } catch (error) {
    if (stop.aborted) return 'stopped';

    const cause = deadline.signal.aborted ? new Error(timeoutMessage, { cause: error }) : error;
    onWarning(
      `node/${requests.name}: the update to ${order.target} failed: ${describeErrorForLog(cause)}`,
    );
    return { failure: deadline.signal.aborted ? timeoutMessage : describeErrorForNode(error) };
  } finally {
    await deadline.cancel();
  }
}

interface Deadline {
  /** Aborts when the call is overdue. */
  readonly signal: AbortSignal;
  /** Stops the timer, and returns the writes that may still be failing the node. Await them. */
  cancel(): Promise<void> | undefined;
}

/** Starts the timer that aborts an overdue call and fails its node. */
function startDeadline(
  { clock, timeoutMilliseconds, onWarning }: UpdateContext,
  requests: NodeRequests,
  order: UpdateOrder,
): Deadline {
  const overdue = new AbortController();
  let hasCallEnded = false;
  let pendingWrites: Promise<void> | undefined;
  let timer = clock.startTimer(timeoutMilliseconds, onOverdue);

  function onOverdue(): void {
    if (overdue.signal.aborted) {
      onWarning(
        `node/${requests.name}: the update to ${order.target} ignores its signal, and no other begins until it ends`,
      );
    }
    overdue.abort(new Error(timeoutMessage));
    pendingWrites = Promise.resolve(pendingWrites).then(() =>
      requests.retry(failNode, () => hasCallEnded),
    );

    // If the node is retried while this call hangs, the retry cannot begin. So the timer keeps
    // running, and fails the node again.
    timer = clock.startTimer(Math.max(timeoutMilliseconds, reminderMilliseconds), onOverdue);
  }

  async function failNode(): Promise<void> {
    const node = await requests.read();
    if (node !== undefined && orderView(node, order).isRecorded) await requests.fail(node);
  }

  return {
    signal: overdue.signal,
    cancel() {
      hasCallEnded = true;
      timer.cancel();
      return pendingWrites;
    },
  };
}
