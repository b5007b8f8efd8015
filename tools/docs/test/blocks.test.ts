import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { runBlock } from '../src/blocks.js';
import { parsePage } from '../src/page.js';
import { createShell } from '../src/shell.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'docs-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Each argument is a block without its fences. */
async function failuresOf(...blocks: readonly string[]): Promise<string[]> {
  const env = { PATH: process.env['PATH'], REPO: join(import.meta.dirname, '../../..') };
  const shell = createShell(folder, env, new AbortController().signal);
  const failures = [];
  for (const block of parsePage('a.md', blocks.map((text) => `~~~${text}\n~~~\n`).join(''))
    .blocks) {
    failures.push(await runBlock(block, folder, shell));
  }
  return failures.filter((failure) => failure !== undefined);
}

it.each([
  [
    'files, variables and the directory carry over',
    ['yaml file=d/a.yaml\na: 1', 'sh\ncd d; F=a.yaml', 'console\n$ cat $F\na: 1'],
  ],
  [
    'a task adds to a file',
    ['yaml file=a.yaml\na: 1', 'yaml add-to=a.yaml\nb: 2', 'console\n$ cat a.yaml\na: 1\nb: 2'],
  ],
  [
    'output may be cut and wrapped',
    ['console\n$ echo one two \\\n three four\none ... three\n  four'],
  ],
  ['a failure may be expected', ['sh exit=3\nexit 3']],
  ['a server is stopped', ['sh until="is up"\necho is up; sleep 600']],
  ['a background job ends with its block', ['sh\nsleep 600 &']],
])('%s', async (_, blocks) => {
  expect(await failuresOf(...blocks)).toEqual([]);
});

it.each([
  ['ended with 1, expected 0', 'sh\nfalse | cat\ntrue'],
  ['ended with 0, expected 1', 'sh exit=1\ntrue'],
  ['ended with 0, expected up', 'sh until=up\ntrue'],
  ['the output lacks: one', 'console\n$ echo one two\ntwo\none'],
  ['the output lacks: 3', 'js\nconsole.log(1 + 1); // => 3'],
  ['TS2322', 'ts\nconst a: string = 1;'],
  ['at line', 'yaml\na: ['],
])('fails with %s', async (failure, block) => {
  expect(await failuresOf(block)).toEqual([expect.stringContaining(failure)]);
});
