import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import type { PreviousCall } from '../../src/replicas/update-notes.js';
import {
  decideAfterFailedStep,
  decideAttempt,
  decideStartStep,
  forgetConflictingOrder,
  isDueForUpdate,
  noteUnusedAttempt,
} from '../../src/replicas/update-start.js';
import { attempt, laterAttempt, now, order, readyNode } from './builders.js';

const ready = readyNode();
const updating = readyNode({ attempt });
const takenOver = readyNode({ attempt: laterAttempt });
const carried = { target: 'v2', host: 'host', until: now + 1 };
const sent = { sentOrder: order };
const announced = { ...sent, isAnnounced: true };

describe('isDueForUpdate', () => {
  const unclaimed = {
    ...ready,
    metadata: { name: 'a', labels: { [marks.readyForUpdate]: 'true' } },
  };

  it.each([
    { what: 'is ready', node: ready, isDue: true },
    { what: 'is updating, perhaps by a dead process', node: updating, isDue: true },
    { what: 'was uncordoned', node: readyNode({ isCordoned: false }), isDue: false },
    { what: 'is ready without a claim', node: unclaimed, isDue: false },
  ])('is $isDue for a node that $what', ({ node, isDue }) => {
    expect(isDueForUpdate(node)).toBe(isDue);
  });
});

describe('a start', () => {
  it.each([
    { rule: 'first proves that it can write notes', start: {}, node: ready, step: 'prove' },
    {
      rule: 'leaves a node that is not due',
      start: announced,
      node: readyNode({ attempt, isCordoned: false }),
      step: 'leave',
    },
    {
      rule: 'does not begin on a standby',
      start: {},
      node: ready,
      isStandingBy: true,
      step: 'leave',
    },
    {
      rule: 'announces its call once the Node shows its attempt',
      start: sent,
      node: updating,
      step: 'announce',
    },
    {
      rule: 'goes on with that attempt even on a standby',
      start: sent,
      node: updating,
      isStandingBy: true,
      step: 'announce',
    },
    {
      rule: 'begins again if another attempt was stored',
      start: sent,
      node: takenOver,
      step: 'prove',
    },
    {
      rule: 'leaves a node that was taken over during the announcement',
      start: announced,
      node: takenOver,
      step: 'leave',
    },
    { rule: 'checks the pods last', start: announced, node: updating, step: 'check-pods' },
    {
      rule: 'never installs a replaced target',
      start: announced,
      node: updating,
      wantedTarget: 'v3',
      step: 'drain-again',
    },
    {
      rule: 'uses a known outcome in place of a call',
      start: { ...announced, sentOrder: { ...order, knownOutcome: carried } },
      node: updating,
      wantedTarget: 'v3',
      step: 'use-outcome',
    },
  ])('$rule', ({ start, node, isStandingBy = false, wantedTarget = 'v2', step }) => {
    expect(decideStartStep(start, { node, isStandingBy, wantedTarget }).step.kind).toBe(step);
  });

  it.each([
    { rule: 'remembers that the Node showed its attempt', node: updating, wasRecorded: true },
    { rule: 'does not take another attempt for its own', node: takenOver, wasRecorded: undefined },
  ])('$rule', ({ node, wasRecorded }) => {
    const { start } = decideStartStep(sent, { node, isStandingBy: false, wantedTarget: 'v2' });
    expect(start.wasRecorded).toBe(wasRecorded);
  });
});

describe('a step that keeps failing', () => {
  it.each([
    {
      rule: 'is retried until the timeout',
      start: {},
      node: ready,
      phase: 'Ready',
      seconds: 59,
      step: 'retry',
    },
    {
      rule: 'then fails a ready node',
      start: {},
      node: ready,
      phase: 'Ready',
      seconds: 60,
      step: 'fail',
    },
    {
      rule: 'then fails a node with its own attempt',
      start: sent,
      node: updating,
      phase: 'Updating',
      seconds: 60,
      step: 'fail',
    },
    {
      rule: 'never fails a node that another process updates',
      start: sent,
      node: takenOver,
      phase: 'Updating',
      seconds: 600,
      step: 'retry',
    },
    {
      rule: 'counts again from a change of phase',
      start: {},
      node: ready,
      phase: 'Updating',
      seconds: 600,
      step: 'retry',
    },
  ])('$rule', ({ start, node, phase, seconds, step }) => {
    const failures = { sign: phase, readAt: 0, milliseconds: seconds * 1000 };
    const decision = decideAfterFailedStep(
      { ...start, failures },
      { node, timeoutMilliseconds: 60_000 },
      0,
    );
    expect(decision.step).toBe(step);
  });
});

describe('a sent order', () => {
  it.each([
    { rule: 'is kept while its patch may still be stored', resourceVersion: '1', sentOrder: order },
    { rule: 'is forgotten once the Node has changed', resourceVersion: '2', sentOrder: undefined },
  ])('$rule', ({ resourceVersion, sentOrder }) => {
    expect(forgetConflictingOrder(sent, readyNode({ resourceVersion }))).toEqual({ sentOrder });
  });
});

describe('decideAttempt', () => {
  const ended: PreviousCall = {
    isFree: true,
    silenceLimit: undefined,
    carried: undefined,
    isSameAttempt: false,
    deaths: 0,
  };
  const stopped = attempt.started;

  it.each([
    {
      rule: 'waits for another call',
      node: ready,
      call: { isFree: false },
      step: { kind: 'wait' },
    },
    {
      rule: 'records a new attempt on a ready node',
      node: ready,
      call: {},
      step: { kind: 'record', order: { attempt: { started: '2026-12-01T12:10:00.000123456Z' } } },
    },
    {
      rule: 'sends the same attempt again after a lost answer',
      start: sent,
      node: ready,
      call: {},
      step: { kind: 'record', order: { attempt } },
    },
    {
      rule: 'drains again before it repeats a call',
      node: updating,
      call: {},
      step: { kind: 'drain-again', note: undefined },
    },
    {
      rule: 'keeps the count of deaths through that drain',
      node: updating,
      call: { deaths: 2 },
      step: { kind: 'drain-again', note: { stopped, deaths: 2 } },
    },
    {
      rule: 'fails the node at the third death',
      node: updating,
      call: { deaths: 3 },
      step: {
        kind: 'fail',
        message: 'its process died 3 times during the update',
        note: { stopped },
      },
    },
    {
      rule: 'takes the outcome that is carried for this machine',
      node: ready,
      call: { carried },
      step: { kind: 'record', order: { knownOutcome: carried } },
    },
    {
      rule: 'takes an expired outcome of the attempt that the Node shows',
      node: updating,
      call: { carried: { ...carried, until: 0 }, isSameAttempt: true },
      step: { kind: 'record', order: { knownOutcome: { until: 0 } } },
    },
    {
      rule: 'ignores the outcome for another target',
      node: ready,
      call: { carried: { ...carried, target: 'v1' } },
      step: { kind: 'record', order: { knownOutcome: undefined } },
    },
  ])('$rule', ({ start = {}, node, call, step }) => {
    const observation = {
      node,
      target: 'v2',
      previousCall: { ...ended, ...call },
      digits: '123456',
    };
    expect(decideAttempt(start, observation, now).step).toMatchObject(step);
  });

  it('warns once of a silent process', () => {
    const previousCall = { ...ended, isFree: false, silenceLimit: 20_000 };
    const observation = { node: updating, target: 'v2', previousCall, digits: '123456' };
    const first = decideAttempt({}, observation, now);
    expect(first.warning).toBe(
      'node/a: the process that updates it is silent; the update is repeated after 20s of silence',
    );
    expect(decideAttempt(first.start, observation, now).warning).toBeUndefined();
  });
});

describe('a start that ends without a call', () => {
  const stopped = attempt.started;

  it.each([
    { rule: 'leaves no note if it sent no attempt', start: {}, isStopping: true, note: undefined },
    {
      rule: 'leaves no note if the Node never showed its attempt',
      start: sent,
      isStopping: false,
      note: undefined,
    },
    {
      rule: 'ends an attempt that the Node showed',
      start: { ...sent, wasRecorded: true },
      isStopping: false,
      note: { stopped },
    },
    {
      rule: 'ends an attempt that may be stored, if it is stopping',
      start: sent,
      isStopping: true,
      note: { stopped },
    },
    {
      rule: 'passes a known outcome on',
      start: { sentOrder: { ...order, knownOutcome: carried } },
      isStopping: true,
      note: { stopped, carried },
    },
  ])('$rule', ({ start, isStopping, note }) => {
    expect(noteUnusedAttempt(start, { isStopping })).toEqual(note);
  });
});
