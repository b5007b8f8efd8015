import type { Pod } from '@gardener-inplace/api';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import type { PoolPolicy } from '../../src/index.js';
import { Conducted, Controlled } from '../stories/gardener-pools.js';
import { Plain } from '../stories/plain-pools.js';
import type { Rollout } from '../stories/world.js';
import { pod } from '../support/pool-builder.js';

const classes = { machines: Controlled, manual: Conducted, nodes: Plain };
export const drivers = ['machines', 'manual', 'nodes'] as const;
type Driver = (typeof drivers)[number];

export const poolWith = <D extends Driver>(
  driver: D,
  size: number,
  pods: readonly Pod[],
  policy: PoolPolicy = {},
) =>
  Object.assign(new classes[driver](policy, size) as InstanceType<(typeof classes)[D]>, { pods });

export const marked = { annotations: { 'inplace.gardener.cloud/do-not-disturb': 'true' } };
export const job = (on: number): Pod =>
  pod(`job-${on}`, `node-0${on}`, { metadata: marked, spec: { restartPolicy: 'Never' } });

/**
 * Lets the pool begin, and then replaces its jobs with later ones, which share no timeout. Each
 * counts from when its node is closed.
 */
export function withLaterJobs<P extends Rollout>(pool: P): P {
  pool.after(0);
  pool.pods = pool.pods.map((each) => ({
    ...each,
    metadata: { ...each.metadata, uid: `later-${each.metadata?.uid}` },
  }));
  return pool;
}

export function wavesOf(pool: Conducted | Controlled) {
  const given = [pool.policy, { now: pool.time(), minutesPerNode: 10 }] as const;
  return (
    pool instanceof Conducted
      ? forecastConductor(pool.snapshot(), ...given)
      : planRollout(pool.snapshot(), ...given)
  ).waves;
}
