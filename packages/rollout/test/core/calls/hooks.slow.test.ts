import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../../src/index.js';
import {
  Conducted,
  first,
  gpus,
  planners,
  type Rollout as AnyRollout,
  second,
} from '../health/rollouts.js';
import { Caller, url } from './caller.js';

const hooks = [{ name: 'noout', url }];
const hold = { metadata: { annotations: { 'inplace.gardener.cloud/hold': '{}' } } };

describe.each(planners)('under %s', (_, Rollout) => {
  function start(policy: PoolPolicy = {}, size = 2) {
    const pool = new Rollout({ hooks, ...policy }, size);
    return { pool, caller: new Caller(pool) };
  }

  it('hooks surround each node, and count the others that are unavailable', () => {
    const { pool, caller } = start({ maxUnavailable: 2 });
    pool.update(first);
    pool.update(second);
    expect(caller.hooks).toEqual([
      'noout before node-01 0',
      'noout before node-02 1',
      'noout updated node-01 1',
      'noout updated node-02 0',
    ]);
    expect(pool.report().isComplete).toBe(true);
  });

  it('each hook runs when its entry says, in the order of the policy', () => {
    const { pool, caller } = start(
      { hooks: [{ name: 'a', when: 'after', url }, ...hooks, { name: 'b', when: 'before', url }] },
      1,
    );
    pool.update(first);
    expect(caller.hooks).toEqual([
      'noout before node-01 0',
      'b before node-01 0',
      'a updated node-01 0',
      'noout updated node-01 0',
    ]);
  });

  it('a call is listed only once the record says that it is due', () => {
    const pool = new Rollout({ hooks });
    expect(pool.calls()).toEqual([]);
    expect(pool.after(0)).toBe(0);
    expect(pool.calls()).toMatchObject([
      { kind: 'hook', name: 'noout', when: 'before', node: first },
    ]);
    // A conductor's record has its progress as a string, in which the quotes are escaped.
    expect(pool.record().replaceAll('\\', '')).toContain('"due":["noout"]');
  });

  it.each<['before' | 'after', number]>([
    ['before', 0],
    ['after', 1],
  ])('while the hook %s a node fails, %i nodes have started', (when, started) => {
    const { pool, caller } = start();
    caller.respond = (call) => call.when !== when;
    if (when === 'after') pool.update(first);
    expect(caller.watch(3)).toBe(started);
    expect(pool.said()).toContain(
      `node-02 HOOK_DUE: hook noout ${when} node-01 failed: answered 503`,
    );
    caller.respond = () => true;
    expect(caller.watch(1)).toBe(started + 1);
  });

  it('a rollout does not end before its last hook, which a later run makes up', () => {
    const { pool, caller } = start({}, 1);
    caller.respond = ({ when }) => when === 'before' || undefined;
    pool.update(first);
    expect([pool.report().isComplete, pool.said()]).toEqual([
      false,
      expect.stringContaining('waiting for hook noout after node-01'),
    ]);
    const later = new Caller(pool);
    pool.after(600);
    expect([later.hooks, pool.report().isComplete]).toEqual([['noout updated node-01 0'], true]);
  });

  it.each<[string, (pool: AnyRollout) => unknown, readonly string[]]>([
    ['fails', (pool) => pool.fail(first).after(0), ['failed']],
    ['is degraded for a while', (pool) => pool.update(first, gpus('0')), []],
    ['stays degraded', (pool) => [pool.update(first, gpus('0')), pool.after(30)], ['failed']],
    [
      'recovers late',
      (pool) => [
        pool.update(first, gpus('0')),
        pool.after(30),
        pool.change(first, gpus('8')).after(1),
      ],
      ['failed', 'updated'],
    ],
    ['disappears', (pool) => [pool.removeNode(first).after(0), pool.after(200)], ['failed']],
    [
      'is set aside',
      (pool) => [
        pool.fail(first).after(0),
        pool.setAside(first, { as: 'repair', reason: 'disk' }),
        pool.after(1),
      ],
      ['failed', 'cancelled'],
    ],
  ])('if a node %s, the outcomes are as listed', (__, befall, outcomes) => {
    const { pool, caller } = start();
    pool.after(0);
    befall(pool);
    expect(caller.hooks.filter((call) => call.includes(first))).toEqual(
      ['before', ...outcomes].map((event) => `noout ${event} node-01 0`),
    );
  });

  it('a failed node counts as unavailable', () => {
    const { pool, caller } = start({ maxUnavailable: 2 });
    pool.after(0);
    pool.fail(first).update(second);
    expect(caller.hooks.slice(2)).toEqual(['noout failed node-01 1', 'noout updated node-02 1']);
  });

  it('a node that is held during its hook is cancelled before the next is announced', () => {
    const { pool, caller } = start();
    caller.respond = () => undefined;
    pool.after(0);
    caller.respond = () => true;
    pool.change(first, hold).after(1);
    expect([caller.hooks, pool.started]).toEqual([
      ['noout cancelled node-01 0', 'noout before node-02 0'],
      [second],
    ]);
  });

  it('checks come before the hook that starts a node, and after the one that ends it', () => {
    const { pool, caller } = start({ checks: [{ name: 'ceph', url }] }, 1);
    const order: string[] = [];
    caller.respond = ({ name, when }) => order.push(`${name} ${when}`) > 0;
    pool.update(first);
    expect(order).toEqual(['ceph before', 'noout before', 'noout after', 'ceph after']);
  });

  it('a check that fails during a slow hook cancels the start', () => {
    const { pool, caller } = start({ checks: [{ name: 'ceph', when: 'before', url }] });
    caller.respond = ({ kind }) =>
      kind === 'check' ? pool.minute === 0 : pool.minute > 0 || undefined;
    pool.after(0);
    expect([caller.watch(2), caller.hooks.at(-1)]).toEqual([0, 'noout cancelled node-01 0']);
  });

  it('a node that waits for its check does not count as unavailable, since the check may wait for the last hook', () => {
    const { pool, caller } = start({
      maxUnavailable: 2,
      checks: [{ name: 'ceph', when: 'after', url }],
    });
    caller.respond = ({ kind }) =>
      kind === 'hook' || caller.hooks.includes('noout updated node-02 0');
    pool.update(first);
    caller.watch(40);
    pool.update(second);
    caller.watch(1);
    expect(pool.report().isComplete).toBe(true);
  });

  const checks = [{ name: 'ceph', when: 'after', url }] as const;

  it('a node that fails by a check is still asked, and the check named, while the hooks learn of the failure', () => {
    const { pool, caller } = start({ checks });
    caller.respond = ({ kind, outcome }) => kind === 'hook' && outcome !== 'failed';
    pool.update(first);
    caller.watch(31);
    expect(pool.said()).toContain(
      'node-01 NODE_WORSE: node-01 has not passed check ceph (answered 503); repair it',
    );
    expect(pool.calls().map(({ name }) => name)).toEqual(['ceph', 'noout']);
  });

  it('a node that failed for being degraded gets its hooks when it recovers, although its check waits for them', () => {
    const { pool, caller } = start({ maxUnavailable: 2, checks, recoveryTimeout: '5m' });
    caller.respond = ({ kind }) =>
      kind === 'hook' || caller.hooks.includes('noout updated node-01 0');
    pool.update(first, gpus('0'));
    caller.watch(5);
    pool.update(second);
    pool.change(first, gpus('8'));
    caller.watch(2);
    expect([caller.hooks.slice(2), pool.report().isComplete]).toEqual([
      ['noout failed node-01 1', 'noout updated node-02 1', 'noout updated node-01 0'],
      true,
    ]);
  });

  it('a canary is checked during its soak although a hook after it is due', () => {
    const { pool, caller } = start({ checks, canary: 1, soak: '20m' });
    caller.respond = ({ kind }) => kind === 'hook';
    pool.update(first);
    caller.watch(31);
    // The canary recovers at minute 42, and fails its check once more at minute 55.
    caller.respond = ({ kind, outcome }) =>
      kind === 'check' ? pool.minute !== 55 : outcome !== 'updated' || pool.minute > 65;
    while (pool.minute < 90 && pool.after(1) === 1);
    expect(pool.minute).toBe(76);
  });

  it('a new version in the middle loses no hook', () => {
    const { pool, caller } = start();
    caller.respond = ({ when }) => when === 'before' || undefined;
    pool.update(first);
    pool.newVersion().after(1);
    caller.respond = () => true;
    pool.after(1);
    expect(caller.hooks.slice(0, 2)).toEqual(['noout before node-01 0', 'noout updated node-01 0']);
  });
});

describe('a conductor', () => {
  it('does not stop over a failed node before its hook has run', () => {
    const pool = new Conducted({ hooks });
    const caller = new Caller(pool);
    caller.respond = ({ when }) => when === 'before' || pool.minute > 0 || undefined;
    pool.after(0);
    pool.fail(first).after(0);
    expect([pool.plan().state, pool.after(1) && pool.plan().state]).toEqual(['waiting', 'stopped']);
  });

  it('announces a node that a user selected', () => {
    const pool = new Conducted({ hooks });
    const caller = new Caller(pool);
    pool
      .change(second, {
        metadata: { labels: { 'node.machine.sapcloud.io/selected-for-update': 'true' } },
      })
      .after(0);
    expect(caller.hooks).toEqual(['noout before node-02 0']);
  });
});
