import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { Landscape } from './landscape/landscape.js';
import { namespace, poolFixture } from './landscape/pools.js';
import {
  failedNode,
  plainNode,
  plainPool,
  startPlainCluster,
} from './plain-pools/plain-cluster.js';
import { runCommand } from './run-command.js';

const os = plainPool('os');
const twin = plainPool('twin');
let landscape: Landscape;
const run = (line: string) => landscape.inplace(...line.split(' '));

beforeAll(async () => {
  const nodes = [failedNode('os-1', os), plainNode('plain-twin', twin, 'outdated')];
  landscape = await startPlainCluster(
    [os, twin, ...nodes],
    [poolFixture('hand', 'Manual', 1), poolFixture('twin', 'Auto', 1)],
  );
});
afterAll(() => landscape.stop());

const ofPools = [
  'status',
  'explain',
  'plan',
  'simulate',
  'drain-check',
  'pause --dry-run',
  'resume --dry-run',
];
const ofNodes = ['explain', 'drain-check', 'hold --dry-run', 'release --dry-run'];

it.each([
  [
    'os',
    ['pool/os', 'inplacepool/os', 'InPlacePool/os', 'inplacepools.inplace.gardener.cloud/os'],
    ofPools,
  ],
  ['hand', ['machinedeployment/hand-z1', 'MachineSet/hand-z1-old', `${namespace}/hand`], ofPools],
  [
    'os-1',
    ['node/os-1', 'nodes/os-1', 'Node/os-1'],
    [...ofNodes, 'retry --dry-run', 'set-aside --because repair --dry-run'],
  ],
  [
    'hand-1',
    ['Machine/machine-hand-1'],
    [...ofNodes, 'select --dry-run', 'set-aside --because repair --dry-run'],
  ],
  ['hand', ['pool/hand', 'MachineDeployment/hand-z1'], ['select --all --dry-run --pool']],
])('%s may be written as %j', async (plain, forms, commands) => {
  for (const command of commands) {
    const wanted = await run(`${command} ${plain}`);
    expect([command, wanted.code]).toEqual([command, 0]);
    for (const form of forms) {
      expect([command, form, await run(`${command} ${form}`)]).toEqual([command, form, wanted]);
    }
  }
});

it('explain takes every name that plan prints of an object that exists', async () => {
  const names = (await run('plan -o name')).stdout
    .split('\n')
    .filter((name) => name !== '' && !name.startsWith('MachineSet/'));
  expect(names).not.toEqual([]);
  for (const name of names) expect([name, (await run(`explain ${name}`)).code]).toEqual([name, 0]);
});

it.each([
  ['status inplacepool/twin -o name', 'node/plain-twin\n'],
  ['status machinedeployment/twin-z1 -o name', 'node/twin-1\n'],
  ['explain inplacepool/twin', expect.stringContaining('plain-twin')],
])('%s tells pools of one name apart', async (line, stdout) => {
  expect((await run(line)).stdout).toEqual(stdout);
});

it('looks a MachineDeployment up in stdin, and still has the objects', async () => {
  const given = { stdin: landscape.cluster.save() };
  expect(
    (await runCommand(['status', 'machinedeployment/hand-z1', '-o', 'name', '-f', '-'], given))
      .stdout,
  ).toBe('node/hand-1\n');
});

it.each([
  ['retry inplacepool/os --yes', 'inplacepool/os is not a node (USAGE)'],
  ['pause node/os-1', 'node/os-1 is not a pool (USAGE)'],
  ['pause inplacepool/hand', 'another kind or namespace (POOL_UNKNOWN)'],
  [`pause ${namespace}/os`, 'another kind or namespace (POOL_UNKNOWN)'],
  ['pause elsewhere/hand twin', `several namespaces: elsewhere, ${namespace} (USAGE)`],
  [`pause ${namespace}/hand elsewhere/twin`, `several namespaces: ${namespace}, elsewhere (USAGE)`],
  ['explain node/hand', 'no node has this name (NODE_UNKNOWN)'],
  ['pause machinedeployment/hand', '(POOL_UNKNOWN)'],
  ['hold machine/hand-1', '(NODE_UNKNOWN)'],
  ['roll inplacepool/twin --yes', 'an InPlacePool is rolled by its controller'],
  ['set-aside pool/shop --because accepted', 'where: workload pool/shop'],
])('%s is refused', async (line, text) => {
  expect(await run(line)).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(text) });
});

describe('--dry-run', () => {
  it.each([
    ['pause os --dry-run', ' (dry run)'],
    ['pause --dry-run os', ' (dry run)'],
    ['pause os --dry-run --exit-code', ' (dry run)'],
    ['pause os --dry-run server', ' (server dry run)'],
  ])('in %s changes nothing', async (line, suffix) => {
    const before = landscape.cluster.save();
    expect((await run(line)).stdout).toBe(`inplacepool/os paused${suffix}\n`);
    expect(landscape.cluster.save()).toBe(before);
  });
});
