import { marks } from '@gardener-inplace/api';
import { describe, expect, it } from '@jest/globals';
import { stagingOf, type StagingReport } from '@gardener-inplace/node-state/agent';
import { first, planners, second } from './health/rollouts.js';
import { drivers, job, poolWith } from './jobs.js';

const reporting = (state: StagingReport['state'], os: StagingReport['os']) => ({
  metadata: { annotations: { [marks.staging]: JSON.stringify({ state, checksum: 'new', os }) } },
});
const inZone = (zone: string) => ({
  metadata: { labels: { 'topology.kubernetes.io/zone': zone } },
});
const canary = { canary: 1, soak: '1h' };

describe.each(drivers)('with the driver for %s', (driver) => {
  it('the zone of a canary that has staged the operating system goes first', () => {
    const pool = poolWith(driver, 2, [], { ...canary, order: 'zone-by-zone' });
    pool.change(first, inZone('a')).change(first, reporting('waiting', 'wanted'));
    pool.change(second, inZone('b')).change(second, reporting('staged', 'begun'));
    expect(pool.stateAfter(0)).toBe('away 2');
  });

  it('the node that is asked while the window is closed is the one whose turn comes first', () => {
    const pool = poolWith(driver, 2, [job(1)], {
      ...canary,
      window: { start: '20:00', end: '23:00' },
    });
    pool
      .change(first, reporting('waiting', 'wanted'))
      .change(second, reporting('waiting', 'wanted'))
      .stateAfter(0);
    expect(pool.nodes.map((node) => stagingOf(node).request !== undefined)).toEqual([false, true]);
  });
});

describe.each(planners)('under %s', (_, Rollout) => {
  it('a node that the last version broke gets the fix, although another has staged the operating system', () => {
    const pool = new Rollout(canary, 2);
    pool.update(first, {
      spec: { taints: [{ key: marks.criticalComponentsTaint, effect: 'NoSchedule' }] },
    });
    pool.change(second, reporting('staged', 'begun')).newVersion().after(600);
    expect(pool.started).toEqual([first, first]);
  });
});
