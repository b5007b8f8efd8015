/** One thing that was looked at; it holds when nothing is wrong. */
export interface Check {
  readonly title: string;
  /** What was counted, in words. */
  readonly figures?: string;
  /** One line each. */
  readonly problems: readonly string[];
}

/** Yields each check as soon as it is known. */
export type Suite = () => AsyncIterable<Check>;

/** Thrown by a suite that can't run on this machine, with the reason in one line. */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
}
