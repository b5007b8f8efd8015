import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import { planNodeDrain } from '../../src/drivers/machines/plan.js';
import type { PoolPolicy } from '../../src/index.js';
import { Pool } from '../drivers/nodes/pool.js';
import { explainers, labelledPool } from '../support/explainers.js';
import { drive } from '../support/pool-driver.js';
import { Conducted, Controlled, first, planners, podOf, second, third } from './health/rollouts.js';

// Every rollout begins at 12:00, and a node is expected to take 10 minutes.
const day = 24 * 60;
const open = (start: string, end: string, more: PoolPolicy = {}): PoolPolicy => ({
  window: { start, end },
  updateTimeout: '3h',
  ...more,
});
const slow = (
  node: string,
  minutes: number,
  { metadata, spec, status }: Pod = {},
  kind = 'StatefulSet',
): Pod => {
  const pod = podOf(kind, `slow${minutes}`, node, status);
  return {
    ...pod,
    metadata: { ...pod.metadata, ...metadata },
    spec: { ...pod.spec, terminationGracePeriodSeconds: 60 * minutes, ...spec },
  };
};
const critical = { spec: { priority: 2_000_000_000 } };
const withVolume = {
  spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
};
const databases = [slow(first, 28, withVolume), slow(first, 29, withVolume)];

describe.each(planners)('under %s', (_, Planner) => {
  const rolling = (policy: PoolPolicy, pods: readonly Pod[], size = 3) =>
    Object.assign(new Planner(policy, size), { pods });

  it.each<[string, readonly Pod[], PoolPolicy, number]>([
    ['49 minutes of grace', [slow(first, 49)], {}, 1],
    ['50 minutes', [slow(first, 50)], {}, 0],
    ['two pods that stop together', [slow(first, 30), slow(first, 31)], {}, 1],
    ['two pods with volumes that stop together', databases, {}, 1],
    ['two pods with volumes that take turns', databases, { maximumParallelEvictions: 1 }, 0],
    [
      'a critical pod that stops after the other',
      [slow(first, 30), slow(first, 31, critical)],
      {},
      0,
    ],
    [
      'a grace period that the drain timeout cuts short',
      [slow(first, 300)],
      { drainTimeout: '45m', onDrainTimeout: 'force' },
      1,
    ],
    ["a DaemonSet's pod", [slow(first, 90, {}, 'DaemonSet')], {}, 1],
    ['a finished pod', [slow(first, 90, { status: { phase: 'Succeeded' } })], {}, 1],
    [
      'a pod that has nearly terminated',
      [slow(first, 90, { metadata: { deletionTimestamp: '2026-11-30T12:00:00Z' } })],
      {},
      1,
    ],
    [
      'a pod that has just begun to',
      [slow(first, 90, { metadata: { deletionTimestamp: '2026-11-30T13:20:00Z' } })],
      {},
      0,
    ],
  ])('an hour before the window closes, with %s', (_title, pods, policy, started) => {
    expect(rolling(open('07:00', '13:00', policy), pods, 1).after(0)).toBe(started);
  });

  it('nodes that fit go first, and the other waits for the next window', () => {
    const rollout = rolling(open('07:00', '13:00'), [slow(first, 90)]);
    for (const name of [second, third]) rollout.update(name);
    expect(rollout.started).toEqual([second, third]);
    expect(rollout.said()).toContain(
      'node-01 WINDOW_CLOSED: pod apps/slow90-node-01 has a grace period of 1h30m, so node node-01 may take 1h40m, and no window is open for that long; it can start at 2026-12-01T07:00:00Z',
    );
    expect(rollout.report().warnings).toEqual([]);
    expect([rollout.after(18 * 60 + 39), rollout.after(1)]).toEqual([2, 3]);
  });

  it('a grace period that was used is not counted again for the next node', () => {
    const rollout = rolling(open('12:00', '15:30'), [slow(first, 90), slow(second, 90)], 2);
    rollout.after(0);
    rollout.after(90);
    expect(rollout.update(first)).toBe(2);
  });

  it('one that was not used does not hide that nodes are slow', () => {
    const rollout = rolling(open('12:00', '13:55'), [slow(first, 15), slow(second, 15)], 2);
    rollout.after(0);
    rollout.after(50);
    expect(rollout.update(first)).toBe(1);
  });

  describe('a node that fits no window', () => {
    const warning =
      'no window is long enough for node-03 (pod apps/slow90-node-03 has a grace period of 1h30m), so it starts when one opens, and may still be unavailable when it closes';

    it('goes first when one opens, with a warning, and its time does not stop the rollout', () => {
      const rollout = rolling(open('13:00', '14:00'), [slow(third, 90)]);
      expect(rollout.after(0)).toBe(0);
      expect(rollout.report().warnings).toMatchObject([
        { code: 'FITS_NO_WINDOW', detail: warning },
      ]);
      rollout.after(60);
      rollout.after(90);
      rollout.update(third);
      rollout.after(day - 100);
      expect(rollout.started).toEqual([third, first]);
      expect(rollout.report().warnings).toEqual([]);
    });

    it('does not start in the middle of one', () => {
      const rollout = rolling(open('11:40', '13:00'), [slow(first, 90)], 1);
      expect([rollout.after(0), rollout.after(30)]).toEqual([0, 0]);
      expect(rollout.said()).toContain(
        'which fits no window; it starts when the next one opens, at 2026-12-01T11:40:00Z',
      );
    });

    it('starts although the slot is taken at every opening', () => {
      const rollout = rolling(open('12:00', '13:00'), [slow(first, 90)], 2);
      const started = [0, 1].map((days) => {
        rollout
          .change(second, { status: { conditions: [{ type: 'Ready', status: 'False' }] } })
          .after(days * (day - 30));
        rollout.change(second, {
          status: { conditions: [{ type: 'Ready', status: 'True' }] },
          metadata: { annotations: { 'inplace.gardener.cloud/hold': '{}' } },
        });
        return rollout.after(30);
      });
      expect(started).toEqual([0, 1]);
    });

    it.each<[string, PoolPolicy, number]>([
      [
        'a window with seconds to spare',
        open('12:00', '13:41', { expectedNodeDuration: '10m50s' }),
        1,
      ],
      [
        'the night in which the clocks go back',
        open('02:00', '03:30', { timeZone: 'Europe/Berlin' }),
        13 * 60,
      ],
    ])('does not wait for %s', (_title, policy, minutes) => {
      expect(rolling(policy, [slow(first, 90)], 1).after(minutes)).toBe(1);
    });
  });
});

it.each([
  [
    'controller',
    Controlled,
    (rollout: Controlled) =>
      planRollout(rollout.snapshot(), rollout.policy, { now: rollout.time() }),
  ],
  [
    'conductor',
    Conducted,
    (rollout: Conducted) =>
      forecastConductor(rollout.snapshot(), rollout.policy, { now: rollout.time() }),
  ],
] as const)('the forecast for the %s allows for grace periods', (_, Planner, forecast) => {
  const rollout = Object.assign(new Planner(open('11:30', '13:00'), 3), {
    pods: [slow(first, 60), slow(third, 90)],
  });
  const { waves, warnings } = forecast(rollout as never);
  expect(waves).toEqual([
    { afterMinutes: 0, nodes: [second] },
    { afterMinutes: day - 30, nodes: [third] },
    { afterMinutes: day - 20, nodes: [first] },
  ]);
  expect(warnings?.map(({ code }) => code)).toEqual(['FITS_NO_WINDOW']);
});

it('a pool without machines waits and warns too', () => {
  const pool = new Pool('ab', open('11:30', '13:00'), {}, [slow('a', 90)]);
  expect(pool.finish()).toEqual(['b']);
  expect(pool.plan()).toMatchObject({
    blocker: { code: 'WINDOW_CLOSED' },
    warnings: [{ code: 'FITS_NO_WINDOW' }],
  });
  expect(pool.settle(day - 31).finish()).toEqual(['a']);
});

describe('with machines', () => {
  const start = { ...labelledPool({ nodes: 1 }), pods: [slow(first, 90)] };

  it.each([
    [{}, 'WINDOW_CLOSED'],
    [{ spec: { drainTimeout: '45m' } }, 'DRAIN'],
    [{ metadata: { labels: { 'force-drain': 'True' } } }, 'DRAIN'],
  ])("the machine's own drain timeout counts: %j", (patch, code) => {
    const policy = open('07:00', '13:00');
    const pool = drive(start, policy);
    pool.world.change('machines', 'machine-01', patch);
    for (let round = 0; round < 20 && pool.cordoned().length === 0; round += 1) pool.writeOnly(100);
    expect(explainers.explain(pool.world.snapshot(), policy, pool.now())[first]?.code).toBe(code);
  });

  it.each([
    ['14:00', 19, true],
    ['14:00', 21, false],
    ['13:00', 14, true],
    ['13:00', 16, false],
  ])(
    'a slot from 12:00 in a window until %s is used after a crash of %d minutes: %s',
    (end, minutes, isUsed) => {
      const policy = open('12:00', end);
      const pool = drive(start, policy);
      const hasSlot = () =>
        JSON.stringify(pool.world.snapshot().deployments).includes('\\"selected\\":{\\"node-01');
      for (let round = 0; round < 20 && !hasSlot(); round += 1) pool.writeOnly(1);
      expect([hasSlot(), pool.cordoned()]).toEqual([true, []]);
      pool.pass(minutes);
      pool.settle();
      expect(planNodeDrain(pool.world.snapshot(), policy, pool.now(), first) !== undefined).toBe(
        isUsed,
      );
    },
  );
});
