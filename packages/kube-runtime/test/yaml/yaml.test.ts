import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { configTypes } from '../../src/program/config-schema.js';
import { defineConfig } from '../../src/program/define-config.js';
import { parseYaml, parseYamlDocuments, stringifyYaml, YamlError } from '../../src/yaml.js';
import { kubeconfigYaml } from '../../src/yaml/values.js';

function errorOf(text: string): YamlError {
  try {
    parseYaml(text);
  } catch (error) {
    if (error instanceof YamlError) return error;
  }
  throw new Error('the text was read');
}

// What sigs.k8s.io/yaml 1.6.0 makes of the same text.
describe('parseYaml', () => {
  it.each<[string, unknown]>([
    ['0x600508b1001c4d5e6f7a', '0x600508b1001c4d5e6f7a'],
    ['0xffffffffffffffff', 2 ** 64],
    ['+0xffffffffffffffff', '+0xffffffffffffffff'],
    ['-0x8000000000000001', '-0x8000000000000001'],
    [`0b${'1'.repeat(65)}`, `0b${'1'.repeat(65)}`],
    ['07777777777777777777777777', 7.777777777777778e24],
    ['12e34567', '12e34567'],
    ['-_1', -1],
    ['._5', '._5'],
    ['22:00', '22:00'],
    ['!!binary aGk=', 'hi'],
    ['[\n  1,\n]', [1]],
    ['{\n"b": 1,\n\t"c": 2\n}', { b: 1, c: 2 }],
    ['\t[1,\t"b\tc"]', [1, 'b\tc']],
    ['"one\ntwo"', 'one two'],
  ])('reads %j as kubectl does', (text, value) => {
    expect(parseYaml(`a: ${text}\n`)).toEqual({ a: value });
  });

  it('keeps a key called __proto__ as a key', () => {
    expect(JSON.stringify(parseYaml('__proto__: {a: 1}\nb: {<<: {__proto__: 2}}'))).toBe(
      '{"__proto__":{"a":1},"b":{"__proto__":2}}',
    );
  });

  it('passes over empty documents', () => {
    expect([parseYaml('---\n---\na: 1\n---\n'), parseYaml('# nothing\n')]).toEqual([
      { a: 1 },
      null,
    ]);
  });

  const bomb = Array.from(
    { length: 30 },
    (_, index) => `a${index + 1}: &a${index + 1} [*a${index}, *a${index}]`,
  ).join('\n');
  it.each<[string, string, YamlError['code'], number]>([
    ['a repeated key', 'secret: 1\nsecret: 2', 'REPEATED_KEY', 2],
    ['an alias without anchor', 'a: 1\nb: *secret', 'ALIAS', 2],
    ['a cycle', 'a: &secret [*secret]', 'ALIAS', 1],
    ['aliases that grow without bounds', `a0: &a0 secret\n${bomb}`, 'ALIAS', 18],
    ['a tag with odd characters', 'a: !secret^ b', 'SYNTAX', 1],
    ['an unknown tag handle', 'a: !secret!b c', 'SYNTAX', 1],
    ['a quote that stays open', 'a: "secret\nb: 1', 'SYNTAX', 2],
    ['a template', 'a: {{ secret }}', 'SYNTAX', 1],
    ['deep nesting', `secret: ${'['.repeat(100_000)}`, 'TOO_DEEP', 1],
    ['a second document', 'a: 1\n---\nsecret: 1', 'SEVERAL_DOCUMENTS', 3],
  ])('refuses %s with its line, and quotes nothing', (_, text, code, line) => {
    const error = errorOf(text);
    expect(error).toMatchObject({ code, line });
    expect(JSON.stringify([error, error.stack, error.cause])).not.toContain('secret');
  });

  it('takes repeated keys and names such as "no" in a kubeconfig', () => {
    const text =
      'current-context: a\ncurrent-context: no\ncluster: {insecure-skip-tls-verify: yes}';
    expect(parseYaml(text, kubeconfigYaml)).toEqual({
      'current-context': 'no',
      cluster: { 'insecure-skip-tls-verify': true },
    });
  });
});

it('a document tells the line of a field, or of the nearest one above it', () => {
  const [, document] = parseYamlDocuments('a: 1\n---\nb: [\n]\nc:\n- d\n- e: 1\n  f:\n');
  const paths = [[], ['c'], ['c', '1'], ['c', '1', 'f'], ['c', '1', 'g'], ['c', '7']];
  expect(paths.map((path) => document?.line(path))).toEqual([3, 5, 7, 8, 7, 5]);
});

describe('stringifyYaml', () => {
  it.each(['on', 'N', '1_2', '1_2e3', '0X1F', '0o17', '22:00', '2026-01-02', '<<', '~', ''])(
    'quotes %j as key and as value',
    (text) => {
      expect(stringifyYaml({ [text]: text })).toBe(`"${text}": "${text}"\n`);
    },
  );

  it('writes what is read back as the same value', () => {
    const text = fc.string({
      unit: fc.constantFrom(...'01_.exbo+-:# \n\t\r"\'yn\u0085\u2028\uFEFF\u001B'.split('')),
    });
    fc.assert(
      fc.property(fc.oneof(fc.jsonValue(), fc.dictionary(text, fc.array(text))), (value) => {
        expect(JSON.stringify(parseYaml(stringifyYaml({ value })))).toBe(JSON.stringify({ value }));
      }),
    );
  });
});

describe('a configuration', () => {
  const { object, string, boolean } = configTypes;
  const names = { type: 'array', items: string('Name.') };
  const format = defineConfig(
    object('All.', {
      name: string('Name.'),
      on: boolean('On.'),
      names,
      copy: object('Copy.', { names }),
    }),
  );

  it('has booleans where it takes them, and the same words as strings elsewhere', () => {
    const config = format.parse('name: no\non: no\nnames: [y, 1_0, 22:00]', 'a.yaml');
    expect(config).toEqual({ name: 'no', on: false, names: ['y', '1_0', '22:00'] });
  });

  it('may merge', () => {
    expect(format.parse('copy: &c {names: [a]}\n<<: *c', 'a.yaml')).toEqual({
      copy: { names: ['a'] },
      names: ['a'],
    });
  });
});
