import { describe, expect, it } from '@jest/globals';
import { annotateResignation, answerCompetitors, newReplica } from '../../src/replicas/replica.js';
import { lease, prefixed } from './builders.js';

describe('the active replica with the target v2', () => {
  it.each([
    {
      rule: 'changes nothing while it is alone',
      lease: lease({ target: 'v2' }),
      changes: {},
      mayHaveCompetitors: false,
    },
    {
      rule: 'answers a question by removing it',
      lease: lease({ target: 'v2', 'rival-target': 'v1' }),
      changes: { 'rival-target': null, 'answered-target': 'v1' },
      mayHaveCompetitors: true,
    },
    {
      rule: 'removes the notice that another has stopped',
      lease: lease({ target: 'v2', 'stopped-target': 'v2' }),
      changes: { 'stopped-target': null },
      mayHaveCompetitors: false,
    },
    {
      rule: "lists the target that it replaces, and drops that replica's answer",
      lease: lease({ target: 'v1', 'answered-target': 'v0' }),
      changes: { 'answered-target': null, 'replaced-targets': 'v1' },
      mayHaveCompetitors: true,
    },
    {
      rule: 'takes its own target off the list',
      lease: lease({ target: 'v2', 'replaced-targets': 'v2' }),
      changes: { 'replaced-targets': null },
      mayHaveCompetitors: false,
    },
    {
      rule: 'restores the list in a new Lease',
      lease: undefined,
      remembered: ['v1'],
      changes: { 'replaced-targets': 'v1' },
      mayHaveCompetitors: true,
    },
  ])('$rule', ({ lease, remembered = [], changes, mayHaveCompetitors }) => {
    const answer = answerCompetitors({ ...newReplica, replacedTargets: remembered }, lease, 'v2');
    expect(answer.annotations).toEqual(prefixed(changes));
    expect(answer.replica).toMatchObject({ mayHaveCompetitors });
  });
});

describe('a replica that stops', () => {
  const active = { ...newReplica, announcedTarget: 'v2', mayHaveCompetitors: true };

  it.each([
    {
      rule: 'says so if others may wait for it',
      replica: active,
      changes: prefixed({ 'answered-target': null, 'stopped-target': 'v2' }),
    },
    {
      rule: 'writes nothing if it is alone',
      replica: { ...active, mayHaveCompetitors: false },
      changes: undefined,
    },
    {
      rule: 'writes nothing if it stood by',
      replica: { ...active, isActive: false },
      changes: undefined,
    },
    {
      rule: 'writes nothing before its target is stored',
      replica: { ...active, announcedTarget: undefined },
      changes: undefined,
    },
  ])('$rule', ({ replica, changes }) => {
    expect(annotateResignation(replica)).toEqual(changes);
  });
});
