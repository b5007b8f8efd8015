import type { Clock, Logger } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/rollout';
import { type Caller, makeCall } from './make-call.js';
import { createNotifier, type Ending } from './notifications.js';
import { type Answers, type CallRunner, createCallRunner, type RunnerOptions } from './runner.js';

/**
 * The checks and hooks of all pools of a loop. The methods are those of `CallRunner`, by the pool's
 * key in the work queue.
 */
export interface PoolCalls {
  answers(pool: string): Answers;
  follow(pool: string, calls: readonly Call[], plannedWith: Answers): void;
  stop(): Promise<void>;
}

export interface PoolCallOptions extends Omit<Caller, 'describeTarget'> {
  readonly describeTarget: (pool: string) => Promise<string | undefined>;
  /** Called when a notification could not be delivered and is not tried again. */
  readonly onUndelivered: (pool: string, call: Call, detail: string) => void;
  /** Only for a program that ends with its rollout. */
  readonly ending?: Ending | undefined;
  readonly clock: Clock;
  readonly log: Pick<Logger, 'info' | 'warn'>;
  readonly enqueue: (pool: string) => void;
  /** Called for every result of a check or hook. */
  readonly count: (pool: string, call: Call, isOk: boolean) => void;
  /** Called for the results that are logged. */
  readonly onAnswer?:
    | ((call: Call, answer: CallAnswer, output: string | undefined) => void)
    | undefined;
}

const messages = {
  check: ['Check failed', 'Check passes again'],
  hook: ['Hook failed', 'Hook called'],
} as const;

/**
 * Hooks of any name and pool share a chat if they have the same address, or take it from the same
 * place.
 */
const destinationKey = ({ action: { url, secret, secretDirectory, command } }: Call): string =>
  JSON.stringify(url ?? [secret, secretDirectory, command]);

export function createPoolCalls(options: PoolCallOptions): PoolCalls {
  const { clock, log } = options;
  const runners = new Map<string, CallRunner>();
  let isStopped = false;
  const notifier = createNotifier(clock, options.ending);

  function createRunner(pool: string): CallRunner {
    const caller = { ...options, describeTarget: () => options.describeTarget(pool) };
    // The key of a pool with Machines begins with its namespace.
    const make = (call: Call, signal: AbortSignal) =>
      makeCall({ ...call, pool: pool.slice(pool.indexOf('/') + 1) }, caller, signal);
    const onAnswer: RunnerOptions['onAnswer'] = (call, answer, { isNews, output }) => {
      const { kind, name, when, node } = call;
      const { isOk, detail } = answer;
      options.count(pool, call, isOk);
      if (!isNews) return;
      log[isOk ? 'info' : 'warn'](
        { pool, [kind]: name, when, node, detail },
        messages[kind][isOk ? 1 : 0],
      );
      options.onAnswer?.(call, answer, output);
    };
    const notify = (call: Call): void =>
      notifier.send(
        destinationKey(call),
        (signal) => make(call, signal),
        ({ isOk, detail, output }) => {
          if (!isOk) options.onUndelivered(pool, call, detail);
          onAnswer(
            call,
            { isOk, detail, at: new Date(clock.now()).toISOString() },
            { isNews: true, output },
          );
        },
      );
    return createCallRunner({
      clock,
      make,
      notify,
      onAnswer,
      enqueue: () => options.enqueue(pool),
    });
  }

  return {
    answers: (pool) => runners.get(pool)?.answers() ?? {},
    follow(pool, calls, plannedWith) {
      if (!isStopped && calls.length > 0 && !runners.has(pool)) {
        runners.set(pool, createRunner(pool));
      }
      runners.get(pool)?.follow(calls, plannedWith);
    },
    async stop() {
      isStopped = true;
      await Promise.all([notifier, ...runners.values()].map((each) => each.stop()));
    },
  };
}
