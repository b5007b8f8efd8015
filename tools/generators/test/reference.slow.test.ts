import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { codeBlock } from '../src/markdown.js';
import { type Reference, referenceOf } from '../src/reference/reference.js';

type Files = Readonly<Record<string, string>>;

const head = (...names: string[]): string =>
  `/**\n * Bakes.\n *\n * - Start: ${names.map((name) => `{@link ${name}}`).join(', ')}\n */\n\n`;
const value = (name: string): string => `/** Described. */\nexport const ${name} = 1;\n`;
const numbered = (count: number): string => {
  const names = Array.from({ length: count }, (_, index) => `value${index}`);
  return head(...names) + names.map(value).join('');
};
const valid = head('one') + value('one');

/** Each case is a package. A problem is given without the package's folder. */
const refusals: readonly (readonly [title: string, files: Files, problem: string])[] = [
  [
    'no head comment',
    { 'src/index.ts': value('one') },
    'src/index.ts: names no main API: start the file with a doc comment that has a {@link} to each of its values',
  ],
  ['16 values', { 'src/index.ts': numbered(16) }, 'src/index.ts: the main API has 16 values; the limit is 15'],
  [
    'a name that is not exported',
    { 'src/index.ts': head('two') + value('one') },
    'src/index.ts: the main API names two, which is not a value that this file exports',
  ],
  [
    'a type in the main API',
    { 'src/index.ts': `${head('Loaf')}/** Described. */\nexport type Loaf = string;` },
    'src/index.ts: the main API names Loaf, which is not a value that this file exports',
  ],
  [
    'a class in the main API that is exported as a type',
    { 'src/index.ts': `${head('Oven')}export type { Oven } from './other.js';`, 'src/other.ts': '/** Described. */\nexport class Oven {}' },
    'src/index.ts: the main API names Oven, which is not a value that this file exports',
  ],
  [
    'a deprecated value in the main API',
    { 'src/index.ts': `${head('one')}/** @deprecated Use two. */\nexport const one = 1;` },
    'src/index.ts: the main API names one, which is deprecated: name its successor',
  ],
  ['a bare value', { 'src/index.ts': `${valid}export const two = 2;` }, 'src/index.ts: the export two needs a doc comment'],
  ['a bare type', { 'src/index.ts': `${valid}export type Loaf = string;` }, 'src/index.ts: the export Loaf needs a doc comment'],
  [
    'a comment with only an example',
    { 'src/index.ts': `${valid}/** @example two */\nexport const two = 2;` },
    'src/index.ts: the export two needs a doc comment',
  ],
  [
    'a deprecation without advice',
    { 'src/index.ts': `${valid}/** @deprecated */\nexport const two = 2;` },
    'src/index.ts: the export two needs a doc comment',
  ],
  [
    'a bare type behind export *',
    { 'src/index.ts': `${valid}export type * from './other.generated.js';`, 'src/other.generated.ts': 'export type Loaf = string;' },
    'src/other.generated.ts: the export Loaf needs a doc comment',
  ],
  [
    'a bare export of a narrow entry',
    { 'src/index.ts': valid, 'src/narrow.ts': 'export const two = 2;' },
    'src/narrow.ts: the export two needs a doc comment',
  ],
  [
    'a bare option',
    { 'src/index.ts': `${head('bake')}/** Described. */\nexport declare function bake(options: {\nminutes: number }): void;` },
    'src/index.ts:9:1: the field minutes of the main API needs a doc comment',
  ],
  [
    'a bare field of a promised list',
    { 'src/index.ts': `${head('bake')}/** Described. */\nexport declare function bake(): Promise<{\ngrams: number }[] | undefined>;` },
    'src/index.ts:9:1: the field grams of the main API needs a doc comment',
  ],
  [
    'a README without the main API',
    { 'src/index.ts': valid, 'README.md': '# Bread\n' },
    'README.md: add a paragraph that starts with "Main API:"; the generator fills it in',
  ],
];

const bakery: Files = {
  'README.md': '# Bakery\n\nMain API: `stale`,\n`older`.\n\nMore.\n',
  'src/index.ts': `${head('knead', 'bakeLoaf')}
export { value0 } from '../../fifteen/src/index.js';
export * from './narrow.js';
type Result<T> = { ok: true; value: T } | { ok: false; error: string };
/** How to bake. */
export interface BakeOptions {
  /** Default: 40. */
  readonly minutes?: number | undefined;
}
interface Weighed<T> {
  /** What the scale shows. */
  readonly weight: T;
}
/**
 * Bakes one loaf.
 * @example bakeLoaf({})
 */
export declare function bakeLoaf({ minutes }: BakeOptions): Promise<readonly Weighed<string>[]>;
/**
 * Makes dough.
 * @param flour any kind
 */
export declare function knead(flour: string, options?: BakeOptions): Result<Weighed<number>>;
/** Prefer \`bakeLoaf\`. */
export const heat = (degrees: number) => degrees > 200;
/** @deprecated Use \`heat\`. */
export const aWarm = heat;
`,
  'src/narrow.ts': '/** Cuts bread. */\nexport declare function slice(count: number): string[];',
};

let repository: string;
let reference: Reference;

function writePackage(folder: string, files: Files): void {
  const entry = (file: string) => ({ '@gardener-inplace/source': `./src/${file}.ts` });
  const exports = { '.': entry('index'), ...('src/narrow.ts' in files && { './narrow': entry('narrow') }) };
  const all = { 'package.json': JSON.stringify({ name: folder, type: 'module', exports }), 'README.md': 'Main API:\n', ...files };
  for (const [path, text] of Object.entries(all)) {
    const file = join(repository, 'packages', folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

const problemsIn = (folder: string): string[] =>
  reference.problems.filter((each) => each.startsWith(`packages/${folder}/`)).map((each) => each.slice(`packages/${folder}/`.length));

// One repository for all cases, since each start of the compiler takes seconds.
beforeAll(() => {
  repository = mkdtempSync(join(tmpdir(), 'reference-'));
  for (const [index, [, files]] of refusals.entries()) writePackage(`case${index}`, files);
  writePackage('fifteen', { 'src/index.ts': numbered(15) });
  writePackage('bakery', bakery);
  reference = referenceOf(repository);
});
afterAll(() => rmSync(repository, { recursive: true, force: true }));

describe('the generator', () => {
  it.each(refusals.map(([title, , problem], index) => ({ title, problem, index })))('refuses $title', ({ problem, index }) => {
    expect(problemsIn(`case${index}`)).toEqual([problem]);
  });

  it.each(['fifteen', 'bakery'])('accepts the package %s', (folder) => {
    expect(problemsIn(folder)).toEqual([]);
  });

  it("replaces a README's main API and nothing else", () => {
    expect(reference.files.get('packages/bakery/README.md')).toBe('# Bakery\n\nMain API: `knead`, `bakeLoaf`.\n\nMore.\n');
  });

  it('starts a page with the main API in reading order, and ends it with deprecated names', () => {
    expect(reference.files.get('docs/reference/bakery.md')!.split('\n').filter(Boolean).slice(1)).toEqual([
      '# bakery',
      'Bakes.',
      '- Start: [`knead`](#knead), [`bakeLoaf`](#bakeloaf)',
      '## Main API',
      '`Result<T>` is `{ ok: true, value }` or `{ ok: false, error }`.',
      '### knead',
      '```text',
      'knead(flour: string, options?: BakeOptions): Result<Weighed<number>>',
      '```',
      'Makes dough.',
      '- **`flour`**: any kind.',
      '- **`options`**',
      '  - `minutes?: number`: Default: 40.',
      '- **`value` of the result**',
      '  - `weight: number`: What the scale shows.',
      '### bakeLoaf',
      '```text',
      'bakeLoaf(options: BakeOptions): Promise<readonly Weighed<string>[]>',
      '```',
      'Bakes one loaf. Example:',
      '```text',
      'bakeLoaf({})',
      '```',
      '- **`options`**: fields as in [`knead`](#knead).',
      '- **Result**',
      '  - `weight: string`: What the scale shows.',
      '## Building blocks',
      '- `heat(degrees): boolean`: Prefer [`bakeLoaf`](#bakeloaf).',
      '## Types',
      '- `BakeOptions`: How to bake.',
      '## bakery/narrow',
      'The root entry also exports them all.',
      '- `slice(count): string[]`: Cuts bread.',
      '## From other packages',
      '- `value0`: Re-exported from [fifteen](fifteen.md#value0).',
      '## Deprecated',
      '- `aWarm(degrees): boolean`: Deprecated: Use `heat`.',
    ]);
  });
});

describe('a line of an example that is wider than the page', () => {
  const long = 'x'.repeat(110);

  it.each([
    ['is broken after a comma outside strings', `f(${long}, 'a, b and more', c);`, [`f(${long},`, `  'a, b and more', c);`]],
    ['is broken before its comment', `f(${long}); // [1, 2]`, [`f(${long});`, '// [1, 2]']],
    ['stays a comment', `// [${long}, second, third]`, [`// [${long},`, '// second, third]']],
  ])('%s', (_, line, lines) => {
    expect(codeBlock(line).slice(1, -1)).toEqual(lines);
  });
});
