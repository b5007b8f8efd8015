import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import type { CommandResult, MemoryNode } from '../../src/index.js';
import {
  annotationsOf,
  config,
  makeReady,
  runUntilIdle,
  secretOf,
  settledNode,
} from '../fixture.js';
import { answerOf, boot, orderedNode, reboots, runUntilNoted } from './machine.js';

const bySignal: CommandResult = { exitCode: undefined, output: '', problem: 'ended by SIGTERM' };
const byExit: CommandResult = { exitCode: 143, output: 'Terminated' };

describe('a command that the reboot ended', () => {
  it.each([
    ['by a signal', '1.1.0', bySignal, ['successful', undefined]],
    ['with an exit status', '1.1.0', byExit, ['successful', undefined]],
    ['by a signal', '1.0.0', bySignal, ['failed', 'OS_ROLLED_BACK']],
    ['with an exit status', '1.0.0', byExit, ['failed', 'OS_ROLLED_BACK']],
  ] as const)('%s is judged by what runs after it: %s', async (_, version, end, answer) => {
    const memory = await orderedNode(end);
    await runUntilNoted(memory, 'OS_UPDATE_FAILED');
    expect(answerOf(memory)).toEqual([undefined, undefined]);
    boot(memory, version, 'boot-2');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(answer);
    expect(memory.commands).toHaveLength(1);
  });

  it('is a failure where no reboot follows', async () => {
    const memory = await orderedNode(bySignal);
    const begin = memory.now();
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['failed', 'OS_UPDATE_FAILED']);
    expect(memory.now() - begin).toBeLessThan(60_000);
    expect(memory.commands).toHaveLength(1);
  });

  it('is no failure either where one was noted, and not reported before the machine went down', async () => {
    const memory = await orderedNode(bySignal);
    await runUntilNoted(memory, '"leftovers"');
    boot(memory, '1.1.0', 'boot-2');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
    expect(memory.commands).toHaveLength(1);
  });
});

describe('the output of a failed command', () => {
  const output = `${'progress\n'.repeat(5_000)}cannot pull https://user:secret@registry.test/os?token=secret`;
  const expectEndOfOutput = (memory: MemoryNode): void => {
    const reason = annotationsOf(memory)[marks.updateFailedReason];
    expect(reason).toContain('cannot pull https://registry.test');
    expect(reason).not.toContain('secret');
  };

  it.each([
    ['OS_UPDATE_FAILED', 'system failure'],
    ['OS_UPDATE_RETRIES_EXHAUSTED', 'network problems'],
  ])('is on the Node with %s, even if the agent was restarted', async (code, lastLine) => {
    const memory = await orderedNode({ exitCode: 3, output: `${output}\n${lastLine}` });
    await runUntilNoted(memory, 'cannot pull');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['failed', code]);
    expectEndOfOutput(memory);
  });

  it('is on the Node if the command outlived its agent and had to be stopped', async () => {
    const memory = await orderedNode(bySignal);
    await runUntilNoted(memory, '"running"');
    let isAlive = true;
    const commands: typeof memory.ports.commands = {
      ...memory.ports.commands,
      isRunning: async () => isAlive,
      stop: async () => {
        isAlive = false;
      },
      traceOf: async () => (isAlive ? {} : { result: { ...bySignal, output } }),
    };
    await runUntilIdle({ ...memory, ports: { ...memory.ports, commands } });
    expect(answerOf(memory)).toEqual(['failed', 'OS_UPDATE_FAILED']);
    expectEndOfOutput(memory);
  });

  it('does not fail an update whose retry succeeds, even after a power cut', async () => {
    let runs = 0;
    const memory = await settledNode(config(), {
      command: (_, node) => {
        runs += 1;
        return runs === 1 ? { exitCode: 3, output: 'network problems' } : reboots(node);
      },
    });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    await runUntilNoted(memory, '"retriable"');
    boot(memory, '1.0.0', 'after-power-cut');
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
  });
});

describe('a command', () => {
  /** The agent dies at this moment, and with it the journal: nothing is written any more. */
  const dying = (memory: MemoryNode, isDead: () => boolean): readonly [MemoryNode, AbortSignal] => {
    const down = new AbortController();
    const { files } = memory.ports;
    const write: typeof files.write = async (...args) => {
      if (isDead()) down.abort(new Error('killed'));
      down.signal.throwIfAborted();
      await files.write(...args);
    };
    return [{ ...memory, ports: { ...memory.ports, files: { ...files, write } } }, down.signal];
  };

  it.each([
    ['the agent died', 'boot-1'],
    ['power was lost', 'boot-2'],
  ])('that had not begun when %s runs once', async (_, bootID) => {
    let isDown = false;
    const memory = await settledNode(config(), {
      beforeEffect: (effect) => {
        if (!effect.startsWith('run ') || isDown) return;
        isDown = true;
        throw new Error('the machine goes down');
      },
      command: (__, node) => {
        boot(node, '1.1.0', 'boot-3');
        return { exitCode: 0, output: '' };
      },
    });
    memory.setSecret(secretOf(config({ os: '1.1.0' })));
    makeReady(memory);
    const [killed, signal] = dying(memory, () => isDown);
    const logger = { ...memory.ports.logger, error: () => undefined };
    const { clock } = killed.ports;
    const sleep: typeof clock.sleep = (...args) =>
      isDown ? Promise.reject(new Error('killed')) : clock.sleep(...args);
    await runUntilIdle(
      { ...killed, ports: { ...killed.ports, logger, clock: { ...clock, sleep } } },
      { signal },
    ).catch(() => undefined);
    expect(memory.commands).toHaveLength(0);
    memory.reboot(bootID);
    await runUntilIdle(memory);
    expect(answerOf(memory)).toEqual(['successful', undefined]);
    expect(memory.commands).toHaveLength(1);
  });

  it.each([
    ['well', { exitCode: 0, output: '' }, 'OS_NOT_REBOOTED'],
    ['badly', { exitCode: 3, output: 'disk full' }, 'OS_UPDATE_FAILED'],
  ])('that ended %s while its agent died never runs a second time', async (_, end, code) => {
    for (const version of [undefined, '1.1.0']) {
      let hasEnded = false;
      const memory = await settledNode(config(), {
        command: () => {
          hasEnded = true;
          return end;
        },
      });
      memory.setSecret(secretOf(config({ os: '1.1.0' })));
      makeReady(memory);
      const [killed, signal] = dying(memory, () => hasEnded);
      await runUntilIdle(killed, { signal });
      if (version !== undefined) boot(memory, version, 'boot-2');
      await runUntilIdle(memory);
      expect(answerOf(memory)).toEqual(
        version === undefined ? ['failed', code] : ['successful', undefined],
      );
      expect(memory.commands).toHaveLength(1);
    }
  });

  it('that left its reboot running is not waited for, and the reboot is not stopped', async () => {
    let hasEnded = false;
    const memory = await orderedNode({ exitCode: 0, output: '' });
    const [killed, signal] = dying(memory, () => {
      hasEnded ||= memory.commands.length > 0;
      return hasEnded;
    });
    await runUntilIdle(killed, { signal });
    const stopped: string[] = [];
    const commands = {
      ...memory.ports.commands,
      isRunning: async () => true,
      stop: async (attempt: string) => {
        stopped.push(attempt);
      },
    };
    await runUntilIdle(
      { ...memory, ports: { ...memory.ports, commands } },
      { timeouts: { osCommand: 1000, reboot: 60_000 } },
    );
    expect(answerOf(memory)).toEqual(['failed', 'OS_NOT_REBOOTED']);
    expect(stopped).toEqual([]);
  });
});
