import { describe, expect, it } from '@jest/globals';
import { explain, holdPatch, type PoolPolicy } from '../../../src/index.js';
import { budget, pod } from '../../support/builders.js';
import { poolBeforeUpdate } from '../../support/pool-builder.js';
import { drive, type PoolDriver } from '../../support/pool-driver.js';

const selected = {
  metadata: { labels: { 'node.machine.sapcloud.io/selected-for-update': 'true' } },
};

const reasonsOf = (pool: PoolDriver, policy: PoolPolicy = {}): Readonly<Record<string, string>> =>
  Object.fromEntries(
    explain(pool.world.snapshot(), policy, pool.now()).nodes.map(({ node, waitsFor, detail }) => [
      node,
      `${waitsFor}: ${detail}`,
    ]),
  );

describe('why a node waits', () => {
  it('that a user chose: as many as may be updated at a time are', () => {
    const policy = { manualMaximumParallel: 1 };
    const pool = drive(poolBeforeUpdate({ nodes: 3, orchestrationType: 'Manual' }), policy);
    pool.settle();
    for (const name of ['node-01', 'node-02']) pool.patchNode(name, selected);
    expect(reasonsOf(pool, policy)['node-01']).toBe(
      'SLOT: is about to be selected; no action needed',
    );
    pool.settle();
    expect(reasonsOf(pool, policy)).toEqual({
      'node-01': 'AGENT: waiting for the node agent; no action needed',
      'node-02':
        'NO_FREE_SLOT: manualMaximumParallel is 1, and these nodes are being updated: node-01; no action needed',
      'node-03': 'MANUAL: waiting to be selected; select it to start its update',
    });
    pool.patchDeployment({ spec: { paused: true } });
    expect(reasonsOf(pool, policy)['node-02']).toBe('PAUSED: the pool is paused; resume it');
  });

  it('in a deployment that leaves the choice to users, although another of the pool does not', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 2, zones: 2 }));
    pool.patchDeployment(
      { spec: { strategy: { inPlaceUpdate: { orchestrationType: 'Manual' } } } },
      'pool-z2',
    );
    pool.settle();
    expect(reasonsOf(pool)).toEqual({
      'node-01': 'AGENT: waiting for the node agent; no action needed',
      'node-02': 'MANUAL: waiting to be selected; select it to start its update',
    });
  });

  it('to become a candidate: its deployment is paused', () => {
    const pool = drive(poolBeforeUpdate({ nodes: 1 }));
    pool.patchDeployment({ spec: { paused: true } });
    pool.settle();
    expect(reasonsOf(pool)).toEqual({ 'node-01': 'PAUSED: the pool is paused; resume it' });
  });
});

describe('under machine-controller-manager', () => {
  const leader = 'machine-controller-manager';

  it.each([
    ['Manual', 'HELD'],
    ['Auto', 'HOLD_IGNORED'],
  ] as const)('a hold in a pool of type %s is reported as %s', (orchestrationType, code) => {
    const pool = drive(poolBeforeUpdate({ nodes: 1, orchestrationType }));
    pool.patchNode('node-01', holdPatch({ reason: 'exam' }));
    expect(explain({ ...pool.world.snapshot(), leader }, {}, pool.now()).nodes[0]?.waitsFor).toBe(
      code,
    );
  });

  it('a blocking budget is named before the node is a candidate', () => {
    const snapshot = {
      ...poolBeforeUpdate({ nodes: 1 }),
      pods: [pod('node-01')],
      budgets: [budget(2, 0)],
    };
    expect(explain({ ...snapshot, leader }, {}, '2026-12-01T12:00:00Z').nodes[0]?.detail).toMatch(
      /shop\/web-node-01.*run at least 3 replicas/,
    );
  });
});
