import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { poolKinds } from '../../../src/core/kinds.js';
import { planCandidates } from '../../../src/core/steps/candidates.js';
import { planSoftTaints } from '../../../src/core/steps/soft-taints.js';
import { selected } from '../../support/builders.js';
import {
  claimFor,
  type MemberTraits,
  now,
  patchOf,
  pool,
  type PoolTraits,
  secondsAgo,
  setAsideAs,
} from './selection-builders.js';

const taintedBy = 'inplace.gardener.cloud/tainted-by';
const softTaint = {
  key: marks.preferNoSchedule,
  value: 'True',
  effect: 'PreferNoSchedule',
} as const;
const idle: MemberTraits = { labels: {} };
const upToDate = (traits: MemberTraits = {}): MemberTraits => ({
  ...traits,
  facts: { isUpdated: true },
});

interface Case extends PoolTraits {
  readonly rule: string;
  readonly expected: string | undefined;
}

describe('an outdated node', () => {
  it.each<Case>([
    { rule: 'becomes a candidate', member: idle, expected: 'candidate' },
    { rule: 'does so only once', expected: undefined },
    {
      rule: 'waits for a target',
      member: { ...idle, facts: { target: undefined } },
      expected: undefined,
    },
    {
      rule: 'stays idle while it is paused',
      member: { ...idle, facts: { isPaused: true } },
      expected: undefined,
    },
    {
      rule: 'stays idle if it is leaving',
      member: { ...idle, facts: { isLeaving: true } },
      expected: undefined,
    },
  ])('$rule', ({ expected, ...traits }) => {
    expect(planCandidates(pool(traits))[0]?.kind).toBe(expected);
  });

  it.each([
    {
      rule: 'notes since when it waits in a recurring pool',
      kind: poolKinds.inPlacePool,
      expected: now,
    },
    { rule: 'does not in another pool', kind: poolKinds.nodes, expected: undefined },
  ])('$rule', ({ kind, expected }) => {
    const [decision] = planCandidates(pool({ member: idle, kind }));
    expect(patchOf(decision?.writes)?.metadata?.annotations?.[marks.waitingSince]).toBe(expected);
  });
});

describe('an up-to-date node', () => {
  const protectedNode = upToDate({
    ...idle,
    annotations: {
      [marks.autoscalerScaleDownDisabled]: 'true',
      [marks.autoscalerScaleDownDisabledByUs]: 'true',
    },
  });
  const drainedByGardener = upToDate({ labels: selected, reason: 'SelectedForUpdate' });

  it.each<Case>([
    {
      rule: 'loses its protection from the autoscaler',
      member: protectedNode,
      expected: 'release',
    },
    {
      rule: 'keeps it if the driver wants that',
      member: protectedNode,
      driver: { isProtected: () => true },
      expected: undefined,
    },
    { rule: 'is released if it is a candidate', member: upToDate(), expected: 'release' },
    {
      rule: 'is released if it is selected',
      member: upToDate({ labels: selected }),
      expected: 'release',
    },
    {
      rule: 'is released if it is drained for an earlier target',
      member: upToDate({ annotations: claimFor('v1') }),
      expected: 'release',
    },
    {
      rule: 'goes on if it is drained for the current target',
      member: upToDate({ annotations: claimFor('v2') }),
      expected: undefined,
    },
    {
      rule: 'goes on after its ready mark',
      member: upToDate({
        labels: { ...selected, [marks.readyForUpdate]: 'true' },
        reason: 'DrainSuccessful',
      }),
      expected: undefined,
    },
    {
      rule: 'goes on while a machine controller drains it',
      member: drainedByGardener,
      driver: { hasMachineController: true },
      expected: undefined,
    },
    {
      rule: 'is repaired first if Gardener has left a drain behind',
      member: drainedByGardener,
      expected: 'repair',
    },
  ])('$rule', ({ expected, ...traits }) => {
    expect(planCandidates(pool(traits))[0]?.kind).toBe(expected);
  });

  const waiting = (readySince: string) =>
    upToDate({ annotations: { [marks.waitingSince]: secondsAgo(60) }, readySince });
  const kind = poolKinds.inPlacePool;

  it.each([
    {
      rule: 'is reported as rebooted if it was down while it waited',
      member: waiting(secondsAgo(59)),
      kind,
      why: 'it has been down meanwhile',
    },
    {
      rule: 'is not if it has been ready since then',
      member: waiting(secondsAgo(60)),
      kind,
      why: 'a request was withdrawn',
    },
    {
      rule: 'is not if the times are unknown',
      member: upToDate(),
      kind,
      why: 'a request was withdrawn',
    },
    {
      rule: 'gets the plain reason outside a recurring pool',
      member: waiting(secondsAgo(59)),
      why: 'the node no longer needs the update',
    },
  ])('$rule', ({ why, ...traits }) => {
    expect(planCandidates(pool(traits))[0]?.why).toContain(why);
  });
});

describe('the soft taint of a new candidate', () => {
  const ofManager = { settings: { isTaintedByManager: true } };

  it.each<Case>([
    { rule: 'is ours', member: idle, expected: 'us' },
    {
      rule: 'is left off if the node is set aside',
      member: idle,
      context: setAsideAs('repair'),
      expected: '',
    },
    {
      rule: 'is ours if the node was only accepted',
      member: idle,
      context: setAsideAs('accepted'),
      expected: 'us',
    },
    {
      rule: 'is ours if the node is set aside in a Shoot',
      member: { ...idle, facts: { settings: { staysTainted: true } } },
      context: setAsideAs('repair'),
      expected: 'us',
    },
    {
      rule: 'is not ours if it was there before',
      member: { ...idle, taints: [softTaint] },
      expected: '',
    },
    {
      rule: 'gets no owner if machine-controller-manager set it',
      member: { ...idle, taints: [softTaint], facts: ofManager },
      expected: undefined,
    },
    {
      rule: 'is ours if machine-controller-manager missed the node',
      member: { ...idle, facts: ofManager },
      expected: 'us',
    },
  ])('$rule', ({ expected, ...traits }) => {
    const [decision] = planCandidates(pool(traits));
    expect(patchOf(decision?.writes)?.metadata?.annotations?.[taintedBy]).toBe(expected);
  });
});

describe('later on, the soft taint', () => {
  const ours: MemberTraits = { annotations: { [taintedBy]: 'us' }, taints: [softTaint] };
  const suspended: MemberTraits = { annotations: { [taintedBy]: '' } };
  const suspension = 'the rollout goes on without the node';

  it.each<Case>([
    { rule: 'stays on a candidate', member: ours, expected: undefined },
    {
      rule: 'goes if the candidate label is gone',
      member: { ...ours, ...idle },
      expected: 'the node no longer waits for an update',
    },
    {
      rule: 'stays on an idle node that has only an old claim of ours',
      member: {
        ...idle,
        taints: [softTaint],
        annotations: claimFor('v2'),
        facts: { phase: 'Idle' },
      },
      expected: undefined,
    },
    {
      rule: 'goes if the node is set aside',
      member: ours,
      context: setAsideAs('repair'),
      expected: suspension,
    },
    {
      rule: 'goes if the node is leaving',
      member: { ...ours, facts: { isLeaving: true } },
      expected: suspension,
    },
    {
      rule: 'needs no write if a leaving node never had it',
      member: { facts: { isLeaving: true } },
      expected: undefined,
    },
    {
      rule: 'returns when the node is no longer set aside',
      member: suspended,
      expected: 'new pods should avoid a node that waits for its update',
    },
    {
      rule: 'does not return after the node is selected',
      member: { ...suspended, labels: selected },
      expected: undefined,
    },
    {
      rule: 'does not return if someone else removed it',
      member: { ...ours, taints: [] },
      expected: undefined,
    },
    {
      rule: 'is left alone if it is not ours',
      member: { ...suspended, taints: [softTaint] },
      context: { id: 'pool' },
      expected: undefined,
    },
  ])('$rule', ({ expected, ...traits }) => {
    expect(planSoftTaints(pool(traits))[0]?.why).toBe(expected);
  });
});
