import { describe, expect, it } from '@jest/globals';
import { planPool } from '../../src/index.js';
import { statusOfPool } from '../../src/drivers/machines/explain.js';
import { rehearse } from '../../src/drivers/machines/rehearse.js';
import { type Activity, followStall, type Stall } from '../../src/core/record/stall.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

const start = Date.UTC(2026, 0, 1);
const time = (minute: number): number => start + minute * 60_000;

type Plan = readonly [minute: number, overrides?: Partial<Activity>];

/**
 * The minutes waited at the last plan, and those at which the clock was written for its own sake.
 */
function follow(plans: readonly Plan[]): readonly [waited: number, writes: readonly number[]] {
  let stored: Stall | undefined;
  let waited = 0;
  const writes: number[] = [];
  for (const [minute, overrides] of plans) {
    const activity = {
      wait: 'unplanned',
      progressAt: 0,
      isNewRollout: false,
      isEdited: false,
      isBeginning: false,
      ...overrides,
    } as const;
    const { stall, isDue } = followStall(stored, activity, new Date(time(minute)).toISOString());
    if (isDue) writes.push(minute);
    if (isDue) stored = stall;
    waited = (stall?.waited ?? 0) / 60_000;
  }
  return [waited, writes];
}

const planned = { wait: 'planned' } as const;
const left = (pods: number) => ({ pods: { a: pods } });

describe('the clock of a wait', () => {
  it.each<[string, readonly Plan[], number, readonly number[]]>([
    ['is written once, however long the wait', [[0], [30], [600]], 600, [0]],
    ['is never written for a planned wait alone', [[0, planned], [600, planned], [610]], 0, [610]],
    [
      'stops during a planned wait, and goes on afterwards',
      [[0], [40, planned], [1440], [1470]],
      70,
      [0, 40, 1440],
    ],
    ['leaves five minutes after a planned wait', [[0], [600, planned], [700]], 55, [0, 600, 700]],
    [
      'needs no write for an update, or for progress that a node shows',
      [[0], [5, { wait: 'updating' }], [200, { progressAt: time(190) }]],
      10,
      [0],
    ],
    [
      'starts again when a pod leaves',
      [
        [0, left(3)],
        [50, left(2)],
        [100, left(2)],
      ],
      50,
      [0, 50],
    ],
    [
      'notes pods that leave at most every five minutes',
      [
        [0, left(3)],
        [1, left(2)],
        [2, left(1)],
        [5, left(1)],
        [65, left(1)],
      ],
      60,
      [0, 5],
    ],
    ['does not count a time from a clock that was ahead', [[600], [0]], 0, [600]],
    [
      'stops for a long update, whose end may not show',
      [[0], [10, { wait: 'updating' }], [90, { wait: 'updating' }], [91], [100]],
      9,
      [0, 10, 91],
    ],
  ])('%s', (_, plans, waited, writes) => {
    expect(follow(plans)).toEqual([waited, writes]);
  });
});

it('needs manual action after an hour although the status of the deployment cannot be written', () => {
  const world = rehearse({
    ...poolBeforeUpdate({ nodes: 1 }),
    blockers: { 'node-01': 'a backup runs' },
  });
  const at = (minute: number): string => new Date(time(minute)).toISOString();
  for (const minute of [0, 0, 0, 0, 1, 2, 10]) {
    for (const { kind, writes } of planPool(world.snapshot(), {}, at(minute))) {
      if (kind !== 'status') writes.every((write) => world.perform(write, at(minute)));
    }
  }
  expect(
    [30, 70].map((minute) => statusOfPool(world.snapshot(), {}, at(minute)).needsPerson?.code),
  ).toEqual([undefined, 'BLOCKED']);
});
