import { expect, it } from '@jest/globals';
import { keepTokens } from '../src/config/keep-tokens.js';
import { createMemoryNode } from '../src/index.js';

it('tokens are written at the start and every hour, and sooner after trouble, which is told once', async () => {
  const { ports, now, log } = createMemoryNode();
  const begin = now();
  const stop = new AbortController();
  const seen: number[] = [];
  const sync = async (): Promise<void> => {
    seen.push((now() - begin) / 60_000);
    if (seen.length === 6) stop.abort();
    if (seen.length === 3 || seen.length === 4) throw new Error('away');
  };
  await keepTokens({ ...ports, tokens: { sync } }, stop.signal);
  expect(seen).toEqual([0, 60, 120, 121, 122, 182]);
  expect(log).toEqual(['cannot write a token {"detail":"away"}']);
});
