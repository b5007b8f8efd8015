import { entriesOf, memberAt } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import { allowsSystemComponents, poolsPath, zonesOf, type Pool } from '../../model/shoot.js';
import { duplicate, forbidden, invalid, type Rule } from '../../rule.js';
import {
  collect,
  inPools,
  isDnsLabel,
  numberAt,
  withinLimits,
  type Findings,
  type Limits,
} from '../field-checks.js';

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
    shoot.pools
      .filter(
        ({ name, worker }) =>
          (name.length > 15 || !isDnsLabel(name)) && memberAt(worker, 'name') === name,
      )
      .map(({ name, path }) => invalid(path.child('name'), name, { pool: name })),
};

const isBelow = (value: unknown, limit: unknown): boolean =>
  typeof value === 'number' && typeof limit === 'number' && value < limit;

const poolSizeFindings = ({ worker, path }: Pool): Findings => {
  const { minimum, maximum, priority } = worker;
  if (
    !(
      isBelow(minimum, 0) ||
      isBelow(maximum, 0) ||
      isBelow(maximum, minimum) ||
      isBelow(priority, -1)
    )
  ) {
    return [];
  }
  const isReversed = numberAt(worker, 'maximum') < numberAt(worker, 'minimum');
  return [
    ...withinLimits(worker, path, { minimum: [0], maximum: [0], priority: [-1] }),
    ...(isReversed
      ? [forbidden(path.child('maximum'), maximum, { problem: 'reversed', minimum })]
      : []),
  ];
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
  check: ({ shoot }) => collect(shoot.pools, poolSizeFindings),
};

const isTooSmall = ({ worker }: Pool): boolean =>
  isBelow(worker['maximum'], entriesOf(worker['zones']).length);
const zoneSet = (pool: Pool): string => [...new Set(zonesOf(pool))].sort().join();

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
    const hosts = shoot.pools.filter(
      (pool) => pool.worker['maximum'] !== 0 && allowsSystemComponents(pool),
    );
    if (hosts.length === 0 && shoot.pools.length > 0) {
      return [forbidden(poolsPath, undefined, { problem: 'none' })];
    }
    if (!hosts.some(isTooSmall)) return [];
    const small = new Map(hosts.filter(isTooSmall).map((pool) => [zoneSet(pool), pool]));
    for (const pool of hosts) if (!isTooSmall(pool)) small.delete(zoneSet(pool));
    return [...small.values()].map((pool) =>
      forbidden(pool.path.child('maximum'), pool.worker['maximum'], {
        problem: 'zones',
        zones: zonesOf(pool).length,
      }),
    );
  },
};

const machineLimits: Limits = {
  machineDrainTimeout: ['0s'],
  machineHealthTimeout: ['0s'],
  machineCreationTimeout: ['0s'],
  machinePreserveTimeout: ['0s'],
  maxEvictRetries: [0],
};

const autoscalerLimits: Limits = {
  scaleDownUtilizationThreshold: [0, 1],
  scaleDownGpuUtilizationThreshold: [0, 1],
  scaleDownUnneededTime: ['0s'],
  scaleDownUnreadyTime: ['0s'],
  maxNodeProvisionTime: ['0s'],
};

/**
 * Failed machines that are preserved count towards the maximum, and system components need one that
 * works.
 */
const preservable = (pool: Pool): number => {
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
    ...inPools(shoot, 'machineControllerManager', (settings, _, pool) =>
      withinLimits(settings, pool.path.child('machineControllerManagerSettings'), {
        ...machineLimits,
        autoPreserveFailedMachineMax: [0, preservable(pool)],
      }),
    ),
    ...inPools(shoot, 'clusterAutoscaler', (settings, _, pool) =>
      withinLimits(settings, pool.path.child('autoscaler'), autoscalerLimits),
    ),
  ],
};
