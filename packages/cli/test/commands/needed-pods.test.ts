import { marks, type Pod, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { runCommand } from '../run-command.js';

const conditions = [{ type: 'Ready', status: 'True' as const }];
const podOn = (nodeName: string, name: string, app?: string, spec: Pod['spec'] = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name,
    namespace: 'shop',
    ...(app && {
      labels: { app },
      ownerReferences: [
        { apiVersion: 'apps/v1', kind: 'Shard', name: app, uid: app, controller: true },
      ],
    }),
  },
  spec: { nodeName, containers: [{ name: 'main', image: 'example' }], ...spec },
  status: { phase: 'Running', conditions },
});
const trainer = (nodeName: string) => {
  const pod = podOn(nodeName, `train-${nodeName}`, undefined, {
    containers: [{ name: 'main', resources: { limits: { 'nvidia.com/gpu': '8' } } }],
  });
  const ownerReferences = [
    { apiVersion: 'batch/v1', kind: 'Job', name: nodeName, uid: nodeName, controller: true },
  ];
  return {
    ...pod,
    metadata: {
      ...pod.metadata,
      ownerReferences,
      labels: { 'jobset.sigs.k8s.io/jobset-name': 'train' },
    },
  };
};
const pods = [
  trainer('n4'),
  trainer('n5'),
  podOn('n1', 'notebook', undefined, { volumes: [{ name: 'work', emptyDir: {} }] }),
  podOn('n1', 'db-0', 'db'),
  podOn('n1', 'web-0', 'web'),
  podOn('n2', 'web-1', 'web'),
  podOn('n3', 'vault-0', 'vault'),
];
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'vault', namespace: 'shop' },
  spec: { minAvailable: 1, selector: { matchLabels: { app: 'vault' } } },
};
const nodesIn = (labels: Record<string, string>) =>
  Array.from({ length: 60 }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: `n${index}`, labels },
    status: { conditions },
  }));

let landscape: Landscape;
let dump: string;
const start = (labels: Record<string, string>) => async () => {
  landscape = await startLandscape([]);
  const { store } = landscape.cluster;
  for (const node of nodesIn(labels)) store.put(resources.nodes, node);
  for (const pod of pods) store.put(resources.pods, pod);
  store.put(resources.podDisruptionBudgets, budget);
  const stored = [resources.nodes, resources.pods, resources.podDisruptionBudgets].flatMap(
    (resource) => store.list(resource),
  );
  dump = JSON.stringify({ kind: 'List', items: stored });
};
afterEach(() => landscape.stop());

const refuse = (resource: string): unknown =>
  landscape.cluster.faults.add({ match: { resource }, effect: { type: 'error', code: 403 } });

describe('in a pool', () => {
  beforeEach(start({ [marks.pool]: 'gpu' }));

  it.each([
    ['status', 'vault-0'],
    ['status -o json', 'only ready replica of Shard db'],
    ['explain n1', 'emptyDir volumes (work)'],
    ['explain gpu', 'vault-0'],
    ['drain-check n1', 'only ready replica of Shard db'],
    ['drain-check n3', 'IMPOSSIBLE_BUDGET'],
    ['drain-check n4', 'on 2 nodes (n4, n5) with 16 nvidia.com/gpu'],
    ['drain-check gpu', 'and 1 job on 4 nodes affected'],
  ])('%s finds what it finds in a dump of all pods', async (command, finding) => {
    const live = await landscape.inplace(...command.split(' '));
    const saved = await runCommand([...command.split(' '), '-f', '-'], { stdin: dump });
    expect([live.code, live.stdout]).toEqual([saved.code, saved.stdout]);
    expect(live.stdout).toContain(finding);
  });

  it.each(['set-aside n1 --because repair --dry-run=client', 'retry n1', 'features', 'lint'])(
    '%s lists no pods',
    async (command) => {
      const listed = new Set<string | undefined>();
      landscape.cluster.onRequest(({ resource }) => listed.add(resource));
      await landscape.inplace(...command.split(' '));
      expect([listed.has('nodes'), listed.has('pods')]).toEqual([true, false]);
    },
  );

  it('gives no all-clear if the pods may not be listed', async () => {
    refuse('pods');
    expect(await landscape.inplace('drain-check', 'n2')).toMatchObject({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining('ACCESS_MISSING'),
    });
  });
});

describe('drain-check in a cluster without pools', () => {
  beforeEach(start({}));

  it.each([
    [['n1'], 0, 'Checked 1 node. 2 pods on 1 node affected.'],
    [['node/n2'], 0, 'Checked 1 node. No problems found.'],
    [[], 1, 'Checked 60 nodes. 3 pods and 1 job on 4 nodes affected.'],
  ])('checks %j, also for a user who may not list machines', async (names, code, last) => {
    refuse('machinedeployments');
    for (const outcome of [
      await landscape.inplace('drain-check', ...names),
      await runCommand(['drain-check', ...names, '-f', '-'], { stdin: dump }),
    ]) {
      expect([outcome.code, outcome.stdout.trimEnd().split('\n').at(-1)]).toEqual([code, last]);
      expect(outcome.stderr).not.toContain('pool');
    }
  });

  it('refuses a node that does not exist', async () => {
    expect(await landscape.inplace('drain-check', 'n99')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('n99'),
    });
  });
});
