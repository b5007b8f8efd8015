import type { Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { forecastConductor } from '../../../src/drivers/conductor/forecast.js';
import { hasRelevantChange, type PoolPolicy } from '../../../src/index.js';
import { planRollout } from '../../../src/drivers/machines/forecast.js';
import {
  backedOff,
  Conducted,
  Controlled,
  first,
  gpus,
  planners,
  podOf,
  second,
  third,
  unready,
} from './rollouts.js';

const tainted = (key: string, effect = 'NoSchedule') => ({ spec: { taints: [{ key, effect }] } });
const condition = (type: string, status: string) => ({
  status: { conditions: [{ type, status }] },
});
const daemon = (name: string, status?: object): readonly Pod[] => [
  podOf('DaemonSet', name, first, status),
  podOf('DaemonSet', 'network', first),
];
function mirror(status?: object): readonly Pod[] {
  const pod = podOf('Node', first, first, status, 'scheduler');
  return [
    {
      ...pod,
      metadata: { ...pod.metadata, annotations: { 'kubernetes.io/config.mirror': 'hash' } },
    },
  ];
}
const poolTaints = {
  'node.machine.sapcloud.io/last-applied-anno-labels-taints': JSON.stringify(tainted('dedicated')),
};

interface Change {
  readonly before?: object;
  readonly after?: object;
  readonly podsBefore?: readonly Pod[];
  readonly podsAfter?: readonly Pod[];
}

const regressions: readonly [difference: string, name: string, Change][] = [
  ['allocatable nvidia.com/gpu fell from 8 to 7', 'nvidia.com/gpu', { after: gpus('7') }],
  ['allocatable nvidia.com/gpu fell from 8 to 0', 'nvidia.com/*', { after: gpus(null) }],
  [
    'allocatable hugepages-1Gi fell from 16Gi to 8Gi',
    'hugepages-*',
    { after: { status: { allocatable: { 'hugepages-1Gi': '8Gi' } } } },
  ],
  [
    'taint example.com/xid:NoSchedule is new',
    'example.com/xid',
    { after: tainted('example.com/xid') },
  ],
  [
    'taint spot:NoExecute is new',
    'spot',
    { before: tainted('spot'), after: tainted('spot', 'NoExecute') },
  ],
  [
    'condition GpuMissing is true',
    'GpuMissing',
    { before: condition('GpuMissing', 'False'), after: condition('GpuMissing', 'True') },
  ],
  [
    'condition MemoryPressure is true',
    'MemoryPressure',
    { after: condition('MemoryPressure', 'True') },
  ],
  [
    'condition KernelReady is false',
    'KernelReady',
    { before: condition('KernelReady', 'True'), after: condition('KernelReady', 'False') },
  ],
  [
    'of DaemonSet apps/driver is not ready',
    'apps/driver',
    { podsBefore: daemon('driver'), podsAfter: daemon('driver', unready) },
  ],
  [
    'static pod apps/scheduler is not ready',
    'apps/scheduler',
    { podsBefore: mirror(), podsAfter: mirror(backedOff(1)) },
  ],
  [
    'of DaemonSet apps/cni is not ready',
    'apps/cni',
    { podsBefore: daemon('cni'), podsAfter: daemon('cni', backedOff(0)) },
  ],
  [
    'of DaemonSet apps/proxy-v2 is not ready',
    'apps/proxy-*',
    { podsBefore: daemon('proxy-v1'), podsAfter: daemon('proxy-v2', unready) },
  ],
];

const harmless: readonly [string, Change][] = [
  ['less CPU and memory', { after: { status: { allocatable: { cpu: '60', memory: '1Gi' } } } }],
  [
    'more GPUs, and huge pages in another unit',
    { after: { status: { allocatable: { 'nvidia.com/gpu': '16', 'hugepages-1Gi': '16384Mi' } } } },
  ],
  ['a taint that it had before', { before: tainted('dedicated') }],
  [
    'a taint that its pool asks for',
    { after: { ...tainted('dedicated'), metadata: { annotations: poolTaints } } },
  ],
  ['a taint that keeps no pod off', { after: tainted('old', 'PreferNoSchedule') }],
  ['a problem that it had before', { before: condition('MemoryPressure', 'True') }],
  [
    'a problem that its machine lists, and that it had before',
    { before: condition('DiskPressure', 'True') },
  ],
  [
    'a component that has become ready',
    { before: condition('StorageReady', 'False'), after: condition('StorageReady', 'True') },
  ],
  ['a new condition that names no problem', { after: condition('EtcdIsVoter', 'True') }],
  [
    'a static pod that was broken before',
    { podsBefore: mirror(unready), podsAfter: mirror(unready) },
  ],
  ['a static pod that has finished', { podsAfter: mirror({ ...unready, phase: 'Succeeded' }) }],
  ['a DaemonSet that is gone', { podsBefore: daemon('proxy-v1'), podsAfter: [] }],
  [
    'a DaemonSet that was broken before',
    { podsBefore: daemon('logs', backedOff(1)), podsAfter: daemon('logs', backedOff(1)) },
  ],
  [
    'a DaemonSet that exited with 0 before too',
    { podsBefore: daemon('runner', backedOff(0)), podsAfter: daemon('runner', backedOff(0)) },
  ],
];

describe.each(planners)('under %s', (_, Rollout) => {
  function updated(
    { before = {}, after, podsBefore = [], podsAfter = [] }: Change,
    policy: PoolPolicy = {},
  ) {
    const pool = new Rollout(policy).change(first, before);
    pool.pods = podsBefore;
    pool.after(0);
    pool.pods = podsAfter;
    pool.update(first, after);
    return pool;
  }

  it.each(regressions)(
    'a node keeps its slot if %s, unless the policy lets %s change',
    (difference, name, change) => {
      const pool = updated(change);
      expect(pool.started).toEqual([first]);
      expect(pool.said()).toMatch(new RegExp(`${first} NODE_WORSE: .*${difference}`));
      expect(updated(change, { mayChange: [name] }).started).toEqual([first, second]);
    },
  );

  it.each(harmless)('a node is back with %s', (__, change) => {
    expect(updated(change).started).toEqual([first, second]);
  });

  it.each([
    [{}, 30],
    [{ recoveryTimeout: '2h' }, 120],
  ])(
    'under %j a degraded node fails after %i minutes, is left alone, and counts again once it recovers',
    (policy, minutes) => {
      const pool = updated({ after: gpus('0') }, { ...policy, replaceUnhealthy: true });
      const before = pool.node(first);
      expect([
        pool.after(minutes - 1),
        pool.report().failed,
        pool.after(1),
        pool.report().failed,
      ]).toEqual([1, 0, 1, 1]);
      expect([pool.after(600), pool.node(first), before.spec?.unschedulable ?? false]).toEqual([
        1,
        before,
        false,
      ]);
      expect([pool.change(first, gpus('8')).after(0), pool.report().failed]).toEqual([2, 0]);
    },
  );

  it.each([{}, { stopAfterFailures: 1 }, { failureBudget: 0 }])(
    'under %j the other slot starts no node after that failure',
    (policy) => {
      const pool = updated({ after: gpus('0') }, { ...policy, maxUnavailable: 2 });
      pool.after(30);
      expect(pool.update(second)).toBe(2);
    },
  );

  it('a node that is not compared is back, even if the policy changes afterwards', () => {
    expect(updated({ after: gpus('0') }, { compareWithBaseline: false }).started).toEqual([
      first,
      second,
    ]);
    const pool = updated({ after: gpus('0') });
    pool.policy = { compareWithBaseline: false };
    expect(pool.after(60)).toBe(2);
  });

  it.each([
    ['0', 2],
    ['8', 3],
  ])(
    'a newer version goes to the degraded node first, and with %s GPUs %i updates have started',
    (amount, started) => {
      const pool = new Rollout().change(first, {
        metadata: { annotations: { 'inplace.gardener.cloud/hold': '{}' } },
      });
      pool.update(second, gpus('0'));
      pool
        .change(first, { metadata: { annotations: { 'inplace.gardener.cloud/hold': null } } })
        .after(60);
      pool.newVersion().after(1);
      expect([pool.started, pool.report().failed]).toEqual([[second, second], 0]);
      expect(pool.update(second, gpus(amount))).toBe(started);
    },
  );

  it('the record stays small if nodes have thousands of devices, taints and conditions', () => {
    const pool = new Rollout({ maxUnavailable: 30 }, 30);
    for (let index = 1; index <= 30; index += 1) {
      const names = Array.from({ length: 1000 }, (__, each) => `example.com/${index}-${each}`);
      const status = {
        allocatable: Object.fromEntries(names.map((name) => [name, '1'])),
        conditions: names.map((type) => ({ type, status: 'False' })),
      };
      pool.change(`node-${String(index).padStart(2, '0')}`, { status });
    }
    pool.update(first, gpus('0'));
    expect(pool.record().length).toBeLessThan(100_000);
    expect(pool.said()).toContain('nvidia.com/gpu fell from 8 to 0');
  });
});

it('a degraded node counts against the limit of its own MachineDeployment', () => {
  const pool = new Controlled({}, 4, 2);
  expect(pool.update(first, gpus('0'))).toBe(2);
  pool.succeed(second).after(1);
  expect([pool.started.length, pool.started.includes(third)]).toEqual([3, false]);
});

it.each([
  [0, []],
  [30, ['node-01', 'node-02', 'node-03', 'node-04']],
])('a forecast %i minutes after a node came back degraded leaves out %j', (minutes, left) => {
  const conducted = new Conducted();
  const controlled = new Controlled();
  for (const pool of [conducted, controlled]) pool.update(first, gpus('0'));
  const now = conducted.time(10 + minutes);
  const forecasts = [
    forecastConductor(conducted.snapshot(), {}, { now }),
    planRollout(controlled.snapshot(), {}, { now }),
  ];
  expect(forecasts.map((forecast) => forecast.left.toSorted())).toEqual([left, left]);
});

it('a change of devices wakes the controller', () => {
  const pool = new Controlled();
  const before = pool.node(first);
  expect(
    hasRelevantChange(
      before,
      pool.change(first, { status: { allocatable: { memory: '1Gi' } } }).node(first),
    ),
  ).toBe(false);
  expect(hasRelevantChange(before, pool.change(first, gpus('0')).node(first))).toBe(true);
});
