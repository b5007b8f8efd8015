import type { Difference } from './difference.js';

/**
 * What programs offer, by place: commands, flags (`--output=` takes a value) and paths of HTTP
 * requests.
 */
export type Surface = Readonly<Record<string, readonly string[]>>;

/** What the programs offered and offer no longer. */
export const compareSurfaces = (before: Surface, after: Surface): readonly Difference[] =>
  Object.entries(before).flatMap(([place, offered]) => {
    const now = after[place];
    if (now === undefined) return [{ place, what: 'is gone' }];
    return offered
      .filter((each) => !now.includes(each))
      .map((each) => ({ place, what: `no longer has ${each}` }));
  });
