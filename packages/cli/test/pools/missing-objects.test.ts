import { marks, resources } from '@gardener-inplace/api';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { type Landscape, startLandscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { plainNode, plainPool } from '../plain-pools/plain-cluster.js';
import { runCommand } from '../run-command.js';

const withKind = (kind: string, ...objects: readonly object[]): readonly object[] =>
  objects.map((object) => ({ ...object, kind }));

const gpu = poolFixture('gpu', 'Auto', 2);
const deployments = withKind('MachineDeployment', gpu.deployment);
const machineSets = withKind('MachineSet', gpu.oldSet);
const machines = withKind('Machine', ...gpu.machines);
const nodes = withKind('Node', ...gpu.nodes);
const edge = withKind('InPlacePool', plainPool('edge'));
const edgeNodes = withKind('Node', plainNode('edge-1', plainPool('edge'), 'outdated'));
const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' } };
const nodeInNoPool = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' } };

const list = (items: readonly object[]): string =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
const fromFiles = (command: string, stdin: string) =>
  runCommand([...command.split(' '), '-f', '-'], { stdin });
const failure = (message: string) => ({
  code: 1,
  stdout: '',
  stderr: expect.stringContaining(message),
});

const aboutNodes = ['status', 'explain gpu', 'plan', 'simulate', 'lint', 'drain-check', 'features'];
const aboutManifests = [
  'validate',
  'impact',
  'next',
  'path --to 1.35',
  'config-secret --pool workers',
];

describe.each([...aboutNodes, ...aboutManifests])('%s', (command) => {
  it.each([
    ['an empty file', ''],
    ['a List without items', list([])],
    ['only other kinds', list([service])],
    ['an empty object', '{}'],
  ])('fails for %s', async (_title, stdin) => {
    expect(await fromFiles(command, stdin)).toMatchObject({ code: 1 });
  });
});

it.each(aboutNodes)('%s fails for pools without their nodes', async (command) => {
  const stdin = list([...deployments, ...machineSets, ...machines, ...edge]);
  expect(await fromFiles(command, stdin)).toEqual(failure('error: '));
});

it.each(aboutNodes)('%s fails if one of the nodes has no kind', async (command) => {
  const stdin = list([...nodes, { metadata: { name: 'a' }, spec: {} }]);
  expect(await fromFiles(command, stdin)).toEqual(failure('kind\n  help: correct the field'));
});

describe.each(['status', 'plan', 'simulate'])('%s', (command) => {
  it.each([
    ['Node', [...deployments, ...machineSets, ...machines]],
    ['Node', edge],
    ['MachineSet', [...deployments, ...machines, ...nodes]],
    ['Machine', [...deployments, ...machineSets, ...nodes]],
    ['InPlacePool', edgeNodes],
    ['MachineDeployment of an in-place pool', [nodeInNoPool]],
  ])('says that the files contain no %s', async (kind, items) => {
    expect(await fromFiles(command, list(items))).toEqual(
      failure(`error: the files contain no ${kind} (NO_OBJECT)`),
    );
  });

  it.each([
    ['a pool of a Shoot', [...deployments, ...machineSets, ...machines, ...nodes]],
    ['an InPlacePool', [...edge, ...edgeNodes]],
  ])('reads %s beside other kinds', async (_title, items) => {
    expect(await fromFiles(command, list([service, ...items]))).toMatchObject({ code: 0 });
  });

  it('names a single node that is missing', async () => {
    const items = [...deployments, ...machineSets, ...machines, ...nodes.slice(1)];
    expect(await fromFiles(command, list(items))).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('no Node for gpu-1, so these machines count as unavailable'),
    });
  });
});

it.each([
  ['status', 0],
  ['lint', 0],
  ['validate', 0],
  ['plan', 1],
])("%s exits for a Shoot's nodes alone with %i", async (command, code) => {
  const node = { ...nodeInNoPool, metadata: { name: 'a', labels: { [marks.pool]: 'gpu' } } };
  expect(await fromFiles(command, list([service, node]))).toMatchObject({ code });
});

it('lint gives no all-clear if it has skipped a part of the files', async () => {
  expect((await fromFiles('lint', list([...nodes, { error: 'timeout' }]))).stdout).toContain(
    'the check may be incomplete: parts of the files were skipped',
  );
});

describe('a cluster', () => {
  let landscape: Landscape;
  beforeAll(async () => {
    landscape = await startLandscape([]);
  });
  afterAll(() => landscape.stop());

  it.each([
    ...aboutNodes.filter((command) => command !== 'status' && command !== 'lint'),
    'status --wait',
    'select --all --yes',
    'select a --yes',
    'hold a',
    'release a',
    'release a --failed',
    'retry a --yes',
    'request a --yes',
    'set-aside a --because gone',
    'set-aside a --undo',
    'pause gpu',
    'resume gpu',
    'roll gpu --yes',
    'roll gpu --dry-run=client',
    'next demo',
  ])('without any object fails %s', async (command) => {
    expect(await landscape.inplace(...command.split(' '))).toMatchObject({ code: 1 });
  });

  it.each([
    ['status', { stdout: '', stderr: 'No in-place pools found.\n' }],
    ['lint', { stdout: 'The cluster has no nodes, so nothing was checked.\n', stderr: '' }],
  ])('without any object makes %s say so', async (command, output) => {
    expect(await landscape.inplace(command)).toEqual({ code: 0, ...output });
  });

  it.each([
    ['plan', 1],
    ['simulate', 1],
    ['select --all --yes', 1],
    ['lint', 0],
    ['features', 0],
  ])('with a node but no pool ends %s with %i', async (command, code) => {
    landscape.cluster.store.put(resources.nodes, nodeInNoPool);
    expect(await landscape.inplace(...command.split(' '))).toMatchObject({ code });
  });
});
