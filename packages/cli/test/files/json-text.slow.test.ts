import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { parseJson } from '../../src/files/json-text.js';
import { readAllObjects } from '../../src/files/read-objects.js';
import { runCommand, textInput } from '../run-command.js';

const read = (text: string) => readAllObjects({ stdin: textInput(text) }, '-');

describe('JSON files', () => {
  it('name the line of a field, or of the nearest one above it', async () => {
    const value = {
      kind: 'A',
      spec: { 'x.y/z': 'a "}\\', pools: [{ name: 'a' }, { name: 'b', zones: [] }] },
    };
    const [object] = await read(`\n${JSON.stringify(value, null, 2)}\n`);
    expect(object.value).toEqual(value);
    expect([
      object.where(),
      object.where('spec.pools[1].name'),
      object.where('spec[x.y/z]'),
    ]).toEqual(['stdin:2', 'stdin:11', 'stdin:5']);
    expect([object.where('spec.pools[1].zones[0].deep'), object.where('spec.pools[7]')]).toEqual([
      'stdin:12',
      'stdin:6',
    ]);
  });

  it('may hold one object after the other, as jq -c prints them', async () => {
    const objects = await read('{"kind":"A"}\n{"kind":"B"} {"kind":"C"}\n');
    expect(objects.map(({ value, where }) => [where(), value['kind']])).toEqual([
      ['stdin:1', 'A'],
      ['stdin:2', 'B'],
      ['stdin:2', 'C'],
    ]);
  });

  it('may be YAML that only begins like JSON', async () => {
    expect(
      (await read('{kind: A}\n---\n{"kind": "B"}\n')).map(({ value }) => value['kind']),
    ).toEqual(['A', 'B']);
    expect((await read('{"kind": "A", # first\n}\n'))[0].value).toEqual({ kind: 'A' });
  });

  it('say where a large one is broken, without reading it as YAML', async () => {
    const items = Array.from(
      { length: 40_000 },
      (_, i) => `{"kind":"Node","metadata":{"name":"n${i}"}}`,
    ).join(',\n');
    expect(
      (await runCommand(['lint', '-f', '-'], { stdin: `{"kind":"List","items":[\n${items}` }))
        .stderr,
    ).toMatch(/\(NOT_YAML\)\n {2}where: stdin:40001\n/);
  });

  it('are found again at each place, whatever they hold', () => {
    fc.assert(
      fc.property(
        fc.dictionary(fc.stringMatching(/^[^[\].]+$/), fc.jsonValue(), { minKeys: 1 }),
        fc.nat(3),
        (value, indent) => {
          const text = JSON.stringify(value, null, indent);
          const offset = parseJson(text)[0]?.offset;
          for (const name of Object.keys(value)) {
            expect(text.slice(offset?.(`[${name}]`)).startsWith(JSON.stringify(name))).toBe(true);
          }
        },
      ),
    );
  });
});
