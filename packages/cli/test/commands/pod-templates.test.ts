import { describe, expect, it } from '@jest/globals';
import { withFiles } from '../shoots.js';

const restart = 'RestartAllContainersOnContainerExits';
const hostNetwork = 'UserNamespacesHostNetworkSupport';

const container = { name: 'main', image: 'app' };
const restartPolicyRules = [
  { action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [1] } },
];
const plain = { spec: { containers: [container] } };
const restarting = { spec: { containers: [{ ...container, restartPolicyRules }] } };
const onHostNetwork = { spec: { ...plain.spec, hostNetwork: true, hostUsers: false } };

const node = (name: string, declaredFeatures: readonly string[]) => ({
  kind: 'Node',
  metadata: { name },
  status: { nodeInfo: { kubeletVersion: 'v1.36.2' }, declaredFeatures },
});
const nodes = [node('both', [restart, hostNetwork]), node('one', [restart]), node('none', [])];

const object = (kind: string, spec: object) => ({ kind, metadata: { name: 'app' }, spec });
const job = (template: object) => ({ spec: { template } });
const nested = (depth: number): object => (depth === 0 ? restarting : { inner: nested(depth - 1) });
const features = (objects: readonly object[]) =>
  withFiles('features', '--pod', objects, '-f', nodes, '-o', 'json');

describe('features --pod', () => {
  it.each<[string, readonly object[], readonly string[]]>([
    [
      'a JobSet',
      [
        object('JobSet', {
          replicatedJobs: [{ template: job(plain) }, { template: job(restarting) }],
        }),
      ],
      [restart],
    ],
    [
      'a JobSet without needs',
      [object('JobSet', { replicatedJobs: [{ template: job(plain) }] })],
      [],
    ],
    [
      'a LeaderWorkerSet',
      [
        object('LeaderWorkerSet', {
          leaderWorkerTemplate: { leaderTemplate: onHostNetwork, workerTemplate: restarting },
        }),
      ],
      [restart, hostNetwork],
    ],
    [
      'a PyTorchJob',
      [
        object('PyTorchJob', {
          pytorchReplicaSpecs: {
            Master: { template: restarting },
            Worker: { template: restarting },
          },
        }),
      ],
      [restart],
    ],
    [
      'a RayCluster',
      [
        object('RayCluster', {
          headGroupSpec: { template: plain },
          workerGroupSpecs: [{ template: onHostNetwork }],
        }),
      ],
      [hostNetwork],
    ],
    [
      'a workload with a second template',
      [object('Canary', { template: plain, canary: { template: restarting } })],
      [restart],
    ],
    [
      'a workload with a bare pod spec',
      [object('PodClique', { podSpec: restarting.spec })],
      [restart],
    ],
    ['a workload whose own spec has containers', [object('Sandbox', restarting.spec)], [restart]],
    [
      'a workload with sidecars beside its template',
      [object('Mesh', { ...plain.spec, template: restarting })],
      [restart],
    ],
    [
      'a pod spec under any name',
      [object('Pair', { template: plain, podTemplate: restarting.spec })],
      [restart],
    ],
    [
      'a workload that lists names of containers',
      [object('Pair', { template: plain, watched: { containers: ['main'] } })],
      [],
    ],
    [
      'a Job of Volcano',
      [
        {
          apiVersion: 'batch.volcano.sh/v1alpha1',
          ...object('Job', { tasks: [{ template: restarting }] }),
        },
      ],
      [restart],
    ],
    ['a PodTemplate', [{ kind: 'PodTemplate', template: restarting }], [restart]],
    [
      'several documents',
      [
        object('Service', {}),
        object('Job', { template: restarting }),
        object('Pod', onHostNetwork.spec),
      ],
      [restart, hostNetwork],
    ],
    [
      'a List',
      [
        {
          kind: 'List',
          items: [
            object('Job', { template: plain }),
            object('DaemonSet', { template: restarting }),
          ],
        },
      ],
      [restart],
    ],
    [
      'a Job beside another kind of template',
      [object('SealedSecret', { template: {} }), object('Job', { template: plain })],
      [],
    ],
    [
      'the spec, not the status',
      [{ ...object('Job', { template: plain }), status: { previous: restarting } }],
      [],
    ],
    [
      'a Pod that is only an excerpt',
      [object('Pod', { hostNetwork: true, hostUsers: false })],
      [hostNetwork],
    ],
    ['a deep template', [object('Deep', nested(40))], [restart]],
  ])('combines the needs of %s', async (_, objects, required) => {
    const { stdout } = await features(objects);
    expect(JSON.parse(stdout)).toMatchObject({ required });
  });

  it('lists the nodes that can run all templates, and says so', async () => {
    const { stdout, stderr } = await features([
      object('Pair', { first: restarting, second: onHostNetwork }),
    ]);
    expect(JSON.parse(stdout)).toMatchObject({ nodes: ['both'] });
    expect(stderr).toBe('note: the needs of 2 pod templates are combined\n');
  });

  it.each<[string, readonly object[], RegExp]>([
    [
      'a workload that only refers to its template',
      [object('TrainJob', { runtimeRef: { name: 'torch' } })],
      /\(NO_POD\)/,
    ],
    [
      'a template of something else',
      [object('MachineDeployment', { template: { spec: { class: {} } } })],
      /\(NO_POD\)/,
    ],
    [
      'a template without a spec beside a good one',
      [object('Job', { template: plain }), object('Deployment', { template: { containers: [] } })],
      /\(STRUCTURE\)\n.* spec\.template\.spec\n/,
    ],
    [
      'a malformed template beside a good one',
      [
        object('Set', {
          groups: [{ template: plain }, { template: { spec: { containers: 'main' } } }],
        }),
      ],
      /\(STRUCTURE\)\n.* spec\.groups\[1\]\.template\.spec\.containers\n/,
    ],
    [
      'a malformed pod spec',
      [object('PodClique', { podSpec: { containers: 1 } })],
      /\(STRUCTURE\)\n.* spec\.podSpec\.containers\n/,
    ],
    [
      'a template that is too deep to find',
      [object('Deep', { template: plain, ...nested(120) })],
      /nested too deeply.*\(STRUCTURE\)/,
    ],
  ])('refuses %s', async (_, objects, error) => {
    expect(await features(objects)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(error),
    });
  });
});
