import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocks, codeList, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';

/**
 * The stories beside this file fail unless each row is true, and every difference that they show
 * has a row.
 */
const differencesFile = 'packages/rollout/test/stories/differences.json';

interface Difference {
  readonly kinds: readonly string[];
  readonly what: string;
  readonly why: string;
}

/** By their names in the stories. */
const meanings = {
  InPlacePool: 'An InPlacePool, in a cluster without Gardener.',
  'manual InPlacePool': 'An InPlacePool in which you select each node.',
  Machines: "A Shoot's pool under this project's controller.",
  'manual Machines':
    "A Shoot's pool under this project's controller, in which you select each node.",
  conductor: "A Shoot's manual pool under `kubectl inplace roll`.",
  'selecting conductor':
    "A Shoot's manual pool in which `roll` only selects nodes, and leaves the drain to Gardener.",
  planNodes: 'A pool under `runNodeRollout`, or under your own controller that calls `planNodes`.',
};

export function kindsOfPool(): Generated {
  const differences = Object.values(
    JSON.parse(readFileSync(join(root, differencesFile), 'utf8')) as Readonly<
      Record<string, Difference>
    >,
  );
  const lines = blocks(
    ['# Kinds of pool'],
    prose(`One planner rolls out every [kind of pool](../how-it-works.md#kinds-of-pool), so a rule normally holds for all kinds. This
      page lists the intended exceptions, for maintainers who change the planner. The traits that the planner reads for each kind
      stand side by side in [\`kinds.ts\`](../../packages/rollout/src/core/kinds.ts).

      The tests in \`packages/rollout/test/stories\` run the same scenarios against each kind. They fail if a difference is missing from
      [\`differences.json\`](../../${differencesFile}), or if no scenario shows a listed difference. To add a difference, edit that file and run
      \`npm run generate\`.`),
    ['## Names in the tests'],
    table(
      ['Name', 'Kind of pool'],
      Object.entries(meanings).map(([name, meaning]) => [`\`${name}\``, meaning]),
    ),
    ['## Differences'],
    table(
      ['Kinds', 'What differs', 'Why'],
      differences.map(({ kinds, what, why }) => [codeList(kinds), what, why]),
    ),
  );
  return { outputs: [page('docs/maintainers/kinds-of-pool.md', differencesFile, lines)] };
}
