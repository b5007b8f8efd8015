import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { checkDrain, type DrainCheckOptions } from '../../src/drain/check.js';
import { type PodHoldRules, readPodHold } from '../../src/drain/pod-holds.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { budget, node, ownedBy, pod } from '../support/builders.js';

const now = '2026-12-01T14:00:00Z';
const hour = 3_600_000;

const ours = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
const karpenter = (value = 'true') => ({ 'karpenter.sh/do-not-disrupt': value });
const safeToEvict = (value: string) => ({
  'cluster-autoscaler.kubernetes.io/safe-to-evict': value,
});

type Annotations = Record<string, string>;
const service = (annotations: Annotations = {}): Pod =>
  pod('a', { metadata: { annotations }, status: { startTime: '2026-12-01T13:00:00Z' } });
const job = (annotations: Annotations = {}): Pod =>
  pod('a', {
    metadata: { annotations, ...ownedBy('Job', 'render') },
    spec: { restartPolicy: 'Never' },
  });
const bare = ({ metadata, ...rest }: Pod = {}): Pod =>
  pod('a', { metadata: { ownerReferences: [], ...metadata }, ...rest });

const ownedByKind = (kind: string, annotations: Annotations): Pod =>
  pod('a', { metadata: { annotations, ...ownedBy(kind, 'work') } });
const likeDaemon = { 'cluster-autoscaler.kubernetes.io/daemonset-pod': 'true' };

const waits = (reason: string) => ({ name: 'main', state: { waiting: { reason } } });
const runs = { name: 'init', state: { running: {} } };
const ended = (exitCode: number, finishedAt: string) => ({
  name: 'init',
  state: { terminated: { exitCode, finishedAt } },
});
/** A bare pod that was created at this time, and has not started its main container. */
const starting = (time: string, main: object, ...initContainerStatuses: readonly object[]): Pod =>
  bare({
    metadata: { creationTimestamp: `2026-12-01T${time}:00Z` },
    status: { phase: 'Pending', containerStatuses: [main], initContainerStatuses },
  } as Pod);

const runner = (kind: string, annotations: Annotations = {}): Pod =>
  pod('a', { metadata: { labels: { role: 'runner' }, annotations, ...ownedBy(kind, 'ci') } });
const selector = { selector: { matchLabels: { role: 'runner' } } };

describe('how long a node waits', () => {
  const shoot = { scope: 'marked' } as const;

  it.each<[string, Pod, Partial<PodHoldRules>, number | undefined]>([
    ['a marked job', job(ours), {}, Infinity],
    ["a job with Karpenter's mark", job(karpenter()), {}, Infinity],
    ["a job with the autoscaler's mark", job(safeToEvict('false')), {}, Infinity],
    ['an unmarked job', job(), {}, undefined],
    ['a marked service', service(ours), {}, hour],
    ['an unmarked service', service(), {}, undefined],
    ['a service whose mark will expire', service(karpenter('720h')), {}, hour],
    ['a job whose mark will expire', job(karpenter('720h')), {}, Infinity],
    ['a mark that has expired', service(karpenter('1h')), {}, undefined],
    ['a bare pod', bare(), {}, Infinity],
    ['a marked bare pod', bare({ metadata: { annotations: ours } }), {}, Infinity],
    ['a bare pod of unknown phase', bare({ status: { phase: 'Unknown' } }), {}, Infinity],
    [
      'a bare pod that pulls its image',
      starting('13:01', waits('ContainerCreating')),
      {},
      Infinity,
    ],
    [
      'one that has done so for an hour',
      starting('13:00', waits('ContainerCreating')),
      {},
      undefined,
    ],
    [
      'one in a long init container',
      starting('08:00', waits('PodInitializing'), runs),
      {},
      Infinity,
    ],
    [
      'one whose init container has just succeeded',
      starting('08:00', waits('PodInitializing'), ended(0, '2026-12-01T13:50:00Z')),
      {},
      Infinity,
    ],
    [
      'one whose init container keeps failing',
      starting('08:00', waits('PodInitializing'), ended(1, '2026-12-01T13:50:00Z')),
      {},
      undefined,
    ],
    [
      'one without an image, beside its sidecar',
      starting('08:00', waits('ImagePullBackOff'), runs),
      {},
      undefined,
    ],
    ['a mount pod', bare({ metadata: { annotations: likeDaemon } }), {}, undefined],
    ['a node-critical bare pod', bare({ spec: { priority: 2_000_001_000 } }), {}, undefined],
    [
      'the same by its class',
      bare({ spec: { priorityClassName: 'system-node-critical' } }),
      {},
      undefined,
    ],
    ['a cluster-critical bare pod', bare({ spec: { priority: 2_000_000_000 } }), {}, Infinity],
    [
      'a marked mount pod',
      bare({ metadata: { annotations: { ...likeDaemon, ...ours } } }),
      {},
      Infinity,
    ],
    ['a marked StatefulSet', ownedByKind('StatefulSet', ours), {}, hour],
    ['a marked ReplicationController', ownedByKind('ReplicationController', ours), {}, hour],
    ['a marked RayCluster', ownedByKind('RayCluster', ours), {}, Infinity],
    ['the same in a Shoot', ownedByKind('RayCluster', ours), shoot, Infinity],
    ["a RayCluster with Karpenter's mark", ownedByKind('RayCluster', karpenter()), {}, hour],
    ['a service that asks to complete', service(safeToEvict('on-completion')), {}, Infinity],
    ['the same with our mark', service({ ...ours, ...safeToEvict('on-completion') }), {}, Infinity],
    ['both marks in a Shoot', service({ ...ours, ...safeToEvict('on-completion') }), shoot, hour],
    ['on-completion in a Shoot', job(safeToEvict('on-completion')), shoot, undefined],
    ['a selected pod', runner('EphemeralRunner'), selector, Infinity],
    ['a selected service with our mark', runner('ReplicaSet', ours), selector, Infinity],
    ["a DaemonSet's selected pod", runner('DaemonSet'), selector, Infinity],
    ['a selected pod in a Shoot', runner('ReplicaSet'), { ...selector, ...shoot }, Infinity],
    ['a selected pod under a timeout', runner('ReplicaSet'), { ...selector, timeout: hour }, hour],
    [
      'a selected pod that no drain evicts',
      runner('ReplicaSet'),
      { ...selector, drainPodSelector: 'none' },
      Infinity,
    ],
    ['a freed selected pod', runner('ReplicaSet', safeToEvict('true')), selector, undefined],
    [
      'a finished selected pod',
      { ...runner('Job'), status: { phase: 'Succeeded' } },
      selector,
      undefined,
    ],
    ['a pod that is not selected', service(), selector, undefined],
    ['a finished bare pod', bare({ status: { phase: 'Succeeded' } }), {}, undefined],
    ['a terminating bare pod', bare({ metadata: { deletionTimestamp: now } }), {}, undefined],
    [
      'a static pod',
      bare({ metadata: { annotations: { 'kubernetes.io/config.mirror': 'x' } } }),
      {},
      undefined,
    ],
    ['a freed bare pod', bare({ metadata: { annotations: safeToEvict('true') } }), {}, undefined],
    ['a freed marked job', job({ ...ours, ...safeToEvict('true') }), {}, undefined],
    ['a marked job under a timeout', job(ours), { timeout: 3 * hour }, 3 * hour],
    ['a marked service under a timeout', service(ours), { timeout: 3 * hour }, 3 * hour],
    ['a bare pod under a timeout', bare(), { timeout: 3 * hour }, 3 * hour],
    ['a bare pod under a timeout of zero', bare(), { timeout: 0 }, undefined],
    ['a marked job in a Shoot', job(ours), shoot, Infinity],
    ['a bare pod in a Shoot', bare(), { ...shoot, timeout: hour }, undefined],
    ["Karpenter's mark in a Shoot", job(karpenter()), shoot, undefined],
    ['the same under a timeout', job(karpenter()), { ...shoot, timeout: hour }, hour],
    ['a marked job on a node that a user selects', job(ours), { scope: 'none' }, undefined],
  ])('for %s', (_, subject, given, expected) => {
    const rules = { scope: 'all', timeout: undefined, time: Date.parse(now), ...given } as const;
    const timeouts = [subject, trimPod(subject)].map((each) => readPodHold(each, rules)?.timeout);
    expect(timeouts).toEqual([expected, expected]);
  });
});

describe('the drain check says', () => {
  const all = { podHolds: 'all' } as const;

  it.each<[string, Pod, Partial<DrainCheckOptions>, readonly string[]]>([
    ['that a marked job delays its node', job(ours), all, ['DO_NOT_DISTURB delays']],
    ['that a bare pod blocks it', bare(), all, ['BARE_POD blocks']],
    [
      'that a marked one does too',
      bare({ metadata: { annotations: ours } }),
      all,
      ['BARE_POD blocks'],
    ],
    [
      'what a bare pod would lose if it were freed',
      bare({ spec: { volumes: [{ name: 'work', emptyDir: {} }] } }),
      all,
      ['BARE_POD blocks', 'LOCAL_DATA disrupts'],
    ],
    [
      'that a bare job delays it',
      bare({ spec: { restartPolicy: 'Never' } }),
      all,
      ['BARE_POD delays'],
    ],
    [
      'that a timeout ends a marked job',
      job(ours),
      { ...all, policy: { podHoldTimeout: '2h' } },
      ['DO_NOT_DISTURB disrupts', 'RUNNING_JOB disrupts'],
    ],
    [
      'that a reboot ends a marked job which the drain leaves alone',
      job(ours),
      { ...all, policy: { drainPodSelector: 'none' } },
      ['RUNNING_JOB disrupts'],
    ],
    [
      'that a marked Ray job delays it',
      ownedByKind('RayCluster', ours),
      all,
      ['DO_NOT_DISTURB delays'],
    ],
    [
      'that a starting bare pod delays it',
      starting('13:30', waits('ContainerCreating')),
      all,
      ['BARE_POD delays'],
    ],
    [
      'nothing about a mount pod',
      bare({
        metadata: { annotations: likeDaemon },
        spec: { volumes: [{ name: 'kubelet', hostPath: {} }] },
      }),
      all,
      [],
    ],
    [
      'that a selected service blocks it',
      runner('ReplicaSet'),
      { ...all, policy: { podHoldSelector: 'role=runner' } },
      ['DO_NOT_DISTURB blocks', 'SINGLE_REPLICA disrupts'],
    ],
    [
      "that a DaemonSet's selected pod does too",
      runner('DaemonSet'),
      { ...all, policy: { podHoldSelector: 'role=runner' } },
      ['DO_NOT_DISTURB blocks'],
    ],
    ['that a Shoot loses a bare pod', bare(), { podHolds: 'marked' }, ['BARE_POD disrupts']],
    ['that a node which a user selects loses it too', bare(), {}, ['BARE_POD disrupts']],
  ])('%s', (_, subject, options, expected) => {
    const objects = { nodes: [node('a')], pods: [subject], budgets: [] };
    const risks = checkDrain(objects, { nodeNames: ['a'], now, ...options });
    expect(risks.map(({ kind, effect }) => `${kind} ${effect}`)).toEqual(expected);
  });
});

it.each([
  ['without a budget', [], ['evicted last']],
  ['under a budget that lets it go', [budget(2, 1)], ['evicted last']],
  ['under a budget that keeps it', [budget(2, 0)], ['evicted last', 'their driver removes them']],
])('the drain check says what it assumes of a mount pod %s', (_, budgets, endings) => {
  const notes: string[] = [];
  const status = { conditions: [{ type: 'Ready', status: 'True' }] } as const;
  const pods = [bare({ metadata: { annotations: likeDaemon }, status })];
  checkDrain(
    { nodes: [node('a')], pods, budgets },
    { nodeNames: ['a'], onNote: (note) => notes.push(note) },
  );
  expect(notes.filter((note) => note.endsWith('shop/web-a'))).toEqual(
    endings.map((ending) => expect.stringContaining(`${ending}: `)),
  );
});

describe('the drain check advises', () => {
  const ray = ownedByKind('RayCluster', {});
  const leader = pod('a', {
    metadata: {
      labels: { 'leaderworkerset.sigs.k8s.io/name': 'model' },
      ...ownedBy('StatefulSet', 'model'),
    },
  });

  it.each<[string, Pod, Partial<DrainCheckOptions>, string]>([
    ['our mark for a Ray job', ray, { podHolds: 'all' }, 'the annotation'],
    ['a hold where the mark would expire', leader, { podHolds: 'all' }, 'hold the node'],
    ['a hold where no node waits', ray, { podHolds: 'none' }, 'hold the node'],
    [
      'a hold under a timeout',
      ray,
      { podHolds: 'all', policy: { podHoldTimeout: '1h' } },
      'hold the node',
    ],
  ])('%s', (_, subject, options, advice) => {
    const objects = { nodes: [node('a')], pods: [subject], budgets: [] };
    const risks = checkDrain(objects, { nodeNames: ['a'], now, ...options });
    expect(risks.find(({ kind }) => kind === 'RUNNING_JOB')?.help).toContain(advice);
  });
});

it.each([
  ['role=runer', true],
  ['role=runner', false],
])('the drain check says whether the podHoldSelector %s protects no pod', (selected, isNoted) => {
  const notes: string[] = [];
  checkDrain(
    { nodes: [node('a')], pods: [runner('Job')], budgets: [] },
    {
      nodeNames: ['a'],
      podHolds: 'all',
      policy: { podHoldSelector: selected },
      onNote: (note) => notes.push(note),
    },
  );
  expect(notes.some((note) => note.includes('protects no pod'))).toBe(isNoted);
});

it.each<[string, Annotations, readonly string[]]>([
  ['a mount pod', likeDaemon, []],
  ['another pod', safeToEvict('true'), ['IMPOSSIBLE_BUDGET', 'BARE_POD']],
])('the drain check judges a budget that never lets %s go', (_, annotations, expected) => {
  const status = { conditions: [{ type: 'Ready', status: 'True' }] } as const;
  const objects = {
    nodes: [node('a')],
    pods: [bare({ metadata: { annotations }, status })],
    budgets: [budget(2, 0)],
  };
  const risks = checkDrain(objects, { nodeNames: ['a'], now, podHolds: 'all' });
  expect(risks.map(({ kind }) => kind)).toEqual(expected);
});
