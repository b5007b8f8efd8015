/** Receives the metrics of a work queue. Times are in seconds. */
export interface QueueObserver {
  depth?(keys: number): void;
  added?(): void;
  retried?(): void;
  /** Called with the time that a key waited in the queue. */
  taken?(waitedSeconds: number): void;
  /** Called with the time that a key took to process. */
  finished?(workedSeconds: number): void;
  /** Called once, with a function that returns how long each running key has been processed. */
  running?(ages: () => readonly number[]): void;
}
