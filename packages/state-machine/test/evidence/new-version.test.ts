import { describe, expect, it } from '@jest/globals';
import { backedOff, Conducted, Controlled, first, fourth, gpus, planners, podOf, second, third } from './rollouts.js';

const soak = { canary: 1, soak: '1h' };
const web = (node: string, status?: object) => podOf('ReplicaSet', 'web', node, status);

describe.each(planners)('after a bad version, under %s', (_, Rollout) => {
  it('the pods that it broke do not excuse the next one', () => {
    const pool = new Rollout(soak);
    pool.update(first);
    pool.pods = [web(first, backedOff(1))];
    pool.after(120);
    pool.newVersion().update(first);
    pool.pods = [web(first, backedOff(1))];
    expect([pool.after(0), pool.after(120), pool.said()]).toEqual([2, 2, expect.stringContaining('CANARY_UNHEALTHY')]);
  });

  it.each([
    [
      'its critical components do not start',
      { spec: { taints: [{ key: 'node.gardener.cloud/critical-components-not-ready', effect: 'NoSchedule' }] } },
    ],
    ['its disk is full', { status: { conditions: [{ type: 'DiskPressure', status: 'True' }] } }],
  ])('the next one reaches the node although %s', (__, damage) => {
    const pool = new Rollout(soak);
    pool.update(first, damage);
    expect([pool.after(600), pool.said()]).toEqual([1, expect.stringContaining('node-01 NODE_WORSE')]);
    pool.newVersion().after(0);
    expect(pool.started).toEqual([first, first]);
  });

  it('only the nodes that had it start while its pods are missing', () => {
    const pool = new Rollout({ waitForPods: true });
    pool.pods = [first, second, third, fourth].map((node) => web(node));
    pool.replicas = { web: 4 };
    pool.update(first);
    pool.newVersion().update(first);
    expect([pool.after(600), pool.started]).toEqual([2, [first, first]]);
    pool.pods = [...pool.pods, web(first)];
    expect(pool.after(0)).toBe(3);
  });
});

it.each([0, 1])('no node starts while only deployment %i has the new template', (changed) => {
  const pool = new Controlled(soak, 4, 2);
  pool.after(0);
  pool.remove(first).after(600);
  pool.patchDeployments({ spec: { template: { spec: { class: { name: 'metal-v9' } } } } }, changed);
  expect([pool.after(0), pool.after(1), pool.said(), pool.after(1)]).toEqual([1, 1, expect.stringContaining('POOL_CHANGING'), 2]);
});

it('a budget that closed before the pool was changed again still counts as closed during the rollout', () => {
  const pool = new Conducted({ drainDespiteImpossibleBudgets: true }, 2);
  pool.update(first, gpus('0'));
  pool.newVersion().after(1);
  expect(pool.plan().record).toMatchObject({ startedAt: pool.time(11), firstStartedAt: pool.time(0) });
});
