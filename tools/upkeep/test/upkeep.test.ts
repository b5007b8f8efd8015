import { describe, expect, it } from '@jest/globals';
import { addGardener, changedFiles, fieldPaths } from '../src/gardener.js';
import { gateDefault, readApiFields, readFeatures } from '../src/go-source.js';
import { addKubernetes, featureDecisions, withField, withMinor } from '../src/kubernetes.js';
import { changedDeclarations } from '../src/ported-logic.js';
import { readSupport, supportFiles, supportProblems, withFlags } from '../src/support.js';

const method = (name: string, result: string): string =>
  `func (s *sample) ${name}() any {\n\t// A comment.\n\treturn ${result}\n}\n`;

const feature = ({
  name = 'Gpu',
  run = 'usesGpu(pod)',
  end = 'nil',
  registry = '\tgpu.Feature,\n',
} = {}) => {
  const source = [
    `const (\n\tdeclared = "${name}"\n\tgate     = "GpuGate"\n)\n`,
    method('Name', 'declared'),
    method('Discover', 'node.FeatureGates.Enabled(gate) && node.RuntimeFeatures.GpuSlices'),
    method('InferForScheduling', run),
    method('InferForUpdate', 'false'),
    method('MaxVersion', end),
  ];
  return readFeatures(
    new Map(
      Object.entries({ 'gpu.go': source.join(''), 'registry.go': `var all = {\n${registry}}` }),
    ),
  );
};

describe('npm run upkeep -- kubernetes', () => {
  it.each([
    ['nil', undefined],
    ['version.MustParse("1.41.0")', '1.41.0'],
    ['version.MajorMinor(1, 41)', '1.41'],
  ])('reads a feature whose last version is %s', (end, maxVersion) => {
    expect(feature({ end })).toMatchObject([
      {
        name: 'Gpu',
        gates: ['GpuGate'],
        runtimeFlags: ['gpuSlices'],
        predicates: ['isNeededToRun'],
        maxVersion,
      },
    ]);
  });

  it('refuses sources that it does not understand', () => {
    expect(() => feature({ end: 'computed()' })).toThrow('Cannot read the last version in gpu.go');
    expect(() => feature({ registry: '\tgpu.Feature,\n\ttpu.Feature,\n' })).toThrow(
      'registers 2 features, but 1',
    );
  });

  it("takes a gate's default from its latest stage up to the minor", () => {
    const source =
      '\tGpu: {\n\t\t{at("1.36"), Default: false},\n\t\t{at("1.38"), Default: true},\n\t},\n';
    expect([35, 37, 38].map((minor) => gateDefault(source, 'Gpu', minor))).toEqual([
      undefined,
      false,
      true,
    ]);
  });

  it.each([
    [{}, []],
    [{ name: 'Tpu' }, ['  Tpu: isNeededToRun (gpu.go)', '  Gpu']],
  ])('after the change %j, asks a maintainer about %j', (change, items) => {
    expect(
      featureDecisions(feature(), feature(change)).map((decision) => decision.split('\n')[1]),
    ).toEqual(items);
  });

  it('leaves a gate off whose default needs a minimum compatibility version of the same minor', () => {
    const stages = [
      '{at("1.38"), Default: false}',
      '{at("1.38"), Default: true, MinCompatibilityVersion: at("1.38")}',
    ];
    const source = `\tGpu: {\n${stages.map((stage) => `\t\t${stage},\n`).join('')}\t},\n`;
    expect([38, 39].map((minor) => gateDefault(source, 'Gpu', minor))).toEqual([false, true]);
  });

  const check = 'func (p *Plugin) check(a A) bool {\n\treturn a.ok\n}\n';
  const limit = 'const (\n\tlimit = 1\n)\n';
  it.each<[string, Readonly<Record<string, string>>, RegExp | undefined, readonly string[]]>([
    [
      'comments, imports, layout and order',
      { 'a.go': `import "b"\n${limit.replace(' =', '   =')}// New.\n${check}` },
      undefined,
      [],
    ],
    [
      'a changed method',
      { 'a.go': check.replace('a.ok', '!a.ok') + limit },
      undefined,
      ['a.go: Plugin.check'],
    ],
    ['a changed constant', { 'a.go': check + limit.replace('1', '2') }, undefined, ['a.go: limit']],
    [
      'a replaced function',
      { 'a.go': `${limit}func other() {\n}\n` },
      undefined,
      ['a.go: Plugin.check (removed), other (new)'],
    ],
    ['a renamed file', { 'b.go': check + limit }, undefined, ['a.go (removed)', 'b.go (new)']],
    ['a change to other subjects', { 'a.go': check + limit.replace('1', '2') }, /ok/, []],
    [
      'code that no longer names the subject',
      { 'a.go': check.replace('a.ok', 'true') + limit },
      /ok/,
      ['a.go: Plugin.check'],
    ],
  ])('points out changed logic: %s', (_, after, only, lines) => {
    expect(
      changedDeclarations(new Map([['a.go', check + limit]]), new Map(Object.entries(after)), only),
    ).toEqual(lines);
  });

  it('appends a new minor and replaces a known one', () => {
    const table = withMinor(
      withMinor(
        'type Minor = never;\ntype NewestMinor = never;\nconst minors = {\n};\n',
        '1.37',
        [],
        ['Old'],
      ),
      '1.38',
      feature(),
      [],
    );
    expect(table).toContain("type Minor = '1.37' | '1.38';\ntype NewestMinor = '1.38';");
    expect(withMinor(table, '1.37', [], ['New'])).toBe(table.replace('Old', 'New'));
  });

  it('adds a scalar field once, and leaves other fields to a maintainer', () => {
    const [mode, parts] = readApiFields(
      'type Mode string\ntype Spec struct {\n\tMode *Mode `json:"mode"`\n\tParts []Part `json:"parts"`\n}',
    ).values();
    const extended = 'export interface Spec {\n  /** New. */\n  readonly mode?: string;\n}\n';
    expect(withField('export interface Spec {\n}\n', mode!, 'New.')).toBe(extended);
    expect(withField(extended, mode!, 'New.')).toBe(extended);
    expect(withField(extended, parts!, 'New.')).toBeUndefined();
  });

  it.each(['latest', '1.34', '1.99', '2.0'])('refuses %s', (version) => {
    expect(() => addKubernetes(version)).toThrow(/not a Kubernetes version|Cannot add/);
  });
});

describe('npm run upkeep -- gardener', () => {
  it('refuses a branch name', () =>
    expect(() => addGardener('master')).toThrow('not a Gardener version'));

  it('lists changed, removed and added code about in-place updates', () => {
    const before = {
      changed: 'InPlaceUpdate(1)',
      comment: 'InPlaceUpdate() // a',
      other: 'dns(1)',
      removed: 'InPlaceUpdate()',
    };
    const after = {
      changed: 'InPlaceUpdate(2)',
      comment: 'InPlaceUpdate() // b',
      other: 'dns(2)',
      added: 'InPlaceUpdate()',
    };
    expect(changedFiles(new Map(Object.entries(before)), new Map(Object.entries(after)))).toEqual([
      'changed',
      'removed',
      'added',
    ]);
  });

  it('names fields by their paths', () => {
    expect(fieldPaths('A:\n  b:\n    - c: string\n      d: string\n  e: time\n')).toEqual([
      'A',
      'A.b',
      'A.b.c',
      'A.b.d',
      'A.e',
    ]);
  });
});

describe('npm run upkeep -- support', () => {
  const support = { ...readSupport(), node: ['20.20.0', '22.20.0'], oldestNode: '20.19' };

  it.each([
    [{ node: '24.1.0' }, ['20.20.0', '22.20.0', '24.1.0']],
    [{ node: '22.21.0' }, ['20.20.0', '22.21.0']],
    [{ 'oldest-node': '22.12' }, ['22.20.0']],
  ])('%j tests with %j', (flags, node) => expect(withFlags(support, flags).node).toEqual(node));

  it('refuses to promise a Node that is not tested', () => {
    expect(() => withFlags(support, { 'oldest-node': '18.0' })).toThrow('would be untested');
  });

  it('notices a Kubernetes release whose logic is not ported', () => {
    const { kubernetes, ...others } = readSupport();
    expect(
      supportProblems({ ...others, kubernetes: ['1.35.999', ...kubernetes.slice(1)] }),
    ).toContainEqual(expect.stringContaining('lacks the logic of Kubernetes 1.35.999'));
  });

  it('notices a Go module that disagrees with support.json', () => {
    expect(supportProblems({ ...readSupport(), gardener: ['v1.1.0'] })).toEqual([
      expect.stringContaining('the oracle uses gardener'),
    ]);
  });

  it('promises no API server that is older than the oldest one tested', () => {
    expect(supportFiles({ ...readSupport(), oldestApiServer: '1.31.4' })).toContainEqual({
      path: 'docs/reference/support.md',
      text: expect.stringMatching(/\| Kubernetes, API server \| 1\.31 to 1\.\d+ \| 1\.31\.4, /),
    });
  });

  it('writes the table and the engines from support.json', () => {
    const files = supportFiles({ ...readSupport(), oldestNode: '22.12' });
    expect(files).toContainEqual({
      path: 'docs/reference/support.md',
      text: expect.stringContaining('| Node | 22.12 or newer |'),
    });
    expect(files).toContainEqual({
      path: 'packages/api/package.json',
      text: expect.stringContaining('"node": ">=22.12"'),
    });
  });
});
