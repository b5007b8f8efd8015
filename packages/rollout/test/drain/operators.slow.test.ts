import type { Pod } from '@gardener-inplace/api';
import { describe, expect } from '@jest/globals';
import type { PoolPolicy } from '../../src/index.js';
import { type Kind, kinds } from '../stories/kinds.js';
import { first, podOf, type Rollout, second } from '../stories/world.js';
import { matrix } from '../support/matrix.js';

const denial = 'admission webhook "brokers" denied the request: the operator restarts this pod';

const budget = (desiredHealthy: number) => ({
  metadata: { namespace: 'apps', name: 'log', generation: 1 },
  spec: { selector: {} },
  status: {
    observedGeneration: 1,
    expectedPods: 2,
    desiredHealthy,
    currentHealthy: desiredHealthy,
    disruptionsAllowed: 0,
  },
});

interface Facts {
  readonly policy?: PoolPolicy;
  readonly owner?: string;
  readonly refusal?: string;
  readonly budgets?: Rollout['budgets'];
  /** The minutes at which the refused pod and its peer were created. */
  readonly created?: readonly [number, number];
  readonly peerOn?: string;
}

function member(pool: Rollout, name: string, node: string, minute: number, owner = 'PodSet'): Pod {
  const pod = podOf(owner, 'log', node, {}, name);
  return { ...pod, metadata: { ...pod.metadata, creationTimestamp: pool.time(minute) } };
}

/** The drain of the first node has just met the pod `log-1`. */
function refused(kind: Kind, facts: Facts): Rollout {
  const {
    policy = {},
    owner,
    refusal = denial,
    budgets = [],
    created = [-5000, -20],
    peerOn = second,
  } = facts;
  const pool = Object.assign(kinds[kind](policy, peerOn === second ? 2 : 1), {
    evictions: {},
    refusal: () => refusal,
  });
  pool.pods = [
    member(pool, 'log-1', first, created[0], owner),
    member(pool, 'log-2', peerOn, created[1], owner),
  ];
  pool.after(0);
  pool.budgets = budgets;
  expect(pool.stateAfter(0)).toBe('away 1');
  return pool;
}

describe.each(matrix(['Machines', 'conductor', 'planNodes', 'InPlacePool']))('%s', (kind, it) => {
  it.each<[string, Facts, number]>([
    ['a webhook refuses, and a peer has just been restarted', {}, 460],
    [
      'its budget is closed, and a peer has just been restarted',
      { refusal: 'no', budgets: [budget(2)] },
      460,
    ],
    ['its budget is only used up', { refusal: 'no', budgets: [budget(1)] }, 120],
    ['the restart of the peer is long ago', { created: [-5000, -400] }, 120],
    ['the peer was deployed with it', { created: [-30, -20] }, 120],
    ['the peer has no node', { peerOn: '' }, 120],
    ['it belongs to a Deployment', { owner: 'ReplicaSet' }, 120],
    ['the timeout is stated', { policy: { drainTimeout: '2h', onDrainTimeout: 'give-back' } }, 120],
  ])('gives back the node of a pod that never leaves if %s', (_, facts, minute) => {
    const pool = refused(kind, facts);
    expect(pool.stateAfter(minute)).toBe('away 1');
    expect(pool.stateAfter(1)).not.toBe('away 1');
    expect(pool.pods).toHaveLength(2);
  });

  it('updates the node in its first drain if the operator acts after five hours, also in a new process', () => {
    const pool = refused(kind, {});
    expect(Object.assign(pool, { evictions: {} }).stateAfter(300)).toBe('away 1');
    pool.pods = pool.pods.slice(1);
    pool.after(0);
    expect([pool.started, pool.drained()]).toEqual([[first], [first]]);
  });

  it('gives the node back although peers keep restarting', () => {
    const pool = refused(kind, {});
    pool.pods = [pool.pods[0]!, member(pool, 'log-2', second, 400)];
    expect(pool.stateAfter(480)).toBe('away 1');
    expect(pool.stateAfter(1)).not.toBe('away 1');
  });

  it('waits twice as long for a pod that was restarted after its node was given back', () => {
    const pool = refused(kind, { created: [-5000, -5000], peerOn: 'elsewhere' });
    expect(pool.stateAfter(121)).toBe('');
    pool.pods = [member(pool, 'log-3', first, 130), pool.pods[1]!];
    expect([30, 240, 1].map((minutes) => pool.stateAfter(minutes))).toEqual([
      'away 1',
      'away 1',
      '',
    ]);
  });
});
