import { EventEmitter } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { afterEach, expect, it, jest } from '@jest/globals';
import { waitUntil } from '../../src/demo/wait.js';

const writes = new EventEmitter();
const cluster: Pick<TestCluster, 'onWrite'> = {
  onWrite: (listener) => {
    writes.on('write', listener);
    return () => {
      writes.off('write', listener);
    };
  },
};

afterEach(() => {
  jest.useRealTimers();
  expect(writes.listenerCount('write')).toBe(0);
});

const slow =
  'still waiting for nodes, for up to 10 minutes; while this runs, the logs are in /logs';

it.each<[string, (minute: number) => string, string[]]>([
  ['says nothing while there is progress', (minute) => `${minute} nodes`, ['done']],
  [
    'slows down if progress takes eight minutes',
    (minute) => `${Math.floor(minute / 8)} nodes`,
    [slow, slow, slow, slow, 'done'],
  ],
  ['gives up if nothing changes', () => '1 node', [slow, 'NOT_OBSERVED']],
  ['gives up if the state only flaps', (minute) => `${minute % 2} nodes`, [slow, 'NOT_OBSERVED']],
])('a wait of half an hour %s', async (_, stateAt, expected) => {
  // Each look takes a minute on this clock, and a write follows it.
  let minute = 0;
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  const condition = (): boolean => {
    setImmediate(() => writes.emit('write'));
    jest.advanceTimersByTime(60_000);
    minute += 1;
    return minute >= 30;
  };
  const lines: string[] = [];
  const display = {
    showProgress: () => stateAt(minute),
    line: (text: string) => lines.push(text),
    logs: '/logs',
  };
  const end = await waitUntil(cluster, 'nodes', condition, display).then(
    () => 'done',
    (error: { code: string }) => error.code,
  );
  expect([...lines, end]).toEqual(expected);
});

it('sees a state that lasts for two turns of the event loop after a write', async () => {
  let holds = false;
  const waiting = waitUntil(cluster, 'a moment', () => holds, {
    line: () => undefined,
    logs: '/logs',
  });
  await nextTurn();
  holds = true;
  writes.emit('write');
  await nextTurn();
  await nextTurn();
  holds = false;
  await expect(waiting).resolves.toBeUndefined();
});
