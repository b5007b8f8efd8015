import { marks, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { explain, type PoolPolicy, type PoolSnapshot } from '../../src/index.js';
import { planNodeDrain } from '../../src/drivers/machines/plan.js';
import { trimPod } from '../../src/drain/trim-pod.js';
import { Pool } from '../drivers/nodes/pool.js';
import { begun, budget } from '../core/budgets/workloads.js';
import { ownedBy } from '../support/builders.js';
import { poolBeforeUpdate } from '../support/pool-builder.js';
import { askedUntil, drive } from '../support/pool-driver.js';

const at = (minutes: number): string =>
  new Date(Date.parse(begun) + minutes * 60_000).toISOString();
const named = (name: string, { metadata, spec, status }: Pod = {}): Pod => ({
  metadata: {
    name,
    namespace: 'db',
    uid: name,
    labels: { app: name },
    ...ownedBy('ReplicaSet', name),
    ...metadata,
  },
  spec: { nodeName: 'node-01', ...spec },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }], ...status },
});
const critical = { priority: 2_000_001_000, terminationGracePeriodSeconds: 300 };
const app = named('app');
const store = named('store', { spec: critical });
const leaving = (until: number, more: Pod = {}): Pod =>
  named('app', { ...more, metadata: { deletionTimestamp: at(until), ...more.metadata } });
const protectedApp = named('app', { metadata: { labels: { app: 'store' } } });
const osd = named('osd', { spec: critical });
const refused = (uid: string) => ({
  evictions: { [uid]: { outcome: 'blocked' as const, retryAt: begun, detail: 'no' } },
});
const closedBefore = [budget({ most: 1, missing: 1, closed: at(-60) })];
const closedSince = [budget({ most: 1, missing: 1, closed: at(1) })];
const configuredTimeout = { spec: { drainTimeout: '2h' } };

interface Facts extends Partial<PoolSnapshot> {
  readonly policy?: PoolPolicy;
  readonly machine?: object;
  readonly node?: object;
}

function draining(
  pods: readonly Pod[],
  { policy: _, machine = {}, node = {}, ...facts }: Facts,
): PoolSnapshot {
  const pool = drive(poolBeforeUpdate({ nodes: 1 }));
  while (pool.cordoned().length === 0) pool.writeOnly(100);
  pool.world.change('machines', 'machine-01', machine);
  pool.patchNode('node-01', node);
  return { ...pool.world.snapshot(), pods: pods.map(trimPod), evictions: {}, ...facts };
}

/** The requests so many minutes after the cordon. The drain times out after two hours. */
function requests(minutes: number, pods: readonly Pod[], facts: Facts = {}): string {
  const plan = planNodeDrain(
    askedUntil(draining(pods, facts), at(minutes)),
    facts.policy ?? {},
    at(minutes),
    'node-01',
  )!;
  const steps = (['evict', 'end', 'remove'] as const).flatMap((step) =>
    plan[step].map(({ metadata }) => `${step} ${metadata?.name}`),
  );
  return plan.givenUp === undefined ? steps.join(', ') : 'give back';
}

const inUse = { node: { status: { volumesInUse: ['rbd-1'] } } };

describe('a critical pod', () => {
  it.each<[Pod['spec'], string]>([
    [{ priority: 2_000_000_000 }, 'evict app'],
    [{ priorityClassName: 'system-node-critical' }, 'evict app'],
    [{ priorityClassName: 'system-cluster-critical' }, 'evict app'],
    [{ priority: 1_000_000_000 }, 'evict store, evict app'],
  ])('is known by %j', (spec, expected) => {
    expect(requests(0, [app, named('store', { spec: spec! })])).toBe(expected);
  });

  it.each<[string, number, Pod, string]>([
    ['is terminating', 1, leaving(2), ''],
    ['is stuck terminating', 119, leaving(2), ''],
    ['is stuck at the deadline', 121, leaving(2), 'give back'],
    ['has stopped, and is being unmounted', 3, leaving(2, { status: { phase: 'Failed' } }), ''],
    ['stopped long ago', 5, leaving(2, { status: { phase: 'Failed' } }), 'evict store'],
    [
      'is kept only by a finalizer',
      3,
      leaving(2, { metadata: { deletionGracePeriodSeconds: 0, finalizers: ['a/b'] } }),
      'evict store',
    ],
    [
      'is being moved',
      1,
      named('app', {
        metadata: { annotations: { 'descheduler.alpha.kubernetes.io/eviction-in-progress': '' } },
      }),
      '',
    ],
    ['has finished', 0, named('app', { status: { phase: 'Succeeded' } }), 'evict store'],
    [
      'is static',
      0,
      named('app', { metadata: { annotations: { 'kubernetes.io/config.mirror': 'x' } } }),
      'evict store',
    ],
    ['is critical too', 0, osd, 'evict osd, evict store'],
  ])('beside a pod that %s', (_, minutes, other, expected) => {
    expect(requests(minutes, [other, store])).toBe(expected);
  });

  it.each<[string, number, readonly Pod[], Facts, string]>([
    ['waits for the volumes of the others', 1, [store], inUse, ''],
    ['does not wait for them for ever', 30, [store], inUse, 'evict store'],
    [
      'stays while a budget keeps another pod',
      10,
      [protectedApp, osd],
      { budgets: closedSince },
      'evict app',
    ],
    [
      'passes it after half an hour',
      30,
      [protectedApp, osd],
      { budgets: closedSince },
      'evict app, evict osd',
    ],
    [
      'waits a minute for a pod whose budget is closed',
      0.5,
      [protectedApp, osd],
      { budgets: [budget({ most: 0 })] },
      'evict app',
    ],
    [
      'then passes it',
      1,
      [protectedApp, osd],
      { budgets: [budget({ most: 0 })] },
      'evict app, evict osd',
    ],
    [
      'keeps its grace period after the deadline',
      121,
      [store],
      { machine: configuredTimeout },
      'end store',
    ],
    [
      'keeps it if its eviction was refused',
      130,
      [store],
      { budgets: closedSince, machine: configuredTimeout, ...refused('store') },
      'end store',
    ],
    [
      'is removed if the caller never ends it',
      246,
      [store],
      { budgets: closedSince, machine: configuredTimeout, ...refused('store') },
      'remove store',
    ],
    [
      'goes last although its own budget is closed',
      0,
      [app, store],
      { budgets: closedBefore },
      'evict app',
    ],
    [
      'goes last if the timeout overrides that budget',
      0,
      [app, store],
      { budgets: closedBefore, machine: configuredTimeout },
      'evict app',
    ],
    [
      'does not end the drain before its turn',
      30,
      [leaving(90), store],
      { budgets: closedSince },
      '',
    ],
    ['ends it when its turn has come', 121, [store], { budgets: closedSince }, 'give back'],
    [
      'is deleted last in a forced drain',
      0,
      [store, app],
      { machine: { metadata: { labels: { [marks.forceDrain]: 'True' } } } },
      'remove app, remove store',
    ],
  ])('%s', (_, minutes, pods, facts, expected) => {
    expect(requests(minutes, pods, facts)).toBe(expected);
  });

  it.each<[readonly Pod[], Facts, string]>([
    [
      [leaving(90), store],
      {},
      'PODS_LEAVING pod db/app: terminating; critical pods leave last: db/store',
    ],
    [
      [leaving(90), store],
      { budgets: closedSince },
      'PODS_LEAVING pod db/app: terminating; critical pods leave last: db/store',
    ],
    [[store], inUse, 'VOLUMES volume rbd-1 is still in use; critical pods leave last: db/store'],
  ])('is not blamed by explain (%#)', (pods, facts, expected) => {
    const { blocker } = explain(draining(pods, facts), {}, at(2)).nodes[0]!;
    expect(`${blocker.code} ${blocker.cause}`).toBe(expected);
  });

  it('leaves last in a pool without machines', () => {
    const pods = [store, app].map((pod) => ({ ...pod, spec: { ...pod.spec, nodeName: 'a' } }));
    const pool = new Pool('a', { maximumParallelEvictions: 1 }, {}, pods).settle();
    expect([pool.evicted, pool.inPhase('Ready')]).toEqual([['evict app', 'evict store'], ['a']]);
  });
});
