import { describe, expect, it } from '@jest/globals';
import { candidate, gpuNode } from '../conductor/shoot-cluster.js';
import { withFiles } from '../shoots.js';

const names = ['a', 'b', 'c', 'd', 'e', 'f'];
const ready = { type: 'Ready', status: 'True' };
const allocatable = { cpu: '3', pods: '110' };
const ownedBy = (kind: string, name: string) => [
  {
    apiVersion: kind === 'ReplicaSet' ? 'apps/v1' : 'machine.sapcloud.io/v1alpha1',
    kind,
    name,
    uid: name,
    controller: true,
  },
];

const plainNodes = names.map((name) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name },
  status: { conditions: [ready], allocatable },
}));
const shootNodes = names
  .map((name) => gpuNode(name, candidate))
  .map((node) => ({
    apiVersion: 'v1',
    kind: 'Node',
    ...node,
    status: { ...node.status, allocatable },
  }));

/** One replica on each of the nodes. */
const replicas = (app: string, nodes: readonly string[], cpu = '1m', annotations = {}) =>
  nodes.map((nodeName) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${app}-${nodeName}`,
      namespace: 'shop',
      labels: { app },
      annotations,
      ownerReferences: ownedBy('ReplicaSet', app),
    },
    spec: { nodeName, containers: [{ name: 'main', resources: { requests: { cpu } } }] },
    status: { phase: 'Running', conditions: [ready] },
  }));

const inPlacePool = (policy: object, spec: object = {}) => ({
  apiVersion: 'inplace.gardener.cloud/v1alpha1',
  kind: 'InPlacePool',
  metadata: { name: 'gpu' },
  spec: { nodeSelector: {}, upToDate: ['false'], reboot: 'Always', policy, ...spec },
});

/** An automatic pool of a Shoot, all of whose machines are outdated. */
function machines(maxUnavailable: number, maxSurge = 0): readonly object[] {
  const apiVersion = 'machine.sapcloud.io/v1alpha1';
  const labels = { name: 'gpu' };
  const metadata = { name: 'gpu', namespace: 'shoot', labels };
  const specOf = (name: string) => ({ class: { kind: 'MachineClass', name } });
  const setOf = (name: string) => ({
    replicas: names.length,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: specOf(name) },
  });
  const inPlaceUpdate = { maxUnavailable, maxSurge, orchestrationType: 'Auto' };
  return [
    {
      apiVersion,
      kind: 'MachineDeployment',
      metadata: { ...metadata, uid: 'gpu' },
      spec: { ...setOf('v2'), strategy: { type: 'InPlaceUpdate', inPlaceUpdate } },
    },
    {
      apiVersion,
      kind: 'MachineSet',
      metadata: {
        ...metadata,
        name: 'old',
        uid: 'old',
        ownerReferences: ownedBy('MachineDeployment', 'gpu'),
      },
      spec: setOf('v1'),
    },
    ...names.map((name) => ({
      apiVersion,
      kind: 'Machine',
      metadata: {
        ...metadata,
        name,
        labels: { ...labels, node: name },
        ownerReferences: ownedBy('MachineSet', 'old'),
      },
      spec: specOf('v1'),
      status: { currentStatus: { phase: 'Running' } },
    })),
    ...plainNodes,
  ];
}

describe.each(['drain-check', 'simulate'])(
  '%s in a cluster that can spare 2 of 6 nodes',
  (command) => {
    const pods = [...replicas('web', names, '1'), ...replicas('api', names, '1')];
    const run = (objects: readonly object[], ...words: readonly (string | readonly object[])[]) =>
      withFiles(command, 'gpu', '-f', [...objects, ...pods], ...words);
    const manual = { orchestrationType: 'Manual' };

    describe.each<[string, (limit: number) => Parameters<typeof run>]>([
      ['an InPlacePool', (maxUnavailable) => [[...plainNodes, inPlacePool({ maxUnavailable })]]],
      [
        'a manual InPlacePool',
        (manualMaximumParallel) => [
          [...plainNodes, inPlacePool({ manualMaximumParallel }, manual)],
        ],
      ],
      ["a Shoot's automatic pool", (limit) => [machines(limit)]],
      ['such a pool with surge', (limit) => [machines(limit, 2)]],
      ['a pool under roll', (maxUnavailable) => [shootNodes, '--policy', [{ maxUnavailable }]]],
    ])('for %s', (_, withLimit) => {
      it('reports a limit of 3, and exits with 0', async () => {
        const { stdout, code } = await run(...withLimit(3));
        expect(stdout).toMatch(
          /WAVE_TOO_LARGE: \w+ \(3\) lets 3 nodes be unavailable at once, but only 2/,
        );
        expect(stdout).not.toContain('No problems found');
        expect(code).toBe(0);
      });

      it('accepts a limit of 2', async () => {
        const { stdout } = await run(...withLimit(2));
        expect(stdout).toContain('Room for pool gpu: the cluster can spare 2 of ');
        expect(stdout).not.toContain('WAVE_TOO_LARGE');
      });
    });

    it.each(['table', 'json', 'yaml', 'html'])(
      'warns and states its assumption with -o %s',
      async (format) => {
        const { stdout } = await run(
          [...plainNodes, inPlacePool({ maxUnavailable: 3 })],
          '-o',
          format,
        );
        expect(stdout).toContain('WAVE_TOO_LARGE');
        expect(stdout).toContain('no autoscaler');
      },
    );
  },
);

describe.each(['drain-check', 'simulate'])(
  '%s in a cluster that is full of marked jobs',
  (command) => {
    const mark = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
    const jobs = replicas('train', names, '3', mark).map((each) => ({
      ...each,
      spec: { ...each.spec, restartPolicy: 'Never' },
    }));

    it.each([
      ['needs no room for jobs that finish on their nodes', {}, false],
      ['needs room for jobs that a timeout evicts', { podHoldTimeout: '1h' }, true],
    ])('%s', async (_, policy, lacksRoom) => {
      const objects = [...plainNodes, inPlacePool(policy), ...jobs];
      const { stdout } = await withFiles(command, 'gpu', '-f', objects);
      expect(stdout).toContain('Room for pool gpu');
      expect(stdout.includes('may stay Pending')).toBe(lacksRoom);
    });
  },
);

it('drain-check gives no all-clear if it could not count the room', async () => {
  const unsized = plainNodes.map((node) => ({ ...node, status: { conditions: [ready] } }));
  const objects = [...unsized, inPlacePool({}), ...replicas('web', names)];
  const { stdout } = await withFiles('drain-check', 'gpu', '-f', objects);
  expect(stdout).toMatch(/may be incomplete: .*the room is unknown/);
});

describe('simulate, on what costs most time', () => {
  const budget = (app: string, maxUnavailable: number) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: app, namespace: 'shop' },
    spec: { maxUnavailable, selector: { matchLabels: { app } } },
  });
  const guarded = (app: string, limit: number, nodes = names) => [
    ...replicas(app, nodes),
    budget(app, limit),
  ];
  const marked = replicas('cache', ['a'], '1m', {
    'inplace.gardener.cloud/do-not-disturb': 'true',
  });
  const policy = { maxUnavailable: 3, canary: 0 };

  async function simulate(objects: readonly object[]): Promise<string | undefined> {
    const { stdout } = await withFiles('simulate', 'gpu', '-f', objects);
    expect(stdout).toContain('the last node is back');
    return /^ +((?:Costs most time|All budgets).*)$/m.exec(stdout)?.[1];
  }

  const costs = (subject: string, time: string) =>
    `Costs most time: ${subject}, which by itself adds ${time}.`;
  const database = costs('PodDisruptionBudget shop/db', '40m');

  it.each<[string, readonly object[], string | undefined]>([
    ['names a budget that lets one node go at a time', guarded('db', 1), database],
    ['names the stricter of two budgets', [...guarded('api', 2), ...guarded('db', 1)], database],
    [
      'names one of two equally strict budgets',
      [...guarded('db', 1), ...guarded('queue', 1)],
      database,
    ],
    ['names a pod that its node waits for', marked, costs('the wait for pod shop/cache-a', '1h')],
    ['names no budget that allows a whole wave', guarded('db', 3), undefined],
    [
      'names no budget whose nodes fit into the waves anyway',
      guarded('db', 1, ['a', 'f']),
      undefined,
    ],
    ['names no budget whose nodes are not updated at all', guarded('db', 0, ['a', 'b']), undefined],
  ])('%s', async (_, objects, sentence) => {
    expect(await simulate([...plainNodes, inPlacePool(policy), ...objects])).toBe(sentence);
  });

  it("names a budget in a Shoot's automatic pool", async () => {
    expect(await simulate([...machines(3), ...guarded('db', 1)])).toBe(database);
  });

  it('names a budget under roll, also in JSON', async () => {
    const objects = [...shootNodes, ...guarded('db', 1)];
    const { stdout } = await withFiles(
      'simulate',
      'gpu',
      '-f',
      objects,
      '--policy',
      [policy],
      '-o',
      'json',
    );
    const costliest = { kind: 'PodDisruptionBudget', name: 'shop/db', minutes: 40 };
    expect(JSON.parse(stdout)).toMatchObject({ pools: [{ rollout: { delay: { costliest } } }] });
  });
});
