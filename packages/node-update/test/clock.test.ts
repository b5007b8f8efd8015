import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { MemoryNode } from '../src/index.js';
import { decideOsUpdate } from '../src/decide/os-update.js';
import {
  annotationsOf,
  config,
  labelsOf,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from './fixture.js';

const hour = 3_600_000;

/** The same node, whose time of day is corrected by so much at some moment of its own time. */
function corrected(memory: MemoryNode, at: number, by: number): MemoryNode {
  const { clock } = memory.ports;
  return {
    ...memory,
    ports: {
      ...memory.ports,
      clock: { ...clock, now: () => memory.now() + (memory.now() >= at ? by : 0) },
    },
  };
}

describe.each([
  ['forward', hour],
  ['back', -hour],
])('a clock that is put an hour %s', (_, by) => {
  it('neither shortens nor lengthens the time that a kubelet has', async () => {
    for (const [comesAfter, result] of [
      [200_000, 'successful'],
      [400_000, 'failed'],
    ] as const) {
      let begin = Number.POSITIVE_INFINITY;
      const memory: MemoryNode = await settledNode(config(), {
        kubelet: () => ({
          healthy: memory.now() - begin >= comesAfter,
          detail: 'connection refused',
        }),
      });
      begin = memory.now();
      memory.setSecret(secretOf(config({ reserved: '2Gi' })));
      makeReady(memory);
      await runUntilIdle(corrected(memory, begin + 10_000, by));
      expect(labelsOf(memory)[marks.updateResult]).toBe(result);
      expect(memory.now() - begin).toBeLessThan(310_000);
    }
  });

  it('neither shortens nor lengthens the time for a reboot, also when the agent is started anew meanwhile', async () => {
    const memory = await settledNode(config(), { command: () => ({ exitCode: 0, output: '' }) });
    const begin = memory.now();
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    const node = corrected(memory, begin + 30_000, by);
    const { clock } = node.ports;
    for (const restart of [20_000, 40_000]) {
      const stop = new AbortController();
      const sleep: typeof clock.sleep = async (...args) => {
        await clock.sleep(...args);
        if (memory.now() - begin >= restart) stop.abort(new Error('restart'));
      };
      await runUntilIdle(
        { ...node, ports: { ...node.ports, clock: { ...clock, sleep } } },
        { signal: stop.signal },
      );
    }
    expect(labelsOf(memory)).not.toHaveProperty([marks.updateResult]);
    await runUntilIdle(node);
    expect(annotationsOf(memory)[marks.updateFailedReason]).toContain('OS_NOT_REBOOTED');
    expect(memory.now() - begin).toBeGreaterThanOrEqual(60_000);
    expect(memory.now() - begin).toBeLessThan(65_000);
  });
});

it('waits no longer for a reboot if the journal has times from another monotonic clock', async () => {
  const memory = await settledNode(config(), { command: () => ({ exitCode: 0, output: '' }) });
  const begin = memory.now();
  memory.setSecret(secretOf(config({ os: '1.1.0' })));
  makeReady(memory);

  // The first process is stopped while it waits for the reboot. Its clock is an hour ahead.
  const stop = new AbortController();
  const clock: MemoryNode['ports']['clock'] = {
    ...memory.ports.clock,
    monotonic: () => memory.now() + hour,
    async sleep(...args) {
      await memory.ports.clock.sleep(...args);
      if (memory.now() - begin >= 20_000) stop.abort(new Error('restart'));
    },
  };
  await runUntilIdle({ ...memory, ports: { ...memory.ports, clock } }, { signal: stop.signal });
  expect(labelsOf(memory)).not.toHaveProperty([marks.updateResult]);

  await runUntilIdle(memory);
  expect(annotationsOf(memory)[marks.updateFailedReason]).toContain('OS_NOT_REBOOTED');
  expect(memory.now() - begin).toBeLessThan(90_000);
});

describe('the age of an OS update', () => {
  const facts = {
    bootID: 'boot-1',
    version: '1.0.0',
    wanted: '1.1.0',
    isWanted: false,
    isCommandAlive: false,
  };
  const record = {
    state: 'installed',
    bootID: 'boot-1',
    runs: 1,
    firstRun: hour,
    since: hour,
  } as const;
  const timeouts = { osCommand: 1, osRetryPause: 1, osRetryWindow: 1, reboot: 60_000 };

  it.each([
    [
      'is told by the clock that nobody corrects',
      { ...record, monotonic: { firstRun: 0, since: 0 } },
      10 * hour,
      1000,
      'wait',
    ],
    [
      'is told by it also when the time of day stands',
      { ...record, monotonic: { firstRun: 0, since: 0 } },
      hour,
      60_000,
      'fail',
    ],
    ['is never negative', record, 0, undefined, 'wait'],
    ['is told by the time of day where there is nothing else', record, 2 * hour, undefined, 'fail'],
  ] as const)('%s', (_, update, now, monotonic, what) => {
    expect(
      decideOsUpdate(
        { ...facts, record: update, now, ...(monotonic !== undefined && { monotonic }) },
        timeouts,
      ).do,
    ).toBe(what);
  });
});
