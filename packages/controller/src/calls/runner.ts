import { sameContent } from '@gardener-inplace/api/helpers';
import type { Clock, Timer } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/rollout';
import type { CallResult } from './make-call.js';
import { buildRequestKey } from './variables.js';

export type Answers = Readonly<Record<string, CallAnswer>>;

/**
 * Makes the calls that the plans of one pool ask for, in the background. All that it remembers is
 * safe to lose.
 */
export interface CallRunner {
  /** The latest results of the checks and hooks, by the id of their call, for the next plan. */
  answers(): Answers;
  /**
   * Call it once a plan's record is stored, with the plan's calls and the results that the plan was
   * made with.
   */
  follow(calls: readonly Call[], plannedWith: Answers): void;
  /** Aborts all calls for good. Resolves when they have ended. */
  stop(): Promise<void>;
}

export interface RunnerOptions {
  readonly clock: Clock;
  /** Never rejects. */
  readonly make: (call: Call, signal: AbortSignal) => Promise<CallResult>;
  /** Takes a notification over. */
  readonly notify: (call: Call) => void;
  /** Asks for another plan. */
  readonly enqueue: () => void;
  /** `isNews` is false for a check that has the same result as before, or passes from the start. */
  readonly onAnswer: (
    call: Call,
    answer: CallAnswer,
    facts: { readonly isNews: boolean; readonly output: string | undefined },
  ) => void;
}

/** A call that the last plan has listed. */
interface Entry {
  call: Call;
  answer?: CallAnswer;
  /**
   * When to make the call next, by the monotonic clock. Infinity while it is being made, and after
   * a hook has succeeded.
   */
  dueAt: number;
  failures: number;
}

/** One request or process, and the calls that share its result. */
interface Job {
  readonly entries: readonly [Entry, ...Entry[]];
  readonly aborting: AbortController;
  readonly ended: Promise<void>;
}

const callRepeatMilliseconds = 10_000;
const longestHookBackoffMilliseconds = 5 * 60_000;
/** Per pool, so that a server that hangs keeps no other pool waiting. */
const mostChecksAtOnce = 16;

export function createCallRunner({
  clock,
  make,
  notify,
  enqueue,
  onAnswer,
}: RunnerOptions): CallRunner {
  let entries = new Map<string, Entry>();
  const jobs = new Set<Job>();
  /**
   * Checks that wait for their turn, by request. A check never joins a running request, which may
   * show an earlier state.
   */
  const queued = new Map<string, readonly [Entry, ...Entry[]]>();
  let timer: Timer | undefined;
  let isStopped = false;

  const isListed = (entry: Entry): boolean => entries.get(entry.call.id) === entry;
  const jobsOf = (kind: Call['kind']): readonly Job[] =>
    [...jobs].filter(({ entries: [{ call }] }) => call.kind === kind);

  function start(served: Job['entries']): void {
    const aborting = new AbortController();
    const ended = make(served[0].call, aborting.signal).then((result) => {
      jobs.delete(job);
      if (isStopped) return;
      startQueued();
      if (aborting.signal.aborted) return;
      const at = new Date(clock.now()).toISOString();
      const now = clock.monotonic();
      for (const entry of served) answer(entry, result, at, now);
      enqueue();
    });
    const job = { entries: served, aborting, ended };
    jobs.add(job);
  }

  function startQueued(): void {
    for (const [key, waiting] of queued) {
      if (jobsOf('check').length >= mostChecksAtOnce) return;
      queued.delete(key);
      if (waiting.some(isListed)) start(waiting);
    }
  }

  function answer(
    entry: Entry,
    { isOk, detail, output }: CallResult,
    at: string,
    now: number,
  ): void {
    const { call, answer: last } = entry;
    const isHook = call.kind === 'hook';
    entry.answer = { isOk, detail, at };
    const backoff = Math.min(
      longestHookBackoffMilliseconds,
      callRepeatMilliseconds * 2 ** entry.failures,
    );
    const hookDelay = isOk ? Infinity : backoff;
    entry.dueAt = now + (isHook ? hookDelay : callRepeatMilliseconds);
    entry.failures = isOk ? 0 : entry.failures + 1;
    const isNews = isHook || (isOk ? last?.isOk === false : last?.detail !== detail);
    if (isHook || isListed(entry)) onAnswer(call, entry.answer, { isNews, output });
  }

  function updateOrCreateEntry(call: Call): Entry {
    const known = entries.get(call.id);
    // An embedder's policy may change while a call is listed.
    return known !== undefined && sameContent(known.call.action, call.action)
      ? Object.assign(known, { call })
      : { call, dueAt: -Infinity, failures: 0 };
  }

  function follow(calls: readonly Call[], plannedWith: Answers): void {
    if (isStopped) return;
    entries = new Map(calls.map((call) => [call.id, updateOrCreateEntry(call)]));
    // A hook acts, so it is left to finish.
    for (const job of jobsOf('check')) if (!job.entries.some(isListed)) job.aborting.abort();
    const now = clock.monotonic();
    let next = Infinity;
    for (const entry of entries.values()) {
      const { call, answer: last, dueAt } = entry;
      if (dueAt > now) {
        next = Math.min(next, dueAt);
      }
      // A repeat would replace a result that is not in the record yet, and a failure might go
      // unnoticed.
      else if (last !== undefined && plannedWith[call.id] !== last) {
        continue;
      } else if (call.kind === 'check') {
        entry.dueAt = Infinity;
        const key = buildRequestKey(call);
        queued.set(key, [entry, ...(queued.get(key) ?? []).filter(isListed)]);
      } else if (call.action.notification === true) {
        Object.assign(entry, {
          dueAt: Infinity,
          answer: { isOk: true, detail: 'is being sent', at: new Date(clock.now()).toISOString() },
        });
        notify(call);
        enqueue();
      } else if (jobsOf('hook').length === 0) {
        entry.dueAt = Infinity;
        start([entry]);
      }
    }
    startQueued();
    timer?.cancel();
    timer = next === Infinity ? undefined : clock.startTimer(next - now, enqueue);
  }

  return {
    answers: () =>
      Object.fromEntries(
        [...entries].flatMap(([id, entry]) =>
          entry.answer === undefined ? [] : [[id, entry.answer]],
        ),
      ),
    follow,
    async stop() {
      isStopped = true;
      timer?.cancel();
      for (const { aborting } of jobs) aborting.abort();
      await Promise.all([...jobs].map(({ ended }) => ended));
    },
  };
}
