import { invalid, notSupported, type Rule } from '../../rule.js';
import { existingPairs, type ShootState, type ShootUpdate } from '../../shoot/shoot-context.js';

/** Every strategy a pool may name. */
const updateStrategies: readonly string[] = ['AutoRollingUpdate', 'AutoInPlaceUpdate', 'ManualInPlaceUpdate'];

/** An unknown strategy would silently be treated as a rolling one. Letter case matters. */
export const knownUpdateStrategy: Rule<ShootState> = {
  id: 'V-SHOOT-01',
  sentence: 'A pool names one of the three update strategies, or none.',
  condition:
    'NotSupported when the strategy is set and is none of AutoRollingUpdate, AutoInPlaceUpdate, ManualInPlaceUpdate; an empty string counts as set.',
  source: 'ValidateWorker',
  since: '1.113',
  messages: { 'V-SHOOT-01': '"{value}" is not an update strategy: use one of {supported}' },
  check: ({ shoot }) =>
    shoot.pools
      .filter(({ strategy }) => strategy !== undefined && !updateStrategies.includes(strategy))
      .map(({ path, strategy }) => notSupported(path.child('updateStrategy'), strategy, { value: strategy, supported: updateStrategies })),
};

/** The feature is alpha: a landscape that did not switch it on does not get pools it cannot update. */
export const featureGateOnCreation: Rule<ShootState> = {
  id: 'V-SHOOT-02',
  sentence: 'A new Shoot has pools that are updated in place only while the feature gate InPlaceNodeUpdates is on.',
  condition: 'Invalid on creation for every in-place pool while the gate is off.',
  source: 'ValidateInPlaceUpdateStrategyOnCreation',
  since: '1.113',
  messages: {
    'V-SHOOT-02':
      '{strategy} needs the feature gate InPlaceNodeUpdates, which is off; ask an operator to enable it, or use AutoRollingUpdate',
  },
  check: ({ shoot, settings }) =>
    settings.inPlaceNodeUpdates
      ? []
      : shoot.pools
          .filter(({ isInPlace }) => isInPlace)
          .map(({ path, strategy, name }) => invalid(path.child('updateStrategy'), strategy, { pool: name, strategy })),
};

/** Switching the gate off must not break pools that exist: only a pool that is new in this update is refused. */
export const featureGateForNewPools: Rule<ShootUpdate> = {
  id: 'V-SHOOT-03',
  sentence: 'A pool that is new in an update is updated in place only while the feature gate InPlaceNodeUpdates is on.',
  condition: 'Invalid when the gate is off, the pool is in-place and the old Shoot has no pool of that name.',
  exceptions: 'Pools that exist, also when they switch between automatic and manual.',
  source: 'ValidateProviderUpdate',
  since: '1.113 (every in-place pool until 1.118)',
  messages: {
    'V-SHOOT-03':
      '{strategy} needs the feature gate InPlaceNodeUpdates, which is off; ask an operator to enable it, or use AutoRollingUpdate for new pools',
  },
  check: ({ pairs, settings }) =>
    settings.inPlaceNodeUpdates
      ? []
      : pairs
          .filter(({ pool, before }) => pool.isInPlace && !before)
          .map(({ pool }) => invalid(pool.path.child('updateStrategy'), pool.strategy, { pool: pool.name, strategy: pool.strategy })),
};

/** A node that was updated in place no longer matches what its machine was created from, so it cannot be compared with a fresh one. */
export const noSwitchToRolling: Rule<ShootUpdate> = {
  id: 'V-SHOOT-04',
  sentence: 'A pool that is updated in place stays so.',
  condition: 'Invalid when the old strategy is in-place and the new one is not.',
  exceptions: 'A pool of another name: delete and create instead.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-04':
      'cannot change from {from} to {to}: nodes that were updated in place cannot be rolled; create another pool and delete this one',
  },
  check: (update) =>
    existingPairs(update)
      .filter(({ pool, before }) => before.isInPlace && !pool.isInPlace)
      .map(({ pool, before }) =>
        invalid(pool.path.child('updateStrategy'), pool.strategy ?? '', {
          pool: pool.name,
          from: before.strategy,
          to: pool.strategy ?? 'none',
        }),
      ),
};

/** Nodes of a rolled pool were never prepared to be updated in place: their secret, their machine class and their agent differ. */
export const noSwitchToInPlace: Rule<ShootUpdate> = {
  id: 'V-SHOOT-05',
  sentence: 'A pool that is rolled is not switched to in-place updates.',
  condition: 'Invalid when the old strategy is not in-place (absent and unknown ones are not) and the new one is.',
  exceptions: 'A pool of another name: delete and create instead.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-05':
      'cannot change from {from} to {to}: nodes of a rolled pool cannot be updated in place; create another pool and delete this one',
  },
  check: (update) =>
    existingPairs(update)
      .filter(({ pool, before }) => !before.isInPlace && pool.isInPlace)
      .map(({ pool, before }) =>
        invalid(pool.path.child('updateStrategy'), pool.strategy, { pool: pool.name, from: before.strategy ?? 'none', to: pool.strategy }),
      ),
};
