import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import type { TestCluster } from '@gardener-inplace/test-cluster';
import { waitUntil } from '../src/wait.js';

const quietCluster = { onWrite: () => () => undefined } as unknown as TestCluster;

beforeEach(() => void jest.useFakeTimers({ now: 0 }));
afterEach(() => void jest.useRealTimers());

it.each<[string, (second: number) => string, unknown]>([
  ['goes on while there is progress', (second) => `${Math.floor(second / 8)} nodes`, 'done'],
  ['gives up if nothing changes', () => '1 node', 'NOT_OBSERVED'],
  ['gives up if the state only flaps', (second) => `${second % 2} nodes`, 'NOT_OBSERVED'],
])('a wait that takes three times its limit %s', async (_, stateAt, expected) => {
  const second = (): number => Math.floor(Date.now() / 1000);
  const end = waitUntil(
    quietCluster,
    'nodes',
    10,
    () => second() >= 30,
    () => stateAt(second()),
  ).then(
    () => 'done',
    (error: { code: string }) => error.code,
  );
  await jest.advanceTimersByTimeAsync(31_000);
  expect(await end).toBe(expected);
});
