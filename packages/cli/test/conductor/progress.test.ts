import { marks } from '@gardener-inplace/api';
import { planConductor } from '@gardener-inplace/rollout';
import { expect, it } from '@jest/globals';
import { expectedEnd, progressView } from '../../src/conductor/progress.js';
import { conductorAdvice } from '../../src/pools/pool-advice.js';
import { lines } from '../run-command.js';
import { candidate, gpuNode } from './shoot-cluster.js';

it('fits 5,000 nodes into a small terminal, failures first', () => {
  const now = '2026-11-30T12:00:00Z';
  const nodes = Array.from({ length: 5000 }, (_, index) =>
    gpuNode(
      `gpu-${index}`,
      { [marks.zone]: `z${index % 2}`, ...(index >= 1000 && candidate) },
      index === 4999 ? 'UpdateFailed' : undefined,
    ),
  );
  const plan = planConductor(
    { pool: 'gpu', lease: undefined, nodes, pods: [], budgets: [] },
    { maxUnavailable: 100 },
    now,
  );
  const forecast = { endsAt: '2026-11-30T18:50:00Z', left: ['gpu-4999'] };
  const advice = conductorAdvice({ flags: {} }, 'gpu', plan);
  expect(progressView({ pool: 'gpu', plan, advice, forecast, now }, 11, 80)).toBe(
    lines(
      'gpu [########--------------------------------]',
      '1000 of 5000 nodes up to date, 100 unavailable (maxUnavailable 100), 1 failed',
      'zones: z0 500/2500, z1 500/2500',
      'expected end 2026-11-30T18:50:00Z (in 6h50m), excluding 1 node',
      '',
      'NODE       STATE      FOR   NOTE',
      'gpu-4999   failed     0s    selected by someone else',
      'gpu-1000   selected   0s    -',
      'and 98 more; see kubectl inplace status gpu',
      '',
      'gpu-4999: the node agent reported a failure',
    ),
  );
});

it.each([
  ['12:00:10', '12:00:40', '12:01:00Z (in 30s)'],
  ['12:00:10', '11:00:00', '12:01:00Z (in 0s)'],
  ['12:00:00', '12:10:00', '12:10:00Z (in 10m)'],
])('at %s, an end at %s is expected at %s, never in the past', (time, end, expected) => {
  const now = `2026-11-30T${time}Z`;
  const plan = planConductor(
    { pool: 'gpu', lease: undefined, nodes: [], pods: [], budgets: [] },
    {},
    now,
  );
  const advice = conductorAdvice({ flags: {} }, 'gpu', plan);
  const forecast = { endsAt: `2026-11-30T${end}Z`, left: [] };
  expect(expectedEnd({ pool: 'gpu', plan, advice, forecast, now })).toEqual([
    `expected end 2026-11-30T${expected}`,
  ]);
});

it('prints a reason that nodes share once', () => {
  const now = '2026-11-30T12:00:00Z';
  const nodes = ['a', 'b'].map((name) => gpuNode(name, candidate, 'UpdateFailed'));
  const plan = planConductor(
    { pool: 'gpu', lease: undefined, nodes, pods: [], budgets: [] },
    {},
    now,
  );
  const advice = conductorAdvice({ flags: {} }, 'gpu', plan);
  expect(progressView({ pool: 'gpu', plan, advice, forecast: undefined, now }, 24, 80)).toMatch(
    /else\n\na, b: the node agent .*\n$/,
  );
});
