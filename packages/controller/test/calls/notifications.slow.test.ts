import { afterEach, describe, expect, it } from '@jest/globals';
import { type AnyPool, eventsOf, programs, startAnyPool } from '../any-program.js';
import { type Endpoint, type Respond, startEndpoint } from './endpoint.js';

let pool: AnyPool;
let chat: Endpoint;
afterEach(() => chat.stop().then(pool.stop));

async function start(program: (typeof programs)[number], respond?: Respond): Promise<void> {
  chat = await startEndpoint(respond);
  pool = await startAnyPool(program, {
    hooks: [{ name: 'chat', url: chat.url, notification: true, timeout: '30m' }],
  });
  await pool.start();
}

const messages = () => chat.received.map(({ body }) => JSON.parse(body) as Record<string, string>);
const undelivered = () => pool.events.filter(({ reason }) => reason === 'NotificationFailed');
const targets = {
  runPoolController: undefined,
  runConductor: undefined,
  runNodeRollout: 'v2',
  runInPlacePools: undefined,
};

describe.each(programs)('a notification of %s', (program) => {
  it('is sent once before and after each node, and names no hash', async () => {
    await start(program);
    await pool.until(
      () => eventsOf(pool).includes('RolloutCompleted') && chat.received.length === 6,
    );
    const sent = messages().map(
      ({ node, outcome, when, target }) => `${node} ${outcome ?? when} ${target}`,
    );
    expect(sent.sort()).toEqual(
      ['a', 'b', 'c'].flatMap((node) =>
        ['before', 'updated'].map((event) => `${node} ${event} ${targets[program]}`),
      ),
    );
    expect(undelivered()).toEqual([]);
  });

  it('holds no node back while the chat hangs', async () => {
    await start(program, () => undefined);
    await pool.until(() => eventsOf(pool).includes('RolloutCompleted'));
    expect(pool.updated).toEqual(['a', 'b', 'c']);
  });

  it('waits for as long as the chat asks, while the nodes go on', async () => {
    let opensAt = Infinity;
    await start(program, (response) => {
      opensAt = Math.min(opensAt, pool.clock.now() + 240_000);
      response.writeHead(pool.clock.now() < opensAt ? 429 : 200, { 'retry-after': '240' }).end();
    });
    await pool.until(
      () => eventsOf(pool).includes('RolloutCompleted') && chat.received.length === 7,
    );
    const sent = messages().map(({ node, when }) => `${when} ${node}`);
    expect(sent).toEqual([
      'before a',
      'before a',
      'after a',
      'before b',
      'after b',
      'before c',
      'after c',
    ]);
    expect(undelivered()).toEqual([]);
  });

  it('is tried four times, and then ends in an Event', async () => {
    await start(program, (response) => response.writeHead(400).end());
    await pool.until(() => undelivered().length === 6);
    expect([pool.updated, chat.received.length]).toEqual([['a', 'b', 'c'], 24]);
    expect(undelivered()[0]).toMatchObject({
      type: 'Warning',
      regarding: { kind: 'Node' },
      note: expect.stringContaining('answered 400'),
    });
  });
});
