import { tmpdir } from 'node:os';
import { expect, it } from '@jest/globals';
import { diskProblem } from '@gardener-inplace/node-update/internal';
import { checkDisk, noRoomError } from '../../src/adapters/disk-check.js';

it.each([
  ['has room', { blocks: 9, bavail: 1, files: 9, ffree: 1 }, undefined],
  ['has no limits', { blocks: 0, bavail: 0, files: 0, ffree: 0 }, undefined],
  ['is out of space', { blocks: 9, bavail: 0, files: 9, ffree: 1 }, 'DISK_FULL'],
  ['is out of inodes', { blocks: 9, bavail: 1, files: 9, ffree: 0 }, 'DISK_FULL'],
])('a disk that %s', (_, usage, code) => {
  const error = noRoomError('/var/lib', usage);
  expect(error && (diskProblem(error)?.code ?? error)).toBe(code);
});

it('a writable directory passes, and a missing one does not', async () => {
  await expect(checkDisk(tmpdir(), '/')).resolves.toBeUndefined();
  await expect(checkDisk(tmpdir(), '/no-such-directory')).rejects.toMatchObject({ code: 'ENOENT' });
});
