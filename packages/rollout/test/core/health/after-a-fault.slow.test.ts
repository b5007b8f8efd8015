import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { InPlace } from '../../stories/plain-pools.js';
import { matrix, matrixWith } from '../../support/matrix.js';
import { Caller, url } from '../calls/caller.js';
import { first, fourth, gpus, notReady, ready, type Rollout, second, third } from './rollouts.js';
import {
  allow,
  app,
  automatic,
  becomes,
  crashing,
  draining,
  every,
  finishes,
  holdWaiting,
  land,
} from './workloads.js';

type Deed = (pool: Rollout) => unknown;

const withCanary = { canary: 1, soak: '10m' };
const pools = [...matrixWith(every, {}), ...matrixWith(automatic, withCanary)];

const crash: Deed = (pool) => becomes(pool, app('web', first, crashing));
const recover: Deed = (pool) => becomes(pool, app('web', first));
const loseGpus: Deed = (pool) => pool.change(first, gpus('0'));
const goDown: Deed = (pool) => pool.change(first, notReady);
const comeBack: Deed = (pool) => pool.change(first, { status: { conditions: [ready] } });

/**
 * The first of six nodes runs `web` on the new version, has soaked, and has then had a fault for
 * six minutes. The others are held.
 */
function withFault(kind: Kind, policy: PoolPolicy, causeFault: Deed, minutes = 6): Rollout {
  const pool = kinds[kind](policy, 6);
  pool.pods = [app('web', first)];
  pool.after(0);
  holdWaiting(pool, true).update(first);
  land(pool, app('web', first)).after(10);
  causeFault(pool);
  pool.after(0);
  pool.after(minutes);
  pool.policy = { ...pool.policy, maxUnavailable: 3, manualMaximumParallel: 3 };
  return pool;
}

/** Ends the fault, and returns how many nodes then start. */
function startsAfter(pool: Rollout, end: Deed, pause = 0): number {
  end(pool);
  for (const minutes of [0, 1, 10, pause]) pool.after(minutes);
  return holdWaiting(pool, false).after(0) - 1;
}

describe.each(pools)('%s with %j', (kind, policy, it) => {
  it.each<[string, Deed, Deed, number]>([
    ['an application has failed', crash, recover, 6],
    ['a node was down', goDown, comeBack, 6],
    ['a node was down for as long as a reboot takes', goDown, comeBack, 2],
  ])('one node goes alone after %s, and then the others follow', (_, causeFault, end, minutes) => {
    const pool = withFault(kind, policy, causeFault, minutes);
    expect(startsAfter(pool, end)).toBe(1);
    expect([pool.update(second), pool.after(10)]).toEqual([policy === withCanary ? 2 : 5, 5]);
    expect(finishes(pool)).toBe(true);
  });

  it.each<[string, Deed]>([
    ['is accepted', (pool) => pool.setAside('apps/web', { as: 'accepted' })],
    ['may change', (pool) => allow(pool, 'apps/web')],
  ])('none has to if the application %s', (_, end) => {
    const pool = withFault(kind, policy, crash);
    expect(startsAfter(pool, end)).toBe(3);
    expect(finishes(pool)).toBe(true);
  });

  it('a failure of three minutes costs no canary, but the hours that follow prove nothing', () => {
    const pool = withFault(kind, policy, (each) => land(each, app('web', first, crashing)), 3);
    expect(startsAfter(pool, recover, 180)).toBe(3);
    expect(finishes(land(pool.release(second), app('web', second, crashing)))).toBe(false);
  });

  it('a failure that ends while no controller runs counts as a past fault', () => {
    const pool = withFault(kind, policy, (each) => land(each, app('web', first, crashing)), 3);
    pool.minute += 20;
    expect(startsAfter(pool, recover, 180)).toBe(1);
    expect(finishes(pool)).toBe(true);
  });

  it('hours on a node that is set aside prove nothing', () => {
    const pool = withFault(kind, policy, crash);
    recover(pool);
    expect(startsAfter(pool.run(4), (each) => each.setAside(first, { as: 'accepted' }), 180)).toBe(
      policy === withCanary ? 1 : 3,
    );
    expect(finishes(land(pool.release(second), app('web', second, crashing)))).toBe(false);
    expect(finishes(land(pool, app('web', second)))).toBe(true);
  });

  it('those hours prove nothing once the node is back in the pool either', () => {
    const pool = withFault(kind, policy, crash);
    recover(pool);
    pool.run(4).setAside(first, { as: 'accepted' });
    pool.run(1).after(180);
    startsAfter(pool, (each) => each.setAside(first, undefined));
    expect(finishes(land(pool.release(second), app('web', second, crashing)))).toBe(false);
    expect(finishes(land(pool, app('web', second)))).toBe(true);
  });

  it('a fault erases the time that an application had on that node before', () => {
    const pool = withFault(kind, policy, (each) => goDown(each.run(130)));
    startsAfter(pool, comeBack);
    expect(finishes(land(pool.release(second), app('web', second, crashing)))).toBe(false);
  });

  it('allowing something else explains nothing', () => {
    expect(startsAfter(allow(withFault(kind, policy, crash), 'apps/other'), recover)).toBe(1);
  });

  it('three hours on a downgraded host prove nothing, and that host ends no further stop', () => {
    const pool = withFault(kind, policy, crash);
    expect(startsAfter(pool, recover, 180)).toBe(1);
    land(pool.release(second), app('web', second, crashing)).after(0);
    expect([pool.after(6), pool.after(60)]).toEqual([2, 2]);
    pool.pods = pool.pods.filter(({ spec }) => spec?.nodeName === first);
    expect(pool.run(30).started).toEqual([first, second]);
    land(pool, app('web', second));
    expect(finishes(pool)).toBe(true);
  });
});

describe.each(matrix(automatic))('%s', (kind, it) => {
  it.each<[string, number, Deed]>([
    ['are back', 1, (pool) => pool.change(first, gpus('8'))],
    ['may change', 3, (pool) => allow(pool, 'nvidia.com/*')],
  ])("once a canary's lost GPUs %s, %i nodes start", (_, starts, end) => {
    expect(startsAfter(withFault(kind, withCanary, loseGpus), end)).toBe(starts);
  });

  it.each([
    [6, 3, 3],
    [6, 7, 1],
    [12, 7, 1],
  ])(
    'after a canary has passed a check for %i minutes and failed it for %i, %i nodes start',
    (passing, failing, starts) => {
      const pool = kinds[kind](
        { ...withCanary, maxUnavailable: 3, checks: [{ name: 'latency', url, when: 'after' }] },
        6,
      );
      const caller = new Caller(pool);
      pool.after(0);
      holdWaiting(pool, true).update(first);
      caller.watch(passing);
      caller.respond = () => false;
      caller.watch(failing);
      holdWaiting(pool, false);
      caller.respond = () => true;
      expect(caller.watch(12) - 1).toBe(starts);
    },
  );

  it('a failure that the policy has tolerated does not become a canary', () => {
    const pool = withFault(kind, withCanary, () => undefined);
    pool.policy = { ...pool.policy, maxUnavailable: 1 };
    holdWaiting(pool, false).after(0);
    holdWaiting(pool.fail(second), true).after(0);
    pool.policy = { ...pool.policy, canary: 2, maxUnavailable: 3 };
    goDown(pool);
    expect(startsAfter(pool.run(2), comeBack)).toBe(3);
    expect(pool.said()).not.toContain('CANARY_FAILED');
  });

  it('a second canary that leaves before its trial is replaced', () => {
    const pool = withFault(kind, withCanary, crash);
    startsAfter(pool, recover);
    holdWaiting(pool, true).update(second);
    pool.run(12).setAside(second, { as: 'accepted' });
    expect(holdWaiting(pool, false).after(0)).toBe(3);
    expect(finishes(pool)).toBe(true);
  });

  it('a new version needs only its own canary', () => {
    const pool = withFault(kind, withCanary, loseGpus).newVersion();
    holdWaiting(pool, false).update(first, gpus('8'));
    expect(pool.after(10)).toBe(5);
  });

  it('the forecast knows of the second canary', () => {
    const pool = withFault(kind, withCanary, crash);
    recover(pool);
    const { waves } = holdWaiting(pool.run(4), false).forecast();
    expect(waves.map(({ nodes }) => nodes.length)).toEqual([1, 3, 1]);
  });

  it.each(['MaintenancePlanned', 'MaintenanceInProgress', 'DrainInProgress', 'Drained'])(
    'the condition %s is not a fault',
    (type) => {
      const condition = (status: string) => ({ status: { conditions: [{ type, status }] } });
      const pool = kinds[kind]({ ...withCanary, maxUnavailable: 3 }, 6).change(
        first,
        condition('False'),
      );
      pool.update(first);
      expect([pool.change(first, condition('True')).after(0), pool.after(10)]).toEqual([1, 4]);
    },
  );
});

it.each(draining)(
  '%s tries the second canary with an application that runs on the first',
  (kind) => {
    const pool = withFault(kind, withCanary, crash);
    startsAfter(pool, recover);
    land(pool, app('other', third), app('web', fourth)).update(second);
    expect([pool.stateAfter(10), pool.drained()]).toEqual(['away 4', []]);
    land(pool, app('web', second, crashing)).run(10);
    expect([pool.state(), pool.updated.size]).toEqual(['', 2]);
  },
);

it('a downgraded host that needs no new revision does not spare its canary the trial', () => {
  const pool = withFault('InPlacePool', withCanary, crash) as InPlace;
  recover(pool);
  pool.run(4).patchPool({ spec: { upToDate: ['edited'] } });
  holdWaiting(pool.run(1), false).update(second);
  land(pool, app('web', fourth));
  expect([pool.stateAfter(10), pool.drained()]).toEqual(['away 4', []]);
  expect(finishes(land(pool, app('web', second)))).toBe(true);
});

it.each([3, 10])(
  'a host whose clock is ahead does not vouch after a failure of %i minutes',
  (minutes) => {
    const pool = new InPlace({}, 6);
    pool.pods = [app('web', first)];
    pool.after(0);
    pool.minute += 60;
    holdWaiting(pool, true).succeed(first);
    pool.minute -= 60;
    land(pool.run(1), app('web', first, crashing)).run(minutes);
    startsAfter(pool, recover, 300);
    expect(finishes(land(pool.release(second).run(1), app('web', second, crashing)))).toBe(false);
  },
);
