import { type InPlacePool, marks, resources } from '@gardener-inplace/api';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { failedNode, plainNode, plainPool, startPlainCluster } from './plain-cluster.js';

const workers = plainPool('workers');
const hand = plainPool('hand', { orchestrationType: 'Manual' });

let landscape: Landscape;
const run = (line: string) => landscape.inplace(...line.split(' '));
const isPaused = (name: string) =>
  (landscape.cluster.store.get(resources.inPlacePools, { name }) as unknown as InPlacePool).spec
    .paused;

beforeEach(async () => {
  const shared = plainNode('both', hand, 'up-to-date', workers.spec.nodeSelector.matchLabels);
  const nodes = [
    plainNode('w1', workers, 'outdated'),
    failedNode('w2', workers),
    plainNode('h1', hand, 'outdated'),
    plainNode('h2', hand),
    shared,
  ];
  landscape = await startPlainCluster([workers, hand, ...nodes]);
});
afterEach(() => landscape.stop());

it.each([
  ['select h1 --yes', 'node/h1 selected', 'h1', ': Selected'],
  ['select --all --yes', 'node/h1 selected', 'h1', ': Selected'],
  ['retry w2 --yes', 'node/w2 retried', 'w2', ': Draining'],
  ['hold w1', 'node/w1 held until it is released', 'w1', 'HELD: '],
  ['release w1', 'node/w1 unchanged', 'w1', ': Candidate'],
  ['set-aside w2 --because repair', 'node/w2 set aside as repair', 'w2', 'SET_ASIDE: '],
  [
    'set-aside both --because repair --pool hand',
    'node/both set aside as repair',
    'h1',
    ': Candidate',
  ],
  ['pause workers', 'inplacepool/workers paused', 'w1', 'PAUSED: '],
  [
    'pause workers --dry-run=server',
    'inplacepool/workers paused (server dry run)',
    'w1',
    'NO_FREE_SLOT: ',
  ],
])('%s prints "%s"', async (line, result, subject, explained) => {
  const waitNote = expect.stringMatching(/^note: a selected node waits for .*\n$/);
  const stderr = line.startsWith('select') ? waitNote : '';
  expect(await run(line)).toEqual({ code: 0, stdout: `${result}\n`, stderr });
  expect((await run(`explain ${subject}`)).stdout).toContain(explained);
});

it.each([
  ['select w1 --yes', 'the pool selects its nodes automatically'],
  ['select h2 --yes', 'see kubectl inplace explain h2'],
  ['select both --yes', 'see kubectl inplace explain both'],
  ['retry w1 --yes', 'its update did not fail'],
  ['pause nope', 'available pools: hand, workers'],
  ['roll workers --yes', 'follow the rollout with kubectl inplace status workers --watch'],
  ['roll hand --yes --follow', 'select nodes as shown by kubectl inplace status hand'],
])('%s is refused with "%s"', async (line, text) => {
  expect(await run(line)).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(text) });
  expect(landscape.node('both').metadata?.labels?.[marks.selected]).toBeUndefined();
});

it('resumes a pool, and takes a decision back', async () => {
  await run('pause workers');
  await run('set-aside w2 --because repair');
  expect((await run('resume workers')).stdout).toBe('inplacepool/workers resumed\n');
  expect((await run('set-aside w2 --undo')).stdout).toBe('node/w2 counts again\n');
  expect([isPaused('workers'), (await run('resume workers --exit-code')).code]).toEqual([
    undefined,
    3,
  ]);
});

it("takes a name that pools of both kinds have for Gardener's", async () => {
  await landscape.stop();
  landscape = await startPlainCluster([workers], [poolFixture('workers', 'Auto', 1)]);
  expect((await run('pause workers')).stderr).toContain('name it as inplacepool/workers');
  expect(isPaused('workers')).toBeUndefined();
  await run('pause inplacepool/workers');
  expect(isPaused('workers')).toBe(true);
});

it('releases a failed node only once no pool selects it', async () => {
  expect(await run('release w2 --failed')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('the InPlacePool workers selects'),
  });
  landscape.cluster.store.remove(resources.inPlacePools, { name: 'workers' });
  for (const line of ['status', 'explain w2', 'retry w2 --yes']) {
    expect((await run(line)).stderr).toMatch(
      /its update has failed \(disk full\), and its InPlacePool is gone.*release w2 --failed/s,
    );
  }
  expect((await run('release w2 --failed --dry-run=server')).stdout).toBe(
    'node/w2 released (server dry run)\n',
  );
  expect(landscape.node('w2').metadata?.annotations?.[marks.target]).toBeDefined();
  expect(await run('release w2 --failed')).toEqual({
    code: 0,
    stdout: 'node/w2 released\n',
    stderr: '',
  });
  const { metadata, spec } = landscape.node('w2');
  expect([metadata?.annotations?.[marks.target], spec?.unschedulable ?? false]).toEqual([
    undefined,
    false,
  ]);
  expect(await run('release w2 --failed --exit-code')).toMatchObject({
    code: 3,
    stdout: 'node/w2 unchanged\n',
  });
});

it.each([
  [4, 0],
  [5, 1],
])('after %i conflicts in a row, release --failed exits with %i', async (times, code) => {
  landscape.cluster.store.remove(resources.inPlacePools, { name: 'workers' });
  landscape.cluster.faults.add({
    match: { verb: 'patch', resource: 'nodes' },
    times,
    effect: { type: 'error', code: 409, reason: 'Conflict' },
  });
  expect((await run('release w2 --failed')).code).toBe(code);
});
