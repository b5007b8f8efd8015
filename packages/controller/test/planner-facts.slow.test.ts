// What the loop reads for the planners beside nodes, pods and budgets.
import { setTimeout } from 'node:timers/promises';
import { type InPlacePool, marks, type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { controlPlaneLabels } from '@gardener-inplace/api/internal';
import * as planners from '@gardener-inplace/rollout';
import * as plainPools from '@gardener-inplace/rollout/nodes';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import type { AnyPool } from './any-program.js';

type PlannerFacts = Pick<planners.NodesSnapshot, 'heartbeats' | 'resourceSlices'> &
  Partial<Record<'pods' | 'otherPods', readonly Pod[]>>;

const snapshots: PlannerFacts[] = [];
const noting =
  (plan: (...given: never[]) => unknown) =>
  (...given: never[]): unknown => {
    const snapshot = given[0] as unknown as PlannerFacts & { readonly snapshot?: PlannerFacts };
    snapshots.push(snapshot.snapshot ?? snapshot);
    return plan(...given);
  };
jest.unstable_mockModule('@gardener-inplace/rollout', () => ({
  ...planners,
  planPool: noting(planners.planPool),
  planConductor: noting(planners.planConductor),
  planNodes: noting(planners.planNodes),
}));
jest.unstable_mockModule('@gardener-inplace/rollout/nodes', () => ({
  ...plainPools,
  planInPlacePool: noting(plainPools.planInPlacePool),
}));
const { eventsOf, programs, startAnyPool } = await import('./any-program.js');

let pool: AnyPool;
let lists: Record<'leases' | 'resourceslices', number>;
afterEach(() => pool.stop());

/** The kubelets renew every ten seconds, except the silent ones. */
async function prepare(
  program: (typeof programs)[number],
  silent: readonly string[] = [],
): Promise<void> {
  pool = await startAnyPool(program);
  const renew = (names: readonly string[]): void => {
    const spec = { renewTime: new Date(pool.clock.now()).toISOString(), leaseDurationSeconds: 40 };
    for (const name of names) {
      pool.cluster.store.put(resources.leases, {
        metadata: { namespace: 'kube-node-lease', name },
        spec,
      });
    }
    pool.clock.startTimer(10_000, () => renew(['a', 'b', 'c']));
  };
  renew(['a', 'b', 'c', ...silent]);
  for (const name of silent) putOutsider(name);
  const counts = { leases: 0, resourceslices: 0 };
  lists = counts;
  pool.cluster.onRequest(({ verb, resource }) => {
    if (verb === 'list' && (resource === 'leases' || resource === 'resourceslices')) {
      counts[resource] += 1;
    }
  });
  snapshots.length = 0;
}

const putOutsider = (name: string) =>
  pool.cluster.store.put(resources.nodes, {
    metadata: { name, labels: { [marks.pool]: 'other' } },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
const refuse = (resource: string, code: number, more = {}) =>
  pool.cluster.faults.add({
    match: { resource, verb: 'list' },
    effect: { type: 'error', code },
    ...more,
  });
const nodes = () => pool.cluster.store.list(resources.nodes) as readonly Node[];
const hasStarted = (): boolean =>
  nodes().some(({ metadata }) => metadata?.labels?.[marks.selected] !== undefined);
const isComplete = (): boolean => eventsOf(pool).includes('RolloutCompleted');

/**
 * Starts the program, and waits until nothing happens any more because the update of the node a
 * hangs.
 */
async function hang(): Promise<void> {
  pool.outcomes = { a: 'hangs' };
  await pool.start();
  await pool.wait(2);
}

async function plansInAMinute(): Promise<readonly PlannerFacts[]> {
  snapshots.length = 0;
  await pool.wait(1);
  return snapshots;
}

describe.each(programs)('%s', (program) => {
  it('starts no node before it has read the Leases, and reads none once it is idle', async () => {
    await prepare(program);
    const mend = refuse('leases', 500);
    // Once the agents have reported, the first plan can start a node.
    await pool.wait(0.5);
    await pool.start();
    await pool.wait(1);
    expect([hasStarted(), pool.updated]).toEqual([false, []]);
    mend();
    await pool.until(hasStarted);
    expect(Object.keys(snapshots.at(-1)?.heartbeats ?? {})).toEqual(['a', 'b', 'c']);
    await pool.until(isComplete);
    await pool.wait(1);
    lists.leases = 0;
    await pool.start();
    await pool.wait(2);
    expect(lists.leases).toBe(0);
  });

  it('rolls without the right to list Leases, warns once, and uses the right when it comes', async () => {
    await prepare(program);
    const grant = refuse('leases', 403);
    await hang();
    expect([hasStarted(), snapshots.some(({ heartbeats }) => heartbeats)]).toEqual([true, false]);
    expect(lists.leases).toBeLessThan(4);
    expect(pool.warnings).toEqual([expect.stringContaining('Leases in kube-node-lease')]);
    grant();
    await pool.wait(1);
    await pool.annotate('c', { [marks.reboot]: 'asked' });
    await pool.until(() => snapshots.at(-1)?.heartbeats !== undefined);
  });

  it('plans again and again while a kubelet is silent, and keeps the Leases through a stray 403', async () => {
    await prepare(program, ['outsider']);
    await hang();
    refuse('leases', 403, { times: 1 });
    const plans = await plansInAMinute();
    expect(plans.length).toBeGreaterThan(10);
    expect(plans.filter(({ heartbeats }) => heartbeats?.['outsider']?.isSilent !== true)).toEqual(
      [],
    );
  });

  it('plans again and again only while a request to reboot is open', async () => {
    await prepare(program);
    await hang();
    const isPolled = async (value: string): Promise<boolean> => {
      // No agent is at work on this node, so the request gets no answer.
      await pool.annotate('c', { [marks.reboot]: value });
      return (await plansInAMinute()).length > 10;
    };
    expect([await isPolled('ask'), await isPolled('asked'), await isPolled('agreed')]).toEqual([
      false,
      true,
      false,
    ]);
  });

  it('passes the pods that a failed workload has outside the pool', async () => {
    await prepare(program);
    putOutsider('outsider');
    const { store } = pool.cluster;
    const putPod = (nodeName: string, uid: string, status: object) =>
      store.put(resources.pods, {
        metadata: {
          namespace: 'default',
          name: `logs-${nodeName}`,
          ownerReferences: [
            { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'logs', uid, controller: true },
          ],
        },
        spec: { nodeName, containers: [{ name: 'main' }] },
        status,
      });
    const isPassed = (): boolean =>
      [snapshots.at(-1)?.pods ?? [], snapshots.at(-1)?.otherPods ?? []]
        .flat()
        .map(nameOf)
        .includes('logs-outsider');
    putPod('outsider', 'later', { phase: 'Running' });
    pool.outcomes = { b: 'hangs' };
    await pool.start();
    await pool.until(() => pool.updated.includes('a'));
    expect(isPassed()).toBe(false);
    putPod('a', 'first', { phase: 'Pending' });
    await pool.wait(7);
    expect(isPassed()).toBe(true);
  });

  it("passes the trimmed ResourceSlices of the pool's nodes, and plans when one changes", async () => {
    await prepare(program);
    putOutsider('outsider');
    await hang();
    // Between two of the plans that a timer causes.
    await pool.wait(0.025);
    expect(snapshots.at(-1)?.resourceSlices).toEqual([]);
    const taints = [{ key: 'xid', effect: 'NoSchedule' }];
    const spec = { driver: 'gpu.example', pool: { name: 'gpus', generation: 1 } };
    snapshots.length = 0;
    for (const nodeName of ['outsider', 'b']) {
      pool.cluster.store.put(resources.resourceSlices, {
        metadata: { name: nodeName },
        spec: { ...spec, nodeName, devices: [{ name: 'gpu' }, { name: 'broken', taints }] },
      });
    }
    await pool.wait(0.015);
    expect(snapshots.at(-1)?.resourceSlices).toEqual([
      expect.objectContaining({ spec: { ...spec, nodeName: 'b', devices: [{}, { taints }] } }),
    ]);
  });
});

it('writes nothing without the Leases when an idle conductor gets work', async () => {
  await prepare('runConductor');
  await pool.start();
  await pool.until(isComplete);
  await pool.wait(1);
  refuse('leases', 500);
  const a = nodes()[0]!;
  const labels = { ...a.metadata?.labels, [marks.candidate]: 'true' };
  pool.cluster.store.put(resources.nodes, { ...a, metadata: { ...a.metadata, labels } });
  const written: string[] = [];
  pool.cluster.onWrite(({ name }) => {
    written.push(name);
  });
  await pool.wait(1);
  expect(written).toEqual([]);
});

it('plans again and again while a node that has succeeded is not back', async () => {
  await prepare('runConductor');
  await hang();
  const a = nodes()[0]!;
  const labels = { ...a.metadata?.labels, [marks.updateResult]: 'successful' };
  pool.cluster.store.put(resources.nodes, { ...a, metadata: { ...a.metadata, labels } });
  expect((await plansInAMinute()).length).toBeGreaterThan(10);
});

it.each([
  { code: 404, warnings: [] },
  { code: 403, warnings: [expect.stringContaining('ResourceSlices')] },
])('rolls without ResourceSlices if the server answers $code', async ({ code, warnings }) => {
  await prepare('runInPlacePools');
  refuse('resourceslices', code);
  pool.refusedWatches = 1;
  await pool.start();
  while (snapshots.length === 0) await Promise.all([setTimeout(20), pool.wait(0.01)]);
  await pool.until(isComplete);
  expect([snapshots.filter(({ resourceSlices }) => resourceSlices), pool.warnings]).toEqual([
    [],
    warnings,
  ]);
});

it.each(controlPlaneLabels)(
  'reads the other control plane nodes with the label %s from the server',
  async (label) => {
    await prepare('runNodeRollout');
    const a = nodes()[0]!;
    pool.cluster.store.put(resources.nodes, {
      ...a,
      metadata: { ...a.metadata, labels: { ...a.metadata?.labels, [label]: '' } },
    });
    const selectors: unknown[] = [];
    await pool.start({}, (client) => ({
      ...client,
      list: (resource, options) => {
        selectors.push(options?.labelSelector);
        return client.list(resource, options);
      },
    }));
    await pool.until(hasStarted);
    expect(selectors).toContain(label);
  },
);

it('passes the pods of a node that only the record of an InPlacePool still names', async () => {
  await prepare('runInPlacePools');
  const { store } = pool.cluster;
  const stored = store.list(resources.inPlacePools)[0] as unknown as InPlacePool;
  putOutsider('left');
  store.put(resources.pods, {
    metadata: { namespace: 'default', name: 'web' },
    spec: { nodeName: 'left', containers: [{ name: 'main' }] },
  });
  const selected = { left: { uid: 'left', target: 'v1', since: '2026-12-01T07:00:00Z' } };
  const spec = { ...stored.spec, nodeSelector: { matchLabels: { pool: 'pool' } } };
  const record = { version: 1, templateHash: 'v1', selected };
  store.put(resources.inPlacePools, {
    ...stored,
    spec,
    status: { record: JSON.stringify(record) },
  });
  await pool.start();
  await pool.until(() => snapshots.length > 0);
  expect(snapshots[0]?.pods?.map(nameOf)).toEqual(['web']);
});
