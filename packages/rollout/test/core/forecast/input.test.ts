import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import {
  forecastInput,
  type ForecastNode,
  hasRolloutBegun,
} from '../../../src/core/forecast/input.js';
import type { Gate } from '../../../src/core/gate.js';
import { blocked } from '../../../src/objects/blocker.js';
import { candidate, pod, selected, since } from '../../support/builders.js';
import {
  annotated,
  changed,
  draining,
  failed,
  now,
  rolloutIn,
  type Situation,
  succeeded,
  updating,
} from '../steps/update-builders.js';

type Row = Situation & { rule: string };

const waiting = { labels: candidate };
const manual = { selection: 'by-user' } as const;
const formerTarget = { [marks.target]: 'v1' };
const later = '2026-12-01T13:00:00Z';

const inputFor = (situation: Situation) => forecastInput(rolloutIn(situation));
const factsIn = (situation: Situation) => inputFor(situation).nodes[0];
const heldUntil = (until?: string) =>
  annotated(waiting, { 'inplace.gardener.cloud/hold': JSON.stringify({ until }) });

const alwaysASecondAhead: Gate = (_, facts) => ({
  code: 'BACKUP',
  cause: 'a backup is running',
  until: new Date(Date.parse(facts.now) + 1000).toISOString(),
});

describe('a waiting node', () => {
  it.each<Row & { obstacle?: string }>([
    { rule: 'starts if no gate blocks it', node: waiting },
    { rule: 'starts if its hold has an end', node: heldUntil(later) },
    { rule: 'never starts if its hold has no end', node: heldUntil(), obstacle: 'HELD' },
    {
      rule: 'never starts if a gate keeps extending its wait',
      node: waiting,
      driver: { gates: [alwaysASecondAhead] },
      rollout: { obstacleOf: () => blocked('SLOT', 'it waits') },
      obstacle: 'BACKUP',
    },
    {
      rule: 'never starts if it is paused',
      node: {},
      member: { isPaused: true },
      obstacle: 'PAUSED',
    },
    {
      rule: 'starts if it was a candidate before its pause',
      node: waiting,
      member: { isPaused: true },
    },
    {
      rule: 'never starts if a user has yet to select it',
      node: waiting,
      member: manual,
      obstacle: 'MANUAL',
    },
    {
      rule: 'starts if a user has selected it',
      node: { labels: selected },
      member: { ...manual, state: 'waiting' },
    },
  ])('$rule', ({ obstacle, ...situation }) => {
    const facts = factsIn(situation);
    expect({ state: facts?.state, obstacle: facts?.obstacle?.code }).toEqual({
      state: 'waiting',
      obstacle,
    });
  });
});

describe('the update of a node', () => {
  const verdict = (is: 'unconfirmed' | 'outdated') => ({ judgeSuccess: () => ({ is }) });
  const confirmed = { judgeSuccess: () => ({ is: 'confirmed', target: 'v2' }) as const };

  it.each<Row & { facts: Partial<ForecastNode> }>([
    {
      rule: 'begins now if the marks do not show its slot yet',
      node: waiting,
      member: { state: 'updating' },
      facts: { stage: 'granted', obstacle: undefined },
    },
    { rule: 'is a drain since the claim', node: draining, facts: { stage: 'draining', since } },
    {
      rule: 'is over if the pool has returned to its version during the drain',
      node: annotated(draining, formerTarget),
      member: { isUpdated: true },
      facts: { stage: 'over' },
    },
    {
      rule: 'is the last one if it is for the target',
      node: updating,
      facts: { stage: undefined, since, nextUpdate: undefined },
    },
    {
      rule: 'is followed by another if it is for a former target',
      node: updating,
      member: { target: 'v3' },
      facts: { nextUpdate: {} },
    },
    {
      rule: 'is over if its success is confirmed',
      node: succeeded,
      driver: confirmed,
      facts: { stage: 'over' },
    },
    {
      rule: 'begins again if its success is outdated',
      node: succeeded,
      driver: verdict('outdated'),
      facts: { stage: 'granted' },
    },
    {
      rule: 'never finishes if its success is unconfirmed',
      node: succeeded,
      driver: { ...verdict('unconfirmed'), whyUnconfirmed: () => blocked('SLOT', 'unconfirmed') },
      facts: { obstacle: blocked('SLOT', 'unconfirmed') },
    },
    { rule: 'stays failed for the same target', node: failed, facts: { state: 'failed' } },
    {
      rule: 'is retried for a new target',
      node: failed,
      member: { target: 'v3' },
      facts: { state: 'updating', stage: 'granted' },
    },
    {
      rule: 'is not retried if a user selects the node',
      node: failed,
      member: { target: 'v3', ...manual },
      facts: { state: 'failed' },
    },
    {
      rule: 'is not retried if the node is paused',
      node: failed,
      member: { target: 'v3', isPaused: true },
      facts: { state: 'failed' },
    },
    {
      rule: 'takes no time if the node runs the wanted configuration',
      node: draining,
      driver: { appliedConfiguration: () => 'wanted' },
      facts: { isApplied: true },
    },
    {
      rule: 'takes its time if the agent is at work',
      node: updating,
      driver: { appliedConfiguration: () => 'wanted' },
      facts: { isApplied: false },
    },
  ])('$rule', ({ facts, ...situation }) => {
    expect(factsIn(situation)).toMatchObject(facts);
  });
});

describe('a node', () => {
  it.each<Row & { isDown: boolean }>([
    { rule: 'is up while it waits and takes pods', node: waiting, isDown: false },
    {
      rule: 'is down if it waits and is not ready',
      node: { ...waiting, ready: false },
      isDown: true,
    },
    { rule: 'comes back from our own cordon', node: updating, isDown: false },
    {
      rule: 'comes back if it is not ready during its update',
      node: changed(updating, { ready: false }),
      isDown: false,
    },
    {
      rule: "stays down behind someone else's cordon",
      node: annotated(updating, { [marks.cordonOwner]: 'someone' }),
      isDown: true,
    },
    {
      rule: 'stays down if it is updated and not ready',
      node: { ready: false },
      member: { state: 'done', isUpdated: true },
      isDown: true,
    },
  ])('$rule', ({ isDown, ...situation }) => {
    expect(factsIn(situation)?.isDown).toBe(isDown);
  });

  it('is left out if it is leaving the pool', () => {
    expect(inputFor({ node: waiting, member: { state: 'leaving' } }).nodes).toEqual([]);
  });
});

describe('a rollout', () => {
  it.each<Row & { hasBegun: boolean }>([
    { rule: 'has not begun while all nodes wait', node: waiting, hasBegun: false },
    { rule: 'has begun with a drain', node: draining, hasBegun: true },
    {
      rule: 'has begun if an updated node is ready',
      node: {},
      member: { isUpdated: true },
      hasBegun: true,
    },
    {
      rule: 'has not begun if the only updated node is down',
      node: { ready: false },
      member: { isUpdated: true },
      hasBegun: false,
    },
    { rule: 'has not begun if the only update has failed', node: failed, hasBegun: false },
    {
      rule: 'has begun if another pool updates a node',
      node: waiting,
      rollout: { cluster: { nodes: [], awayElsewhere: ['x'] } },
      hasBegun: true,
    },
  ])('$rule', ({ hasBegun, ...situation }) => {
    expect(hasRolloutBegun(rolloutIn(situation))).toBe(hasBegun);
  });
});

describe('the gates of a pool', () => {
  const changingUntil = (until: string) => ({
    targets: () => ({
      changing: { since, blocker: blocked('POOL_CHANGING', 'it changes', { until }) },
    }),
  });

  it.each<Partial<Situation> & { rule: string; code?: string }>([
    { rule: 'let nodes start by default' },
    { rule: 'block a paused pool', rollout: { isPaused: true }, code: 'PAUSED' },
    { rule: 'leave manual selection to the simulation', rollout: { isAuto: false } },
    {
      rule: 'block while the target changes',
      rollout: changingUntil(later),
      code: 'POOL_CHANGING',
    },
    { rule: 'open at the end of that wait', rollout: changingUntil(now) },
  ])('$rule', ({ code, ...situation }) => {
    expect(
      inputFor({ node: waiting, ...situation }).simulatedGates.selectionBlocker(now)?.code,
    ).toBe(code);
  });
});

describe('the duration of a finished update', () => {
  // The builders' condition says that the update ended at 12:00 on December 1.
  const updatedFrom = (start: string) => ({
    reason: 'UpdateSuccessful',
    annotations: { [marks.lastUpdate]: `v2@${start}` },
  });

  it.each<{ rule: string; start: string; durations: number[] }>([
    { rule: "is read from the node's marks", start: '2026-12-01T11:50:00Z', durations: [600_000] },
    { rule: 'is ignored if the update has no end', start: later, durations: [] },
    { rule: 'is ignored if it is a day or more', start: '2026-11-30T12:00:00Z', durations: [] },
  ])('$rule', ({ start, durations }) => {
    expect(inputFor({ node: updatedFrom(start), member: { isUpdated: true } }).durations).toEqual(
      durations,
    );
  });
});

describe('a node whose drain was canceled', () => {
  it.each<{ rule: string; isDrainForced: boolean; waits: boolean }>([
    { rule: 'waits for its backoff', isDrainForced: false, waits: true },
    { rule: 'does not wait if its next drain is forced', isDrainForced: true, waits: false },
  ])('$rule', ({ isDrainForced, waits }) => {
    const rollout = rolloutIn({
      node: waiting,
      pods: [pod('a')],
      member: { settings: { isDrainForced } },
    });
    const canceledDrains = rollout.nodes.map((member) => ({
      name: member.name,
      member,
      at: now,
      count: 1,
      reason: 'refused',
      obstacle: { pod: 'shop/web-a' },
    }));
    const { simulatedGates } = forecastInput({ ...rollout, canceledDrains: () => canceledDrains });
    expect(simulatedGates.nodeBlocker('a', now, new Map()) !== undefined).toBe(waits);
  });
});
