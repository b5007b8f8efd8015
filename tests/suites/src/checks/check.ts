import type { Undo } from '@gardener-inplace-tests/cluster';

/** One thing that was looked at; it holds when nothing is wrong. */
export interface Check {
  readonly title: string;
  /** What was counted, in words. */
  readonly figures?: string;
  /** One line each. */
  readonly problems: readonly string[];
}

/** What every story is given. */
export interface StoryContext {
  /** Runs when the story ends, runs out of time or is interrupted. */
  readonly undo: Undo;
  /** Prints a line under the story's name. */
  readonly report: (line: string) => void;
}

/**
 * One jest test of e2e or interop. It yields each check as soon as it is known, and decides itself
 * whether to go on after a failure.
 */
export type Story = (context: StoryContext) => AsyncIterable<Check>;

/**
 * Thrown by a test that can't run on this machine, with the reason in one line. The test counts as
 * skipped.
 */
export class Unavailable extends Error {
  override readonly name = 'Unavailable';
}
