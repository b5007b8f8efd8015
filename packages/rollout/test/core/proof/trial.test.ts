import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import { templateKey } from '../../../src/core/observe/workload-names.js';
import { trialRunning } from '../../../src/core/proof/blockers.js';
import { followTrial } from '../../../src/core/proof/follow-trial.js';
import { createCanaryTrialTest } from '../../../src/core/proof/trial.js';
import { createWorkloadTrialTest } from '../../../src/core/proof/workload-trial.js';
import type { Trial } from '../../../src/core/record/trial.js';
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

const waiting = member('z', 'waiting');
const onRequest = { facts: { isOnRequest: true } };
const cordonedCanary = member('a', 'done', { cordoned: true });

describe('the drain of a waiting node', () => {
  type Row = Situation & { rule: string; tries: boolean };

  it.each<Row>([
    { rule: 'tries the canary with a ready pod', tries: true },
    { rule: 'tries no canary without a ready pod', pods: [startingPod('z')], tries: false },
    {
      rule: 'tries no canary that has the same pod',
      pods: [readyPod('a'), readyPod('z')],
      tries: false,
    },
    { rule: 'tries no canary if the policy has none', policy: {}, tries: false },
    {
      rule: 'tries no node whose update was requested',
      nodes: [member('a', 'done', onRequest), waiting],
      tries: false,
    },
    {
      rule: 'tries no canary twice',
      progress: { trial: { node: 'b', outcome: 'ran' } },
      tries: false,
    },
    {
      rule: 'tries the canary after its own drain',
      progress: { trial: { node: 'a', outcome: 'ran' } },
      tries: true,
    },
    {
      rule: 'tries a worker after the drain of a control plane node',
      nodes: [canary, member('b', 'done', { labels: controlPlane }), waiting],
      progress: { trial: { node: 'b', outcome: 'ran' } },
      tries: true,
    },
    {
      rule: 'tries no control plane node with the pods of a worker',
      nodes: [member('a', 'done', { labels: controlPlane }), waiting],
      tries: false,
    },
    {
      rule: 'tries no soaking canary on request',
      nodes: [canary, member('z', 'waiting', onRequest)],
      tries: false,
    },
    {
      rule: 'tries a soaked canary on request',
      nodes: [canary, member('z', 'waiting', onRequest)],
      progress: soaked,
      tries: true,
    },
  ])('$rule', ({ rule: _, tries, ...situation }) => {
    const facts = proofFacts({ pods: [readyPod('z')], ...situation });
    expect(createCanaryTrialTest(facts.context, facts.progress, facts)?.('z') ?? false).toBe(tries);
  });

  const replicas = [readyPod('y'), readyPod('z')];
  const crashingRelease = { observed: {}, pods: [...replicas, crashingPod('a')] };
  const soaking = { soakingSince: minutesAgo(5) };

  it.each<Row>([
    { rule: 'tries a workload that blocks the version', tries: true },
    {
      rule: 'tries no workload if it cannot be canceled',
      kind: poolKinds.selectingConductor,
      tries: false,
    },
    {
      rule: 'tries no workload during an update',
      nodes: [canary, member('b', 'updating'), waiting],
      tries: false,
    },
    {
      rule: 'tries no workload on a cordoned node',
      nodes: [cordonedCanary, waiting],
      tries: false,
    },
    {
      rule: 'tries no workload if any updated node is cordoned',
      nodes: [cordonedCanary, member('b', 'done'), waiting],
      tries: false,
    },
    { rule: 'tries no workload without an updated node', nodes: [waiting], tries: false },
    { rule: 'tries no workload with its last ready pod', pods: [readyPod('z')], tries: false },
    {
      rule: 'tries no workload that is on an updated node',
      pods: [...replicas, startingPod('a')],
      tries: false,
    },
    {
      rule: 'tries no workload a fourth time',
      observed: { stops: [{ ...stop, trials: 3 }] },
      tries: false,
    },
    {
      rule: 'tries a release that crashes on a soaking canary',
      ...crashingRelease,
      progress: soaking,
      tries: true,
    },
    {
      rule: 'tries no release twice',
      ...crashingRelease,
      progress: { ...soaking, hasTriedRelease: true },
      tries: false,
    },
    { rule: 'tries no release after the soak', ...crashingRelease, progress: soaked, tries: false },
  ])('$rule', ({ rule: _, tries, ...situation }) => {
    const stopped = { kind: poolKinds.nodes, pods: replicas, observed: { stops: [stop] } };
    const facts = proofFacts({ ...stopped, ...situation });
    expect(createWorkloadTrialTest(facts.context, facts.progress, facts)?.('z') ?? false).toBe(
      tries,
    );
  });
});

describe('a trial', () => {
  const draining: Trial = { node: 'b' };
  const ofWorkload: Trial = { node: 'b', givesBack: true };
  const drained: Trial = { node: 'b', drainedAt: minutesAgo(1) };
  const stable: Trial = { ...drained, calmSince: minutesAgo(0.25) };
  const overdue: Trial = { node: 'b', drainedAt: minutesAgo(35) };
  const ran: Trial = { node: 'b', outcome: 'ran' };
  const nodes = [canary, member('b', 'updating')];
  const givenBack = [canary, member('b', 'waiting')];
  const pending = { pods: [startingPod('a')], observed: canaryProblem('slow', startingPod('a')) };

  it.each<Situation & { rule: string; trial: Trial; expected: ReturnType<typeof followTrial> }>([
    {
      rule: 'waits for its drain',
      trial: draining,
      pods: [readyPod('b')],
      expected: { trial: draining },
    },
    {
      rule: 'notes when its node is empty',
      trial: draining,
      expected: { trial: { node: 'b', drainedAt: now, calmSince: now } },
    },
    {
      rule: 'ends as idle if no pod has moved',
      trial: stable,
      expected: { trial: { node: 'b', outcome: 'idle' } },
    },
    {
      rule: 'succeeds once a moved pod is stable',
      trial: stable,
      pods: [readyPod('a')],
      progress: { wasReady: { [templateKey(readyPod('a'))]: 1 }, failedTrials: 2 },
      expected: { trial: ran },
    },
    {
      rule: 'waits for a Pending pod',
      trial: stable,
      ...pending,
      expected: { trial: drained, awaitsFirstPod: true },
    },
    {
      rule: 'fails if no pod starts in time',
      trial: overdue,
      ...pending,
      expected: { trial: { node: 'b', hasFailed: true }, awaitsFirstPod: true },
    },
    {
      rule: 'fails if the Pending pod was deleted',
      trial: stable,
      progress: { awaitsFirstPod: true },
      expected: { trial: { node: 'b', hasFailed: true }, awaitsFirstPod: true },
    },
    {
      rule: 'of a workload does not fail',
      trial: { ...overdue, givesBack: true },
      ...pending,
      expected: { trial: { ...ofWorkload, outcome: 'idle' } },
    },
    {
      rule: 'of a workload ends when a user cordons the canary',
      trial: ofWorkload,
      nodes: [cordonedCanary, member('b', 'updating')],
      expected: { trial: { ...ofWorkload, outcome: 'idle' } },
    },
    {
      rule: 'of a workload needs no canaries',
      trial: ofWorkload,
      policy: {},
      pods: [readyPod('b')],
      expected: { trial: ofWorkload },
    },
    { rule: 'is dropped if the policy has no canaries', trial: draining, policy: {}, expected: {} },
    {
      rule: 'is dropped if its node is given back',
      trial: draining,
      nodes: givenBack,
      expected: {},
    },
    { rule: 'is dropped if its node is gone', trial: draining, nodes: [canary], expected: {} },
    {
      rule: 'is dropped if its request is withdrawn',
      trial: draining,
      nodes: [canary, member('b', 'done', onRequest)],
      expected: {},
    },
    {
      rule: 'counts as failed if the canary has failed',
      trial: draining,
      nodes: givenBack,
      observed: canaryProblem('failed'),
      expected: { failedTrials: 1 },
    },
    {
      rule: 'does not count the failure of a pod',
      trial: draining,
      nodes: givenBack,
      observed: canaryProblem('failed', crashingPod('a')),
      expected: {},
    },
    {
      rule: 'keeps its outcome if its node is gone',
      trial: ran,
      nodes: [canary],
      expected: { trial: ran },
    },
    {
      rule: 'keeps its outcome if its node gets a request',
      trial: ran,
      nodes: [canary, member('b', 'waiting', onRequest)],
      expected: { trial: ran },
    },
    {
      rule: 'loses its outcome if its node is given back',
      trial: ran,
      nodes: givenBack,
      expected: {},
    },
  ])('$rule', ({ rule: _, trial, expected, progress, ...situation }) => {
    const facts = proofFacts({ nodes, progress: { ...progress, trial }, ...situation });
    expect(followTrial(facts.context, facts.progress, facts)).toEqual(expected);
  });

  const failing = canaryProblem('failed', crashingPod('a'));
  const failedWorkloads = [{ ...stop, failingSince: minutesAgo(2) }];

  it.each<Situation & { rule: string; help: RegExp }>([
    {
      rule: 'says that a failure will stop the rollout',
      observed: failing,
      help: /the rollout stops$/,
    },
    {
      rule: 'says when a failing workload will stop it',
      observed: { ...failing, failedWorkloads },
      help: /the rollout stops at .*14:03/,
    },
    {
      rule: 'says that the rollout is stopped already',
      observed: { ...failing, allowsOnlyFixes: true },
      help: /stays stopped/,
    },
  ])('$rule', ({ rule: _, help, ...situation }) => {
    const facts = proofFacts({ nodes, progress: { trial: drained }, ...situation });
    expect(trialRunning(facts)?.help).toMatch(help);
  });
});
