// What becomes of the slots in a conductor's record.
import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type ObservedNode, observeNode } from '../../../src/drivers/conductor/observe.js';
import type { ConductorSlot } from '../../../src/drivers/conductor/record-slot.js';
import type { ConductorRecord } from '../../../src/drivers/conductor/record.js';
import { followFailure } from '../../../src/drivers/conductor/slot-failure.js';
import { syncRecord, updateSlots } from '../../../src/drivers/conductor/slots.js';

const at = (time: string): string => `2026-12-01T${time}:00Z`;
const clock = { now: at('12:00'), deadlineMilliseconds: 30 * 60_000 };
const overdue = 'not back in service within drainTimeout plus updateTimeout';

const healthyNode = observeNode({
  metadata: { name: 'a', uid: 'a', resourceVersion: '7', labels: { [marks.pool]: 'gpu' } },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});
const slotOfNode: ConductorSlot = { node: 'a', uid: 'a', startedAt: at('11:50') };

interface Row {
  readonly rule: string;
  readonly slot?: Partial<ConductorSlot>;
  readonly node?: Partial<ObservedNode>;
}

function sync({ slot, node }: Omit<Row, 'rule'>, changes: Partial<ConductorRecord> = {}) {
  const record: ConductorRecord = {
    version: 1,
    startedAt: at('11:00'),
    maxUnavailable: 1,
    slots: [{ ...slotOfNode, ...slot }],
    finished: [],
    finishedCount: 0,
    ...changes,
  };
  const nodes = new Map([['a', { ...healthyNode, ...node }]]);
  return syncRecord(record, nodes, { ...clock, maxUnavailable: 1, setAside: new Map() });
}

describe('a stored slot', () => {
  it.each<Row & { slots: number; finished: number }>([
    {
      rule: 'stays while the patch that starts its node can still arrive',
      slot: { resourceVersion: '7' },
      node: { isCandidate: true },
      slots: 1,
      finished: 0,
    },
    {
      rule: 'is freed once its waiting node has changed, even if that node is down',
      slot: { resourceVersion: '6' },
      node: { isCandidate: true, outOfService: 'not ready' },
      slots: 0,
      finished: 0,
    },
    {
      rule: 'stays while its updated node is out of service',
      node: { success: 'new', outOfService: 'not ready' },
      slots: 1,
      finished: 0,
    },
    { rule: 'finishes with a new success', node: { success: 'new' }, slots: 0, finished: 1 },
    {
      rule: 'is freed without finishing if the success is an earlier one',
      slot: { earlierSuccess: 'old' },
      node: { success: 'old' },
      slots: 0,
      finished: 0,
    },
    {
      rule: 'is freed without finishing if it is superseded',
      slot: { isSuperseded: true },
      node: { success: 'new' },
      slots: 0,
      finished: 0,
    },
    {
      rule: 'is freed without finishing if another Node has taken the name',
      slot: { uid: 'earlier' },
      node: { success: 'new' },
      slots: 0,
      finished: 0,
    },
  ])('$rule', ({ slot = {}, node = {}, slots, finished }) => {
    const record = sync({ slot, node });

    expect({ slots: record?.slots.length, finished: record?.finished.length }).toEqual({
      slots,
      finished,
    });
  });
});

describe('a success reported', () => {
  it.each([
    { rule: 'during the update keeps its time', reported: '11:55', updatedAt: '11:55' },
    { rule: 'before the slot began counts from now', reported: '11:45', updatedAt: '12:00' },
    { rule: 'in the future counts from now', reported: '12:05', updatedAt: '12:00' },
  ])('$rule', ({ reported, updatedAt }) => {
    const record = sync({ node: { success: 'new', succeededAt: at(reported) } });

    expect(record?.finished[0]?.updatedAt).toBe(at(updatedAt));
  });
});

describe('a hand-over', () => {
  it.each([
    { rule: 'notes the end of the drain', stored: undefined, drainedAt: at('12:00') },
    { rule: 'that is repeated keeps the first time', stored: at('11:55'), drainedAt: at('11:55') },
  ])('$rule', ({ stored, drainedAt }) => {
    const changes = {
      now: clock.now,
      starting: [],
      drainsFirst: true,
      handedOver: ['a'],
      canaries: [],
    };

    const slots = updateSlots([{ ...slotOfNode, drainedAt: stored }], changes);

    expect(slots).toEqual([{ ...slotOfNode, drainedAt }]);
  });
});

describe('a new rollout', () => {
  const finished = [{ node: 'a', startedAt: at('11:00') }];

  it.each([
    { rule: 'remembers when an interrupted one began', firstStartedAt: at('11:00') },
    { rule: 'forgets one that has ended', endedAt: at('11:30'), firstStartedAt: undefined },
  ])('$rule', ({ endedAt, firstStartedAt }) => {
    const record = sync({ node: { isCandidate: true } }, { slots: [], finished, endedAt });

    expect({ startedAt: record?.startedAt, firstStartedAt: record?.firstStartedAt }).toEqual({
      startedAt: at('12:00'),
      firstStartedAt,
    });
  });
});

describe('with 30 minutes for an update, the slot at 12:00', () => {
  const wasOverdue = { failedAt: at('11:55'), failure: overdue, deadline: at('11:55') };

  it.each<Row & { changes: Partial<ConductorSlot> }>([
    { rule: 'is unchanged before its deadline', changes: {} },
    {
      rule: 'notes a reported failure, which ends a retry',
      slot: { retriedAt: at('11:55') },
      node: { failure: 'no disk' },
      changes: { failedAt: at('12:00'), failure: 'no disk', retriedAt: undefined },
    },
    {
      rule: 'notes a retry when the node no longer reports its failure',
      slot: { failure: 'no disk' },
      changes: { retriedAt: at('12:00') },
    },
    {
      rule: 'is overdue at its deadline',
      slot: { startedAt: at('11:30') },
      changes: { failedAt: at('12:00'), failure: overdue, deadline: at('12:00') },
    },
    {
      rule: 'counts its deadline from a retry, not from the drain before it',
      slot: { startedAt: at('10:00'), drainedAt: at('10:10'), retriedAt: at('11:50') },
      changes: {},
    },
    {
      rule: 'takes a step that began after the deadline for a retry',
      slot: { startedAt: at('11:00') },
      node: { stepSince: at('11:45') },
      changes: { failedAt: at('12:00'), failure: 'timed out', retriedAt: at('11:45') },
    },
    {
      rule: 'forgets that it was overdue under shorter timeouts',
      slot: wasOverdue,
      changes: { failedAt: undefined, failure: undefined, deadline: at('12:20') },
    },
    {
      rule: 'keeps a failure from before a retry under longer timeouts',
      slot: { ...wasOverdue, retriedAt: at('11:51') },
      changes: { failure: 'failed before a retry', deadline: at('12:21') },
    },
  ])('$rule', ({ slot, node, changes }) => {
    const stored = { ...slotOfNode, ...slot };

    expect(followFailure(stored, { ...healthyNode, ...node }, clock)).toEqual({
      ...stored,
      ...changes,
    });
  });
});
