import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { betweenMarkers, type Generated, root } from '../output.js';

/** The stories beside this file fail unless each row is true, and every difference that they show has a row. */
const source = 'packages/rollout/test/stories/differences.json';

interface Difference {
  readonly kinds: readonly string[];
  readonly what: string;
  readonly why: string;
}

const named = (kinds: readonly string[]): string =>
  kinds.join(', ').replace('manual Machines, manual InPlacePool', 'manual').replace('conductor, selecting conductor', 'conductor');

export function kindsOfPool(): Generated {
  const differences = Object.values(JSON.parse(readFileSync(join(root, source), 'utf8')) as Readonly<Record<string, Difference>>);
  const rows = [
    ['Kind', 'What differs', 'Why'],
    ['---', '---', '---'],
    ...differences.map(({ kinds, what, why }) => [named(kinds), what, why]),
  ];
  const text = `\n${rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('')}\n`;
  return { outputs: [{ path: 'docs/concepts.md', place: betweenMarkers('kinds'), text }] };
}
