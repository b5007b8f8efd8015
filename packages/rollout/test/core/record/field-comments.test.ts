// A record is meant to be understood from its own comments. These tests keep a new field from
// lacking its explanation, and a moved file from leaving a wrong path behind.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';

const source = new URL('../../../src/', import.meta.url);
const readSource = (file: string): string => readFileSync(new URL(file, source), 'utf8');

const records = [
  { file: 'core/record/record.ts', type: 'PoolRecord' },
  { file: 'core/record/progress.ts', type: 'RolloutProgress' },
  { file: 'drivers/nodes/record.ts', type: 'NodesRecord' },
  { file: 'drivers/conductor/record.ts', type: 'ConductorRecord' },
  { file: 'drivers/conductor/record-slot.ts', type: 'ConductedUpdate' },
  { file: 'drivers/conductor/record-slot.ts', type: 'ConductorSlot' },
];

/** Returns the fields of an interface, each with the comments between it and the field before. */
function readFields(file: string, type: string): readonly { name: string; comment: string }[] {
  const declaration = new RegExp(`^export interface ${type} .*?^\\}$`, 'ms');
  const [body = ''] = declaration.exec(readSource(file)) ?? [];

  return [...body.matchAll(/(.*?)^ {2}readonly (\w+)/gms)].map(([, comment = '', name = '']) => ({
    name,
    comment: comment.replaceAll(/\n +\* ?/g, ' '),
  }));
}

it.each(records)(
  'each field of $type says who writes it, and when it is removed',
  ({ file, type }) => {
    const fields = readFields(file, type);
    const unexplained = fields.filter(({ comment }) => !/Written by .*remove/is.test(comment));

    expect(fields).not.toEqual([]);
    expect(unexplained.map(({ name }) => name)).toEqual([]);
  },
);

it('every file that the comments of a record name exists', () => {
  const coreFiles = readdirSync(new URL('core/record/', source)).map(
    (name) => `core/record/${name}`,
  );
  const files = new Set([...coreFiles, ...records.map(({ file }) => file)]);
  const mentions = [...files].flatMap((file) => readPaths(file).map((path) => ({ file, path })));

  expect(mentions).toContainEqual({ file: 'core/record/progress.ts', path: 'proof/soak.ts' });
  expect(mentions.filter(({ file, path }) => !exists(file, path))).toEqual([]);
});

function readPaths(file: string): readonly string[] {
  return readSource(file).match(/(?<=`)[\w/-]+\.ts(?=`)/g) ?? [];
}

/** A path is relative to `src/`, to `core/`, or to the file that names it. */
function exists(file: string, path: string): boolean {
  return ['.', 'core/', file].some((base) => existsSync(new URL(path, new URL(base, source))));
}
