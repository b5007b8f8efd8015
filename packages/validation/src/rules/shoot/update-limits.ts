import { parseDuration } from '@gardener-inplace/api';
import { memberAt } from '../../model/input.js';
import type { ShootState } from '../../model/shoot-update.js';
import type { Pool } from '../../model/shoot.js';
import { forbidden, invalid, type FieldPath, type Finding, type Rule } from '../../rule.js';
import { parseBound, collect, isZero } from '../field-checks.js';

const poolBoundFindings = (
  pool: FieldPath,
  name: string,
  given: unknown,
  most: number,
): readonly Finding[] => {
  const bound = parseBound(given);
  if (bound.kind === 'unreadable') return [invalid(pool.child(name), given, { problem: 'form' })];
  if (bound.kind === 'number' && bound.value < 0) {
    return [invalid(pool.child(name), given, { problem: 'negative' })];
  }
  return bound.kind === 'percent' && bound.value > most
    ? [invalid(pool.child(name), given, { problem: 'percent' })]
    : [];
};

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
    collect(shoot.pools, ({ path, maxSurge, maxUnavailable }) => [
      ...poolBoundFindings(path, 'maxSurge', maxSurge, Number.POSITIVE_INFINITY),
      ...poolBoundFindings(path, 'maxUnavailable', maxUnavailable, 100),
    ]),
};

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
    shoot.pools
      .filter(
        ({ isManual, maxSurge, maxUnavailable }) =>
          isManual && (maxSurge ?? maxUnavailable) !== undefined,
      )
      .flatMap(({ path, name, maxSurge, maxUnavailable }) =>
        Object.entries({ maxSurge, maxUnavailable })
          .filter(([, value]) => value !== undefined)
          .map(([bound, value]) => invalid(path.child(bound), value, { pool: name, bound })),
      ),
};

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
          !isManual && isZero(maxSurge) && isZero(maxUnavailable),
      )
      .map(({ path, name, maxUnavailable }) =>
        invalid(path.child('maxUnavailable'), maxUnavailable ?? 0, { pool: name }),
      ),
};

/** Path of a setting. Upstream's errors name the section otherwise than its JSON does. */
const settingPath = ({ path }: Pool, setting: string) =>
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

const timeoutFindings = (pool: Pool): readonly Finding[] => {
  const given = settingOf(pool, 'inPlaceUpdateTimeout');
  if (given === undefined || !pool.isInPlace) return [];
  const duration = parseDuration(given as string);
  if (duration.ok && duration.value >= 0n) return [];
  return [
    invalid(settingPath(pool, 'inPlaceUpdateTimeout'), given, {
      pool: pool.name,
      problem: duration.ok ? 'negative' : 'unparsable',
    }),
  ];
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
  check: ({ shoot }) => collect(shoot.pools, timeoutFindings),
};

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
