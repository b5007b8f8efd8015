import { expect, it } from '@jest/globals';
import type { Clock } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/rollout';
import { StatusPace } from '../src/machines/status-pace.js';

const status: Decision = { kind: 'status', subject: 'MachineSet/a', why: '', writes: [] };
const otherStatus: Decision = { ...status, subject: 'MachineSet/b' };
const select: Decision = { ...status, kind: 'select' };

// In each case, `status` was first planned at the time 0.
it.each([
  {
    title: 'a status update waits for two seconds after it was first planned',
    now: 500,
    decisions: [status],
    expected: { due: [], nextDueInMilliseconds: 1500 },
  },
  {
    title: 'a status update is due after two seconds',
    now: 2000,
    decisions: [status],
    expected: { due: [status], nextDueInMilliseconds: Infinity },
  },
  {
    title: 'other decisions never wait',
    now: 0,
    decisions: [status, select],
    expected: { due: [select], nextDueInMilliseconds: 2000 },
  },
  {
    title: 'each object has its own wait',
    now: 2000,
    decisions: [status, otherStatus],
    expected: { due: [status], nextDueInMilliseconds: 2000 },
  },
  {
    title: 'the wait begins again after a write',
    now: 2000,
    wasApplied: true,
    decisions: [status],
    expected: { due: [], nextDueInMilliseconds: 2000 },
  },
])('$title', ({ now, wasApplied, decisions, expected }) => {
  let time = 0;
  const pace = new StatusPace({ monotonic: () => time } as Clock);
  pace.selectDue([status]);

  time = now;
  if (wasApplied) pace.onApplied(status);

  expect(pace.selectDue(decisions)).toEqual(expected);
});
