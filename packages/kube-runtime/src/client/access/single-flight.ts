/** Runs work at most once at a time. Calls that arrive meanwhile share its result. */
export class SingleFlight<T> {
  private running: Promise<T> | undefined;

  get isRunning(): boolean {
    return this.running !== undefined;
  }

  run(work: () => Promise<T>): Promise<T> {
    if (this.running !== undefined) return this.running;
    const result = work().finally(() => {
      // After `forget`, a newer run may have taken its place.
      if (this.running === result) this.running = undefined;
    });
    this.running = result;
    return result;
  }

  /** Lets the next call start its own work, even if the running one has not settled. */
  forget(): void {
    this.running = undefined;
  }
}
