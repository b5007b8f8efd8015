import type { Difference } from '../difference.js';
import type { Surface } from './surface.js';

/** What the programs offered and offer no longer. */
export const compareSurfaces = (before: Surface, after: Surface): readonly Difference[] =>
  Object.entries(before).flatMap(([place, offered]) => {
    const now = after[place];
    if (now === undefined) return [{ place, what: 'is gone' }];
    return offered.filter((each) => !now.includes(each)).map((each) => ({ place, what: `no longer has ${each}` }));
  });
