import { marks, resources } from '@gardener-inplace/api';
import { afterEach, describe, expect, it } from '@jest/globals';
import type { Landscape } from '../landscape/landscape.js';
import { plainPool, startPlainCluster } from '../plain-pools/plain-cluster.js';
import {
  after,
  change,
  claimed,
  failedWorkload,
  failing,
  inPlace,
  leased,
  lostNode,
  marked,
  recording,
  withMachines,
} from './situations.js';

let landscape: Landscape;
afterEach(() => landscape.stop());

async function output(line: string): Promise<string> {
  const { stdout, stderr } = await landscape.inplace(...line.split(' '));
  return stdout + stderr;
}

it.each([
  ['an InPlacePool with a failed node', inPlace({}, 1)],
  ['an InPlacePool that has lost a node', after(inPlace(), recording(lostNode))],
  ['an InPlacePool with a failed workload', after(inPlace(), recording(failedWorkload))],
  ['a pool with Machines', after(withMachines('Auto'), change('gpu-1', failing))],
  ['a pool under runNodeRollout', leased((node) => failing(claimed(node, 'v2')))],
])('no command gives the all-clear for %s that needs manual action', async (_, start) => {
  landscape = await start();
  for (const line of ['status', 'plan', 'lint', 'simulate']) {
    expect([line, await output(line)]).toEqual([
      line,
      expect.not.stringMatching(/nothing to do|no problems|no action needed/i),
    ]);
  }
  for (const line of ['plan', 'lint']) expect(await output(line)).toContain('needs manual action');
});

it('lint gives it for a healthy rollout, also to a user who may only list nodes', async () => {
  landscape = await inPlace()();
  expect(await output('lint')).toBe('No problems found.\n');
  for (const resource of ['inplacepools', 'pods', 'leases']) {
    landscape.cluster.faults.add({
      match: { resource },
      effect: { type: 'error', code: 403, reason: 'Forbidden' },
    });
  }
  expect(await output('lint')).toBe('No problems found.\n');
});

it.each(['explain os', 'explain os-1'])(
  '%s prints the alert for a failed workload once',
  async (line) => {
    landscape = await after(inPlace(), recording(failedWorkload))();
    const text = await output(line);
    expect(text).toContain('needs manual action (PODS_NOT_STARTING)');
    expect(text.match(/apps\/shop failed at/g)).toHaveLength(1);
  },
);

it('explain counts a failed node as failed', async () => {
  landscape = await inPlace({}, 1)();
  expect(await output('explain os')).toContain('unavailable: 1 (0 selected, 1 failed, 0 down)');
});

const withoutNodes = (started: Landscape) =>
  ['m1', 'm2'].forEach((name) => started.cluster.store.remove(resources.nodes, { name }));

it.each([
  [
    'os',
    () => startPlainCluster([plainPool('os')]),
    'the pool has no nodes; check spec.nodeSelector',
  ],
  [
    'metal',
    after(leased(), withoutNodes),
    'the pool has no nodes; check that nodes have the labels pool=metal',
  ],
])('says why the empty pool %s waits', async (name, start, reason) => {
  landscape = await start();
  for (const line of ['status', `explain ${name}`]) expect(await output(line)).toContain(reason);
  expect(
    (await landscape.inplace('status', '--wait', '--timeout', '1ms')).stderr.split('\n')[0],
  ).toContain(reason);
});

describe('a long sentence', () => {
  const message = 'the package manager gave up. '.repeat(8).trim();
  const verbose = (name: string) =>
    change(name, (node) => marked(node, {}, { [marks.updateFailureMessage]: message }));
  const rowsOf = (text: string): readonly string[] =>
    text.split('\n').filter((line) => line.startsWith('os-'));

  it('is printed below the table of status, and in its row with -o wide', async () => {
    landscape = await after(inPlace({}, 1), verbose('os-1'))();
    const text = await output('status');
    expect(rowsOf(text)[0]).toMatch(/FAILED$/);
    expect(text).toContain(
      `\nFAILED: os-1\n  ${message}\n  fix the cause, then run kubectl inplace retry os-1\n`,
    );
    expect(rowsOf(await output('status -o wide'))[0]).toContain(message);
  });
});
