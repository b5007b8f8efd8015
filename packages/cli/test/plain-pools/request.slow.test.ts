import { marks, type Node, resources } from '@gardener-inplace/api';
import { mergePatch } from '@gardener-inplace/api/helpers';
import { type NodeEvent, transitionNode } from '@gardener-inplace/node-state';
import { hostReportOf } from '@gardener-inplace/node-state/agent';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { poolFixture } from '../landscape/pools.js';
import { plainNode, plainPool, startPlainCluster } from './plain-cluster.js';

const metal = plainPool('metal');
const hand = plainPool('hand', { orchestrationType: 'Manual' });

let landscape: Landscape;
const run = (line: string) => landscape.inplace(...line.split(' '));
const requestOn = (name: string) =>
  landscape.node(name).metadata?.annotations?.[marks.updateRequest];
const patch = (name: string, body: object) =>
  landscape.cluster.store.put(resources.nodes, mergePatch(landscape.node(name), body) as Node);
const annotate = (name: string, annotations: object) => patch(name, { metadata: { annotations } });
const report = (name: string, fields: object) =>
  annotate(name, {
    [marks.hostReport]: JSON.stringify({ ...hostReportOf(landscape.node(name)), ...fields }),
  });

function advance(name: string, ...events: readonly NodeEvent[]): void {
  const target = `${hostReportOf(landscape.node(name))!.revision}:0+1`;
  for (const event of events) {
    const next = transitionNode(landscape.node(name), event, {
      now: '2026-11-30T11:59:00Z',
      target,
      vocabulary: 'gep',
    });
    if (!next.ok) throw new Error(next.error.detail);
    for (const { body } of next.patches) patch(name, body);
  }
}

beforeEach(async () => {
  const nodes = [
    plainNode('m1', metal, 'up-to-date'),
    plainNode('old', metal, 'up-to-date'),
    plainNode('both', hand, 'up-to-date', metal.spec.nodeSelector.matchLabels),
    plainNode('alone', plainPool('gone')),
  ];
  landscape = await startPlainCluster([metal, hand, ...nodes], [poolFixture('gpu', 'Auto', 1)]);
  for (const name of ['m1', 'both']) report(name, { agentLevel: 5 });
});
afterEach(() => landscape.stop());

it('requests an update once, and shows what it waits for', async () => {
  expect(await run('request m1 --reason fan --yes')).toEqual({
    code: 0,
    stdout: 'node/m1 update requested\n',
    stderr: '',
  });
  expect(await run('request m1 --exit-code')).toEqual({
    code: 3,
    stdout: 'node/m1 unchanged\n',
    stderr: '',
  });
  expect((await run('status')).stdout).toContain(
    'pool metal: an update of m1 is requested (pool=metal fan); it waits until its agent',
  );
  report('m1', { state: 'outdated', onRequest: true });
  advance('m1', 'template-changed');
  await run('pause metal');
  for (const line of ['status', 'explain m1']) {
    expect((await run(line)).stdout).toMatch(/m1 is requested.*paused/s);
  }
});

it('names the pool of a shared node', async () => {
  expect((await run('request both --pool hand --yes')).stderr).toContain(
    'kubectl inplace select both --pool hand',
  );
  expect((await run('request both --pool metal --yes')).stderr).toContain(
    'already has a request for pool hand',
  );
  expect(requestOn('both')).toBe('pool=hand');
});

it.each(['client', 'server'])('changes nothing in a %s dry run', async (kind) => {
  expect([(await run(`request m1 --dry-run=${kind}`)).stdout, requestOn('m1')]).toEqual([
    expect.stringContaining('dry run'),
    undefined,
  ]);
});

it.each([
  ['both --yes', 'name one with --pool'],
  ['--pool hand --yes', 'does not obey pool hand'],
  ['old --yes', 'does not know requests'],
  ['gpu-1 --yes', 'pool gpu is not an InPlacePool'],
  ['alone --yes', 'not in an in-place pool'],
  ['missing --yes', 'NODE_UNKNOWN'],
  ['--reason fan', 'NOT_CONFIRMED'],
])('refuses m1 %s: %s', async (rest, why) => {
  expect([(await run(`request m1 ${rest}`)).stderr, requestOn('m1')]).toEqual([
    expect.stringContaining(why),
    undefined,
  ]);
});

it.each([
  ['both', 'true', 'it names none of the pools hand'],
  ['m1', 'pool=hand', 'pool hand does not select the node'],
  ['alone', 'pool=hand', 'pool hand does not select the node'],
  ['old', 'true', 'the agent on old does not know requests'],
])('status says why %s ignores "%s", which can be withdrawn', async (name, value, why) => {
  annotate(name, { [marks.updateRequest]: value });
  expect((await run('status')).stdout).toContain(
    `the request to update ${name} is ignored: ${why}`,
  );
  expect([(await run(`request ${name} --undo`)).stdout, requestOn(name)]).toEqual([
    `node/${name} request withdrawn\n`,
    undefined,
  ]);
});

it('withdraws a request until the drain has ended', async () => {
  await run('request m1 --yes');
  advance('m1', 'template-changed', 'slot-granted');
  expect((await run('request m1 --undo --dry-run=server')).code).toBe(0);
  advance('m1', 'drained');
  expect(await run('request m1 --undo')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('too late'),
  });
  expect(requestOn('m1')).toBe('pool=metal');
});

it('says that a cordoned node waits', async () => {
  patch('m1', { spec: { unschedulable: true } });
  expect((await run('request m1 --yes')).stderr).toContain('set skipForeignCordons: false');
});
