// A pool with automatic and manual MachineDeployments. Unlike a manual pool, it has canaries.
import { marks } from '@gardener-inplace/api';
import { expect, it } from '@jest/globals';
import { manualStrategy } from '../../stories/kinds.js';
import { Controlled, first, fourth, notReady, ready, second, third } from './rollouts.js';

it('after a fault, one selected node goes alone and the others follow together, if no node is left that could be a canary', () => {
  const pool = new Controlled({ canary: 1, soak: '10m' }, 4, 4);
  for (const zone of [1, 2, 3]) pool.patchDeployments(manualStrategy, zone);
  pool.update(first);
  pool.after(10);
  pool.change(first, notReady).run(6);
  pool.change(first, { status: { conditions: [ready] } }).run(12);

  for (const name of [second, third, fourth]) {
    pool.change(name, { metadata: { labels: { [marks.selected]: 'true' } } });
  }
  expect(pool.stateAfter(0)).toBe('away 2');
  pool.update(second);
  expect(pool.state()).toBe('away 34');
});
