import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocks, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';

/** The stories beside this file fail unless every difference that they show has a true row. */
const differencesFile = 'packages/rollout/test/stories/differences.json';

/** What users call each kind, by its name in the stories. The table follows this order. */
const names = {
  conductor: '`roll`',
  'selecting conductor': '`roll` without permission to evict',
  Machines: "a Shoot's pool under the controller",
  'manual Machines': "a Shoot's manual pool under the controller",
  InPlacePool: 'an InPlacePool',
  'manual InPlacePool': 'a manual InPlacePool',
  planNodes: '`runNodeRollout`',
};

type Kind = keyof typeof names;

interface Difference {
  readonly kinds: readonly Kind[];
  readonly what: string;
  readonly why: string;
}

/** The name of the second kind of each pair is left out beside the first, which includes it. */
const includes: Readonly<Partial<Record<Kind, Kind>>> = {
  conductor: 'selecting conductor',
  Machines: 'manual Machines',
  InPlacePool: 'manual InPlacePool',
};

function describeKinds(kinds: readonly Kind[]): string {
  const included = kinds.map((kind) => includes[kind]);
  const list = kinds
    .filter((kind) => !included.includes(kind))
    .map((kind) => names[kind])
    .join(', and ');
  return list.charAt(0).toUpperCase() + list.slice(1);
}

const rank = ({ kinds }: Difference): number =>
  Object.keys(names).findIndex((kind) => kind === kinds[0]);

export function kindsOfPool(): Generated {
  const differences = Object.values(
    JSON.parse(readFileSync(join(root, differencesFile), 'utf8')) as Readonly<
      Record<string, Difference>
    >,
  );
  const lines = blocks(
    ['# Differences between kinds of pool'],
    prose(`What the manual says about "the controller" holds for every [kind of pool](../how-it-works.md#kinds-of-pool) that
      this project rolls out, with the exceptions below. \`roll\` is \`kubectl inplace roll\`. A Shoot's pool that Gardener
      rolls out by itself follows [Gardener's rules](../gardener/shoots.md#what-applies-to-a-shoot).`),
    table(
      ['Kind of pool', 'What differs', 'Why'],
      differences
        .toSorted((a, b) => rank(a) - rank(b))
        .map(({ kinds, what, why }) => [describeKinds(kinds), what, why]),
    ),
  );
  return { outputs: [page('docs/reference/kinds-of-pool.md', differencesFile, lines)] };
}
