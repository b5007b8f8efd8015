import { expect, it } from '@jest/globals';
import { explain, planPool, requeueAfter } from '../../src/index.js';
import { readObject } from '../../src/reading.js';
import { readSnapshot } from '../../src/machines.js';
import { pod, poolBeforeUpdate } from '../support/pool-builder.js';
import { drive } from '../support/pool-driver.js';

const now = '2026-11-30T12:00:00Z';
const objects = poolBeforeUpdate({ nodes: 2 });
const deployment = objects.deployments[0]!;

it('gives the same plan for raw objects, checked objects and a checked snapshot', () => {
  const plan = planPool(objects, {}, now);
  expect(plan).not.toEqual([]);
  expect(planPool(readSnapshot(objects), {}, now)).toEqual(plan);
  expect(
    planPool({ ...objects, nodes: objects.nodes.map((node) => readObject('Node', node)) }, {}, now),
  ).toEqual(plan);
});

it('answers each question about a checked snapshot by its own policy and time', () => {
  const pool = drive(objects);
  while (!Object.values(pool.phases()).includes('Candidate')) pool.writeOnly(100);
  const snapshot = readSnapshot(pool.world.snapshot());
  const policy: { window?: { start: string; end: string } } = {};
  const selects = (time: string): boolean =>
    planPool(snapshot, policy, time).some(({ kind }) => kind === 'select');
  expect(selects(now)).toBe(true);
  policy.window = { start: '01:00', end: '05:00' };
  expect([selects(now), selects('2026-12-01T01:00:00Z')]).toEqual([false, true]);
});

it('checks an object only once', () => {
  let checks = 0;
  // Only the check reads this field.
  const counted = <T extends { readonly metadata?: object }>(object: T): T => ({
    ...object,
    metadata: Object.defineProperty({ ...object.metadata }, 'generation', {
      get: () => {
        checks += 1;
        return checks;
      },
    }),
  });
  const pool = drive(objects);
  while (pool.selected().length === 0) pool.writeOnly(1);
  const draining = pool.world.snapshot();
  const nodes = draining.nodes.map((node) => readObject('Node', counted(node)));
  const snapshot = readSnapshot({ ...draining, nodes, pods: [counted(pod('web', 'node-01'))] });
  expect(planPool(snapshot, {}, now).map(({ kind }) => kind)).toContain('drain');
  explain(snapshot, {}, now);
  requeueAfter(snapshot, now);
  expect(checks).toBe(3);
});

it('keeps the reasons of an object that was checked earlier, and plans nothing for an unreadable deployment', () => {
  const checked = readObject('MachineDeployment', {
    ...deployment,
    spec: { ...deployment.spec, replicas: '2' as never },
  });
  const snapshot = readSnapshot({ ...objects, deployments: [checked] });
  expect(snapshot.unreadable).toEqual([
    {
      object: 'MachineDeployment/pool-z1',
      path: 'spec.replicas',
      detail: 'expected an integer that is not negative, found a string',
    },
  ]);
  expect(planPool(snapshot, {}, now)).toEqual([]);
});

it('notices when a raw object was changed in place', () => {
  const node = { metadata: { name: 'node-01' }, spec: {} };
  expect(readSnapshot({ ...objects, nodes: [node] }).unreadable).toEqual([]);
  node.spec = { taints: 5 };
  expect(readSnapshot({ ...objects, nodes: [node] }).unreadable).toMatchObject([
    { path: 'spec.taints' },
  ]);
});

it.each<[string, () => unknown]>([
  ['kind must be one of', () => readObject('node' as never, {} as never)],
  [
    'was read as a Pod',
    () => readSnapshot({ ...objects, nodes: [readObject('Pod', {}) as never] }),
  ],
  [
    '"nodes" are required',
    () => readSnapshot(Object.assign({ blockers: {} }, readSnapshot(objects))),
  ],
])('rejects a mistake of the caller: %s', (message, call) => {
  expect(call).toThrow(message);
});
