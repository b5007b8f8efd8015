// The rollout also follows nodes that it has not just started. Their pods show what ran before only
// while they have the old version.
import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { kinds } from '../../stories/kinds.js';
import { first, notReady, ready, second, third } from './rollouts.js';
import { app, becomes, crashing, land } from './workloads.js';

it('a workload stops the rollout if it ran on a node that someone else selected, and fails after that update', () => {
  const pool = kinds['selecting conductor']({}, 3);
  pool.pods = [app('web', second)];
  pool.after(0);
  pool.change(second, { metadata: { labels: { [marks.selected]: 'true' } } }).after(0);
  pool.update(second);
  land(pool, app('web', second, crashing)).update(first);
  expect(pool.drained()).toEqual([]);
  expect(pool.said()).toContain('apps/web had 1 ready pods before the update');
});

it('a workload that has run only on the new version does not stop it, even if its node was down for a moment', () => {
  const pool = kinds.planNodes({}, 3);
  pool.update(first);
  land(pool, app('web', first)).after(1);
  pool.change(first, notReady).after(0);
  pool.change(first, { status: { conditions: [ready] } }).after(1);
  becomes(pool, app('web', first, crashing));
  pool.update(second);
  expect(pool.drained()).toEqual([third]);
});
