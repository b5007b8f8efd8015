import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { createRelay } from '../../src/adapters/command-output.js';

it.each([
  ['a trace of several lines', "+ flash 'one\nhunter2'\nbusy\n", ['[trace: flash]', 'busy']],
  [
    'a trace whose beginning is cut off',
    `+ flash ${'x '.repeat(50_000)}hunter2\nbusy\n`,
    ['[some output is left out]', 'busy'],
  ],
])('the log gets no secret from %s', async (_, output, expected) => {
  const directory = await mkdtemp(join(tmpdir(), 'output-'));
  const lines: string[] = [];
  const relay = createRelay((line) => lines.push(line));
  try {
    await writeFile(join(directory, 'log'), output);
    await relay(join(directory, 'log'), 'attempt', { hasEnded: true });
  } finally {
    await rm(directory, { recursive: true });
  }
  expect(lines).toEqual(expected);
});
