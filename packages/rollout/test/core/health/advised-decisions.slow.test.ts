// A node can be outside its pool and still stop it. The decision that its blocker advises must be
// accepted, and must have an effect.
import { describe, expect, it } from '@jest/globals';
import { planNodes } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { InPlace, Plain } from '../../stories/plain-pools.js';
import { first, gpus, type Rollout, second } from '../../stories/world.js';

const moveTo = (pool: Rollout, name: string): Rollout =>
  pool.change(first, { metadata: { labels: pool.labels(name) } });

/**
 * The first node is deleted during its update, and its kubelet registers again without the pool's
 * label.
 */
function returnedAsStranger<Pool extends Rollout>(pool: Pool): Pool {
  pool.after(0);
  pool.remove(first).after(1);
  moveTo(pool.register(first), 'none').after(600);
  return pool;
}

const advisedIn = (pool: Rollout) => pool.report().poolStatus.needsPerson?.action;

describe.each(Object.keys(kinds) as Kind[])('%s', (kind) => {
  it('stops for a lost node whose name is back outside the pool, and goes on once it is set aside as gone', () => {
    const pool = returnedAsStranger(kinds[kind]({}, 2));
    expect(pool.started).toEqual([first]);
    expect(advisedIn(pool)).toMatchObject({ type: 'give-up', node: first });
    expect(pool.setAside(first, { as: 'gone' })).toBeUndefined();
    pool.after(0);
    expect(pool.started).toEqual([first, second]);
    pool.update(second);
    expect(pool.report().isComplete).toBe(true);
  });
});

it('does the same for a pool that is steered through its Lease', () => {
  const pool = new Plain({}, 2);
  const gone = { as: 'gone', at: pool.time(), uid: pool.node(first).metadata?.uid };
  const steering = { 'inplace.gardener.cloud/set-aside': JSON.stringify({ [first]: gone }) };
  expect(returnedAsStranger(pool).report().failed).toBe(1);
  expect(
    planNodes({ ...pool.snapshot(), steering }, {}, pool.time()).poolStatus.counts.failed,
  ).toBe(0);
});

describe('an InPlacePool', () => {
  it('updates the new node once it selects it', () => {
    const pool = returnedAsStranger(new InPlace({}, 2));
    pool.setAside(first, { as: 'gone' });
    pool.update(second);
    moveTo(pool, 'gpu').after(0);
    expect(pool.started).toEqual([first, second, first]);
    pool.update(first);
    moveTo(pool, 'none').after(1);
    expect(pool.said()).not.toContain('gone for good');
  });

  it('stays stopped if a degraded node registers again outside the pool between two plans', () => {
    const pool = new InPlace({}, 2);
    pool.update(first, gpus('0'));
    moveTo(pool.removeNode(first).register(first), 'none').after(1);
    expect(pool.after(600)).toBe(1);
    expect(advisedIn(pool)).toMatchObject({ type: 'give-up', node: first });
    pool.setAside(first, { as: 'gone' });
    pool.update(second);
    expect(pool.report().isComplete).toBe(true);
  });

  it('accepts a degraded node, although it no longer selects it', () => {
    const pool = new InPlace({}, 2);
    pool.update(first, gpus('0'));
    pool.after(600);
    moveTo(pool, 'none').after(1);
    expect(advisedIn(pool)).toMatchObject({ type: 'accept', node: first });
    expect(pool.setAside(first, { as: 'accepted' })).toBeUndefined();
    pool.update(second);
    expect(pool.report().isComplete).toBe(true);

    pool.setAside(second, { as: 'repair' });
    expect(pool.said()).toContain('node-01, accepted as it is');
    expect(pool.setAside(first, undefined)).toBeUndefined();
    expect(pool.said()).not.toContain('accepted as it is');
  });
});
