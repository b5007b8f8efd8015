import { mkdtemp, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLogs } from '@gardener-inplace/api/internal';
import { paths } from '@gardener-inplace/node-update/internal';
import { expect, it } from '@jest/globals';
import { createQuestionRunner } from '../../src/adapters/command-runner.js';
import { keepingOutputOfEachPool } from '../../src/adapters/up-to-date-log.js';

it.each([
  ['one pool', ['apt', 'apt'], 'run 2\n'],
  ['two pools', ['apt', 'reboot', 'reboot'], '--- pool apt\nrun 1\n\n--- pool reboot\nrun 3\n\n'],
])('root alone can read the latest output of %s', async (_, pools, expected) => {
  const root = await mkdtemp(join(tmpdir(), 'up-to-date-'));
  const files = { ...paths, commandOutput: commandLogs.upToDate };
  const runner = keepingOutputOfEachPool(createQuestionRunner(files, { root, prefix: [] }), root);
  try {
    for (const [index, POOL] of pools.entries()) {
      const request = { command: 'echo', args: ['run', `${index + 1}`], attempt: 'question' };
      const limits = { deadlineMilliseconds: 60_000, environment: { POOL } };
      await runner.run({ ...request, ...limits }, new AbortController().signal);
    }
    const log = join(root, commandLogs.upToDate);
    expect([await readFile(log, 'utf8'), (await stat(log)).mode & 0o777]).toEqual([
      expected,
      0o600,
    ]);
  } finally {
    await rm(root, { recursive: true });
  }
});
