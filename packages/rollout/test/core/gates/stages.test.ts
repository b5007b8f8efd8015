import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { nextNodes } from '../../../src/core/gates/next-nodes.js';
import { decideStarts } from '../../../src/core/gates/starts.js';
import { poolKinds } from '../../../src/core/kinds.js';
import type { RolloutNode } from '../../../src/core/node.js';
import { observe } from '../../../src/core/observation.js';
import type { Track } from '../../../src/core/record/track.js';
import { blocked } from '../../../src/objects/blocker.js';
import { nameOf } from '../../../src/objects/helpers.js';
import { controlPlane, ownedBy, pod, selected } from '../../support/builders.js';
import { stop } from '../proof/proof-builders.js';
import {
  member,
  type MemberTraits,
  minutesAgo,
  now,
  poolContext,
  type PoolTraits,
  readyPod,
} from '../start-builders.js';

interface Row extends PoolTraits {
  readonly rule: string;
  readonly start: readonly string[];
}

const waiting = (name: string, traits?: MemberTraits) => member(name, 'waiting', traits);
const isNode = (name: string) => (node: Node) => nameOf(node) === name;

/** Unless a row says otherwise, `a` and `b` are waiting and one slot is free. */
const decide = (pool: PoolTraits) =>
  decideStarts(poolContext({ nodes: [waiting('a'), waiting('b')], ...pool }));

function expectStarts({ start, ...pool }: Row): void {
  expect(decide(pool).start).toEqual(start);
}

const tracked = (name: string, state: Track['state'], uid = name) => ({
  tracked: [{ name, uid, state, startedAt: minutesAgo(5), since: minutesAgo(1) }],
});

describe('the room', () => {
  const notWorking = [waiting('a'), waiting('b', { facts: { isWorking: false } })];

  it.each<Row>([
    { rule: 'is one node for one free slot', start: ['a'] },
    { rule: 'is two nodes for two free slots', freeSlots: 2, start: ['a', 'b'] },
    { rule: 'is empty without a free slot', freeSlots: 0, start: [] },
    { rule: 'is one node for a canary', freeSlots: 2, policy: { canary: 1 }, start: ['a'] },
    {
      rule: 'includes a node that counts against the limit already',
      freeSlots: 0,
      isCounted: isNode('b'),
      start: ['b'],
    },
    {
      rule: 'excludes such a node while the limit is exceeded',
      freeSlots: -1,
      isCounted: isNode('b'),
      start: [],
    },
    {
      rule: 'includes a node that was left behind and uses a slot itself',
      nodes: notWorking,
      freeSlots: 0,
      progress: tracked('b', 'waiting'),
      start: ['b'],
    },
    {
      rule: 'excludes a node that was left behind and would need a slot',
      freeSlots: 0,
      progress: tracked('b', 'waiting'),
      start: [],
    },
    { rule: 'excludes a node that needs no repair', nodes: notWorking, freeSlots: 0, start: [] },
    {
      rule: 'includes a lost node that has registered again',
      progress: tracked('b', 'lost', 'earlier'),
      start: ['b'],
    },
    {
      rule: 'excludes such a node while it is blocked',
      progress: tracked('b', 'lost', 'earlier'),
      isBlocked: isNode('b'),
      start: [],
    },
    {
      rule: 'of users is separate from ours',
      nodes: [waiting('a'), waiting('b', { labels: selected, facts: { selection: 'by-user' } })],
      freeSlots: 0,
      freeForUsers: 1,
      start: ['b'],
    },
  ])('$rule', expectStarts);
});

describe('the next node', () => {
  const asked = (minutes: number) => ({
    annotations: { [marks.waitingSince]: minutesAgo(minutes) },
  });
  const inZone = (zone: string) => ({ labels: { [marks.zone]: zone } });
  const zones = [waiting('a', inZone('y')), waiting('b', inZone('x'))];
  const cordoned = [waiting('a', { cordoned: true }), waiting('b')];
  const notA = ({ name }: RolloutNode) => (name === 'a' ? blocked('HELD', 'not yet') : undefined);

  it.each<Row>([
    { rule: 'is not a blocked one', isBlocked: isNode('a'), start: ['b'] },
    {
      rule: 'has waited longest',
      nodes: [waiting('a', asked(1)), waiting('b', asked(3))],
      start: ['b'],
    },
    {
      rule: 'is the first by name among hosts that asked together',
      nodes: [waiting('a', asked(2)), waiting('b', asked(3))],
      start: ['a'],
    },
    {
      rule: 'may have the fewest pods',
      policy: { order: 'fewest-pods' },
      pods: [pod('a')],
      start: ['b'],
    },
    { rule: 'was left behind by an update', progress: tracked('b', 'waiting'), start: ['b'] },
    {
      rule: 'was announced to the hooks',
      progress: { hooks: [{ node: 'b', event: 'before', since: now, due: [] }] },
      start: ['b'],
    },
    { rule: 'may be cordoned', nodes: cordoned, start: ['a'] },
    {
      rule: 'is not cordoned if it is a canary',
      nodes: cordoned,
      policy: { canary: 1 },
      start: ['b'],
    },
    { rule: 'is the better canary', notYetCanary: notA, policy: { canary: 1 }, start: ['b'] },
    { rule: 'need not be a good canary in a pool without one', notYetCanary: notA, start: ['a'] },
    {
      rule: 'is in the first zone, which is finished before the next',
      nodes: zones,
      freeSlots: 2,
      policy: { order: 'zone-by-zone' },
      start: ['b'],
    },
    {
      rule: 'is in the zone that has its turn',
      nodes: zones,
      policy: { order: 'zone-by-zone' },
      progress: { zone: 'y' },
      start: ['a'],
    },
    {
      rule: 'is in the zone with the fewest unavailable nodes',
      nodes: [...zones, member('c', 'updating', inZone('x'))],
      start: ['a'],
    },
  ])('$rule', expectStarts);
});

describe('after the soak, the next node', () => {
  const soaked = { canaries: ['canary'], soakingSince: minutesAgo(20), soakedAt: minutesAgo(10) };
  const database = pod('b', {
    metadata: ownedBy('StatefulSet', 'db'),
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  const fault = { node: 'gone', subject: 'shop/db', seenAt: minutesAgo(90), isAnswered: true };

  it.each<Row>([
    { rule: 'has pods that try the canary', pods: [database], start: ['b'] },
    { rule: 'is the first of several such nodes', start: ['a'] },
    {
      rule: 'moves a workload that has failed before',
      progress: { ...soaked, harms: [fault] },
      start: ['b'],
    },
  ])('$rule', (row) => {
    expectStarts({
      nodes: [member('canary', 'done'), waiting('a'), waiting('b')],
      pods: [readyPod('a'), database],
      policy: { canary: 1 },
      progress: soaked,
      freeSlots: 2,
      ...row,
    });
  });
});

describe('a workload trial', () => {
  const stopped = blocked('CANARY_UNHEALTHY', 'shop/web fails on the new version');
  const updated = member('updated', 'done');
  const unstaged = {
    annotations: { [marks.staging]: JSON.stringify({ state: 'waiting', checksum: 'new' }) },
  };

  it.each<Row>([
    { rule: 'drains one node that runs the workload, in spite of the stop', start: ['b'] },
    { rule: 'needs a free slot', freeSlots: 0, start: [] },
    {
      rule: 'needs a driver that can give the node back',
      kind: poolKinds.selectingConductor,
      start: [],
    },
    { rule: 'passes over a blocked node', isBlocked: isNode('b'), start: ['c'] },
    {
      rule: 'waits for the window',
      policy: { window: { start: '02:00', end: '04:00' } },
      start: [],
    },
    {
      rule: 'does not wait for staging',
      nodes: [updated, waiting('b', unstaged), waiting('c')],
      staging: {},
      start: ['b'],
    },
  ])('$rule', ({ start, ...pool }) => {
    const context = poolContext({
      nodes: [updated, waiting('a'), waiting('b'), waiting('c')],
      pods: [readyPod('b'), readyPod('c')],
      freeSlots: 2,
      kind: poolKinds.nodes,
      ...pool,
    });
    const observation = Object.assign(observe(context), { updated: [updated], stops: [stop] });
    const { picked, isWorkloadTrial } = nextNodes(context, observation, stopped, context.freeSlots);

    expect({ start: picked.map(({ name }) => name), isTrial: isWorkloadTrial === true }).toEqual({
      start,
      isTrial: start.length > 0,
    });
  });
});

describe('maxUnavailablePer', () => {
  const inRack = (name: string, rack: string) => waiting(name, { labels: { rack } });
  const twoRacks = [inRack('a', '1'), inRack('b', '2')];

  it.each<Row>([
    { rule: 'lets nodes of two groups start', nodes: twoRacks, start: ['a', 'b'] },
    {
      rule: 'lets one node of a group start',
      nodes: [inRack('a', '1'), inRack('b', '1')],
      start: ['a'],
    },
    { rule: 'treats the nodes without the label as a group', start: ['a'] },
    {
      rule: 'counts a lost node in every group',
      nodes: twoRacks,
      unavailableNodes: new Map([['lost', undefined]]),
      start: [],
    },
    {
      rule: 'lets a node start that is unavailable already',
      unavailableNodes: new Map([['b', waiting('b').node]]),
      start: ['b'],
    },
  ])('$rule', (row) => {
    expectStarts({ policy: { maxUnavailablePer: { rack: 1 } }, freeSlots: 2, ...row });
  });
});

describe('the only control plane node', () => {
  const master = (askedMinutesAgo = 60) =>
    waiting('a', {
      labels: controlPlane,
      annotations: { [marks.waitingSince]: minutesAgo(askedMinutesAgo) },
    });
  const idleWorker = member('b', 'done', { facts: { isOfThisRollout: false } });

  it.each<Row>([
    { rule: 'waits for a worker that can start', start: ['b'] },
    { rule: 'does not wait for a blocked worker', isBlocked: isNode('b'), start: ['a'] },
    { rule: 'waits for a running update', nodes: [master(), member('b', 'updating')], start: [] },
    { rule: 'does not wait if it needs a repair', progress: tracked('a', 'waiting'), start: ['a'] },
    { rule: "waits briefly for the workers' agents", nodes: [master(1), idleWorker], start: [] },
    { rule: 'waits for them for two minutes', nodes: [master(2), idleWorker], start: ['a'] },
    { rule: 'ignores a time in the future', nodes: [master(-1), idleWorker], start: ['a'] },
    {
      rule: 'does not wait for them once a worker has finished',
      nodes: [master(1), idleWorker],
      progress: { lastWave: ['b'] },
      start: ['a'],
    },
  ])('$rule', (row) => {
    expectStarts({
      nodes: [master(), waiting('b')],
      controlPlane: new Map([['a', { goesLast: true }]]),
      ...row,
    });
  });
});

it('one of several control plane nodes starts, and the others say so', () => {
  const { start, skipped } = decide({
    nodes: [waiting('a', { labels: controlPlane }), waiting('b', { labels: controlPlane })],
    controlPlane: new Map([
      ['a', {}],
      ['b', {}],
    ]),
    freeSlots: 2,
  });
  expect({ start, skipped: [...skipped.keys()] }).toEqual({ start: ['a'], skipped: ['b'] });
});

describe('staging', () => {
  function reporting(name: string, state: string, os?: string, askedAt?: string): RolloutNode {
    const annotations: Record<string, string> = {
      [marks.staging]: JSON.stringify({ state, os, checksum: 'new' }),
    };
    if (askedAt !== undefined) {
      const request = { owner: 'us', checksum: 'new', since: askedAt };
      annotations[marks.stagingRequest] = JSON.stringify(request);
    }
    return waiting(name, { annotations });
  }
  const withOs = (name: string) => reporting(name, 'waiting', 'wanted');
  const failed = (name: string) => reporting(name, 'failed', 'begun');

  it.each<Row & { toStage?: readonly string[] }>([
    { rule: 'does not delay a node without a report', start: ['a'] },
    { rule: 'does not delay a staged node', nodes: [reporting('a', 'staged')], start: ['a'] },
    { rule: 'is asked for first', nodes: [reporting('a', 'waiting')], start: [], toStage: ['a'] },
    { rule: 'is asked for once', nodes: [reporting('a', 'waiting', undefined, now)], start: [] },
    {
      rule: 'is left out if the agent does not answer within a minute',
      nodes: [reporting('a', 'waiting', undefined, minutesAgo(1))],
      start: ['a'],
    },
    {
      rule: 'is waited for while it runs',
      nodes: [reporting('a', 'staging', undefined, minutesAgo(5))],
      start: [],
    },
    {
      rule: 'is repeated for another config',
      nodes: [reporting('a', 'staged')],
      staging: { checksum: 'newer' },
      start: [],
      toStage: ['a'],
    },
    {
      rule: 'of an operating system begins ahead, on as many nodes as there are slots',
      nodes: [member('a', 'updating'), withOs('b'), withOs('c')],
      freeSlots: 0,
      start: [],
      toStage: ['b'],
    },
    {
      rule: 'makes a node the canary',
      nodes: [withOs('a'), reporting('b', 'staged', 'begun')],
      policy: { canary: 1 },
      start: ['b'],
    },
    {
      rule: 'goes on after two failures',
      nodes: [withOs('a'), failed('b'), failed('c')],
      isBlocked: (node) => nameOf(node) !== 'a',
      start: [],
      toStage: ['a'],
    },
    {
      rule: 'ends after three failures',
      nodes: [withOs('a'), failed('b'), failed('c'), failed('d')],
      isBlocked: (node) => nameOf(node) !== 'a',
      start: [],
    },
  ])('$rule', ({ start, toStage = [], ...pool }) => {
    expect(decide({ staging: {}, ...pool })).toMatchObject({ start, toStage });
  });
});
