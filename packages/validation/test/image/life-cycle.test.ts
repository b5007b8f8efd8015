import { describe, expect, it } from '@jest/globals';
import { readLifeCycle, classifyVersion } from '../../src/model/versions.js';

const now = Date.parse('2026-01-01T00:00:00Z');
const past = '2020-01-01T00:00:00Z';
const future = '2099-01-01T00:00:00Z';
const stages = (starts: object) => ({
  lifecycle: Object.entries(starts).map(([classification, startTime]) => ({
    classification,
    startTime,
  })),
});

describe('the stage of a version, with and without the time', () => {
  it.each([
    [{}, 'supported', 'supported'],
    [{ expirationDate: null }, 'supported', 'supported'],
    [{ classification: 'deprecated', expirationDate: future }, 'deprecated', 'deprecated'],
    [{ classification: 'preview', expirationDate: past }, 'expired', 'preview'],
    [{ expirationDate: new Date(past) }, 'expired', 'supported'],
    [{ expirationDate: new Date(future) }, 'supported', 'supported'],
    [
      stages({ preview: undefined, supported: new Date(past), expired: new Date(future) }),
      'supported',
      'preview',
    ],
    [{ lifecycle: Object.assign([], { 1: { classification: 'preview' } }) }, 'preview', 'preview'],
    [stages({ preview: future }), 'unavailable', 'supported'],
    [stages({ unavailable: undefined, supported: future }), 'unavailable', 'supported'],
    [stages({ supported: 'soon' }), 'unavailable', 'supported'],
  ])('%j', (entry, withTime, withoutTime) => {
    expect([
      classifyVersion(readLifeCycle(entry), now),
      classifyVersion(readLifeCycle(entry), undefined),
    ]).toEqual([withTime, withoutTime]);
  });

  it.each([['31.03.2099'], [''], ['46112'], [46112], [{}], [false], [new Date(Number.NaN)]])(
    'is expired when the expiry is %p',
    (expiry) => {
      expect(classifyVersion(readLifeCycle({ expirationDate: expiry }), now)).toBe('expired');
      expect(
        classifyVersion(readLifeCycle(stages({ supported: past, expired: expiry })), undefined),
      ).toBe('expired');
    },
  );
});
