import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import {
  addEvictedWorkloads,
  findRecoveryProblem,
  type RecoveryProblem,
  workloadsToRead,
} from '../../../src/core/observe/evicted-workloads.js';
import type { WorkloadFacts } from '../../../src/core/record/progress.js';
import {
  crashingPod,
  poolContext,
  type PoolTraits,
  progressWith,
  readyPod,
  startingPod,
} from '../start-builders.js';
import { daemon, job } from './workload-builders.js';

const owner = 'ReplicaSet/shop/web';
const twoReady = [readyPod('y'), readyPod('z')];
const evictedWeb = (facts: WorkloadFacts = {}) =>
  progressWith({ workloads: [['web', 2]], workloadFacts: [{ owner, ...facts }] });

describe('a wave that evicted a workload with two ready pods', () => {
  const cause = 'ReplicaSet shop/web has 1 of 2 pods';

  it.each<
    PoolTraits & { rule: string; facts?: WorkloadFacts; regressed?: Pod; problem?: RecoveryProblem }
  >([
    { rule: 'has recovered when two are Ready', pods: twoReady },
    { rule: 'has recovered if only one is wanted', replicas: { web: 1 } },
    { rule: 'does not wait for a scale-up', pods: twoReady, replicas: { web: 3 } },
    { rule: 'waits for a wanted pod', replicas: { web: 2 }, problem: { cause, missing: 'wanted' } },
    { rule: 'waits if the workload cannot be read', problem: { cause, missing: 'unseen' } },
    { rule: 'does not wait for pods that run to completion', facts: { isFinite: true } },
    { rule: 'does not wait for another namespace', policy: { workloadNamespaces: ['x'] } },
    {
      rule: 'waits for a pod that is starting',
      pods: [startingPod('a'), readyPod('z')],
      problem: { cause: 'pod shop/web-a is not ready' },
    },
    {
      rule: 'waits for a new crash loop',
      pods: [...twoReady, crashingPod('a')],
      problem: { cause: 'pod shop/web-a is crash-looping' },
    },
    {
      rule: 'does not wait for an old one',
      pods: [...twoReady, crashingPod('a')],
      facts: { crashing: 1 },
    },
    {
      rule: 'reports a regression on its nodes before an unreadable workload',
      regressed: daemon(startingPod('a')),
      problem: { cause: 'pod shop/web-a is not ready' },
    },
  ])('$rule', ({ facts, regressed, problem, ...traits }) => {
    const context = poolContext({ pods: [readyPod('z')], ...traits });
    const regressedPods = regressed === undefined ? [] : [regressed];
    expect(findRecoveryProblem(context, evictedWeb(facts), regressedPods)).toEqual(problem);
  });

  it.each([
    { rule: 'reads the workload if a pod is missing', pods: [readyPod('z')], uids: ['web'] },
    { rule: 'does not read it if both exist', pods: twoReady, uids: [] },
    { rule: 'does not read an unknown kind', pods: [], facts: { owner: 'X/shop/web' }, uids: [] },
  ])('$rule', ({ pods, facts, uids }) => {
    expect(workloadsToRead(evictedWeb(facts), pods).map(({ uid }) => uid)).toEqual(uids);
  });
});

describe('a drain', () => {
  const none = { workloads: [] };
  const stored = { workloads: [['web', 5] as const], workloadFacts: [{ owner }] };

  it.each([
    {
      rule: 'notes the ready and crashing pods of a workload',
      pod: readyPod('z'),
      after: { workloads: [['web', 2]], workloadFacts: [{ owner, crashing: 1 }] },
    },
    {
      rule: 'keeps what an earlier drain noted',
      pod: readyPod('z'),
      before: stored,
      after: stored,
    },
    { rule: 'notes no DaemonSet', pod: daemon(readyPod('z')), after: none },
    { rule: 'notes no Job', pod: job(readyPod('z')), after: none },
  ])('$rule', ({ pod, before = none, after }) => {
    expect(addEvictedWorkloads([pod], [...twoReady, crashingPod('a')], before)).toEqual(after);
  });
});
