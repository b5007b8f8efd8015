import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { readMarks } from '@gardener-inplace/node-state/internal';
import {
  type FailedWorkload,
  namespacesWithStops,
} from '../../../src/core/record/failed-workload.js';
import { noProgress } from '../../../src/core/record/progress.js';
import {
  collectSlots,
  formatRecord,
  type PoolRecord,
  readPoolRecord,
  readUndamagedRecord,
  type Slot,
} from '../../../src/core/record/record.js';
import {
  type Baseline,
  packTracks,
  type Track,
  unpackTracks,
} from '../../../src/core/record/track.js';
import { node, since } from '../../support/builders.js';

const slot: Slot = { uid: 'a', target: 'v2', since };
const stall = { at: since, waited: 0 };
const empty: PoolRecord = { templateHash: 'v2', selected: {} };
const whole: PoolRecord = { ...empty, selected: { a: slot }, progress: noProgress, stall };
const withCanary = { ...noProgress, canaries: ['a'] };

interface Reading {
  rule: string;
  stored: unknown;
  expected: PoolRecord | undefined;
}

describe('readPoolRecord', () => {
  it.each<Reading>([
    { rule: 'reads a whole record', stored: whole, expected: whole },
    { rule: 'needs no progress or stall clock', stored: empty, expected: empty },
    { rule: 'refuses null', stored: null, expected: undefined },
    { rule: 'refuses a record without a target', stored: { selected: {} }, expected: undefined },
    { rule: 'refuses null as slots', stored: { ...empty, selected: null }, expected: undefined },
    { rule: 'leaves out unknown keys', stored: { ...empty, later: 1 }, expected: empty },
    {
      rule: 'leaves out damaged slots, and keeps the others',
      stored: {
        ...whole,
        selected: {
          a: slot,
          b: null,
          c: { ...slot, uid: 1 },
          d: { ...slot, target: 1 },
          e: { ...slot, since: 1 },
        },
      },
      expected: whole,
    },
    {
      rule: 'leaves out the whole progress if one field is damaged',
      stored: { ...empty, progress: { ...noProgress, soakingSince: 'soon' } },
      expected: empty,
    },
    {
      rule: 'leaves out a damaged stall clock',
      stored: { ...empty, stall: { at: since } },
      expected: empty,
    },
    {
      rule: 'prefers the progress of a manual pool',
      stored: { ...empty, progress: noProgress, progressByHand: withCanary },
      expected: { ...empty, progress: withCanary },
    },
  ])('$rule', ({ stored, expected }) => {
    expect(readPoolRecord(stored)).toStrictEqual(expected);
  });
});

describe('readUndamagedRecord', () => {
  it.each<Reading>([
    { rule: 'reads a whole record', stored: whole, expected: whole },
    { rule: 'needs no progress', stored: empty, expected: empty },
    { rule: 'tolerates a damaged stall clock', stored: { ...empty, stall: 1 }, expected: empty },
    { rule: 'refuses a string', stored: 'v2', expected: undefined },
    { rule: 'refuses a list of slots', stored: { ...empty, selected: [] }, expected: undefined },
    {
      rule: 'refuses a record with one damaged slot',
      stored: { ...empty, selected: { a: slot, b: {} } },
      expected: undefined,
    },
    { rule: 'refuses a damaged progress', stored: { ...empty, progress: {} }, expected: undefined },
    {
      rule: 'refuses the damaged progress of a manual pool',
      stored: { ...whole, progressByHand: {} },
      expected: undefined,
    },
  ])('$rule', ({ stored, expected }) => {
    expect(readUndamagedRecord(stored)).toStrictEqual(expected);
  });
});

describe('formatRecord', () => {
  const start = '{"templateHash":"v2","selected":';
  const slotJson = `{"uid":"a","target":"v2","since":"${since}"}`;
  const otherFields = '"lastWave":[],"durations":[],"canaries":[],"workloads":[]';
  const withUnknownField = { ...noProgress, later: 1 };

  it.each<{ rule: string; record: PoolRecord; expected: string }>([
    { rule: 'leaves out the parts that are absent', record: empty, expected: `${start}{}}` },
    {
      rule: 'sorts the slots by node name, and orders their fields',
      record: { ...empty, selected: { b: { since, target: 'v2', uid: 'a' }, a: slot } },
      expected: `${start}{"a":${slotJson},"b":${slotJson}}}`,
    },
    {
      rule: 'orders the fields of the progress and of its running nodes',
      record: {
        ...empty,
        progress: {
          workloads: [],
          canaries: [],
          durations: [],
          lastWave: [],
          running: [{ grace: 1, name: 'a' }],
        },
      },
      expected: `${start}{},"progress":{"running":[{"name":"a","grace":1}],${otherFields}}}`,
    },
    {
      rule: 'leaves out unknown fields of the progress',
      record: { ...empty, progress: withUnknownField },
      expected: `${start}{},"progress":{"running":[],${otherFields}}}`,
    },
    {
      rule: 'puts the stall clock last',
      record: { stall, ...empty },
      expected: `${start}{},"stall":{"at":"${since}","waited":0}}`,
    },
  ])('$rule', ({ record, expected }) => {
    expect(formatRecord(record)).toBe(expected);
  });
});

describe('collectSlots', () => {
  const earlier = '2026-11-01T12:00:00Z';
  const afterUpdate = (id: string) => node('a', { annotations: { [marks.lastUpdate]: id } });
  const holder = (claim?: { target: string; since: string }) => ({
    node: node('a'),
    marks: { ...readMarks(node('a')), ...(claim && { claim }) },
    target: 'v3',
  });

  it.each<{
    rule: string;
    record?: PoolRecord;
    current?: Node;
    holders?: ReturnType<typeof holder>[];
    expected: Record<string, Slot>;
  }>([
    { rule: 'finds no slot without a record or marks', expected: {} },
    { rule: 'keeps the slot of a node that is gone', record: whole, expected: { a: slot } },
    {
      rule: 'drops a slot whose node shows that it has ended',
      record: whole,
      current: afterUpdate(`v2@${since}`),
      expected: {},
    },
    {
      rule: 'keeps a slot whose node shows only the end of an earlier one',
      record: whole,
      current: afterUpdate(`v2@${earlier}`),
      expected: { a: slot },
    },
    {
      rule: 'prefers the claim on a node to the record',
      record: whole,
      holders: [holder({ target: 'v1', since: earlier })],
      expected: { a: { uid: 'a', target: 'v1', since: earlier } },
    },
    {
      rule: 'takes the start time from the record if the node has no claim',
      record: whole,
      holders: [holder()],
      expected: { a: { uid: 'a', target: 'v3', since } },
    },
    {
      rule: 'counts a node that someone else has selected, with an empty start time',
      holders: [holder()],
      expected: { a: { uid: 'a', target: 'v3', since: '' } },
    },
  ])('$rule', ({ record, current, holders = [], expected }) => {
    const slots = collectSlots(record, () => current, holders);
    expect(Object.fromEntries(slots)).toStrictEqual(expected);
  });
});

const track = (name: string) => ({ name, uid: name, startedAt: since, state: 'back' }) as const;
const baseline = (...unready: string[]): Baseline => ({ unready });
type PackedTracks = ReturnType<typeof packTracks>;

describe('packTracks', () => {
  it.each<{ rule: string; tracks: Track[]; expected: PackedTracks }>([
    { rule: 'stores no empty lists', tracks: [], expected: {} },
    {
      rule: 'sorts the tracks by name',
      tracks: [track('b'), track('a')],
      expected: { tracked: [track('a'), track('b')] },
    },
    {
      rule: 'puts the fields in a fixed order',
      tracks: [{ isControlPlane: true, hasFailedCheck: true, hasFailed: true, ...track('a') }],
      expected: {
        tracked: [{ ...track('a'), hasFailed: true, hasFailedCheck: true, isControlPlane: true }],
      },
    },
    {
      rule: 'leaves out the flags that are false',
      tracks: [{ ...track('a'), hasFailed: false, hasFailedCheck: false, isControlPlane: false }],
      expected: { tracked: [track('a')] },
    },
    {
      rule: 'leaves out a failed check if the node has not failed',
      tracks: [{ ...track('a'), hasFailedCheck: true }],
      expected: { tracked: [track('a')] },
    },
    {
      rule: 'stores equal baselines once, in the order of the sorted tracks',
      tracks: [
        { ...track('b'), baseline: baseline('apps/dns') },
        { ...track('a'), baseline: baseline() },
        { ...track('c'), baseline: baseline() },
      ],
      expected: {
        tracked: [
          { ...track('a'), baseline: 0 },
          { ...track('b'), baseline: 1 },
          { ...track('c'), baseline: 0 },
        ],
        baselines: [baseline(), baseline('apps/dns')],
      },
    },
  ])('$rule', ({ tracks, expected }) => {
    expect(JSON.stringify(packTracks(tracks))).toBe(JSON.stringify(expected));
  });
});

describe('unpackTracks', () => {
  const baselines = [baseline(), baseline('apps/dns')];

  it.each<{ rule: string; packed: PackedTracks; expected: Track[] }>([
    { rule: 'finds no tracks if none are stored', packed: {}, expected: [] },
    {
      rule: 'gives each track the baseline at its index',
      packed: {
        tracked: [
          { ...track('a'), baseline: 1 },
          { ...track('b'), baseline: 0 },
        ],
        baselines,
      },
      expected: [
        { ...track('a'), baseline: baseline('apps/dns') },
        { ...track('b'), baseline: baseline() },
      ],
    },
    {
      rule: 'gives no baseline to a track without an index',
      packed: { tracked: [track('a')], baselines },
      expected: [track('a')],
    },
    {
      rule: 'keeps a track whose baseline is missing',
      packed: { tracked: [{ ...track('a'), baseline: 2 }], baselines },
      expected: [track('a')],
    },
  ])('$rule', ({ packed, expected }) => {
    expect(unpackTracks(packed)).toEqual(expected);
  });
});

describe('namespacesWithStops', () => {
  const failed = (name: string): FailedWorkload => ({
    kind: 'Deployment',
    name,
    lastingName: name,
    witness: 'w1',
    trouble: 'fails',
    nodes: ['a'],
    seen: 'it crashed',
    seenAt: since,
  });
  const stop = (name: string): FailedWorkload => ({ ...failed(name), stands: true });

  it.each<{ rule: string; workloads?: FailedWorkload[]; expected: string[] }>([
    { rule: 'finds none if no workload has failed', expected: [] },
    {
      rule: 'names the namespace of each stop once',
      workloads: [stop('apps/shop'), stop('data/db'), stop('apps/cart')],
      expected: ['apps', 'data'],
    },
    {
      rule: 'ignores a failure that is not a stop yet',
      workloads: [{ ...failed('apps/shop'), failingSince: since }],
      expected: [],
    },
    {
      rule: 'ignores a stop that has lapsed',
      workloads: [{ ...failed('apps/shop'), lapsedAt: since }],
      expected: [],
    },
  ])('$rule', ({ workloads, expected }) => {
    expect(namespacesWithStops(workloads)).toEqual(expected);
  });
});
