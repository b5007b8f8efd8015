import { describe, expect, it } from '@jest/globals';
import { checkPolicy, type PoolPolicy } from '../../src/index.js';
import { resolvePolicy, windowIntervals } from '../../src/policy.js';
import { runningPolicyWrites } from '../../src/drivers/conductor/running-policy.js';
import { keyRows } from '../../src/policy/keys.js';
import { validate } from '../../src/policy/validate.generated.js';
import { parsePodSelector } from '../../src/policy/pod-selector.js';
import { duration } from '../../src/policy/values.js';
import { Conducted } from '../core/health/rollouts.js';

const night = { start: '22:00', end: '04:00' };
const workdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri'];
const week = { from: '2026-11-30', to: '2026-12-07' };

function errorsOf(value: unknown): readonly string[] {
  const result = checkPolicy(value);
  return result.ok ? [] : result.errors.map(({ field, detail }) => `${field} ${detail}`);
}

describe('days', () => {
  it.each([
    ['Mon-Fri', workdays],
    ['monday – FRIDAY', workdays],
    ['Mon..Fri', workdays],
    ['Mo to Fr', workdays],
    ['Fri-Mon', ['Fri', 'Sat', 'Sun', 'Mon']],
    ['Sun-Sat', ['Sun', ...workdays, 'Sat']],
    ['sat', ['Sat']],
    ['Saturdays', ['Sat']],
    ['Sat, Sun', ['Sat', 'Sun']],
    ['Sat Sun', ['Sat', 'Sun']],
    ['Tues,Thurs.', ['Tue', 'Thu']],
    ['Mon-Wed, Tue-Fri', workdays],
  ])('%j mean the same in a string, as days and in a list of days', (text, days) => {
    for (const window of [
      `${text} 22:00-04:00`,
      { ...night, days: text },
      { ...night, days: [text] },
    ]) {
      const canonical = { window: { days, ...night } } as PoolPolicy;
      expect(checkPolicy({ window })).toEqual({ ok: true, value: canonical });
      expect(windowIntervals({ window } as PoolPolicy, week)).toEqual(
        windowIntervals(canonical, week),
      );
    }
  });
});

it.each<[object, object]>([
  [{ window: ' 22:00 - 04:00 ' }, { window: night }],
  [{ window: '22:00–04:00' }, { window: night }],
  [{ window: '22:00:00 to 04:00:00' }, { window: night }],
  [{ window: ['8:00-24:00', night] }, { window: [{ start: '8:00', end: '24:00' }, night] }],
  [{ excludedDays: '2026-12-24' }, { excludedDays: ['2026-12-24'] }],
  [{ excludedDays: ['2026-12-24 - 2027-01-01'] }, { excludedDays: ['2026-12-24/2027-01-01'] }],
  [{ soak: '1d 90 s' }, { soak: '24h1m30s' }],
  [{ soak: '10 min' }, { soak: '10m' }],
  [{ soak: '100000s' }, { soak: '27h46m40s' }],
  [{ podHoldTimeout: 0 }, { podHoldTimeout: '0s' }],
])('%j is read as %j', (written, value) => {
  const before = JSON.stringify(written);
  expect(checkPolicy(written)).toEqual({ ok: true, value });
  expect(JSON.stringify(written)).toBe(before);
});

it.each(keyRows.filter(([, key]) => key.value === duration).map(([name]) => name))(
  '%s takes days',
  (name) => {
    expect(checkPolicy({ [name]: '3d14h' })).toEqual({ ok: true, value: { [name]: '86h' } });
  },
);

it('a timeout in days is resolved without checkPolicy', () => {
  expect(resolvePolicy({ drainTimeout: '1d' }).drainTimeoutMilliseconds).toBe(86_400_000);
});

it('a policy in its canonical form is returned itself', () => {
  const policy = {
    soak: '90m',
    window: [{ days: ['Sun', 'Sat'], start: '8:00', end: '24:00' }],
    excludedDays: ['2026-12-24'],
  };
  const checked = checkPolicy(policy);
  expect(checked.ok && checked.value).toBe(policy);
});

it.each([
  [{ window: 'Mon-Fry 22:00-04:00' }, 'window has "Fry", which is not a day'],
  [{ window: 'Mon- 22:00-04:00' }, 'window has "Mon-", which is not a day'],
  [{ window: 'Mon-Wed-Fri 22:00-04:00' }, 'window has "Mon-Wed-Fri", which is not a day'],
  [{ window: 'S 22:00-04:00' }, 'window has "S", which is not a day'],
  [{ window: '22:00-25:00' }, 'window has "25:00", which is not a time of day'],
  [{ window: '9-5' }, 'window has "9", which is not a time of day'],
  [
    { window: '22:00-04:00 CET' },
    'window has "CET" after the time; give a time zone with timeZone or --time-zone',
  ],
  [
    { window: 'Sat 22:00-04:00 America/Port-au-Prince' },
    'window has "America/Port-au-Prince" after the time',
  ],
  [{ window: '22:00-04:00 UTC+2' }, 'window has "UTC+2" after the time'],
  [{ window: '10:00 pm-11:00 pm' }, 'window has "10:00 pm", which is not a time of day'],
  [{ window: 'Sat 22:00' }, 'window has "22:00", which is not a start and an end'],
  [{ window: [night, 'Mon-Fri'] }, 'window[1] has "Mon-Fri", which is not a window'],
  [{ window: ['shoot'] }, 'window[0] must be a window'],
  [
    { window: [{ ...night, days: ['Sat', 'weekend'] }] },
    'window[0].days has "weekend", which is not a day',
  ],
  [{ window: { ...night, days: '' } }, 'window.days has "", which is not a day'],
  [{ window: { ...night, days: [] } }, 'window.days must be a list of 1 to 7 days'],
  [{ window: { ...night, days: [6] } }, 'window.days[0] must be one of Mon'],
  [{ window: ' '.repeat(1_000_000) }, 'window must be "shoot"'],
  [{ soak: '5000d' }, 'soak must be at most 99999h'],
  [{ soak: '2d', canary: 0 }, 'soak needs a canary'],
])('refusal %# names the part that is wrong', (policy, error) => {
  expect(errorsOf(policy)).toEqual([expect.stringContaining(error)]);
});

describe('the Lease', () => {
  const written = {
    soak: '2d',
    drainTimeout: '1 day',
    window: 'Mon-Fri 8:00 - 24:00',
    excludedDays: '2026-12-24',
  } as object as PoolPolicy;
  const pool = new Conducted(written);
  pool.after(0);

  it('gets the canonical form', () => {
    const { policy } = JSON.parse(pool.record()) as { policy: unknown };
    const window = { days: workdays, start: '8:00', end: '24:00' };
    expect(policy).toEqual({
      soak: '48h',
      drainTimeout: '24h',
      window,
      excludedDays: ['2026-12-24'],
    });
    expect([validate(policy), validate(written)]).toEqual([true, false]);
  });

  it('is not written again because of a spelling', () => {
    const snapshot = { pool: 'gpu', lease: pool.lease, nodes: [], pods: [], budgets: [] };
    expect(
      runningPolicyWrites(
        snapshot,
        { record: JSON.parse(pool.record()), maxUnavailable: 1 },
        written,
      ),
    ).toEqual([]);
  });
});

describe('a pod selector', () => {
  it.each([
    { text: 'app', operator: 'Exists' },
    { text: '! app', operator: 'DoesNotExist' },
    { text: 'app=web', operator: 'In', values: ['web'] },
    { text: 'app == web', operator: 'In', values: ['web'] },
    { text: 'app=', operator: 'In', values: [''] },
    { text: 'app!=web', operator: 'NotIn', values: ['web'] },
    { text: 'app in (web, api)', operator: 'In', values: ['web', 'api'] },
    { text: 'app notin (web)', operator: 'NotIn', values: ['web'] },
  ])('reads $text as $operator', ({ text, operator, values }) => {
    expect(parsePodSelector(text)).toEqual({
      matchExpressions: [{ key: 'app', operator, values }],
    });
  });

  it.each([
    { rule: 'is empty', text: '' },
    { rule: 'has an empty term', text: 'app,' },
    { rule: 'negates a comparison', text: '!app=web' },
    { rule: 'compares numbers', text: 'replicas>1' },
    { rule: 'has an empty set', text: 'app in ()' },
  ])('is malformed if it $rule', ({ text }) => {
    expect(parsePodSelector(text)).toBeUndefined();
  });
});
