import { expect, it } from '@jest/globals';
import { insist } from '../../src/credentials/first-kubeconfig.js';
import { createMemoryNode } from '../../src/index.js';

it('a new machine asks for its certificate with growing pauses until the network is up', async () => {
  const { ports, now } = createMemoryNode();
  const begin = now();
  const asked: number[] = [];
  const ask = async (): Promise<string> => {
    asked.push((now() - begin) / 1000);
    if (asked.length < 9) throw new Error('network is unreachable');
    return 'signed';
  };
  expect(await insist(ask, ports, new AbortController().signal)).toBe('signed');
  expect(asked).toEqual([0, 1, 3, 7, 15, 31, 63, 123, 183]);
});

it('a new machine asks no more after the signal', async () => {
  const { ports } = createMemoryNode();
  const stop = new AbortController();
  const ask = async (): Promise<string> => {
    stop.abort();
    throw new Error('network is unreachable');
  };
  expect(await insist(ask, ports, stop.signal)).toBeUndefined();
});
