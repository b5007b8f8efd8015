import { setTimeout } from 'node:timers/promises';
import { marks, type Node, resources } from '@gardener-inplace/api';
import {
  type KubeClient,
  KubeError,
  type KubeObject,
  type Resource,
  type WatchOptions,
} from '@gardener-inplace/kube-runtime';
import type { PoolPolicy } from '@gardener-inplace/rollout';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type AnyPool, eventsOf, programs, startAnyPool } from './any-program.js';

let pool: AnyPool;
afterEach(() => pool.stop());

const happened = (event: string) => (): boolean => eventsOf(pool).includes(event);
const noteOf = (wanted: string): string | undefined =>
  pool.events.find(({ reason }) => reason === wanted)?.note;
const hold = 'inplace.gardener.cloud/hold';
const wholeRollout = [
  'RolloutStarted',
  'NodeReleased a',
  'NodeReleased b',
  'NodeReleased c',
  'RolloutCompleted',
];

const deny = (name: string): (() => void) =>
  pool.cluster.faults.add({
    match: { resource: 'nodes', verb: 'patch', name, userAgent: /program/ },
    effect: { type: 'error', code: 403, reason: 'Forbidden', message: 'denied by policy' },
  });

/** A client whose watch of pods is silent, so that the cache lacks every later pod. */
const withSilentPods = (client: KubeClient): KubeClient => ({
  ...client,
  watch: async function* <T extends KubeObject>(resource: Resource, options?: WatchOptions) {
    for await (const event of client.watch<T>(resource, options)) {
      if (resource.plural !== 'pods') yield event;
    }
  },
});

describe.each(programs)('%s', (program) => {
  it('waits for a marked job that tolerates the cordon, although its cache lacks it', async () => {
    const job = {
      metadata: {
        namespace: 'lab',
        name: 'job',
        // Every cordon of this rollout is earlier, so no drain would evict the pod.
        creationTimestamp: '2026-12-01T09:00:00Z',
        annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' },
      },
      spec: { nodeName: 'c', restartPolicy: 'Never', tolerations: [{ operator: 'Exists' }] },
    };
    pool = await startAnyPool(program);
    await pool.start({}, withSilentPods);
    pool.cluster.store.put(resources.pods, job);
    await pool.until(() => pool.updated.length === 2);
    await pool.wait(2);
    expect(pool.updated).toEqual(['a', 'b']);

    pool.cluster.store.put(resources.pods, { ...job, status: { phase: 'Succeeded' } });
    await pool.until(happened('RolloutCompleted'));
    expect(pool.updated).toEqual(['a', 'b', 'c']);
  });

  it('reports a rollout from its start to its end, each Event once across restarts', async () => {
    pool = await startAnyPool(program);
    await pool.start();
    await pool.until(() => pool.updated.length === 2);
    expect(await pool.gauges()).toContain('rolling');
    await pool.start();
    await pool.until(happened('RolloutCompleted'));
    await pool.start();
    await pool.wait(1);
    expect([eventsOf(pool), await pool.gauges()]).toEqual([wholeRollout, ['3 Idle', 'done']]);
    expect(pool.events.filter(({ reason }) => reason === 'NodesSelected')).toHaveLength(3);
  });

  it.each(['fails', 'hangs'] as const)(
    'reports once that the rollout has stopped at an update that %s',
    async (outcome) => {
      pool = await startAnyPool(program, { canary: 1, drainTimeout: '1m', updateTimeout: '1m' });
      pool.outcomes = { a: outcome };
      await pool.start();
      await pool.wait(4);
      expect(eventsOf(pool)).toEqual(['RolloutStarted', 'UpdateFailed a', 'RolloutStopped']);
      expect(await pool.gauges()).toEqual(['2 Candidate', '1 Failed', 'stopped', 'needs a person']);
      expect(noteOf('UpdateFailed')?.includes('the disk is full')).toBe(outcome === 'fails');
      expect(pool.events.map(({ note }) => note).join()).not.toContain('token=');
    },
  );

  it.each<[PoolPolicy, number]>([
    [{ drainDespiteImpossibleBudgets: true }, 1],
    [{ drainTimeout: '2h' }, 0],
  ])('says of %j %d times in a rollout that it deletes protected pods', async (policy, times) => {
    pool = await startAnyPool(program, policy);
    await pool.start();
    await pool.until(happened('RolloutCompleted'));
    const timesIn = (lines: readonly unknown[]) =>
      lines.filter((line) => JSON.stringify(line).includes('delete protected pods')).length;
    expect([timesIn(pool.events), timesIn([...pool.lines, ...pool.warnings])]).toEqual([
      times,
      times,
    ]);
  });

  it('warns once of each entry of workloadNamespaces that matches no pod in the cluster', async () => {
    pool = await startAnyPool(program, { workloadNamespaces: ['shop', 'shpo', 'sh*', 'shop-*'] });
    const spec = { nodeName: 'of-another-pool', containers: [{ name: 'app', image: 'app' }] };
    pool.cluster.store.put(resources.pods, {
      metadata: { namespace: 'shop', name: 'web' },
      spec,
    } as never);
    await pool.start();
    await pool.wait(2);
    const entriesIn = (lines: readonly unknown[]) =>
      JSON.stringify(lines).match(/(?<=workloadNamespaces has \\")[^\\]+/g);
    expect(entriesIn(pool.events)).toEqual(['shpo', 'shop-*']);
    expect(entriesIn([...pool.lines, ...pool.warnings])).toEqual(['shpo', 'shop-*']);
  });

  it('ends without a held node, and starts again once it is released', async () => {
    pool = await startAnyPool(program);
    await pool.annotate('c', { [hold]: '' });
    await pool.start();
    await pool.until(happened('RolloutCompleted'));
    expect([pool.updated, await pool.gauges()]).toEqual([
      ['a', 'b'],
      expect.arrayContaining(['held']),
    ]);
    pool.events.length = 0;
    await pool.annotate('c', { [hold]: null });
    await pool.until(happened('RolloutCompleted'));
    expect(eventsOf(pool)).toEqual(['RolloutStarted', 'NodeReleased c', 'RolloutCompleted']);
  });

  it('raises an alert while other nodes are still rolling', async () => {
    pool = await startAnyPool(program, { maxUnavailable: 2 });
    pool.outcomes = { a: 'fails', b: 'hangs' };
    await pool.start();
    await pool.until(happened('RolloutStopped'));
    expect(await pool.gauges()).toEqual(
      expect.arrayContaining(['1 Failed', 'rolling', 'needs a person']),
    );
  });

  it.each(['from the start', 'once it is a candidate'])(
    'names a node that refuses writes %s, goes on, and ends after the repair',
    async (when) => {
      pool = await startAnyPool(program, { maxUnavailable: 2 });
      let repair = when === 'from the start' || program === 'runConductor' ? deny('a') : undefined;
      pool.cluster.onWrite(({ name, after }) => {
        if (name === 'a' && (after as Node).metadata?.labels?.[marks.candidate] !== undefined) {
          repair ??= deny('a');
        }
      });
      let attempts = 0;
      pool.cluster.onRequest(({ verb, name }) => {
        attempts += Number(verb === 'patch' && name === 'a');
      });
      await pool.start();
      await pool.wait(5);
      expect([pool.updated, noteOf('NodeUnwritable')]).toEqual([
        ['b', 'c'],
        expect.stringContaining('denied by policy'),
      ]);
      expect(attempts).toBeLessThan(20);
      repair?.();
      await pool.until(happened('RolloutCompleted'));
      expect(eventsOf(pool).toSorted()).toEqual([...wholeRollout, 'NodeUnwritable a'].toSorted());
    },
  );

  // The conductor's limit holds only if it stops at its first failed write.
  it(`${program === 'runConductor' ? 'stops at' : 'claims the next node after'} a claim that is refused`, async () => {
    pool = await startAnyPool(program, { maxUnavailable: 2 });
    const claims: string[] = [];
    await pool.start({}, (client) => ({
      ...client,
      patch(resource, object, patch, options) {
        const isClaim = /"unschedulable":true|selected-for-update":"true"/.test(
          JSON.stringify(patch.body),
        );
        const isFirst = isClaim && claims.push(object.name) === 1;
        return isFirst
          ? Promise.reject(new KubeError({ code: 403, reason: 'Forbidden', message: 'no' }))
          : client.patch(resource, object, patch, options);
      },
    }));
    await pool.until(happened('RolloutCompleted'));
    expect(claims.slice(0, 2)).toEqual(['a', program === 'runConductor' ? 'a' : 'b']);
  });

  it('starts no node while the watch of pods stays broken, and goes on afterwards', async () => {
    pool = await startAnyPool(program, { canary: 1, soak: '5m' });
    await pool.start();
    await pool.until(happened('NodeReleased a'));
    const repair = pool.cluster.faults.add({
      match: { verb: 'watch', resource: 'pods' },
      effect: { type: 'error', code: 500 },
    });
    const watches = pool.cluster.watches.count;
    let attempts = 0;
    pool.cluster.onRequest(({ verb }) => {
      attempts += Number(verb === 'watch');
    });
    pool.cluster.watches.drop('close', 'pods');
    // Watches are retried in real time.
    while (attempts < 3) await setTimeout(20);
    await pool.skip(6);
    expect(pool.updated).toEqual(['a']);
    repair();
    while (pool.cluster.watches.count < watches) await setTimeout(20);
    // A watch counts as open once it has lasted for two seconds.
    await pool.wait(0.1).then(() => setTimeout(2100));
    await pool.until(happened('RolloutCompleted'));
  });

  it('raises an alert once, when such a node has kept the pool waiting for an hour', async () => {
    pool = await startAnyPool(program, { maxUnavailable: 2 });
    deny('a');
    await pool.start();
    await pool.wait(3);
    await pool.skip(52);
    expect(await pool.gauges()).not.toContain('needs a person');
    // The node is tried again after each of these.
    for (const minutes of [11, 11, 11]) await pool.skip(minutes);
    expect(eventsOf(pool).filter((event) => event.startsWith('Rollout'))).toEqual([
      'RolloutStarted',
      'RolloutStopped',
    ]);
    expect([noteOf('RolloutStopped'), await pool.gauges()]).toEqual([
      expect.stringContaining('denied by policy'),
      expect.arrayContaining(['stopped', 'needs a person']),
    ]);
  });

  it.each([
    { windows: '22:00-04:00' },
    { checks: [{ name: 'up', url: 'http://prometheus.example', querry: 'up' }] },
  ])('updates no node under the misspelt policy %j', async (policy) => {
    pool = await startAnyPool(program, policy as PoolPolicy);
    await pool.start();
    await pool.wait(1);
    const said = program === 'runInPlacePools' ? noteOf('RolloutStopped') : String(pool.error);
    expect([pool.updated, said]).toEqual([[], expect.stringContaining('did you mean')]);
  });
});

describe.each(['runPoolController', 'runInPlacePools'] as const)('the log of %s', (program) => {
  const logged = () =>
    pool.lines
      .filter((line) => 'reason' in line)
      .map(({ level, reason, why }) => [level, reason, why]);
  const recorded = () =>
    pool.events.map(({ type, reason, note }) => [
      type === 'Warning' ? 'warn' : 'info',
      reason,
      note,
    ]);

  it('has every Event, and no warning in a rollout that goes well', async () => {
    pool = await startAnyPool(program);
    await pool.start();
    await pool.until(happened('RolloutCompleted'));
    expect(logged()).toEqual(recorded());
    expect(pool.lines.filter(({ level }) => level === 'warn')).toEqual([]);
    expect(JSON.stringify(pool.lines).includes('template')).toBe(program === 'runPoolController');
  });

  it('warns of a failure with the node, the cause and the command, and without the output', async () => {
    pool = await startAnyPool(program, { canary: 1 });
    pool.outcomes = { a: 'fails' };
    await pool.start();
    await pool.until(happened('RolloutStopped'));
    const about = { level: 'warn', node: 'a', help: 'kubectl inplace explain a' };
    expect(logged()).toEqual(recorded());
    expect(pool.lines.filter(({ level }) => level === 'warn')).toMatchObject([
      { ...about, reason: 'UpdateFailed', why: expect.stringContaining('the disk is full') },
      { ...about, reason: 'RolloutStopped' },
    ]);
    expect(JSON.stringify(pool.lines)).not.toContain('token=');
  });
});

it('stops a pool while the function of runPoolController returns a misspelt policy, and finishes once that is corrected', async () => {
  let policy: object = { windows: '22:00-04:00' };
  pool = await startAnyPool('runPoolController');
  await pool.start({ policy: () => policy });
  await pool.wait(1);
  expect([pool.updated, noteOf('RolloutStopped')]).toEqual([
    [],
    expect.stringContaining('did you mean "window"'),
  ]);
  expect(await pool.gauges()).toEqual(['3 Idle', 'stopped', 'needs a person']);
  policy = {};
  await pool.until(happened('RolloutCompleted'));
  expect(await pool.gauges()).toEqual(['3 Idle', 'done']);
});
