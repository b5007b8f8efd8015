import { describe, expect, it } from '@jest/globals';
import type { Pod } from '@gardener-inplace/api';
import { decideStarts } from '../../../src/core/gates/starts.js';
import { poolKinds } from '../../../src/core/kinds.js';
import type { ClosedNode } from '../../../src/core/record/progress.js';
import { pod } from '../../support/builders.js';
import { member, minutesAgo, now, poolContext, type PoolTraits } from '../start-builders.js';

const doNotDisturb = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
const server = (nodeName: string): Pod =>
  pod(nodeName, { metadata: { annotations: doNotDisturb } });
const job = (nodeName: string): Pod =>
  pod(nodeName, {
    metadata: { annotations: doNotDisturb },
    spec: { restartPolicy: 'Never' },
  });

describe('a node with a marked job, under a podHoldTimeout', () => {
  interface Row extends PoolTraits {
    readonly rule: string;
    readonly start?: readonly string[];
    readonly closed?: readonly ClosedNode[];
  }

  const a = member('a', 'waiting');
  const b = member('b', 'waiting');
  const turn = { name: 'a', since: minutesAgo(10) };
  const hasTurn = (fields: Partial<ClosedNode> = {}) => ({ closed: [{ ...turn, ...fields }] });
  const closedNow = [{ name: 'a', since: now }];

  it.each<Row>([
    { rule: 'is closed instead of started', closed: closedNow },
    { rule: 'goes after the other nodes', nodes: [a, b], start: ['b'] },
    { rule: 'is not closed without a slot', freeSlots: 0 },
    {
      rule: 'needs no slot if it is surplus',
      freeSlots: 0,
      isSurplus: () => true,
      closed: closedNow,
    },
    { rule: 'keeps its turn and its slot', nodes: [a, b], progress: hasTurn(), closed: [turn] },
    {
      rule: 'leaves a second slot to another node',
      nodes: [a, b],
      freeSlots: 2,
      progress: hasTurn(),
      start: ['b'],
      closed: [turn],
    },
    {
      rule: 'keeps its slot while it is blocked',
      nodes: [a, b],
      isBlocked: (blockedNode) => blockedNode === a.node,
      progress: hasTurn(),
      closed: [{ ...turn, stuckSince: now }],
    },
    {
      rule: 'starts once its job has ended',
      pods: [],
      progress: hasTurn(),
      start: ['a'],
      closed: [{ ...turn, stuckSince: now }],
    },
    {
      rule: 'starts after the timeout',
      progress: hasTurn({ since: minutesAgo(60) }),
      start: ['a'],
      closed: [{ name: 'a', since: minutesAgo(60), stuckSince: now }],
    },
    {
      rule: 'is opened after it has been stuck for an hour',
      freeSlots: 0,
      progress: hasTurn({ stuckSince: minutesAgo(60) }),
    },
    {
      rule: 'is not stuck while another node is being updated',
      nodes: [a, member('b', 'updating')],
      freeSlots: 0,
      progress: hasTurn({ stuckSince: minutesAgo(60) }),
      closed: [turn],
    },
    {
      rule: 'is opened when the caller stops',
      freeSlots: 0,
      awaitsUser: true,
      progress: hasTurn(),
    },
    {
      rule: 'is opened when a failed node has the last slot',
      nodes: [a, member('b', 'failed')],
      freeSlots: 0,
      progress: hasTurn(),
    },
    {
      rule: 'gets a new timeout if its taint was never set',
      kind: poolKinds.nodes,
      progress: hasTurn(),
      closed: closedNow,
    },
    {
      rule: 'gets one from a conductor only after a gap',
      isAfterGap: true,
      progress: hasTurn(),
      closed: closedNow,
    },
    {
      rule: 'is open until one timeout before the next window',
      policy: { window: { start: '20:00', end: '22:00' } },
      progress: hasTurn(),
      closed: [{ name: 'a', since: '2026-12-01T19:00:00Z' }],
    },
    {
      rule: 'is closed at once if that wait has ended early',
      progress: hasTurn({ since: minutesAgo(-30) }),
      closed: closedNow,
    },
  ])('$rule', ({ start = [], closed, ...pool }) => {
    const policy = { podHoldTimeout: '1h', ...pool.policy };
    const defaults = { kind: poolKinds.conductor, nodes: [a], pods: [job('a')] };
    const starts = decideStarts(poolContext({ ...defaults, ...pool, policy }));
    expect({ start: starts.start, closed: starts.progress?.closed }).toEqual({ start, closed });
  });
});

describe('the timeout that marked servers share', () => {
  const nodes = [member('a', 'waiting'), member('b', 'waiting')];
  const earlier = { podHoldSince: minutesAgo(10) };

  it.each<PoolTraits & { rule: string; since?: string }>([
    { rule: 'starts when only marked nodes are left', since: now },
    { rule: 'does not start while another node can go', pods: [server('a')] },
    { rule: 'does not start without a free slot', freeSlots: 0 },
    {
      rule: 'starts without one for a surplus node',
      freeSlots: 0,
      isSurplus: () => true,
      since: now,
    },
    { rule: 'does not start while all nodes are blocked', isBlocked: () => true },
    {
      rule: 'goes on while a mark is left',
      pods: [server('a')],
      progress: earlier,
      since: minutesAgo(10),
    },
    { rule: 'ends with the last mark', pods: [], progress: earlier },
  ])('$rule', ({ since, ...pool }) => {
    const context = poolContext({ nodes, pods: [server('a'), server('b')], ...pool });
    expect(decideStarts(context).progress?.podHoldSince).toBe(since);
  });
});
