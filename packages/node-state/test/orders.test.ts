import { marks, type Node } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { describe, expect, it } from '@jest/globals';
import {
  attemptPatch,
  mayStart,
  orderOf,
  orderView,
  readiness,
  resultPatch,
} from '../src/agent.js';
import { decodeNode, type NodeEvent, transitionNode } from '../src/index.js';
import { has, nodeWith, type Part, today } from './nodes.js';

const at = (minute: number): Date => new Date(Date.UTC(2026, 11, 1, 8, minute));
const patched = (node: Node, patch: object | undefined): Node =>
  mergePatch(node, patch ?? {}) as Node;
const uncordoned = (node: Node): Node => ({ ...node, spec: {} });

describe.each(['gep', 'shipped'] as const)('in the vocabulary %s', (vocabulary) => {
  const after = (first: Node, minute: number, ...events: readonly NodeEvent[]): Node =>
    events.reduce((node, event) => {
      const next = transitionNode(node, event, { now: at(minute), target: 'v2', vocabulary });
      if (!next.ok) throw new Error(next.error.detail);
      return next.node;
    }, first);
  const draining = after({ metadata: { name: 'a' } }, 0, 'template-changed', 'slot-granted');
  const ready = after(draining, 1, 'drained');
  const order = orderOf(ready, { now: at(2), bootID: 'boot-1' });
  const updating = patched(ready, orderView(ready, order).recordPatch());

  it.each([
    ['is being drained', false, draining],
    ['is drained', true, ready],
    ['was uncordoned since', false, uncordoned(ready)],
    ['has a result', false, after(ready, 3, 'update-succeeded')],
  ])('an agent may start on a node that %s: %s', (_, expected, node) => {
    expect(mayStart(node)).toBe(expected);
  });

  it.each([
    ['is unchanged', updating, false, 'Succeeded'],
    [
      'has missed its deadline',
      after(updating, 30, 'deadline-passed', 'acknowledged'),
      false,
      'Succeeded',
    ],
    ['was uncordoned', uncordoned(updating), true, 'Succeeded'],
    [
      'was claimed anew',
      after(updating, 30, 'deadline-passed', 'retry-requested'),
      true,
      'Draining',
    ],
  ])('a success on a node that %s', (_, node, isWithdrawn, phase) => {
    const view = orderView(node, order);
    const ended = patched(node, view.endPatch(at(40)));
    expect([view.isWithdrawn, decodeNode(ended).phase, orderView(ended, order).due]).toEqual([
      isWithdrawn,
      phase,
      'nothing',
    ]);
  });

  it.each([
    ['follows its own clock', undefined, '2026-12-01T08:01:00.000Z'],
    ['comes later if several processes may make it', '7', '2026-12-01T08:02:00.0017Z'],
  ])('after an attempt by a clock that was ahead, the next %s', (_, digits, started) => {
    expect(orderOf(updating, { now: at(1), bootID: 'boot-1', digits }).attempt.started).toBe(
      started,
    );
  });

  it.each([5, 60])(
    'drained orders a new attempt once a failure of minute %i was removed',
    (minute) => {
      const failed = after(updating, minute, 'update-failed', 'acknowledged');
      expect(mayStart(after(failed, 10, 'result-removed', 'drained'))).toBe(true);
    },
  );
});

const claimed = [has.claim, has.cordon];
const ordered = [...claimed, has.readyLabel, has.readyForClaim];
const orderedByGardener = [has.cordon, has.condition('ReadyForUpdate')];
const claimOfOrder = 'v2@2026-11-30T12:00:00Z';

describe('what an agent reads', () => {
  it.each<[string, readonly Part[], object]>([
    [
      'no order before the ready mark',
      claimed,
      { ready: false, target: 'v2', claim: undefined, result: undefined },
    ],
    [
      'the vocabulary gep from ready-to-update',
      [has.label(marks.readyToUpdate)],
      { vocabulary: 'gep' },
    ],
    ['a failure', [...ordered, has.failure], { result: 'failed' }],
  ])('%s', (_, parts, expected) => {
    expect(readiness(nodeWith(...parts))).toMatchObject(expected);
  });

  it.each([
    [true, true],
    [false, false],
  ])('with despiteResult %s, it may start beside an old result: %s', (despiteResult, expected) => {
    expect(mayStart(nodeWith(...orderedByGardener, has.failure), { despiteResult })).toBe(expected);
  });
});

describe('an order', () => {
  const options = { now: today('12:02:00'), bootID: 'boot-1' };
  const attempt = { bootID: 'boot-1', started: today('12:02:00.000') };

  it.each<[string, readonly Part[], string | undefined, object]>([
    [
      'of a claim',
      ordered,
      'c2',
      {
        claim: claimOfOrder,
        vocabulary: 'gep',
        attempt: { ...attempt, target: 'v2', checksum: 'c2' },
      },
    ],
    [
      "of Gardener's components",
      orderedByGardener,
      undefined,
      { claim: 'unclaimed', vocabulary: 'shipped', attempt },
    ],
    ['on a node that is not ready', [], undefined, { claim: '', vocabulary: 'shipped', attempt }],
  ])('%s has only the fields that are known', (_, parts, checksum, order) => {
    expect(orderOf(nodeWith(...parts), { ...options, checksum })).toStrictEqual(order);
  });

  it.each<[string, readonly Part[], string, string | undefined, string]>([
    ['with its claim if the clock is behind', [], '11:00:00', undefined, '12:00:00.000'],
    [
      'a millisecond after an attempt of the same time',
      [has.attempt('v2')],
      '12:02:00',
      undefined,
      '12:02:00.001',
    ],
    [
      'a millisecond after such an attempt, with its digits',
      [has.attempt('v2')],
      '12:02:00',
      '123456',
      '12:02:00.001123456',
    ],
    [
      'now, with its digits, after an earlier attempt',
      [has.attempt('v2')],
      '12:03:00',
      '7',
      '12:03:00.0007',
    ],
  ])('starts %s', (_, parts, clock, digits, start) => {
    expect(
      orderOf(nodeWith(...ordered, ...parts), { ...options, now: today(clock), digits }).attempt
        .started,
    ).toBe(today(start));
  });

  it.each<[object, string]>([
    [{ bootID: undefined }, 'the option "bootID" is required'],
    [{ bootID: '' }, '"bootID" must be a non-empty string'],
    [{ bootID: 1 }, '"bootID" must be a non-empty string'],
    [{ digits: '1234567' }, '"digits" must be at most six digits'],
    [{ digits: 'a' }, '"digits" must be at most six digits'],
    [{ now: 'noon' }, 'now is not a time'],
  ])('is refused with the options %j', (mistake, message) => {
    const call = () => orderOf(nodeWith(...ordered), { ...options, ...mistake });
    expect(call).toThrow(TypeError);
    expect(call).toThrow(`orderOf: ${message}`);
  });
});

describe('what a node shows of an order', () => {
  const attempt = { target: 'v2', bootID: 'boot-1', started: today('12:02:00') };
  const recorded = has.attempt('v2');
  const earlier = has.annotation(marks.attempt, {
    ...attempt,
    started: today('11:00:00'),
    ended: today('11:05:00'),
  });
  const claimedAnew = [...ordered, has.claimFor('v3', '12:30:00')];
  const orderedAnew = [...claimedAnew, has.annotation(marks.readyFor, 'v3@2026-11-30T12:30:00Z')];
  const retried = [has.cordon, has.conditions('UpdateFailed', 'ReadyForUpdate')];
  const viewOf = (claim: string, parts: readonly Part[]) =>
    orderView(nodeWith(...parts), { claim, vocabulary: 'shipped', attempt });

  it.each<[string, string, readonly Part[], readonly string[], string]>([
    ['a new order', claimOfOrder, ordered, ['recordable'], 'result'],
    [
      'the attempt of an earlier order',
      claimOfOrder,
      [...ordered, earlier],
      ['recordable'],
      'result',
    ],
    ['an old result', claimOfOrder, [...ordered, has.failure], ['recordable'], 'result'],
    [
      'its open attempt',
      claimOfOrder,
      [...ordered, recorded],
      ['recorded', 'recordable'],
      'result',
    ],
    [
      'its ended attempt',
      claimOfOrder,
      [...claimed, has.attempt('v2', '12:05:00')],
      ['recorded'],
      'nothing',
    ],
    [
      'a missed deadline',
      claimOfOrder,
      [...claimed, recorded, has.failure],
      ['recorded'],
      'result',
    ],
    ['a lost cordon', claimOfOrder, [...ordered, { spec: null }], ['withdrawn'], 'result'],
    [
      'a claim that was dropped before it began',
      claimOfOrder,
      [has.cordon],
      ['withdrawn'],
      'nothing',
    ],
    [
      'a new claim beside the old ready mark',
      claimOfOrder,
      [...claimedAnew, recorded],
      ['recorded', 'withdrawn'],
      'end',
    ],
    ['the next order', claimOfOrder, orderedAnew, ['withdrawn'], 'nothing'],
    [
      'a ready mark that others renewed after our claim had gone',
      claimOfOrder,
      [
        has.cordon,
        has.readyForClaim,
        has.annotation(marks.readySince, today('12:01:00')),
        has.condition('ReadyForUpdate', '12:30:00'),
      ],
      ['recordable'],
      'result',
    ],
    ["Gardener's ready mark", 'unclaimed', orderedByGardener, ['recordable'], 'result'],
    ["Gardener's timeout as a label", 'unclaimed', [has.cordon, has.failure], [], 'result'],
    [
      "Gardener's timeout as a condition",
      'unclaimed',
      [has.cordon, has.condition('UpdateFailed')],
      [],
      'result',
    ],
    [
      "Gardener's next drain",
      'unclaimed',
      [has.cordon, has.condition('SelectedForUpdate')],
      ['withdrawn'],
      'nothing',
    ],
    ["a user's retry", 'unclaimed retry 1', retried, ['recordable'], 'result'],
    ['the timeout of a retry', 'unclaimed retry 12', [has.cordon, has.failure], [], 'result'],
  ])('%s', (_, claim, parts, traits, due) => {
    const view = viewOf(claim, parts);
    const flags = {
      recorded: view.isRecorded,
      withdrawn: view.isWithdrawn,
      recordable: view.recordPatch() !== undefined,
    };
    expect(Object.entries(flags).flatMap(([trait, holds]) => (holds ? [trait] : []))).toEqual(
      traits,
    );
    expect(view.due).toBe(due);
    expect(view.endPatch(today('12:40:00')) === undefined).toBe(due === 'nothing');
  });

  it.each<[string, readonly Part[], string, string | undefined, object, string]>([
    [
      'a success',
      ordered,
      '12:40:00',
      undefined,
      { results: ['successful'], failureMessage: undefined },
      '12:40:00.000',
    ],
    [
      'a failure',
      ordered,
      '12:40:00',
      'no space left',
      { results: ['failed'], failureMessage: 'no space left' },
      '12:40:00.000',
    ],
    [
      'a failure without a message',
      ordered,
      '12:40:00',
      '',
      { results: ['failed'] },
      '12:40:00.000',
    ],
    [
      'an end after the start, although the clock went back',
      ordered,
      '11:00:00',
      undefined,
      { results: ['successful'] },
      '12:02:00.001',
    ],
    [
      'only the end under a new claim',
      claimedAnew,
      '12:40:00',
      'no space left',
      { results: [] },
      '12:40:00.000',
    ],
  ])('its last patch reports %s', (_, parts, clock, failure, expected, end) => {
    const patch = viewOf(claimOfOrder, [...parts, recorded]).endPatch(today(clock), failure);
    const nodeMarks = decodeNode(patched(nodeWith(...parts), patch)).marks;
    expect(nodeMarks).toMatchObject({ ...expected, attempt: { ...attempt, ended: today(end) } });
  });

  it('needs a whole order', () => {
    expect(() => orderView(nodeWith(), {} as never)).toThrow(
      'the options "vocabulary", "attempt" are required',
    );
  });
});

describe("an agent's patch", () => {
  const attempt = { bootID: 'b', started: 's' };
  const written = { [marks.attempt]: '{"bootID":"b","started":"s"}' };

  it('has a precondition only if the node has a version', () => {
    expect(attemptPatch(nodeWith(has.version), attempt)).toStrictEqual({
      metadata: { resourceVersion: '7', annotations: written },
    });
    expect(attemptPatch({}, attempt)).toStrictEqual({ metadata: { annotations: written } });
  });

  it.each([
    [
      'shipped',
      'successful',
      { [marks.updateResult]: 'successful' },
      { [marks.updateFailedReason]: null },
    ],
    [
      'shipped',
      'failed',
      { [marks.updateResult]: 'failed' },
      { [marks.updateFailedReason]: 'x'.repeat(4096) },
    ],
    [
      'gep',
      'successful',
      { [marks.updateSuccessful]: 'true', [marks.updateFailed]: null },
      { [marks.updateFailureMessage]: null },
    ],
    [
      'gep',
      'failed',
      { [marks.updateSuccessful]: null, [marks.updateFailed]: 'true' },
      { [marks.updateFailureMessage]: 'x'.repeat(4096) },
    ],
  ] as const)(
    'in the vocabulary %s replaces any result with %s, and cuts a long message',
    (vocabulary, result, labels, message) => {
      expect(
        resultPatch(nodeWith(has.version), vocabulary, {
          result,
          attempt,
          message: 'x'.repeat(4097),
        }),
      ).toEqual({
        metadata: { resourceVersion: '7', labels, annotations: { ...written, ...message } },
      });
    },
  );

  it('writes no secret', () => {
    const message = 'Error: Command failed: flash hunter2';
    expect(resultPatch({}, 'shipped', { result: 'failed', attempt, message })).toMatchObject({
      metadata: { annotations: { [marks.updateFailedReason]: 'Error: flash failed' } },
    });
  });

  it('needs a result', () => {
    expect(() => resultPatch({}, 'gep', { attempt } as never)).toThrow(
      'resultPatch: the option "result" is required',
    );
  });
});
