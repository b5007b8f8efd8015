import fs from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { expect, it, jest } from '@jest/globals';
import { checkDisk } from '../../src/adapters/disk-check.js';
import { diskProblem } from '../../src/problems/problem.js';

it.each([
  ['has room', { blocks: 9, bavail: 1, files: 9, ffree: 1 }, undefined],
  ['has no limits', { blocks: 0, bavail: 0, files: 0, ffree: 0 }, undefined],
  ['is out of space', { blocks: 9, bavail: 0, files: 9, ffree: 1 }, 'DISK_FULL'],
  ['is out of inodes', { blocks: 9, bavail: 1, files: 9, ffree: 0 }, 'DISK_FULL'],
])('a disk that %s', async (_, usage, code) => {
  const statfs = jest.spyOn(fs, 'statfs').mockResolvedValue(usage as never);
  const found = await checkDisk(tmpdir(), '/').catch((error: unknown) => diskProblem(error)?.code ?? error);
  statfs.mockRestore();
  expect(found).toBe(code);
});
