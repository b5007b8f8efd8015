import { describe, expect, it } from '@jest/globals';
import type { Node, Pod } from '@gardener-inplace/api';
import type { RolloutNode } from '../../../src/core/node.js';
import { compareWithBaseline } from '../../../src/core/observe/baseline-comparison.js';
import { captureBaseline } from '../../../src/core/observe/baseline.js';
import type { PoolPolicy } from '../../../src/policy/policy.js';
import { mirrorPod, ownedBy, pod } from '../../support/builders.js';
import { member, poolContext } from '../start-builders.js';

interface Host {
  readonly allocatable?: Record<string, string>;
  readonly conditions?: Record<string, 'True' | 'False' | 'Unknown'>;
  readonly taints?: NonNullable<Node['spec']>['taints'];
  readonly settings?: RolloutNode['settings'];
  readonly pods?: readonly Pod[];
  readonly slices?: readonly object[];
}

interface Row {
  readonly rule: string;
  readonly before?: Host;
  readonly after?: Host;
  readonly policy?: PoolPolicy;
  /** The subjects of the regressions, or their texts if they have none. */
  readonly lost: readonly string[];
}

function hostAsMember({ allocatable = {}, conditions, taints = [], settings = {} }: Host) {
  const types = Object.entries({ Ready: 'True' as const, ...conditions });
  const status = { allocatable, conditions: types.map(([type, is]) => ({ type, status: is })) };
  return { ...member('a', 'done'), settings, node: { spec: { taints }, status } };
}

function compare({ before = {}, after = {}, policy = {} }: Row): readonly string[] {
  const contextOn = ({ pods = [], slices }: Host) =>
    poolContext({ policy, pods, resourceSlices: slices });
  const baseline = captureBaseline(contextOn(before), hostAsMember(before));
  return compareWithBaseline(baseline, hostAsMember(after), after.pods ?? [], contextOn(after)).map(
    ({ subject, text }) => subject ?? text,
  );
}

const gpu = 'nvidia.com/gpu';
const gpus = (count: number): Host => ({ allocatable: { [gpu]: String(count) } });
const tainted = (key: string): Host => ({ taints: [{ key, effect: 'NoSchedule' }] });
const unreadyDaemon = pod('a', { metadata: ownedBy('DaemonSet', 'cni') });

const usable = {};
const broken = { taints: [{ key: 'xid', effect: 'NoSchedule' }] };
const slice = (devices: readonly object[], generation = 1, name = 'pool') => ({
  spec: { nodeName: 'a', driver: 'dra', pool: { name, generation }, devices },
});
const twoDevices: Host = { slices: [slice([usable, usable])] };

describe('an updated node', () => {
  it.each<Row>([
    { rule: 'that is unchanged has lost nothing', before: gpus(8), after: gpus(8), lost: [] },
    {
      rule: 'that is not ready has no other regression',
      before: gpus(8),
      after: { conditions: { Ready: 'False' } },
      lost: ['the node is not ready'],
    },
    { rule: 'is degraded with one GPU less', before: gpus(8), after: gpus(7), lost: [gpu] },
    { rule: 'is degraded if a kind of device is gone', before: gpus(1), lost: [gpu] },
    { rule: 'may have less CPU', before: { allocatable: { cpu: '8' } }, lost: [] },
    {
      rule: 'may lose what the policy allows',
      before: gpus(8),
      policy: { mayChange: [gpu] },
      lost: [],
    },
    {
      rule: 'is not compared if the policy says so',
      before: gpus(8),
      policy: { compareWithBaseline: false },
      lost: [],
    },
    { rule: 'is degraded by a new taint', after: tainted('x'), lost: ['x'] },
    { rule: 'may keep an old taint', before: tainted('x'), after: tainted('x'), lost: [] },
    { rule: 'may be cordoned', after: tainted('node.kubernetes.io/unschedulable'), lost: [] },
    {
      rule: 'may get a taint that its pool asks for',
      after: { ...tainted('x'), settings: { wantedTaints: [{ key: 'x' }] } },
      lost: [],
    },
    {
      rule: 'is degraded if a condition has turned true',
      before: { conditions: { Odd: 'False' } },
      after: { conditions: { Odd: 'True' } },
      lost: ['Odd'],
    },
    {
      rule: 'is degraded if a condition that reports health has turned false',
      before: { conditions: { GpuHealthy: 'True', NicHealthy: 'False' } },
      after: { conditions: { GpuHealthy: 'False', NicHealthy: 'False' } },
      lost: ['GpuHealthy'],
    },
    {
      rule: 'is degraded by a new condition only if it is true and names a problem',
      after: { conditions: { PIDPressure: 'True', Odd: 'True', XidError: 'False' } },
      lost: ['PIDPressure'],
    },
    {
      rule: 'is degraded by a configured condition of any name, unless that was true before',
      before: { conditions: { Old: 'True' } },
      after: {
        conditions: { Odd: 'True', Old: 'True' },
        settings: { problemConditions: 'Odd,Old' },
      },
      lost: ['Odd'],
    },
    {
      rule: 'may go on in its life cycle',
      before: { conditions: { Drained: 'False' } },
      after: { conditions: { Drained: 'True' } },
      lost: [],
    },
    {
      rule: 'is degraded by a DaemonSet pod that is not ready',
      after: { pods: [unreadyDaemon] },
      lost: ['shop/cni'],
    },
    {
      rule: 'may have such a pod if it was not ready before',
      before: { pods: [unreadyDaemon] },
      after: { pods: [unreadyDaemon] },
      lost: [],
    },
    {
      rule: 'is not degraded by an application, or by a static pod that is ready',
      after: { pods: [pod('a'), mirrorPod('etcd', 'a')] },
      lost: [],
    },
  ])('$rule', (row) => expect(compare(row)).toEqual(row.lost));
});

describe('a DRA driver', () => {
  it.each<Omit<Row, 'before'>>([
    { rule: 'that has the same devices has lost nothing', after: twoDevices, lost: [] },
    { rule: 'is not judged without the slices', lost: [] },
    { rule: 'is named if its slices are gone', after: { slices: [] }, lost: ['dra'] },
    {
      rule: 'is not named if a taint explains the whole loss',
      after: { slices: [slice([usable, broken])] },
      lost: ['xid'],
    },
    {
      rule: 'is named if a device has disappeared as well',
      after: { slices: [slice([broken])] },
      lost: ['dra'],
    },
    {
      rule: 'may set a taint that the policy allows',
      after: { slices: [slice([usable, broken])] },
      policy: { mayChange: ['xid'] },
      lost: [],
    },
    {
      rule: 'is judged by the newest generation of a resource pool',
      after: { slices: [slice([usable, usable]), slice([usable], 2)] },
      lost: ['dra'],
    },
    {
      rule: 'has the devices of all its resource pools',
      after: { slices: [slice([usable]), slice([usable], 2, 'other')] },
      lost: [],
    },
  ])('$rule', (row) => expect(compare({ ...row, before: twoDevices })).toEqual(row.lost));
});
