import { runInNewContext } from 'node:vm';
import { describe, expect, test } from '@jest/globals';
import { type Input, type Pod, toPlain } from '../../src/index.js';
import { requireTime, timeOf } from '../../src/input/time.js';

const march = Date.UTC(2026, 2, 1);
const foreignDate: unknown = runInNewContext(`new Date(${march})`);

describe('times', () => {
  test.each<[unknown, number]>([
    ['2026-03-01T00:00:00Z', march],
    ['2026-03-01T02:00:00+02:00', march],
    ['2026-03-01t00:00:00.250000z', march + 250],
    ['2026-03-01', march],
    ['2026-03-01 00:00:00', march],
    ['Sun, 01 Mar 2026 00:00:00 GMT', march],
    ['2028-02-29T00:00:00Z', Date.UTC(2028, 1, 29)],
    [new Date(march), march],
    [foreignDate, march],
  ])('%p is a time', (value, time) => {
    expect(timeOf(value)).toBe(time);
  });

  test.each<[unknown]>([
    [''],
    ['1.5'],
    ['never 2030'],
    ['01.03.2026'],
    ['2026-02-30'],
    ['2026-03-01T25:00:00Z'],
    [march],
    [null],
    [{ getTime: () => 0 }],
  ])('%p is not a time', (value) => {
    expect(timeOf(value)).toBeUndefined();
  });

  test.each([
    [undefined, 'now is required.'],
    ['today', 'now is not a time (got "today").'],
    [march, 'now is not a time (got number).'],
    [new Date(Number.NaN), 'now is not a time (got Invalid Date).'],
  ])('a required time of %p is a TypeError', (value, message) => {
    expect(() => requireTime(value, 'now')).toThrow(TypeError);
    expect(() => requireTime(value, 'now')).toThrow(message);
  });
});

describe('toPlain', () => {
  class Meta {
    name = 'a';
    uid = undefined;
  }

  test.each<[unknown, unknown]>([
    [foreignDate, '2026-03-01T00:00:00Z'],
    [{ at: [new Date(march + 5), null] }, { at: ['2026-03-01T00:00:00.005Z', null] }],
    [{ at: new Date(Number.NaN) }, { at: 'Invalid Date' }],
    [{ metadata: new Meta() }, { metadata: { name: 'a' } }],
  ])('converts %p', (value, plain) => {
    expect(toPlain(Object.freeze(value))).toStrictEqual(plain);
  });

  test('compiles for a pod whose security contexts have only fields that we do not type', () => {
    class Security {
      runAsUser = 1;
    }
    const pod = {
      spec: {
        securityContext: { fsGroup: 1 },
        containers: [{ name: 'a', securityContext: new Security() }],
      },
    };
    const input: Input<Pod> = pod satisfies Pod;
    expect(toPlain<Pod>(input).spec?.containers?.[0]?.securityContext).toEqual({ runAsUser: 1 });
  });

  test('returns plain data itself', () => {
    const pod = { metadata: { name: 'a', labels: {}, finalizers: ['b'], deletionTimestamp: null } };
    expect(toPlain(pod)).toBe(pod);
  });

  test('keeps a member called __proto__ as a member', () => {
    expect(JSON.stringify(toPlain({ ['__proto__']: { a: 1 }, b: undefined }))).toBe(
      '{"__proto__":{"a":1}}',
    );
  });

  test('keeps cycles and shared parts, at any depth', () => {
    const root: Record<string, unknown> = { at: new Date(march) };
    root['self'] = root;
    for (let depth = 0; depth < 20_000; depth += 1) root['deep'] = [root['deep'], root['deep']];
    const plain = toPlain<Record<string, unknown>>(root);
    expect([plain['at'], plain['self'] === plain]).toEqual(['2026-03-01T00:00:00Z', true]);
  });
});
