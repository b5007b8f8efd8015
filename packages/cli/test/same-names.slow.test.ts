import { resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import { putPod } from './advice/situations.js';
import { type Landscape, startLandscape } from './landscape/landscape.js';
import { type PoolFixture, poolFixture } from './landscape/pools.js';
import { plainNode, plainPool, startPlainCluster } from './plain-pools/plain-cluster.js';

let landscape: Landscape;
afterEach(() => landscape.stop());
const run = (line: string) => landscape.inplace(...line.split(' '));

/** The pool `workers` of another namespace. Its objects are named as given. */
function workersIn(
  namespace: string,
  { deployment = 'workers-z1', set = 'workers-z1-old' },
): PoolFixture {
  const text = JSON.stringify(poolFixture('workers', 'Auto', 1))
    .replaceAll('shoot--dev--demo', namespace)
    .replaceAll('uid-', `uid-${namespace}-`)
    .replaceAll('"workers-1"', `"${namespace}-1"`)
    .replaceAll('"workers-z1"', `"${deployment}"`)
    .replaceAll('"workers-z1-old"', `"${set}"`);
  return JSON.parse(text) as PoolFixture;
}

describe('with -A and a pool of one name in several namespaces', () => {
  const start = async () => {
    const pools = [
      workersIn('a', {}),
      workersIn('b', { set: 'b-old' }),
      workersIn('c', { deployment: 'c-z1' }),
    ];
    landscape = await startLandscape(pools);
  };

  it.each([
    ['machinedeployment/c-z1', 'node/c-1\n'],
    ['machineset/b-old', 'node/b-1\n'],
  ])('%s means the pool of its own namespace', async (name, nodes) => {
    await start();
    expect((await run(`status ${name} -A -o name`)).stdout).toBe(nodes);
    expect((await run(`pause ${name} -A`)).stdout.match(/paused/g)).toHaveLength(1);
  });

  it.each([
    ['pause machinedeployment/workers-z1', 'a, b'],
    ['pause machineset/workers-z1-old', 'a, c'],
    ['hold machine/machine-workers-1', 'a, b, c'],
  ])('%s is refused', async (line, namespaces) => {
    await start();
    expect(await run(`${line} -A`)).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringContaining(`this name: ${namespaces} (USAGE)`),
    });
  });
});

describe('with an InPlacePool and a pool with Machines of one name', () => {
  const start = async () => {
    const pool = plainPool('gpu', { orchestrationType: 'Manual' });
    landscape = await startPlainCluster(
      [pool, plainNode('plain-1', pool, 'outdated')],
      [poolFixture('gpu', 'Manual', 1)],
    );
  };

  it.each([
    ['inplacepool/gpu', 'plain-1', 'gpu-1'],
    ['machinedeployment/gpu-z1', 'gpu-1', 'plain-1'],
  ])('--pool %s means only that one', async (pool, own, other) => {
    await start();
    expect((await run(`select --all --pool ${pool} --yes`)).stdout).toBe(`node/${own} selected\n`);
    expect((await run(`set-aside ${other} --because repair --pool ${pool}`)).stderr).toContain(
      '(NODE_UNKNOWN)',
    );
  });

  it('set-aside does not take an unknown InPlacePool for a pool that has lost its nodes', async () => {
    await start();
    expect((await run('set-aside gone-1 --because gone --pool inplacepool/cpu')).stderr).toContain(
      '(POOL_UNKNOWN)',
    );
  });
});

describe('with a node that is named like another pool', () => {
  const start = async () => {
    const pool = plainPool('hand-1');
    landscape = await startPlainCluster(
      [pool, plainNode('plain-1', pool, 'outdated')],
      [poolFixture('hand', 'Manual', 1)],
    );
    for (let index = 0; index < 9; index++) {
      landscape.cluster.store.put(resources.nodes, { metadata: { name: `other-${index}` } });
    }
    for (const node of ['hand-1', 'plain-1']) putPod(node)(landscape);
  };

  it.each([
    ['node/hand-1', 'node/hand-1', 'node/hand-1'],
    ['machine/machine-hand-1', 'node/hand-1', 'node/hand-1'],
    ['hand-1', 'pool/hand-1', 'node/plain-1'],
  ])(
    '%s is explained as %s, and drain-check finds the pod of %s',
    async (name, explained, checked) => {
      await start();
      expect((await run(`explain ${name} -o name`)).stdout).toBe(`${explained}\n`);
      expect((await run(`drain-check ${name} -o name`)).stdout).toBe(`${checked}\n`);
    },
  );
});
