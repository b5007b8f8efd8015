import type { Pod } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { describe, expect } from '@jest/globals';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const draining = (Object.keys(kinds) as Kind[]).filter((kind) => kind !== 'selecting conductor');

function database(name: string): Pod {
  const pod = podOf('StatefulSet', name, first, {}, name);
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
  return { ...pod, spec: { ...pod.spec, volumes } };
}

/** The drain has begun, and `db1` has stopped but is still unmounting its volume. */
function startDrain(kind: Kind): Rollout {
  const pool = kinds[kind]({ maximumParallelEvictions: 1 }, 1);
  const { metadata, ...pod } = database('db1');
  const stopped: Pod = {
    ...pod,
    metadata: { ...metadata, deletionTimestamp: pool.time(), deletionGracePeriodSeconds: 30 },
    status: { phase: 'Succeeded' },
  };
  pool.pods = [stopped, database('db2')];
  pool.evictions = {};
  pool.after(0);
  return pool;
}

describe.each(matrix(draining))('with maximumParallelEvictions: 1, %s', (kind, it) => {
  it('evicts the next pod with a volume once the last one is gone', () => {
    const pool = startDrain(kind);
    pool.after(1);
    expect(pool.pods.map(nameOf)).toEqual(['db1', 'db2']);
    expect(pool.said()).toContain('PODS_LEAVING: pod apps/db1: terminating');

    pool.pods = pool.pods.slice(1);
    pool.after(0);
    expect(pool.drained()).toEqual([first]);
  });

  it('goes on two minutes after the grace period of a stuck one', () => {
    const pool = startDrain(kind);
    pool.after(2);
    expect(pool.pods.map(nameOf)).toEqual(['db1']);
  });
});
