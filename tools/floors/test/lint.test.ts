// What .oxlintrc.json refuses, and what it passes.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type Fault, fileOf, packageNames, runOnFaults } from './plant.js';

const pure = 'packages/api/src';
const impure = 'packages/node-agent/src';
const global = 'no-restricted-globals';
const property = 'no-restricted-properties';
const clock = 'no-clock-or-randomness';
const declared = 'no-declared-globals';
const packed = 'no-packed-declaration';
const inner = 'no-inner-conditional';
const assignment = 'no-assignment-as-value';
const impureNames = [
  'admission',
  'cli',
  'controller',
  'kube-runtime',
  'node-agent',
  'simulation',
  'test-cluster',
];

const faults: Readonly<Record<string, readonly Fault[]>> = {
  'a pure package reads no clock and uses no randomness': [
    [pure, 'Date.now();', property],
    [pure, 'Date?.now();', property],
    [pure, '[1].map(Date.now);', property],
    [pure, 'Math.random();', property],
    [pure, "Math['random']();", property, clock],
    [pure, 'const { now } = Date; now();', property, clock],
    [pure, 'const { random } = Math; random();', property, clock],
    [pure, 'const clock = Date; clock.now();', clock],
    [pure, '[1].map(Date);', clock],
    [pure, 'Date();', clock],
    [pure, 'void new Date();', clock],
    [pure, 'void new Date(...([] as string[]));', clock],
    [
      pure,
      "Math.max(new Date('2026-01-01T00:00:00Z').getTime(), Date.parse('2026-01-01'), Date.UTC(2026));",
    ],
    [pure, 'void ((at: Date): boolean => at instanceof Date);'],
    ['packages/admission-handlers/src/options.ts', 'void new Date();'],
    [impure, 'Date.now(); void new Date(); Math.random();'],
  ],
  'a pure package touches nothing outside': [
    [pure, 'void process.env;', global],
    [pure, 'void globalThis.process;', global],
    [pure, 'void globalThis;', global],
    [pure, "void new Function('return 1');", global, 'no-new-func', 'no-implied-eval'],
    [pure, 'setTimeout(() => 1);', global],
    [pure, 'const later = setTimeout; later(() => 1);', global],
    [pure, 'void { crypto };', global],
    [pure, 'declare const process: { env: object }; void process.env;', declared],
    [pure, 'const a = { process: 1, now: 2 }; void a.process;'],
    [pure, 'export interface Process { readonly process: Function; now(): Date }'],
    [pure, 'export type Host = typeof process;', global],
    [pure, 'console.warn(1);', global],
    [pure, 'declare const console: Console; console.warn(1);', declared],
    [pure, 'declare namespace console { function warn(): void } console.warn();', declared],
    [`${pure}/helpers/hash.ts`, 'declare const console: Console; console.warn(1);', declared],
    [pure, "declare const atob: (text: string) => string; atob('');"],
    [`${pure}/impure.generated.ts`, "Date.now(); void fetch('');", property, global],
    [impure, 'process.cwd();'],
    ['packages/api/test', 'void process.env; void new Date();'],
  ],
  'every package of floors 0 and 1a is pure, and so is a new one': [...packageNames, 'attic'].map(
    (name) => [
      `packages/${name}/src`,
      'void process;',
      ...(impureNames.includes(name) ? [] : [global]),
    ],
  ),
  'node-update reaches the cluster only through ports': [
    [
      'packages/node-update/src',
      "export { createKubeClient } from '@gardener-inplace/kube-runtime';",
      'no-restricted-imports',
    ],
    ['packages/node-update/src', "export { isKubeError } from '@gardener-inplace/kube-runtime';"],
    ['packages/node-update/src', "void fetch('');", global],
  ],
  'the core knows no Machine': [
    [
      'packages/rollout/src/core',
      "export type { Machine } from '@gardener-inplace/api';",
      'no-restricted-imports',
    ],
    ['packages/rollout/src/drivers', "export type { Machine } from '@gardener-inplace/api';"],
  ],
  'a browser test waits without eval in the page': [
    [
      'tests/suites/src',
      'export const wait = (page: Record<string, unknown>) => page.waitForFunction;',
      property,
    ],
    ['tests/suites/src', 'export const wait = (page: Record<string, unknown>) => page.waitForURL;'],
  ],
  'no line does several things to save space': [
    [impure, 'export const [a, b] = [1, 2];', packed],
    [impure, 'export const [a, b] = [1, 2] as const;', packed],
    [impure, 'export const { a } = { a: 1 };', packed],
    [impure, 'export let a = 1; export let b = 2; [a, b] = [b, a];', packed],
    [impure, "export const [a, b] = 'a b'.split(' ');"],
    [impure, 'export const [first] = [...new Set([1])];'],
    [impure, 'export const [a, b] = process.pid ? [1, 2] : [2, 1];', packed],
    [impure, 'export const f = (a: number) => (a ? Math.abs(a > 1 ? 1 : 2) : 3);', inner],
    [impure, 'export const f = (a: number) => ((a ? a > 1 : a < 1) ? 1 : 2);', inner],
    [impure, 'export const f = (a: number) => (a ? [a].map((b) => (b ? 1 : 2)) : []);'],
    [impure, 'export let a = 3; for (; a--; ) process.cwd();', assignment],
    [impure, 'export const a = 1, b = 2;', 'one-var'],
    [
      impure,
      'export const sign = (a: number) => (a > 0 ? 1 : a < 0 ? -1 : 0);',
      'no-nested-ternary',
    ],
    [impure, 'export const drop = (a: number[]) => void a.pop();', 'no-void'],
    [impure, 'void Promise.resolve();'],
    [impure, 'export const drop = (a: number[]) => (a.pop(), a);', 'no-sequences'],
    [impure, 'export const list = [...[1, 2], 3];', 'no-useless-spread'],
    [impure, 'export let a = 1; export const set = () => (a = 2);', 'no-return-assign'],
    [impure, 'export let a = 1; export const b = (a = 2);', 'no-multi-assign'],
    [impure, 'export let a = 1; Math.abs((a += 1));', assignment],
    [impure, 'export let a = 1; export const b = a++;', assignment],
    [impure, 'export let a = 1; for (let b = 0; b < 3; b++) a += b;'],
    ['packages/api/test', 'export const [a, b] = [1, 2];', packed],
    ['packages/api/test', 'if (process.pid)\n  process.cwd();', 'curly'],
    ['packages/api/test', 'if (process.pid) process.cwd();'],
  ],
  'a comment has at most 100 columns': [
    [impure, `// ${'a'.repeat(97)}\nprocess.cwd();`],
    [impure, `// ${'a'.repeat(98)}\nprocess.cwd();`, 'comment-width'],
    [impure, `/**\n * ${'a'.repeat(98)}\n */\nprocess.cwd();`, 'comment-width'],
    [impure, `process.cwd(); // ${'a'.repeat(90)}`, 'comment-width'],
    [impure, `// https://example.org/${'a'.repeat(98)}\nprocess.cwd();`],
  ],
};

const all = Object.values(faults).flat();
let diagnostics: readonly { readonly filename: string; readonly code: string }[];
beforeAll(() => {
  const { stdout } = runOnFaults(
    all,
    'node_modules/oxlint/bin/oxlint',
    '--format=json',
    'packages',
    'tests',
  );
  ({ diagnostics } = JSON.parse(stdout) as { diagnostics: typeof diagnostics });
});

describe.each(Object.entries(faults))('%s', (_title, cases) => {
  it.each(cases.map((fault) => [fault[0], fault[1].slice(0, 100), fault] as const))(
    '%s: %j',
    (_where, _text, fault) => {
      const fileDiagnostics = diagnostics.filter(
        ({ filename }) => filename === fileOf(fault, all.indexOf(fault)),
      );
      // A code is `plugin(rule)`.
      expect(fileDiagnostics.map(({ code }) => code.split(/[()]/)[1]).sort()).toEqual(
        fault.slice(2).sort(),
      );
    },
  );
});
