import { expect } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { CommandResult, MemoryNode } from '../../src/index.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  osRelease,
  runUntilIdle,
  secretOf,
  settledNode,
} from '../fixture.js';

/** Another boot, into that version. */
export const boot = (memory: MemoryNode, version: string, bootID: string): void => {
  memory.setOsRelease(osRelease(version));
  memory.reboot(bootID);
};

export const answerOf = (memory: MemoryNode): readonly (string | undefined)[] => [
  labelsOf(memory)[marks.updateResult],
  annotationsOf(memory)[marks.updateFailedReason]?.split(':')[0],
];

/** A node that is told to go from 1.0.0 to 1.1.0, and whose command ends so. */
export async function orderedNode(end: CommandResult): Promise<MemoryNode> {
  const memory = await settledNode(config(), { command: () => end });
  memory.setSecret(secretOf(config({ os: '1.1.0' })));
  makeReady(memory);
  return memory;
}

/** The agent lives until the journal says that much; then the machine goes down with it. */
export async function runUntilNoted(memory: MemoryNode, text: string): Promise<void> {
  const down = new AbortController();
  const { files } = memory.ports;
  const write: typeof files.write = async (path, content, mode) => {
    await files.write(path, content, mode);
    if (path.endsWith('journal.json') && String(content).includes(text)) {
      down.abort(new Error('the machine goes down'));
    }
    down.signal.throwIfAborted();
  };
  await runUntilIdle(
    { ...memory, ports: { ...memory.ports, files: { ...files, write } } },
    { signal: down.signal },
  );
  expect(down.signal.aborted).toBe(true);
}

/** An update command that works. */
export const reboots = (memory: MemoryNode): CommandResult => {
  boot(memory, '1.1.0', 'boot-2');
  return { exitCode: 0, output: '' };
};
