// How the run of a pool's loop ends: with a final plan, with an error, or without either because
// the caller has aborted it. The first plan or error counts.

type Result<PoolPlan> = { kind: 'plan'; plan: PoolPlan } | { kind: 'error'; error: unknown };

export class RunEnding<PoolPlan> {
  private readonly stopping = new AbortController();
  private result: Readonly<Result<PoolPlan>> | undefined;
  /** Aborts when the run ends, for whichever reason. */
  readonly signal: AbortSignal = this.stopping.signal;

  constructor(private readonly callerSignal: AbortSignal) {}

  endWithPlan(plan: PoolPlan): void {
    this.result ??= { kind: 'plan', plan };
    this.stop();
  }

  endWithError(error: unknown): void {
    // The caller's signal makes running requests fail, and those errors do not count.
    if (!this.callerSignal.aborted) this.result ??= { kind: 'error', error };
    this.stop();
  }

  stop(): void {
    this.stopping.abort();
  }

  hasEndedWith(kind: Result<PoolPlan>['kind']): boolean {
    return this.result?.kind === kind;
  }

  /** Returns the final plan if there is one, or throws the error that has ended the run. */
  planOrThrow(): PoolPlan | undefined {
    if (this.result?.kind === 'error') throw this.result.error;
    return this.result?.plan;
  }
}
