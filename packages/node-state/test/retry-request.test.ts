import { type Condition, marks, type Node } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { readiness } from '../src/agent.js';
import { decodeNode, type Effect } from '../src/index.js';
import { encodeEffects } from '../src/marks.js';
import { patched } from './api-server.js';

const now = '2026-11-30T12:00:00Z';
const earlier = '2026-11-30T11:00:00Z';
const request: Condition = { type: 'InPlaceUpdate', status: 'True', reason: 'ReadyForUpdate' };
const reported = (reason: string): Condition => ({
  ...request,
  reason,
  lastTransitionTime: earlier,
});
const failure = reported('UpdateFailed');
const claim = { [marks.target]: 'h2', [marks.selectedSince]: earlier };

const node = (conditions: readonly Condition[], result?: string, annotations = {}): Node => ({
  metadata: {
    name: 'n1',
    labels: {
      [marks.candidate]: 'true',
      [marks.selected]: 'true',
      ...(result && { [marks.updateResult]: result }),
    },
    annotations,
  },
  spec: { unschedulable: true },
  status: { conditions },
});

describe('a ReadyForUpdate condition that a user has appended', () => {
  it.each<[string, Node, boolean, string]>([
    ['answers a failure', node([failure, request], 'failed'), true, 'Failed'],
    ['answers a failure whose label is gone', node([failure, request]), true, 'Ready'],
    ['counts in any position', node([request, failure]), true, 'Ready'],
    ['is used up by a success', node([failure, request], 'successful'), false, 'Succeeded'],
    [
      'does not start the next update',
      node([reported('UpdateSuccessful'), request]),
      false,
      'Selected',
    ],
    [
      'does not cut a drain short',
      node([request, reported('SelectedForUpdate')]),
      false,
      'Draining',
    ],
    [
      'waits while gardenlet drains',
      node([failure, request], 'failed', { [marks.gardenletDrainStart]: now }),
      false,
      'Failed',
    ],
    [
      'waits for a new drain if our controller has claimed the node',
      node([failure, request], 'failed', claim),
      false,
      'Failed',
    ],
  ])('%s', (_, given, ready, phase) => {
    expect([readiness(given).ready, decodeNode(given).phase]).toEqual([ready, phase]);
  });

  it.each<[string, string, readonly Effect[], readonly string[]]>([
    [
      'stays when the failure is acknowledged',
      'failed',
      ['close gate'],
      ['UpdateFailed', 'ReadyForUpdate'],
    ],
    [
      'goes when the node starts over',
      'failed',
      ['remove result', 'start over'],
      ['CandidateForUpdate'],
    ],
    ['goes when a success is acknowledged', 'successful', ['close gate'], ['UpdateSuccessful']],
  ])('%s', (_, result, effects, reasons) => {
    const given = node([failure, request], result, claim);
    const patch = encodeEffects(given, effects, {
      vocabulary: 'shipped',
      now,
      owner: 'gardener-inplace',
    });
    const after = patch === undefined ? given : patched(given, patch);
    expect(after.status?.conditions?.map(({ reason }) => reason)).toEqual(reasons);
    // A merge by type would change only the first of the two.
    expect(JSON.stringify(patch ?? '').includes('"$patch":"delete"')).toBe(reasons.length === 1);
  });
});

describe('the order that an agent sees', () => {
  const fromManual = { ...request, message: 'Retrying failed in-place update' };

  it.each<[string, readonly Condition[], string | undefined]>([
    ['is absent without a condition', [], undefined],
    ['is the first for an ordinary ready mark', [request], 'unclaimed'],
    [
      "is a retry if the only condition has the manual's message",
      [fromManual],
      'unclaimed retry 1',
    ],
    ['is a retry after a failure', [failure, request], 'unclaimed retry 1'],
    ['is new with each request', [failure, request, request], 'unclaimed retry 2'],
    ['does not count the first of several ready marks', [request, request], 'unclaimed retry 1'],
    ['is absent after two failures without a request', [failure, failure], undefined],
  ])('%s', (_, conditions, order) => {
    expect(readiness(node(conditions)).claim).toBe(order);
  });

  it('leaves the failure as the reason if there is no request', () => {
    expect(decodeNode(node([failure, reported('DrainSuccessful')])).marks.reason).toBe(
      'UpdateFailed',
    );
  });
});

it.each<[string, readonly Condition[], Effect, readonly string[]]>([
  [
    'goes when the next update begins',
    [reported('UpdateSuccessful'), request],
    'start over',
    ['CandidateForUpdate'],
  ],
  [
    'goes although the reason stays',
    [reported('CandidateForUpdate'), request],
    'close gate',
    ['CandidateForUpdate'],
  ],
  [
    'stays if no condition is written',
    [failure, request],
    'remove selected',
    ['UpdateFailed', 'ReadyForUpdate'],
  ],
])('an old request %s', (_, conditions, effect, reasons) => {
  const given = node(conditions);
  const patch = encodeEffects(given, [effect], {
    vocabulary: 'shipped',
    now,
    owner: 'gardener-inplace',
  })!;
  expect(patched(given, patch).status?.conditions?.map(({ reason }) => reason)).toEqual(reasons);
});
