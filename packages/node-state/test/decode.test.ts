import { describe, expect, it } from '@jest/globals';
import { marks as keys, type Node } from '@gardener-inplace/api';
import fc from 'fast-check';
import { readiness } from '../src/agent.js';
import { decodeNode, type Leader, lint, phases } from '../src/index.js';
import {
  decodeUnclaimed,
  isAgentUpdatingHost,
  isClaimOver,
  hasAttemptEndedSinceClaim,
} from '../src/internal.js';
import { has, nodeWith, type Part, today } from './nodes.js';

const prefix = 'node.machine.sapcloud.io';
const own = 'inplace.gardener.cloud';

interface Marks {
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly reason?: string;
  readonly cordoned?: boolean;
}

const node = ({ labels = {}, annotations = {}, reason, cordoned = false }: Marks): Node => ({
  metadata: { name: 'n1', uid: 'u1', resourceVersion: '7', labels, annotations },
  spec: cordoned ? { unschedulable: true } : {},
  status: {
    conditions: reason === undefined ? [] : [{ type: 'InPlaceUpdate', status: 'True', reason }],
  },
});

const candidate = { [`${prefix}/candidate-for-update`]: 'true' };
const selected = { ...candidate, [`${prefix}/selected-for-update`]: 'true' };
const claim = { [`${own}/target`]: 'h2', [`${own}/selected-since`]: '2026-11-30T12:00:00Z' };
const current = { ...claim, [`${own}/ready-for`]: 'h2@2026-11-30T12:00:00Z' };
const running = {
  ...current,
  [`${own}/attempt`]: '{"target":"h2","bootID":"b1","started":"2026-11-30T12:01:00Z"}',
};

describe('the phase of a node', () => {
  it.each<[string, Marks, string]>([
    ['no mark', {}, 'Idle'],
    ['the condition of a finished update alone', { reason: 'UpdateSuccessful' }, 'Idle'],
    ['a candidate', { labels: candidate }, 'Candidate'],
    [
      'a candidate after an earlier success',
      { labels: candidate, reason: 'UpdateSuccessful' },
      'Candidate',
    ],
    ['a user chose it', { labels: selected }, 'Selected'],
    ['chosen, but no candidate', { labels: { [`${prefix}/selected-for-update`]: 'true' } }, 'Idle'],
    ['a slot was granted', { labels: selected, annotations: claim, cordoned: true }, 'Draining'],
    ['a slot was granted, the labels are gone', { annotations: claim }, 'Draining'],
    [
      'told ready by the condition',
      { labels: selected, annotations: current, reason: 'ReadyForUpdate' },
      'Ready',
    ],
    [
      'told ready by the label of the GEP',
      { labels: { ...selected, [`${prefix}/ready-for-update`]: 'true' }, annotations: current },
      'Ready',
    ],
    [
      'told ready by the other spelling of the GEP',
      { labels: { ...selected, [`${prefix}/ready-to-update`]: 'true' }, annotations: current },
      'Ready',
    ],
    [
      'the agent has begun',
      { labels: selected, annotations: running, reason: 'ReadyForUpdate' },
      'Updating',
    ],
    [
      'success',
      { labels: { ...selected, [`${prefix}/update-result`]: 'successful' }, annotations: current },
      'Succeeded',
    ],
    [
      'failure',
      { labels: { ...selected, [`${prefix}/update-result`]: 'failed' }, annotations: current },
      'Failed',
    ],
    [
      'success in the words of the GEP',
      { labels: { ...selected, [`${prefix}/update-successful`]: 'true' }, annotations: current },
      'Succeeded',
    ],
    [
      'failure in the words of the GEP',
      { labels: { ...selected, [`${prefix}/update-failed`]: 'true' }, annotations: current },
      'Failed',
    ],
    [
      'both results: the worse one',
      {
        labels: {
          ...selected,
          [`${prefix}/update-successful`]: 'true',
          [`${prefix}/update-failed`]: 'true',
        },
        annotations: current,
      },
      'Failed',
    ],
    [
      'a result that nobody knows',
      { labels: { ...selected, [`${prefix}/update-result`]: 'maybe' }, annotations: current },
      'Draining',
    ],
    [
      'machine-controller-manager drains',
      { labels: selected, reason: 'SelectedForUpdate' },
      'Draining',
    ],
    [
      'machine-controller-manager told it ready',
      { labels: selected, reason: 'ReadyForUpdate' },
      'Ready',
    ],
  ])('%s', (_, marks, phase) => {
    expect(decodeNode(node(marks)).phase).toBe(phase);
  });

  it('a ready mark of an earlier update never lets an agent act before the drain', () => {
    const stale = { ...claim, [`${own}/ready-for`]: 'h1@2026-10-01T00:00:00Z' };
    expect(
      decodeNode(node({ labels: selected, annotations: stale, reason: 'ReadyForUpdate' })).phase,
    ).toBe('Draining');
    expect(
      decodeNode(node({ labels: selected, annotations: claim, reason: 'ReadyForUpdate' })).phase,
    ).toBe('Draining');
  });

  it('results are read leniently', () => {
    expect(
      decodeNode(
        node({
          labels: { ...selected, [`${prefix}/update-result`]: 'Successful' },
          annotations: current,
        }),
      ).phase,
    ).toBe('Succeeded');
  });

  const anything = fc.record({
    metadata: fc.option(
      fc.record({ labels: fc.anything(), annotations: fc.anything(), name: fc.string() }),
      { nil: undefined },
    ),
    spec: fc.option(fc.record({ unschedulable: fc.anything() }), { nil: undefined }),
    status: fc.option(fc.record({ conditions: fc.anything() }), { nil: undefined }),
  });

  it('is one of the eight for whatever a node looks like', () => {
    fc.assert(
      fc.property(anything, (value) => {
        expect(phases).toContain(decodeNode(value as Node).phase);
        expect(Array.isArray(lint(value as Node))).toBe(true);
      }),
    );
  });

  it('depends on marks alone: foreign labels and annotations change nothing', () => {
    const foreign = fc.dictionary(
      fc.string().filter((key) => !key.startsWith(prefix) && !key.startsWith(own)),
      fc.string(),
    );
    const known = fc.constantFrom<Marks>(
      {},
      { labels: candidate },
      { labels: selected, annotations: claim },
      { labels: selected, annotations: running, reason: 'ReadyForUpdate' },
    );
    fc.assert(
      fc.property(known, foreign, foreign, (marks, labels, annotations) => {
        const more = {
          ...marks,
          labels: { ...labels, ...marks.labels },
          annotations: { ...annotations, ...marks.annotations },
        };
        expect(decodeNode(node(more)).phase).toBe(decodeNode(node(marks)).phase);
      }),
    );
  });
});

describe('odd marks', () => {
  it.each<[string, Marks, readonly string[]]>([
    ['an ordinary candidate', { labels: candidate }, []],
    [
      'two results',
      {
        labels: {
          ...selected,
          [`${prefix}/update-successful`]: 'true',
          [`${prefix}/update-failed`]: 'true',
        },
      },
      ['CONTRADICTING_RESULTS'],
    ],
    [
      'a result that no rollout explains',
      { labels: { [`${prefix}/update-result`]: 'successful' } },
      ['RESULT_WITHOUT_ROLLOUT'],
    ],
    [
      'a choice without a candidate',
      { labels: { [`${prefix}/selected-for-update`]: 'true' } },
      ['SELECTED_WITHOUT_CANDIDATE'],
    ],
    [
      'an open gate of an earlier update',
      { labels: selected, annotations: claim, reason: 'ReadyForUpdate', cordoned: true },
      ['STALE_READY'],
    ],
    [
      'a slot whose labels were removed',
      { annotations: claim, cordoned: true },
      ['CLAIM_WITHOUT_CANDIDATE'],
    ],
    ['a slot whose cordon was undone', { labels: selected, annotations: claim }, ['CORDON_LOST']],
    [
      'half a claim',
      { labels: candidate, annotations: { [`${own}/target`]: 'h2' } },
      ['HALF_A_CLAIM'],
    ],
    [
      'an attempt that is none',
      { annotations: { [`${own}/attempt`]: '{' } },
      ['UNREADABLE_ATTEMPT'],
    ],
    [
      'a result that nobody knows',
      { labels: { [`${prefix}/update-result`]: 'maybe' } },
      ['UNKNOWN_RESULT'],
    ],
  ])('%s', (_, marks, codes) => {
    expect(lint(node(marks)).map(({ code }) => code)).toEqual(codes);
  });
});

describe('a claim that machine-controller-manager has left behind', () => {
  const finished = [has.claim, has.condition('UpdateSuccessful', '12:05:00')];

  it.each<[string, readonly Part[], string]>([
    ['is over once it has reported success and cleaned up', [], 'Idle'],
    [
      'is over if the success is from the same second',
      [has.claimFor('v2', '12:05:00.900')],
      'Idle',
    ],
    ['holds if the success is older', [has.claimFor('v2', '12:05:01')], 'Draining'],
    ['holds if the success has no time', [has.condition('UpdateSuccessful')], 'Draining'],
    ['holds after a failure', [has.condition('UpdateFailed', '12:05:00')], 'Draining'],
    ['holds on a candidate', [has.candidate], 'Draining'],
    ['holds on a selected node', [has.selected], 'Draining'],
    ['holds on a cordoned node', [has.cordon], 'Draining'],
    ['holds while the result is there', [has.success], 'Succeeded'],
  ])('%s', (_, parts, phase) => {
    expect(decodeNode(nodeWith(...finished, ...parts)).phase).toBe(phase);
  });

  it('is not over, and neither is its attempt, if there is no claim', () => {
    const nodeMarks = decodeNode(
      nodeWith(has.condition('UpdateSuccessful', '12:05:00'), has.attempt('v2', '12:05:00')),
    ).marks;
    expect([isClaimOver(nodeMarks), hasAttemptEndedSinceClaim(nodeMarks)]).toEqual([false, false]);
  });

  it('is ignored by machine-controller-manager, and so is what the ready mark was for', () => {
    expect(decodeUnclaimed(nodeWith(has.candidate, has.claim)).phase).toBe('Candidate');
    expect(
      decodeUnclaimed(
        nodeWith(has.candidate, has.selected, has.claim, has.readyLabel, has.readyForClaim),
      ).phase,
    ).toBe('Ready');
  });
});

describe('a ready mark', () => {
  const ours = [has.claim, has.readyLabel, has.readyForClaim];
  const theirs = has.condition('ReadyForUpdate', '12:01:00');
  const oursOfEarlierClaim = (clock: string) => [
    has.readyForEarlierClaim,
    has.annotation(keys.readySince, today(clock)),
  ];

  it.each<[string, readonly Part[]]>([
    ['it names the claim', ours],
    ['there is no claim, and it names none', [has.readyLabel]],
    ['its attempt is open', [...ours, has.attempt('v2')]],
    ['the last attempt did not end after the claim', [...ours, has.attempt('v2', '12:00:00')]],
    [
      'its attempt has ended and the result is there',
      [...ours, has.attempt('v2', '12:05:00'), has.failure],
    ],
    ['others wrote it after the claim', [has.claim, theirs]],
    ['others wrote it in the second of the claim', [has.claimFor('v2', '12:01:00.900'), theirs]],
    [
      'others wrote it after our earlier one',
      [has.claim, theirs, ...oursOfEarlierClaim('12:00:59')],
    ],
    [
      'others wrote it after our earlier one, and there is no claim',
      [theirs, ...oursOfEarlierClaim('12:00:59')],
    ],
    ['others wrote it, and its attempt is open', [has.claim, theirs, has.attempt('v2')]],
    ['others wrote it after the last attempt', [has.claim, theirs, has.attempt('v2', '12:00:30')]],
    [
      'others wrote it, and the result of its attempt is there',
      [has.claim, theirs, has.attempt('v2', '12:05:00'), has.failure],
    ],
    [
      'others wrote it and there is no claim, even after an attempt',
      [theirs, has.attempt('v2', '12:05:00')],
    ],
  ])('counts if %s', (_, parts) => {
    expect(readiness(nodeWith(...parts)).ready).toBe(true);
  });

  it.each<[string, readonly Part[]]>([
    ['only its annotation is left', [has.claim, has.readyForClaim]],
    ['it names a claim that has gone', [has.readyLabel, has.readyForClaim]],
    ['it names an earlier claim', [has.claim, has.readyLabel, has.readyForEarlierClaim]],
    ['the result of its attempt was removed', [...ours, has.attempt('v2', '12:05:00')]],
    [
      'it is a label beside another condition',
      [has.claim, has.readyLabel, has.condition('DrainSuccessful', '12:01:00')],
    ],
    ['others wrote it before the claim', [has.claimFor('v2', '12:01:01'), theirs]],
    ['we wrote it for an earlier claim', [has.claim, theirs, ...oursOfEarlierClaim('12:01:00')]],
    [
      'we wrote it for an earlier claim, without a time',
      [has.claim, theirs, has.readyForEarlierClaim],
    ],
    [
      'others wrote it, and the result of its attempt was removed',
      [has.claim, theirs, has.attempt('v2', '12:05:00')],
    ],
  ])('does not count if %s', (_, parts) => {
    expect(readiness(nodeWith(...parts)).ready).toBe(false);
  });
});

describe('the phase, and whether the agent may be changing the host', () => {
  const ready = [has.claim, has.readyLabel, has.readyForClaim];

  it.each<[string, readonly Part[], string, boolean]>([
    ['an open attempt at the target', [...ready, has.attempt('v2')], 'Updating', true],
    ['an open attempt without a target', [...ready, has.attempt(undefined)], 'Updating', true],
    ['an open attempt at another target', [...ready, has.attempt('v1')], 'Ready', false],
    [
      'an attempt that ended before the claim',
      [...ready, has.attempt('v2', '11:00:00')],
      'Ready',
      false,
    ],
    [
      'an open attempt after the deadline',
      [...ready, has.attempt('v2'), has.failure],
      'Failed',
      true,
    ],
    [
      'a failure that the agent reported',
      [...ready, has.attempt('v2', '12:05:00'), has.failure],
      'Failed',
      false,
    ],
    [
      'a success that left the attempt open',
      [...ready, has.attempt('v2'), has.success],
      'Succeeded',
      false,
    ],
    [
      'a ready mark on a node that is only a candidate',
      [has.candidate, has.readyLabel],
      'Candidate',
      false,
    ],
    ['a result on a node that is only selected', [has.selected, has.success], 'Idle', false],
    [
      'a candidate that a machine controller has drained',
      [has.candidate, has.condition('DrainSuccessful')],
      'Draining',
      false,
    ],
    [
      'the condition of a drain without a candidate',
      [has.condition('SelectedForUpdate')],
      'Idle',
      false,
    ],
  ])('%s', (_, parts, phase, atWork) => {
    const state = decodeNode(nodeWith(...parts));
    expect([state.phase, isAgentUpdatingHost(state)]).toEqual([phase, atWork]);
  });
});

describe('lint', () => {
  const codesOf = (parts: readonly Part[], leader?: Leader) =>
    lint(nodeWith(...parts), leader).map(({ code }) => code);
  const draining = [has.candidate, has.claim, has.cordon];
  const ownExclusion = [
    has.label(keys.excludeFromLoadBalancers),
    has.annotation(keys.excludedByUs, 'true'),
  ];
  const lastUpdate = has.annotation(keys.lastUpdate, 'v1@2026-11-30T10:00:00Z');

  it.each<[string, readonly Part[]]>([
    ['a node without marks', []],
    ['a drain', [...draining, ...ownExclusion, has.cordonOf('us')]],
    [
      'a running update',
      [...draining, has.selected, has.readyLabel, has.readyForClaim, has.attempt('v2'), lastUpdate],
    ],
    ['a result under a claim', [...draining, has.success]],
    ['a result on a selected candidate', [has.candidate, has.selected, has.failure]],
    ['the cordon and ready mark of gardenlet', [has.cordon, has.condition('ReadyForUpdate')]],
    ["a user's cordon", [has.cordon]],
    ['the cordon of a way back', [has.cordonOf('way-back')]],
    ["a cordon under a conductor's name", [has.cordonOf('inplace-conductor-a')]],
    ['the name of an owner without a cordon', [has.annotation(keys.cordonOwner, 'us')]],
    ["another's exclusion from load balancers", [has.label(keys.excludeFromLoadBalancers)]],
  ])('finds nothing in %s', (_, parts) => {
    expect(codesOf(parts)).toEqual([]);
  });

  it.each<[string, readonly Part[], readonly string[]]>([
    ['a result on a candidate', [has.candidate, has.success], ['RESULT_WITHOUT_ROLLOUT']],
    [
      'a result on a node that is only selected',
      [has.selected, has.success],
      ['RESULT_WITHOUT_ROLLOUT', 'SELECTED_WITHOUT_CANDIDATE'],
    ],
    [
      'a selected and claimed node that is not a candidate',
      [has.selected, has.claim, has.cordon],
      ['CLAIM_WITHOUT_CANDIDATE'],
    ],
    [
      'the time of a claim without its target',
      [has.annotation(keys.selectedSince, today('12:00:00'))],
      ['HALF_A_CLAIM'],
    ],
    [
      'a selection by the value False',
      [has.candidate, has.label(keys.selected, 'False')],
      ['SELECTED_BY_FALSE'],
    ],
    [
      'a ready mark on a node in service',
      [has.readyLabel, has.readyForClaim],
      ['READY_LEFT_BEHIND'],
    ],
    [
      'a ready mark on a cordoned node after its update',
      [has.readyLabel, has.cordon, lastUpdate],
      ['READY_LEFT_BEHIND'],
    ],
    ['our cordon on an Idle node', [has.cordonOf('us')], ['CORDON_LEFT_BEHIND']],
    ['our exclusion on a node without a cordon', ownExclusion, ['EXCLUSION_LEFT_BEHIND']],
  ])('finds %s', (_, parts, codes) => {
    expect(codesOf(parts)).toEqual(codes);
  });

  const us = 'gardener-inplace-controller';
  const them = 'machine-controller-manager';
  const lostCordon = [has.candidate, has.claim];
  const report = has.annotation(keys.hostReport, '{}');
  const takenUp = (reason: string) => [has.candidate, has.selected, has.condition(reason)];

  it.each<[Leader | undefined, string, readonly Part[], readonly string[]]>([
    [us, 'a lost cordon is found', lostCordon, ['CORDON_LOST']],
    ['nobody', 'a lost cordon is found', lostCordon, ['CORDON_LOST']],
    [them, 'only the claim is found', [has.claim, has.readyLabel], ['CLAIM_LEFT_BEHIND']],
    [them, 'half a claim is harmless', [has.annotation(keys.target, 'v2')], []],
    [them, 'an old result is found', [has.success], ['RESULT_WITHOUT_ROLLOUT']],
    [them, 'the node of an InPlacePool is still ours', [...lostCordon, report], ['CORDON_LOST']],
    [
      them,
      'the node of several InPlacePools is still ours',
      [...lostCordon, has.annotation(`${keys.hostReport}.os`, '{}')],
      ['CORDON_LOST'],
    ],
    [
      them,
      "a report does not make a Shoot's node ours",
      [...lostCordon, report, has.label(keys.pool, 'a')],
      ['CLAIM_LEFT_BEHIND'],
    ],
    [us, "Gardener's drain is found", takenUp('SelectedForUpdate'), ['TAKEN_UP_ELSEWHERE']],
    [us, "Gardener's finished drain is found", takenUp('DrainSuccessful'), ['TAKEN_UP_ELSEWHERE']],
    [us, "Gardener's ready mark is found", takenUp('ReadyForUpdate'), ['TAKEN_UP_ELSEWHERE']],
    [us, 'a node that only waits is normal', takenUp('CandidateForUpdate'), []],
    [
      us,
      'a drain that we have taken over is normal',
      [...takenUp('SelectedForUpdate'), ...draining],
      [],
    ],
    [us, 'an old condition alone is normal', [has.condition('SelectedForUpdate')], []],
    [them, "Gardener's drain is normal", takenUp('SelectedForUpdate'), []],
    [undefined, "Gardener's drain is normal", takenUp('SelectedForUpdate'), []],
  ])('with the leader %s, %s', (leader, _, parts, codes) => {
    expect(codesOf(parts, leader)).toEqual(codes);
  });

  it.each<[string, readonly Part[], string]>([
    [
      'names machine-controller-manager for an old result',
      [has.success],
      'remove the label, or machine-controller-manager will take it for the result of the next update',
    ],
    ['does not name it on the node of an InPlacePool', [has.success, report], 'remove the label'],
    [
      'gives its usual help for other findings on such a node',
      [...lostCordon, report],
      'the controller cordons it again',
    ],
  ])('%s', (_, parts, help) => {
    expect(lint(nodeWith(...parts))).toMatchObject([{ help }]);
  });
});
