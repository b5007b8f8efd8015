import { revisionOf } from '@gardener-inplace/node-state/internal';
import { describe, expect, it } from '@jest/globals';
import { readPoolContext } from '../../../../src/drivers/nodes/in-place-pool/context.js';
import { createInPlacePoolRollout } from '../../../../src/drivers/nodes/in-place-pool/rollout.js';
import { planInPlacePool } from '../../../../src/nodes.js';
import {
  buildNode,
  buildPool,
  buildSnapshot,
  firstRound,
  minutesAgo,
  type NodeSketch,
  now,
  type PoolSketch,
  revision,
  slotFor,
  soaking,
  stopped,
  tracking,
  unhealthy,
} from './builders.js';

/** A row describes the pool and its node `a`. The other node, `b`, is always outdated. */
type Row<Expected> = PoolSketch & NodeSketch & { rule: string; expected: Expected };

const upToDate = { state: 'up-to-date' } as const;
const silent = { revision: 'other' };
const formerRound = 'pool:os:former:1';
const soaked = { ...soaking, soakedAt: minutesAgo(1) };

describe('a node that the pool no longer selects', () => {
  it.each<Row<boolean>>([
    { rule: 'leaves if it is healthy', progress: tracking('back'), expected: false },
    { rule: 'stays if it is unhealthy', progress: unhealthy, expected: true },
    { rule: 'stays if it is degraded', progress: tracking('worse'), expected: true },
    {
      rule: 'stays during its soak',
      progress: { ...tracking('back'), ...soaking },
      expected: true,
    },
    {
      rule: 'leaves after its soak',
      progress: { ...tracking('back'), ...soaked },
      expected: false,
    },
    {
      rule: 'stays if it was updated, and the pool selects nothing',
      spec: { nodeSelector: { matchLabels: { typo: 'true' } } },
      progress: tracking('back'),
      expected: true,
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const { members } = readPoolContext(buildSnapshot({ ...sketch, isDeselected: true }), now);
    expect(members.some(({ metadata }) => metadata?.name === 'a')).toBe(expected);
  });
});

describe("a kubelet with a later patch than the pool's version", () => {
  it.each<Row<boolean>>([
    { rule: 'is up to date if its node has joined with it', expected: true },
    { rule: 'is not up to date if an update brought it', updatedTo: formerRound, expected: false },
    {
      rule: 'is up to date if the pool has completed',
      record: { completed: 1 },
      updatedTo: firstRound,
      expected: true,
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const spec = { kubernetesVersion: '1.36.2' };
    const snapshot = buildSnapshot({ ...sketch, spec, kubelet: 'v1.36.3' });
    expect(readPoolContext(snapshot, now).hostAnswers.get('a') === 'up-to-date').toBe(expected);
  });
});

describe('a round', () => {
  const goesOn = { target: firstRound, rollout: 'same' };
  const next = { target: `${revision}:2`, rollout: 'new' };
  const edited = { templateHash: formerRound };

  it.each<Row<object>>([
    { rule: 'goes on while hosts ask for their first update', expected: goesOn },
    { rule: 'follows one that has ended', record: { startedAt: undefined }, expected: next },
    { rule: 'follows one that only has requests', record: { onlyRequests: true }, expected: next },
    { rule: 'begins if an updated host asks again', updatedTo: firstRound, expected: next },
    {
      rule: 'does not begin in a soak',
      updatedTo: firstRound,
      progress: soaking,
      expected: goesOn,
    },
    {
      rule: 'does not begin while a slot is held',
      record: { startedAt: undefined, ...slotFor(firstRound) },
      expected: goesOn,
    },
    { rule: 'begins after an edit', record: edited, expected: { ...goesOn, rollout: 'new' } },
    {
      rule: 'finishes its soak after an edit that leaves the canary up to date',
      record: edited,
      progress: soaking,
      report: upToDate,
      expected: { rollout: 'finishing soak' },
    },
    {
      rule: 'drops its soak after an edit that makes the canary outdated',
      record: edited,
      progress: soaking,
      expected: { rollout: 'new' },
    },
    {
      rule: 'has no soak to finish after an edit if that soak has passed',
      record: edited,
      progress: soaked,
      report: upToDate,
      expected: { rollout: 'new' },
    },
    {
      rule: 'starts no further node if an updated one is silent',
      updatedTo: firstRound,
      report: silent,
      expected: { silenceBlocker: { code: 'NO_REPORT' } },
    },
    {
      rule: 'goes on if a silent node was not updated',
      report: silent,
      expected: { silenceBlocker: undefined },
    },
  ])('$rule', ({ expected, ...sketch }) => {
    expect(readPoolContext(buildSnapshot(sketch), now)).toMatchObject({ round: expected });
  });
});

describe('to the core, a node', () => {
  it.each<Row<object>>([
    { rule: 'waits if it is outdated', expected: { target: firstRound, isUpdated: false } },
    { rule: 'is updated if its host says so', report: upToDate, expected: { isUpdated: true } },
    {
      rule: 'is not updated while it is claimed',
      report: upToDate,
      claim: firstRound,
      expected: { isUpdated: false, needsNoUpdate: true },
    },
    {
      rule: 'is left out of the round if it is silent',
      report: silent,
      expected: { target: undefined, isLeaving: true },
    },
    {
      rule: 'stays updated if it falls silent after its update',
      report: silent,
      updatedTo: firstRound,
      progress: tracking('back'),
      expected: { isUpdated: true, isLeaving: false },
    },
    {
      rule: 'keeps its claimed target during a pause',
      spec: { paused: true },
      claim: firstRound,
      expected: { target: firstRound },
    },
    {
      rule: 'gets new commands in its drain',
      claim: formerRound,
      expected: { target: firstRound },
    },
    {
      rule: 'gets no new commands during a pause',
      spec: { paused: true },
      claim: formerRound,
      expected: { target: undefined },
    },
    {
      rule: 'is not taken from the pool that has claimed it',
      claim: 'pool:other:x:1',
      expected: { target: undefined },
    },
    {
      rule: 'has a target of its own for a request',
      request: 'now',
      report: { onRequest: true },
      updatedTo: firstRound,
      expected: { target: `${firstRound}+1`, isOnRequest: true, isUpdated: false },
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const [node] = createInPlacePoolRollout(buildSnapshot(sketch), now).rollout.nodes;
    expect({ node }).toMatchObject({ node: expected });
  });
});

describe('a request', () => {
  const healthy = 'the node is healthy after its last update';

  it.each<Row<string | undefined>>([
    { rule: 'is due on a node that is back', progress: tracking('back'), expected: undefined },
    { rule: 'waits for the agent', report: upToDate, expected: 'its agent has seen it' },
    { rule: 'waits for an update', claim: firstRound, expected: 'its current update has ended' },
    { rule: 'waits on an unhealthy node', progress: unhealthy, expected: healthy },
    { rule: 'waits on a degraded node', progress: tracking('worse'), expected: healthy },
    {
      rule: 'waits during a stop',
      progress: stopped,
      expected: 'the failure of shop/web no longer stops the pool',
    },
    {
      rule: 'waits on a canary that no drain has tried',
      progress: soaked,
      expected: 'the rollout no longer needs the node as its canary',
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const snapshot = buildSnapshot({ request: 'now', report: { onRequest: true }, ...sketch });
    const state = expected === undefined ? { is: 'due' } : { is: 'delayed', until: expected };
    expect(readPoolContext(snapshot, now).requests.all).toMatchObject([{ state }]);
  });
});

describe('a request that names a pool which does not select the node', () => {
  it.each<Row<string[]>>([
    {
      rule: 'is reported by that pool',
      request: 'pool=os',
      isDeselected: true,
      expected: ['ignored'],
    },
    { rule: "is reported by the node's own pool", request: 'pool=boot', expected: ['ignored'] },
    {
      rule: 'is not reported by any other pool',
      request: 'pool=boot',
      isDeselected: true,
      expected: [],
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const { requests } = readPoolContext(buildSnapshot(sketch), now);
    expect(requests.all.map(({ state }) => state.is)).toEqual(expected);
  });
});

describe('a node whose turn has come', () => {
  it.each<Row<boolean>>([
    { rule: 'is claimed at once if it is a worker', expected: true },
    { rule: 'is not claimed yet in the control plane', isControlPlane: true, expected: false },
    {
      rule: 'is claimed in the control plane once its slot is stored',
      isControlPlane: true,
      record: slotFor(firstRound),
      expected: true,
    },
  ])('$rule', ({ expected, ...sketch }) => {
    const { decisions } = planInPlacePool(buildSnapshot({ ...sketch, isCandidate: true }), now);
    expect(decisions.some(({ kind }) => kind === 'select')).toBe(expected);
  });
});

describe('a pending Kubernetes version', () => {
  it.each([
    { rule: 'stays while a node is outdated', state: 'outdated', expected: '1.36.2' },
    { rule: 'is removed when the pool is complete', state: 'up-to-date', expected: undefined },
  ] as const)('$rule', ({ state, expected }) => {
    const pool = {
      ...buildPool('os', { spec: { kubernetesVersion: '1.36.2' } }),
      status: { pendingKubernetesVersion: '1.36.2' },
    };
    const nodes = [buildNode('a', { report: { revision: revisionOf(pool), state } })];
    const { status } = planInPlacePool({ ...buildSnapshot({}), pool, pools: [pool], nodes }, now);
    expect(status.pendingKubernetesVersion).toBe(expected);
  });
});

describe('a drain', () => {
  it.each<Row<object[]>>([
    { rule: 'ends with the ready mark', expected: [{ kind: 'mark-ready' }] },
    { rule: 'waits until the agent acknowledges it', report: { heard: '' }, expected: [] },
    {
      rule: 'is canceled if its commands are replaced and paused',
      spec: { paused: true },
      claim: formerRound,
      expected: [{ kind: 'release' }],
    },
    {
      rule: 'is canceled if its request is withdrawn',
      claim: `${firstRound}+1`,
      report: upToDate,
      expected: [{ why: expect.stringContaining('the request was withdrawn') }],
    },
  ])('$rule', ({ expected, claim = firstRound, ...sketch }) => {
    const snapshot = buildSnapshot({ ...sketch, claim, record: slotFor(claim) });
    const steps = planInPlacePool(snapshot, now).decisions.filter(
      ({ subject }) => subject === 'Node/a',
    );
    expect({ steps }).toMatchObject({ steps: expected });
  });
});

it('an idle pool is planned again after ten minutes, because reports expire', () => {
  const pool = { ...buildPool('os'), status: {} };
  const nodes = [buildNode('a', { report: upToDate })];

  const plan = planInPlacePool({ ...buildSnapshot({}), pool, pools: [pool], nodes }, now);

  expect(plan).toMatchObject({ isComplete: true, requeueAfter: 600_000 });
});
