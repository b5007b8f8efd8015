import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { acquireAgentLock } from '../../src/adapters/agent-lock.js';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'inplace-lock-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const folder = (): string => join(root, 'var/lib/gardener-inplace-node-agent');

describe("the agent's lock", () => {
  it('is held by one process at a time, and leaves nothing behind', async () => {
    const lock = await acquireAgentLock(root);
    expect(await acquireAgentLock(root)).toEqual({ isAcquired: false, pid: process.pid });
    if (lock.isAcquired) await lock.release();
    expect(readdirSync(folder())).toEqual([]);
    expect((await acquireAgentLock(root)).isAcquired).toBe(true);
    expect(readdirSync(folder())).toEqual(['agent.lock']);
  });

  it('removes the drafts and temporary files of killed agents, and nothing else', async () => {
    const kept = [`agent.lock.${process.ppid}`, 'end-of-os-update.log.new', 'journal.json'];
    const left = ['agent.lock.4194399', 'agent.lock.stale.4194399', '.journal.json.inplace-new'];
    mkdirSync(folder(), { recursive: true });
    for (const name of [...kept, ...left]) writeFileSync(join(folder(), name), '');
    await acquireAgentLock(root);
    expect(readdirSync(folder()).sort()).toEqual(['agent.lock', ...kept]);
  });

  it.each([
    ['a process that is gone', '4194399 boot 1'],
    ['a process that is gone, and had no /proc', '4194399 running'],
    ['a process that is gone, and took itself for gone', '4194399 gone'],
    ['a number that means a process group', '0 running'],
    ['a number that was given again', `${process.pid} boot 1`],
    ['an earlier boot', `1 boot 1`],
    ['nobody', ''],
  ])('is taken over from %s', async (_, content) => {
    const first = await acquireAgentLock(root);
    if (first.isAcquired) await first.release();
    writeFileSync(join(folder(), 'agent.lock'), content);
    expect((await acquireAgentLock(root)).isAcquired).toBe(true);
  });
});
