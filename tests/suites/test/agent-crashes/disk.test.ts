import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { Disk } from '../../src/agent-crashes/machine/disk.js';

/** The files that are left after these operations and a power cut, on a disk that had /a. */
function survivors(operations: string): Record<string, string | undefined> {
  const root = mkdtempSync(join(tmpdir(), 'inplace-disk-'));
  try {
    const disk = new Disk(root, new Map([['/a', { mode: 0o600, content: 'old' }]]));
    for (const [verb = '', path = '', target = ''] of operations
      .split(', ')
      .map((operation) => operation.split(' '))) {
      if (verb === 'write') writeFileSync(root + path, 'new');
      if (verb === 'mkdir') mkdirSync(root + path, { recursive: true });
      if (verb === 'rename') renameSync(root + path, root + target);
      if (verb === 'remove') rmSync(root + path);
      disk.record(verb, [path, target]);
    }
    disk.cutPower();
    return Object.fromEntries([...disk.scan()].map(([path, { content }]) => [path, content]));
  } finally {
    rmSync(root, { recursive: true });
  }
}

describe('a power cut keeps only what was synced', () => {
  it.each([
    ['write /a', { '/a': 'old' }],
    ['write /a, fsync /a', { '/a': 'new' }],
    ['write /b, fsync /b, rename /b /a', { '/a': 'old' }],
    ['write /b, rename /b /a, fsync /', { '/a': '' }],
    ['write /b, fsync /b, rename /b /a, fsync /', { '/a': 'new' }],
    ['remove /a', { '/a': 'old' }],
    ['remove /a, fsync /', {}],
    ['mkdir /x/y, write /x/y/b, fsync /x/y/b, fsync /x/y, fsync /', { '/a': 'old' }],
    [
      'mkdir /x/y, write /x/y/b, fsync /x/y/b, fsync /x/y, fsync /x, fsync /',
      { '/a': 'old', '/x/y/b': 'new' },
    ],
  ])('%s', (operations, expected) => {
    expect(survivors(operations)).toEqual(expected);
  });
});
