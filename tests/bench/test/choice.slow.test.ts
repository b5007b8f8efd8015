import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { chooseMeasurements, type Flags } from '../src/choice.js';

const pages = ['../../../docs/reference/performance.md', '../README.md'].map((path) =>
  readFileSync(new URL(path, import.meta.url), 'utf8'),
);

/** The texts of `--only` in a part of a page: in its commands, in parentheses and in its tables. */
const namesIn = (text: string): readonly string[] =>
  [...text.matchAll(/(?:--only |\| `|\(`)'([^']+)'/g)].map(([, name]) => name!);

describe('the flags of the benchmark', () => {
  it.each<[Flags, string[]]>([
    [{}, ['comparison']],
    [{ all: true }, ['comparison', 'ceiling']],
    [{ only: 'forecast' }, ['ceiling']],
    [{ only: 'no such row' }, []],
  ])('%j choose rows of the kinds %j', (flags, kinds) => {
    expect([...new Set(chooseMeasurements(flags).map(({ kind }) => kind))]).toEqual(kinds);
  });

  it('leave out the long rows of a smoke run', () => {
    expect(chooseMeasurements({ smoke: true, only: 'fleet' })).toHaveLength(0);
    expect(chooseMeasurements({ smoke: true, only: 'installed size' })).toHaveLength(1);
  });
});

describe('the page on performance and the README', () => {
  it('name only rows that exist', () => {
    const names = pages.flatMap(namesIn);
    expect(names).toContain('forecast');
    expect(names.filter((only) => chooseMeasurements({ only }).length === 0)).toEqual([]);
  });

  it('have every comparison in the first table of one of them', () => {
    const listed = pages.flatMap((page) => namesIn(/(?:^\|.*\n)+/m.exec(page)![0]));
    const names = chooseMeasurements({}).flatMap(({ measurement }) => measurement.names);
    expect(names.filter((name) => !listed.some((text) => name.includes(text)))).toEqual([]);
  });
});
