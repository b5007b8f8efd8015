// Makes the checks and hooks that the plans of one pool ask for, in the background, and keeps their
// results for the next plan.
import { sameContent } from '@gardener-inplace/api/internal';
import type { Clock, Timer } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/rollout';
import { type Batch, Jobs } from './jobs.js';
import type { CallResult } from './make-call.js';
import { ScheduledCall } from './scheduled-call.js';

/** The latest result of each check and hook, by the id of its call. */
export type Answers = Readonly<Record<string, CallAnswer>>;

interface RunnerOptions {
  readonly clock: Clock;
  /** Makes one call. It never rejects. */
  readonly make: (call: Call, signal: AbortSignal) => Promise<CallResult>;
  /** Hands a notification to the notifier, which delivers and retries it. */
  readonly notify: (call: Call) => void;
  /** Asks for another plan. */
  readonly enqueue: () => void;
  /** Called with the result of a check or hook. Results of notifications do not come here. */
  readonly onAnswer: (call: Call, answer: CallAnswer, facts: AnswerFacts) => void;
}

export interface AnswerFacts {
  /** False for a check that has the same result as before, or that passes from the start. */
  readonly isWorthReporting: boolean;
  /** The end of what a failed command has printed. */
  readonly output: string | undefined;
}

/** Makes the calls of one pool. All that it remembers is safe to lose. */
export class CallRunner {
  /** The calls of the latest plan, by id. */
  private calls = new Map<string, ScheduledCall>();
  private readonly jobs: Jobs;
  /** Asks for a plan when the next call is due. */
  private timer: Timer | undefined;
  private isStopped = false;

  constructor(private readonly options: RunnerOptions) {
    this.jobs = new Jobs({
      make: options.make,
      isInLatestPlan: (scheduled) => this.isInLatestPlan(scheduled),
      onResult: (batch, result) => this.storeResult(batch, result),
    });
  }

  /**
   * Starts the calls of a plan that are due, and aborts the checks that it does not list. Call it
   * once the plan's record is stored.
   *
   * @param plannedWith the results that the plan was made with.
   */
  syncWithPlan(calls: readonly Call[], plannedWith: Answers): void {
    if (this.isStopped) return;
    const { clock, enqueue } = this.options;
    this.calls = new Map(calls.map((call) => [call.id, this.schedule(call)]));
    this.jobs.abortObsoleteChecks();

    const now = clock.monotonic();
    let nextDueAt = Infinity;
    for (const scheduled of this.calls.values()) {
      if (scheduled.dueAt > now) nextDueAt = Math.min(nextDueAt, scheduled.dueAt);
      else if (!hasUnrecordedAnswer(scheduled, plannedWith)) this.dispatch(scheduled);
    }
    this.jobs.startQueuedChecks();

    this.timer?.cancel();
    this.timer = nextDueAt === Infinity ? undefined : clock.startTimer(nextDueAt - now, enqueue);
  }

  /** Returns the latest results, for the next plan. */
  answers(): Answers {
    const byId: Record<string, CallAnswer> = {};
    for (const [id, { answer }] of this.calls) {
      if (answer !== undefined) byId[id] = answer;
    }
    return byId;
  }

  /** Aborts all calls for good. Resolves when they have ended. */
  async stop(): Promise<void> {
    this.isStopped = true;
    this.timer?.cancel();
    await this.jobs.stop();
  }

  /** Keeps the result and the schedule of a call that the previous plan has listed too. */
  private schedule(call: Call): ScheduledCall {
    const scheduled = this.calls.get(call.id);
    // A program that embeds the controller may change its policy while a call is listed.
    if (scheduled === undefined || !sameContent(scheduled.call.action, call.action)) {
      return new ScheduledCall(call);
    }
    scheduled.updateCall(call);
    return scheduled;
  }

  private dispatch(scheduled: ScheduledCall): void {
    const { kind, action } = scheduled.call;
    if (kind === 'check') this.jobs.queueCheck(scheduled);
    else if (action.notification === true) this.sendNotification(scheduled);
    else this.jobs.startHookIfIdle(scheduled);
  }

  /** Hands a notification over. It passes at once, because no update waits for its delivery. */
  private sendNotification(notification: ScheduledCall): void {
    const { clock, notify, enqueue } = this.options;
    const at = new Date(clock.now()).toISOString();
    notification.finish({ isOk: true, detail: 'is being sent', at }, clock.monotonic());
    notify(notification.call);
    enqueue();
  }

  private storeResult(batch: Batch, { isOk, detail, output }: CallResult): void {
    const { clock, onAnswer, enqueue } = this.options;
    const at = new Date(clock.now()).toISOString();
    const now = clock.monotonic();
    for (const scheduled of batch) {
      const { call } = scheduled;
      const answer = { isOk, detail, at };
      const { isWorthReporting } = scheduled.finish(answer, now);
      const facts = { isWorthReporting, output };
      if (call.kind === 'hook' || this.isInLatestPlan(scheduled)) onAnswer(call, answer, facts);
    }
    enqueue();
  }

  private isInLatestPlan(scheduled: ScheduledCall): boolean {
    return this.calls.get(scheduled.call.id) === scheduled;
  }
}

/**
 * Whether a call has a result that the plan has not seen, and so is not in the record yet.
 * Repeating the call would replace that result, and a failure might go unnoticed.
 */
function hasUnrecordedAnswer({ call, answer }: ScheduledCall, plannedWith: Answers): boolean {
  return answer !== undefined && plannedWith[call.id] !== answer;
}
