import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from '@jest/globals';
import { type Results, totalsOf } from '../../src/totals.js';

const folder = mkdtempSync(join(tmpdir(), 'stories-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs the sample stories under the configuration of the real ones. */
async function runJest(pattern: string) {
  const { projects, ...shared } = (await import(join(import.meta.dirname, '../../jest.config.mjs')))
    .default;
  const config = {
    ...shared,
    ...projects[0],
    rootDir: import.meta.dirname,
    testResultsProcessor: './results.cjs',
  };
  const file = join(folder, 'results.json');
  const jest = [
    createRequire(import.meta.url).resolve('jest/bin/jest'),
    '--config',
    JSON.stringify(config),
    '-t',
    pattern,
    '--forceExit',
  ];
  const env = { ...process.env, RESULTS: file };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--experimental-vm-modules', ...jest],
    { env, encoding: 'utf8' },
  );
  return {
    status,
    stdout,
    stderr,
    results: () => JSON.parse(readFileSync(file, 'utf8')) as Results,
  };
}

it('counts the checks that held and the stories that were skipped, but not those that nobody asked for', async () => {
  const { status, stdout, results } = await runJest('^(passes|cannot-run)$');
  expect([status, totalsOf(results(), true), totalsOf(results(), false)]).toEqual([
    0,
    { passed: 3, failed: 0, skipped: 1 },
    { passed: 1, failed: 0, skipped: 1 },
  ]);
  expect(stdout).toContain('skipped: cannot-run: no root');
});

it('fails a story that has a failed check, throws, checks nothing or hangs, and undoes each', async () => {
  const names = ['fails', 'throws', 'fails-and-cannot-go-on', 'checks-nothing', 'hangs'];
  const { status, stderr, results } = await runJest(`^(${names.join('|')})$`);
  expect([status, totalsOf(results(), true)]).toEqual([1, { passed: 3, failed: 5, skipped: 0 }]);
  expect(names.filter((name) => !stderr.includes(`${name} is undone`))).toEqual([]);
  expect(
    ['the node is gone', 'a slip', 'checks-nothing checked nothing', 'Exceeded timeout'].filter(
      (text) => !stderr.includes(text),
    ),
  ).toEqual([]);
});

it('has one failure if the start of many tests fails, and undoes it', async () => {
  const { status, stderr, results } = await runJest('cannot-start');
  expect([status, totalsOf(results(), false)]).toEqual([1, { passed: 0, failed: 1, skipped: 0 }]);
  expect(['no server', 'the start is undone'].filter((text) => !stderr.includes(text))).toEqual([]);
});

it('undoes a story before a signal ends the run', async () => {
  expect(await runJest('is-interrupted')).toMatchObject({
    status: 143,
    stderr: expect.stringContaining('is-interrupted is undone'),
  });
});

it.each([
  [
    'ran no test',
    {
      success: true,
      testResults: [{ testResults: [{ status: 'pending', duration: null, numPassingAsserts: 0 }] }],
    },
    0,
  ],
  [
    'failed outside its tests',
    {
      success: false,
      testResults: [{ testResults: [{ status: 'passed', duration: 0, numPassingAsserts: 1 }] }],
    },
    1,
  ],
])('has one failure in a run that %s', (_, results, passed) =>
  expect(totalsOf(results, false)).toEqual({ passed, failed: 1, skipped: 0 }),
);
