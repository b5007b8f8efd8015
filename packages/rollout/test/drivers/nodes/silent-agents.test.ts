import { describe, expect, it } from '@jest/globals';
import { marks } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf, hostReportOf, stagingOf } from '@gardener-inplace/node-state/agent';
import { claimId } from '@gardener-inplace/node-state/marks';
import { Cluster, complete } from './in-place-pools.js';

/** What a live agent writes when it sees its Node. */
function answer(cluster: Cluster, names: string): Cluster {
  for (const name of names.split('')) {
    const { claim, lastUpdate = '' } = decodeNode(cluster.node(name)).marks;
    const report = JSON.stringify({
      ...hostReportOf(cluster.node(name)),
      heard: claim === undefined ? lastUpdate : claimId(claim),
    });
    cluster.patch(name, { metadata: { annotations: { [marks.hostReport]: report } } });
  }
  return cluster;
}

function stage(cluster: Cluster, names: string, state: string): Cluster {
  for (const name of names.split('')) {
    const { revision: checksum } = assignmentOf(cluster.node(name), [...cluster.pools.values()]);
    const report = JSON.stringify({
      state,
      checksum,
      os: state === 'waiting' ? 'wanted' : 'begun',
    });
    cluster.patch(name, { metadata: { annotations: { [marks.staging]: report } } });
  }
  return cluster;
}

const asked = (cluster: Cluster): string =>
  cluster
    .all()
    .flatMap((node) =>
      stagingOf(node).request?.checksum === stagingOf(node).report?.checksum &&
      stagingOf(node).report?.state === 'waiting'
        ? node.metadata!.name!
        : [],
    )
    .join('');

describe.each([{}, { canary: 1, soak: '0s' }])(
  'under the policy %j, an agent that has died',
  (policy) => {
    it('gets no drained node, holds no other back, and has its turn once it answers', () => {
      const cluster = answer(new Cluster('ab', { policy }).report('ab', 'outdated'), 'ab').settle();
      expect([
        cluster.inPhase('Draining'),
        cluster.settle(2).inPhase('Draining'),
        cluster.waitsFor('a'),
      ]).toEqual(['a', 'a', 'AGENT']);
      expect([cluster.settle(1).away(), cluster.waitsFor('a')]).toEqual(['b', 'NO_REPORT']);
      answer(cluster, 'b').settle().update('b').settle(30);
      expect([cluster.away(), cluster.waitsFor('a')]).toEqual(['', 'NO_REPORT']);
      answer(answer(cluster, 'a').settle(), 'a').settle().update('a');
      expect(cluster.settle(30).conditions()).toBe(complete);
    });

    it('is noticed before the cordon if it is asked to prepare', () => {
      const cluster = stage(
        new Cluster('ab', { policy }).report('ab', 'outdated'),
        'ab',
        'waiting',
      ).settle();
      expect([
        asked(cluster),
        asked(cluster.settle(1)),
        cluster.away(),
        cluster.waitsFor('a'),
      ]).toEqual(['a', 'b', '', 'NO_REPORT']);
      expect(stage(cluster, 'b', 'staged').finish()).toEqual(['b']);
      cluster
        .settle(30)
        .patch('a', { metadata: { annotations: { [marks.stagingRequest]: null } } });
      expect([asked(cluster.settle()), stage(cluster, 'a', 'staged').finish()]).toEqual([
        'a',
        ['a'],
      ]);
    });
  },
);

it.each([
  ['abcdef', 'abc', ''],
  ['ab', 'abcdef', 'cdef'],
])('a prepare that fails on %s runs on %s, and lets %j be updated', (failing, reached, updated) => {
  const cluster = stage(
    new Cluster('abcdef').report('abcdef', 'outdated'),
    'abcdef',
    'waiting',
  ).settle();
  const ran: string[] = [];
  const done: string[] = [];
  for (let next = asked(cluster); next !== ''; next = asked(cluster)) {
    for (const name of next.split('')) {
      stage(cluster, name, failing.includes(name) ? 'failed' : 'staged');
    }
    ran.push(next);
    for (const name of cluster.settle().inPhase('Ready').split('')) {
      done.push(name);
      cluster.event(name, 'attempt-started');
    }
    for (const name of cluster.inPhase('Updating').split('')) {
      cluster.report(name, 'up-to-date').event(name, 'update-succeeded').settle();
    }
  }
  expect([ran.join(''), [...done, ...cluster.finish()].join(''), cluster.waitsFor('f')]).toEqual([
    reached,
    updated,
    updated ? 'DONE' : 'STAGING_FAILED',
  ]);
});

it('asks only three hosts to prepare, although each that answers becomes the first in line', () => {
  const cluster = new Cluster('abcdef');
  for (const name of 'fedcba') stage(cluster.report(name, 'outdated'), name, 'waiting').settle();
  expect(asked(cluster)).toBe('def');
  expect(asked(stage(cluster, 'def', 'failed').settle())).toBe('');
});
