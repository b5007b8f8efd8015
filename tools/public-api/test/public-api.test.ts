import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { sortByExceptions } from '../src/exceptions.js';
import { compareSurfaces } from '../src/programs/compare-surfaces.js';
import { checkConfigurations } from '../src/programs/configurations.js';
import { helpPages } from '../src/programs/help-pages.js';
import { describe as tell } from '../src/report.js';
import { comparePackages } from '../src/types/compare-packages.js';
import {
  bare,
  type Declarations,
  packDeclarations,
  unpackDeclarations,
} from '../src/types/declarations.js';
import { breaking, type Case, harmless } from './cases.js';

const all = [...breaking, ...harmless.map((each) => ({ ...each, told: [] }))];
const treeOf = (side: 'before' | 'after'): Declarations =>
  new Map(
    all.map((each, index) => [`case-${index}/index.d.ts`, bare(`${each[side]}\nexport {};\n`)]),
  );

/** One compiler for all cases: starting it takes longer than they do. */
const breakingChanges = comparePackages(treeOf('before'), treeOf('after'));
const toldOf = (wanted: Omit<Case, 'told'>): readonly string[] => {
  const name = `case-${all.findIndex(({ title }) => title === wanted.title)}: `;
  return breakingChanges
    .filter(({ place }) => place.startsWith(name))
    .map(({ place, what }) => `${place.slice(name.length)}: ${what}`);
};

describe('declarations that break programs', () => {
  it.each(breaking)('$title', (wanted) => {
    expect(toldOf(wanted)).toEqual(wanted.told);
  });
});

describe('declarations that break nothing', () => {
  it.each(harmless)('$title', (wanted) => {
    expect(toldOf(wanted)).toEqual([]);
  });
});

const help = `# tool
| command | answers |

## show

| flag | meaning |
| --- | --- |
| \`-o, --output FORMAT\` | json |
| \`--format dot\\|svg\` | language |
| \`--all\` | everything |

## stop
`;

describe('programs', () => {
  it('tell their commands and flags in their help', () => {
    expect(helpPages(help)).toEqual({
      'kubectl inplace': ['show', 'stop'],
      'kubectl inplace show': ['--all', '--format=dot', '--format=svg', '--output=', '-o'],
      'kubectl inplace stop': [],
    });
  });

  it.each([
    [
      'a command is gone',
      help.replace(/## stop\n/, ''),
      ['kubectl inplace: no longer has stop', 'kubectl inplace stop: is gone'],
    ],
    [
      'a flag is gone',
      help.replace(/.*--all.*\n/, ''),
      ['kubectl inplace show: no longer has --all'],
    ],
    ['a short flag is gone', help.replace('-o, ', ''), ['kubectl inplace show: no longer has -o']],
    [
      'a value is gone',
      help.replace('dot\\|svg', 'dot\\|png'),
      ['kubectl inplace show: no longer has --format=svg'],
    ],
    [
      'a flag wants a value',
      help.replace('--all', '--all POOLS'),
      ['kubectl inplace show: no longer has --all'],
    ],
    [
      'a command and a flag are new',
      `${help.replace('| `--all`', '| `--new` | x |\n| `--all`')}\n## more\n`,
      [],
    ],
  ])('%s', (_, after, told) => {
    expect(
      compareSurfaces(helpPages(help), helpPages(after)).map(
        ({ place, what }) => `${place}: ${what}`,
      ),
    ).toEqual(told);
  });

  it('lose no path unnoticed', () => {
    const paths = { 'paths of the webhook': ['/validate/shoots', '/extender/filter'] };
    expect(compareSurfaces(paths, { 'paths of the webhook': ['/validate/shoots'] })).toEqual([
      { place: 'paths of the webhook', what: 'no longer has /extender/filter' },
    ]);
  });
});

it('configurations that a program refuses are told with its complaint', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'public-api-test-'));
  writeFileSync(join(directory, 'tool.yaml'), 'order: oldest\n---\nsize: 1\n');
  const tool = async (text: string): Promise<string | undefined> =>
    text.includes('order') ? 'order: there is no such field' : undefined;
  try {
    expect(await checkConfigurations(directory, { tool })).toEqual([
      { place: 'configuration of tool', what: 'is no longer taken: order: there is no such field' },
    ]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});

it('a baseline without a folder of configurations passes', async () => {
  expect(await checkConfigurations(join(import.meta.dirname, 'no-such-folder'), {})).toEqual([]);
});

describe('exceptions', () => {
  const differences = [
    { place: 'api: a', what: 'is gone' },
    { place: 'api: Reason.code', what: 'may be "new" now; it was "old"' },
  ];

  it.each([
    ['nothing is meant', [], 2, 0],
    ['one place is meant', [{ place: 'api: a', reason: 'it was wrong' }], 1, 0],
    [
      'a kind of place is meant',
      [{ place: 'api: *.code', what: 'may be', reason: 'codes grow' }],
      1,
      0,
    ],
    [
      'another difference there is meant',
      [{ place: 'api: a', what: 'may be', reason: 'it was wrong' }],
      2,
      1,
    ],
  ])('%s', (_, exceptions, open, idle) => {
    const sorted = sortByExceptions(differences, exceptions);
    expect([sorted.open.length, sorted.meant.length, sorted.idle.length]).toEqual([
      open,
      2 - open,
      idle,
    ]);
  });

  it('are asked for by the line that would be added', () => {
    const text = tell(sortByExceptions(differences, []), 'abc1234');
    expect(text).toContain(
      '2 differences break programs written against abc1234:\n\napi: a\n  is gone\n',
    );
    expect(text).toContain(
      '{"place":"api: a","what":"is gone","reason":"a corrected wrong result: …"}',
    );
  });
});

it('every entry of a package counts, and is named as it is imported', () => {
  const rules = (text: string): Declarations =>
    new Map([
      ['entries.json', '{"validation/rules":"validation/rules/all.d.ts"}'],
      ['validation/index.d.ts', 'export {};\n'],
      ['validation/rules/all.d.ts', `export declare const rule: "${text}";\n`],
    ]);
  expect(comparePackages(rules('a'), rules('b'))).toEqual([
    { place: 'validation/rules: rule', what: 'may be "b" now; it was "a"' },
  ]);
  expect(comparePackages(rules('a'), new Map([['validation/index.d.ts', 'export {};\n']]))).toEqual(
    [{ place: 'validation/rules', what: 'can no longer be imported' }],
  );
});

it('declarations survive being written down', () => {
  const declarations = new Map([
    ['api/index.d.ts', 'export * from "./kinds/meta.js";\n'],
    ['api/kinds/meta.d.ts', 'export interface Meta {\n readonly name: string;\n}\n'],
  ]);
  expect(unpackDeclarations(packDeclarations(declarations))).toEqual(declarations);
});
