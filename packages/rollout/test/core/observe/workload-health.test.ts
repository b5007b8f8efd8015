import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { followProvenWorkloads } from '../../../src/core/observe/proven.js';
import { createWorkloadHealth } from '../../../src/core/observe/workload-health.js';
import { templateKey } from '../../../src/core/observe/workload-names.js';
import type { PoolMemory } from '../../../src/core/record/progress.js';
import { ownedBy, pod } from '../../support/builders.js';
import {
  crashingPod,
  member,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  progressWith,
  readyPod,
  startingPod,
} from '../start-builders.js';
import {
  accepted,
  crashedPod,
  daemon,
  failedWeb,
  job,
  millisecondsAgo,
  unreadyPod,
  updatedNode,
  webKey,
  withMetadata,
} from './workload-builders.js';

type Row<Expected> = PoolTraits & { rule: string } & Expected;

/**
 * The node `a` was updated ten minutes ago. The nodes `x`, `y` and `z` are old. A node
 * named `joined` only looks updated.
 */
function workloadHealth(traits: PoolTraits) {
  const oldNodes = ['x', 'y', 'z'];
  const nodes = [updatedNode('a', 10), ...oldNodes.map((name) => member(name, 'waiting'))];
  return createWorkloadHealth(poolContext({ nodes, ...traits }), traits.memory ?? {}, {
    isOld: (name) => oldNodes.includes(name),
    isNew: ({ state }) => state === 'done',
    mayBeNew: ({ name }) => name === 'joined',
  });
}

const crashing = crashingPod('a');
const ofApi = (original: Pod): Pod => withMetadata(original, ownedBy('ReplicaSet', 'api'));
const wasReady = (count: number): PoolMemory => ({ wasReady: { [webKey]: count } });

describe('a pod on an updated node', () => {
  it.each<Row<{ stages: string[] }>>([
    { rule: 'has regressed if a peer is healthy on an old node', stages: ['failed'] },
    { rule: 'has not if it is Ready', pods: [readyPod('a'), readyPod('z')], stages: [] },
    { rule: 'has not if its workload never ran', pods: [crashing], stages: [] },
    { rule: 'has if it ran before', pods: [crashing], memory: wasReady(1), stages: ['failed'] },
    { rule: 'has if it belongs to a DaemonSet', pods: [daemon(crashing)], stages: ['failed'] },
    {
      rule: 'has not if it belongs to a Job',
      pods: [crashing, readyPod('z')].map(job),
      stages: [],
    },
    { rule: 'has not in another namespace', policy: { workloadNamespaces: ['x'] }, stages: [] },
    { rule: 'has not if it may change', policy: { mayChange: ['shop/web'] }, stages: [] },
    { rule: 'has not if a user has accepted it', setAside: accepted('shop/web'), stages: [] },
    {
      rule: 'has not if half of its old peers fail',
      pods: [crashing, crashingPod('y'), readyPod('z')],
      stages: [],
    },
    {
      rule: 'has if fewer of them fail',
      pods: [crashing, crashingPod('x'), readyPod('y'), readyPod('z')],
      stages: ['failed'],
    },
    {
      rule: 'has not if its old peers are only between two crashes',
      pods: [crashing, crashedPod('z', 2)],
      memory: wasReady(2),
      stages: [],
    },
    {
      rule: 'has not during an earlier outage',
      memory: { broken: ['shop/web fails 1'] },
      stages: [],
    },
    {
      rule: 'has once more pods are healthy than in that outage',
      memory: { broken: ['shop/web fails'] },
      stages: ['failed'],
    },
    {
      rule: 'has not if it was down on this node before',
      pods: [daemon(crashing)],
      memory: { broken: ['shop/agent on a'] },
      stages: [],
    },
    {
      rule: 'has not if its workload is proven',
      memory: { proven: { [webKey]: millisecondsAgo(10) } },
      stages: [],
    },
    {
      rule: 'has if the proof is about earlier updates',
      memory: { proven: { [webKey]: millisecondsAgo(11) } },
      stages: ['failed'],
    },
    {
      rule: 'of a proven DaemonSet has, while the node is untested',
      pods: [daemon(crashing)],
      memory: { proven: { [templateKey(daemon(crashing))]: millisecondsAgo(10) } },
      stages: ['failed'],
    },
    {
      rule: 'that only is unready has not, unless it is missed',
      pods: [unreadyPod('a', 9), readyPod('z')],
      memory: wasReady(1),
      stages: [],
    },
    {
      rule: 'that is unready and missed has',
      pods: [unreadyPod('a', 9), readyPod('z')],
      memory: wasReady(2),
      stages: ['failed'],
    },
    {
      rule: 'has if another workload does not start there either',
      pods: [crashing, ofApi(crashing)],
      stages: ['failed', 'failed'],
    },
    {
      rule: 'has not if neither ever ran, and applications run on the version',
      nodes: [updatedNode('a', 10), updatedNode('b', 10)],
      pods: [crashing, ofApi(crashing), job(readyPod('b'))],
      stages: [],
    },
    {
      rule: 'is slow at once while nothing has started there',
      pods: [startingPod('a'), readyPod('z')],
      stages: ['slow'],
    },
    {
      rule: 'is only starting beside a ready pod',
      pods: [startingPod('a'), ofApi(readyPod('a')), readyPod('z')],
      stages: ['starting'],
    },
    {
      rule: 'that has failed comes before one that is slow',
      pods: [crashingPod('a', now), crashing, readyPod('z')],
      stages: ['failed', 'slow'],
    },
  ])('$rule', ({ stages, ...traits }) => {
    const health = workloadHealth({ pods: [crashing, readyPod('z')], ...traits });
    expect(health.regressionsOn('a').map(({ stage }) => stage)).toEqual(stages);
  });
});

describe('the regressions on a node', () => {
  it('are sorted by their cause within a stage', () => {
    const pods = ['2', '1', '3'].map((name) => withMetadata(crashing, { name }));
    const regressions = workloadHealth({ pods, memory: wasReady(3) }).regressionsOn('a');
    expect(regressions.map((regression) => regression.pod.metadata?.name)).toEqual(['1', '2', '3']);
  });
});

const rejected = pod('a', { status: { phase: 'Failed', reason: 'OutOfcpu' } });

describe('a failure', () => {
  const policy = { workloadNamespaces: ['x'] };
  const nodes = [updatedNode('a', 10), member('joined', 'done')];

  it.each<Row<{ subject: Pod; isIgnored: boolean }>>([
    { rule: 'in another namespace is ignored', policy, subject: crashing, isIgnored: true },
    { rule: 'counts there if the pod was rejected', policy, subject: rejected, isIgnored: false },
    {
      rule: 'counts there if it is not set up',
      policy,
      subject: startingPod('a'),
      isIgnored: false,
    },
    {
      rule: 'on a node that looks updated is ignored if the proof covers the last update',
      memory: { proven: { [webKey]: millisecondsAgo(10) } },
      subject: crashingPod('joined'),
      isIgnored: true,
    },
    {
      rule: 'on such a node counts if the proof is older',
      memory: { proven: { [webKey]: millisecondsAgo(11) } },
      subject: crashingPod('joined'),
      isIgnored: false,
    },
  ])('$rule', ({ subject, isIgnored, ...traits }) => {
    const health = workloadHealth({ nodes, pods: [subject], ...traits });
    expect(health.isIgnored(subject, 'fails')).toBe(isIgnored);
  });
});

describe('a node is judged', () => {
  const pods = [crashing, rejected];

  it.each<Row<{ judged: Pod[] }>>([
    { rule: 'with its rejected pods', judged: pods },
    {
      rule: 'without an ignored rejection',
      policy: { mayChange: ['shop/web'] },
      judged: [crashing],
    },
  ])('$rule', ({ judged, ...traits }) => {
    expect(workloadHealth({ pods, ...traits }).podsToJudge('a')).toEqual(judged);
  });
});

describe('a workload', () => {
  it.each([
    { rule: 'fails on old nodes if half do', pods: [crashingPod('y'), readyPod('z')], fails: true },
    { rule: 'does not in the first minutes', pods: [crashingPod('z', now)], fails: false },
    { rule: 'does not because of a standby', pods: [unreadyPod('z', 9)], fails: false },
    { rule: 'does not without pods there', pods: [crashing], fails: false },
  ])('$rule', ({ pods, fails }) => {
    expect(workloadHealth({ pods }).failsOnOldNodes(webKey, 'fails')).toBe(fails);
  });
});

describe('before a drain, the record', () => {
  it.each<Row<{ stored: PoolMemory }>>([
    { rule: 'gets nothing for an empty node', pods: [readyPod('y')], stored: {} },
    { rule: 'gets the ready count', pods: [readyPod('y'), readyPod('z')], stored: wasReady(2) },
    { rule: 'gets no count for a DaemonSet', pods: [daemon(readyPod('z'))], stored: {} },
    {
      rule: 'lowers the count of a workload that was scaled down',
      pods: [readyPod('z')],
      memory: wasReady(3),
      stored: wasReady(1),
    },
    {
      rule: 'keeps the count of one that is still recovering',
      pods: [startingPod('a'), readyPod('z')],
      memory: wasReady(3),
      stored: wasReady(3),
    },
    {
      rule: 'notes a standby',
      pods: [unreadyPod('a', 9), readyPod('z')],
      stored: { ...wasReady(1), broken: ['shop/web-a unready'] },
    },
    {
      rule: 'notes an outage, with the number of healthy pods',
      pods: [readyPod('y'), crashingPod('z')],
      stored: { broken: ['shop/web fails 1', 'shop/web unready 1'] },
    },
    {
      rule: 'forgets an outage that is over',
      pods: [readyPod('z')],
      memory: { broken: ['shop/web fails 1'] },
      stored: wasReady(1),
    },
    {
      rule: 'notes a DaemonSet pod that is down',
      pods: [readyPod('x'), readyPod('y'), crashingPod('z')].map(daemon),
      stored: { broken: ['shop/agent on z'] },
    },
  ])('$rule', ({ stored, ...traits }) => {
    expect(workloadHealth(traits).remember(['z'])).toEqual(stored);
  });
});

describe('a workload on an updated node', () => {
  const proven = { [webKey]: millisecondsAgo(120) };

  it.each<Row<{ soaking?: string[]; provenUpTo?: number }>>([
    { rule: 'is proven after two healthy hours', provenUpTo: 120 },
    { rule: 'is not proven earlier', nodes: [updatedNode('a', 119)] },
    { rule: 'is not proven by a newer pod', pods: [startingPod('a')] },
    { rule: 'is not proven between two crashes', pods: [crashedPod('a', 2)] },
    { rule: 'is not proven by a pod that turned unready too soon', pods: [unreadyPod('a', 1)] },
    { rule: 'is not proven during the soak', soaking: ['a'] },
    { rule: 'is not proven on a node that is set aside', setAside: accepted('a') },
    { rule: 'is not proven on an unhealthy node', progress: { ill: { a: now } } },
    {
      rule: 'is not proven after it has had a fault on another node',
      progress: { harms: [{ node: 'b', subject: 'shop/web', seenAt: minutesAgo(9) }] },
    },
    { rule: 'stays proven without its pods', pods: [], progress: { proven }, provenUpTo: 120 },
    {
      rule: 'is no longer proven during its stop',
      progress: { proven, failedWorkloads: [failedWeb({ stands: true })] },
    },
    {
      rule: 'is proven for later nodes with the same kernel',
      nodes: [updatedNode('a', 120), updatedNode('b', 10), updatedNode('c', 5, 'k2')],
      provenUpTo: 10,
    },
  ])('$rule', ({ soaking = [], provenUpTo, ...traits }) => {
    const context = poolContext({
      nodes: [updatedNode('a', 120)],
      pods: [readyPod('a')],
      ...traits,
    });
    expect(followProvenWorkloads(context, progressWith(traits.progress), soaking)).toEqual(
      provenUpTo && { [webKey]: millisecondsAgo(provenUpTo) },
    );
  });
});
