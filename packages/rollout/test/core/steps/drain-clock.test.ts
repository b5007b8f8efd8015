import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { type DrainClock, observeClock } from '../../../src/core/steps/drain-clock.js';
import {
  at,
  closingWindow,
  denial,
  type DrainFacts,
  draining,
  pod,
  response,
  since,
  toMinutes,
} from './drain-builders.js';

type Row<Expected> = DrainFacts & { readonly rule: string; readonly expected: Expected };

function clockOf(facts: DrainFacts): DrainClock {
  const { rollout, member } = draining(facts);
  return observeClock(rollout, member, since, rollout.podsOn(member.name));
}

const limit = { drainTimeout: '10m' } as const;
const machineLimit = { settings: limit } as const;
const force = { drainTimeout: '10m', onDrainTimeout: 'force' } as const;
const gap = (from: number, to: number) => ({ from: at(from), to: at(to) });

describe('the minute of the last progress', () => {
  it.each<Row<number>>([
    { rule: 'is the start if nothing is noted', now: 7, expected: 0 },
    {
      rule: 'is the end of the wait for load balancers',
      now: 7,
      annotations: { [marks.drainNotBefore]: at(2) },
      expected: 2,
    },
    {
      rule: 'is the noted one while as many steps are left',
      now: 7,
      note: { steps: 2, at: at(3) },
      expected: 3,
    },
    {
      rule: 'is now if a pod has been evicted',
      now: 7,
      pods: [pod('web', { graceEndsAt: 8 })],
      note: { steps: 2, at: at(3) },
      expected: 7,
    },
    { rule: 'is now if a pod is gone', now: 7, note: { steps: 3, at: at(3) }, expected: 7 },
    { rule: 'is never in the future', now: 7, note: { steps: 2, at: at(9) }, expected: 7 },
    { rule: 'is never before the start', now: 7, note: { steps: 2, at: at(-9) }, expected: 0 },
    {
      rule: 'still moves at the deadline for force',
      now: 13,
      policy: force,
      note: { steps: 3, at: at(3), askedAt: at(13) },
      expected: 13,
    },
    {
      rule: 'does not move once force is due',
      now: 13.1,
      policy: force,
      note: { steps: 3, at: at(3), askedAt: at(13) },
      expected: 3,
    },
  ])('$rule', (row) => {
    expect(toMinutes(clockOf(row).progressAt)).toBe(row.expected);
  });
});

const broker = pod('broker', { owner: 'StatefulSet', budget: 'impossible' });
const restartedPeer = pod('peer', { owner: 'StatefulSet', createdAt: -60 });
const newJob = pod('job', { owner: 'Job', createdAt: -10 });
const givenBack = (times: number) => ({
  [marks.drainRefused]: `${at(-30)} asked ${times} times: no`,
});

describe('the minute at which a drain without progress times out', () => {
  it.each<Row<number>>([
    { rule: 'is two hours after the start by default', expected: 120 },
    {
      rule: 'is one timeout after the last progress',
      now: 7,
      policy: limit,
      note: { steps: 2, at: at(3) },
      expected: 13,
    },
    {
      rule: "follows the node's own timeout",
      policy: limit,
      member: { settings: { drainTimeout: '5m' } },
      expected: 5,
    },
    { rule: 'leaves time for one eviction', policy: { drainTimeout: '0s' }, expected: 1 / 3 },
    {
      rule: 'is at most one timeout after the window has closed',
      now: 9,
      policy: { ...limit, window: closingWindow },
      note: { steps: 2, at: at(8) },
      expected: 15,
    },
    {
      rule: 'doubles for a job that is new since a canceled drain',
      pods: [pod('web'), newJob],
      annotations: givenBack(1),
      expected: 240,
    },
    {
      rule: 'doubles at most three times',
      pods: [newJob],
      annotations: givenBack(4),
      expected: 960,
    },
    { rule: 'does not double without a canceled drain', pods: [newJob], expected: 120 },
    {
      rule: 'does not double for an older job',
      pods: [pod('job', { owner: 'Job', createdAt: -31 })],
      annotations: givenBack(1),
      expected: 120,
    },
    {
      rule: 'allows five seconds of clock skew for a new job',
      pods: [pod('job', { owner: 'Job', createdAt: -30 - 5 / 60 })],
      annotations: givenBack(1),
      expected: 240,
    },
    {
      rule: 'does not double for a new pod of a Deployment',
      pods: [pod('web', { createdAt: -10 })],
      annotations: givenBack(1),
      expected: 120,
    },
    {
      rule: 'doubles for a new pod of an operator',
      pods: [pod('broker', { owner: 'StatefulSet', budget: 'impossible', createdAt: -10 })],
      annotations: givenBack(2),
      expected: 480,
    },
    {
      rule: 'is eight hours after an operator has restarted a peer',
      pods: [broker],
      otherPods: [restartedPeer],
      expected: 420,
    },
    {
      rule: 'takes a pod of the same budget for a peer',
      pods: [broker],
      otherPods: [pod('peer', { budget: 'impossible', createdAt: -60 })],
      expected: 420,
    },
    {
      rule: 'ignores the restart of an unrelated pod',
      pods: [broker],
      otherPods: [pod('other', { createdAt: -60 })],
      expected: 120,
    },
    {
      rule: 'ignores an unrelated pod if a webhook refuses a pod without a budget',
      pods: [pod('db', { owner: 'StatefulSet' })],
      responses: { db: response(0, { detail: denial }) },
      otherPods: [pod('other', { createdAt: -60 })],
      expected: 120,
    },
    {
      rule: 'ignores a peer that has no node',
      pods: [broker],
      otherPods: [pod('peer', { owner: 'StatefulSet', createdAt: -60, isScheduled: false })],
      expected: 120,
    },
    {
      rule: 'ignores a peer that was deployed together with the pod',
      pods: [pod('broker', { owner: 'StatefulSet', budget: 'impossible', createdAt: -90 })],
      otherPods: [restartedPeer],
      expected: 120,
    },
    {
      rule: 'is not postponed by restarts after the last progress',
      now: 100,
      pods: [broker],
      otherPods: [pod('peer', { owner: 'StatefulSet', createdAt: 90 })],
      expected: 480,
    },
    {
      rule: 'is not extended if the policy sets the timeout',
      policy: { drainTimeout: '2h', onDrainTimeout: 'give-back' },
      pods: [broker],
      otherPods: [restartedPeer],
      expected: 120,
    },
    {
      rule: 'is not extended if the node sets the timeout',
      member: { settings: { drainTimeout: '2h' } },
      pods: [broker],
      otherPods: [restartedPeer],
      expected: 120,
    },
    {
      rule: 'is not extended unless the node would be given back',
      policy: { onDrainTimeout: 'wait' },
      pods: [broker],
      otherPods: [restartedPeer],
      expected: 120,
    },
  ])('$rule', (row) => {
    expect(toMinutes(clockOf(row).progressDeadline)).toBeCloseTo(row.expected);
  });
});

describe('whether the drain waits for an operator to restart a pod', () => {
  it.each<Row<boolean>>([
    {
      rule: 'it does if a webhook has denied the eviction',
      pods: [pod('db', { owner: 'StatefulSet' })],
      responses: { db: response(0, { outcome: 'error', detail: denial }) },
      expected: true,
    },
    {
      rule: 'it does if the note has such a denial',
      pods: [pod('db', { owner: 'StatefulSet' })],
      note: { refusal: { pod: 'shop/db', outcome: 'error', detail: denial } },
      expected: true,
    },
    {
      rule: 'it does not if the noted denial is about another pod',
      pods: [pod('db', { owner: 'StatefulSet' })],
      note: { refusal: { pod: 'shop/web', outcome: 'error', detail: denial } },
      expected: false,
    },
    {
      rule: 'it does not after a server error',
      pods: [pod('db', { owner: 'StatefulSet' })],
      responses: { db: response(0, { outcome: 'error' }) },
      expected: false,
    },
    {
      rule: 'it does not if the budget is only used up',
      pods: [pod('db', { owner: 'StatefulSet', budget: 'used-up' })],
      responses: { db: response(0) },
      expected: false,
    },
    {
      rule: 'it does if the budget has opened since its refusal',
      pods: [pod('db', { owner: 'StatefulSet', budget: 'open' })],
      responses: { db: response(0) },
      expected: true,
    },
    {
      rule: 'it does not if an open budget has refused nothing',
      pods: [pod('db', { owner: 'StatefulSet', budget: 'open' })],
      expected: false,
    },
    {
      rule: 'it does for an open budget if responses are not kept',
      pods: [pod('db', { owner: 'StatefulSet', budget: 'open' })],
      responses: 'not kept',
      expected: true,
    },
    {
      rule: 'it does not for a pod without a budget if responses are not kept',
      pods: [pod('db', { owner: 'StatefulSet' })],
      responses: 'not kept',
      expected: false,
    },
    {
      rule: 'it does not for a terminating pod',
      pods: [pod('db', { owner: 'StatefulSet', graceEndsAt: 1 })],
      responses: { db: response(0, { detail: denial }) },
      expected: false,
    },
    {
      rule: "it does not for a Deployment's pod",
      pods: [pod('web', { budget: 'impossible' })],
      expected: false,
    },
    {
      rule: "it does not for a Job's pod",
      pods: [pod('job', { owner: 'Job', budget: 'impossible' })],
      expected: false,
    },
  ])('$rule', (row) => {
    const peer = pod('peer', { owner: 'StatefulSet', budget: 'impossible', createdAt: -60 });
    const { progressDeadline } = clockOf({ ...row, otherPods: [peer] });
    expect(toMinutes(progressDeadline) > 120).toBe(row.expected);
  });
});

describe('the minutes that do not count toward a deletion', () => {
  it.each<Row<number>>([
    {
      rule: 'are none if the timeout deletes no pods',
      now: 9,
      policy: limit,
      member: {},
      expected: 0,
    },
    { rule: 'are the whole drain if no attempt is known', now: 9, expected: 9 },
    { rule: 'are measured under force', now: 9, policy: force, member: {}, expected: 9 },
    {
      rule: 'are measured under an override',
      now: 9,
      policy: { drainDespiteImpossibleBudgets: true },
      member: {},
      expected: 9,
    },
    {
      rule: 'are none while the note is at most two minutes old',
      now: 9,
      note: { askedAt: at(7) },
      expected: 0,
    },
    {
      rule: 'begin one attempt after an older note',
      now: 9,
      note: { askedAt: at(6) },
      expected: 3 - 1 / 3,
    },
    {
      rule: 'begin after one minute with a short timeout',
      now: 9,
      member: { settings: { drainTimeout: '1m' } },
      note: { askedAt: at(7.5) },
      expected: 1.5 - 1 / 3,
    },
    { rule: 'are none on an empty node', now: 9, pods: [], expected: 0 },
    {
      rule: 'leave out the retries that this process has counted',
      now: 9,
      responses: { web: response(9, { attempts: 7 }) },
      expected: 7,
    },
    {
      rule: 'do not leave out retries that have stopped',
      now: 9,
      responses: { web: response(7, { attempts: 7 }) },
      expected: 9,
    },
    {
      rule: 'run despite a fresh note while evictions fail',
      now: 9,
      note: { askedAt: at(8) },
      responses: { web: response(9, { outcome: 'error' }) },
      expected: 1 - 1 / 3,
    },
    {
      rule: 'run if only one of two pods gets errors',
      now: 9,
      pods: [pod('web'), pod('db')],
      note: { askedAt: at(8) },
      responses: { web: response(9, { outcome: 'error' }), db: response(9) },
      expected: 1 - 1 / 3,
    },
    {
      rule: 'include the stored gaps, from the start of the drain',
      now: 9,
      note: { askedAt: at(9), gaps: [gap(-5, -3), gap(-1, 1), gap(4, 6)] },
      expected: 3,
    },
  ])('$rule', (row) => {
    const { evictionAttempts, startedAt } = clockOf({ member: machineLimit, ...row });
    expect(toMinutes(evictionAttempts.skipGaps(startedAt))).toBeCloseTo(row.expected);
  });
});

describe('whether force is due after its timeout', () => {
  it.each<Row<boolean>>([
    { rule: 'it is if a budget has refused', responses: { web: response(11) }, expected: true },
    {
      rule: 'it is if several budgets cover the pod',
      responses: { web: response(11, { outcome: 'several-budgets' }) },
      expected: true,
    },
    {
      rule: 'it is if a webhook has denied the eviction',
      responses: { web: response(11, { outcome: 'error', detail: denial }) },
      expected: true,
    },
    {
      rule: 'it is if a webhook is down',
      responses: { web: response(11, { outcome: 'error', detail: 'failed calling webhook' }) },
      expected: true,
    },
    {
      rule: 'it is not after a server error',
      responses: { web: response(11, { outcome: 'error' }) },
      expected: false,
    },
    {
      rule: 'it is not without the permission to evict',
      responses: { web: response(11, { outcome: 'forbidden' }) },
      expected: false,
    },
    {
      rule: 'it is not after an error whose retry was due at the start of the drain',
      responses: { web: response(0, { outcome: 'error' }) },
      expected: false,
    },
    {
      rule: 'it is if the error belongs to an earlier drain',
      responses: { web: response(-1, { outcome: 'error' }) },
      expected: true,
    },
    {
      rule: 'it is if the pod is terminating despite the error',
      pods: [pod('web', { graceEndsAt: 12 })],
      responses: { web: response(11, { outcome: 'error' }) },
      expected: true,
    },
    {
      rule: 'it is not if a gap has taken part of the timeout',
      note: { askedAt: at(11), gaps: [gap(2, 4)] },
      expected: false,
    },
    {
      rule: 'it is not after recent progress',
      note: { askedAt: at(11), steps: 2, at: at(6) },
      expected: false,
    },
    {
      rule: 'it is if that progress came after the window had closed',
      now: 15.5,
      policy: { ...force, window: closingWindow },
      note: { askedAt: at(15), steps: 2, at: at(6) },
      expected: true,
    },
    { rule: 'it is not under another policy', policy: limit, expected: false },
  ])('$rule', (row) => {
    const clock = clockOf({ now: 11, policy: force, note: { askedAt: at(11) }, ...row });
    expect(clock.isForceDue).toBe(row.expected);
  });
});

const laterGaps = [10, 12, 14, 16, 18, 20].map((from) => gap(from, from + 1));

describe('what is noted about eviction attempts', () => {
  it.each<Row<object | undefined>>([
    {
      rule: 'nothing while the note is less than a minute old',
      now: 9,
      note: { askedAt: at(8.1) },
      expected: undefined,
    },
    {
      rule: 'the time once the note is a minute old',
      now: 9,
      note: { askedAt: at(8) },
      expected: { askedAt: at(9) },
    },
    { rule: 'the gap that ends now', now: 9, expected: { askedAt: at(9), gaps: [gap(0, 9)] } },
    { rule: 'nothing on an empty node', now: 9, pods: [], expected: undefined },
    {
      rule: 'nothing while evictions fail',
      now: 9,
      responses: { web: response(9, { outcome: 'error' }) },
      expected: undefined,
    },
    {
      rule: 'up to eight gaps',
      now: 30,
      note: { askedAt: at(25), gaps: [gap(5, 7), ...laterGaps] },
      expected: { askedAt: at(30), gaps: [gap(5, 7), ...laterGaps, gap(25 + 1 / 3, 30)] },
    },
    {
      rule: 'the two oldest of nine gaps as one, with their total length',
      now: 30,
      note: { askedAt: at(25), gaps: [gap(1, 2), gap(5, 7), ...laterGaps] },
      expected: { askedAt: at(30), gaps: [gap(4, 7), ...laterGaps, gap(25 + 1 / 3, 30)] },
    },
  ])('$rule', (row) => {
    expect(clockOf({ member: machineLimit, ...row }).evictionAttempts.noteChanges).toEqual(
      row.expected,
    );
  });
});
