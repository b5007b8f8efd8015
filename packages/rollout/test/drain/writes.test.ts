import type { Condition, Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { DrainPlan } from '../../src/drain/plan-types.js';
import { buildDrainedCheck, buildDrainWrites } from '../../src/drain/writes.js';

const now = '2026-12-01T12:00:00Z';
const pod = (name: string, ...conditions: Condition[]): Pod => ({
  metadata: { namespace: 'shop', name, uid: `uid-${name}` },
  status: { conditions },
});
const emptyPlan: DrainPlan = {
  isDrained: false,
  force: undefined,
  limits: { attemptMilliseconds: 60_000, evictions: 1 },
  evict: [],
  end: [],
  remove: [],
  waiting: [],
  volumes: [],
};
const writesFor = (plan: Partial<DrainPlan>) => buildDrainWrites({ ...emptyPlan, ...plan }, now);

describe('the writes of a drain', () => {
  it('evict first, then delete with a grace period, then without one', () => {
    const { writes } = writesFor({
      force: 'deadline',
      remove: [pod('c')],
      end: [pod('b')],
      evict: [pod('a')],
    });
    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'DeletionByNodeDrain',
      message: 'In-place update of the node: the drain deadline has passed',
      lastTransitionTime: now,
    };
    expect(writes.map(({ store: _store, resource: _resource, ...request }) => request)).toEqual([
      { verb: 'evict', object: { namespace: 'shop', name: 'a' }, uid: 'uid-a' },
      { verb: 'delete', object: { namespace: 'shop', name: 'b' }, uid: 'uid-b', condition },
      {
        verb: 'delete',
        object: { namespace: 'shop', name: 'c' },
        uid: 'uid-c',
        condition,
        gracePeriodSeconds: 0,
      },
    ]);
  });

  it.each<{ plan: Partial<DrainPlan>; why: string }>([
    { plan: { evict: [pod('a')] }, why: 'the node must be empty before it is updated' },
    {
      plan: { end: [pod('a')] },
      why: 'the grace periods of its pods must end before the drain deadline',
    },
    {
      plan: { end: [pod('a')], force: 'asked' },
      why: 'the machine is labelled for a forced drain',
    },
  ])('give the reason "$why"', ({ plan, why }) => {
    expect(writesFor(plan).why).toBe(why);
  });

  it.each([
    {
      rule: 'do not set their condition twice',
      reason: 'DeletionByNodeDrain',
      status: 'True',
      isSet: false,
    },
    {
      rule: 'set it again if it was reset',
      reason: 'DeletionByNodeDrain',
      status: 'False',
      isSet: true,
    },
    {
      rule: 'set it if it has another reason',
      reason: 'PreemptionByScheduler',
      status: 'True',
      isSet: true,
    },
  ] as const)('$rule', ({ reason, status, isSet }) => {
    const { writes } = writesFor({
      remove: [pod('a', { type: 'DisruptionTarget', reason, status })],
    });
    expect(writes.map((write) => 'condition' in write)).toEqual([isSet]);
  });
});

describe('the check that a node is empty', () => {
  const check = { verb: 'check-drained', object: { name: 'a' }, cordonedSince: now };

  it.each([
    { rule: 'covers all pods by default', selector: undefined, expected: [check] },
    {
      rule: 'covers the selected pods',
      selector: 'app=web',
      expected: [{ ...check, podSelector: 'app=web' }],
    },
    { rule: 'is skipped if no pod is drained', selector: 'none', expected: [] },
  ])('$rule', ({ selector, expected }) => {
    const writes = buildDrainedCheck('a', now, selector);
    expect(
      writes.map(({ store: _store, resource: _resource, ...request }) => request),
    ).toStrictEqual(expected);
  });
});
