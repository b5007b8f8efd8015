import { expect, it } from '@jest/globals';
import { choosePlan, type SetAsidePlan } from '../../src/steering/set-aside-pools.js';

const results = {
  stored: { ok: true, value: undefined },
  pending: { ok: true, value: { verb: 'patch' } },
  refused: { ok: false, error: { code: 'UPDATE_RUNNING' } },
};

interface Case {
  readonly pools: Readonly<Record<string, keyof typeof results>>;
  /** The InPlacePools that select the node. */
  readonly selecting: readonly string[];
  readonly chosen: string | undefined;
}

it.each<Case>([
  { pools: {}, selecting: [], chosen: undefined },
  { pools: { gpu: 'pending' }, selecting: [], chosen: 'gpu' },
  { pools: { gpu: 'pending', os: 'pending' }, selecting: ['os'], chosen: undefined },
  { pools: { bios: 'pending', os: 'pending' }, selecting: ['bios', 'os'], chosen: 'bios' },
  { pools: { bios: 'stored', os: 'pending' }, selecting: ['bios', 'os'], chosen: 'os' },
  { pools: { bios: 'pending', os: 'refused' }, selecting: ['bios', 'os'], chosen: 'os' },
  { pools: { bios: 'stored', os: 'stored' }, selecting: ['bios', 'os'], chosen: 'bios' },
])('chooses $chosen of $pools if $selecting select the node', ({ pools, selecting, chosen }) => {
  const plans = Object.entries(pools).map(
    ([name, result]) => ({ pool: { name }, result: results[result] }) as SetAsidePlan,
  );

  expect(choosePlan(plans, selecting)?.pool.name).toBe(chosen);
});
