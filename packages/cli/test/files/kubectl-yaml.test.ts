import { describe, expect, it } from '@jest/globals';
import { readAllObjects } from '../../src/files/read-objects.js';
import { readPolicy } from '../../src/files/read-policy.js';
import { runCommand, textInput } from '../run-command.js';

const read = async (text: string): Promise<unknown> =>
  (await readAllObjects({ stdin: textInput(text) }, '-'))[0].value;

// What sigs.k8s.io/yaml 1.6.0 makes of the same text.
describe('YAML is read as kubectl reads it', () => {
  it.each<[string, string, unknown]>([
    [
      'words for true and false',
      'a: yes\nb: on\nc: Off\nd: n\ne: yeS',
      { a: true, b: true, c: false, d: false, e: 'yeS' },
    ],
    [
      'in quotes or with a tag they are strings',
      `a: "yes"\nb: 'on'\nc: !!str no`,
      { a: 'yes', b: 'on', c: 'no' },
    ],
    [
      'file modes are octal',
      'a: 0644\nb: 0o17\nc: 0x1F\nd: 0b11\ne: -017\nf: 089',
      { a: 420, b: 15, c: 31, d: 3, e: -15, f: 89 },
    ],
    [
      'numbers',
      'a: 1_000\nb: 1.10\nc: .5\nd: 1e3\ne: +12\nf: -0',
      { a: 1000, b: 1.1, c: 0.5, d: 1000, e: 12, f: 0 },
    ],
    [
      'what only looks like a number',
      'a: 1.2.3\nb: 1:30\nc: 5Gi\nd: 0x\ne: +',
      { a: '1.2.3', b: '1:30', c: '5Gi', d: '0x', e: '+' },
    ],
    [
      'times are strings',
      'a: 2026-01-02\nb: 2026-01-02T03:04:05Z',
      { a: '2026-01-02', b: '2026-01-02T03:04:05Z' },
    ],
    ['nothing', 'a:\nb: ~\nc: NULL\nd: ""', { a: null, b: null, c: null, d: '' }],
    ['names of fields are strings', 'on: 1\n0x10: 2\n1.50: 3', { true: 1, 16: 2, 1.5: 3 }],
    ['other tags say nothing', 'a: !foo 1\nb: !foo {c: 2}', { a: '1', b: { c: 2 } }],
    ['tags of numbers', 'a: !!int "5"\nb: !!float 1', { a: 5, b: 1 }],
  ])('%s', async (_, text, expected) => {
    expect(await read(text)).toEqual(expected);
  });

  it.each<[string, string, unknown]>([
    ['a map', 'x: &x {b: 1, c: 2}\na: {<<: *x, c: 3}', { b: 1, c: 3 }],
    ['a map after other fields, which it overrides', 'x: &x {b: 1}\na: {b: 0, <<: *x}', { b: 1 }],
    [
      'several maps, of which the first wins',
      'x: &x {b: 1}\nz: &z {b: 2, c: 2}\na: {<<: [*x, *z]}',
      { b: 1, c: 2 },
    ],
    [
      'a map with merges of its own',
      'x: &x {b: 1}\nz: &z {<<: *x, c: 2}\na: {<<: *z, d: 3}',
      { b: 1, c: 2, d: 3 },
    ],
    ['nothing where the key is quoted', 'a: {"<<": {b: 1}}', { '<<': { b: 1 } }],
  ])('<< merges %s', async (_, text, expected) => {
    expect(await read(text)).toMatchObject({ a: expected });
  });

  it.each([
    ['a merge of no map', 'a: {<<: 5}'],
    ['an infinite number', 'a: .inf'],
    ['a tag that the value contradicts', 'a: !!int x'],
    ['an invisible character', 'a: x\u0007'],
    ['a byte order mark where two files were put together', 'a: 1\n\uFEFFb: 2'],
  ])('refuses %s', async (_, text) => {
    expect((await runCommand(['lint', '-f', '-'], { stdin: text })).stderr).toMatch(
      /^error: .*\(NOT_YAML\)\n {2}where: stdin:\d/,
    );
  });

  it('refuses merges that multiply', async () => {
    const chain = Array.from(
      { length: 40 },
      (_, i) => `a${i + 1}: &a${i + 1} {<<: [*a${i}, *a${i}], k${i}: 1}`,
    ).join('\n');
    expect(
      (await runCommand(['lint', '-f', '-'], { stdin: `a0: &a0 {x: 1}\n${chain}` })).stderr,
    ).toMatch(/^error: .*\(NOT_YAML\)/);
  });
});

it.each([
  ['alone', ''],
  ['under its key', 'policy:\n'],
  ['in a configuration', 'namespace: no\npolicy:\n'],
])('a policy is read alike %s', async (_, head) => {
  const text = `${head}  owner: no\n  skipForeignCordons: no\n  <<: {canary: 1_0}\n  window: {start: 22:00, end: 04:00}\n`;
  expect(
    await readPolicy({ flags: { policy: '-' }, stdin: textInput(text), stderr: process.stderr }),
  ).toEqual({
    owner: 'no',
    skipForeignCordons: false,
    canary: 10,
    window: { start: '22:00', end: '04:00' },
  });
});
