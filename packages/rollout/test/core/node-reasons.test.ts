import { describe, expect, it } from '@jest/globals';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, gpus, notReady, type Rollout, second, third } from '../stories/world.js';
import { Caller, url } from './calls/caller.js';
import { afterFirst, app, crashing, land } from './health/workloads.js';

/** The nodes that have a reason, such as `node-01 failed FAILED`. */
const reasonsOf = (pool: Rollout): readonly string[] =>
  pool
    .report()
    .poolStatus.nodes.filter(({ reason }) => reason !== undefined)
    .map(({ name, state, reason, isIll }) => `${name} ${isIll === true ? 'ill' : state} ${reason}`);

const problemOf = (pool: Rollout) => pool.report().poolStatus.needsPerson;

function started(kind: Kind): Rollout {
  const pool = kinds[kind]({}, 3);
  pool.after(0);
  return pool;
}

describe.each(Object.keys(kinds) as Kind[])('the status of %s', (kind) => {
  it('gives a reason to the node that is being updated, and to none that waits', () => {
    expect(reasonsOf(started(kind))).toEqual([`${first} updating UPDATING`]);
  });

  it('names a failed node as what needs manual action', () => {
    const pool = started(kind);
    pool.fail(first);
    pool.after(0);
    expect(reasonsOf(pool)).toEqual([`${first} failed FAILED`]);
    expect(problemOf(pool)).toMatchObject({ code: 'FAILED', node: first });
  });

  it('names a degraded node', () => {
    const pool = kinds[kind]({}, 3);
    pool.update(first, gpus('0'));
    pool.after(120);
    expect(reasonsOf(pool)).toEqual([`${first} failed NODE_WORSE`]);
  });

  it('says why a node is unavailable although it is not being updated', () => {
    const pool = started(kind);
    pool.change(second, notReady).change(third, { spec: { unschedulable: true } });
    pool.after(0);
    expect(reasonsOf(pool).slice(1)).toEqual([
      `${second} waiting NOT_READY`,
      `${third} waiting FOREIGN_CORDON`,
    ]);
  });

  it('names an unhealthy node until its pods run again', () => {
    const pool = afterFirst(kind, [app('web', first)], {});
    land(pool, app('web', first, crashing)).after(0);
    pool.after(5);
    pool.after(11);
    expect(reasonsOf(pool)).toEqual([`${first} ill PODS_NOT_STARTING`]);
    expect(problemOf(pool)).toMatchObject({ code: 'PODS_NOT_STARTING', node: first });
    pool.pods = [app('web', first)];
    for (const minutes of [0, 10, 10]) pool.after(minutes);
    expect(reasonsOf(pool).filter((line) => line.startsWith(first))).toEqual([]);
  });

  it('has a failing check as its blocker, and gives no node a reason for that', () => {
    const pool = kinds[kind]({ checks: [{ name: 'up', url, when: 'before' }] }, 3);
    new Caller(pool).respond = () => false;
    pool.after(0);
    expect([pool.report().poolStatus.blocker?.code, reasonsOf(pool)]).toEqual(['CHECK_FAILED', []]);
  });
});

it('gives a reason to at most 100 nodes in an outage, and first to those that are being updated', () => {
  const pool = kinds.planNodes({}, 120);
  pool.after(0);
  for (const { name } of pool
    .report()
    .poolStatus.nodes.filter(({ state }) => state === 'waiting')) {
    pool.change(name, notReady);
  }
  expect(reasonsOf(pool)).toHaveLength(100);
  expect(reasonsOf(pool).filter((line) => line.includes('updating'))).toHaveLength(1);
});
