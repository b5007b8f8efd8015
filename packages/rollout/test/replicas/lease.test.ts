import { describe, expect, it } from '@jest/globals';
import { annotateRecord, readSharedLease } from '../../src/replicas/lease.js';
import { lease, nodesPlan, prefixed } from './builders.js';

describe('readSharedLease', () => {
  it.each([
    {
      what: 'a missing Lease',
      lease: undefined,
      state: { target: undefined, isRunning: false, replacedTargets: [] },
    },
    {
      what: 'a rollout with no node out of service',
      lease: lease({ updating: '' }),
      state: { isRunning: true },
    },
    {
      what: 'the replaced targets',
      lease: lease({ 'replaced-targets': 'v1 v2' }),
      state: { replacedTargets: ['v1', 'v2'] },
    },
  ])('reads $what', ({ lease, state }) => {
    expect(readSharedLease(lease)).toMatchObject(state);
  });
});

describe('annotateRecord', () => {
  const plan = nodesPlan(
    { decisions: [{ kind: 'select', subject: 'Node/c', why: '', writes: [] }] },
    {
      nodes: [
        { name: 'a', state: 'updating' },
        { name: 'b', state: 'failed' },
        { name: 'd', state: 'done' },
      ],
    },
  );

  it.each([
    {
      rule: 'writes nothing if the record is stored',
      lease: lease({ record: 'new' }),
      isOver: false,
      changes: {},
    },
    {
      rule: 'lists the nodes that are not back',
      lease: lease({}),
      isOver: false,
      changes: { record: 'new', target: 'v2', updating: 'c,a,b' },
    },
    {
      rule: 'removes that list at the end',
      lease: lease({}),
      isOver: true,
      changes: { record: 'new', target: 'v2', updating: null },
    },
    {
      rule: 'puts no null into a new Lease',
      lease: undefined,
      isOver: true,
      changes: { record: 'new', target: 'v2' },
    },
  ])('$rule', ({ lease, isOver, changes }) => {
    expect(annotateRecord(lease, { plan, target: 'v2', isOver })).toEqual(prefixed(changes));
  });
});
