import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import {
  createManualClock,
  createMetrics,
  type KubeClient,
  KubeError,
  type ManualClock,
  silentLogger,
} from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { Sources } from '../src/sources.js';

let clock: ManualClock;
let stopping: AbortController;
let stopped: Promise<void>;
/** How the server treats the next list and the next watch. */
let server: {
  list: 'answers' | 'refuses';
  watch: 'bookmarks' | 'silent' | 'hangs up' | 'cut after 50 s' | 'refuses';
};

const forbidden = new KubeError({ code: 403, reason: 'Forbidden', message: 'no' });

const client = {
  list: async () => {
    if (server.list === 'refuses') throw forbidden;
    return { items: [], resourceVersion: '1' };
  },
  async *watch(
    _: unknown,
    {
      signal,
      idleMilliseconds,
    }: { readonly signal: AbortSignal; readonly idleMilliseconds: number },
  ) {
    while (server.watch === 'bookmarks' && !signal.aborted) {
      yield { type: 'BOOKMARK', resourceVersion: '1' };
      await sleep(clock, 60_000, signal);
    }
    if (server.watch === 'refuses') throw forbidden;
    if (server.watch === 'cut after 50 s') await sleep(clock, 50_000, signal);
    if (server.watch !== 'silent') return;
    await sleep(clock, idleMilliseconds, signal);
    throw new KubeError({ code: 0, reason: 'ClientTimeout', message: 'silence' });
  },
} as unknown as KubeClient;

beforeEach(() => {
  clock = createManualClock();
  stopping = new AbortController();
});
afterEach(() => {
  stopping.abort();
  return stopped;
});

async function start(watch: typeof server.watch) {
  server = { list: 'answers', watch };
  const logged: string[] = [];
  const log = {
    ...silentLogger,
    warn: () => {
      logged.push('warn');
    },
    info: () => {
      logged.push('info');
    },
  };
  const metrics = createMetrics({ program: 'webhook', version: '1.0.0', withProcess: false });
  const sources = new Sources({ client, log, metrics, clock }, ['nodes'], () => undefined);
  stopped = sources.run(stopping.signal);
  await sources.informer('nodes').synced;
  return async (seconds: number) => {
    await clock.advance(seconds * 1000);
    return { logged, stale: /cache_stale\S+ (\d)/.exec(await metrics.text())?.[1] };
  };
}

describe('a cache', () => {
  it.each(['bookmarks', 'silent', 'hangs up', 'cut after 50 s'] as const)(
    'is never reported while its watch is %s and lists are answered',
    async (watch) => {
      const after = await start(watch);
      expect(await after(1000)).toEqual({ logged: [], stale: '0' });
    },
  );

  it.each([
    ['a silent watch', 'silent', 'refuses'],
    ['a watch that the server keeps ending', 'hangs up', 'refuses'],
    ['a refused watch', 'refuses', 'answers'],
    ['refused lists', 'refuses', 'refuses'],
  ] as const)(
    'is reported once as stale after %s, and once as current again',
    async (_, watch, list) => {
      const after = await start(watch);
      server.list = list;
      expect(await after(80)).toEqual({ logged: ['warn'], stale: '1' });
      expect(await after(300)).toEqual({ logged: ['warn'], stale: '1' });
      server = { list: 'answers', watch: 'bookmarks' };
      expect(await after(35)).toEqual({ logged: ['warn', 'info'], stale: '0' });
    },
  );
});
