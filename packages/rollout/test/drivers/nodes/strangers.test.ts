// A node outside the pool writes the pool's marks on itself.
import { marks, type Node } from '@gardener-inplace/api';
import { decodeNode } from '@gardener-inplace/node-state';
import { assignmentOf } from '@gardener-inplace/node-state/agent';
import { expect, it } from '@jest/globals';
import { InPlace } from '../../stories/plain-pools.js';
import { first, podOf, ready, second } from '../../stories/world.js';
import { budget } from '../../support/builders.js';
import { Cluster, label } from './in-place-pools.js';

const since = '2026-11-30T11:00:00Z';

type Marks = Pick<NonNullable<Node['metadata']>, 'labels' | 'annotations'>;

const claim = (target: string) => ({ [marks.target]: target, [marks.selectedSince]: since });
const attempt = (target: string) => ({
  ...claim(target),
  [marks.attempt]: JSON.stringify({ target, bootID: 'boot', started: since }),
});

const poses: Readonly<Record<string, (target: string) => Marks>> = {
  'has failed': (target) => ({
    labels: { [marks.updateFailed]: 'true' },
    annotations: attempt(target),
  }),
  'is being drained': (target) => ({ annotations: claim(target) }),
  'is being drained for a later round': (target) => ({
    annotations: claim(target.replace(/1$/, '7')),
  }),
  'is being drained by a pool that does not exist': (target) => ({
    annotations: claim(target.replace('gpu', 'none')),
  }),
  'is half updated': (target) => ({ annotations: attempt(target) }),
  'is being updated': (target) => ({
    labels: { [marks.readyForUpdate]: 'true' },
    annotations: {
      ...attempt(target),
      [marks.readyFor]: `${target}@${since}`,
      [marks.readySince]: since,
    },
  }),
  'is a candidate': () => ({
    labels: { [marks.candidate]: 'true' },
    annotations: { 'inplace.gardener.cloud/candidate-of': 'pool:gpu' },
  }),
};

it.each(Object.keys(poses))(
  'the pool completes beside a stranger that keeps saying it %s',
  (pose) => {
    const pool = new InPlace({}, 2);
    const { revision } = assignmentOf(pool.node(first), pool.snapshot().pools);
    const metadata = {
      name: 'stranger',
      uid: 'stranger',
      resourceVersion: '0',
      ...poses[pose]!(`${revision}:1`),
    };
    // No write to it has an effect. It runs a pod under the same budget as the pool's nodes.
    pool.otherNodes = [{ metadata, status: { conditions: [ready] } }];
    const pods = [first, second, 'stranger'].map((node) => podOf('ReplicaSet', 'web', node));
    pool.pods = pods.map((pod) => ({
      ...pod,
      metadata: { ...pod.metadata, namespace: 'shop', labels: { app: 'web' } },
    }));
    pool.budgets = [budget(3, 1)];
    pool.admits = ({ object }) => object.name !== 'stranger';
    pool.after(0);
    expect(pool.drained()).toEqual([first]);
    pool.update(first);
    pool.update(second);
    expect(pool.report()).toMatchObject({
      isComplete: true,
      failed: 0,
      nodes: [{ node: first }, { node: second }],
    });
  },
);

/** The node `a` has left the pool, whose record is lost. */
function forgotten(cluster: Cluster): Cluster {
  cluster.pools.set('metal', { ...cluster.pools.get('metal')!, status: {} });
  return cluster.patch('a', label('pool', null)).settle();
}

it('a node that left while the record was lost is still given back', () => {
  const cluster = forgotten(new Cluster('a').report('a', 'outdated').settle());
  expect([cluster.away(), decodeNode(cluster.node('a')).phase]).toEqual(['', 'Idle']);
});

it('unless it may be half updated', () => {
  const cluster = new Cluster('a')
    .report('a', 'outdated')
    .settle()
    .event('a', 'attempt-started')
    .event('a', 'update-failed')
    .settle();
  expect(forgotten(cluster).away()).toBe('a');
});

it('a failed node that the record names stops the pool after it has left', () => {
  const cluster = new Cluster('ab')
    .report('ab', 'outdated')
    .settle()
    .event('a', 'attempt-started')
    .event('a', 'update-failed')
    .settle();
  cluster.patch('a', label('pool', null)).settle(60);
  expect([cluster.away(), cluster.waitsFor('a')]).toEqual(['a', 'FAILED']);
});
