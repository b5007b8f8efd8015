// Rules for the update strategy of a pool: which strategies it may have and switch between, and
// that it stays unchanged while its in-place update is pending.

import { parseVersion } from '@gardener-inplace/api';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import {
  existingPairs,
  type ExistingPair,
  type ShootState,
  type ShootUpdate,
} from '../../model/shoot-update.js';
import { isForced } from '../../model/shoot.js';
import { fieldPath, forbidden, invalid, notSupported, type Rule } from '../../rule.js';
import { collect } from '../field-checks.js';

/** Every strategy a pool may name. */
const updateStrategies: readonly string[] = [
  'AutoRollingUpdate',
  'AutoInPlaceUpdate',
  'ManualInPlaceUpdate',
];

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
      .map(({ path, strategy }) =>
        notSupported(path.child('updateStrategy'), strategy, {
          value: strategy,
          supported: updateStrategies,
        }),
      ),
};

/** The feature is alpha. A landscape that has not enabled it could not update such pools. */
export const featureGateOnCreation: Rule<ShootState> = {
  id: 'V-SHOOT-02',
  sentence:
    'A new Shoot has pools that are updated in place only while the feature gate InPlaceNodeUpdates is on.',
  condition: 'Invalid on creation for every in-place pool while the gate is off.',
  source: 'ValidateInPlaceUpdateStrategyOnCreation',
  since: '1.113',
  messages: {
    'V-SHOOT-02':
      '{strategy} needs the feature gate InPlaceNodeUpdates, which is off; ask an operator to enable it, or use AutoRollingUpdate',
  },
  check: ({ shoot, settings }) => {
    if (settings.inPlaceNodeUpdates) return [];
    return shoot.pools
      .filter(({ isInPlace }) => isInPlace)
      .map(({ path, strategy, name }) =>
        invalid(path.child('updateStrategy'), strategy, { pool: name, strategy }),
      );
  },
};

/**
 * Switching the gate off must not break pools that exist: only a pool that is new in this update is
 * refused.
 */
export const featureGateForNewPools: Rule<ShootUpdate> = {
  id: 'V-SHOOT-03',
  sentence:
    'A pool that is new in an update is updated in place only while the feature gate InPlaceNodeUpdates is on.',
  condition:
    'Invalid when the gate is off, the pool is in-place and the old Shoot has no pool of that name.',
  exceptions: 'Pools that exist, also when they switch between automatic and manual.',
  source: 'ValidateProviderUpdate',
  since: '1.113 (every in-place pool until 1.118)',
  messages: {
    'V-SHOOT-03':
      '{strategy} needs the feature gate InPlaceNodeUpdates, which is off; ask an operator to enable it, or use AutoRollingUpdate for new pools',
  },
  check: ({ pairs, settings }) => {
    if (settings.inPlaceNodeUpdates) return [];
    return pairs
      .filter(({ pool, before }) => pool.isInPlace && !before)
      .map(({ pool: { path, strategy, name } }) =>
        invalid(path.child('updateStrategy'), strategy, { pool: name, strategy }),
      );
  },
};

/**
 * A node that was updated in place no longer matches what its machine was created from, so it
 * cannot be compared with a fresh one.
 */
export const noSwitchToRolling: Rule<ShootUpdate> = {
  id: 'V-SHOOT-04',
  sentence: 'A pool that is updated in place cannot switch to rolling updates.',
  condition: 'Invalid when the old strategy is in-place and the new one is not.',
  exceptions: 'A pool of another name: delete and create instead.',
  source: 'ValidateProviderUpdate',
  since: '1.113',
  messages: {
    'V-SHOOT-04':
      'cannot change from {from} to {to}: an in-place pool cannot switch to rolling updates; create another pool and delete this one',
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

/**
 * Nodes of a rolled pool were never prepared to be updated in place: their secret, their machine
 * class and their agent differ.
 */
export const noSwitchToInPlace: Rule<ShootUpdate> = {
  id: 'V-SHOOT-05',
  sentence: 'A pool that is rolled is not switched to in-place updates.',
  condition:
    'Invalid when the old strategy is not in-place (absent and unknown ones are not) and the new one is.',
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
        invalid(pool.path.child('updateStrategy'), pool.strategy, {
          pool: pool.name,
          from: before.strategy ?? 'none',
          to: pool.strategy,
        }),
      ),
};

/**
 * Whether the pending lock applies. Gardener lists the pools whose in-place update is pending in
 * the Shoot's status, and refuses changes to them unless the update is forced.
 */
const isLockActive = ({ shoot }: ShootUpdate): boolean =>
  !shoot.isForced && shoot.pending !== undefined;

/** Lists the pools that the pending lock applies to, each with its old state. */
function lockedPairs(update: ShootUpdate): readonly ExistingPair[] {
  const { pending } = update.shoot;
  if (!isLockActive(update) || !pending) return [];
  const pendingNames = new Set([...pending.auto, ...pending.manual]);
  return existingPairs(update).filter(({ pool }) => pool.isInPlace && pendingNames.has(pool.name));
}

const isVersion = (text: string): boolean => parseVersion(text).ok;

/** Pools that inherit an unreadable control plane version cannot be compared. */
export const pendingLockControlPlaneVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-19',
  sentence: 'While pools are being updated in place, the control plane versions are readable.',
  condition:
    'Forbidden for each of the old and the new spec.kubernetes.version that cannot be parsed; pools are not examined then.',
  exceptions: 'The operation exactly force-in-place-update.',
  source: 'ValidateInPlaceUpdates',
  since: '1.118',
  decisive: true,
  messages: {
    'V-SHOOT-19':
      '"{version}" is not a version, so pools that are being updated in place cannot be compared: use a version such as 1.34.2',
  },
  check: (update) => {
    if (!isLockActive(update)) return [];
    return [update.old.version, update.shoot.version]
      .filter((version) => !isVersion(version))
      .map((version) =>
        forbidden(fieldPath('spec', 'kubernetes', 'version'), version, { version }),
      );
  },
};

/** The lock compares versions; a pool whose version is unreadable stays locked. */
export const pendingLockPoolVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-20',
  sentence: 'While a pool is being updated in place, its Kubernetes version is readable.',
  condition:
    "Forbidden at the pool's place in the old list when its old version cannot be parsed, otherwise at its place in the new list when the new one cannot; the pool is not compared then.",
  exceptions: 'The operation exactly force-in-place-update.',
  source: 'ValidateInPlaceUpdates',
  since: '1.118',
  messages: {
    'V-SHOOT-20':
      '"{version}" is not a version, so pool {pool}, which is being updated in place, cannot be compared: use a version such as 1.34.2',
  },
  check: (update) =>
    collect(lockedPairs(update), ({ pool, before }) => {
      const unreadablePool = [before, pool].find(({ version }) => !isVersion(version));
      if (!unreadablePool) return [];
      const { path, version } = unreadablePool;
      return [forbidden(path, undefined, { pool: pool.name, version })];
    }),
};

/**
 * A second change during an update would leave nodes in three different states. The whole pool is
 * locked, including its size.
 */
export const pendingLock: Rule<ShootUpdate> = {
  id: 'V-SHOOT-18',
  sentence: 'A pool that is being updated in place stays as it is until the update is done.',
  condition:
    'Forbidden when an in-place pool is listed as pending and the pool, its effective Kubernetes version or its effective kubelet settings differ semantically from before.',
  exceptions:
    'The operation exactly force-in-place-update; other pools, new pools, removing or renaming the pool, rolled pools even if listed.',
  source: 'ValidateInPlaceUpdates',
  since: '1.118',
  messages: {
    'V-SHOOT-18':
      'pool {pool} is being updated in place, so neither the pool nor the Kubernetes version and kubelet settings it inherits can change: wait until it is done, or annotate the Shoot with gardener.cloud/operation=force-in-place-update',
    'V-SHOOT-18/vocabulary':
      'pool {pool} is being updated in place, and Gardener ignores the annotation shoot.gardener.cloud/force-in-place-update of GEP-0031: annotate the Shoot with gardener.cloud/operation=force-in-place-update, or set the option vocabulary to gep',
  },
  check: (update) =>
    collect(lockedPairs(update), (pair) => {
      const { pool, before } = pair;
      // `pendingLockPoolVersion` reports a version that cannot be read.
      if (!isVersion(before.version) || !isVersion(pool.version)) return [];
      if (isPoolUnchanged(pair)) return [];

      // A user who set the force annotation of GEP-0031 needs to learn that Gardener ignores it.
      if (isForced(update.shoot.object, 'gep')) {
        return [forbidden(pool.path, undefined, { pool: pool.name, problem: 'vocabulary' })];
      }
      return [forbidden(pool.path, undefined, { pool: pool.name })];
    }),
};

/** Whether neither the pool nor what it inherits from the Shoot has changed. */
const isPoolUnchanged = ({ pool, before }: ExistingPair): boolean =>
  semanticallyEqual(before.worker, pool.worker) &&
  isSameVersion(before.version, pool.version) &&
  semanticallyEqual(before.kubelet, pool.kubelet);

/**
 * Whether two versions are the same release. Spelling (`v1.31` and `1.31.0`) and build metadata are
 * ignored.
 */
function isSameVersion(oldVersion: string, newVersion: string): boolean {
  const parsedOld = parseVersion(oldVersion);
  const parsedNew = parseVersion(newVersion);
  if (!parsedOld.ok || !parsedNew.ok) return false;
  const parts = ['major', 'minor', 'patch', 'prerelease'] as const;
  return parts.every((part) => parsedOld.value[part] === parsedNew.value[part]);
}
