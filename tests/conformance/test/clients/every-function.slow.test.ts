import { decodeNode } from '@gardener-inplace/node-state';
import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { featureCalls, stateMachineCalls } from './node-calls.js';
import { fromClient, fromYaml, now, type Objects, plain, quotedTime, rollout } from './objects.js';
import { apiCalls, validationCalls, workerPoolCalls } from './shoot-calls.js';

type Call = (objects: Objects) => unknown;

const calls = [apiCalls, stateMachineCalls, featureCalls, workerPoolCalls, validationCalls].flatMap(
  (table) => Object.entries<Call>(table),
);
const stages = rollout();

function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    Object.values(Object.freeze(value)).forEach(frozen);
  }
  return value;
}

/** The objects of any stage, with each of their times moved by some seconds. */
const anyObjects = fc
  .tuple(
    fc.constantFrom(...stages),
    fc.array(fc.oneof(fc.constant(0), fc.integer({ min: -10_000, max: 10_000 })), { minLength: 1 }),
  )
  .map(([stage, shifts]) => {
    let count = 0;
    const moved = (_: string, time: string): string => {
      const shift = shifts[count % shifts.length]!;
      count += 1;
      return JSON.stringify(new Date(Date.parse(time) + 1000 * shift)).replace('.000Z', 'Z');
    };
    return JSON.parse(JSON.stringify(stage).replace(quotedTime, moved)) as Objects;
  });

describe('objects with Dates', () => {
  it('cover an update from start to end', () => {
    expect(stages.map(({ node }) => decodeNode(node).phase)).toEqual(
      expect.arrayContaining(['Idle', 'Candidate', 'Draining', 'Ready', 'Succeeded']),
    );
    expect(fromYaml(plain).image.expirationDate).toBeInstanceOf(Date);
    expect(fromClient(plain).pod.status?.startTime).toBeInstanceOf(Date);
  });

  const samples = [...stages, ...fc.sample(anyObjects, { numRuns: 15, seed: 1 })].map((each) =>
    frozen([each, fromYaml(each), fromClient(each)] as const),
  );

  it.each(calls)('%s answers as it does for strings, and changes no argument', (_, call) => {
    for (const [strings, ...dates] of samples) {
      const answer = call(strings);
      expect(dates.map((objects) => call(objects))).toEqual([answer, answer]);
    }
  });
});

const cyclic: Record<string, unknown> = {};
cyclic['self'] = [cyclic];
const lastDate = new Date(8.64e15);
const junk: readonly unknown[] = [
  undefined,
  null,
  -1,
  1e15,
  true,
  '',
  'constructor',
  [null],
  {},
  { toString: 1, valueOf: 1 },
  cyclic,
  new Date(Number.NaN),
  lastDate,
];

/** The value with one place replaced by junk, for every place and all junk. */
function* damaged(value: unknown, path: string): Generator<readonly [unknown, string]> {
  for (const [index, other] of junk.entries()) yield [other, `${path} = junk[${index}]`];
  if (typeof value !== 'object' || value === null) return;
  for (const [key, member] of Object.entries(value)) {
    for (const [other, place] of damaged(member, `${path}.${key}`)) {
      yield [
        Array.isArray(value) ? value.with(Number(key), other) : { ...value, [key]: other },
        place,
      ];
    }
  }
}

/**
 * Every fourth damage, which gives each place three or four of the 13 kinds of junk. FULL_MATRIX=1
 * tries all.
 */
const sampleOf = <Damage>(all: Iterable<Damage>): Damage[] =>
  [...all].filter((_, index) => process.env['FULL_MATRIX'] === '1' || index % 4 === 0);

function argumentsOf(call: Call): readonly (keyof Objects)[] {
  const used = new Set<keyof Objects>();
  call(
    new Proxy(plain, { get: (objects, name: keyof Objects) => used.add(name) && objects[name] }),
  );
  return [...used];
}

/** The documented errors for an object of another kind, and for another profile or Shoot. */
const wrongObject =
  /^TypeError: (expected an? |mergeCloudProfile:|nextMaintenance:|asUpdateOf: the manifest is for)/;

describe('whatever an object holds', () => {
  const draining = stages.find(({ node }) => decodeNode(node).phase === 'Draining')!;

  it('a time at the end of what a Date can hold is planned with, also inside an annotation', () => {
    for (const text of new Set(stages.map((stage) => JSON.stringify(stage)))) {
      for (const { index } of text.matchAll(new RegExp(now, 'g'))) {
        const objects = JSON.parse(
          text.slice(0, index) + lastDate.toISOString() + text.slice(index + now.length),
        ) as Objects;
        expect(() => stateMachineCalls.explain!({ ...objects, now })).not.toThrow();
      }
    }
  });

  // These two only repeat the plan that `explain` makes.
  it.each(calls.filter(([name]) => name !== 'planPool' && name !== 'planRollout'))(
    '%s does not throw',
    (_, call) => {
      const thrown = new Map<string, string>();
      for (const name of argumentsOf(call).filter((each) => each !== 'now')) {
        for (const [object, place] of sampleOf(damaged(draining[name], name))) {
          // A missing object, or one of another kind, is the caller's mistake and may be a
          // TypeError.
          if (place.startsWith(`${name} =`) || place.startsWith(`${name}.kind =`)) continue;
          try {
            call({ ...draining, [name]: object });
          } catch (error) {
            if (wrongObject.test(String(error))) continue;
            thrown.set(String((error as Error).stack?.split('\n', 4).join(' ')), place);
          }
        }
      }
      expect([...thrown]).toEqual([]);
    },
  );
});

describe('a now that is not a time', () => {
  // These two take the time of the cordon, which comes from an object.
  const timed = calls.filter(
    ([name, call]) =>
      argumentsOf(call).includes('now') && name !== 'podsToDrain' && name !== 'staysBecause',
  );

  it.each(timed)('is a TypeError in %s', (_, call) => {
    for (const bad of ['', 'today', '1', Date.parse(now), null, new Date(Number.NaN)]) {
      expect(() => call({ ...plain, now: bad as never })).toThrow(TypeError);
      expect(() => call({ ...plain, now: bad as never })).toThrow(/now"? is (not a time|required)/);
    }
  });
});
