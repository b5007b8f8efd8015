import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocks, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';

/** The stories beside this file fail unless every difference that they show has a true row. */
const differencesFile = 'packages/rollout/test/stories/differences.json';

/** What users call each kind, by its name in the stories. */
const names = {
  conductor: '`roll` with permission to evict',
  'selecting conductor': '`roll` without permission to evict',
  Machines: "a Shoot's automatic pool under the controller",
  'manual Machines': "a Shoot's manual pool under the controller",
  InPlacePool: 'an automatic InPlacePool',
  'manual InPlacePool': 'a manual InPlacePool',
  planNodes: '`runNodeRollout`',
};

type Kind = keyof typeof names;

interface Difference {
  readonly kinds: readonly Kind[];
  readonly what: string;
  readonly why: string;
}

/** Two kinds that have one name if a difference applies to both. */
const pairs: readonly (readonly [Kind, Kind, string])[] = [
  ['conductor', 'selecting conductor', '`roll`'],
  ['Machines', 'manual Machines', "a Shoot's pool under the controller"],
  ['InPlacePool', 'manual InPlacePool', 'an InPlacePool'],
];

function describeKinds(kinds: readonly Kind[]): string {
  const wholePairs = pairs.filter(([a, b]) => kinds.includes(a) && kinds.includes(b));
  const nameOf = (kind: Kind) => wholePairs.find((pair) => pair.includes(kind))?.[2] ?? names[kind];
  const list = [...new Set(kinds.map(nameOf))].join(', and ');
  return list.charAt(0).toUpperCase() + list.slice(1);
}

export function kindsOfPool(): Generated {
  const differences = Object.values(
    JSON.parse(readFileSync(join(root, differencesFile), 'utf8')) as Readonly<
      Record<string, Difference>
    >,
  );
  const rows = differences
    .map(({ kinds, what, why }) => [describeKinds(kinds), what, why] as const)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  const lines = blocks(
    ['# Differences between kinds of pool'],
    prose(`What the manual says about "the controller" holds for every [kind of pool](../how-it-works.md#kinds-of-pool) that
      this project rolls out, with the exceptions below. \`roll\` is \`kubectl inplace roll\`. A Shoot's pool that Gardener
      rolls out by itself follows [Gardener's rules](../gardener/shoots.md#what-applies-to-a-shoot).`),
    table(['Kind of pool', 'What differs', 'Why'], rows),
  );
  return { outputs: [page('docs/reference/kinds-of-pool.md', differencesFile, lines)] };
}
