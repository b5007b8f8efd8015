import type { Pod } from '@gardener-inplace/api';
import { expect, test } from '@jest/globals';
import { blockerFor, type Purpose, purposes } from '../../src/core/gates/table.js';
import { nodeInState, type RolloutNode } from '../../src/core/node.js';
import { observe } from '../../src/core/observation.js';
import { identifyWorkload, templateKey } from '../../src/core/observe/workload-names.js';
import type { FailedWorkload } from '../../src/core/record/failed-workload.js';
import type { RolloutProgress } from '../../src/core/record/progress.js';
import type { PoolPolicy } from '../../src/policy/policy.js';
import { node, pod, since } from '../support/builders.js';
import { now, poolContext } from './start-builders.js';

const member = (name: string, state: RolloutNode['state'], isReady = true): RolloutNode => ({
  ...nodeInState(node(name, { ready: isReady }), state),
  isOfThisRollout: state === 'done',
  isReady,
});
const updated = member('a', 'done');
const waiting = member('z', 'waiting');

const ready = (nodeName: string): Pod =>
  pod(nodeName, { status: { conditions: [{ type: 'Ready', status: 'True' }] } });
const starting = (nodeName: string): Pod =>
  pod(nodeName, { metadata: { creationTimestamp: now }, status: { phase: 'Pending' } });
const crashing = (nodeName: string, creationTimestamp: string): Pod =>
  pod(nodeName, {
    metadata: { creationTimestamp },
    status: {
      containerStatuses: [{ name: 'web', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
    },
  });

const web: FailedWorkload = {
  ...identifyWorkload(ready('a')),
  lastingName: 'shop/web',
  witness: templateKey(ready('a')),
  trouble: 'fails',
  nodes: ['a'],
  seen: 'pod shop/web-a is crash-looping',
  seenAt: since,
};
const moved = { wasReady: { [web.witness]: 2 } };
const soaked = { canaries: ['a'], soakingSince: since, soakedAt: now };

interface Case {
  readonly when: string;
  readonly policy?: PoolPolicy;
  /** Default: `a` is updated, and `z` waits. */
  readonly nodes?: readonly RolloutNode[];
  readonly pods?: readonly Pod[];
  readonly progress?: Partial<RolloutProgress>;
  /** By the code of their blocker. Every other purpose must be free. */
  readonly blocked: Readonly<Record<string, readonly Purpose[]>>;
}

const cases: readonly Case[] = [
  { when: 'all is well', policy: { canary: 1 }, progress: soaked, pods: [ready('a')], blocked: {} },
  {
    when: 'too many nodes have failed',
    policy: { stopAfterFailures: 1 },
    nodes: [member('a', 'failed'), waiting],
    blocked: {
      TOO_MANY_FAILURES: [
        'next',
        'fix',
        'workloadTrial',
        'reregistered',
        'reregisteredFix',
        'drain',
        'workloadTrialDrain',
      ],
    },
  },
  {
    when: 'the canary has failed',
    policy: { canary: 1 },
    nodes: [member('a', 'failed'), waiting],
    blocked: {
      CANARY_FAILED: ['next', 'fix', 'workloadTrial', 'drain', 'workloadTrialDrain', 'end'],
    },
  },
  {
    when: 'the canary has just disappeared',
    policy: { canary: 1 },
    nodes: [waiting],
    progress: {
      canaries: ['a'],
      tracked: [{ name: 'a', uid: 'a', startedAt: since, state: 'updating' }],
    },
    blocked: { CANARY_UNHEALTHY: ['next', 'fix', 'end'] },
  },
  {
    when: 'the canary soaks',
    policy: { canary: 1 },
    progress: { canaries: ['a'] },
    blocked: { SOAKING: ['next', 'fix', 'end'] },
  },
  {
    when: 'a trial is running',
    policy: { canary: 1 },
    nodes: [updated, member('b', 'updating'), waiting],
    progress: { ...soaked, trial: { node: 'b' } },
    blocked: { CANARY_TRIAL: ['next', 'fix', 'workloadTrial'] },
  },
  {
    when: 'three trials have failed',
    policy: { canary: 1 },
    progress: { ...soaked, failedTrials: 3 },
    blocked: { CANARY_UNHEALTHY: ['next', 'fix'] },
  },
  {
    when: 'a wave is being updated',
    policy: { waitForPods: true },
    nodes: [member('a', 'updating'), waiting],
    blocked: { WAVE_UPDATING: ['next', 'fix', 'workloadTrial'] },
  },
  {
    when: 'a node is updated alone after a fault',
    nodes: [updated, member('b', 'updating'), waiting],
    progress: { harms: [{ node: 'a', seenAt: since }], successor: 'b' },
    blocked: { WAVE_UPDATING: ['next', 'fix', 'byUser'] },
  },
  {
    when: 'pods of the last wave are missing',
    policy: { waitForPods: true },
    progress: { workloads: [['web', 1]] },
    blocked: { PODS_NOT_READY: ['next', 'workloadTrial', 'end'] },
  },
  {
    when: 'the pool pauses between waves',
    policy: { pauseBetweenWaves: '1h' },
    progress: { lastEndedAt: now },
    blocked: { PAUSE_BETWEEN_WAVES: ['next', 'fix', 'workloadTrial'] },
  },
  {
    when: 'the window is closed',
    policy: { window: '02:00-06:00' },
    blocked: { WINDOW_CLOSED: ['next', 'fix', 'workloadTrial', 'reregistered', 'reregisteredFix'] },
  },
  {
    when: 'an updated node is not ready',
    nodes: [member('a', 'done', false), waiting],
    blocked: { NODE_WORSE: ['next', 'workloadTrial', 'byUser', 'reregistered', 'end', 'idle'] },
  },
  {
    when: 'a moved pod is starting beside one that runs',
    progress: moved,
    pods: [starting('a'), ready('a')],
    blocked: { PODS_NOT_STARTING: ['end'] },
  },
  {
    when: 'a moved pod has no node yet',
    nodes: [updated],
    progress: moved,
    pods: [starting('')],
    blocked: { PODS_NOT_READY: ['end'] },
  },
  {
    when: 'a workload has begun to fail',
    pods: [crashing('a', now), ready('z')],
    blocked: {
      PODS_NOT_STARTING: ['next', 'workloadTrial', 'byUser', 'reregistered', 'update', 'end'],
    },
  },
  {
    when: 'a workload has begun to fail on the canary',
    policy: { canary: 1 },
    progress: soaked,
    pods: [crashing('a', now), ready('z')],
    blocked: {
      PODS_NOT_STARTING: ['next', 'workloadTrial', 'byUser', 'reregistered', 'update', 'end'],
      CANARY_UNHEALTHY: ['fix'],
    },
  },
  {
    when: 'a workload has only just stopped failing',
    progress: { failedWorkloads: [web] },
    pods: [ready('a')],
    blocked: {
      PODS_NOT_STARTING: ['next', 'workloadTrial', 'byUser', 'reregistered', 'update', 'end'],
    },
  },
  {
    when: 'a workload has failed for hours',
    pods: [crashing('a', since), ready('z')],
    blocked: {
      PODS_NOT_STARTING: [
        'next',
        'workloadTrial',
        'byUser',
        'reregistered',
        'update',
        'end',
        'idle',
      ],
      NODE_WORSE: ['drain', 'workloadTrialDrain'],
    },
  },
  {
    when: 'a failed workload has moved back to old nodes',
    progress: { failedWorkloads: [{ ...web, stands: true }] },
    pods: [ready('z')],
    blocked: { PODS_NOT_STARTING: ['next', 'byUser', 'reregistered', 'drain', 'end', 'idle'] },
  },
];

test.each(cases)('exactly the listed purposes are blocked when $when', (given) => {
  const { policy = {}, nodes = [updated, waiting], pods, progress } = given;
  const observation = observe(poolContext({ policy, nodes, pods, progress: progress ?? {} }));

  const blocked: Record<string, Purpose[]> = {};
  for (const purpose of purposes) {
    const blocker = blockerFor(purpose, observation);
    if (blocker === undefined) continue;
    blocked[blocker.code] = [...(blocked[blocker.code] ?? []), purpose];
  }

  expect(blocked).toEqual(given.blocked);
});
