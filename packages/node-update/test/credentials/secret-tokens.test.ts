import { expect, it } from '@jest/globals';
import { createMemoryNode } from '../../src/index.js';
import { createTokenSync } from '../../src/credentials/secret-tokens.js';

it('syncs of tokens that meet take turns, also after one that failed', async () => {
  const { ports, files } = createMemoryNode();
  const events: string[] = [];
  let reads = 0;
  const getSecret = async () => {
    reads += 1;
    const read = reads;
    events.push(`begin ${read}`);
    await new Promise((resolve) => setImmediate(resolve));
    events.push(`end ${read}`);
    return read === 1
      ? undefined
      : { data: { token: Buffer.from(`token ${read}`).toString('base64') } };
  };
  const { sync } = createTokenSync(
    [{ secretName: 'access', path: '/token' }],
    { ...ports.api, getSecret },
    ports.files,
  );
  const signal = new AbortController().signal;
  const results = await Promise.allSettled([sync(signal), sync(signal), sync(signal)]);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled']);
  expect(events).toEqual(['begin 1', 'end 1', 'begin 2', 'end 2', 'begin 3', 'end 3']);
  expect(files.get('/token')?.content).toBe('token 3');
});
