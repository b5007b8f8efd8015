// The record is meant to be understood from its own folder. These tests keep a new field from
// lacking its explanation, and a moved file from leaving a wrong path behind.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';

const source = new URL('../../../src/', import.meta.url);
const folder = new URL('core/record/', source);

/** Returns the fields of an interface, each with the comments between it and the field before. */
function readFields(file: string, type: string): readonly { name: string; comment: string }[] {
  const text = readFileSync(new URL(file, folder), 'utf8');
  const [body = ''] = new RegExp(`^export interface ${type} \\{$.*?^\\}$`, 'ms').exec(text) ?? [];

  return [...body.matchAll(/(.*?)^ {2}readonly (\w+)/gms)].map(([, comment = '', name = '']) => ({
    name,
    comment: comment.replaceAll(/\n +\* ?/g, ' '),
  }));
}

it.each([
  { file: 'record.ts', type: 'PoolRecord' },
  { file: 'progress.ts', type: 'RolloutProgress' },
])('each field of $type says who writes it, and when it is removed', ({ file, type }) => {
  const fields = readFields(file, type);
  const unexplained = fields.filter(({ comment }) => !/Written by .*remove/is.test(comment));

  expect(fields).not.toEqual([]);
  expect(unexplained.map(({ name }) => name)).toEqual([]);
});

it('every file that the comments of the record name exists', () => {
  const paths = readdirSync(folder).flatMap(
    (file) => readFileSync(new URL(file, folder), 'utf8').match(/(?<=`)[\w/-]+\.ts(?=`)/g) ?? [],
  );
  const exists = (path: string): boolean =>
    existsSync(new URL(path, source)) || existsSync(new URL(`core/${path}`, source));

  expect(paths).toContain('proof/soak.ts');
  expect(paths.filter((path) => !exists(path))).toEqual([]);
});
