import { describe, expect, it } from '@jest/globals';
import { compareDraDevices } from '../../../src/core/observe/dra-devices.js';
import { type Kind, kinds } from '../../stories/kinds.js';
import { matrix } from '../../support/matrix.js';
import { first } from './rollouts.js';

const driver = 'gpu.example.com';
const healthy = {};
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
      [healthy, healthy],
      [failed, failed],
      [],
      'fell from 2 to 0 (2 tainted, such as with example.com/xid:NoSchedule)',
    ],
    ['NoExecute', [healthy, healthy], [healthy, evicting], [], 'fell from 2 to 1'],
    ['the taint of another device', [failed, healthy], [failed, failed], [], 'fell from 1 to 0'],
    [
      'a taint that mayChange does not name',
      [benchmark, healthy],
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
    ['a taint was there before', [failed, healthy], [failed, healthy], []],
    ['a device that was tainted is gone', [failed, healthy], [healthy], []],
    ['the effect is None or unknown', [healthy, healthy], [tainted('None'), tainted('Later')], []],
    ['mayChange names the taint', [healthy], [benchmark], ['example.com/bench*']],
    ['mayChange names the driver', [healthy], [failed], [driver]],
  ])('goes on if %s', (_, before, after, mayChange) => {
    expect(updated(before, after, mayChange).after(1)).toBe(2);
  });
});

it.each([
  [[failed, healthy], []],
  [[failed], [`the devices of DRA driver ${driver} fell from 2 to 1`]],
])('only counts the devices %j against a baseline without untainted', (devices, lost) => {
  const before = { devices: {}, taints: [], conditions: {}, drivers: { [driver]: 2 } };
  expect(
    compareDraDevices(before, slicesOf(devices), first, () => false).map(({ text }) => text),
  ).toEqual(lost);
});
