import { describe, expect, it } from '@jest/globals';
import { checkPolicy, holdOf, holdPatch } from '../../src/index.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import { resolvePolicy } from '../../src/policy.js';
import { configuredEntries } from '../../src/policy/policy.js';
import { resolveRules } from '../../src/policy/rules.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';

const now = '2026-11-30T12:00:00Z';

function errorsOf(value: unknown): readonly string[] {
  const result = checkPolicy(value);
  return result.ok ? [] : result.errors.map(({ field, detail }) => `${field} ${detail}`);
}

describe('checkPolicy', () => {
  it.each([
    {},
    {
      window: 'shoot',
      excludedDays: ['2028-02-29', '2026-12-24/2027-01-01'],
      timeZone: 'America/Argentina/Buenos_Aires',
    },
    {
      window: [{ days: ['Sat'], start: '0:00', end: '24:00' }],
      soak: '1h30m',
      maxUnavailable: '25%',
    },
    { drainTimeoutMilliseconds: 0, updateTimeout: '1.5h', canary: 0, soak: '0s' },
  ])('accepts %j', (value) => {
    expect(checkPolicy(value)).toEqual({ ok: true, value });
  });

  it.each([
    [null, ' must be an object'],
    [{ soak: 60 }, 'soak must be a duration'],
    [{ soak: '-1h' }, 'soak must be a duration'],
    [{ soak: '1h', canary: 0 }, 'soak needs a canary'],
    [{ windows: [] }, 'windows is not a known key; did you mean window?'],
    [{ sok: '1h' }, 'sok is not a known key; did you mean soak?'],
    [{ 'max-unavailable': 1 }, 'did you mean maxUnavailable?'],
    [
      { window: { start: '1:00', end: '2:00', day: [] } },
      'window.day is not a known key; did you mean days?',
    ],
    [{ limit: 1 }, 'order, maxUnavailable, maxUnavailablePer'],
    // The deprecated `failureBudget` is not suggested.
    [{ limit: 1 }, 'maxUnavailablePer, manualMaximumParallel'],
    [
      { maxUnavailablePer: { 'example.com/rack': 0 } },
      'maxUnavailablePer.example.com/rack must be',
    ],
    [{ maxUnavailablePer: new Map([['rack', 1]]) }, 'maxUnavailablePer must be a plain object'],
    [{ window: [] }, 'window must be "shoot"'],
    [{ window: 'nightly' }, 'window has "nightly", which is not a window'],
    [{ window: { start: '22:00' } }, 'window.end is required'],
    [{ window: [{ start: '25:00', end: '04:00' }] }, 'window[0].start must be a time of day'],
    [{ timeZone: 'Europe/Walldorf' }, 'timeZone must be a time zone'],
    [{ excludedDays: ['2026-02-30'] }, 'excludedDays[0] must be a date that exists'],
    [{ excludedDays: ['2027-01-01/2026-12-24'] }, 'excludedDays[0] must be a date that exists'],
    [{ stopAfterFailures: 0 }, 'stopAfterFailures must be a whole number, 1 or more'],
    [{ drainTimeout: '1h', drainTimeoutMilliseconds: 5 }, 'drainTimeout is also given'],
  ])('refuses %j', (value, error) => {
    expect(errorsOf(value)).toEqual([expect.stringContaining(error)]);
  });

  it('reports all errors at once', () => {
    expect(errorsOf({ order: 'random', canary: -1, timeZone: 'Mars' })).toHaveLength(3);
  });

  it('also guards callers who skip it', () => {
    expect(() => planRollout(poolBeforeUpdate({ nodes: 1 }), { soak: '1 month' }, { now })).toThrow(
      'policy.soak must be a duration',
    );
  });

  it('takes timeouts as durations', () => {
    expect(resolvePolicy({ drainTimeout: '1m' })).toMatchObject({
      drainTimeoutMilliseconds: 60_000,
      isDrainTimeoutStated: true,
    });
  });
});

describe('a hold', () => {
  it.each([
    [
      '{"until":"2026-11-30T14:00:00+01:00","reason":"exam"}',
      { until: '2026-11-30T13:00:00Z', reason: 'exam' },
    ],
    ['{"until":"2026-11-30T12:00:00Z"}', undefined],
    ['{}', {}],
    ['ask Anna', { reason: 'ask Anna' }],
    ['{"until":"Friday"}', { reason: '{"until":"Friday"}' }],
  ])('%s is read as %j', (text, hold) => {
    expect(
      holdOf({ metadata: { annotations: { 'inplace.gardener.cloud/hold': text } } }, now),
    ).toEqual(hold);
  });

  it('is not written with an end that is not a time', () => {
    expect(() => holdPatch({ until: 'Friday' })).toThrow('holdPatch: until is not a time');
  });
});

describe('the configured keys of a resolved policy', () => {
  it.each([
    { rule: 'omit the default drain timeout', policy: {}, timeouts: {} },
    {
      rule: 'omit the milliseconds of a duration',
      policy: { drainTimeout: '1s' },
      timeouts: { drainTimeout: '1s' },
    },
    {
      rule: 'include milliseconds that a user has set',
      policy: { drainTimeoutMilliseconds: 5 },
      timeouts: { drainTimeoutMilliseconds: 5 },
    },
  ])('$rule', ({ policy, timeouts }) => {
    const entries = configuredEntries(resolvePolicy(policy));
    const aboutDrainTimeout = entries.filter(([key]) => /drainTimeout/i.test(key));
    expect(Object.fromEntries(aboutDrainTimeout)).toEqual(timeouts);
  });
});

describe('the canaries and the soak of a policy', () => {
  it.each([
    { rule: 'are off by default', policy: {}, canary: 0, soak: 0 },
    { rule: 'are off with zero canaries', policy: { canary: 0 }, canary: 0, soak: 0 },
    { rule: 'give canaries a minute', policy: { canary: 2 }, canary: 2, soak: 60_000 },
    { rule: 'give a soak one canary', policy: { soak: '1s' }, canary: 1, soak: 1000 },
  ])('$rule', ({ policy, canary, soak }) => {
    expect(resolveRules(policy)).toMatchObject({ canary, soak });
  });
});
