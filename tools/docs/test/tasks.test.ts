import { expect, it } from '@jest/globals';
import { parse } from 'yaml';
import { parsePage } from '../src/page.js';
import { addFields, allTasks, taskProblems } from '../src/tasks.js';

const task = (fields: string, file = 'reboot.yaml') => `~~~yaml add-to=${file}\n${fields}\n~~~`;
const pool = (name: string) =>
  `~~~yaml file=reboot.yaml\nkind: InPlacePool\nmetadata: { name: ${name} }\n~~~`;

const manualOf = (texts: readonly string[]) => [
  parsePage('docs/without-gardener/reboot.md', pool('reboot')),
  ...texts.map((text, index) => parsePage(`docs/${index}.md`, text)),
];

it('a task keeps the fields and the entries of the tasks before it', () => {
  const result = addFields(
    'spec: { policy: { window: Sat, hooks: [ceph] } }',
    'spec: { policy: { hooks: [slack] } }',
  );
  expect(parse(result)).toEqual({ spec: { policy: { window: 'Sat', hooks: ['ceph', 'slack'] } } });
});

it.each([
  ['different fields', [task('spec: { a: 1 }'), task('spec: { b: 2 }')]],
  ['the same value twice', [task('spec: { a: 1 }'), task('spec: { a: 1 }')]],
  ['a whole pool with a name of its own', [pool('firmware')]],
])('accepts %s', (_, texts) => {
  expect(taskProblems(manualOf(texts))).toEqual([]);
});

it.each([
  [
    'docs/1.md:1: another task sets .spec.a to a different value',
    [task('spec: { a: 1 }'), task('spec: { a: 2 }')],
  ],
  [
    'docs/1.md:1: another task sets .spec.window',
    [task('spec: { window: [Sat] }'), task('spec: { window: Sun }')],
  ],
  [
    'docs/0.md:1: this pool would replace the one of docs/without-gardener/reboot.md',
    [pool('reboot')],
  ],
  ['from "spec:" down', [task('policy: { canary: 1 }')]],
  ['from "spec:" down', [task('')]],
  ['a task adds to reboot.yaml', [task('spec: { a: 1 }', 'pool.yaml')]],
])('reports %s', (problem, texts) => {
  expect(taskProblems(manualOf(texts))).toEqual([expect.stringContaining(problem)]);
});

it('validates the sample pool after the tasks of all pages', () => {
  const steps = allTasks(manualOf([task('spec: { a: 1 }'), task('spec: { b: 2 }')])).map(
    ({ code }) => code,
  );
  expect(steps).toEqual(
    ['name: reboot', 'a: 1', 'b: 2', 'validate -f reboot.yaml'].map((text) =>
      expect.stringContaining(text),
    ),
  );
});

it('fails without the sample pool', () => {
  expect(() => allTasks([])).toThrow('has no block with file=reboot.yaml');
});
