import type { Refusal } from './perform.js';

/** Delays the next reconcile of a pool whose writes were refused. */
export interface RefusalBackoff {
  /** The delay in milliseconds. It grows with consecutive refusals. */
  afterRefusals(refusals: readonly Refusal[]): number;
  /** Call after a reconcile without refusals. */
  forget(): void;
}

/** Short, because the watch will soon deliver the change that caused the conflict. */
const shortestMilliseconds = 20;
const longestMilliseconds = 30_000;

/** Retries conflicts quickly, and backs off when the server keeps refusing. */
export function createRefusalBackoff(): RefusalBackoff {
  let rounds = 0;
  return {
    afterRefusals: (refusals) => {
      const named = Math.max(0, ...refusals.map(({ retryAfterSeconds = 0 }) => retryAfterSeconds * 1000));
      const grown = Math.min(longestMilliseconds, shortestMilliseconds * 2 ** Math.min(rounds, 20));
      rounds += 1;
      return Math.max(named, grown);
    },
    forget: () => {
      rounds = 0;
    },
  };
}
