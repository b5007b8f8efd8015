import { marks, type Node, resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { lines, type Outcome, runCommand } from '../run-command.js';
import { failedNode, plainNode, plainPool, refuse, startPlainCluster } from './plain-cluster.js';

const workers = plainPool('workers', { policy: { maxUnavailable: 2 } });
const hand = plainPool('hand', { orchestrationType: 'Manual' });
const objects = [
  workers,
  hand,
  plainNode('w1', workers, 'up-to-date'),
  plainNode('w2', workers, 'outdated'),
  failedNode('w3', workers),
  plainNode('w4', workers),
  plainNode('w5', workers, 'error'),
  plainNode('h1', hand, 'outdated'),
  // Its agent obeys only one pool.
  plainNode('both', hand, 'up-to-date', workers.spec.nodeSelector.matchLabels),
];
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: 'bare',
    namespace: 'shop',
    annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' },
  },
  spec: { nodeName: 'w2', containers: [] },
};

let landscape: Landscape | undefined;
afterEach(async () => {
  await landscape?.stop();
  landscape = undefined;
});

const fromFiles = (line: string, items: readonly object[] = [...objects, pod]): Promise<Outcome> =>
  runCommand([...line.split(' '), '-f', '-'], {
    stdin: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  });

async function fromCluster(line: string): Promise<Outcome> {
  landscape = await startPlainCluster(objects);
  landscape.cluster.store.put(resources.pods, pod);
  return landscape.inplace(...line.split(' '));
}

describe.each([
  ['a cluster without the CRDs of Gardener', fromCluster],
  ['files', fromFiles],
])('InPlacePools from %s', (_, run) => {
  it.each([
    [
      'status',
      /workers +Auto +6 +1 +1 +1 +2 +Failed\n.*\npool workers: target v2; kubelet 1.33.4; OS Debian 12\n/s,
    ],
    ['status', /MANUAL: h1\n +waiting to be selected; run kubectl inplace select h1\n/],
    [
      'status workers -o wide',
      /w5 +workers +<none> +1.33.4 +Debian 12 +error +Idle +false +HOST_ERROR/,
    ],
    ['status hand -o name', /^node\/both\nnode\/h1\n$/],
    ['status workers -o yaml', /inPlacePool:\n +target: v2\n/],
    [
      'status workers -o html',
      /The pool has the target v2\. 1 of 6 up to date\.[^]*w3<\/a>: disk full/,
    ],
    [
      'explain workers',
      /^pool workers \(Auto\): 1 of 6 nodes updated, 1 failed\n {2}versions: target v2;/,
    ],
    ['explain w5', /agent: reported error at 2026-11-30T11:00:00Z: exit code 127\n/],
    ['explain w4', /has not said whether the node is up to date[^]*agent: no report\n/],
    ['explain both', /POOL_OVERLAP: the pools hand, workers all select both/],
    ['drain-check workers --fail-on none', /shop\/bare on w2[^]*Checked 2 nodes/],
    ['plan workers', /record +InPlacePool\/workers/],
    ['simulate workers', /1 +0m +1 +w2\nworkers +2 +10m +1 +w4\n/],
    ['simulate workers --max-unavailable 3', /1 +0m +2 +w2,w4\n/],
    ['simulate workers -o html', /expected back on Nov 30, 12:20:00/],
    ['lint', /^No label or annotation is stale or contradictory, but:\n/],
    ['features', /7 +<none> +\w/],
  ])('%s shows %s, and speaks of nothing that only Gardener has', async (line, expected) => {
    const { code, stdout, stderr } = await run(line);
    expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringMatching(expected) });
    expect((line.endsWith('yaml') ? '' : stdout) + stderr).not.toMatch(
      /seed|shoot|machine|conductor/i,
    );
  });
});

it.each([
  [undefined, 'no controller has seen this pool'],
  [{ observedGeneration: 1 }, 'no controller has seen the last change of this pool'],
])('says so if the status is %j', async (status, text) => {
  const items = [
    { ...workers, metadata: { name: 'workers', generation: 2 }, status },
    plainNode('w2', workers, 'outdated'),
  ];
  for (const line of ['status', 'explain w2', 'plan', 'simulate']) {
    const { stdout, stderr } = await fromFiles(line, items);
    expect(stdout + stderr).toContain(text);
  }
});

it('shows an error in the policy that only the controller can see', async () => {
  const message = 'spec.policy.checks[0]: the Secret is elsewhere; correct the pool';
  const conditions = [
    {
      type: 'Blocked',
      status: 'True',
      reason: 'PoolInvalid',
      message,
      lastTransitionTime: '2026-11-30T11:00:00Z',
    },
  ];
  const spec = { ...workers.spec, policy: { checks: [{ name: 'ceph', secret: 'ops/ceph' }] } };
  const items = [
    { ...workers, spec, status: { observedGeneration: 1, conditions } },
    plainNode('w2', workers, 'outdated'),
  ];
  expect((await fromFiles('explain w2', items)).stdout).toContain(
    `POOL_INVALID: status: the controller reports "${message}"`,
  );
});

it.each([
  [[workers], 'Node'],
  [[plainNode('w1', workers, 'outdated')], 'InPlacePool'],
])('says what the files lack', async (items, kind) => {
  expect((await fromFiles('status', items)).stderr).toContain(`the files contain no ${kind} (`);
});

it('forecasts a pool after the control plane that it waits for', async () => {
  const first = plainPool('control-plane', { kubernetesVersion: '1.34.3' });
  const late = plainPool('late', {
    kubernetesVersion: '1.34.3',
    after: ['control-plane'],
    policy: { canary: 1, soak: '30m' },
  });
  const nodes = [
    plainNode('c1', first, 'outdated'),
    plainNode('c2', first, 'outdated'),
    plainNode('l1', late, 'outdated'),
    plainNode('l2', late),
  ];
  const { stdout, stderr } = await fromFiles('simulate late', [first, late, ...nodes]);
  expect(stdout).toContain(
    lines('late   1      20m     1       l1', 'late   2      60m     1       l2'),
  );
  expect(stderr).toContain('assumes that nodes whose agent has not reported need the update');
  const held = plainNode('c3', first, 'error');
  expect((await fromFiles('simulate late', [first, late, ...nodes, held])).stdout).toContain(
    'No node would be updated.',
  );
});

it('status --watch follows the reports', async () => {
  landscape = await startPlainCluster([workers, plainNode('w1', workers)]);
  const interrupt = new AbortController();
  const frames: string[] = [];
  const report = (node: Node): Node => ({
    ...node,
    metadata: { ...node.metadata, ...plainNode('w1', workers, 'up-to-date').metadata },
  });
  const write = (text: string): void =>
    frames.push(text) === 1 ? landscape?.changeNode('w1', report) : interrupt.abort();
  await landscape.inplaceWith({ stdout: { write }, signal: interrupt.signal }, 'status', '--watch');
  expect(frames).toEqual([
    expect.stringContaining('has not said whether'),
    expect.stringContaining('Complete'),
  ]);
});

describe("beside Gardener's pools", () => {
  const gardenerPools = [poolFixture('auto', 'Auto', 1)];

  it('shows and completes both kinds', async () => {
    landscape = await startPlainCluster(objects, gardenerPools);
    expect((await landscape.inplace('status')).stdout).toMatch(
      /^NAME .*\nauto .*\nhand .*\nworkers /m,
    );
    const { stdout } = await runCommand([
      '__complete',
      'pause',
      '--kubeconfig',
      landscape.kubeconfig,
      '--request-timeout',
      '1m',
      '-A',
      '',
    ]);
    expect(stdout).toBe(lines('auto', 'hand', 'workers', ':4'));
  });

  it.each([403, 404] as const)(
    'shows those of Gardener as before if InPlacePools answer %d',
    async (code) => {
      landscape = await startPlainCluster(objects, gardenerPools);
      const before = await landscape.inplace('status', 'auto', '-o', 'wide');
      refuse(landscape, 'inplacepools', code);
      const note = lines('note: no InPlacePools are visible, so their nodes are not shown');
      expect(await landscape.inplace('status', '-o', 'wide')).toEqual({ ...before, stderr: note });
    },
  );

  it("asks for the seed only for a pool of Gardener's", async () => {
    landscape = await startPlainCluster([
      ...objects,
      { kind: 'Node', metadata: { name: 'g1', labels: { [marks.pool]: 'gpu' } } },
    ]);
    expect((await landscape.inplace('plan', 'gpu')).stderr).toContain('(NO_MACHINES)');
  });
});

it.each(['status', 'plan'])('%s names the missing right to InPlacePools', async (command) => {
  landscape = await startPlainCluster(objects);
  refuse(landscape, 'inplacepools', 403);
  expect(await landscape.inplace(command)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('no inplacepools (Forbidden)'),
  });
});

it('drain-check says that it has left out the pods that stay', async () => {
  const pool = plainPool('workers', { policy: { drainPodSelector: 'none' } });
  const { stdout } = await fromFiles('drain-check workers', [
    pool,
    plainNode('w2', pool, 'outdated'),
    pod,
  ]);
  expect(stdout).toMatch(/^Checked 1 node\. No problems found[^]*leaves 1 of 1 pod in place/m);
});

describe("explain names the logs with the output of a pool's commands", () => {
  const packages = plainPool('packages', { apply: ['upgrade'] });
  const staging = {
    [marks.staging]: JSON.stringify({ state: 'failed', checksum: 'pool:packages:1' }),
  };

  it.each<[string, Node, readonly string[]]>([
    ['a failed update', failedNode('n', packages), ['os-update.log', 'up-to-date.log']],
    ['a failed reboot', failedNode('n', workers), ['up-to-date.log']],
    ['a failed prepare', plainNode('n', packages, 'outdated', {}, staging), ['os-update.log']],
    ['a failed upToDate', plainNode('n', packages, 'error'), ['up-to-date.log']],
    ['a node that only waits', plainNode('n', packages, 'outdated'), []],
  ])('for %s', async (_, node, logs) => {
    const { stdout } = await fromFiles('explain n', [packages, workers, node]);
    const joined = stdout.replaceAll(/\\\n +/g, '');
    const logsIn = (command: RegExp) => command.exec(joined)?.[0].match(/[\w-]+\.log/g) ?? [];
    expect([logsIn(/sudo tail .*/), logsIn(/kubectl debug node\/n .*/)]).toEqual([logs, logs]);
  });
});
