import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import {
  annotationsOf,
  checksumOf,
  config,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from '../fixture.js';
import { answerOf, boot, orderedNode, reboots, runUntilNoted } from './machine.js';

describe('a late rollback', () => {
  it.each([
    'update-os',
    'await-kubelet-after-boot',
    'await-node-status',
    'record-applied',
    'list-pods',
    'restart-pods',
  ])('after %s is reported as one, and another order updates again', async (step) => {
    const memory = await settledNode(config(), { command: (_, node) => reboots(node) });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    await runUntilNoted(memory, `"${step}"\n`);
    boot(memory, '1.0.0', 'boot-3');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['failed', 'OS_ROLLED_BACK']);
    expect(annotationsOf(memory)[marks.appliedChecksum]).toBe(checksumOf(config()));

    makeReady(memory, '2026-01-02T00:00:00Z');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
    expect(memory.commands).toHaveLength(2);
  });

  it('after a config with a new kubelet was recorded is made up for by the next order', async () => {
    const memory = await settledNode(config(), { command: (_, node) => reboots(node) });
    memory.setSecret(secretOf(config({ os: '1.1.0', kubelet: '1.32.0' })));
    makeReady(memory);
    await runUntilNoted(memory, '"record-applied"\n');
    boot(memory, '1.0.0', 'boot-3');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['failed', 'OS_ROLLED_BACK']);

    makeReady(memory, '2026-01-02T00:00:00Z');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
    expect(memory.commands).toHaveLength(2);
  });

  it('after the report is seen on the Node', async () => {
    const memory = await settledNode(config(), { command: (_, node) => reboots(node) });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    await runUntilIdle(memory);
    boot(memory, '1.0.0', 'boot-3');
    await runUntilIdle(memory);
    expect(annotationsOf(memory)[marks.heldBack]).toBe('operating system');
  });
});

it('a boot between two readings of the host is not taken for a rollback', async () => {
  const memory = await orderedNode({ exitCode: 0, output: '' });
  const { host } = memory.ports;
  const osRelease = async (): Promise<string | undefined> => {
    const text = await host.osRelease();
    if (memory.commands.length > 0 && text?.includes('1.0.0')) boot(memory, '1.1.0', 'boot-2');
    return text;
  };
  await runUntilIdle({ ...memory, ports: { ...memory.ports, host: { ...host, osRelease } } });
  expect(answerOf(memory)).toEqual(['successful', undefined]);
});
