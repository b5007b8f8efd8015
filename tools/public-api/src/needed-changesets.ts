// Our packages depend on each other by caret ranges, so a package meets every later patch of its
// dependencies. A patch must therefore keep the names of every entry, and their types.
import type { Difference } from './difference.js';
import type { Exports } from './exports.js';

const levels = ['none', 'patch', 'minor', 'major'] as const;
type Level = (typeof levels)[number];

/** One line in the head of a changeset. */
export interface Release {
  readonly name: string;
  readonly type: Level;
}

interface Change {
  readonly what: string;
  readonly level: Level;
}

function classify(before?: string, after?: string): Change | undefined {
  if (before === after) return undefined;
  if (before === undefined) return { what: 'is new', level: 'patch' };
  if (after === undefined) return { what: 'is gone', level: 'minor' };
  return { what: 'has another type', level: 'minor' };
}

const keysOfBoth = (first: object, second: object): string[] =>
  Object.keys({ ...first, ...second });

function compareEntry(entry: string, before: Exports[string] = {}, after: Exports[string] = {}) {
  return keysOfBoth(before, after).flatMap((name) => {
    const change = classify(before[name], after[name]);
    return change === undefined ? [] : [{ entry, name, ...change }];
  });
}

/** The changes of exports for which no changeset asks for a high enough version. */
export function findNeededChangesets(
  released: Exports,
  current: Exports,
  releases: readonly Release[],
): readonly Difference[] {
  const changes = keysOfBoth(released, current).flatMap((entry) =>
    compareEntry(entry, released[entry], current[entry]),
  );
  return changes.flatMap(({ entry, name, what, level }) => {
    const packageName = entry.split('/', 2).join('/');
    const isCovered = releases.some(
      (release) =>
        release.name === packageName && levels.indexOf(release.type) >= levels.indexOf(level),
    );
    if (isCovered) return [];
    return [{ place: entry, what: `${name} ${what}; add a ${level} changeset for ${packageName}` }];
  });
}
