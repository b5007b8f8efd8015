import { describe, expect, it } from '@jest/globals';
import {
  createInformer,
  createManualClock,
  createWorkQueue,
  type KubeError,
  type KubeObject,
  listAll,
  type ListOptions,
  type ListResult,
  runController,
  waitForSync,
} from '../../src/index.js';
import { sleep } from '../../src/clock/sleep.js';
import { createFakeSource } from '../support/fake-source.js';
import { failure, page } from '../support/play-informer.js';
import { node, nodes } from '../support/resources.js';
import { startStubClient } from '../support/stub-client.js';
import { json, status } from '../support/stub-server.js';

const more = (token: string, version: string, ...items: KubeObject[]) => ({
  ...page(version, ...items),
  continue: token,
});
const expired = failure(410, 'Expired', { continue: 'newer' });

/** An informer whose server takes a minute for every answer to a list. */
const startSlowly = (answers: (ListResult<KubeObject> | KubeError)[]) => {
  const clock = createManualClock();
  const source = createFakeSource(answers);
  const stopping = new AbortController();
  const list = async <T extends KubeObject>(_: unknown, options?: ListOptions) => {
    await sleep(clock, 60_000, stopping.signal);
    return source.list<T>(nodes, options);
  };
  const informer = createInformer({ ...source, list }, nodes, { clock, random: () => 0 });
  const stopped = informer.start(stopping.signal);
  return {
    clock,
    source,
    informer,
    cached: () =>
      informer.list().map(({ metadata }) => `${metadata?.name}@${metadata?.resourceVersion}`),
    tokens: () => source.lists.map((request) => request.continue),
    stop: () => {
      stopping.abort();
      return stopped;
    },
  };
};

describe('a list that outlasts its continue token', () => {
  const answers = () => [
    more('old', '10', node('a'), node('b'), node('c')),
    expired,
    page('30', node('x', '25')),
  ];

  it('goes on with the offered token, and loses no change to the pages that it had read', async () => {
    const { clock, source, cached, tokens, stop } = startSlowly(answers());
    await clock.advance(70_000);
    const [beside] = source.watches;
    beside?.send({ type: 'MODIFIED', object: node('a', '11') });
    beside?.send({ type: 'DELETED', object: node('b', '12') });
    beside?.send({ type: 'ADDED', object: node('ab', '13') });
    beside?.send({ type: 'BOOKMARK', resourceVersion: '28' });
    await clock.advance(110_000);
    expect(tokens()).toEqual([undefined, 'old', 'newer']);
    expect(cached().toSorted()).toEqual(['a@11', 'ab@13', 'c@1', 'x@25']);
    expect(source.watches.map(({ options, isOver }) => [options.resourceVersion, isOver])).toEqual([
      ['10', true],
      ['28', false],
    ]);
    await stop();
    expect(clock.pendingTimers).toBe(0);
  });

  it.each([
    ['resumes the watch beside it after a 500', failure(500, 'InternalError'), ['10', '11', '11']],
    [
      'never watches from a version whose changes it has missed',
      failure(410, 'Expired'),
      ['10', '11'],
    ],
  ])('%s', async (_, error, versions) => {
    const { clock, source, informer, stop } = startSlowly(answers());
    await clock.advance(70_000);
    source.watches[0]?.send({ type: 'MODIFIED', object: node('a', '11') });
    source.watches[0]?.fail(error);
    await clock.advance(110_000);
    expect([
      informer.hasSynced(),
      source.watches.map(({ options }) => options.resourceVersion),
    ]).toEqual([true, versions]);
    await stop();
  });

  it('ends in listAll too, page by page, with the version of its first page', async () => {
    const { client, server } = await startStubClient((_, response, count) => {
      if (count === 2) {
        return json(response, 410, {
          ...status(410, 'Expired', 'too old'),
          metadata: { continue: 'newer' },
        });
      }
      json(response, 200, {
        metadata: { resourceVersion: `${count}0`, continue: count === 1 ? 'old' : '' },
        items: [node(`n${count}`)],
      });
    });
    const { items, resourceVersion } = await listAll(client, nodes, { limit: 1 });
    expect([items.map(({ metadata }) => metadata?.name), resourceVersion]).toEqual([
      ['n1', 'n3'],
      '10',
    ]);
    expect(server.requests.at(-1)?.url).toBe('/api/v1/nodes?limit=1&continue=newer');
  });
});

describe('a page that fails', () => {
  it.each([
    [failure(403, 'Forbidden'), 'next'],
    [failure(401, 'Unauthorized'), 'next'],
    [failure(500, 'InternalError'), 'next'],
    [failure(0, 'ClientCredentials'), 'next'],
    [failure(400, 'BadRequest'), undefined],
  ])('with %s is followed by a request with the token %s', async (error, token) => {
    const { clock, tokens, informer, stop } = startSlowly([
      more('next', '10', node('a')),
      error,
      page('10', node('b')),
    ]);
    await clock.advance(180_000);
    expect([tokens(), informer.health().totals.failures, informer.hasSynced()]).toEqual([
      [undefined, 'next', token],
      1,
      true,
    ]);
    await stop();
  });

  it('for good makes the list start over', async () => {
    const { clock, tokens, stop } = startSlowly([
      more('next', '10', node('a')),
      failure(500, 'InternalError'),
    ]);
    await clock.advance(18 * 60_000);
    expect(tokens().slice(-2)).toEqual(['next', undefined]);
    await stop();
  });
});

describe('waiting for a first list', () => {
  const pages = (count: number) =>
    Array.from({ length: count }, (_, index) => more(`after-${index}`, '10', node(`n${index}`)));

  it('a controller starts its work after any time, if pages keep arriving', async () => {
    const { clock, informer, stop } = startSlowly([...pages(20), page('10')]);
    const queue = createWorkQueue({ clock });
    const ending = new AbortController();
    queue.add('key');
    const reconcile = () => ending.abort();
    const ended = runController({
      name: 'spec',
      queue,
      informers: [informer],
      signal: ending.signal,
      clock,
      reconcile,
    });
    await clock.advance(20 * 60_000);
    expect(informer.health()).toMatchObject({
      hasSynced: false,
      quietMilliseconds: Infinity,
      stalledMilliseconds: 0,
    });
    await clock.advance(60_000);
    await ended;
    expect(informer.list()).toHaveLength(20);
    await stop();
  });

  it.each([
    ['stays refused', [...pages(3), failure(403, 'Forbidden')], 403, 330_000],
    [
      'keeps starting over',
      [...pages(1), failure(410, 'Gone'), ...pages(1), failure(410, 'Gone')],
      410,
      210_000,
    ],
  ])('ends with the last failure if the list %s', async (_, answers, code, after) => {
    const { clock, informer, stop } = startSlowly(answers);
    let outcome: unknown;
    void waitForSync([informer], { clock, timeoutMilliseconds: 150_000 }).catch(
      (error: unknown) => {
        outcome = error;
      },
    );
    await clock.advance(after - 1);
    expect(outcome).toBeUndefined();
    await clock.advance(1);
    expect(outcome).toMatchObject({ code });
    await stop();
  });

  it('ends with false when the signal aborts', async () => {
    expect(
      await waitForSync([{ synced: new Promise(() => undefined) }], {
        signal: AbortSignal.abort(),
      }),
    ).toBe(false);
  });
});
