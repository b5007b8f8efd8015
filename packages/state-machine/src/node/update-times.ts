import type { NodeMarks } from './marks.js';

/** Milliseconds since the epoch. */
export interface UpdateTimes {
  readonly begun: number;
  readonly ended: number;
}

/**
 * When the update that was claimed at `since` began and ended; undefined if `since` is not a time. Gardener's agent records no end, so
 * the condition counts too. The latest time wins, because either may be left over from an earlier update.
 */
export function updateTimes({ attempt, reason, reasonSince }: NodeMarks, since: string | undefined): UpdateTimes | undefined {
  const begun = Date.parse(since ?? '');
  if (Number.isNaN(begun)) return undefined;
  const ends = [attempt?.ended, reason === 'UpdateSuccessful' ? reasonSince : undefined].map((time) => Date.parse(time ?? '') || begun);
  return { begun, ended: Math.max(begun, ...ends) };
}

/** The same for the last update of a node that was given back. */
export const lastUpdateTimes = (found: NodeMarks): UpdateTimes | undefined => updateTimes(found, found.lastUpdate?.split('@').at(-1));
