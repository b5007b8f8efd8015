// Rules for the name and size of a pool, and for the settings of the two controllers that manage
// its machines: machine-controller-manager and the cluster autoscaler.

import { entriesOf, memberAt } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import { allowsSystemComponents, poolsPath, zonesOf, type Pool } from '../../model/shoot.js';
import { duplicate, forbidden, invalid, type Rule } from '../../rule.js';
import { checkPoolField, collect, numberAt, type Findings } from '../field-checks.js';
import { isShortName } from '../string-formats.js';
import { checkRanges, type Ranges } from './value-ranges.js';

/** Pools are matched by name everywhere: in updates, in status, in operations. */
export const uniquePoolNames: Rule<ShootState> = {
  id: 'V-SHOOT-36',
  sentence: 'Pool names are unique.',
  condition: 'Duplicate for every pool whose name was used before.',
  source: 'ValidateWorkers',
  messages: { 'V-SHOOT-36': 'another pool is already named "{pool}": rename one' },
  check: ({ shoot }) =>
    shoot.pools
      .filter((pool) => shoot.poolsByName.get(pool.name) !== pool)
      .map(({ path, name }) => duplicate(path.child('name'), name, { pool: name })),
};

/** The name becomes part of the names of machines and nodes. */
export const poolName: Rule<ShootState> = {
  id: 'V-SHOOT-40',
  sentence: 'A pool name is a DNS label of at most 15 characters.',
  condition: 'Invalid for other characters and for a longer name.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-40':
      'must be 1 to 15 lowercase letters, digits or hyphens, and start and end with a letter or digit',
  },
  check: ({ shoot }) =>
    collect(shoot.pools, ({ name, worker, path }) => {
      if (isShortName(name)) return [];
      // A name that is missing or not a string reads as an empty `name`. This rule skips it.
      if (memberAt(worker, 'name') !== name) return [];
      return [invalid(path.child('name'), name, { pool: name })];
    }),
};

/** The cluster autoscaler needs a valid range in which to size the pool. */
export const poolSize: Rule<ShootState> = {
  id: 'V-SHOOT-41',
  sentence: 'A pool has 0 <= minimum <= maximum, and a priority of at least -1.',
  condition: 'Invalid for a number that is too low; Forbidden for a maximum below the minimum.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-41/low': 'must be at least {min}',
    'V-SHOOT-41/reversed': 'is below the minimum of {minimum}: raise maximum or lower minimum',
  },
  check: ({ shoot }) => collect(shoot.pools, checkPoolSize),
};

function checkPoolSize({ worker, path }: Pool): Findings {
  // Nearly every pool is valid, and these plain comparisons are faster than `checkRanges`.
  const { minimum, maximum, priority } = worker;
  const isOutOfRange = isBelow(minimum, 0) || isBelow(maximum, 0) || isBelow(priority, -1);
  if (!isOutOfRange && !isBelow(maximum, minimum)) return [];

  const ranges = { minimum: { min: 0 }, maximum: { min: 0 }, priority: { min: -1 } };
  const findings = checkRanges(worker, path, ranges);
  const isReversed = numberAt(worker, 'maximum') < numberAt(worker, 'minimum');
  if (!isReversed) return findings;
  return [...findings, forbidden(path.child('maximum'), maximum, { problem: 'reversed', minimum })];
}

const isBelow = (value: unknown, limit: unknown): boolean =>
  typeof value === 'number' && typeof limit === 'number' && value < limit;

/**
 * System components are spread over zones, so each set of zones needs one pool that can have a node
 * in all of them.
 */
export const roomForSystemComponents: Rule<ShootState> = {
  id: 'V-SHOOT-42',
  sentence: 'System components have a pool to run on, with a node for each of its zones.',
  condition:
    'Forbidden when no pool with a maximum other than 0 allows them, and for such a pool with more zones than its maximum.',
  exceptions: 'A small pool beside one that has the same zones and is large enough.',
  source: 'ValidateSystemComponentWorkers',
  messages: {
    'V-SHOOT-42/none':
      'system components have nowhere to run: give a pool systemComponents.allow: true and a maximum above 0',
    'V-SHOOT-42/zones':
      'system components need a node in each zone: raise maximum to {zones}, or set systemComponents.allow: false',
  },
  check: ({ shoot }) => {
    const systemPools = shoot.pools.filter(
      (pool) => pool.worker['maximum'] !== 0 && allowsSystemComponents(pool),
    );
    if (systemPools.length === 0 && shoot.pools.length > 0) {
      return [forbidden(poolsPath, undefined, { problem: 'none' })];
    }
    return findUndersizedPools(systemPools).map((pool) =>
      forbidden(pool.path.child('maximum'), pool.worker['maximum'], {
        problem: 'zones',
        zones: zonesOf(pool).length,
      }),
    );
  },
};

/**
 * Finds the sets of zones in which no pool can have a node in every zone. As Gardener does, it
 * returns the last pool of each such set.
 */
function findUndersizedPools(pools: readonly Pool[]): readonly Pool[] {
  if (!pools.some(hasMoreZonesThanNodes)) return [];

  const undersizedByZones = new Map(
    pools.filter(hasMoreZonesThanNodes).map((pool) => [zoneSetKey(pool), pool]),
  );
  for (const pool of pools) {
    if (!hasMoreZonesThanNodes(pool)) undersizedByZones.delete(zoneSetKey(pool));
  }
  return [...undersizedByZones.values()];
}

const hasMoreZonesThanNodes = ({ worker }: Pool): boolean =>
  isBelow(worker['maximum'], entriesOf(worker['zones']).length);

const zoneSetKey = (pool: Pool): string => [...new Set(zonesOf(pool))].sort().join();

const machineControllerRanges: Ranges = {
  machineDrainTimeout: { min: '0s' },
  machineHealthTimeout: { min: '0s' },
  machineCreationTimeout: { min: '0s' },
  machinePreserveTimeout: { min: '0s' },
  maxEvictRetries: { min: 0 },
};

const autoscalerRanges: Ranges = {
  scaleDownUtilizationThreshold: { min: 0, max: 1 },
  scaleDownGpuUtilizationThreshold: { min: 0, max: 1 },
  scaleDownUnneededTime: { min: '0s' },
  scaleDownUnreadyTime: { min: '0s' },
  maxNodeProvisionTime: { min: '0s' },
};

/**
 * Returns how many failed machines a pool may preserve. They count towards its maximum, and a pool
 * for system components needs room for one machine that works.
 */
const maxPreservedMachines = (pool: Pool): number => {
  const maximum = numberAt(pool.worker, 'maximum');
  return maximum > 0 && allowsSystemComponents(pool) ? maximum - 1 : maximum;
};

/**
 * The two controllers get these settings as is. Error paths name the sections as Gardener's errors
 * do.
 */
export const controllerSettings: Rule<ShootState> = {
  id: 'V-SHOOT-43',
  sentence: 'The machineControllerManager and clusterAutoscaler settings of a pool are in range.',
  condition:
    'Invalid for a negative duration or count, a threshold outside 0 to 1, and more preserved machines than the pool can spare.',
  source: 'ValidateMachineControllerManagerSettingsOptions, ValidateClusterAutoscalerOptions',
  messages: {
    'V-SHOOT-43/low': 'must be at least {min}',
    'V-SHOOT-43/high': 'must be at most {max}',
    'V-SHOOT-43/duration': 'must be a duration such as 20m',
  },
  check: ({ shoot }) => [
    ...checkPoolField(shoot, 'machineControllerManager', (settings, _, pool) =>
      checkRanges(settings, pool.path.child('machineControllerManagerSettings'), {
        ...machineControllerRanges,
        autoPreserveFailedMachineMax: { min: 0, max: maxPreservedMachines(pool) },
      }),
    ),
    ...checkPoolField(shoot, 'clusterAutoscaler', (settings, _, pool) =>
      checkRanges(settings, pool.path.child('autoscaler'), autoscalerRanges),
    ),
  ],
};
