// Rolls out bad versions with Machines, the conductor and an InPlacePool, amid kills, outages,
// deleted nodes, wrong clocks, and checks that fail, hang or flap. With one canary and a soak, a
// bad version must never reach a second node or end in success, and a good one must finish.
// ROLLOUT_SEED picks the first seed and ROLLOUT_SEEDS a number, and each then runs with all three
// planners: `ROLLOUT_SEEDS=500 npm test -- cli/test/bad-versions`. A seed fixes the events, but not
// the order of concurrent requests.
import { describe, expect, it } from '@jest/globals';
import { play } from './play.js';
import { storyOf, versions } from './story.js';

const first = Number(process.env['ROLLOUT_SEED'] ?? 0);
const count = Number(
  process.env['ROLLOUT_SEEDS'] ?? (process.env['ROLLOUT_SEED'] === undefined ? versions.length : 1),
);

const cases = Array.from({ length: count }, (_, index) => {
  const { isBad, name } = storyOf(first + index).version;
  return [isBad ? 'stops at the canary' : 'finishes', name, first + index] as const;
});

const planners = ['controller', 'InPlacePool', 'conductor'] as const;

/** The planners share their core, so by default they take the seeds in turn. */
const plannerOf = (seed: number) => planners[seed % planners.length];
const isSampled =
  process.env['FULL_MATRIX'] !== '1' &&
  (process.env['ROLLOUT_SEED'] ?? process.env['ROLLOUT_SEEDS']) === undefined;

it('the default seeds have every kind of story', () => {
  const stories = versions.map((_, seed) => storyOf(seed));
  const good = stories.filter(({ version }) => !version.isBad);
  const sample = stories.filter((_, seed) => plannerOf(seed) === 'InPlacePool');
  expect(new Set(good.flatMap(({ noise }) => noise.map(({ kind }) => kind))).size).toBe(6);
  expect(new Set(sample.flatMap(({ edit }) => edit?.kind ?? [])).size).toBe(3);
  expect([
    good.some(({ isQuick }) => isQuick),
    sample.some(({ asksAt }) => asksAt.length > 1),
  ]).toEqual([true, true]);
});

describe.each(planners)(
  'despite kills, outages, deleted nodes and wrong clocks, the %s',
  (planner) => {
    it.each(cases.filter(([, , seed]) => !isSampled || plannerOf(seed) === planner))(
      '%s if the new version %s (seed %i)',
      async (_outcome, _name, seed) => {
        const story = storyOf(seed);
        const { violation, log } = await play(planner, story);
        if (violation === undefined) return;
        const replay = `ROLLOUT_SEED=${seed} npm test -- cli/test/bad-versions -t 'the ${planner}'`;
        const given = JSON.stringify({ ...story, version: story.version.name });
        throw new Error(
          [violation, `Replay: ${replay}`, `Story: ${given}`, 'Minute  Event', ...log].join('\n'),
        );
      },
    );
  },
);
