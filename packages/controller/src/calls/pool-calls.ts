// Runs the checks and hooks of all pools of a loop, and logs and counts their results.
import type { Clock, Logger } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/rollout';
import { type Caller, type CallResult, makeCall } from './make-call.js';
import { type Ending, Notifier } from './notifications.js';
import { type AnswerFacts, type Answers, CallRunner } from './runner.js';

/**
 * The checks and hooks of all pools of a loop. The methods are those of `CallRunner`, by the pool's
 * key in the work queue.
 */
export interface PoolCalls {
  answers(pool: string): Answers;
  syncWithPlan(pool: string, calls: readonly Call[], plannedWith: Answers): void;
  stop(): Promise<void>;
}

export interface PoolCallOptions extends Omit<Caller, 'describeTarget'> {
  /** Returns the name that checks and hooks get for a key of the work queue. */
  readonly poolNameOf: (pool: string) => string;
  /** Describes the target of a pool's rollout, for a call that has none and may need it. */
  readonly describeTarget: (pool: string) => Promise<string | undefined>;
  /** Called when a notification could not be delivered and is not tried again. */
  readonly onUndelivered: (pool: string, call: Call, detail: string) => void;
  /** Set by a program that ends with its rollout, so that it waits for its last notifications. */
  readonly ending?: Ending | undefined;
  readonly clock: Clock;
  readonly log: Pick<Logger, 'info' | 'warn'>;
  /** Asks for another plan of the pool. */
  readonly enqueue: (pool: string) => void;
  /** Called for every result of a check or hook. */
  readonly count: (pool: string, call: Call, isOk: boolean) => void;
  /** Called for the results that are logged. */
  readonly onAnswer?:
    | ((call: Call, answer: CallAnswer, output: string | undefined) => void)
    | undefined;
}

const logMessages = {
  check: { failed: 'Check failed', passed: 'Check passes again' },
  hook: { failed: 'Hook failed', passed: 'Hook called' },
} as const;

export function createPoolCalls(options: PoolCallOptions): PoolCalls {
  const runners = new PoolRunners(options);
  return {
    answers: (pool) => runners.answers(pool),
    syncWithPlan: (pool, calls, plannedWith) => runners.syncWithPlan(pool, calls, plannedWith),
    stop: () => runners.stop(),
  };
}

/** Has a runner for each pool that has had calls. All pools share one notifier. */
class PoolRunners implements PoolCalls {
  private readonly runners = new Map<string, CallRunner>();
  private readonly notifier: Notifier;
  private isStopped = false;

  constructor(private readonly options: PoolCallOptions) {
    this.notifier = new Notifier(options.clock, options.ending);
  }

  syncWithPlan(pool: string, calls: readonly Call[], plannedWith: Answers): void {
    const needsRunner = calls.length > 0 && !this.runners.has(pool);
    if (needsRunner && !this.isStopped) this.runners.set(pool, this.createRunner(pool));
    this.runners.get(pool)?.syncWithPlan(calls, plannedWith);
  }

  answers(pool: string): Answers {
    return this.runners.get(pool)?.answers() ?? {};
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all([this.notifier, ...this.runners.values()].map((each) => each.stop()));
  }

  private createRunner(pool: string): CallRunner {
    return new CallRunner({
      clock: this.options.clock,
      make: (call, signal) => this.make(pool, call, signal),
      notify: (call) => this.notify(pool, call),
      onAnswer: (call, answer, facts) => this.report(pool, call, answer, facts),
      enqueue: () => this.options.enqueue(pool),
    });
  }

  private make(pool: string, call: Call, signal: AbortSignal): Promise<CallResult> {
    const caller = { ...this.options, describeTarget: () => this.options.describeTarget(pool) };
    return makeCall({ ...call, pool: this.options.poolNameOf(pool) }, caller, signal);
  }

  private notify(pool: string, call: Call): void {
    const onEnd = ({ isOk, detail, output }: CallResult): void => {
      if (!isOk) this.options.onUndelivered(pool, call, detail);
      const at = new Date(this.options.clock.now()).toISOString();
      this.report(pool, call, { isOk, detail, at }, { isWorthReporting: true, output });
    };
    this.notifier.send(destinationKey(call), (signal) => this.make(pool, call, signal), onEnd);
  }

  private report(pool: string, call: Call, answer: CallAnswer, facts: AnswerFacts): void {
    const { log, count, onAnswer } = this.options;
    const { kind, name, when, node } = call;
    count(pool, call, answer.isOk);
    if (!facts.isWorthReporting) return;

    const fields = { pool, [kind]: name, when, node, detail: answer.detail };
    if (answer.isOk) log.info(fields, logMessages[kind].passed);
    else log.warn(fields, logMessages[kind].failed);
    onAnswer?.(call, answer, facts.output);
  }
}

/**
 * Identifies the chat that a notification goes to. Hooks of any name and pool share a chat if they
 * have the same address, or take it from the same place.
 */
function destinationKey({ action }: Call): string {
  const { url, secret, secretDirectory, command } = action;
  return JSON.stringify(url ?? [secret, secretDirectory, command]);
}
