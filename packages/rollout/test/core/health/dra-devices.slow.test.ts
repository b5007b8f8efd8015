import { describe, expect, it } from '@jest/globals';
import { lostDevices } from '../../../src/core/observe/dra-devices.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix } from '../../support/matrix.js';
import { first } from './rollouts.js';

const driver = 'gpu.example.com';
const well = {};
const tainted = (effect: string, key = 'example.com/xid') => ({ taints: [{ key, effect }] });
const failed = tainted('NoSchedule');
const evicting = tainted('NoExecute');
const benchmark = tainted('NoSchedule', 'example.com/benchmark');
const slicesOf = (devices: readonly object[]) => [
  { spec: { nodeName: first, driver, pool: { name: first, generation: 1 }, devices } },
];

describe.each(
  matrix((Object.keys(kinds) as readonly Kind[]).filter((kind) => !kind.startsWith('manual'))),
)('%s', (kind, it) => {
  function updated(
    before: readonly object[],
    after: readonly object[],
    mayChange: readonly string[] = [],
  ) {
    const pool = kinds[kind]({ mayChange }, 3);
    pool.facts = { resourceSlices: slicesOf(before) };
    pool.release(first).facts = { resourceSlices: slicesOf(after) };
    return pool;
  }

  it.each([
    [
      'NoSchedule',
      [well, well],
      [failed, failed],
      [],
      'fell from 2 to 0 (2 tainted, such as with example.com/xid:NoSchedule)',
    ],
    ['NoExecute', [well, well], [well, evicting], [], 'fell from 2 to 1'],
    ['the taint of another device', [failed, well], [failed, failed], [], 'fell from 1 to 0'],
    [
      'a taint that mayChange does not name',
      [benchmark, well],
      [benchmark, failed],
      ['example.com/benchmark'],
      'fell from 2 to 1',
    ],
  ])('waits while a device has got %s', (_, before, after, mayChange, text) => {
    const pool = updated(before, after, mayChange);
    expect([pool.after(1), pool.said()]).toEqual([
      1,
      expect.stringContaining(`the devices of DRA driver ${driver} ${text}`),
    ]);
    pool.facts = { resourceSlices: slicesOf(before) };
    expect(pool.after(1)).toBe(2);
  });

  it.each([
    ['a taint was there before', [failed, well], [failed, well], []],
    ['a device that was tainted is gone', [failed, well], [well], []],
    ['the effect is None or unknown', [well, well], [tainted('None'), tainted('Later')], []],
    ['mayChange names the taint', [well], [benchmark], ['example.com/bench*']],
    ['mayChange names the driver', [well], [failed], [driver]],
  ])('goes on if %s', (_, before, after, mayChange) => {
    expect(updated(before, after, mayChange).after(1)).toBe(2);
  });
});

it.each([
  [[failed, well], []],
  [[failed], [`the devices of DRA driver ${driver} fell from 2 to 1`]],
])('only counts the devices %j against the baseline of an earlier release', (devices, lost) => {
  const before = { devices: {}, taints: [], conditions: {}, drivers: { [driver]: 2 } };
  expect(
    lostDevices(before, slicesOf(devices), first, () => false).map(({ text }) => text),
  ).toEqual(lost);
});
