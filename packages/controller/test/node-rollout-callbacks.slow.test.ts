// How `runNodeRollout` treats a function `target` that returns nonsense, and how often it warns.
import { setTimeout } from 'node:timers/promises';
import { type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout } from '../src/index.js';
import { type AnyPool, startAnyPool } from './any-program.js';

let pool: AnyPool;
let stopping: AbortController;
let running: Promise<unknown>;
let updated: string[];
let isOver: boolean;

beforeEach(async () => {
  pool = await startAnyPool('runInPlacePools');
  stopping = new AbortController();
  updated = [];
  isOver = false;
});

afterEach(async () => {
  stopping.abort();
  await running.catch(() => undefined);
  await pool.stop();
});

async function start(target: NodeRolloutOptions['target']): Promise<void> {
  const options: NodeRolloutOptions = {
    client: pool.client,
    clock: pool.clock,
    labels: { pool: 'pool' },
    lease: { namespace: 'kube-system', name: 'firmware' },
    target,
    update: (node) => updated.push(nameOf(node)),
    onWarning: (text) => pool.warnings.push(text),
    isFinal: (plan) => plan.isComplete,
  };
  running = runNodeRollout(options, stopping.signal);
  void Promise.allSettled([running]).then(() => {
    isOver = true;
  });
  while (pool.cluster.watches.count < 5 && !isOver) await setTimeout(5);
}

const cordoned = (): readonly string[] =>
  (pool.cluster.store.list(resources.nodes) as readonly Node[])
    .filter(({ spec }) => spec?.unschedulable === true)
    .map(nameOf);

it.each([1, 3])(
  'waits for a valid target after update %i, with no node cordoned',
  async (count) => {
    let isMended = false;
    await start(() => (updated.length < count || isMended ? 'v2' : 'v2\n'));
    await pool.wait(3);
    expect([updated.length, cordoned(), isOver]).toEqual([count, [], false]);
    expect(pool.warnings).toEqual([expect.stringContaining('"target" has returned an invalid')]);

    isMended = true;
    await pool.until(() => isOver);
    expect([updated, await running]).toMatchObject([['a', 'b', 'c'], { isComplete: true }]);
  },
);

it('refuses an invalid first target under its own name', async () => {
  await start(() => 'v2\n');
  await pool.until(() => isOver);
  await expect(running).rejects.toThrow('runNodeRollout: "target" must be 1 to 200 ASCII');
});

it('does not repeat a warning during an outage, and finishes afterwards', async () => {
  await start('v2');
  const endOutage = pool.cluster.faults.add({
    match: { resource: 'leases' },
    effect: { type: 'error', code: 503, reason: 'ServiceUnavailable', message: 'etcd is down' },
  });
  await pool.wait(2);
  endOutage();
  await pool.until(() => isOver);

  expect(pool.warnings).not.toEqual([]);
  expect(pool.warnings).toEqual([...new Set(pool.warnings)]);
  expect(updated).toEqual(['a', 'b', 'c']);
});
