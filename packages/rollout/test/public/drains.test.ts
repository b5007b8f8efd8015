import { expect, it } from '@jest/globals';
import { planDrain } from '../../src/drain.js';

const since = '2026-11-30T12:00:00Z';
const pod = (name: string, spec = {}) => ({
  metadata: { name, namespace: 'shop', uid: name },
  spec: { nodeName: 'a', ...spec },
  status: { phase: 'Running' },
});
const drain = {
  evictions: {},
  limits: { attemptMilliseconds: 600_000, evictions: 3 },
  maximumParallel: 10,
  now: since,
};

it.each([
  { rule: 'deletes a pod that is not held', held: undefined, does: 'end' },
  { rule: 'first tries to evict a pod with a budget', held: { isGuarded: false }, does: 'evict' },
  { rule: 'only evicts a guarded pod', held: { isGuarded: true }, does: 'evict', isRefused: true },
  {
    rule: 'deletes a pod with a budget once that has refused',
    held: { isGuarded: false },
    does: 'remove',
    isRefused: true,
  },
] as const)('after the timeout, a drain $rule', ({ held, does, isRefused }) => {
  const now = '2026-11-30T12:10:00Z';
  const refusal = { outcome: 'blocked', retryAt: now, detail: 'refused', attempts: 1 } as const;
  const plan = planDrain({
    ...drain,
    pods: [pod('web')],
    now,
    force: 'deadline',
    time: { since, timeoutMilliseconds: 600_000 },
    evictions: isRefused ? { web: refusal } : {},
    ...(held && { held: new Map([['shop/web', held]]) }),
  });
  const counts = { evict: plan.evict.length, end: plan.end.length, remove: plan.remove.length };
  expect(counts).toEqual({ evict: 0, end: 0, remove: 0, [does]: 1 });
});

it('says which waiting pod goes last', () => {
  const critical = pod('dns', { priority: 2e9, priorityClassName: 'system-cluster-critical' });
  const time = { since, timeoutMilliseconds: 600_000 };
  const { waiting } = planDrain({ ...drain, pods: [pod('web'), critical], force: undefined, time });
  expect(waiting.filter(({ goesLast }) => goesLast).map(({ pod: name }) => name)).toEqual([
    'shop/dns',
  ]);
});
