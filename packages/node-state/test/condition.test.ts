import type { Condition, Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { conditionOf } from '../src/marks.js';
import { conditionReasonOf, inPlaceConditionFor, mergeCondition } from '../src/node/condition.js';

const candidate = 'node.machine.sapcloud.io/candidate-for-update';
const selected = 'node.machine.sapcloud.io/selected-for-update';
const result = 'node.machine.sapcloud.io/update-result';

const node = (labels: Readonly<Record<string, string>>, reason?: string): Node => ({
  metadata: {
    labels,
    annotations: { 'node.machine.sapcloud.io/update-failed-reason': 'no space left' },
  },
  status: {
    conditions: reason === undefined ? [] : [{ type: 'InPlaceUpdate', status: 'True', reason }],
  },
});

describe('the condition that marks call for', () => {
  it.each([
    ['no mark', {}, undefined, undefined],
    ['no mark after an update', {}, 'UpdateSuccessful', 'UpdateSuccessful'],
    ['a candidate', { [candidate]: '' }, undefined, 'CandidateForUpdate'],
    [
      'a candidate after an earlier update',
      { [candidate]: '' },
      'UpdateSuccessful',
      'CandidateForUpdate',
    ],
    [
      'a candidate that carries an old result',
      { [candidate]: '', [result]: 'successful' },
      'UpdateSuccessful',
      'CandidateForUpdate',
    ],
    [
      'a selected node',
      { [candidate]: '', [selected]: '' },
      'CandidateForUpdate',
      'SelectedForUpdate',
    ],
    ['a selected node that is not a candidate', { [selected]: '' }, undefined, undefined],
    [
      'a drain that machine-controller-manager finished',
      { [candidate]: '', [selected]: '' },
      'DrainSuccessful',
      'DrainSuccessful',
    ],
    [
      'a node that was told',
      { [candidate]: '', [selected]: '' },
      'ReadyForUpdate',
      'ReadyForUpdate',
    ],
    [
      'a success',
      { [candidate]: '', [selected]: '', [result]: 'successful' },
      'ReadyForUpdate',
      'UpdateSuccessful',
    ],
    [
      'a failure',
      { [candidate]: '', [selected]: '', [result]: 'failed' },
      'ReadyForUpdate',
      'UpdateFailed',
    ],
    [
      'a late success',
      { [candidate]: '', [selected]: '', [result]: 'successful' },
      'UpdateFailed',
      'UpdateSuccessful',
    ],
    [
      'a failure that a user cleared',
      { [candidate]: '', [selected]: '' },
      'UpdateFailed',
      'SelectedForUpdate',
    ],
    [
      'a failure is told whenever it was reported',
      { [candidate]: '', [selected]: '', [result]: 'failed' },
      'SelectedForUpdate',
      'UpdateFailed',
    ],
    [
      'a node that was only just selected is told that first',
      { [candidate]: '', [selected]: '', [result]: 'failed' },
      'CandidateForUpdate',
      'SelectedForUpdate',
    ],
    [
      'a result that stood before the node was told',
      { [candidate]: '', [selected]: '', [result]: 'successful' },
      'SelectedForUpdate',
      'SelectedForUpdate',
    ],
  ] as const)('%s', (_, labels, existing, reason) => {
    expect(conditionOf(node(labels, existing))?.reason).toBe(reason);
  });

  it('says why an update failed', () => {
    expect(
      conditionOf(node({ [candidate]: '', [selected]: '', [result]: 'failed' }))?.message,
    ).toBe('Node in-place update failed: no space left');
  });
});

describe('a condition merged into an existing one', () => {
  const at = (
    reason: string,
    status: Condition['status'],
    lastTransitionTime: string,
  ): Condition => ({
    type: 'InPlaceUpdate',
    status,
    reason,
    lastTransitionTime,
  });

  it.each([
    ['keeps the time where status and reason stay', at('ReadyForUpdate', 'True', 'new'), 'old'],
    ['starts anew with another reason', at('UpdateFailed', 'True', 'new'), 'new'],
    ['starts anew with another status', at('ReadyForUpdate', 'False', 'new'), 'new'],
  ])('%s', (_, wanted, time) => {
    expect(mergeCondition(at('ReadyForUpdate', 'True', 'old'), wanted)?.lastTransitionTime).toBe(
      time,
    );
  });

  it('without a type is nothing', () => {
    expect(mergeCondition(undefined, { type: '', status: 'True' })).toBeUndefined();
  });
});

it.each([
  ['Candidate', 'CandidateForUpdate'],
  ['Selected', 'SelectedForUpdate'],
  ['Draining', 'SelectedForUpdate'],
  ['Ready', 'ReadyForUpdate'],
  ['Updating', 'ReadyForUpdate'],
  ['Succeeded', 'UpdateSuccessful'],
  ['Failed', 'UpdateFailed'],
] as const)('a reason is one word, and the rest is the message: %s', (phase, reason) => {
  const condition = inPlaceConditionFor(conditionReasonOf(phase), 'no space left');
  expect(condition.reason).toBe(reason);
  expect(condition.message?.includes('no space left')).toBe(phase === 'Failed');
});

describe('a merge of conditions', () => {
  const untimed: Condition = { type: 'InPlaceUpdate', status: 'True', reason: 'UpdateFailed' };
  const old = { ...untimed, lastTransitionTime: 'old' };
  const wanted = { ...untimed, lastTransitionTime: 'new', message: 'no space left' };

  it.each([
    [
      'takes the new message with the old time',
      old,
      wanted,
      { ...wanted, lastTransitionTime: 'old' },
    ],
    ['takes the new time if the existing condition has none', untimed, wanted, wanted],
    ['takes the first condition as it is', undefined, wanted, wanted],
    ['ignores a condition without a status', old, { ...wanted, status: '' }, old],
  ])('%s', (_, existing, given, merged) => {
    expect(mergeCondition(existing, given)).toEqual(merged);
  });
});

it.each([
  [
    'a finished drain gives way to a result',
    { [candidate]: '', [selected]: '', [result]: 'failed' },
    'DrainSuccessful',
    'UpdateFailed',
  ],
  [
    'a candidate that waits keeps its reason',
    { [candidate]: '' },
    'CandidateForUpdate',
    'CandidateForUpdate',
  ],
  [
    'a running drain keeps its reason',
    { [candidate]: '' },
    'SelectedForUpdate',
    'SelectedForUpdate',
  ],
])('%s, and gets the message of its reason', (_, labels, existing, reason) => {
  expect(conditionOf(node(labels, existing))).toMatchObject({
    reason,
    message: expect.stringMatching(/^Node /),
  });
});
