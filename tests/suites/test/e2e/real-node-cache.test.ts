import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { cached, isAbandoned } from '../../src/e2e/real-node/parts/cache.js';

const ended = spawnSync(process.execPath, ['--version']).pid;

describe('the cache of real nodes', () => {
  let folder = '';
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'cache-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  const fillWith = (text: string) => (draft: string) => writeFile(join(draft, 'file'), text);

  it('makes a folder once', async () => {
    const first = await cached('thing', fillWith('first'), folder);
    expect(await cached('thing', fillWith('second'), folder)).toBe(first);
    expect(await readFile(join(first, 'file'), 'utf8')).toBe('first');
  });

  it('has nothing of a build that fails', async () => {
    const fill = async (draft: string): Promise<void> => {
      await fillWith('half')(draft);
      throw new Error('no disk');
    };
    await expect(cached('thing', fill, folder)).rejects.toThrow('no disk');
    expect(await readdir(folder)).toEqual([]);
  });

  it('has the result of the quicker one of two runs', async () => {
    const results = await Promise.all(
      ['one', 'other'].map((text) => cached('thing', fillWith(text), folder)),
    );
    expect(new Set(results).size).toBe(1);
    expect(await readdir(folder)).toEqual(['thing']);
  });

  it('removes drafts of processes that are gone, and of no others', async () => {
    const mine = `draft-other-${process.pid}.a1B2c3`;
    const theirs = `draft-other-${ended}.a1B2c3`;
    for (const name of [mine, theirs]) await mkdir(join(folder, name));
    await cached('thing', fillWith('text'), folder);
    expect((await readdir(folder)).toSorted()).toEqual([mine, 'thing']);
  });
});

it.each([
  [`gardener-inplace-real-node-${ended}`, true],
  [`gardener-inplace-real-node-${ended}.xY12Zq`, true],
  [`gardener-inplace-real-node-${process.pid}`, false],
  [`gardener-inplace-real-node-${process.pid}.xY12Zq`, false],
  ['gardener-inplace-real-node-', false],
])('%s is abandoned: %s', (name, expected) => expect(isAbandoned(name)).toBe(expected));
