import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { type Exports, readExports } from '../src/exports.js';
import { findNeededChangesets, type Release } from '../src/needed-changesets.js';

const name = '@scope/a';
const internal = `${name}/internal`;

/** The exports of a package, given its declarations by their paths from its `dist`. */
function exportsOf(declarations: Readonly<Record<string, string>>): Exports {
  const checkout = realpathSync(mkdtempSync(join(tmpdir(), 'exports-')));
  const exports = { './internal': { require: { types: './dist/internal.d.cts' } } };
  const files = { '../package.json': JSON.stringify({ name, exports }), ...declarations };
  try {
    for (const [path, text] of Object.entries(files)) {
      const file = join(checkout, 'packages/a/dist', path);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    return readExports(checkout);
  } finally {
    rmSync(checkout, { recursive: true });
  }
}

describe('the fingerprint of an export', () => {
  const entry = `import type { Options } from './options.cjs';
/** Waits. */
export declare function wait(options: Options): void;`;
  const options = `export interface Options { readonly limit: Limit; readonly next?: Options }
export type Limit = 'short' | 'long';
export type Unrelated = string;`;
  const files = { 'internal.d.cts': entry, 'options.d.cts': options };
  const original = exportsOf(files);

  const afterReplacing = (old: string, replacement: string): Exports =>
    exportsOf({
      'internal.d.cts': entry.replaceAll(old, replacement),
      'options.d.cts': options.replaceAll(old, replacement),
    });

  it.each([
    ['its result', '): void', '): number'],
    ['an added parameter', 'options: Options', 'options: Options, signal: object'],
    ['a field of its parameter', 'readonly limit', 'readonly deadline'],
    ['a field that is no longer optional', 'next?', 'next'],
    ['a type two references away', "'long'", "'endless'"],
  ])('changes with %s', (_, old, replacement) => {
    expect(afterReplacing(old, replacement)).not.toEqual(original);
  });

  it.each([
    ['a comment', 'Waits.', 'Waits for the limit.'],
    ['the name of a parameter', 'options:', '{ limit }:'],
    ['the name of a type that the entry does not export', 'Limit', 'Duration'],
    ['a type that it does not use', 'Unrelated = string', 'Unrelated = number'],
    ['the way a type is imported', 'options: Options', 'options: import("./options.cjs").Options'],
  ])('does not change with %s', (_, old, replacement) => {
    expect(afterReplacing(old, replacement)).toEqual(original);
  });

  it('does not change when the declaration moves to another file', () => {
    const moved = { 'internal.d.cts': "export { wait } from './wait.cjs';", 'wait.d.cts': entry };
    expect(exportsOf({ ...files, ...moved })).toEqual(original);
  });

  it('changes when a class is exported only as a type', () => {
    const after = (keywords: string) =>
      exportsOf({
        'internal.d.cts': `${keywords} { Busy } from './busy.cjs';`,
        'busy.d.cts': 'export declare class Busy {}',
      });
    expect(after('export type')).not.toEqual(after('export'));
  });

  it.each([
    ['changes with a declaration that it passes on', 'export { Limit } from', false],
    [
      'does not change with a type that it only uses',
      'export type Limits = Limit[]; import { Limit } from',
      true,
    ],
  ])('%s from another package', (_, statement, isSame) => {
    const withLimit = (type: string) =>
      exportsOf({
        'internal.d.cts': `${statement} '../../b/dist/limit.cjs';`,
        '../../b/dist/limit.d.cts': `export type Limit = ${type};`,
      });
    expect(isDeepStrictEqual(withLimit('string'), withLimit('number'))).toBe(isSame);
  });

  it('cannot be read from a package that is not built', () => {
    expect(() => exportsOf({})).toThrow('internal.d.cts is missing');
  });
});

describe.each([
  { entry: internal, now: {}, what: 'wait is gone', needs: 'minor' },
  { entry: internal, now: { wait: 'b' }, what: 'wait has another type', needs: 'minor' },
  { entry: internal, now: { wait: 'a', sleep: 'b' }, what: 'sleep is new', needs: 'patch' },
  { entry: name, now: {}, what: 'wait is gone', needs: 'minor' },
  { entry: name, now: { wait: 'b' }, what: 'wait has another type', needs: 'minor' },
  { entry: name, now: { wait: 'a', sleep: 'b' }, what: 'sleep is new', needs: 'patch' },
] as const)('if in $entry $what', ({ entry, now, what, needs }) => {
  const findWith = (...releases: Release[]) =>
    findNeededChangesets({ [entry]: { wait: 'a' } }, { [entry]: now }, releases);
  const demand = [{ place: entry, what: `${what}; add a ${needs} changeset for ${name}` }];

  it(`a ${needs} changeset is needed`, () => {
    expect(findWith()).toEqual(demand);
    expect(findWith({ name, type: needs })).toEqual([]);
  });

  it('a higher one is enough, and a lower one is not', () => {
    expect(findWith({ name, type: 'major' })).toEqual([]);
    expect(findWith({ name, type: needs === 'minor' ? 'patch' : 'none' })).toEqual(demand);
  });

  it('that of another package does not count', () => {
    expect(findWith({ name: '@scope/ab', type: 'major' })).toEqual(demand);
  });
});

it('unchanged exports need no changeset', () => {
  const exports = { [internal]: { wait: 'a' } };
  expect(findNeededChangesets(exports, exports, [])).toEqual([]);
});

it('an entry that is gone needs a minor changeset', () => {
  expect(findNeededChangesets({ [internal]: { wait: 'a' } }, {}, [])).toEqual([
    { place: internal, what: `wait is gone; add a minor changeset for ${name}` },
  ]);
});
