import type { Node } from '@gardener-inplace/api';
import { afterEach, expect, it } from '@jest/globals';
import {
  after,
  change,
  failing,
  inPlace,
  putLease,
  renewed,
  shoot,
  withCondition,
  withMachines,
} from '../advice/situations.js';
import type { Landscape } from '../landscape/landscape.js';
import { namespace } from '../landscape/pools.js';

const failedInPlace = inPlace({}, 1);
const failedMachine = after(withMachines('Auto'), change('gpu-1', failing));

const controllerSeenAt = (where: string, time: string) =>
  putLease(where, 'gardener-inplace-controller', renewed(time));
const unreachable = (node: Node): Node => withCondition(node, 'Ready', 'Unknown');
const beingDeleted = (node: Node): Node => ({
  ...node,
  metadata: {
    ...node.metadata,
    finalizers: ['a.example/b'],
    deletionTimestamp: '2026-11-30T11:59:00Z',
  },
});

let landscape: Landscape;
afterEach(() => landscape.stop());

it.each([
  ['an InPlacePool', after(failedInPlace, controllerSeenAt('inplace', '11:59:58')), 'os-1'],
  ['a paused InPlacePool', after(failedInPlace, 'pause os'), 'os-1'],
  ['an InPlacePool that holds the node', after(failedInPlace, 'hold os-1'), 'os-1'],
  [
    'an InPlacePool that has set it aside',
    after(failedInPlace, 'set-aside os-1 --because repair'),
    'os-1',
  ],
  ['a pool with Machines', after(failedMachine, controllerSeenAt(namespace, '11:59:58')), 'gpu-1'],
  ['a Shoot without visible Machines', after(shoot(), change('gpu-1', failing)), 'gpu-1'],
])('reports a retry in %s', async (_, start, node) => {
  landscape = await start();
  expect((await landscape.inplace('retry', node, '--yes')).stdout).toBe(`node/${node} retried\n`);
});

it.each([
  [
    'no controller is active',
    after(failedInPlace, controllerSeenAt('inplace', '11:00:00')),
    'os-1',
  ],
  [
    'neither gardener-inplace-controller nor',
    after(failedMachine, controllerSeenAt(namespace, '11:00:00')),
    'gpu-1',
  ],
  ['spec.policy.soak: must be a duration', inPlace({ policy: { soak: 'x' } }, 1), 'os-1'],
  ['the node is unreachable', after(failedInPlace, change('os-1', unreachable)), 'os-1'],
  ['the node is unreachable', after(failedMachine, change('gpu-1', unreachable)), 'gpu-1'],
  ['the node is being deleted', after(failedInPlace, change('os-1', beingDeleted)), 'os-1'],
])('reports no retry, but that %s', async (reason, start, node) => {
  landscape = await start();
  const { code, stdout } = await landscape.inplace('retry', node, '--yes');
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining(`node/${node} is marked for a retry, but ${reason}`),
  ]);
});
