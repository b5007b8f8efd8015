import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import type { RolloutNode } from '../../../src/core/node.js';
import {
  canariesUnproven,
  nextCanaryAlone,
  tooManyFailedTrials,
} from '../../../src/core/proof/blockers.js';
import {
  assignProofRoles,
  countMissingCanaries,
  followProof,
} from '../../../src/core/proof/canaries.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import { controlPlane } from '../../support/builders.js';
import { crashingPod, member, minutesAgo, now, readyPod, startingPod } from '../start-builders.js';
import {
  canary,
  canaryProblem,
  proofFacts,
  type Situation,
  soaked,
  stop,
} from './proof-builders.js';

/** A row checks only the fields that it names. */
type Row = Situation & { rule: string; expected: Partial<RolloutProgress> };

function expectFields(progress: RolloutProgress, expected: Partial<RolloutProgress>): void {
  const keys = Object.keys(expected) as (keyof RolloutProgress)[];
  expect(Object.fromEntries(keys.map((key) => [key, progress[key]]))).toEqual(expected);
}

function follow({ rule: _, expected, ...situation }: Row): void {
  const facts = proofFacts(situation);
  expectFields(followProof(facts.context, facts.context, facts.progress, facts), expected);
}

const waiting = member('z', 'waiting');
const updating = member('b', 'updating');
const byUser = { facts: { selection: 'by-user' } } as const;
const onRequest = { facts: { isOnRequest: true } };
const fault = { node: 'a', seenAt: minutesAgo(30) };
const answeredFault = { ...fault, isAnswered: true };
const soaking = { soakingSince: minutesAgo(5) };
const controlPlaneCanary = member('a', 'done', { labels: controlPlane });
const withCheck = { canary: 1, soak: '10m', checks: [{ name: 'ping', when: 'after' }] } as const;
const checkResult = (isOk: boolean) => ({
  [`check/ping/after/a/${minutesAgo(60)}`]: { isOk, at: now, detail: 'no route' },
});

function readySince(lastTransitionTime: string): RolloutNode {
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime } as const];
  return { ...canary, node: { ...canary.node, status: { conditions } } };
}

describe('the canaries', () => {
  const running = { canaries: [], running: [{ name: 'b' }] };

  it.each<Row>([
    {
      rule: 'include a node that someone else has started',
      nodes: [updating],
      progress: running,
      expected: { canaries: ['b'] },
    },
    {
      rule: 'leave out a node that a user has selected',
      nodes: [member('b', 'updating', byUser)],
      progress: running,
      expected: { canaries: [] },
    },
    {
      rule: 'leave out a requested update',
      nodes: [member('b', 'updating', onRequest)],
      progress: running,
      expected: { canaries: [] },
    },
    {
      rule: 'leave out the node of a workload trial',
      nodes: [updating],
      progress: { ...running, trial: { node: 'b', givesBack: true } },
      expected: { canaries: [] },
    },
    {
      rule: 'include a node whose update has failed',
      nodes: [member('b', 'failed')],
      progress: running,
      expected: { canaries: ['b'] },
    },
    {
      rule: 'leave out a failed node after a fault',
      nodes: [member('b', 'failed')],
      progress: { ...running, harms: [fault] },
      expected: { canaries: [] },
    },
    {
      rule: 'lose a node that was given back',
      nodes: [member('a', 'waiting')],
      expected: { canaries: [] },
    },
    {
      rule: 'lose a node that is set aside',
      setAside: new Map([['a', { as: 'repair' }]]),
      expected: { canaries: [] },
    },
    {
      rule: 'are replaced by the next canary after its trial',
      nodes: [canary, updating],
      progress: { ...soaked, harms: [fault], successor: 'b' },
      expected: { canaries: ['b'], harms: [answeredFault], soakedAt: undefined },
    },
    {
      rule: 'stay while the next canary tries them',
      nodes: [canary, updating],
      progress: { ...soaked, harms: [fault], successor: 'b', trial: { node: 'b' } },
      expected: { canaries: ['a'], successor: 'b' },
    },
    {
      rule: 'stay if the next canary is given back',
      progress: { ...soaked, harms: [fault], successor: 'z' },
      expected: { canaries: ['a'], harms: [fault], successor: undefined },
    },
    {
      rule: 'are not needed after a fault if the policy has none',
      policy: {},
      progress: { canaries: [], harms: [fault], successor: 'a' },
      expected: { canaries: [], harms: [answeredFault] },
    },
  ])('$rule', follow);
});

describe('a soak that has passed', () => {
  const canaryLeft = { nodes: [waiting], kind: poolKinds.nodes };
  const track = { name: 'a', uid: 'a', startedAt: minutesAgo(60) };
  const lost = { soakedAt: undefined };

  it.each<Row>([
    { rule: 'outlasts a healthy canary', ...canaryLeft, progress: soaked, expected: soaked },
    {
      rule: 'ends with its canary if new targets are not reported',
      ...canaryLeft,
      kind: poolKinds.conductor,
      progress: soaked,
      expected: lost,
    },
    {
      rule: 'ends with an unhealthy canary',
      ...canaryLeft,
      progress: { ...soaked, ill: { a: '' } },
      expected: lost,
    },
    {
      rule: 'ends with a canary that was last seen degraded',
      ...canaryLeft,
      progress: { ...soaked, tracked: [{ ...track, state: 'worse' }] },
      expected: lost,
    },
    {
      rule: 'outlasts a canary that was last seen back in service',
      ...canaryLeft,
      progress: { ...soaked, tracked: [{ ...track, state: 'back' }] },
      expected: soaked,
    },
    {
      rule: 'ends with a canary that has failed a trial',
      ...canaryLeft,
      progress: { ...soaked, failedTrials: 1 },
      expected: lost,
    },
    {
      rule: 'ends with a canary on which a workload has failed',
      ...canaryLeft,
      progress: { ...soaked, failedWorkloads: [stop] },
      expected: lost,
    },
    {
      rule: 'ends with an untried canary after a fault',
      ...canaryLeft,
      progress: { ...soaked, harms: [answeredFault] },
      expected: lost,
    },
  ])('$rule', follow);
});

describe('the soak', () => {
  const due = { soakingSince: minutesAgo(10) };

  it.each<Row>([
    { rule: 'begins when the canary is back', expected: { soakingSince: now } },
    {
      rule: 'does not begin while the canary is updating',
      nodes: [member('a', 'updating')],
      expected: { soakingSince: undefined, restartedBy: undefined },
    },
    {
      rule: 'does not begin while a canary is missing',
      policy: { canary: 2 },
      expected: { soakingSince: undefined },
    },
    {
      rule: 'begins if no node is left to be the missing canary',
      policy: { canary: 2 },
      nodes: [canary],
      expected: { soakingSince: now },
    },
    {
      rule: 'runs until its time is up',
      progress: soaking,
      expected: { ...soaking, soakedAt: undefined },
    },
    { rule: 'passes when its time is up', progress: due, expected: { soakedAt: now } },
    {
      rule: 'waits for a pod that was created before its end',
      progress: due,
      observed: canaryProblem('starting', startingPod('a')),
      expected: { soakedAt: undefined },
    },
    {
      rule: 'does not wait for a later pod',
      progress: { soakingSince: minutesAgo(11) },
      observed: canaryProblem('starting', startingPod('a')),
      expected: { soakedAt: now },
    },
    {
      rule: 'stops when the canary is cordoned',
      nodes: [member('a', 'done', { cordoned: true })],
      progress: soaking,
      expected: {
        soakingSince: undefined,
        restartedBy: 'canary a is unhealthy: the node is cordoned',
      },
    },
    {
      rule: 'starts again from an outage that no plan has seen',
      nodes: [readySince('2026-12-01T13:58:00Z')],
      progress: soaking,
      expected: {
        soakingSince: '2026-12-01T13:58:00Z',
        restartedBy: 'on a, the node was not ready',
      },
    },
    {
      rule: 'ignores an outage before its start',
      nodes: [readySince(minutesAgo(30))],
      progress: soaking,
      expected: soaking,
    },
    {
      rule: 'starts again now if a new outage has an earlier time',
      nodes: [readySince(minutesAgo(30))],
      progress: { ...soaking, traces: [[1, 0]] },
      expected: { soakingSince: now },
    },
    {
      rule: 'notes a pass of its checks',
      policy: withCheck,
      answers: checkResult(true),
      progress: soaking,
      expected: { ...soaking, checkedAt: now },
    },
    {
      rule: 'waits for the result of a check',
      policy: withCheck,
      progress: { ...due, checkedAt: minutesAgo(2) },
      expected: { soakedAt: undefined, checkedAt: minutesAgo(2) },
    },
    {
      rule: 'stops when a check fails',
      policy: withCheck,
      answers: checkResult(false),
      progress: soaking,
      expected: { soakingSince: undefined },
    },
    {
      rule: 'starts again after more than five minutes without checks',
      policy: withCheck,
      progress: { soakingSince: minutesAgo(6) },
      expected: { soakingSince: now },
    },
  ])('$rule', follow);
});

it.each<Situation & { rule: string; missing: number | undefined }>([
  { rule: 'a new rollout needs all its canaries', progress: { canaries: [] }, missing: 1 },
  { rule: 'no canary is missing during the soak', progress: soaking, missing: 0 },
  { rule: 'a soak that has passed ends the canaries', progress: soaked, missing: undefined },
  {
    rule: 'workers need a canary after a control plane node',
    nodes: [controlPlaneCanary, waiting],
    progress: soaked,
    missing: 1,
  },
  {
    rule: 'workers need none if one canary was a worker',
    nodes: [controlPlaneCanary, member('b', 'done'), waiting],
    progress: { ...soaked, canaries: ['a', 'b'] },
    missing: undefined,
  },
  {
    rule: 'other control plane nodes need none',
    nodes: [controlPlaneCanary, member('z', 'waiting', { labels: controlPlane })],
    progress: soaked,
    missing: undefined,
  },
])('$rule', ({ rule: _, missing, ...situation }) => {
  const { context, progress } = proofFacts(situation);
  expect(countMissingCanaries(context, progress)).toBe(missing);
});

describe('a node that starts', () => {
  it.each<Row & { isWorkloadTrial?: boolean }>([
    { rule: 'becomes a missing canary', progress: { canaries: [] }, expected: { canaries: ['z'] } },
    {
      rule: 'has no role if a user has selected it',
      nodes: [canary, member('z', 'waiting', byUser)],
      pods: [readyPod('z')],
      progress: { canaries: [] },
      expected: { canaries: [], trial: undefined },
    },
    {
      rule: 'tries the canary with its pods',
      pods: [readyPod('z')],
      progress: soaked,
      expected: { canaries: ['a'], trial: { node: 'z' }, successor: undefined },
    },
    {
      rule: 'is the next canary after a fault',
      progress: { ...soaked, harms: [fault] },
      expected: { successor: 'z' },
    },
    {
      rule: 'begins a new proof after a control plane canary',
      nodes: [controlPlaneCanary, waiting],
      progress: soaked,
      expected: { canaries: ['z'], soakedAt: undefined },
    },
    {
      rule: 'uses up the one trial of a crashing release',
      isWorkloadTrial: true,
      expected: { trial: { node: 'z', givesBack: true }, hasTriedRelease: true },
    },
    {
      rule: 'counts as a trial of a stop that has no fix',
      isWorkloadTrial: true,
      observed: { stops: [stop] },
      progress: { failedWorkloads: [stop, { ...stop, unattendedSince: now }] },
      expected: { failedWorkloads: [stop, { ...stop, unattendedSince: now, trials: 1 }] },
    },
  ])('$rule', ({ rule: _, expected, isWorkloadTrial = false, ...situation }) => {
    const facts = proofFacts(situation);
    expectFields(assignProofRoles(facts, facts.progress, ['z'], isWorkloadTrial), expected);
  });
});

describe('the other nodes', () => {
  const due = { soakingSince: minutesAgo(10) };

  it.each<Situation & { rule: string; code: string | undefined }>([
    {
      rule: 'wait for the update of the canary',
      nodes: [member('a', 'updating')],
      code: 'CANARY_UPDATING',
    },
    { rule: 'may become missing canaries', policy: { canary: 2 }, code: undefined },
    { rule: 'wait for the soak', progress: soaking, code: 'SOAKING' },
    {
      rule: 'wait for a check once the time is up',
      policy: withCheck,
      progress: due,
      code: 'CHECK_PENDING',
    },
    {
      rule: 'wait for a pod once the time is up',
      progress: due,
      observed: canaryProblem('slow', crashingPod('a')),
      code: 'CANARY_UNHEALTHY',
    },
    { rule: 'start after the soak', progress: soaked, code: undefined },
    {
      rule: 'wait for an unhealthy canary after its soak',
      progress: soaked,
      observed: canaryProblem('failed'),
      code: 'CANARY_UNHEALTHY',
    },
    {
      rule: 'start after two failed trials',
      progress: { ...soaked, failedTrials: 2 },
      code: undefined,
    },
    {
      rule: 'wait after three failed trials',
      progress: { ...soaked, failedTrials: 3 },
      code: 'CANARY_UNHEALTHY',
    },
    {
      rule: 'wait for the next canary after a fault',
      nodes: [canary, updating],
      progress: { ...soaked, harms: [fault] },
      code: 'WAVE_UPDATING',
    },
    {
      rule: 'may become the next canary',
      progress: { ...soaked, harms: [fault] },
      code: undefined,
    },
  ])('$rule', ({ rule: _, code, ...situation }) => {
    const facts = proofFacts(situation);
    const blocker = canariesUnproven(facts) ?? tooManyFailedTrials(facts) ?? nextCanaryAlone(facts);
    expect(blocker?.code).toBe(code);
  });
});
