import type { Shoot } from '@gardener-inplace/api';
import type { PoolOutlook } from '@gardener-inplace/validation';
import type { Check } from '../../checks/check.js';
import { unless } from '../../checks/eventually.js';
import type { Garden } from '../cluster/garden.js';
import { maintain } from '../predictions/maintenance.js';
import { type Fate, finishUpdates } from './expiry.js';

const dayMilliseconds = 24 * 3_600_000;

const describe = (pools: readonly string[], hasFailed: boolean): string =>
  (hasFailed ? [...pools, 'failed'] : pools).join(', ');

function describeShoot({ spec, status }: Shoot): string {
  const pools = (spec.provider.workers ?? []).map(
    ({ kubernetes, machine }) =>
      `${kubernetes?.version ?? spec.kubernetes.version} ${machine.image?.version}`,
  );
  const lastMaintenance = status?.['lastMaintenance'] as { readonly state: string } | undefined;
  return describe(pools, lastMaintenance?.state === 'Failed');
}

/** The Shoot after some days, by the forecast. An update fails daily until a later one works. */
function describeForecast(pools: readonly PoolOutlook[], days: number): string {
  const end = Date.now() + days * dayMilliseconds;
  const dueIn = ({ forced }: PoolOutlook) =>
    forced.filter(({ window }) => Date.parse(window.begin) < end);
  const versions = pools.map((pool) => {
    const done = dueIn(pool).filter(({ fails }) => !fails);
    const kubernetes = done.findLast(({ changes }) => changes === 'kubernetes')?.to;
    const image = done.findLast(({ changes }) => changes === 'image')?.to;
    return `${kubernetes ?? pool.kubernetes} ${image ?? pool.image.version}`;
  });
  const hasFailed = pools.map(dueIn).some((due) => due.at(-1)?.fails);
  return describe(versions, hasFailed);
}

/**
 * Starts one maintenance for each daily window. The last one comes after all forced updates, and
 * must change nothing.
 */
export async function forcedCheck(
  garden: Garden,
  { name, isBusy, maintenances }: Fate,
  outlooks: readonly PoolOutlook[],
): Promise<Check> {
  const pools = outlooks.filter(({ shoot }) => shoot === name);
  const problems: string[] = [];
  for (const [index, wanted] of [...maintenances, ...maintenances.slice(-1)].entries()) {
    const day = index + 1;
    const actual = describeShoot(await maintain(garden, name));
    const foreseen = describeForecast(pools, day);
    problems.push(
      ...unless(actual === wanted, `day ${day}: Gardener ends at ${actual}`),
      ...unless(foreseen === wanted, `day ${day}: cloudProfileImpact foresees ${foreseen}`),
    );
    if (isBusy) await finishUpdates(garden, name);
  }
  return { title: `the maintenance of ${name}`, figures: maintenances.join('; then '), problems };
}
