import { createManualClock, silentLogger } from '@gardener-inplace/kube-runtime';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { describe, expect, it } from '@jest/globals';
import type { CallResult } from '../../src/calls/make-call.js';
import { Notifier } from '../../src/calls/notifications.js';
import { createPoolCalls } from '../../src/calls/pool-calls.js';
import { checkOf, withSecret } from './call.js';

const ok: CallResult = { isOk: true, detail: 'answered 200' };
const broken: CallResult = { isOk: false, detail: 'answered 500' };
const throttled = (seconds: number): CallResult => ({
  isOk: false,
  detail: 'answered 429',
  retryAfterMilliseconds: seconds * 1000,
});
const unsent = 'was not sent before the program ended';

/** A notifier whose chats give these answers in turn, and then repeat the last one. */
function start(answers: readonly (CallResult | 'hangs')[], endsWithRollout = false) {
  const clock = createManualClock();
  const interrupt = new AbortController();
  const observed = {
    requests: [] as string[],
    delivered: [] as string[],
    lost: [] as string[],
    warnings: [] as string[],
  };
  const ending = {
    interrupted: interrupt.signal,
    onWarning: (text: string) => {
      observed.warnings.push(text);
    },
  };
  const notifier = new Notifier(clock, endsWithRollout ? ending : undefined, clock);
  const seconds = (): number => clock.monotonic() / 1000;

  function send(text: string, chat = 'chat'): void {
    async function make(signal: AbortSignal): Promise<CallResult> {
      const answer = answers[observed.requests.length] ?? answers.at(-1)!;
      observed.requests.push(`${text} at ${seconds()}`);
      if (answer !== 'hangs') return answer;
      await sleep(clock, 1_800_000, signal);
      return { isOk: false, detail: 'was cancelled' };
    }
    notifier.send(chat, make, ({ isOk, detail }) => {
      if (isOk) observed.delivered.push(text);
      else observed.lost.push(`${text} ${detail}`);
    });
  }

  return {
    clock,
    interrupt,
    observed,
    send,
    sendMany: (count: number) => Array.from({ length: count }, (_, index) => send(String(index))),
    /** Resolves to the second at which the notifier has stopped. */
    async stop(): Promise<number> {
      const stopped = notifier.stop().then(seconds);
      await clock.advance(3_600_000);
      return stopped;
    },
  };
}

it.each<[string, readonly CallResult[], readonly string[]]>([
  ['one message a second', [ok], ['a at 0', 'b at 1']],
  ['nothing before the time that it names', [throttled(30), ok], ['a at 0', 'a at 30', 'b at 31']],
  [
    'nothing for five minutes if it names a day',
    [throttled(86_400), ok],
    ['a at 0', 'a at 300', 'b at 301'],
  ],
  [
    'fewer requests if it names no time',
    [throttled(0), throttled(0), ok],
    ['a at 0', 'a at 1', 'a at 3', 'b at 4'],
  ],
  ['its messages in order after a failure', [broken, ok], ['a at 0', 'a at 5', 'b at 6']],
])('a chat gets %s', async (_, answers, requests) => {
  const { clock, observed, send } = start(answers);
  send('a');
  send('b');
  await clock.advance(3_600_000);
  expect(observed).toMatchObject({ requests, delivered: ['a', 'b'], lost: [] });
});

it('keeps the rate when the queue has just run empty', async () => {
  const { clock, observed, send } = start([ok]);
  send('a');
  await clock.advance(400);
  send('b');
  await clock.advance(5000);
  send('c');
  await clock.advance(0);
  expect(observed.requests).toEqual(['a at 0', 'b at 1', 'c at 5.4']);
});

it.each([
  [broken, 4, 'b at 66'],
  [throttled(100), 10, 'b at 1000'],
])(
  'drops a message after %j for %i times, and goes on with the next',
  async (answer, tries, next) => {
    const { clock, observed, send } = start([...Array.from({ length: tries }, () => answer), ok]);
    send('a');
    send('b');
    await clock.advance(3_600_000);
    expect([observed.lost, observed.delivered, observed.requests.at(-1)]).toEqual([
      [`a ${answer.detail}`],
      ['b'],
      next,
    ]);
  },
);

it('lets no chat wait for another', async () => {
  const { clock, observed, send } = start(['hangs', ok]);
  send('a');
  send('b', 'another chat');
  await clock.advance(0);
  expect(observed.delivered).toEqual(['b']);
});

it('lets 10,000 messages wait, and reports the oldest when another one comes', () => {
  const { observed, send, sendMany } = start(['hangs']);
  sendMany(10_001);
  expect(observed.lost).toEqual([]);
  send('one more');
  expect(observed.lost).toEqual([
    '1 was not sent, because 10000 newer messages wait for the same chat',
  ]);
});

it('counts the hooks of all pools with the same Secret as one chat', async () => {
  const clock = createManualClock();
  const asked: (string | undefined)[] = [];
  const { target } = withSecret();
  const ignore = (): void => undefined;
  const calls = createPoolCalls({
    clock,
    log: silentLogger,
    enqueue: ignore,
    count: ignore,
    onUndelivered: ignore,
    poolNameOf: (pool) => pool,
    describeTarget: async () => undefined,
    target: {
      get: (resource, reference) => {
        asked.push(reference.name);
        return target.get(resource, reference);
      },
    },
  });
  for (const [pool, secret] of Object.entries({
    gpu: 'ops/slack',
    cpu: 'ops/slack',
    arm: 'ops/teams',
  })) {
    calls.syncWithPlan(
      pool,
      [checkOf({ secret, notification: true }, { kind: 'hook', name: pool })],
      {},
    );
  }
  await clock.advance(0);
  expect(asked).toEqual(['slack', 'teams']);
});

describe('a program that ends', () => {
  it('does not wait if nothing is left', async () => {
    const { clock, observed, send, stop } = start([ok], true);
    send('a');
    await clock.advance(0);
    expect([await stop(), observed.warnings]).toEqual([0, []]);
  });

  it('tries a failed message once more, without the pause', async () => {
    const { clock, observed, send, stop } = start([broken]);
    send('a');
    await clock.advance(2000);
    expect([await stop(), observed.requests, observed.lost]).toEqual([
      2,
      ['a at 0', 'a at 2'],
      ['a answered 500'],
    ]);
  });

  it('sends all messages at once at a shutdown, to a receiver without a limit', async () => {
    const { observed, sendMany, stop } = start([ok]);
    sendMany(40);
    expect([await stop(), observed.delivered.length]).toEqual([0, 40]);
  });

  it('sends for ten seconds at a shutdown to a chat with a limit, and reports each other message', async () => {
    const { observed, sendMany, stop } = start([throttled(1), ok]);
    sendMany(11);
    expect([await stop(), observed.delivered.length, observed.lost]).toEqual([
      10,
      9,
      [`9 ${unsent}`, `10 ${unsent}`],
    ]);
  });

  const waiting = (count: number): string =>
    `waiting for up to 5 minutes to send ${count} notifications`;
  const gaveUp = (count: number): string =>
    `gave up ${count} notifications that could not be delivered`;
  it.each<[string, readonly (CallResult | 'hangs')[], number, number, number, readonly string[]]>([
    ['sends a few messages without a word', [ok], 5, 4, 0, []],
    ['sends all messages', [ok], 40, 39, 0, [waiting(30)]],
    ['waits for a chat that asks for a minute', [throttled(60), ok], 2, 61, 0, [waiting(2)]],
    ['gives up after five minutes', [ok], 400, 300, 100, [waiting(390), gaveUp(100)]],
    ['gives up on a chat that hangs', ['hangs'], 40, 10, 40, [gaveUp(40)]],
    ['gives up on a chat that is down', [broken], 40, 10, 40, [gaveUp(40)]],
    [
      'gives up on a chat that stays closed',
      [throttled(30)],
      40,
      70,
      40,
      [waiting(40), gaveUp(40)],
    ],
  ])('with its rollout %s', async (_, answers, count, second, lost, warnings) => {
    const { observed, sendMany, stop } = start(answers, true);
    sendMany(count);
    expect(await stop()).toBe(second);
    expect([observed.delivered.length, observed.lost.length, observed.warnings]).toEqual([
      count - lost,
      lost,
      warnings,
    ]);
  });

  it('with its rollout stops waiting when it is interrupted', async () => {
    const { clock, interrupt, sendMany, stop } = start([ok], true);
    sendMany(100);
    clock.startTimer(19_500, () => interrupt.abort());
    expect(await stop()).toBe(20);
  });
});
