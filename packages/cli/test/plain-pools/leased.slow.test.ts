import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { type NodeRolloutOptions, runNodeRollout, sendWrites } from '@gardener-inplace/controller';
import { createKubeClient } from '@gardener-inplace/kube-runtime';
import { decodeNode, type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import type { NodesPlan } from '@gardener-inplace/rollout';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { runCommand } from '../run-command.js';
import { refuse, startPlainCluster } from './plain-cluster.js';

const lease = { namespace, name: 'metal' };
const metal = (name: string, labels = {}): Node => ({
  kind: 'Node',
  metadata: { name, labels: { pool: 'metal', ...labels } },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

let landscape: Landscape;
let client: Awaited<ReturnType<typeof createKubeClient>>;
const run = (line: string) => landscape.inplaceWith({ now: () => new Date() }, ...line.split(' '));
const phaseOf = (name: string): string => decodeNode(landscape.node(name)).phase;

/** Runs the pool's program until the condition holds. */
const roll = (isFinal: (plan: NodesPlan) => boolean, options: Partial<NodeRolloutOptions> = {}) =>
  runNodeRollout(
    { client, labels: { pool: 'metal' }, lease, target: 'v2', isFinal, ...options },
    new AbortController().signal,
  );

async function send(name: string, event: NodeEvent): Promise<void> {
  const next = transitionNode(landscape.node(name), event, {
    now: new Date(),
    message: 'the disk is full',
  });
  expect(next.ok && (await sendWrites(next.patches, client)).applied).toBe(true);
}

function changeLease(annotations: object, labels?: Record<string, string>): void {
  const { metadata } = landscape.cluster.store.get(resources.leases, lease) as Node;
  const changed = {
    ...metadata,
    annotations: { ...metadata?.annotations, ...annotations },
    ...(labels && { labels }),
  };
  landscape.cluster.store.put(resources.leases, { metadata: changed });
}

beforeEach(async () => {
  landscape = await startPlainCluster([metal('m1'), metal('m2')]);
  refuse(landscape, 'inplacepools', 404);
  client = await createKubeClient({ server: { url: landscape.cluster.url }, userAgent: 'test' });
});

afterEach(async () => {
  await client.close();
  await landscape.stop();
});

it.each(['drain-check', 'simulate'])(
  "%s compares the limit in a pool's Lease with the room",
  async (command) => {
    await roll(() => true, { policy: { maxUnavailable: 2 } });
    const { store } = landscape.cluster;
    for (const name of ['m1', 'm2']) {
      const node = landscape.node(name);
      store.put(resources.nodes, {
        ...node,
        status: { ...node.status, allocatable: { cpu: '2' } },
      });
    }
    const owner = {
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      name: 'web',
      uid: 'web',
      controller: true,
    };
    store.put(resources.pods, {
      metadata: { namespace, name: 'web', ownerReferences: [owner] },
      spec: {
        nodeName: 'm1',
        containers: [{ name: 'web', resources: { requests: { cpu: '1' } } }],
      },
    });

    const { stdout } = await run(`${command} metal`);
    expect(stdout).toContain('maxUnavailable (2) lets 2 nodes be unavailable at once, but only 1');
  },
);

describe('a pool under runNodeRollout with a failed node', () => {
  const untilReady = (options = {}) =>
    roll(({ decisions }) => decisions.length === 0 && phaseOf('m1') === 'Ready', options);
  beforeEach(async () => {
    await untilReady();
    await send('m1', 'attempt-started');
    await send('m1', 'update-failed');
    await roll(({ decisions }) => decisions.length === 0);
  });

  it('is shown and steered, and the other commands say why they do not apply', async () => {
    const cases = [
      ['status', 0, 'the disk is full'],
      ['explain m2', 0, 'its pool needs manual action (FAILED): on m1, the disk is full'],
      ['status --wait', 1, 'the pool needs manual action (FAILED)'],
      ['status -o html', 0, '0 of 2 up to date'],
      ['explain metal', 0, 'needs manual action (FAILED)'],
      ['explain m1', 0, 'run kubectl inplace retry m1'],
      ['plan', 0, 'pool metal needs manual action (FAILED)'],
      ['simulate', 0, 'No node would be updated.'],
      ['drain-check metal', 0, 'Checked 2 nodes.'],
      ['select m2 --yes', 1, 'selects its nodes automatically'],
      ['pause metal', 0, 'lease/metal paused'],
      ['explain m2', 0, 'run kubectl inplace resume'],
      ['resume metal', 0, 'lease/metal resumed'],
      ['set-aside m1 --because repair', 0, 'set aside as repair'],
      ['explain m1', 0, 'SET_ASIDE'],
      ['set-aside m1 --undo', 0, 'counts again'],
      ['roll metal --yes', 1, 'a program rolls this pool'],
      ['hold m2', 0, 'held'],
      ['explain m2', 0, 'HELD: '],
      ['release m2', 0, 'released'],
      ['retry m1 --yes', 0, "is marked for a retry, but the pool's program has not reacted"],
      ['simulate', 0, 'the last node is back at'],
    ] as const;
    for (const [line, code, text] of cases) {
      const { stdout, stderr, ...outcome } = await run(line);
      expect([line, outcome.code, stdout + stderr]).toEqual([
        line,
        code,
        expect.stringContaining(text),
      ]);
    }
    await untilReady();
  });

  it.each([
    ['as its commands are printed', {}],
    ['and the failure is removed too', { [marks.updateResult]: null }],
  ])("is updated again after a retry by Gardener's manual, %s", async (_, labels) => {
    const value = {
      type: 'InPlaceUpdate',
      status: 'True',
      reason: 'ReadyForUpdate',
      message: 'Retrying failed in-place update',
    };
    const body = [{ op: 'add', path: '/status/conditions/-', value }];
    await client.patch(
      resources.nodes,
      { name: 'm1' },
      { type: 'merge', body: { metadata: { labels } } },
    );
    await client.patch(resources.nodes, { name: 'm1' }, { type: 'json', body } as never, {
      subresource: 'status',
    });
    await roll(({ decisions }) => decisions.length === 0);
    expect([phaseOf('m1'), landscape.node('m1').status?.conditions?.length]).toEqual(['Ready', 2]);
    // The request is used up, so a second failure stays.
    await send('m1', 'attempt-started');
    await send('m1', 'update-failed');
    await roll(({ decisions }) => decisions.length === 0);
    expect(phaseOf('m1')).toBe('Failed');
  });
});

describe('a pool that its program finds up to date', () => {
  beforeEach(() => roll(({ isComplete }) => isComplete, { isUpdated: () => true }), 60_000);

  const description = (more: object) => ({
    [marks.nodesPool]: JSON.stringify({ labels: { pool: 'metal' }, target: 'v2', ...more }),
  });
  const addNode = (node: Node): unknown => landscape.cluster.store.put(resources.nodes, node);
  const refuseAllNamespaces = (): unknown =>
    landscape.cluster.faults.add({
      match: { resource: 'leases', verb: 'list' },
      times: 1,
      effect: { type: 'error', code: 403 },
    });

  it.each<[string, () => unknown, number, string]>([
    ['nothing changes', () => undefined, 0, 'Complete'],
    ["only the Lease's namespace may be listed", refuseAllNamespaces, 0, 'Complete'],
    [
      'no Lease may be listed',
      () => refuse(landscape, 'leases', 403),
      1,
      'there is no pool to wait for',
    ],
    ['the Lease has no description', () => changeLease({}, {}), 1, 'there is no pool to wait for'],
    [
      'its description is damaged',
      () => changeLease({ [marks.nodesPool]: '{' }),
      1,
      'there is no pool to wait for',
    ],
    [
      'its policy is of a later release',
      () => changeLease(description({ policy: { later: 1 } })),
      1,
      'policy cannot be read',
    ],
    [
      'its record is damaged',
      () => changeLease({ 'inplace.gardener.cloud/nodes-record': '{' }),
      1,
      "nodes-record of the pool's Lease",
    ],
    [
      'a node joins that the program has not seen',
      () => addNode(metal('m3')),
      1,
      'has not seen the last change of nodes',
    ],
    [
      "a node of Gardener's has its labels",
      () => addNode(metal('g1', { [marks.pool]: 'gpu' })),
      1,
      'Gardener updates g1',
    ],
  ])('status --wait if %s', async (_, change, code, text) => {
    change();
    const { stdout, stderr, ...outcome } = await run('status --wait --timeout 1ms');
    expect([outcome.code, stdout + stderr]).toEqual([code, expect.stringContaining(text)]);
  });

  it('status --wait for a pool by name says that a description is damaged', async () => {
    changeLease({ [marks.nodesPool]: '{' });
    const { code, stderr } = await run('status metal --wait --timeout 1ms');
    expect([code, stderr]).toEqual([1, expect.stringMatching(/is damaged.*STATE_UNKNOWN/)]);
  });

  it('is read from files, and offered by completion', async () => {
    const { stdout, stderr } = await runCommand(['status', '-o', 'name', '-f', '-'], {
      stdin: landscape.cluster.save(),
    });
    expect([stdout, stderr]).toEqual([
      landscape.cluster.store
        .list(resources.nodes)
        .map((node) => `node/${nameOf(node)}\n`)
        .join(''),
      expect.not.stringContaining('MachineDeployment'),
    ]);
    const words = [
      '__complete',
      'status',
      '--kubeconfig',
      landscape.kubeconfig,
      '--request-timeout',
      '1m',
      '--wait',
      '',
    ];
    expect((await runCommand(words)).stdout).toBe('metal\n:4\n');
  });
});
