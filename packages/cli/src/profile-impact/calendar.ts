// Counts the Shoots and nodes that maintenance drains on each day because of a change.
import type { PoolOutlook } from '@gardener-inplace/validation';
import { type Block, table } from '../output/block.js';
import { grouped, moreLine } from '../output/summarize.js';
import { noNamespace } from './causes.js';

/** One day of the calendar, for `-o json`. */
export interface DrainDay {
  /** The day on which the maintenance windows begin, in UTC, such as `2027-01-04`. */
  readonly day: string;
  readonly shoots: number;
  readonly pools: number;
  /** The sum of the pools' sizes. */
  readonly nodes: PoolOutlook['size'];
}

/** The drain of one pool. Two updates on one day drain it once. */
interface Drain {
  readonly day: string;
  readonly pool: PoolOutlook;
}

const maxDays = 7;

export const shootNameOf = ({ namespace, shoot }: Pick<PoolOutlook, 'namespace' | 'shoot'>) =>
  namespace === '' ? shoot : `${namespace}/${shoot}`;

export const isDrained = ({ updates }: PoolOutlook): boolean =>
  updates.some(({ drains }) => drains);

function listDrains(pools: readonly PoolOutlook[]): readonly Drain[] {
  const drains = pools.flatMap((pool) => {
    const draining = pool.updates.filter((update) => update.drains);
    const days = new Set(draining.map(({ window }) => window.begin.slice(0, 'YYYY-MM-DD'.length)));
    return [...days].map((day) => ({ day, pool }));
  });
  return drains.sort((a, b) => Date.parse(a.day) - Date.parse(b.day));
}

export const buildCalendar = (pools: readonly PoolOutlook[]): readonly DrainDay[] =>
  grouped(listDrains(pools), ({ day }) => day).map(countDrains);

function countDrains(drains: readonly [Drain, ...Drain[]]): DrainDay {
  const pools = drains.map(({ pool }) => pool);
  const shoots = new Set(pools.map(shootNameOf)).size;
  return { day: drains[0].day, shoots, pools: pools.length, nodes: sumSizes(pools) };
}

const sumSizes = (pools: readonly PoolOutlook[]): PoolOutlook['size'] => ({
  minimum: pools.reduce((sum, { size }) => sum + size.minimum, 0),
  maximum: pools.reduce((sum, { size }) => sum + size.maximum, 0),
});

/** The Shoot does not say how many nodes an autoscaled pool has. */
const formatSize = ({ minimum, maximum }: PoolOutlook['size']): string =>
  minimum === maximum ? String(minimum) : `${minimum} to ${maximum}`;

/** Returns no block if nothing is drained. Wide output adds a row for each project and day. */
export function calendarBlocks(pools: readonly PoolOutlook[], isWide: boolean): readonly Block[] {
  const drains = listDrains(pools);
  const days = grouped(drains, ({ day }) => day);
  if (days.length === 0) return [];

  const cellsOf = (same: readonly [Drain, ...Drain[]]) => {
    const { day, shoots, pools: poolCount, nodes } = countDrains(same);
    return [day, shoots, poolCount, formatSize(nodes)];
  };
  const titles = ['DRAINED ON (UTC)', 'SHOOTS', 'POOLS', 'NODES'];
  const shown = isWide ? days : days.slice(0, maxDays);
  const remarks = [
    ...(shown.length < days.length ? [moreLine(days.length - shown.length)] : []),
    ...describeManualPools(pools),
  ];
  const blocks = [table(titles, shown.map(cellsOf)), ...(remarks.length > 0 ? [remarks] : [])];
  if (!isWide) return blocks;

  const byProject = grouped(drains, ({ day, pool }) => `${pool.namespace} ${day}`)
    .toSorted(([a], [b]) => a.pool.namespace.localeCompare(b.pool.namespace, 'en'))
    .map((same) => [same[0].pool.namespace || noNamespace, ...cellsOf(same)]);
  return [...blocks, table(['PROJECT', ...titles], byProject)];
}

function describeManualPools(pools: readonly PoolOutlook[]): readonly string[] {
  const manual = pools.filter(
    (pool) => pool.updateStrategy === 'ManualInPlaceUpdate' && isDrained(pool),
  );
  if (manual.length === 0) return [];
  const nodes = formatSize(sumSizes(manual));
  return [`Nodes in manual pools wait until their owners select them: ${nodes}.`];
}
