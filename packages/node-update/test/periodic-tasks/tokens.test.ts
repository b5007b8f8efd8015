import { describe, expect, it } from '@jest/globals';
import type { Secret } from '@gardener-inplace/api';
import { KubeError } from '@gardener-inplace/kube-runtime';
import { repeat } from '../../src/periodic-tasks/task.js';
import { createTokenKeeper } from '../../src/periodic-tasks/tokens.js';
import { createMemoryNode } from '../../src/index.js';

const tokens = [{ secretName: 'gardener-valitail', path: '/token' }];
const answer = (code: number) => async (): Promise<Secret> =>
  Promise.reject(new KubeError({ code, reason: '', message: `code ${code}` }));

it.each([
  ['every 12 hours', [], { tokens }, [0, 720, 730, 740, 1460]],
  [
    "as often as Gardener's file says",
    [],
    { tokens, tokenPeriod: 7_200_000 },
    [0, 120, 130, 140, 260],
  ],
  ['every hour if the own config lists them', tokens, { tokens }, [0, 60, 70, 80, 140]],
])(
  'tokens are written at the start, %s, and at the next check after a failure',
  async (_, own, gardeners, minutes) => {
    const { ports, now, log, files } = createMemoryNode();
    const start = now();
    const stop = new AbortController();
    const reads: number[] = [];
    const getSecret = async (): Promise<Secret> => {
      const count = reads.push((now() - start) / 60_000);
      if (count === 5) stop.abort();
      return count === 2 || count === 3
        ? answer(503)()
        : { data: { token: btoa(`token ${count}`) } };
    };
    const { keep } = createTokenKeeper(own, async () => gardeners, {
      ...ports,
      api: { ...ports.api, getSecret },
    });
    await repeat('tokens', keep, 600_000, { ports, signal: stop.signal });
    expect(reads).toEqual(minutes);
    expect(files.get('/token')).toEqual({ content: 'token 5', mode: 0o640 });
    expect(log).toEqual([
      'found a problem {"check":"tokens","detail":"code 503"}',
      'a problem is over {"check":"tokens"}',
    ]);
  },
);

describe('a key rotation', () => {
  it.each([
    ['does not wait for a forbidden Secret', tokens, answer(403), 'fulfilled'],
    [
      'does not wait for a Secret that Gardener has not filled',
      [],
      async () => ({ data: { token: '' } }),
      'fulfilled',
    ],
    ['waits for a missing Secret of the own config', tokens, async () => undefined, 'rejected'],
    ['waits for an API server that is unavailable', [], answer(503), 'rejected'],
  ])('%s; the old token stays, and the check reports it', async (_, own, getSecret, status) => {
    const { ports, files } = createMemoryNode({ files: { '/token': 'old' } });
    const keeper = createTokenKeeper(own, async () => ({ tokens }), {
      ...ports,
      api: { ...ports.api, getSecret },
    });
    expect(
      await Promise.allSettled([keeper.sync(new AbortController().signal), keeper.keep()]),
    ).toMatchObject([{ status }, { status: 'rejected' }]);
    expect(files.get('/token')?.content).toBe('old');
  });
});
