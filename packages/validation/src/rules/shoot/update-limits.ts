// Rules for the settings that limit an update of a pool: its bounds, which are `maxSurge` and
// `maxUnavailable`, and the timeouts of machine-controller-manager.

import { parseDuration } from '@gardener-inplace/api';
import { isIntOrPercent } from '@gardener-inplace/api/internal';
import { memberAt } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import type { Pool } from '../../model/shoot.js';
import { forbidden, invalid, type FieldPath, type Rule } from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';

type BoundName = 'maxSurge' | 'maxUnavailable';

/** A pool cannot lose more nodes than it has, but it may gain any number. */
export const boundsFormat: Rule<ShootState> = {
  id: 'V-SHOOT-23',
  sentence: 'Bounds are non-negative integers or percentages, and maxUnavailable is at most 100%.',
  condition:
    'Invalid for a string other than digits and %, for a negative integer, and for maxUnavailable above 100%.',
  source: 'ValidateWorker, ValidatePositiveIntOrPercent, IsNotMoreThan100Percent',
  messages: {
    'V-SHOOT-23/form': 'must be an integer or a percentage such as 25%',
    'V-SHOOT-23/negative': 'must not be negative',
    'V-SHOOT-23/percent': 'must not be more than 100%',
  },
  check: ({ shoot }) =>
    collect(shoot.pools, (pool) => [
      ...checkBoundFormat(pool, 'maxSurge'),
      ...checkBoundFormat(pool, 'maxUnavailable'),
    ]),
};

function checkBoundFormat(pool: Pool, bound: BoundName): Findings {
  const value = pool[bound];
  if (value === undefined) return [];

  if (!isIntOrPercent(value)) return [invalid(pool.path.child(bound), value, { problem: 'form' })];
  if (typeof value === 'number') {
    return value < 0 ? [invalid(pool.path.child(bound), value, { problem: 'negative' })] : [];
  }
  if (bound === 'maxUnavailable' && parsePercent(value) > 100) {
    return [invalid(pool.path.child(bound), value, { problem: 'percent' })];
  }
  return [];
}

const parsePercent = (percentage: string): number => Number(percentage.slice(0, -1));

/** Bounds have no effect when users select the nodes. */
export const manualBounds: Rule<ShootState> = {
  id: 'V-SHOOT-21',
  sentence: 'A pool that is updated in place by hand sets no bounds.',
  condition: 'Invalid for each of maxSurge and maxUnavailable that is set, 0 included.',
  exceptions: 'None: Shoots stored by 1.115 to 1.124 carry bounds that must be removed.',
  source: 'ValidateWorker',
  since: '1.125',
  messages: { 'V-SHOOT-21': 'must not be set: nodes of this pool are selected by hand' },
  check: ({ shoot }) =>
    collect(shoot.pools, (pool) => {
      if (!pool.isManual) return [];
      return [...checkBoundUnset(pool, 'maxSurge'), ...checkBoundUnset(pool, 'maxUnavailable')];
    }),
};

function checkBoundUnset(pool: Pool, bound: BoundName): Findings {
  const value = pool[bound];
  if (value === undefined) return [];
  return [invalid(pool.path.child(bound), value, { pool: pool.name, bound })];
}

/** If no node may be added and none may be unavailable, no node can be updated. */
export const boundsAllowProgress: Rule<ShootState> = {
  id: 'V-SHOOT-22',
  sentence: 'At least one of maxSurge and maxUnavailable is above zero.',
  condition:
    'Invalid at maxUnavailable when the pool is not updated by hand and both bounds are absent or zero (0, 0%).',
  exceptions: 'Pools of strategy ManualInPlaceUpdate.',
  source: 'ValidateWorker',
  messages: {
    'V-SHOOT-22':
      'must not be 0 while maxSurge is 0: no node could ever be updated; raise one of them',
  },
  check: ({ shoot }) =>
    shoot.pools
      .filter(
        ({ isManual, maxSurge, maxUnavailable }) =>
          !isManual && countsAsZero(maxSurge) && countsAsZero(maxUnavailable),
      )
      .map(({ path, name, maxUnavailable }) =>
        invalid(path.child('maxUnavailable'), maxUnavailable ?? 0, { pool: name }),
      ),
};

/**
 * Whether Gardener reads a bound as 0. It does so for an absent bound, and for a string that is
 * neither a number nor a percentage. Such a string can therefore be reported twice: by
 * `boundsFormat` for its form, and by `boundsAllowProgress` as a zero.
 */
function countsAsZero(bound: unknown): boolean {
  if (isIntOrPercent(bound)) {
    return typeof bound === 'number' ? bound === 0 : parsePercent(bound) === 0;
  }
  const isIntegerString = typeof bound === 'string' && /^[+-]?\d{1,15}$/.test(bound);
  return !isIntegerString || Number(bound) === 0;
}

/**
 * Returns the path of a setting in errors. The section is `machineControllerManager` in a manifest,
 * but Gardener's errors call it `machineControllerManagerSettings`.
 */
const settingPath = ({ path }: Pool, setting: string): FieldPath =>
  path.child('machineControllerManagerSettings', setting);

const settingOf = ({ machineControllerManager }: Pool, setting: string): unknown =>
  memberAt(machineControllerManager, setting);

/** The timeout has no effect on a rolled pool. */
export const inPlaceTimeoutOnlyInPlace: Rule<ShootState> = {
  id: 'V-SHOOT-24',
  sentence: 'Only a pool that is updated in place limits how long an in-place update may take.',
  condition:
    'Forbidden when the pool is not in-place and inPlaceUpdateTimeout is set, whatever its value.',
  source: 'ValidateMachineControllerManagerSettingsOptions',
  since: '1.126',
  messages: { 'V-SHOOT-24': 'must not be set: this pool is not updated in place' },
  check: ({ shoot }) =>
    shoot.pools
      .filter((pool) => !pool.isInPlace && settingOf(pool, 'inPlaceUpdateTimeout') !== undefined)
      .map((pool) =>
        forbidden(
          settingPath(pool, 'inPlaceUpdateTimeout'),
          settingOf(pool, 'inPlaceUpdateTimeout'),
          { pool: pool.name },
        ),
      ),
};

/** A negative timeout would expire before the update starts. Zero is allowed. */
export const inPlaceTimeoutNotNegative: Rule<ShootState> = {
  id: 'V-SHOOT-25',
  sentence: 'The time limit of an in-place update is not negative.',
  condition:
    'Invalid when the pool is in-place and inPlaceUpdateTimeout is negative, or not a duration.',
  source: 'ValidateMachineControllerManagerSettingsOptions',
  since: '1.126',
  messages: {
    'V-SHOOT-25/negative': 'must not be negative',
    'V-SHOOT-25/unparsable': 'must be a duration such as 20m',
  },
  check: ({ shoot }) => collect(shoot.pools, checkInPlaceTimeout),
};

function checkInPlaceTimeout(pool: Pool): Findings {
  const timeout = settingOf(pool, 'inPlaceUpdateTimeout');
  if (timeout === undefined || !pool.isInPlace) return [];

  // The cast is safe: the parser reports a value of another type as a failure.
  const duration = parseDuration(timeout as string);
  if (duration.ok && duration.value >= 0n) return [];
  const problem = duration.ok ? 'negative' : 'unparsable';
  return [
    invalid(settingPath(pool, 'inPlaceUpdateTimeout'), timeout, { pool: pool.name, problem }),
  ];
}

/**
 * A rolling pool relies on replacing unhealthy machines. During an in-place update, a machine is
 * expected to be unhealthy.
 */
export const healthTimeoutOnlyInPlace: Rule<ShootState> = {
  id: 'V-SHOOT-26',
  sentence: 'Only a pool that is updated in place switches the health timeout off.',
  condition: 'Forbidden when the pool is not in-place and disableHealthTimeout is true.',
  source: 'ValidateMachineControllerManagerSettingsOptions',
  since: '1.115',
  messages: {
    'V-SHOOT-26':
      'must not be true: this pool is rolled, and relies on unhealthy machines being replaced',
  },
  check: ({ shoot }) =>
    shoot.pools
      .filter((pool) => !pool.isInPlace && settingOf(pool, 'disableHealthTimeout') === true)
      .map((pool) =>
        forbidden(settingPath(pool, 'disableHealthTimeout'), true, { pool: pool.name }),
      ),
};
