import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { createNotifier } from '../src/agent/notifier.js';
import { type Clock, createMemoryNode } from '../src/index.js';

const { signal } = new AbortController();
const never = 2 ** 30;
const realClock: Clock = {
  now: Date.now,
  sleep: (milliseconds, signal) => sleep(milliseconds, undefined, { signal }),
};

describe('a notifier', () => {
  it('ends a running wait', async () => {
    const notifier = createNotifier();
    const waiting = notifier.wait(realClock, never, signal);
    notifier.notify();
    await waiting;
  });

  it('keeps a notification for the next wait only', async () => {
    const notifier = createNotifier();
    notifier.notify();
    await notifier.wait(realClock, never, signal);
    const { ports, now } = createMemoryNode();
    const before = now();
    await notifier.wait(ports.clock, 5_000, signal);
    expect(now() - before).toBe(5_000);
  });

  it('rejects a wait when the agent stops', async () => {
    const ending = new AbortController();
    const waiting = createNotifier().wait(realClock, never, ending.signal);
    ending.abort(new Error('the agent ends'));
    await expect(waiting).rejects.toThrow('the agent ends');
  });
});
