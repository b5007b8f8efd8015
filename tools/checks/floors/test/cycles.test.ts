import { expect, it } from '@jest/globals';
import { cycleFindings } from '../src/cycles.js';
import { readSource } from '../src/read-source.js';

const cyclesIn = (files: Readonly<Record<string, string>>): readonly (string | undefined)[] =>
  cycleFindings(Object.entries(files).map(([file, text]) => readSource(`src/${file}`, text))).map(({ what }) => /: (.*);/.exec(what)?.[1]);

it.each([
  "import { a } from '../a.js';",
  "import type { A } from '../a.js';",
  "export * from '../a.js';",
  "const load = () => import('../a.js');",
  "type A = import('../a.js').A;",
])('refuses a cycle that is closed by %s', (line) => {
  expect(cyclesIn({ 'a.ts': "import './b.mjs';", 'b.mjs': "import './deep/c.js';", 'deep/c.ts': line })).toEqual([
    'a.ts → b.mjs → deep/c.ts → a.ts',
  ]);
});

it('accepts two ways to the same file', () => {
  expect(cyclesIn({ 'a.ts': "import './b.js'; import './c.js';", 'b.ts': "import './c.js';", 'c.ts': "import 'a.js';" })).toEqual([]);
});
