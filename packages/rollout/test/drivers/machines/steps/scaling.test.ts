import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { getOrCreateContext } from '../../../../src/drivers/machines/driver.js';
import { planMachines } from '../../../../src/drivers/machines/steps/machines.js';
import { chooseSurplus } from '../../../../src/drivers/machines/steps/surplus.js';
import { poolBeforeUpdate } from '../../../support/pool-builder.js';
import { type MachineTraits, now, type PoolTraits, poolWith } from './builders.js';

const old: MachineTraits = {};
const updated: MachineTraits = { isUpdated: true };
const lowPriority: MachineTraits = { annotations: { [marks.machinePriority]: '1' } };
const preserved: MachineTraits = { annotations: { [marks.preserve]: 'now' } };

describe('the choice of surplus machines', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    /** How many machines are to go. Default: 1. */
    readonly count?: number;
    /** How many available machines the pool can lose. Default: all. */
    readonly spare?: number;
    readonly chosen: readonly string[];
  }

  it.each<Row>([
    { rule: 'prefers an old machine', machines: { a: updated, b: old }, chosen: ['b'] },
    {
      rule: 'prefers a low priority even to an old machine',
      machines: { a: old, b: { ...updated, ...lowPriority } },
      chosen: ['b'],
    },
    {
      rule: 'ignores the priority of an updated machine that surge would create again',
      machines: { a: old, b: { ...updated, ...lowPriority } },
      maxSurge: 1,
      replicas: 1,
      spare: 0,
      chosen: [],
    },
    {
      rule: 'takes no more available machines than the pool can spare',
      machines: { a: old, b: old, c: old },
      count: 2,
      spare: 1,
      chosen: ['a'],
    },
    {
      rule: 'takes a machine that is down although the pool can spare none',
      machines: { a: old, b: { node: 'down' } },
      spare: 0,
      chosen: ['b'],
    },
    {
      rule: 'takes a machine of low priority although the pool can spare none',
      machines: { a: old, b: lowPriority },
      spare: 0,
      chosen: ['b'],
    },
    {
      rule: 'takes only the updated machines beyond the replicas',
      machines: { a: updated, b: updated, c: { node: 'draining' } },
      count: 2,
      chosen: ['a'],
    },
    {
      rule: 'passes over a held node that surge has replaced',
      machines: { a: { node: 'held' }, b: { node: 'candidate' }, c: updated },
      maxSurge: 1,
      chosen: ['b'],
    },
    {
      rule: 'passes over a machine that is being drained',
      machines: { a: { node: 'draining' }, b: old },
      chosen: ['b'],
    },
    {
      rule: 'does not wait for a drain when the deployment is scaled to 0',
      machines: { a: { node: 'draining' } },
      replicas: 0,
      chosen: ['a'],
    },
    {
      rule: 'passes over a preserved machine, even one of low priority',
      machines: {
        a: { annotations: { ...preserved.annotations, ...lowPriority.annotations } },
        b: old,
      },
      chosen: ['b'],
    },
    {
      rule: 'keeps a preserved machine while another can go later',
      machines: { a: preserved, b: { node: 'draining' } },
      chosen: [],
    },
    {
      rule: 'takes a preserved machine if there are too few others',
      machines: { a: preserved, b: updated },
      replicas: 0,
      count: 2,
      chosen: ['b', 'a'],
    },
  ])('$rule', ({ count = 1, spare = Infinity, chosen, ...traits }) => {
    const context = poolWith({ replicas: 1, ...traits });
    const { deployments, members } = context.view;

    const surplus = chooseSurplus(context, deployments[0]!, members, count, spare);

    expect(surplus.map(({ machine }) => machine.metadata?.name)).toEqual(chosen);
  });
});

describe('a deployment', () => {
  it.each<PoolTraits & { rule: string; decisions: readonly object[] }>([
    { rule: 'with all its replicas changes nothing', machines: { a: old }, decisions: [] },
    {
      rule: 'deletes a failed machine before it creates a missing one',
      machines: { a: { phase: 'Failed' } },
      replicas: 2,
      decisions: [{ kind: 'replace', why: 'a: failed permanently', reliesOn: ['a'] }],
    },
    {
      rule: 'creates missing machines in the current set',
      machines: { a: old },
      replicas: 3,
      decisions: [{ subject: 'MachineSet/new', why: 'the deployment is 2 short of its replicas' }],
    },
    {
      rule: 'that is paused before its rollout grows its old set',
      machines: { a: old },
      replicas: 2,
      paused: true,
      decisions: [{ kind: 'create-machine', subject: 'MachineSet/old' }],
    },
    {
      rule: 'that is paused during its rollout creates no machine',
      machines: { a: old, b: updated },
      replicas: 3,
      paused: true,
      decisions: [],
    },
    {
      rule: 'deletes from one set at a time',
      machines: { a: { phase: 'Failed' }, b: { ...updated, phase: 'Failed' } },
      decisions: [{ subject: 'MachineSet/new', why: 'b: failed permanently' }],
    },
  ])('$rule', ({ decisions, ...traits }) => {
    expect(planMachines(poolWith(traits))).toMatchObject([...decisions]);
  });
});

it('two deployments do not both delete the one machine that the pool can spare', () => {
  // Each zone has two machines and wants one. Only the nodes of the first two zones exist.
  const pool = poolBeforeUpdate({ nodes: 8, zones: 4 });
  const deployments = pool.deployments.map((deployment) => ({
    ...deployment,
    spec: { ...deployment.spec, replicas: 1, paused: true },
  }));
  const nodes = pool.nodes.slice(0, 4);
  const context = getOrCreateContext({ ...pool, deployments, nodes }, { maxUnavailable: 1 }, now);

  expect(planMachines(context).map(({ subject }) => subject)).toEqual([
    'MachineSet/pool-z1-old',
    'MachineSet/pool-z3-old',
    'MachineSet/pool-z4-old',
  ]);
});
