import { marks, type Node } from '@gardener-inplace/api';
import { afterEach, expect, it } from '@jest/globals';
import * as given from '../advice/situations.js';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';
import { startPlainCluster } from '../plain-pools/plain-cluster.js';

const {
  after,
  change,
  draining,
  inPlace,
  marked,
  putLease,
  renewed,
  shoot,
  withCondition,
  withMachines,
} = given;

let landscape: Landscape;
afterEach(() => landscape.stop());

const holdOn = (name: string): string | undefined =>
  landscape.node(name).metadata?.annotations?.['inplace.gardener.cloud/hold'];
const cancel = (...words: readonly string[]) =>
  landscape.inplace('hold', ...words, '--cancel-drain');

const since = '2026-11-30T11:59:00Z';
const targetOf = (node: Node): string => node.metadata?.annotations?.[marks.target] ?? '';
const ordered = (node: Node): Node =>
  marked(
    node,
    { [marks.readyForUpdate]: 'true' },
    { [marks.readyFor]: `${targetOf(node)}@${since}`, [marks.readySince]: since },
  );
const retried = (node: Node): Node => {
  const attempt = {
    target: targetOf(node),
    bootID: 'boot',
    started: '2026-11-30T11:00:00Z',
    ended: '2026-11-30T11:10:00Z',
  };
  return marked(node, {}, { [marks.attempt]: JSON.stringify(attempt) });
};
const conducted = (node: Node): Node => ({
  ...marked(
    node,
    {},
    { [marks.cordonOwner]: 'inplace-conductor-gpu', [marks.drain]: JSON.stringify({ since }) },
  ),
  spec: { unschedulable: true },
});
const selected = (node: Node): Node => marked(node, { [marks.selected]: 'true' });
const takenUp = (node: Node): Node =>
  withCondition(selected(node), marks.inPlaceCondition, 'True', 'SelectedForUpdate');
const lease = (name: string) => putLease(namespace, name, renewed('11:59:58'));
const weLead = lease('gardener-inplace-controller');
const managerLeads = lease('machine-controller-manager');
const providerRuns = lease('machine-controller');

const inDrain = after(inPlace(), change('os-1', draining));
const manualInDrain = after(
  withMachines('Manual'),
  weLead,
  change('gpu-1', draining),
  change('gpu-1', selected),
);
const embedded = () => startPlainCluster([draining({ kind: 'Node', metadata: { name: 'n' } })]);

it.each<[string, given.Situation, string, string]>([
  ['an InPlacePool drains', inDrain, 'os-1', 'once its controller has seen'],
  [
    'a user has selected',
    after(inDrain, change('os-1', selected)),
    'os-1',
    'once its controller has seen',
  ],
  [
    'our controller drains',
    after(withMachines('Auto'), weLead, providerRuns, change('gpu-1', draining)),
    'gpu-1',
    'its controller',
  ],
  ['it drains in a manual pool', manualInDrain, 'gpu-1', 'its controller'],
  ['roll drains', after(shoot(), change('gpu-1', conducted)), 'gpu-1', 'once roll has seen'],
  ['an unknown program drains', embedded, 'n', 'its controller'],
  ['only waits', inPlace(), 'os-1', 'is not being drained'],
])('holds a node that %s', async (_, start, name, note) => {
  landscape = await start();
  const { code, stdout, stderr } = await cancel(name, '--reason', 'exam');
  expect([code, stdout, stderr]).toEqual([
    0,
    `node/${name} held until it is released\n`,
    expect.stringContaining(note),
  ]);
  expect(holdOn(name)).toBe('{"reason":"exam","cancelDrain":true}');
});

it.each<[string, given.Situation, string, string]>([
  [
    'has its order',
    after(inDrain, change('os-1', ordered)),
    'os-1',
    'its update has been ordered (UPDATE_RUNNING)',
  ],
  ['has failed', inPlace({}, 1), 'os-1', 'its update has failed'],
  ['is retried', after(inDrain, change('os-1', retried)), 'os-1', 'half updated'],
  [
    'roll has handed over',
    after(shoot(), change('gpu-1', selected)),
    'gpu-1',
    "Gardener's own components drain this node",
  ],
  [
    'a machine controller drains',
    after(shoot(), change('gpu-1', takenUp)),
    'gpu-1',
    'NOT_SUPPORTED',
  ],
  [
    'a machine controller is about to drain',
    after(manualInDrain, providerRuns),
    'gpu-1',
    'NOT_SUPPORTED',
  ],
  [
    'waits under machine-controller-manager',
    after(withMachines('Auto'), managerLeads),
    'gpu-1',
    'NOT_SUPPORTED',
  ],
  [
    'gardenlet drains',
    after(
      shoot(),
      change('gpu-1', (node) => marked(node, {}, { [marks.gardenletNeedsDrain]: 'true' })),
    ),
    'gpu-1',
    'NOT_SUPPORTED',
  ],
])('refuses a node that %s', async (_, start, name, reason) => {
  landscape = await start();
  const { code, stderr } = await cancel(name);
  expect([code > 0, stderr, holdOn(name)]).toEqual([
    true,
    expect.stringContaining(reason),
    undefined,
  ]);
});

it('checks all nodes before it holds one', async () => {
  landscape = await after(inPlace({}, 1), change('os-2', draining))();
  expect([(await cancel('os-2', 'os-1')).code > 0, holdOn('os-2')]).toEqual([true, undefined]);
});

it.each(['client', 'server'])('--dry-run=%s changes nothing', async (mode) => {
  landscape = await inDrain();
  expect([(await cancel('os-1', `--dry-run=${mode}`)).stdout, holdOn('os-1')]).toEqual([
    expect.stringContaining('dry run'),
    undefined,
  ]);
});

it.each<[string, (node: Node) => Node, string | undefined]>([
  ['refuses if the order lands', ordered, undefined],
  [
    'tries again if something else lands',
    (node) => marked(node, { other: 'true' }),
    '{"cancelDrain":true}',
  ],
])('%s between its check and its write', async (_, how, expected) => {
  landscape = await inDrain();
  const stop = landscape.cluster.onRequest(({ verb }) => {
    if (verb !== 'patch') return;
    stop();
    landscape.changeNode('os-1', how);
  });
  const { code } = await cancel('os-1');
  expect([code === 0, holdOn('os-1')]).toEqual([expected !== undefined, expected]);
});

it.each<[string, given.Situation, string]>([
  ['a drain that moves', inDrain, 'status'],
  ['a drain that is already canceled', after(inDrain, 'hold os-1 --cancel-drain'), 'explain os-1'],
  ['a retry', after(inDrain, change('os-1', retried)), 'explain os-1'],
])('%s gets no advice to cancel it', async (_, start, line) => {
  landscape = await start();
  const { stdout } = await landscape.inplace(...line.split(' '));
  expect([stdout.includes('Draining'), stdout.includes('--cancel-drain')]).toEqual([true, false]);
});

it.each(['hold os-1 --until 2026-12-01T18:00:00Z --reason exam', 'explain os-1'])(
  'the advice of %s keeps the hold',
  async (line) => {
    landscape = await after(inDrain, 'hold os-1 --until 2026-12-01T18:00:00Z --reason exam')();
    const { stdout, stderr } = await landscape.inplace(...line.split(' '));
    expect(stdout + stderr).toContain(
      'hold os-1 --cancel-drain --until 2026-12-01T18:00:00Z --reason=exam',
    );
  },
);

it('a plain hold names the flag only while a drain is running that it does not stop', async () => {
  landscape = await after(inDrain, change('os-2', draining), change('os-2', ordered))();
  const warnings = await Promise.all(
    ['os-1', 'os-2', 'os-3'].map(async (name) => (await landscape.inplace('hold', name)).stderr),
  );
  expect(warnings.map((text) => text.includes('--cancel-drain'))).toEqual([true, false, false]);
  expect(holdOn('os-1')).toBe('{}');
});
