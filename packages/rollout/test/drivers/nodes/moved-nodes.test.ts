// A node that moves to another InPlacePool while it has the claim of its former pool.
import { decodeNode } from '@gardener-inplace/node-state';
import { expect, it } from '@jest/globals';
import { Cluster, label } from './in-place-pools.js';

const claimOn = (cluster: Cluster): string | undefined =>
  decodeNode(cluster.node('a')).marks.claim?.target.split(':')[1];

/**
 * The node `a` moves from `metal` to a manual pool, which plans first. No user selects it there.
 */
function move(cluster: Cluster): Cluster {
  cluster
    .apply({ orchestrationType: 'Manual' }, 'gpus')
    .patch('a', label('pool', 'gpus'))
    .report('a', 'outdated');
  for (let round = 0; round < 3; round += 1) cluster.carryOut('gpus', cluster.plan('gpus'));
  return cluster.settle();
}

it('a node that moves during its drain is uncordoned, and waits for its turn in the new pool', () => {
  const cluster = new Cluster('a').report('a', 'outdated');
  for (let round = 0; round < 10 && cluster.inPhase('Draining') === ''; round += 1) {
    cluster.carryOut('metal', cluster.plan());
  }
  expect(cluster.away()).toBe('a');
  expect([move(cluster).away(), cluster.waitsFor('a', 'gpus')]).toEqual(['', 'MANUAL']);
});

it('a node that may be half updated gets the update of the new pool when a user retries it', () => {
  const cluster = new Cluster('a').report('a', 'outdated').settle();
  cluster.event('a', 'attempt-started').event('a', 'update-failed').settle(1);
  move(cluster).event('a', 'retry-requested').settle();
  expect([cluster.inPhase('Ready'), claimOn(cluster)]).toEqual(['a', 'gpus']);
});
