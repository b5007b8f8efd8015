import { describe, expect, it } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import { minute } from '../../src/objects/time.js';
import { resolveRules } from '../../src/policy/rules.js';
import { windowBlocker, windowClosedAt } from '../../src/policy/windows.js';

const calendarAtNoon = (policy: PoolPolicy) => ({
  rules: resolveRules(policy),
  now: '2026-12-05T12:00:00Z',
});

describe('at noon, a node that takes an hour', () => {
  it.each<{ rule: string; policy: PoolPolicy; code?: string; cause?: string; until?: string }>([
    { rule: 'starts if there is no window', policy: {} },
    { rule: 'starts if it ends before the window closes', policy: { window: '11:00-13:01' } },
    { rule: 'starts in a window that ends when it begins', policy: { window: '08:00-08:00' } },
    {
      rule: 'waits for the window to open',
      policy: { window: '22:00-04:00' },
      code: 'WINDOW_CLOSED',
      cause: 'the window is closed',
      until: '2026-12-05T22:00:00Z',
    },
    {
      rule: 'waits for the next window if exactly an hour is left',
      policy: { window: '11:00-13:00' },
      code: 'WINDOW_CLOSED',
      cause: 'the window closes at 2026-12-05T13:00:00Z and a node is expected to take 1h',
      until: '2026-12-06T11:00:00Z',
    },
    {
      rule: 'never starts if every window is too short',
      policy: { window: '22:00-22:30' },
      code: 'WINDOW_TOO_SHORT',
      cause: 'a node is expected to take 1h, and no window in the next two years is long enough',
    },
    {
      rule: 'never starts if all days are excluded',
      policy: { window: '22:00-04:00', excludedDays: ['2026-01-01/2030-01-01'] },
      code: 'WINDOW_TOO_SHORT',
      cause: 'excludedDays leaves no time for an update in the next two years',
    },
    {
      rule: "waits while the Shoot's window is not known",
      policy: { window: 'shoot' },
      code: 'WINDOW_UNKNOWN',
      cause: 'no maintenance window could be read from the ConfigMap kube-system/shoot-info',
    },
    {
      rule: 'waits while the time zone is ambiguous',
      policy: { window: '00:00-24:00', timeZone: 'BST' },
      code: 'WINDOW_UNKNOWN',
      cause: 'the time zone BST is ambiguous',
    },
  ])('$rule', ({ policy, code, cause, until }) => {
    const blocker = windowBlocker(calendarAtNoon(policy), 60 * minute);
    const actual = { code: blocker?.code, cause: blocker?.cause, until: blocker?.until };
    expect(actual).toEqual({ code, cause, until });
  });
});

describe('at noon, the window of a drain that began at 10:00', () => {
  const today = (time: string): number => Date.parse(`2026-12-05T${time}:00Z`);

  it.each([
    { rule: 'has not closed while it is open', window: '09:00-13:00', closedAt: undefined },
    { rule: 'has closed at its end', window: '09:00-11:00', closedAt: today('11:00') },
    { rule: 'has closed if it ends just now', window: '09:00-12:00', closedAt: today('12:00') },
    { rule: 'does not count if it ended earlier', window: '08:00-09:00', closedAt: undefined },
  ])('$rule', ({ window, closedAt }) => {
    expect(windowClosedAt(calendarAtNoon({ window }), today('10:00'))).toBe(closedAt);
  });
});
