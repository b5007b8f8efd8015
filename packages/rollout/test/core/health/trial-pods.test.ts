import type { Pod } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { first, second, third } from './rollouts.js';
import { afterFirst, app, land, pulling } from './workloads.js';

const running = app('web', first);
const deleted: Pod = {
  ...running,
  metadata: { ...running.metadata, deletionTimestamp: '2026-11-30T13:00:00Z' },
};

it.each([
  ['runs lets the next node begin', running, [second]],
  ['starts only after its deletion proves nothing', deleted, []],
])('a pod that hung on the canary and then %s', (_, pod, expected) => {
  const pool = afterFirst('InPlacePool', [app('web', second), app('api', third)], {
    canary: 1,
    soak: '10m',
  });
  pool.after(0);
  pool.after(10);
  land(pool, app('web', first, pulling)).after(0);
  pool.after(10);
  land(pool, pod).after(0);
  pool.after(1);
  expect(pool.drained()).toEqual(expected);
});
