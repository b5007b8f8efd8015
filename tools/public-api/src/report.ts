import type { Sorted } from './exceptions.js';

const advice = `What to do: bring back what is gone beside what took its place, marked @deprecated and built on the new way; give a new parameter or field a
default; keep a result as narrow as it was. Where the old answer was wrong, or a type is meant to grow, add a line to`;

/** What broke, where, and what to do. */
export function describe({ open, meant, idle }: Sorted, commit: string): string {
  const places = groupByPlace(open);
  const file = `tools/public-api/baselines/${commit}/exceptions.json`;
  const unused = idle
    .map(({ place }) => `${file}: nothing needs the entry for ${place} any more; remove it\n`)
    .join('');
  if (open.length === 0) {
    return `${unused}All that programs written against ${commit} rely on is there; ${meant.length} exceptions.`;
  }
  const list = [...places]
    .map(([place, found]) => [place, ...found.map(({ what }) => `  ${what}`)].join('\n'))
    .join('\n');
  const [{ place, what } = { place: '', what: '' }] = open;
  const entry = JSON.stringify({ place, what, reason: 'a corrected wrong result: …' });
  return `${unused}${open.length} differences break programs written against ${commit}:\n\n${list}\n\n${advice} ${file}:\n  ${entry}`;
}

const groupByPlace = (open: Sorted['open']): ReadonlyMap<string, Sorted['open']> => {
  const places = new Map<string, Sorted['open'][number][]>();
  for (const difference of open) {
    places.set(difference.place, [...(places.get(difference.place) ?? []), difference]);
  }
  return places;
};
