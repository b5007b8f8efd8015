// Limits the requests and processes that one pool has running. Checks run concurrently and share
// equal requests. Hooks run one at a time.
import type { Call } from '@gardener-inplace/rollout';
import type { CallResult } from './make-call.js';
import type { ScheduledCall } from './scheduled-call.js';
import { buildRequestKey } from './variables.js';

/** Calls that send the same request. Only the first is made, and all get its result. */
export type Batch = readonly [ScheduledCall, ...ScheduledCall[]];

/** One running request or process. */
interface Job {
  readonly batch: Batch;
  readonly aborting: AbortController;
  readonly ended: Promise<void>;
}

interface JobOptions {
  /** Makes one call. It never rejects. */
  readonly make: (call: Call, signal: AbortSignal) => Promise<CallResult>;
  readonly isInLatestPlan: (scheduled: ScheduledCall) => boolean;
  /** Called when a job has ended, unless it was aborted. */
  readonly onResult: (batch: Batch, result: CallResult) => void;
}

/** This limit is per pool, so that a server that hangs keeps no other pool waiting. */
const maxConcurrentChecks = 16;

export class Jobs {
  private readonly running = new Set<Job>();
  /**
   * The checks that wait for their turn, by request. A check never joins a running request, because
   * the response may show an earlier state.
   */
  private readonly queuedChecks = new Map<string, Batch>();
  private isStopped = false;

  constructor(private readonly options: JobOptions) {}

  /** Queues a check. Call `startQueuedChecks` after the last one, so that equal ones are joined. */
  queueCheck(check: ScheduledCall): void {
    check.markStarted();
    const key = buildRequestKey(check.call);
    const sameRequest = this.queuedChecks.get(key) ?? [];
    this.queuedChecks.set(key, [check, ...sameRequest.filter(this.options.isInLatestPlan)]);
  }

  startQueuedChecks(): void {
    for (const [key, batch] of this.queuedChecks) {
      if (this.listRunning('check').length >= maxConcurrentChecks) return;
      this.queuedChecks.delete(key);
      if (batch.some(this.options.isInLatestPlan)) this.start(batch);
    }
  }

  /** Starts a hook unless another is running. The hook then stays due for the next plan. */
  startHookIfIdle(hook: ScheduledCall): void {
    if (this.listRunning('hook').length > 0) return;
    hook.markStarted();
    this.start([hook]);
  }

  /** Aborts the checks that the latest plan does not list. A hook has effects, so it may finish. */
  abortObsoleteChecks(): void {
    for (const job of this.listRunning('check')) {
      if (!job.batch.some(this.options.isInLatestPlan)) job.aborting.abort();
    }
  }

  /** Aborts all jobs, and leaves the queued checks unstarted. Resolves when the jobs have ended. */
  stop(): Promise<unknown> {
    this.isStopped = true;
    for (const { aborting } of this.running) aborting.abort();
    return Promise.all([...this.running].map(({ ended }) => ended));
  }

  private start(batch: Batch): void {
    const aborting = new AbortController();
    const result = this.options.make(batch[0].call, aborting.signal);
    const job: Job = { batch, aborting, ended: result.then((value) => this.finish(job, value)) };
    this.running.add(job);
  }

  private finish(job: Job, result: CallResult): void {
    this.running.delete(job);
    if (this.isStopped) return;
    this.startQueuedChecks();
    if (!job.aborting.signal.aborted) this.options.onResult(job.batch, result);
  }

  private listRunning(kind: Call['kind']): readonly Job[] {
    return [...this.running].filter(({ batch }) => batch[0].call.kind === kind);
  }
}
