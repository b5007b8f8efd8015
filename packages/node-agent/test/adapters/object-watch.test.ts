import { describe, expect, it } from '@jest/globals';
import {
  KubeError,
  type KubeObject,
  type WatchEvent,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import { keepWatching } from '../../src/adapters/object-watch.js';
import type { Clock } from '../../src/index.js';

/** Time passes only in `advance`, which wakes the sleepers in order. */
function manualClock() {
  let now = 0;
  const sleepers = new Set<{ readonly at: number; readonly wake: () => void }>();
  const clock: Clock = {
    now: () => now,
    sleep: (milliseconds, signal) =>
      new Promise((wake, reject) => {
        signal.throwIfAborted();
        sleepers.add({ at: now + milliseconds, wake });
        signal.addEventListener('abort', () => reject(signal.reason));
      }),
  };
  const advance = async (seconds: number): Promise<void> => {
    for (const end = now + seconds * 1000; now < end;) {
      await new Promise((resolve) => setImmediate(resolve));
      const [next] = [...sleepers].toSorted((a, b) => a.at - b.at);
      now = Math.min(next?.at ?? end, end);
      if (next?.at === now && sleepers.delete(next)) next.wake();
    }
  };
  return { clock, advance };
}

type Answer = (wait: (seconds: number) => Promise<void>) => AsyncIterable<WatchEvent<KubeObject>>;

const object = { metadata: { resourceVersion: '5' } };
const error = (code: number) => new KubeError({ code, reason: '', message: `status ${code}` });
const answer = (delivers: boolean, seconds: number, code?: number): Answer =>
  async function* (wait) {
    if (delivers) yield { type: 'ADDED', object };
    await wait(seconds);
    if (code !== undefined) throw error(code);
  };
const healthy = answer(true, 300);

function startWatch(
  first: Answer,
  read: () => Promise<KubeObject | undefined> = async () => object,
) {
  const { clock, advance } = manualClock();
  const server = { answer: first, read };
  const observed = {
    changes: 0,
    reports: [] as string[],
    openedAt: [] as (string | undefined)[],
    object: undefined as unknown,
  };
  const note = (report: string): void => {
    if ((observed.reports.at(-1) ?? 'working') !== report) observed.reports.push(report);
  };
  const open = ({ resourceVersion, signal }: WatchOptions) => {
    observed.openedAt.push(resourceVersion);
    return server.answer((seconds) => clock.sleep(seconds * 1000, signal!));
  };
  const watch = {
    open,
    read: () => server.read(),
    onObject: (now: unknown) => {
      observed.object = now;
    },
    changed: () => {
      observed.changes += 1;
    },
    onFailing: () => note('failing'),
    onWorking: () => note('working'),
  };
  void keepWatching(watch, clock, new AbortController().signal);
  const wakesWithin = async (seconds: number): Promise<boolean> => {
    observed.changes = 0;
    await advance(seconds);
    return observed.changes > 0;
  };
  return { server, observed, advance, wakesWithin };
}

describe('a watch that', () => {
  it.each([
    ...[403, 410, 429, 500].map((code): [string, Answer] => [
      `is answered ${code}`,
      answer(false, 0, code),
    ]),
    ['loses its connection', answer(false, 0, 0)],
    ['fails after the object', answer(true, 1, 500)],
    ['ends at once', answer(false, 0)],
    ['ends after the object', answer(true, 0)],
    ['never answers', answer(false, 600)],
  ])('%s is replaced by reads and reported once, until it works', async (_, broken) => {
    const { server, observed, advance, wakesWithin } = startWatch(broken);
    for (let round = 0; round < 10; round += 1) expect(await wakesWithin(30)).toBe(true);
    expect(observed.reports).toEqual(['failing']);
    server.answer = healthy;
    await advance(70);
    expect([observed.reports, observed.object, await wakesWithin(200)]).toEqual([
      ['failing', 'working'],
      object,
      false,
    ]);
  });

  it.each([
    ['times out is resumed', answer(true, 60), '5'],
    ['has expired starts again', answer(true, 60, 410), undefined],
  ])('%s, without a report', async (_, first, version) => {
    const { observed, advance } = startWatch(first);
    await advance(100);
    expect([observed.openedAt, observed.reports]).toEqual([[undefined, version], []]);
  });

  it.each([
    ['is answered 401', answer(false, 0, 401)],
    ['is answered 403', answer(false, 0, 403)],
    ['ends after the object', answer(true, 0)],
  ])('%s wakes the agent only every 20 seconds', async (_, broken) => {
    const { observed, advance, wakesWithin } = startWatch(broken);
    await advance(30);
    await wakesWithin(200);
    expect(observed.changes).toBe(10);
  });

  it('is answered with Retry-After is not opened again sooner', async () => {
    const { observed, advance } = startWatch(async function* () {
      yield* [];
      throw new KubeError({
        code: 429,
        reason: '',
        message: 'too many requests',
        retryAfterSeconds: 60,
      });
    });
    await advance(150);
    expect(observed.openedAt).toHaveLength(3);
  });

  it('is not authenticated wakes the agent at once', async () => {
    const { server, wakesWithin } = startWatch(answer(false, 0, 401));
    server.answer = answer(false, 600);
    expect(await wakesWithin(1)).toBe(true);
  });

  it('fails while the API server restarts is not reported', async () => {
    const { server, observed, advance } = startWatch(answer(false, 0, 0), () =>
      Promise.reject(error(0)),
    );
    await advance(120);
    Object.assign(server, { answer: answer(false, 0, 429), read: async () => object });
    await advance(8);
    server.answer = healthy;
    await advance(60);
    expect([observed.reports, observed.object]).toEqual([[], object]);
  });

  it('is silent because its object is absent counts as working', async () => {
    const { server, observed, advance } = startWatch(answer(false, 0, 403), async () => undefined);
    server.answer = answer(false, 300);
    await advance(200);
    expect([observed.reports, observed.openedAt.length]).toEqual([['failing', 'working'], 2]);
  });
});
