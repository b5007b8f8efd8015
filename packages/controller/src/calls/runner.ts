// Makes the checks and hooks that the plans of one pool ask for, in the background, and keeps their
// results for the next plan.
import { sameContent } from '@gardener-inplace/api/internal';
import type { Clock, Timer } from '@gardener-inplace/kube-runtime';
import type { Call, CallAnswer } from '@gardener-inplace/rollout';
import type { CallResult } from './make-call.js';
import { buildRequestKey } from './variables.js';

/** The latest result of each check and hook, by the id of its call. */
export type Answers = Readonly<Record<string, CallAnswer>>;

/** Makes the calls of one pool. All that it remembers is safe to lose. */
export interface CallRunner {
  /** Returns the latest results, for the next plan. */
  answers(): Answers;
  /**
   * Starts the calls of a plan that are due. Call it once the plan's record is stored.
   *
   * @param plannedWith the results that the plan was made with.
   */
  follow(calls: readonly Call[], plannedWith: Answers): void;
  /** Aborts all calls for good. Resolves when they have ended. */
  stop(): Promise<void>;
}

export interface RunnerOptions {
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
  readonly isNews: boolean;
  /** The end of what a failed command has printed. */
  readonly output: string | undefined;
}

/** The state of a call that a plan has listed. */
interface Entry {
  call: Call;
  answer?: CallAnswer;
  /**
   * When to make the call next, by the monotonic clock. Infinity while it is being made, and after
   * a hook has succeeded.
   */
  dueAt: number;
  consecutiveFailures: number;
}

/** Calls that send the same request. Only the first is made, and all get its result. */
type Batch = readonly [Entry, ...Entry[]];

/** One running request or process. */
interface Job {
  readonly batch: Batch;
  readonly aborting: AbortController;
  readonly ended: Promise<void>;
}

/** Checks are repeated at this interval. The backoff of a failed hook starts with it too. */
const repeatMilliseconds = 10_000;
const maxHookBackoffMilliseconds = 5 * 60_000;
/** This limit is per pool, so that a server that hangs keeps no other pool waiting. */
const maxConcurrentChecks = 16;

/** Creates the runner of one pool. Checks run concurrently, and hooks one at a time. */
export function createCallRunner(options: RunnerOptions): CallRunner {
  const { clock, make, notify, enqueue, onAnswer } = options;
  /** The calls of the latest plan, by id. */
  let entries = new Map<string, Entry>();
  const jobs = new Set<Job>();
  /**
   * The checks that wait for their turn, by request. A check never joins a running request, because
   * the response may show an earlier state.
   */
  const queuedChecks = new Map<string, Batch>();
  let timer: Timer | undefined;
  let isStopped = false;

  const isInLatestPlan = (entry: Entry): boolean => entries.get(entry.call.id) === entry;
  const runningJobs = (kind: Call['kind']): readonly Job[] =>
    [...jobs].filter(({ batch }) => batch[0].call.kind === kind);

  function follow(calls: readonly Call[], plannedWith: Answers): void {
    if (isStopped) return;
    entries = new Map(calls.map((call) => [call.id, updateOrCreateEntry(call)]));
    abortObsoleteChecks();

    const now = clock.monotonic();
    let nextDueAt = Infinity;
    for (const entry of entries.values()) {
      if (entry.dueAt > now) nextDueAt = Math.min(nextDueAt, entry.dueAt);
      else if (!hasUnrecordedAnswer(entry, plannedWith)) dispatch(entry);
    }
    startQueuedChecks();

    timer?.cancel();
    timer = nextDueAt === Infinity ? undefined : clock.startTimer(nextDueAt - now, enqueue);
  }

  function updateOrCreateEntry(call: Call): Entry {
    const entry = entries.get(call.id);
    // A program that embeds the controller may change its policy while a call is listed.
    if (entry === undefined || !sameContent(entry.call.action, call.action)) {
      return { call, dueAt: -Infinity, consecutiveFailures: 0 };
    }
    entry.call = call;
    return entry;
  }

  /** Aborts the checks that the plan no longer lists. A hook has effects, so it may finish. */
  function abortObsoleteChecks(): void {
    for (const job of runningJobs('check')) {
      if (!job.batch.some(isInLatestPlan)) job.aborting.abort();
    }
  }

  function dispatch(entry: Entry): void {
    if (entry.call.kind === 'check') queueCheck(entry);
    else if (entry.call.action.notification === true) sendNotification(entry);
    else startHookIfIdle(entry);
  }

  function queueCheck(entry: Entry): void {
    entry.dueAt = Infinity;
    const key = buildRequestKey(entry.call);
    const sameRequest = queuedChecks.get(key) ?? [];
    queuedChecks.set(key, [entry, ...sameRequest.filter(isInLatestPlan)]);
  }

  /** Hands a notification over. It passes at once, because no update waits for its delivery. */
  function sendNotification(entry: Entry): void {
    entry.dueAt = Infinity;
    entry.answer = { isOk: true, detail: 'is being sent', at: new Date(clock.now()).toISOString() };
    notify(entry.call);
    enqueue();
  }

  function startHookIfIdle(entry: Entry): void {
    if (runningJobs('hook').length > 0) return;
    entry.dueAt = Infinity;
    startJob([entry]);
  }

  function startQueuedChecks(): void {
    for (const [key, batch] of queuedChecks) {
      if (runningJobs('check').length >= maxConcurrentChecks) return;
      queuedChecks.delete(key);
      if (batch.some(isInLatestPlan)) startJob(batch);
    }
  }

  function startJob(batch: Batch): void {
    const aborting = new AbortController();
    const ended = make(batch[0].call, aborting.signal).then((result) => finishJob(job, result));
    const job: Job = { batch, aborting, ended };
    jobs.add(job);
  }

  function finishJob(job: Job, { isOk, detail, output }: CallResult): void {
    jobs.delete(job);
    if (isStopped) return;
    startQueuedChecks();
    if (job.aborting.signal.aborted) return;

    const at = new Date(clock.now()).toISOString();
    const now = clock.monotonic();
    for (const entry of job.batch) {
      const answer = { isOk, detail, at };
      const facts = { isNews: isNews(entry, answer), output };
      storeAnswer(entry, answer, now);
      if (entry.call.kind === 'hook' || isInLatestPlan(entry)) onAnswer(entry.call, answer, facts);
    }
    enqueue();
  }

  function answers(): Answers {
    const byId: Record<string, CallAnswer> = {};
    for (const [id, { answer }] of entries) {
      if (answer !== undefined) byId[id] = answer;
    }
    return byId;
  }

  async function stop(): Promise<void> {
    isStopped = true;
    timer?.cancel();
    for (const { aborting } of jobs) aborting.abort();
    await Promise.all([...jobs].map(({ ended }) => ended));
  }

  return { answers, follow, stop };
}

/**
 * Whether a call has a result that the plan has not seen, and so is not in the record yet.
 * Repeating the call would replace that result, and a failure might go unnoticed.
 */
function hasUnrecordedAnswer({ call, answer }: Entry, plannedWith: Answers): boolean {
  return answer !== undefined && plannedWith[call.id] !== answer;
}

function isNews({ call, answer: previous }: Entry, answer: CallAnswer): boolean {
  if (call.kind === 'hook') return true;
  if (answer.isOk) return previous?.isOk === false;
  return previous?.detail !== answer.detail;
}

function storeAnswer(entry: Entry, answer: CallAnswer, now: number): void {
  entry.answer = answer;
  entry.dueAt = now + delayUntilRepeat(entry, answer);
  entry.consecutiveFailures = answer.isOk ? 0 : entry.consecutiveFailures + 1;
}

/** A check is repeated as long as plans list it. A hook is repeated only until it succeeds. */
function delayUntilRepeat({ call, consecutiveFailures }: Entry, { isOk }: CallAnswer): number {
  if (call.kind === 'check') return repeatMilliseconds;
  if (isOk) return Infinity;
  return Math.min(maxHookBackoffMilliseconds, repeatMilliseconds * 2 ** consecutiveFailures);
}
