// What a conductor writes to a node during its drain, after it, and while the node is a canary.
import { marks, type Node, type Pod } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { withdrawalWrites } from '../../../src/conductor.js';
import { formatProgress } from '../../../src/core/record/progress-format.js';
import { noProgress, type RolloutProgress } from '../../../src/core/record/progress.js';
import { planDrainStep } from '../../../src/core/steps/drain.js';
import { decideHandOver } from '../../../src/drivers/conductor/drain.js';
import { observeNode } from '../../../src/drivers/conductor/observe.js';
import { decideConductor } from '../../../src/drivers/conductor/plan.js';
import {
  conductorRecordAnnotation,
  formatConductorRecord,
} from '../../../src/drivers/conductor/record.js';
import { endProtectionWrites, protectionWrites } from '../../../src/drivers/conductor/writes.js';
import { planConductor } from '../../../src/index.js';
import { holdAnnotation } from '../../../src/node/hold.js';

const at = (time: string): string => `2026-12-01T${time}Z`;
const now = at('12:00:00');
const owner = 'inplace-conductor-gpu';

type Strings = Readonly<Record<string, string>>;

interface NodeOptions {
  /** The annotation `drain`. */
  readonly note?: object;
  readonly labels?: Strings;
  readonly annotations?: Strings;
  readonly taint?: string;
  readonly ready?: 'True' | 'False' | 'Unknown';
  readonly succeededAt?: string;
}

/** Unless the options say otherwise, the conductor cordoned this candidate 30 seconds ago. */
function cordonedNode(options: NodeOptions = {}): Node {
  const { note = { since: at('11:59:30') }, ready = 'True', taint, succeededAt } = options;
  const { labels = { [marks.candidate]: 'true' }, annotations } = options;
  const success = { type: 'InPlaceUpdate', status: 'True', reason: 'UpdateSuccessful' } as const;
  return {
    metadata: {
      name: 'a',
      uid: 'a',
      resourceVersion: '7',
      labels: { [marks.pool]: 'gpu', ...labels },
      annotations: {
        [marks.cordonOwner]: owner,
        [marks.drain]: JSON.stringify(note),
        ...annotations,
      },
    },
    spec: { unschedulable: true, taints: taint ? [{ key: taint, effect: 'NoSchedule' }] : [] },
    status: {
      conditions: [
        { type: 'Ready', status: ready, lastTransitionTime: at('08:00:00') },
        ...(succeededAt ? [{ ...success, lastTransitionTime: succeededAt }] : []),
      ],
    },
  };
}

const outOfService: NodeOptions = { ready: 'Unknown', taint: 'node.kubernetes.io/out-of-service' };

const pod: Pod = {
  metadata: {
    namespace: 'lab',
    name: 'web',
    uid: 'web',
    labels: { app: 'web' },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'set', controller: true },
    ],
  },
  spec: { nodeName: 'a' },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
};

const impossibleBudget = {
  metadata: { namespace: 'lab', name: 'web' },
  spec: { maxUnavailable: 0, selector: { matchLabels: { app: 'web' } } },
  status: { disruptionsAllowed: 0, expectedPods: 3, desiredHealthy: 3, currentHealthy: 3 },
};

const controlPlane = { [marks.controlPlane]: '' };

/** A node that needs no update, and has not been cordoned. */
const nodeB = (labels: Strings, ready: 'True' | 'False'): Node => ({
  metadata: { name: 'b', uid: 'b', resourceVersion: '7', labels },
  status: { conditions: [{ type: 'Ready', status: ready, lastTransitionTime: at('08:00:00') }] },
});

/** The Lease of a rollout that is draining the cordoned node. */
function leaseWith(progress: Partial<RolloutProgress>) {
  const record = formatConductorRecord({
    version: 1,
    startedAt: at('11:00:00'),
    maxUnavailable: 1,
    slots: [{ node: 'a', uid: 'a', startedAt: at('11:59:30'), isDraining: true }],
    finished: [],
    finishedCount: 0,
    progress: formatProgress({ ...noProgress, running: [{ name: 'a' }], ...progress }),
  });
  return { metadata: { annotations: { [conductorRecordAnnotation]: record } } };
}

const recoveredPod: Pod = {
  ...pod,
  metadata: {
    namespace: 'lab',
    name: 'shop',
    uid: 'shop',
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'shop', uid: 'shop', controller: true },
    ],
  },
  spec: { nodeName: 'b' },
};

/** `recoveredPod` has been ready for ten seconds, which may be the time between two crashes. */
const suspectedFailure = {
  otherNodes: [nodeB({ [marks.pool]: 'gpu' }, 'True')],
  lease: leaseWith({
    failedWorkloads: [
      {
        kind: 'StatefulSet',
        name: 'lab/shop',
        lastingName: 'lab/shop',
        witness: 'shop',
        trouble: 'fails',
        seen: 'it crashed',
        seenAt: at('11:59:40'),
        nodes: ['b'],
        wellSince: at('11:59:50'),
      },
    ],
  }),
};

interface DrainRow {
  readonly rule: string;
  readonly node?: NodeOptions;
  readonly otherNodes?: readonly Node[];
  readonly lease?: ReturnType<typeof leaseWith>;
  readonly pods?: readonly Pod[];
  readonly budgets?: readonly (typeof impossibleBudget)[];
  readonly writes: readonly string[];
}

/** Returns the purposes of the plan's patches of the node, and the verbs of its drain's writes. */
function planFor(row: DrainRow, mayEvict: boolean): string[] {
  const { node, otherNodes = [], lease, pods = [], budgets = [] } = row;
  const snapshot = {
    pool: 'gpu',
    lease,
    nodes: [cordonedNode(node), ...otherNodes],
    pods,
    budgets,
  };
  const policy = { drainTimeout: '10m' };
  const { writes } = mayEvict
    ? planConductor({ ...snapshot, evictions: {} }, policy, now)
    : planConductor(snapshot, policy, now);

  return writes
    .filter(({ purpose }) => purpose !== 'record')
    .map(({ purpose, verb }) => (purpose === 'drain' ? verb : purpose));
}

describe('a conductor that may evict', () => {
  it.each<DrainRow>([
    { rule: 'evicts the pods of its node', pods: [pod], writes: ['evict'] },
    { rule: 'checks an empty node, and then selects it', writes: ['check-drained', 'select'] },
    {
      rule: 'evicts the pods of a node that is not ready',
      node: { ready: 'False' },
      pods: [pod],
      writes: ['evict'],
    },
    {
      rule: 'selects a node that is out of service without a check, so that Gardener deletes its pods',
      node: outOfService,
      pods: [pod],
      writes: ['select'],
    },
    {
      rule: 'does not select an empty node that is being removed',
      node: { taint: 'ToBeDeletedByClusterAutoscaler' },
      writes: [],
    },
    {
      rule: 'does not select an empty control plane node while another one is down',
      node: { labels: { [marks.candidate]: 'true', ...controlPlane } },
      otherNodes: [nodeB(controlPlane, 'False')],
      writes: [],
    },
    {
      rule: 'does not select an empty node while a workload may be failing on an updated one',
      pods: [recoveredPod],
      ...suspectedFailure,
      writes: [],
    },
    {
      rule: 'does not select that node while a workload may be failing on an updated one',
      node: outOfService,
      pods: [pod, recoveredPod],
      ...suspectedFailure,
      writes: [],
    },
    {
      rule: 'gives back a node that a user has put on hold',
      node: { annotations: { [holdAnnotation]: 'true' } },
      writes: ['give-back'],
    },
    {
      rule: 'gives back a node that is unreachable beyond the timeout',
      node: { note: { since: at('09:00:00') }, ready: 'Unknown' },
      pods: [pod],
      writes: ['give-back'],
    },
    {
      rule: 'gives back a node whose pod is blocked beyond the timeout',
      node: { note: { since: at('11:00:00'), steps: 2, at: at('11:00:00') } },
      pods: [pod],
      budgets: [impossibleBudget],
      writes: ['give-back'],
    },
    {
      rule: "leaves the drain of another pool's conductor alone",
      node: { annotations: { [marks.cordonOwner]: 'inplace-conductor-cpu' } },
      writes: [],
    },
    {
      rule: 'first removes the owner of an exclusion label that is gone',
      node: { annotations: { [marks.excludedByUs]: 'true' } },
      writes: ['note'],
    },
  ])('$rule', (row) => {
    expect(planFor(row, true)).toEqual(row.writes);
  });
});

// The core plans no deletion while a protected pod is running, so no snapshot leads to the second
// row. The conductor checks that itself, because Gardener would delete the protected pod too.
describe('a node with a pod that is due to be deleted', () => {
  it.each([
    { rule: 'goes to Gardener if no pod is protected', hasProtectedPod: false, handOver: 'forced' },
    { rule: 'is kept while another pod is protected', hasProtectedPod: true, handOver: 'not-yet' },
  ])('$rule', ({ hasProtectedPod, handOver }) => {
    const nodes = [cordonedNode(outOfService)];
    const snapshot = { pool: 'gpu', lease: undefined, nodes, pods: [pod], budgets: [] };
    const { rollout } = decideConductor({ ...snapshot, evictions: {} }, {}, now, { drains: true });
    const member = rollout.nodes[0]!;
    const drain = { ...planDrainStep(rollout, member)!, hasProtectedPod };

    expect(decideHandOver(rollout, member, drain)).toBe(handOver);
  });
});

describe('a conductor that may not evict', () => {
  const blocked = { pods: [pod], budgets: [impossibleBudget] };

  it.each<DrainRow>([
    { rule: 'leaves a new drain to another conductor', pods: [pod], writes: [] },
    {
      rule: 'gives the node back after a minute',
      node: { note: { since: at('11:59:00') } },
      pods: [pod],
      writes: ['give-back'],
    },
    {
      rule: 'waits for the timeout since the last progress if a pod is protected',
      node: { note: { since: at('11:00:00'), steps: 2, at: at('11:49:30') } },
      ...blocked,
      writes: [],
    },
    {
      rule: 'gives that node back a minute after the timeout',
      node: { note: { since: at('11:00:00'), steps: 2, at: at('11:49:00') } },
      ...blocked,
      writes: ['give-back'],
    },
  ])('$rule', (row) => {
    expect(planFor(row, false)).toEqual(row.writes);
  });
});

describe('the reason why a node was given back', () => {
  it.each([
    { rule: 'stays on a candidate', labels: { [marks.candidate]: 'true' }, isRemoved: false },
    { rule: 'is removed once the node needs no update', labels: {}, isRemoved: true },
  ])('$rule', ({ labels, isRemoved }) => {
    const annotations = { [marks.drainRefused]: `${now} a pod has not left` };
    const node = {
      metadata: { name: 'a', labels: { [marks.pool]: 'gpu', ...labels }, annotations },
    };
    const snapshot = { pool: 'gpu', lease: undefined, nodes: [node], pods: [], budgets: [] };

    const { writes } = planConductor(snapshot, {}, now);

    expect(writes.some(({ purpose }) => purpose === 'note')).toBe(isRemoved);
  });
});

it('no other node starts while a late patch may still select one that has a slot', () => {
  const candidate = (name: string): Node => ({
    ...cordonedNode(),
    spec: {},
    metadata: {
      name,
      uid: name,
      resourceVersion: '7',
      labels: { [marks.pool]: 'gpu', [marks.candidate]: 'true' },
    },
  });
  const pool = { pool: 'gpu', lease: undefined, nodes: [candidate('b')], pods: [], budgets: [] };
  const lease = planConductor(pool, {}, now).writes[0]?.body;

  const nodes = ['a', 'b'].map(candidate);
  const { writes } = planConductor({ ...pool, lease, nodes }, { maxUnavailable: 2 }, now);

  const selections = writes.filter(({ purpose }) => purpose === 'select');
  expect(selections.map(({ object }) => object.name)).toEqual(['b']);
});

describe('a conductor that stops', () => {
  const handedOver = { note: { handedOver: {} }, labels: {} };
  const succeededAt = at('11:59:45');

  it.each<{ rule: string; node: NodeOptions; writes: string[] }>([
    { rule: 'uncordons a node that it drains', node: {}, writes: ['give-back'] },
    {
      rule: 'leaves a node alone that Gardener is updating',
      node: { ...handedOver, labels: { [marks.candidate]: 'true', [marks.selected]: 'true' } },
      writes: [],
    },
    { rule: 'uncordons a node whose update was reverted', node: handedOver, writes: ['give-back'] },
    {
      rule: "keeps a user's cordon from after Gardener's update",
      node: { ...handedOver, succeededAt },
      writes: ['note'],
    },
    {
      rule: 'keeps such a cordon also if someone else had selected the node',
      node: { labels: {}, succeededAt },
      writes: ['note'],
    },
    {
      rule: 'uncordons a node that our own controller has updated',
      node: { ...handedOver, succeededAt, annotations: { [marks.lastUpdate]: 'v2' } },
      writes: ['give-back'],
    },
  ])('$rule', ({ node, writes }) => {
    const snapshot = { pool: 'gpu', lease: undefined, nodes: [cordonedNode(node)] };

    expect(withdrawalWrites(snapshot).map(({ purpose }) => purpose)).toEqual(writes);
  });
});

describe('the protection of a canary from the autoscaler', () => {
  const disabled = marks.autoscalerScaleDownDisabled;
  const previous = 'inplace.gardener.cloud/canary-protection';

  it.each([
    {
      rule: 'remembers the previous value',
      build: protectionWrites,
      annotations: { [disabled]: 'false' },
      patches: [{ [disabled]: 'true', [previous]: 'false' }],
    },
    {
      rule: 'needs no write if scale-down is disabled already',
      build: protectionWrites,
      annotations: { [disabled]: 'true' },
      patches: [],
    },
    {
      rule: 'ends by removing an annotation that had no value before',
      build: endProtectionWrites,
      annotations: { [disabled]: 'true', [previous]: '' },
      patches: [{ [disabled]: null, [previous]: null }],
    },
    {
      rule: 'leaves the annotation to a controller that has set it too',
      build: endProtectionWrites,
      annotations: { [previous]: 'false', [marks.autoscalerScaleDownDisabledByUs]: 'true' },
      patches: [{ [marks.autoscalerPrevious]: 'false', [previous]: null }],
    },
  ])('$rule', ({ build, annotations, patches }) => {
    const writes = build(
      observeNode({ metadata: { name: 'a', resourceVersion: '7', annotations } }),
    );

    expect(writes.map(({ body }) => body)).toEqual(
      patches.map((patch) => ({ metadata: { resourceVersion: '7', annotations: patch } })),
    );
  });
});
