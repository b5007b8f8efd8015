import { createManualClock } from '@gardener-inplace/kube-runtime';
import type { Call } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { CallRunner } from '../../src/calls/runner.js';
import { checkOf } from './call.js';

const check = (node: string, url = 'https://checks.invalid/$(NODE)'): Call =>
  checkOf({ url }, { id: node, node });
const hook = (id: string): Call => checkOf({ url: 'https://hooks.invalid' }, { id, kind: 'hook' });

/** A runner whose calls end when the test says so. */
function start() {
  const clock = createManualClock();
  const made: {
    readonly id: string;
    readonly signal: AbortSignal;
    readonly end: (isOk: boolean, detail?: string) => Promise<void>;
  }[] = [];
  const observed = { plansAsked: 0, news: [] as string[] };
  const runner = new CallRunner({
    notify: () => undefined,
    clock,
    enqueue: () => {
      observed.plansAsked += 1;
    },
    onAnswer: ({ id }, { detail }, { isWorthReporting }) => {
      if (isWorthReporting) observed.news.push(`${id} ${detail}`);
    },
    make: ({ id }, signal) =>
      new Promise((resolve) => {
        signal.addEventListener('abort', () => resolve({ isOk: false, detail: 'was cancelled' }));
        made.push({
          id,
          signal,
          end: (isOk, detail = String(isOk)) => {
            resolve({ isOk, detail });
            return clock.advance(0);
          },
        });
      }),
  });
  const plan = (...calls: readonly Call[]): void => runner.syncWithPlan(calls, runner.answers());
  return { clock, runner, made, observed, plan, ids: () => made.map(({ id }) => id) };
}

it('repeats a check 10 seconds after its answer, which stays until the next one', async () => {
  const { clock, runner, made, observed, plan, ids } = start();
  plan(check('a'));
  plan(check('a'));
  await clock.advance(3000);
  await made[0]!.end(true);
  const first = { a: { isOk: true, detail: 'true', at: new Date(clock.now()).toISOString() } };
  await clock.advance(9999);
  plan(check('a'));
  expect([ids(), observed.plansAsked]).toEqual([['a'], 1]);
  await clock.advance(1);
  plan(check('a'));
  expect([ids(), observed.plansAsked, runner.answers()]).toEqual([['a', 'a'], 2, first]);
});

it.each([check('a'), hook('a')])(
  'repeats no $kind until a plan that had its answer is stored',
  async (call) => {
    const { clock, runner, made, plan, ids } = start();
    plan(call);
    const earlier = runner.answers();
    await made[0]!.end(false);
    await clock.advance(3_600_000);
    runner.syncWithPlan([call], earlier);
    expect(ids()).toEqual(['a']);
    plan(call);
    expect(ids()).toEqual(['a', 'a']);
  },
);

it('repeats a failed hook after 10 seconds to 5 minutes, and never one that succeeded', async () => {
  const { clock, made, plan } = start();
  const waits: number[] = [];
  plan(hook('a'));
  for (const isOk of [false, false, false, false, false, false, false, true]) {
    const { length } = made;
    await made.at(-1)!.end(isOk);
    let seconds = 0;
    for (; made.length === length && seconds < 1000; seconds += 10) {
      await clock.advance(10_000).then(() => plan(hook('a')));
    }
    waits.push(seconds);
  }
  expect(waits).toEqual([10, 20, 40, 80, 160, 300, 300, 1000]);
});

it('aborts and forgets checks that are no longer listed, or have changed', async () => {
  const { clock, runner, made, observed, plan, ids } = start();
  plan(check('a'), check('b'), check('c'));
  await Promise.all([made[0]!.end(true), made[2]!.end(true)]);
  plan(check('c', 'https://other.invalid'));
  await clock.advance(0);
  expect([runner.answers(), made[1]!.signal.aborted, ids(), observed.news]).toEqual([
    {},
    true,
    ['a', 'b', 'c', 'c'],
    [],
  ]);
});

it('lets a hook finish that is no longer listed, and starts no other meanwhile', async () => {
  const { runner, made, observed, plan, ids } = start();
  plan(hook('before'));
  plan(hook('after'), check('a'));
  expect([ids(), made[0]!.signal.aborted]).toEqual([['before', 'a'], false]);
  await made[0]!.end(true);
  plan(hook('after'));
  expect([ids(), runner.answers(), observed]).toEqual([
    ['before', 'a', 'after'],
    {},
    { plansAsked: 1, news: ['before true'] },
  ]);
});

it('sends one request for checks that start together, but lets none join a running one', async () => {
  const { runner, made, plan } = start();
  const url = 'https://checks.invalid/$(POOL)';
  const a = check('a', url);
  const b = check('b', url);
  const c = check('c', url);
  plan(a, b);
  plan(a, c);
  await made[0]!.end(true);
  expect([made.length, Object.keys(runner.answers())]).toEqual([2, ['a']]);
});

it.each([
  { command: ['true'] },
  { secret: 'ops/address' },
  { url: 'https://checks.invalid', query: 'up{node="$(NODE)"}' },
])('shares nothing that may depend on the node: %j', (action) => {
  const { plan, ids } = start();
  plan(...['a', 'b'].map((node) => checkOf(action, { id: node, node })));
  expect(ids()).toEqual(['a', 'b']);
});

it('makes 16 checks at once, which hold up no hook', async () => {
  const { made, plan, ids } = start();
  const checks = Array.from({ length: 20 }, (_, at) => check(`n${at}`));
  plan(...checks.toSpliced(16, 1), checks[16]!, hook('h'));
  plan(...checks.toSpliced(17, 1), hook('h'));
  expect([made.length, ids().includes('h')]).toEqual([17, true]);
  await made[1]!.end(true);
  expect(ids().slice(17)).toEqual(['n18']);
});

it('reports only changes of a result', async () => {
  const { clock, made, observed, plan } = start();
  for (const detail of ['200', '200', '503', '503', '500', '200', '204']) {
    plan(check('a'));
    await made.at(-1)!.end(detail.startsWith('2'), detail);
    await clock.advance(10_000);
  }
  expect(observed.news).toEqual(['a 503', 'a 500', 'a 200']);
});

it('aborts all calls when it is stopped, and takes none of that for an answer', async () => {
  const { runner, made, observed, plan } = start();
  plan(check('a'), hook('b'));
  await runner.stop();
  plan(check('a'), hook('b'), check('c'));
  expect([made.map(({ signal }) => signal.aborted), runner.answers(), observed]).toEqual([
    [true, true],
    {},
    { plansAsked: 0, news: [] },
  ]);
});
