import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import type { RolloutNode, UpdateState } from '../../../src/core/node.js';
import { createKnownVersions } from '../../../src/core/observe/known-versions.js';
import { withUpdateState } from '../../../src/core/observe/nodes.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import type { RolloutPool } from '../../../src/core/types.js';
import {
  member,
  type MemberTraits,
  minutesAgo,
  poolContext,
  type PoolTraits,
  progressWith,
  specWith,
} from '../start-builders.js';

describe('the state of a node', () => {
  interface Row extends MemberTraits {
    readonly rule: string;
    readonly slotUid?: string;
    readonly progress?: Partial<RolloutProgress>;
    readonly expected: Record<string, UpdateState[keyof UpdateState]>;
  }

  const updated = { isUpdated: true, target: 'v2' };
  const running = { running: [{ name: 'a' }] };
  const startupTaint = 'node.cilium.io/not-ready';
  const marksOfUpdate = {
    ...member('a', 'done').marks,
    lastUpdate: `v2@${minutesAgo(30)}`,
    reason: 'UpdateSuccessful',
    reasonSince: minutesAgo(20),
  };

  it.each<Row>([
    { rule: 'is waiting while it needs the update', expected: { state: 'waiting' } },
    {
      rule: 'is leaving while it is being deleted, even with a slot',
      facts: { isBeingDeleted: true },
      slotUid: 'a',
      expected: { state: 'leaving' },
    },
    { rule: 'is failed by its phase', facts: { phase: 'Failed' }, expected: { state: 'failed' } },
    {
      rule: 'is updating from the moment its slot is stored',
      slotUid: 'a',
      expected: { state: 'updating', runsOldVersion: true, isReturning: false },
    },
    {
      rule: 'ignores the slot of an earlier Node with its name',
      slotUid: 'earlier',
      expected: { state: 'waiting' },
    },
    {
      rule: 'is returning while it has succeeded and is not ready',
      facts: { phase: 'Succeeded' },
      ready: false,
      slotUid: 'a',
      expected: { state: 'updating', runsOldVersion: false, isReturning: true },
    },
    {
      rule: 'is waiting if it was given back, although it has the version',
      facts: { ...updated, phase: 'Candidate' },
      progress: {
        tracked: [{ name: 'a', uid: 'a', startedAt: minutesAgo(9), state: 'updating' }],
      },
      expected: { state: 'waiting' },
    },
    {
      rule: 'is updating while a startup taint keeps pods off after its update',
      facts: updated,
      taint: startupTaint,
      progress: running,
      expected: { state: 'updating', isReturning: true },
    },
    {
      rule: 'stays done if such a taint comes later',
      facts: updated,
      taint: startupTaint,
      expected: { state: 'done', endedAt: undefined },
    },
    {
      rule: 'is done at most five minutes after its success',
      facts: { ...updated, marks: marksOfUpdate },
      progress: running,
      expected: { state: 'done', isOfThisRollout: true, endedAt: '2026-12-01T13:45:00Z' },
    },
  ])('$rule', ({ slotUid, progress, expected, ...traits }) => {
    const pool = {
      slots: new Map(slotUid === undefined ? [] : [['a', { uid: slotUid }]]),
      record: { progress: progressWith(progress) },
    } as unknown as RolloutPool;
    expect(withUpdateState(pool, member('a', 'waiting', traits))).toMatchObject(expected);
  });
});

describe('the version on a node', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    readonly subject: RolloutNode;
    readonly is: readonly ('old' | 'new' | 'perhaps new')[];
  }

  function host(name: string, state: RolloutNode['state'], kernelVersion: string, age = 9000) {
    const base = member(name, state);
    const metadata = { ...base.node.metadata, creationTimestamp: minutesAgo(age) };
    const status = { ...base.node.status, nodeInfo: { kernelVersion } };
    return { ...base, node: { metadata, status } } as RolloutNode;
  }
  const upToDate = (kernel: string, age?: number): RolloutNode => ({
    ...host('n', 'done', kernel, age),
    isOfThisRollout: false,
  });

  it.each<Row>([
    { rule: 'is old while it waits', subject: member('n', 'waiting'), is: ['old'] },
    {
      rule: 'is old during its drain',
      subject: member('n', 'updating', { facts: { runsOldVersion: true } }),
      is: ['old'],
    },
    { rule: 'is unknown once its update has begun', subject: member('n', 'updating'), is: [] },
    { rule: 'is unknown if it is down', subject: member('n', 'waiting', { ready: false }), is: [] },
    {
      rule: 'is unknown if an earlier update has made it unhealthy',
      subject: member('n', 'waiting'),
      progress: { ill: { n: '' } },
      is: [],
    },
    {
      rule: 'is unknown if it waits only for a requested update',
      subject: member('n', 'waiting', { facts: { isOnRequest: true } }),
      is: [],
    },
    { rule: 'is new after our update', subject: member('n', 'done'), is: ['new'] },
    { rule: 'is new if it never needed the update', subject: upToDate('6.1'), is: ['new'] },
    {
      rule: 'is new after our update in a recurring pool',
      subject: member('n', 'done'),
      kind: poolKinds.inPlacePool,
      is: ['new'],
    },
    {
      rule: 'is old if its host may not have asked for the update yet',
      subject: upToDate('6.1'),
      kind: poolKinds.inPlacePool,
      is: ['old'],
    },
    {
      rule: 'is unknown for such a host if the pool names a version',
      subject: upToDate('6.1'),
      kind: poolKinds.inPlacePool,
      spec: specWith({ version: 'v2' }),
      is: [],
    },
    {
      rule: 'is unknown for such a host if it may have joined with the version',
      subject: upToDate('6.1', 10),
      kind: poolKinds.inPlacePool,
      is: [],
    },
    {
      rule: 'may be new if such a host has the kernel of the updated nodes',
      subject: upToDate('6.2'),
      kind: poolKinds.inPlacePool,
      is: ['perhaps new'],
    },
  ])('$rule', ({ subject, is, progress = {}, ...pool }) => {
    const nodes = [host('a', 'done', '6.2'), host('z', 'waiting', '6.1'), subject];
    const context = poolContext({ ...pool, progress, nodes });
    const { isOld, isNew, mayBeNew } = createKnownVersions(context, progressWith(progress), []);

    expect({ old: isOld('n'), new: isNew(subject), perhapsNew: mayBeNew(subject) }).toEqual({
      old: is.includes('old'),
      new: is.includes('new'),
      perhapsNew: is.includes('perhaps new'),
    });
  });
});
