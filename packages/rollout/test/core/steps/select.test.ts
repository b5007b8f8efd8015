import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import type { UnreleasedSlot } from '../../../src/core/outcome.js';
import { selectNodes } from '../../../src/core/steps/select.js';
import type { ControlPlaneNode } from '../../../src/core/types.js';
import { holdAnnotation } from '../../../src/node/hold.js';
import { blocked } from '../../../src/objects/blocker.js';
import { candidate, controlPlane, pod, selected, since } from '../../support/builders.js';
import {
  claimFor,
  member,
  type MemberTraits,
  now,
  patchOf,
  pool,
  type PoolTraits,
  progress,
  refusingWrites,
  secondsAgo,
  setAsideAs,
  slot,
} from './selection-builders.js';

type Outcome = 'claimed' | 'kept' | 'closed' | 'checked as gone' | 'no slot';

interface Case extends PoolTraits {
  readonly rule: string;
  readonly outcome: Outcome;
}

/** What becomes of the node `a`. It has a fresh slot in the record, unless the case differs. */
function outcomeOf(traits: PoolTraits): Outcome {
  const selection = selectNodes(pool({ slot: slot(), ...traits }));
  const closing = selection.closing.get('a');
  if (closing !== undefined) return closing.verb === 'check-gone' ? 'checked as gone' : 'closed';
  if (selection.grants.length > 0) return 'claimed';
  return 'a' in selection.selected ? 'kept' : 'no slot';
}

const checkOutcome = ({ outcome, ...traits }: Case) => expect(outcomeOf(traits)).toBe(outcome);

const byUser: MemberTraits = { labels: selected, facts: { selection: 'by-user' } };
const byGardenlet = { [marks.gardenletNeedsDrain]: 'true' };
const drainedByGardener: MemberTraits = { labels: selected, reason: 'SelectedForUpdate' };
const readyByGardener: MemberTraits = { labels: selected, reason: 'ReadyForUpdate' };
const updatingByGardener: MemberTraits = { ...readyByGardener, facts: { phase: 'Updating' } };
const failed: MemberTraits = { labels: { ...selected, [marks.updateResult]: 'failed' } };

describe('a node with a stored slot', () => {
  it.each<Case>([
    { rule: 'is claimed if it is a candidate', outcome: 'claimed' },
    { rule: 'is claimed if a user has selected it', member: byUser, outcome: 'claimed' },
    { rule: 'waits until it is a candidate', member: { labels: {} }, outcome: 'kept' },
    { rule: 'waits while the pool is paused', context: { isPaused: true }, outcome: 'kept' },
    { rule: 'is not claimed twice', member: { annotations: claimFor('v2') }, outcome: 'kept' },
    {
      rule: 'is not claimed during its deletion',
      member: { facts: { isBeingDeleted: true } },
      outcome: 'kept',
    },
    {
      rule: 'is not claimed while gardenlet updates it',
      member: { annotations: byGardenlet },
      outcome: 'kept',
    },
    {
      rule: 'is not claimed without a target',
      member: { facts: { target: undefined } },
      driver: { isKnownTarget: () => true },
      outcome: 'kept',
    },
    {
      rule: 'is not claimed again after the slot has ended',
      member: { annotations: { [marks.lastUpdate]: `v2@${secondsAgo(5)}` } },
      context: { slots: new Map() },
      outcome: 'no slot',
    },
    {
      rule: 'is claimed for an earlier target that the driver knows',
      slot: slot({ target: 'v1' }),
      driver: { isKnownTarget: () => true },
      outcome: 'claimed',
    },
    { rule: 'loses a slot for an unknown target', slot: slot({ target: 'v1' }), outcome: 'closed' },
    {
      rule: 'loses it if it is up to date',
      member: { facts: { isUpdated: true } },
      outcome: 'closed',
    },
    {
      rule: 'keeps it if it is up to date, but gardenlet is updating it',
      member: { annotations: byGardenlet, facts: { isUpdated: true } },
      outcome: 'kept',
    },
    {
      rule: 'keeps it if it is up to date, but not released yet',
      member: { facts: { isUpdated: true, phase: 'Succeeded' } },
      outcome: 'kept',
    },
    {
      rule: 'does not inherit it from an earlier Node',
      slot: slot({ uid: 'earlier' }),
      outcome: 'no slot',
    },
  ])('$rule', checkOutcome);

  it('loses it by a conditional write that notes the end of the slot', () => {
    const { closing } = selectNodes(pool({ slot: slot({ target: 'v1', since }) }));
    expect(patchOf([...closing.values()])?.metadata).toMatchObject({
      resourceVersion: '1',
      annotations: { [marks.lastUpdate]: 'v1@2026-12-01T12:00:00Z' },
    });
  });
});

describe('an update that another orchestrator began', () => {
  it.each<Case>([
    { rule: 'has not begun on a candidate', outcome: 'no slot' },
    { rule: 'is taken over in its drain', member: drainedByGardener, outcome: 'claimed' },
    { rule: 'is taken over after its ready mark', member: readyByGardener, outcome: 'claimed' },
    { rule: 'is taken over while it runs', member: updatingByGardener, outcome: 'claimed' },
    { rule: 'is taken over after it has failed', member: failed, outcome: 'claimed' },
    {
      rule: 'is taken over although the node is held',
      member: { ...drainedByGardener, annotations: { [holdAnnotation]: '{}' } },
      outcome: 'claimed',
    },
    {
      rule: 'is left alone if a claim would revoke its ready mark',
      member: { labels: { ...selected, [marks.readyForUpdate]: 'true' } },
      outcome: 'no slot',
    },
    {
      rule: 'is left alone after its success',
      member: { labels: { ...selected, [marks.updateResult]: 'successful' } },
      outcome: 'no slot',
    },
    {
      rule: 'is left alone if the node is up to date',
      member: { ...drainedByGardener, facts: { isUpdated: true } },
      outcome: 'no slot',
    },
    {
      rule: 'is left alone if the node is being deleted',
      member: { ...readyByGardener, facts: { isBeingDeleted: true } },
      outcome: 'no slot',
    },
  ])('$rule', (row) => checkOutcome({ ...row, slot: undefined }));

  it.each([
    {
      rule: 'starts its drain again if no machine controller runs',
      hasMachineController: false,
      reason: 'CandidateForUpdate',
    },
    {
      rule: 'keeps its condition while a machine controller drains',
      hasMachineController: true,
      reason: undefined,
    },
  ])('$rule', ({ hasMachineController, reason }) => {
    const { grants } = selectNodes(
      pool({ member: drainedByGardener, driver: { hasMachineController } }),
    );
    const conditions = patchOf(grants[0]?.writes)?.status?.conditions;
    expect(conditions?.find(({ type }) => type === 'InPlaceUpdate')?.reason).toBe(reason);
  });
});

describe('the time of a claim', () => {
  it.each<PoolTraits & { rule: string; time: string | undefined }>([
    { rule: 'is now for a node that starts', starts: { start: ['a'] }, time: now },
    { rule: 'is that of the stored slot', slot: slot(), time: '2026-12-01T12:09:55.000Z' },
    {
      rule: 'is now if the slot has no time',
      member: failed,
      slot: slot({ since: '' }),
      time: now,
    },
    {
      rule: "is that of Gardener's ready mark",
      member: readyByGardener,
      slot: slot(),
      time: since,
    },
    {
      rule: 'is that of the ready mark during the update too',
      member: updatingByGardener,
      time: since,
    },
    {
      rule: 'is not that of the ready mark after a failure',
      member: { ...failed, reason: 'ReadyForUpdate' },
      time: now,
    },
    {
      rule: 'is not written to a node that refuses writes',
      member: failed,
      context: refusingWrites,
      time: undefined,
    },
  ])('$rule', ({ time, ...traits }) => {
    const [grant] = selectNodes(pool(traits)).grants;
    expect(patchOf(grant?.writes)?.metadata?.annotations?.[marks.selectedSince]).toBe(time);
  });
});

describe('an unused slot', () => {
  const rack = { labels: { ...candidate, rack: '1' } };
  const fullRack: PoolTraits = {
    policy: { maxUnavailablePer: { rack: 1 } },
    context: {
      unavailableNodes: () => new Map(['a', 'b'].map((name) => [name, member(rack, name).node])),
    },
  };
  const unhealthy = progress({ ill: { b: now } });
  const fault = { node: 'b', seenAt: now, detail: 'it was not ready' };
  const afterFault = progress({ harms: [fault] });
  const withChecks = { progress: progress({ checks: [] }) };
  const canaryFailed = blocked('CANARY_FAILED', 'canary b failed');
  const canaryUnhealthy = blocked('CANARY_UNHEALTHY', 'canary b is cordoned');
  const job = pod('a', {
    metadata: { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } },
    spec: { restartPolicy: 'Never' },
  });
  const withJob: PoolTraits = { pods: [job], policy: { podHoldTimeout: '1h' } };
  const windowUntil = (end: string) => ({ window: { start: '08:00', end } });

  it.each<Case>([
    { rule: 'is withdrawn if the node refuses writes', context: refusingWrites, outcome: 'closed' },
    {
      rule: 'is withdrawn if the node is held',
      member: { annotations: { [holdAnnotation]: '{}' } },
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn if the node is set aside',
      context: setAsideAs('repair'),
      outcome: 'closed',
    },
    {
      rule: "is withdrawn if a caller's gate objects",
      driver: { gates: [() => ({ code: 'BACKUP', cause: 'a backup is running' })] },
      outcome: 'closed',
    },
    {
      rule: "is withdrawn if the node's rack is at its limit",
      ...fullRack,
      member: rack,
      outcome: 'closed',
    },
    {
      rule: 'is used at that limit if the node is down anyway',
      ...fullRack,
      member: { ...rack, facts: { isAvailable: false } },
      outcome: 'claimed',
    },
    {
      rule: 'is withdrawn if staging has failed',
      member: { annotations: { [marks.staging]: '{"state":"failed","checksum":"c"}' } },
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn if the kubelet is silent',
      context: { silenceOn: () => blocked('NOT_READY', 'it is silent') },
      outcome: 'closed',
    },

    {
      rule: 'is withdrawn if an updated node is unhealthy',
      starts: { progress: unhealthy },
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn if drains are canceled',
      starts: { drains: { fixes: [], cancelReason: 'web fails' } },
      outcome: 'closed',
    },
    {
      rule: 'is used for a fix',
      starts: { progress: unhealthy, drains: { fixes: ['a'] } },
      outcome: 'claimed',
    },
    {
      rule: 'is used for a workload trial',
      starts: { drains: { fixes: [], cancelReason: 'web fails', workloadTrial: 'a' } },
      outcome: 'claimed',
    },
    {
      rule: 'is withdrawn if a fault needs a new canary',
      starts: { progress: afterFault },
      outcome: 'closed',
    },
    {
      rule: 'is used by that canary',
      starts: { progress: { ...afterFault, successor: 'a' } },
      outcome: 'claimed',
    },
    {
      rule: 'is used after a fault if the update is only due to a request',
      member: { facts: { isOnRequest: true } },
      starts: { progress: afterFault },
      outcome: 'claimed',
    },

    {
      rule: 'is used if its checks are 20 seconds old',
      slot: slot({ since: secondsAgo(20) }),
      starts: withChecks,
      outcome: 'claimed',
    },
    {
      rule: 'is withdrawn if its checks are older',
      slot: slot({ since: secondsAgo(21) }),
      starts: withChecks,
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn for stale checks although a user has selected the node',
      member: byUser,
      slot: slot({ since }),
      starts: withChecks,
      outcome: 'closed',
    },
    { rule: 'does not expire without checks', slot: slot({ since }), outcome: 'claimed' },

    { rule: 'is withdrawn if a job has landed on the node', ...withJob, outcome: 'closed' },
    {
      rule: 'is withdrawn if a job without a limit has landed on a closed node',
      pods: [job],
      member: { taints: [{ key: marks.closed, effect: 'NoSchedule' }] },
      outcome: 'closed',
    },
    {
      rule: 'is used if the node was closed for its jobs',
      ...withJob,
      member: { taints: [{ key: marks.closed, effect: 'NoSchedule' }] },
      outcome: 'claimed',
    },
    {
      rule: 'is withdrawn for a job even if a user has selected the node',
      ...withJob,
      member: byUser,
      outcome: 'closed',
    },
    {
      rule: 'is used despite a job if a user has selected the node of a Shoot',
      ...withJob,
      kind: poolKinds.machines,
      member: byUser,
      outcome: 'claimed',
    },

    {
      rule: 'is withdrawn if a canary has failed',
      starts: { blocker: canaryFailed },
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn if a canary is unhealthy',
      starts: { blocker: canaryUnhealthy },
      outcome: 'closed',
    },
    {
      rule: 'is used by a canary although another is unhealthy',
      starts: { blocker: canaryUnhealthy, progress: progress({ canaries: ['a', 'b'] }) },
      outcome: 'claimed',
    },
    {
      rule: 'is used for a fix although a canary has failed',
      starts: { blocker: canaryFailed, drains: { fixes: ['a'] } },
      outcome: 'claimed',
    },
    {
      rule: 'is used although the pool waits for another reason',
      starts: { blocker: blocked('WAVE_UPDATING', 'a is updating') },
      outcome: 'claimed',
    },

    { rule: 'is used while the window is open', policy: windowUntil('13:00'), outcome: 'claimed' },
    {
      rule: 'is withdrawn once the window has closed',
      policy: windowUntil('12:00'),
      outcome: 'closed',
    },
    {
      rule: 'is withdrawn if a grace period would outlast the window',
      policy: windowUntil('13:00'),
      pods: [pod('a', { spec: { terminationGracePeriodSeconds: 3600 } })],
      outcome: 'closed',
    },
    {
      rule: 'is used outside the window if a user has selected the node',
      policy: windowUntil('12:00'),
      member: byUser,
      outcome: 'claimed',
    },
    {
      rule: 'is used in a pool that stores no progress',
      starts: { progress: undefined },
      outcome: 'claimed',
    },
  ])('$rule', checkOutcome);
});

describe('a control plane node', () => {
  const labels = { ...candidate, ...controlPlane };
  const tied: ControlPlaneNode = { problem: { cause: 'is being updated' }, isGranted: true };
  const beside = (peers: Record<string, ControlPlaneNode>): PoolTraits => ({
    member: { labels },
    context: { controlPlane: () => new Map(Object.entries({ a: tied, ...peers })) },
  });

  it.each<Case>([
    { rule: 'is claimed while the others are healthy', ...beside({ b: {} }), outcome: 'claimed' },
    {
      rule: 'loses its slot if another is down',
      ...beside({ b: { problem: { cause: 'is not ready' } } }),
      outcome: 'closed',
    },
    {
      rule: 'keeps its slot in a tie if it is first by name',
      ...beside({ b: tied }),
      slot: slot({ since: secondsAgo(59) }),
      outcome: 'kept',
    },
    {
      rule: 'loses its slot in a tie if another is first',
      ...beside({ A: tied }),
      outcome: 'closed',
    },
    {
      rule: 'loses its slot if the tie lasts for a minute',
      ...beside({ b: tied }),
      slot: slot({ since: secondsAgo(60) }),
      outcome: 'closed',
    },
    {
      rule: 'is taken over in its drain, whatever the others do',
      ...beside({ A: tied }),
      member: { labels, reason: 'SelectedForUpdate' },
      outcome: 'claimed',
    },
  ])('$rule', checkOutcome);

  it.each([
    {
      rule: 'relies on the whole control plane',
      member: { labels },
      reliesOn: ['canary', 'a', 'b'],
    },
    { rule: 'adds nothing to rely on if only a worker starts', member: {}, reliesOn: ['canary'] },
  ])('$rule', ({ reliesOn, ...traits }) => {
    const starts = { start: ['a'], reliesOn: ['canary'] };
    expect(selectNodes(pool({ ...beside({ b: {} }), ...traits, starts })).reliesOn).toEqual(
      reliesOn,
    );
  });
});

describe('the slot of a node outside the pool', () => {
  const outside = (annotations: Record<string, string> = {}) => ({
    id: 'pool:ours',
    nodes: [],
    cluster: { nodes: [member({ annotations }).node] },
  });
  const ours = slot({ target: 'pool:ours:1' });
  const theirs = slot({ target: 'pool:theirs:1' });

  it.each<Case>([
    {
      rule: 'needs a live read if the Node is missing',
      context: { nodes: [], cluster: { nodes: [] } },
      outcome: 'checked as gone',
    },
    { rule: 'is closed if the node has no claim', context: outside(), outcome: 'closed' },
    { rule: 'stays while the node has a claim', context: outside(claimFor('v3')), outcome: 'kept' },
    {
      rule: 'stays with Machines, whatever pool the claim names',
      kind: poolKinds.machines,
      slot: ours,
      context: outside(claimFor(theirs.target)),
      outcome: 'kept',
    },
    {
      rule: 'is closed by its own InPlacePool',
      kind: poolKinds.inPlacePool,
      slot: ours,
      context: outside(),
      outcome: 'closed',
    },
    {
      rule: "stays while the node has that pool's claim",
      kind: poolKinds.inPlacePool,
      slot: ours,
      context: outside(claimFor(ours.target)),
      outcome: 'kept',
    },
    {
      rule: 'is dropped if another InPlacePool has claimed the node',
      kind: poolKinds.inPlacePool,
      slot: ours,
      context: outside(claimFor(theirs.target)),
      outcome: 'no slot',
    },
    {
      rule: "stays while it is for another pool's current claim",
      kind: poolKinds.inPlacePool,
      slot: theirs,
      context: outside(claimFor(theirs.target)),
      outcome: 'kept',
    },
    {
      rule: 'is left to that pool to close',
      kind: poolKinds.inPlacePool,
      slot: theirs,
      context: outside(),
      outcome: 'no slot',
    },
  ])('$rule', checkOutcome);
});

describe('a selection', () => {
  const stored = { templateHash: 'v2', selected: {}, progress: progress({ zone: 'stored' }) };
  const starts = { start: ['a'], progress: progress({ zone: 'new' }) };

  it.each([
    {
      rule: 'starts the nodes that the gates name',
      context: {},
      mayGrant: true,
      expected: { slots: ['a'], zone: 'new' },
    },
    {
      rule: 'only updates the progress in a pause',
      context: { isPaused: true },
      mayGrant: true,
      expected: { slots: [], zone: 'new' },
    },
    {
      rule: 'keeps the stored progress if it may not grant',
      context: { record: stored },
      mayGrant: false,
      expected: { slots: [], zone: 'stored' },
    },
    {
      rule: 'ignores the gates while every node is idle',
      context: { nodes: [member({ labels: {} })] },
      mayGrant: true,
      expected: { slots: [], zone: undefined },
    },
    {
      rule: 'follows the gates once one node is a candidate',
      context: { nodes: [member(), member({ labels: {} }, 'b')] },
      mayGrant: true,
      expected: { slots: ['a'], zone: 'new' },
    },
    {
      rule: 'follows the gates for as long as progress is stored',
      context: { nodes: [], record: stored },
      mayGrant: true,
      expected: { slots: [], zone: 'new' },
    },
  ])('$rule', ({ context, mayGrant, expected }) => {
    const selection = selectNodes(pool({ context, starts }), { mayGrant });
    const slots = Object.keys(selection.selected);
    expect({ slots, zone: selection.progress?.zone }).toEqual(expected);
  });

  it('describes at most three failures, and only new ones', () => {
    const lost: UnreleasedSlot = { code: 'NODE_LOST', cause: 'is gone', isFailed: true };
    const unreleasedSlots = new Map(
      Object.entries({
        known: lost,
        recent: { ...lost, isFailed: false },
        b: lost,
        c: lost,
        d: lost,
        e: lost,
      }),
    );
    const track = { uid: '', startedAt: since, state: 'lost' } as const;
    const tracked = [
      { ...track, name: 'known', hasFailed: true },
      { ...track, name: 'b' },
    ];
    const record = { ...stored, progress: progress({ tracked }) };

    const { failures } = selectNodes(pool({ context: { record }, starts: { unreleasedSlots } }));
    expect(failures.map((message) => message.split(' ')[0])).toEqual(['b', 'c', 'd']);
  });
});
