import type { Pod } from '@gardener-inplace/api';
import { forecastConductor } from '../../src/drivers/conductor/forecast.js';
import { planRollout } from '../../src/drivers/machines/forecast.js';
import type { PoolPolicy } from '../../src/index.js';
import { Conducted, Controlled } from '../stories/gardener-pools.js';
import { Plain } from '../stories/plain-pools.js';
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

export function wavesOf(pool: Conducted | Controlled) {
  const given = [pool.policy, { now: pool.time(), minutesPerNode: 10 }] as const;
  return (
    pool instanceof Conducted
      ? forecastConductor(pool.snapshot(), ...given)
      : planRollout(pool.snapshot(), ...given)
  ).waves;
}
