// Jest as CONTRIBUTING.md starts it, without our own commands around it.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { inRoot } from '../stages/root.mjs';

/** It reads the marks of nodes, with code of another package. */
const testFile = 'packages/rollout/test/node/history.test.ts';

function runJest(nodeFlags: readonly string[], file: string, { cwd = inRoot(), env = {} } = {}) {
  const { JEST_COUNTS: _, ...inherited } = process.env;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...nodeFlags, inRoot('node_modules/jest/bin/jest.js'), file],
    {
      cwd,
      env: { ...inherited, NODE_OPTIONS: '', ...env },
      encoding: 'utf8',
    },
  );
  return { status, output: stdout + stderr };
}

it('names the flag that jest lacks', () => {
  expect(runJest([], testFile)).toEqual({
    status: 1,
    output: expect.stringContaining('NODE_OPTIONS=--experimental-vm-modules'),
  });
});

it("runs a file from its package's folder", () => {
  const run = runJest(['--experimental-vm-modules'], 'test/node/history.test.ts', {
    cwd: inRoot('packages/rollout'),
  });
  expect(run).toEqual({
    status: 0,
    output: expect.stringContaining('Test Suites: 1 passed, 1 total'),
  });
});

it('stops at a breakpoint in the source of another package', () => {
  const source = inRoot('packages/node-state/src/node/marks.ts');
  const head = readFileSync(source, 'utf8')
    .split('\n')
    .findIndex((line) => line.startsWith('export function readMarks('));
  const flags = [
    '--experimental-vm-modules',
    '--inspect=127.0.0.1:0',
    '--import',
    inRoot('scripts/test/breakpoint.mjs'),
  ];
  const run = runJest(flags, testFile, { env: { BREAK_IN: source, BREAK_AT: String(head + 2) } });
  expect(run).toEqual({ status: 0, output: expect.stringContaining('stopped in readMarks') });
});
