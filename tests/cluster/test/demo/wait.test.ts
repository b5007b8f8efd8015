import { EventEmitter } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, expect, it, jest } from '@jest/globals';
import { waitUntil } from '../../src/demo/wait.js';

const writes = new EventEmitter();
const cluster: Pick<TestCluster, 'onWrite'> = {
  onWrite: (listener) => {
    writes.on('write', listener);
    return () => void writes.off('write', listener);
  },
};

afterEach(() => {
  jest.useRealTimers();
  expect(writes.listenerCount('write')).toBe(0);
});

it.each<[string, (second: number) => string, string]>([
  ['goes on while there is progress', (second) => `${Math.floor(second / 8)} nodes`, 'done'],
  ['gives up if nothing changes', () => '1 node', 'NOT_OBSERVED'],
  ['gives up if the state only flaps', (second) => `${second % 2} nodes`, 'NOT_OBSERVED'],
])('a wait that takes three times its limit %s', async (_, stateAt, expected) => {
  // Each look takes a second on this clock, and a write follows it.
  let second = 0;
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const condition = (): boolean => {
    setImmediate(() => writes.emit('write'));
    jest.advanceTimersByTime(1_000);
    return ++second >= 30;
  };
  const end = waitUntil(cluster, 'nodes', 10, condition, () => stateAt(second)).then(
    () => 'done',
    (error: { code: string }) => error.code,
  );
  expect(await end).toBe(expected);
});

it('sees a state that lasts for two turns of the event loop after a write', async () => {
  let holds = false;
  const waiting = waitUntil(cluster, 'a moment', 1, () => holds);
  await nextTurn();
  holds = true;
  writes.emit('write');
  await nextTurn();
  await nextTurn();
  holds = false;
  await expect(waiting).resolves.toBeUndefined();
});
