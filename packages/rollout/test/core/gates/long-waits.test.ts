import { describe, expect, it } from '@jest/globals';
import { marks, type Pod } from '@gardener-inplace/api';
import { decideStarts } from '../../../src/core/gates/starts.js';
import { poolKinds } from '../../../src/core/kinds.js';
import { pod } from '../../support/builders.js';
import { member, minutesAgo, now, poolContext, type PoolTraits } from '../start-builders.js';

const hour = 3_600_000;
const annotations = { 'inplace.gardener.cloud/do-not-disturb': 'true' };
const job = (nodeName: string, uid = `job-${nodeName}`): Pod =>
  pod(nodeName, { metadata: { name: uid, uid, annotations }, spec: { restartPolicy: 'Never' } });
const notebook = pod('a', { metadata: { name: 'notebook', uid: 'notebook', ownerReferences: [] } });

const a = member('a', 'waiting');
const b = member('b', 'waiting');
const held = member('a', 'waiting', { annotations: { 'inplace.gardener.cloud/hold': '{}' } });
const inZone = (name: string, zone: string) =>
  member(name, 'waiting', { labels: { 'topology.kubernetes.io/zone': zone } });

const closedFor = (minutes: number) => ({ closed: [{ name: 'a', since: minutesAgo(minutes) }] });
const outlasted = {
  longWaits: [{ name: 'a', pod: 'job-a', since: minutesAgo(600), turnLength: 6 * hour }],
};
const notebookFor = (minutes: number) => ({
  longWaits: [{ name: 'a', pod: 'notebook', since: minutesAgo(minutes) }],
});

interface Row extends PoolTraits {
  readonly rule: string;
  readonly start?: readonly string[];
  readonly closed?: readonly string[];
  /** The pod that the pool asks a user about. */
  readonly named?: string;
}

function outcomeOf(pool: PoolTraits) {
  // The nodes have no taint. Under a conductor, that does not restart their waits.
  const context = poolContext({ kind: poolKinds.conductor, nodes: [a, b], ...pool });
  const { start, progress, overdueHold } = decideStarts(context);
  const closed = progress?.closed?.map(({ name }) => name) ?? [];
  return { start, closed, named: overdueHold?.cause.match(/pod shop\/(\S+)/)?.[1] };
}

describe('a node that waits for a job without a limit', () => {
  const pods = [job('a'), job('b')];

  it.each<Row>([
    { rule: 'keeps its turn for six hours', progress: closedFor(359), closed: ['a'] },
    { rule: 'then gives it to the next', progress: closedFor(360), closed: ['b'], named: 'job-a' },
    {
      rule: 'gives it up at once for a node that can start',
      pods: [job('a')],
      progress: closedFor(10),
      start: ['b'],
    },
    {
      rule: 'keeps it if the limit has room for both',
      pods: [job('a')],
      freeSlots: 2,
      progress: closedFor(10),
      start: ['b'],
      closed: ['a'],
    },
    {
      rule: 'stays open while that job runs',
      nodes: [a],
      progress: outlasted,
      named: 'job-a',
    },
    {
      rule: 'stays open for a new version too',
      nodes: [a],
      isNewRollout: true,
      progress: outlasted,
      named: 'job-a',
    },
    {
      rule: 'asks for no user while one holds it',
      nodes: [held],
      progress: outlasted,
    },
    {
      rule: 'goes after other nodes with jobs if its job is older than a turn',
      pods: [
        { ...job('a'), metadata: { ...job('a').metadata, creationTimestamp: minutesAgo(400) } },
        job('b'),
      ],
      closed: ['b'],
    },
    {
      rule: 'gives up its turn while a free node waits for another pool',
      pods: [job('a')],
      isBlocked: (node) => node === b.node,
      awaitsOtherPool: ({ name }) => name === 'b',
      progress: closedFor(10),
    },
    {
      rule: 'keeps it if that node has jobs too',
      isBlocked: (node) => node === b.node,
      awaitsOtherPool: ({ name }) => name === 'b',
      progress: closedFor(10),
      closed: ['a'],
    },
    { rule: 'starts once it has ended', nodes: [a], pods: [], progress: outlasted, start: ['a'] },
    {
      rule: 'is closed again for the jobs that have landed meanwhile',
      nodes: [a],
      pods: [job('a', 'later')],
      progress: outlasted,
      closed: ['a'],
    },
    {
      rule: 'keeps a longer turn, but still asks for a user',
      progress: { ...closedFor(700), turnLength: 12 * hour },
      closed: ['a'],
      named: 'job-a',
    },
    {
      rule: 'asks for no user while it is closed ahead of a window',
      policy: { window: { start: '15:00', end: '17:00' } },
      progress: { ...closedFor(660), turnLength: 12 * hour },
      closed: ['a'],
    },
  ])('$rule', ({ start = [], closed = [], named, ...pool }) => {
    expect(outcomeOf({ pods, ...pool })).toEqual({ start, closed, named });
  });

  it('remembers its job during a hold, and learns nothing from that', () => {
    const { progress } = decideStarts(poolContext({ nodes: [held], pods, progress: outlasted }));
    expect(progress).toMatchObject({ ...outlasted, turnLength: undefined });
  });

  it('doubles the turns of the pool once a job has outlasted one and has ended', () => {
    const turnLengthWith = (running: readonly Pod[]) =>
      decideStarts(poolContext({ nodes: [a, b], pods: running, progress: outlasted })).progress
        ?.turnLength;
    expect([turnLengthWith(pods), turnLengthWith([job('b')])]).toEqual([undefined, 12 * hour]);
  });
});

describe('a node with a pod that has no controller and never ends', () => {
  it.each<Row>([
    { rule: 'is neither started nor closed', nodes: [a] },
    { rule: 'is not closed for its jobs either', nodes: [a], pods: [notebook, job('a')] },
    { rule: 'loses its turn', pods: [notebook, job('b')], progress: closedFor(10), closed: ['b'] },
    { rule: 'lets the other nodes go', start: ['b'] },
    {
      rule: 'lets the next zone go',
      nodes: [inZone('a', 'east'), inZone('b', 'west')],
      policy: { order: 'zone-by-zone' },
      start: ['b'],
    },
    { rule: 'is not reported at first', nodes: [a], progress: notebookFor(359) },
    { rule: 'is after six hours', nodes: [a], progress: notebookFor(360), named: 'notebook' },
    { rule: 'starts if the drain leaves the pod alone', podSelector: 'app=web', start: ['a'] },
    {
      rule: 'starts if a user has selected it',
      nodes: [member('a', 'waiting', { labels: { [marks.selected]: 'true' } })],
      start: ['a'],
    },
  ])('$rule', ({ start = [], closed = [], named, ...pool }) => {
    expect(outcomeOf({ pods: [notebook], ...pool })).toEqual({ start, closed, named });
  });

  it.each([
    ['when a node could start', {}, now],
    ['not before the window opens', { window: { start: '20:00', end: '22:00' } }, undefined],
  ])('counts its wait from %s', (_, policy, since) => {
    const { progress } = decideStarts(poolContext({ nodes: [a], pods: [notebook], policy }));
    expect(progress?.longWaits?.[0]?.since).toBe(since);
  });

  it('counts its wait without a free slot if it is to be removed, and shows that wait', () => {
    const surplus = { nodes: [a], pods: [notebook], freeSlots: 0, isSurplus: () => true };
    const { progress, blocker } = decideStarts(poolContext(surplus));
    expect([progress?.longWaits?.[0]?.since, blocker?.code]).toEqual([now, 'HELD_BY_POD']);
  });

  it('is planned again when it becomes overdue', () => {
    const context = poolContext({ nodes: [a], pods: [notebook], progress: notebookFor(60) });
    expect(decideStarts(context).requeueAt).toBe('2026-12-01T19:00:00Z');
  });
});
