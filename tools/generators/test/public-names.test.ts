import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { listNames, readEntries } from '../src/pages/public-names.js';

/** Reads the package `sample`, which has an entry for each source. */
function readSample(sources: Readonly<Record<string, string>>) {
  const packages = mkdtempSync(join(tmpdir(), 'public-names-'));
  const exports: Record<string, unknown> = { './package.json': './package.json' };
  mkdirSync(join(packages, 'sample'));
  for (const [name, text] of Object.entries(sources)) {
    writeFileSync(join(packages, 'sample', `${name}.ts`), text);
    exports[name === 'index' ? '.' : `./${name}`] = { '@gardener-inplace/source': `./${name}.ts` };
  }
  writeFileSync(join(packages, 'sample/package.json'), JSON.stringify({ exports }));
  try {
    return readEntries(packages);
  } finally {
    rmSync(packages, { recursive: true });
  }
}

it('lists the values and types of every entry but internal', () => {
  const entries = readSample({
    rules: 'export const rule = 1; export const all = [rule]; export interface Rule {}',
    index: "export * from './rules.js'; export { Problem, type Queue } from './internal.js';",
    internal: 'export class Problem {} export class Queue {} export const hidden = 1;',
  });
  expect(listNames(entries).outputs[0]?.text.split('\n').slice(2)).toEqual([
    'All public entries (values: 5)',
    '',
    'sample (values: 3)',
    '  value Problem',
    '  value all',
    '  value rule',
    '  type Queue',
    '  type Rule',
    '',
    'sample/rules (values: 2)',
    '  value all',
    '  value rule',
    '  type Rule',
    '',
  ]);
});

it('refuses the functions that would always hold in an if', () => {
  const index = `type Result<T> = { ok: true; value: T } | { ok: false };
    export declare function isSame(a: string): Result<boolean>;
    export declare const needsDrain: (node: object) => { reason: string };
    export declare function crossesMinor(a: string): Result<boolean>;
    export declare function isReady(node: object): boolean;
    export declare function isText(value: unknown): value is string;
    export declare function minorSkipResult(a: string): Result<boolean>;
    export declare function issuesOf(node: object): string[];
    export declare function skipsMinor(a: string): Result<boolean>;`;
  const { problems = [] } = listNames(readSample({ index }));
  expect(problems.map((problem) => problem.split(' ')[1]).sort()).toEqual([
    'crossesMinor',
    'isSame',
    'needsDrain',
    'skipsMinor',
  ]);
});

it.each([
  [150, []],
  [151, [expect.stringContaining('301 values, and the limit is 300')]],
])('counts the same names in two entries twice: 150 and %d', (length, problems) => {
  const names = Array.from({ length }, (_, index) => `name${index}`);
  const entries = [
    { entry: 'api', values: names.slice(0, 150), types: ['Shoot'], problems: [] },
    { entry: 'api/helpers', values: names, types: [], problems: [] },
  ];
  expect(listNames(entries).problems).toEqual(problems);
});
