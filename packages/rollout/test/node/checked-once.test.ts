import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import * as internal from '@gardener-inplace/node-state/internal';

const sources = join(import.meta.dirname, '../../src');
const importOfPublicEntry =
  /^import \{([^}]*)\} from '@gardener-inplace\/node-state(?!\/internal)/gm;

function publicNamesIn(file: string): readonly string[] {
  const text = readFileSync(join(sources, file), 'utf8');
  return [...text.matchAll(importOfPublicEntry)].flatMap(
    ([, names = '']) => names.match(/\w+/g) ?? [],
  );
}

// The public `decodeNode` and its kin check their node at each call. The planner has checked it
// already, and calls them often.
it('imports no public function of node-state that has an unchecked version with the same name', () => {
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.ts'),
  );
  const imported = files.flatMap((file) => publicNamesIn(file).map((name) => ({ file, name })));
  expect(imported.map(({ name }) => name)).toContain('transitionNode');
  expect(imported.filter(({ name }) => name in internal)).toEqual([]);
});
