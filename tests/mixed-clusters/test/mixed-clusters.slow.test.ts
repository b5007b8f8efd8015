import { describe, expect, test } from '@jest/globals';
import { kinds } from '../src/world/drivers.js';
import type { Outcome } from '../src/stories/chronicle.js';
import { play } from '../src/stories/play.js';
import { faults, reactions, storyOf, titleOf, waysToJoin } from '../src/stories/story.js';

const { MIXED_SEED: first, MIXED_SEEDS: count } = process.env;
const isShort = first === undefined && count === undefined;

const withoutMoves = [15, 27, 42, 46, 54, 56, 59, 61, 63, 86, 89, 116, 118, 121, 348, 362];
const withJoiningNodes = [1002, 1028, 1057, 1089, 1121, 1138, 1162, 1235];
const withMendedHost = [1024, 1082, 1091, 1201, 1224, 1234];
/**
 * In 1029 and 1456, the bad version spreads if the hours on the downgraded host count. In 1212,
 * good hours have to count.
 */
const withPause = [1029, 1150, 1212, 1456];
/** The way back has more nodes than a message names. */
const withLongWayBack = [1095, 1332];
const fixedSeeds = [
  ...withoutMoves,
  ...withJoiningNodes,
  ...withMendedHost,
  ...withPause,
  ...withLongWayBack,
];
const seeds = isShort
  ? fixedSeeds
  : Array.from({ length: Number(count ?? 1) }, (_, index) => Number(first ?? 1) + index);

const outcomes = new Map<number, Outcome>();

function outcomeOf(seed: number): Outcome {
  if (!outcomes.has(seed)) outcomes.set(seed, play(storyOf(seed)));
  return outcomes.get(seed)!;
}

test.each(seeds.map((seed) => [seed, titleOf(storyOf(seed))] as const))(
  'seed %i keeps every promise: %s',
  (seed) => {
    const { breaches, events } = outcomeOf(seed);
    expect(breaches.length === 0 ? '' : [...breaches, '', ...events].join('\n')).toBe('');
  },
);

describe('between them, the fixed seeds', () => {
  const stories = fixedSeeds.map(storyOf);
  const applications = stories.flatMap((story) => story.applications);
  const users = stories.flatMap(({ user }) => user ?? []);

  test.each<[string, readonly unknown[], readonly unknown[]]>([
    ['kind of pool', stories.map(({ kind }) => kind), Object.keys(kinds)],
    [
      'kind of pool that nodes join',
      stories.flatMap(({ kind, joining }) => (joining ? kind : [])),
      Object.keys(kinds),
    ],
    ['way to join', stories.flatMap(({ joining }) => joining?.as ?? []), waysToJoin],
    ['fault', stories.map(({ fault }) => fault), faults],
    ['reaction', users.map(({ reaction }) => reaction), reactions],
    ['time to react', users.map(({ isWatching }) => isWatching), [true, false]],
    ['policy', stories.map(({ hasCanary }) => hasCanary), [true, false]],
    ['kind of Job', stories.map(({ doJobsCrash }) => doJobsCrash), [true, false]],
    [
      'application',
      applications.map(({ name }) => name),
      ['shop', 'web', 'api', 'db', 'legacy', 'mail'],
    ],
  ])('have every %s', (_, found, all) => expect(new Set(found)).toEqual(new Set(all)));

  test('put every promise to the test', () => {
    expect([...new Set(fixedSeeds.flatMap((seed) => outcomeOf(seed).tested))].sort()).toEqual([
      'a bad version is not complete',
      'a call names the broken application',
      'a fault of the node stays on the canary',
      'a good version finishes',
      'a stop lasts until the application runs on the fix',
      'a user hears of a bad version',
      'after a fault, the next node goes alone',
      'after a fault, the next node has a trial',
      'after a fault, the next node soaks',
      'an alert is raised in time',
      'no alert is raised without a reason',
      'no node is updated after a stop',
      'no pod is deleted',
      'no writes go round in a circle',
      'the rollout finishes once a user accepts',
      'the rollout finishes once a user fixes',
      'the rollout finishes once a user repairs',
      'the steps of the message bring the application back',
      'two good hours on the version end the blame',
    ]);
  });
});
