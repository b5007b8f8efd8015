// Programs on `runNodeRollout` that have the same nodes as each other, or as an InPlacePool.
import { setTimeout } from 'node:timers/promises';
import { marks, type Node, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { sleep } from '@gardener-inplace/kube-runtime/internal';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type NodeRolloutOptions, runNodeRollout } from '../src/index.js';
import { type AnyPool, eventsOf, startAnyPool } from './any-program.js';

const all = ['a', 'b', 'c'];
const ownerKey = 'inplace.gardener.cloud/candidate-of';

let pool: AnyPool;
let stops: (() => Promise<unknown>)[] = [];
/** The most nodes that were cordoned at one time. */
let mostCordoned = 0;

afterEach(async () => {
  await Promise.all(stops.map((stop) => stop()));
  await pool.stop();
});

const nodes = (): readonly Node[] => pool.cluster.store.list(resources.nodes) as readonly Node[];
const annotationOf = (key: string) => nodes().map(({ metadata }) => metadata?.annotations?.[key]);

/** The cluster has an InPlacePool for all nodes, whose controller runs after `pool.start()`. */
async function startCluster(): Promise<void> {
  pool = await startAnyPool('runInPlacePools');
  stops = [];
  mostCordoned = 0;
  pool.cluster.onWrite(() => {
    const cordoned = nodes().filter(({ spec }) => spec?.unschedulable === true);
    mostCordoned = Math.max(mostCordoned, cordoned.length);
  });
}

/** Starts a job whose updates take ten seconds. It ends once it is complete. */
async function startJob(name: string, target: string, more: Partial<NodeRolloutOptions> = {}) {
  const stopping = new AbortController();
  const job = {
    updated: [] as string[],
    warnings: [] as string[],
    state: '',
    isOver: false,
    stop: (): Promise<unknown> => {
      stopping.abort();
      return running;
    },
  };
  const watches = pool.cluster.watches.count;
  const running: Promise<unknown> = runNodeRollout(
    {
      client: pool.client,
      clock: pool.clock,
      labels: { pool: 'pool' },
      lease: { namespace: 'kube-system', name },
      target,
      async update(node, _, signal) {
        job.updated.push(nameOf(node));
        await sleep(pool.clock, 10_000, signal);
      },
      onWarning: (text) => job.warnings.push(text),
      onApplied: (plan) => {
        job.state = plan.poolStatus.state;
      },
      isFinal: (plan) => plan.isComplete,
      ...more,
    },
    stopping.signal,
  ).then(() => {
    job.isOver = true;
  });
  stops.push(job.stop);
  while (pool.cluster.watches.count < watches + 5 && !job.isOver) await setTimeout(5);
  return job;
}

async function runJob(...args: Parameters<typeof startJob>): Promise<readonly string[]> {
  const job = await startJob(...args);
  await pool.until(() => job.isOver);
  while (pool.cluster.watches.count > 0) await setTimeout(5);
  return job.updated;
}

describe('jobs that run one after the other', () => {
  it.each([
    ['the same target', '2027-01'],
    ['different targets', '2.4.1'],
  ])('each update every node once, with %s', async (_, target) => {
    await startCluster();
    const runs = [
      await runJob('certificates', '2027-01'),
      await runJob('patches', target),
      await runJob('certificates', '2027-01'),
      await runJob('patches', target),
    ];
    expect(runs).toEqual([all, all, [], []]);
    expect(annotationOf(marks.reachedTarget)).toEqual([target, target, target]);
  });

  it('take a note without an owner for their own', async () => {
    await startCluster();
    await pool.annotate('b', { [marks.reachedTarget]: 'v2' });
    expect(await runJob('firmware', 'v2')).toEqual(['a', 'c']);
  });

  it('do not repeat their updates after those of an InPlacePool', async () => {
    await startCluster();
    await runJob('firmware', 'v2');
    await pool.start();
    await pool.until(() => eventsOf(pool).includes('RolloutCompleted'));
    await pool.end();
    while (pool.cluster.watches.count > 0) await setTimeout(5);
    expect([pool.updated, await runJob('firmware', 'v2')]).toEqual([all, []]);
  });
});

describe('two programs at once', () => {
  it.each([
    ['at the same moment', 0, 'v2'],
    ['during an update of the first', 1, 'v2'],
    ['when the first has one node left', 3, 'v3'],
  ])('take turns if the second starts %s', async (_, headStart, target) => {
    await startCluster();
    const first = await startJob('first', 'v2');
    await pool.until(() => first.updated.length >= headStart);
    const second = await startJob('second', target);
    await pool.until(() => first.isOver && second.isOver);

    expect([first.updated, second.updated, mostCordoned]).toEqual([all, all, 1]);
    expect([...first.warnings, ...second.warnings]).toEqual([
      expect.stringMatching(/^the rollout kube-system\/(first|second) came first, and has not fin/),
    ]);
    expect(annotationOf(ownerKey)).toEqual([undefined, undefined, undefined]);
  });

  it('both finish if each has marked some of the nodes', async () => {
    await startCluster();
    for (const [name, job] of Object.entries({ a: 'first', b: 'second', c: 'first' })) {
      const annotations = { [ownerKey]: `kube-system/${job}` };
      const body = { metadata: { annotations, labels: { [marks.candidate]: 'true' } } };
      await pool.client.patch(resources.nodes, { name }, { type: 'merge', body });
    }
    const jobs = [await startJob('first', 'v2'), await startJob('second', 'v2')];
    await pool.until(() => jobs.every(({ isOver }) => isOver));
    expect([...jobs.map(({ updated }) => updated.toSorted()), mostCordoned]).toEqual([all, all, 1]);
  });

  it('one updates a node that the other has set aside', async () => {
    await startCluster();
    const first = await runJob('first', 'v2', { setAside: () => ({ b: { as: 'repair' } }) });
    expect([first, await runJob('second', 'v2')]).toEqual([['a', 'c'], all]);
  });

  it('one reports a rollout that is gone, and finishes once its name is removed', async () => {
    await startCluster();
    const gone = await startJob('gone', 'v2', { policy: { canary: 1, soak: '24h' } });
    await pool.until(() => gone.updated.length === 1);
    await pool.wait(1);
    await gone.stop();
    while (pool.cluster.watches.count > 0) await setTimeout(5);

    const job = await startJob('second', 'v3');
    await pool.wait(35);
    await pool.wait(35);
    expect([job.updated, job.state]).toEqual([[], 'stopped']);
    expect(job.warnings.at(-1)).toContain(`remove the annotation ${ownerKey}`);

    for (const name of all) await pool.annotate(name, { [ownerKey]: null });
    await pool.until(() => job.isOver);
    expect(job.updated.toSorted()).toEqual(all);
  });
});

describe('a program beside an InPlacePool', () => {
  const isPoolComplete = (): boolean => eventsOf(pool).includes('RolloutCompleted');

  it.each([
    ['is complete', isPoolComplete],
    ['is updating a node', () => pool.updated.length === 1],
    ['has just started', () => true],
  ])('updates every node once if it starts when the pool %s', async (_, isTimeToStart) => {
    await startCluster();
    await pool.start();
    await pool.until(isTimeToStart);
    const job = await startJob('firmware', 'v2');
    await pool.until(() => job.isOver && isPoolComplete());
    expect([job.updated, pool.updated, mostCordoned]).toEqual([all, all, 1]);
  });

  it('makes a later pool wait, which says so', async () => {
    await startCluster();
    await pool.start();
    const pause = (paused: boolean, name: string) =>
      pool.client.patch(
        resources.leases,
        { namespace: 'kube-system', name },
        {
          type: 'merge',
          body: { metadata: { annotations: { [marks.paused]: String(paused) } } },
        },
      );
    await pool.until(isPoolComplete);
    const job = await startJob('firmware', 'v2');
    await pool.until(() => job.updated.length === 1);
    await pause(true, 'firmware');
    await pool.wait(1);

    pool.updated.length = 0;
    for (const name of all) await pool.annotate(name, { 'example.com/kernel': 'new' });
    await pool.wait(2);
    const stored = pool.cluster.store.list(resources.inPlacePools);
    expect(JSON.stringify(stored)).toContain('the rollout kube-system/firmware came first');
    expect(pool.updated).toEqual([]);

    await pause(false, 'firmware');
    await pool.until(() => job.isOver && pool.updated.length === 3);
    expect([job.updated, mostCordoned]).toEqual([all, 1]);
  });
});
