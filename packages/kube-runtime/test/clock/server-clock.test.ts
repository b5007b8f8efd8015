import { resources } from '@gardener-inplace/api';
import { startTestCluster } from '@gardener-inplace/test-cluster';
import { expect, it } from '@jest/globals';
import { createKubeClient, createServerClock, systemClock } from '../../src/index.js';

const hour = 3_600_000;
const noon = Date.parse('2026-11-30T12:00:00Z');

function clocks() {
  const local = { wall: noon, monotonic: 0 };
  const clock = createServerClock({
    ...systemClock,
    now: () => local.wall,
    monotonic: () => local.monotonic,
  });
  const answer = (serverTime: number, seconds = 0.01): void =>
    clock.observe({ method: 'GET', host: '', code: 200, seconds, serverTime });
  const pass = (milliseconds: number): void => {
    Object.assign(local, {
      wall: local.wall + milliseconds,
      monotonic: local.monotonic + milliseconds,
    });
  };
  return { local, clock, answer, pass };
}

it.each([
  [900, 900],
  [2 * hour, 0],
  [-2 * hour, 0],
])('a local clock that is off by %i ms is off by %i ms after one answer', (skew, rest) => {
  const { local, clock, answer, pass } = clocks();
  local.wall += skew;
  answer(noon);
  pass(5000);
  expect(clock.now() - noon - 5000).toBe(rest);
});

it('ignores a jump of the local clock between two answers', () => {
  const { local, clock, answer } = clocks();
  answer(noon);
  local.wall += hour;
  expect(clock.now()).toBe(noon);
});

it('does not step back with an answer that was long on its way', () => {
  const { local, clock, answer, pass } = clocks();
  local.wall += hour;
  answer(noon);
  pass(20_000);
  answer(noon, 20);
  expect(clock.now()).toBe(noon + 20_000);
});

it('catches up with the next answer after the computer slept', () => {
  const { local, clock, answer } = clocks();
  answer(noon);
  local.wall += hour;
  answer(noon + hour);
  expect(clock.now()).toBe(noon + hour);
});

it("reads the time from a client's answers", async () => {
  const cluster = await startTestCluster();
  const clock = createServerClock({ ...systemClock, now: () => 0 });
  const client = await createKubeClient({
    server: { url: cluster.url },
    userAgent: 'test',
    onRequest: clock.observe,
  });
  await client.list(resources.nodes);
  await Promise.all([client.close(), cluster.stop()]);
  expect(Math.abs(clock.now() - Date.now())).toBeLessThan(hour);
});
