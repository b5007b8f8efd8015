import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { decideStarts } from '../../../src/core/gates/starts.js';
import { poolKinds } from '../../../src/core/kinds.js';
import type { RolloutProgress } from '../../../src/core/record/progress.js';
import { selected, since } from '../../support/builders.js';
import {
  member,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  readyPod,
} from '../start-builders.js';

const decide = (pool: PoolTraits) => decideStarts(poolContext(pool));

const updated = member('a', 'done');
const waiting = member('z', 'waiting');
const selectedByUser = member('u', 'waiting', {
  labels: selected,
  facts: { selection: 'by-user' },
});
const inZone = (name: string, zone: string) =>
  member(name, 'waiting', { labels: { [marks.zone]: zone } });

const track = (name: string, state: 'updating' | 'back') => ({
  name,
  uid: name,
  startedAt: since,
  state,
});
const lostNode = { tracked: [track('lost', 'updating')] };
const soaked = { canaries: ['a'], soakingSince: since, soakedAt: now };
const check = { checks: [{ name: 'ping', url: 'https://example.com' }] };

describe('the nodes that start', () => {
  it.each<PoolTraits & { rule: string; start?: string[]; blocker?: string }>([
    { rule: 'a waiting node takes a free slot', start: ['z'] },
    { rule: 'without a free slot none starts, and the caller says why', freeSlots: 0 },
    {
      rule: 'the policy holds it back',
      policy: { window: '02:00-06:00' },
      blocker: 'WINDOW_CLOSED',
    },
    { rule: 'it waits for its checks', policy: check, answers: {}, blocker: 'CHECK_PENDING' },
    { rule: 'a lost node keeps the only slot', progress: lostNode, blocker: 'NODE_LOST' },
    { rule: 'a lost node leaves other slots free', progress: lostNode, freeSlots: 2, start: ['z'] },
    {
      rule: 'a lost node that the caller has counted is not counted again',
      progress: lostNode,
      missingCount: 1,
      start: ['z'],
    },
    {
      rule: 'only the nodes of the zone whose turn it is start',
      nodes: [inZone('b', 'east'), inZone('c', 'west')],
      policy: { order: 'zone-by-zone' },
      progress: { zone: 'west' },
      freeSlots: 2,
      start: ['c'],
    },
    { rule: "a user's node waits unless users have slots", nodes: [selectedByUser] },
    {
      rule: "a user's node starts after ours, under a limit of its own",
      nodes: [selectedByUser, waiting],
      freeForUsers: 2,
      start: ['z', 'u'],
    },
    {
      rule: "a lost node uses up the users' limit too",
      nodes: [selectedByUser],
      progress: lostNode,
      freeSlots: 2,
      freeForUsers: 1,
    },
    {
      rule: "the check of a user's node is shown before a window that does not hold for it",
      nodes: [selectedByUser],
      policy: { ...check, window: '02:00-06:00' },
      answers: {},
      freeForUsers: 1,
      blocker: 'CHECK_PENDING',
    },
  ])('$rule', ({ start = [], blocker, ...pool }) => {
    const starts = decide(pool);
    expect({ start: starts.start, blocker: starts.blocker?.code }).toEqual({ start, blocker });
  });
});

describe('a rollout', () => {
  it.each<PoolTraits & { rule: string; isOver: boolean }>([
    { rule: 'does not begin while every node is done', progress: undefined, isOver: true },
    { rule: 'ends once every node is done', isOver: true },
    { rule: 'goes on while a node is updating', nodes: [member('a', 'updating')], isOver: false },
    { rule: 'goes on while a node is lost', progress: lostNode, isOver: false },
    {
      rule: 'goes on while its last node soaks',
      policy: { canary: 1 },
      progress: { canaries: ['a'], tracked: [track('a', 'back')] },
      isOver: false,
    },
  ])('$rule', ({ isOver, ...pool }) => {
    expect(decide({ nodes: [updated], progress: {}, ...pool }).progress === undefined).toBe(isOver);
  });
});

describe('a canary', () => {
  it.each<PoolTraits & { rule: string; soaking: string[] }>([
    { rule: 'soaks until its time is over', progress: { canaries: ['a'] }, soaking: ['a'] },
    { rule: 'is proven after its soak if no drain could try it', soaking: [] },
    { rule: 'soaks on while a waiting node could try it', pods: [readyPod('z')], soaking: ['a'] },
    {
      rule: 'soaks on while a drain tries it',
      nodes: [updated, member('z', 'updating')],
      pods: [readyPod('z')],
      progress: { ...soaked, trial: { node: 'z' } },
      soaking: ['a'],
    },
  ])('$rule', ({ soaking, progress = soaked, ...pool }) => {
    const tracked = [track('a', 'back')];
    const starts = decide({
      policy: { canary: 1 },
      freeSlots: 0,
      progress: { tracked, ...progress },
      ...pool,
    });
    expect(starts.soaking).toEqual(soaking);
  });
});

describe('the stored progress', () => {
  it.each<PoolTraits & { rule: string; stored: Partial<RolloutProgress> }>([
    {
      rule: 'lists the running nodes by name',
      nodes: [member('z', 'updating'), member('b', 'waiting')],
      stored: { running: [{ name: 'b', since: now }, { name: 'z' }] },
    },
    {
      rule: 'keeps one finished node if there are no waves',
      progress: { lastWave: ['gone', 'a'] },
      stored: { lastWave: ['a'] },
    },
    {
      rule: 'forgets the last wave when the next one starts',
      policy: { waitForPods: true },
      progress: { lastWave: ['a'] },
      stored: { lastWave: [] },
    },
    {
      rule: 'lists the evicted workloads with waitForPods',
      policy: { waitForPods: true },
      pods: [readyPod('z')],
      stored: { workloads: [['web', 1]] },
    },
    { rule: 'lists no workloads without it', pods: [readyPod('z')], stored: { workloads: [] } },
    {
      rule: 'still tracks a node that is updating when the next node starts',
      nodes: [member('a', 'updating'), waiting],
      progress: { tracked: [track('a', 'updating')] },
      stored: { tracked: [track('a', 'updating'), { ...track('z', 'updating'), startedAt: now }] },
    },
    {
      rule: 'still tracks a canary that is back when the next node starts',
      policy: { canary: 1 },
      progress: { ...soaked, tracked: [track('a', 'back')] },
      stored: { tracked: [track('a', 'back'), { ...track('z', 'updating'), startedAt: now }] },
    },
  ])('$rule', ({ stored, ...pool }) => {
    expect(decide(pool).progress).toMatchObject(stored);
  });
});

describe('a decision relies on', () => {
  const controlPlane = new Map([['z', {}]]);

  it.each<PoolTraits & { rule: string; reliesOn: string[] }>([
    { rule: 'no node that the record does not name', reliesOn: [] },
    { rule: 'a canary', progress: { canaries: ['a'] }, reliesOn: ['a'] },
    { rule: 'no node that is not done', progress: { running: [{ name: 'z' }] }, reliesOn: [] },
    {
      rule: 'a node with a past fault',
      progress: { harms: [{ node: 'a', seenAt: since }] },
      reliesOn: ['a'],
    },
    {
      rule: 'the updated nodes during a trial',
      progress: { trial: { node: 'z' } },
      reliesOn: ['a'],
    },
    {
      rule: 'the last wave with waitForPods',
      policy: { waitForPods: true },
      progress: { lastWave: ['a'] },
      reliesOn: ['a'],
    },
    { rule: 'no earlier wave without it', progress: { lastWave: ['a'] }, reliesOn: [] },
    { rule: 'no waiting control plane node if nothing is read live', controlPlane, reliesOn: [] },
    { rule: 'the control plane if its node starts', controlPlane, freeSlots: 1, reliesOn: ['z'] },
    {
      rule: 'the control plane if a plan from live objects could start its node',
      controlPlane,
      progress: { canaries: ['a'] },
      reliesOn: ['a', 'z'],
    },
  ])('$rule', ({ reliesOn, ...pool }) => {
    expect(decide({ freeSlots: 0, ...pool }).reliesOn).toEqual(reliesOn);
  });
});

describe('between rounds, a recurring pool', () => {
  const lastEndedAt = minutesAgo(30);
  const openFault = { node: 'a', seenAt: since };
  const justUpdated = member('a', 'done', { reason: 'UpdateSuccessful' });

  it.each<PoolTraits & { rule: string; kept: object | undefined }>([
    { rule: 'forgets its last round', kept: undefined },
    { rule: 'remembers it for a day after an update', nodes: [justUpdated], kept: { lastEndedAt } },
    { rule: 'remembers it while it has no nodes', nodes: [], kept: { lastEndedAt } },
    {
      rule: 'remembers it during the pause after a wave',
      policy: { pauseBetweenWaves: '1h' },
      kept: { lastEndedAt },
    },
    {
      rule: 'keeps only a fault that still needs a new canary',
      memory: { lastEndedAt, harms: [openFault] },
      kept: { harms: [openFault] },
    },
  ])('$rule', ({ kept, ...pool }) => {
    const starts = decide({
      kind: poolKinds.inPlacePool,
      nodes: [updated],
      memory: { lastEndedAt },
      ...pool,
    });
    expect(starts.memory).toEqual(kept);
  });
});
