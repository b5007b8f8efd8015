import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { findJobRisks, identifyJob, listJobs } from '../../src/drain/jobs.js';
import { checkDrain } from '../../src/index.js';
import { createPodReader } from '../../src/reading.js';
import { node, ownedBy, pod } from '../support/builders.js';

// The pods were created at 12:00.
const now = '2026-12-01T12:05:00Z';
const read = createPodReader({ keepsLocalVolumes: true });

const worker = (
  on: string,
  kind: string,
  owner: string,
  { metadata, spec, status }: { metadata?: object; spec?: object; status?: object } = {},
): Pod =>
  pod(on, {
    metadata: { name: `${owner}-${on}`, ...ownedBy(kind, owner), ...metadata },
    spec: { ...spec },
    status: { ...status },
  });
const labelled = (labels: object) => ({ metadata: { labels } });
const both = (kind: string, owner: string, traits?: Parameters<typeof worker>[3]) =>
  ['a', 'b'].map((on) => worker(on, kind, owner, traits));
const using = (...containers: object[]) => ({
  spec: { containers: containers.map((resources) => ({ name: 'main', resources })) },
});

describe.each<[string, (pod: Pod) => Pod]>([
  ['whole pods', (pod) => pod],
  ['trimmed pods', (pod) => read(pod).value!],
])('checkDrain on %s', (_, prepare) => {
  const check = (kind: string, pods: readonly Pod[], nodeNames = ['a', 'b']) =>
    checkDrain(
      { nodes: ['a', 'b', 'c'].map((name) => node(name)), pods: pods.map(prepare), budgets: [] },
      { nodeNames, now },
    ).filter((risk) => risk.kind === kind);

  const jobSet = labelled({ 'jobset.sigs.k8s.io/jobset-name': 'llm' });
  const mpi = labelled({ 'training.kubeflow.org/job-name': 'mpi' });
  const group = (index: string) =>
    labelled({
      'leaderworkerset.sigs.k8s.io/name': 'vllm',
      'leaderworkerset.sigs.k8s.io/group-index': index,
    });
  const volcano = (name: string) => ({
    metadata: { annotations: { 'scheduling.k8s.io/group-name': name } },
  });

  it.each<[readonly Pod[], string[]]>([
    [both('Job', 'etl'), ['Job etl on a,b']],
    [both('TFJob', 'tf'), ['TFJob tf on a,b']],
    [both('VirtualMachineInstance', 'vm', { spec: { restartPolicy: 'Never' } }), []],
    [both('InstanceManager', 'engine', { spec: { restartPolicy: 'Never' } }), []],
    [both('Workflow', 'build', { spec: { restartPolicy: 'Never' } }), ['Workflow build on a,b']],
    [both('RayCluster', 'ray'), ['RayCluster ray on a,b']],
    [
      [worker('a', 'Job', 'llm-0', jobSet), worker('c', 'Job', 'llm-1', jobSet)],
      ['JobSet llm on a,c'],
    ],
    [
      [worker('a', 'Job', 'mpi-launcher', mpi), worker('b', 'MPIJob', 'mpi', mpi)],
      ['MPIJob mpi on a,b'],
    ],
    [
      [
        worker('a', 'StatefulSet', 'vllm', group('0')),
        worker('c', 'StatefulSet', 'vllm-0', group('0')),
        worker('b', 'StatefulSet', 'vllm', group('1')),
      ],
      ['LeaderWorkerSet vllm-0 on a,c', 'LeaderWorkerSet vllm-1 on b'],
    ],
    [
      both('', 'bare', {
        metadata: { ownerReferences: [], labels: { 'kueue.x-k8s.io/pod-group-name': 'g' } },
      }),
      ['pod group g on a,b'],
    ],
    [both('StatefulSet', 'gang', volcano('g')), ['StatefulSet gang on a,b']],
    [both('ReplicaSet', 'web', volcano('podgroup-1234')), []],
    [both('StatefulSet', 'db', using({ limits: { 'nvidia.com/gpu': 1 } })), []],
    [
      [worker('a', 'Job', 'etl'), worker('b', 'Job', 'etl', { metadata: { namespace: 'lab' } })],
      ['Job etl on b', 'Job etl on a'],
    ],
    [
      [worker('a', 'Job', 'etl'), worker('b', 'Job', 'etl', { status: { phase: 'Succeeded' } })],
      ['Job etl on a'],
    ],
    [both('Job', 'etl', { status: { phase: 'Pending' } }), []],
    [both('Job', 'etl', { metadata: { deletionTimestamp: now } }), []],
    [[worker('c', 'Job', 'etl')], []],
  ])('names each running job once (%#)', (pods, expected) => {
    expect(
      check('RUNNING_JOB', pods).map(({ job }) => `${job?.name} on ${job?.nodes.join()}`),
    ).toEqual(expected);
  });

  const one = (traits?: Parameters<typeof worker>[3]) => [worker('a', 'Job', 'etl', traits)];

  it.each<[readonly Pod[], string, string]>([
    [one(), 'delays', 'has been running for 5m'],
    [one({ status: { startTime: '2026-12-01T11:05:00Z' } }), 'disrupts', 'has been running for 1h'],
    [one({ metadata: { creationTimestamp: undefined } }), 'disrupts', 'is running'],
    [both('Job', 'etl'), 'disrupts', 'has been running for 5m on 2 nodes (a, b)'],
    [
      one(
        using(
          { limits: { cpu: 4, 'hugepages-1Gi': '2Gi', 'nvidia.com/gpu': '0', 'a.io/b': 'many' } },
          { limits: 7 },
        ),
      ),
      'delays',
      'has been running for 5m',
    ],
    [
      one(
        using(
          { limits: { 'nvidia.com/gpu': 2 }, requests: { 'nvidia.com/gpu': 2, 'rdma/ib': '1k' } },
          { limits: { 'nvidia.com/gpu': '1' } },
        ),
      ),
      'disrupts',
      'has been running for 5m with 3 nvidia.com/gpu and 1000 rdma/ib',
    ],
    [
      both('Job', 'etl', {
        spec: {
          resourceClaims: [
            { name: 'own', resourceClaimTemplateName: 'gpu' },
            { name: 'link', resourceClaimName: 'imex' },
          ],
        },
      }),
      'disrupts',
      'has been running for 5m on 2 nodes (a, b) with 3 device claims',
    ],
  ])('gives its age, nodes and devices (%#)', (pods, effect, facts) => {
    expect(check('RUNNING_JOB', pods, ['a'])).toMatchObject([
      { pod: 'shop/etl-a', effect, detail: `belongs to Job etl, which ${facts}` },
    ]);
  });

  it('does not call the pod of a training job a single replica', () => {
    expect(check('SINGLE_REPLICA', [worker('a', 'PyTorchJob', 'tune')])).toEqual([]);
  });

  const volumes = [
    { name: 'shm', emptyDir: { medium: 'Memory' } },
    { name: 'huge', emptyDir: { medium: 'HugePages-2Mi' } },
    { name: 'tmp', emptyDir: {} },
    { name: 'cache', emptyDir: {} },
    { name: 'host', hostPath: { path: '/data' } },
  ];

  it.each([
    [{}, ['tmp, cache', 'host']],
    [{ 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' }, ['tmp, cache', 'host']],
    [{ 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' }, ['host']],
    [
      { 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': 'other, tmp,cach' },
      ['cache', 'host'],
    ],
  ])('with the annotations %j, takes these volumes for data: %j', (annotations, expected) => {
    const risks = check('LOCAL_DATA', [pod('a', { metadata: { annotations }, spec: { volumes } })]);
    expect(risks.map(({ detail }) => /\((.*)\)/.exec(detail)?.[1])).toEqual(expected);
  });
});

describe('the job of a pod', () => {
  const ray = { 'ray.io/cluster': 'ray' };
  const annotations = { 'scheduling.k8s.io/group-name': 'gang' };

  it.each([
    {
      rule: 'is its widest group',
      metadata: { labels: { ...ray, 'jobset.sigs.k8s.io/jobset-name': 'llm' } },
      job: { kind: 'JobSet', name: 'llm' },
    },
    {
      rule: "is a labeled group rather than Volcano's",
      metadata: { labels: ray, annotations },
      job: { kind: 'RayCluster', name: 'ray' },
    },
    {
      rule: "is Volcano's group rather than its controller",
      metadata: { annotations },
      job: { kind: 'pod group', name: 'gang' },
    },
    {
      rule: 'is its controller if the group label is empty',
      metadata: { labels: { 'ray.io/cluster': '' } },
      job: { kind: 'Job', name: 'etl' },
    },
    {
      rule: 'does not exist if the pod is always restarted',
      metadata: ownedBy('Workflow', 'build'),
      job: undefined,
    },
  ])('$rule', ({ metadata, job }) => {
    expect(identifyJob(worker('a', 'Job', 'etl', { metadata }))).toEqual(job);
  });
});

describe('the risk of a running job', () => {
  const gang = labelled({ 'scheduling.x-k8s.io/pod-group': 'gang' });
  const annotated = {
    metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } },
  };

  it.each([
    {
      rule: 'names a pod group that has several controllers',
      pods: [worker('a', 'Job', 'x', gang), worker('a', 'Job', 'y', gang)],
      risk: { job: { name: 'pod group gang' } },
    },
    {
      rule: 'takes the age of its oldest pod that has a time',
      pods: [
        worker('a', 'Job', 'etl', { metadata: { creationTimestamp: undefined } }),
        worker('b', 'Job', 'etl'),
        worker('c', 'Job', 'etl', { status: { startTime: '2026-12-01T12:04:00Z' } }),
      ],
      risk: { detail: 'belongs to Job etl, which has been running for 5m on 3 nodes (a, b, c)' },
    },
    {
      rule: "ignores resources in Kubernetes' own domain",
      pods: [worker('a', 'Job', 'etl', using({ limits: { 'scheduling.kubernetes.io/x': 1 } }))],
      risk: { effect: 'delays' },
    },
    {
      rule: 'counts a claim that its pods share once',
      pods: both('Job', 'etl', { spec: { resourceClaims: [{ resourceClaimName: 'imex' }] } }),
      risk: { detail: expect.stringMatching(/with 1 device claim$/) },
    },
    {
      rule: 'advises the annotation where that would let the job finish',
      pods: [worker('a', 'Job', 'etl', annotated), worker('a', 'Job', 'etl')],
      risk: { help: expect.stringContaining('the annotation') },
    },
    {
      rule: 'advises a hold if the job spans nodes',
      pods: both('Job', 'etl', annotated),
      risk: { help: expect.stringContaining('hold its nodes') },
    },
  ])('$rule', ({ pods, risk }) => {
    const risks = findJobRisks(listJobs(pods), {
      isInterrupted: ({ spec }) => spec?.nodeName === 'a',
      wouldMarkHelp: () => true,
      now,
    });
    expect(risks).toMatchObject([risk]);
  });
});
