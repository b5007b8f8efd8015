import { fieldPath } from '../../field-path.js';
import { forbidden, type Rule } from '../../rule.js';
import { semanticallyEqual } from '../../semantic-equality.js';
import { isLockActive, isSameVersion, isVersion, lockedPairs } from '../../shoot/pending-lock.js';
import type { ShootUpdate } from '../../shoot/shoot-context.js';

/** With an unreadable control plane version no pool that follows it can be compared. */
export const pendingLockControlPlaneVersion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-19',
  sentence: 'While pools are being updated in place, the control plane versions are readable.',
  condition: 'Forbidden for each of the old and the new spec.kubernetes.version that cannot be parsed; pools are not examined then.',
  exceptions: 'The operation exactly force-in-place-update.',
  source: 'ValidateInPlaceUpdates',
  since: '1.118',
  decisive: true,
  messages: {
    'V-SHOOT-19': '"{version}" is not a version, so pools that are being updated in place cannot be compared: use a version such as 1.34.2',
  },
  check: (update) =>
    isLockActive(update)
      ? [update.old.version, update.shoot.version]
          .filter((version) => !isVersion(version))
          .map((version) => forbidden(fieldPath('spec', 'kubernetes', 'version'), version, { version }))
      : [],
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
    lockedPairs(update).flatMap(({ pool, before }) => {
      const unreadable = [before, pool].find(({ version }) => !isVersion(version));
      return unreadable ? [forbidden(unreadable.path, undefined, { pool: pool.name, version: unreadable.version })] : [];
    }),
};

/**
 * While nodes are between two states, a second change would leave some of them on a third. The whole pool is compared:
 * also scaling it, or slowing it down, waits.
 */
export const pendingLock: Rule<ShootUpdate> = {
  id: 'V-SHOOT-18',
  sentence: 'A pool that is being updated in place stays as it is until the update is done.',
  condition:
    'Forbidden when an in-place pool is listed as pending and the pool, its effective Kubernetes version or its effective kubelet settings differ in meaning from before.',
  exceptions:
    'The operation exactly force-in-place-update; other pools, new pools, removing or renaming the pool, rolled pools even if listed.',
  source: 'ValidateInPlaceUpdates',
  since: '1.118',
  messages: {
    'V-SHOOT-18':
      'pool {pool} is being updated in place, so neither the pool nor the Kubernetes version and kubelet settings it inherits can change: wait until it is done, or annotate the Shoot with gardener.cloud/operation=force-in-place-update',
  },
  check: (update) =>
    lockedPairs(update)
      .filter(({ pool, before }) => isVersion(before.version) && isVersion(pool.version))
      .filter(
        ({ pool, before }) =>
          !semanticallyEqual(before.worker, pool.worker) ||
          !isSameVersion(before.version, pool.version) ||
          !semanticallyEqual(before.kubelet, pool.kubelet),
      )
      .map(({ pool }) => forbidden(pool.path, undefined, { pool: pool.name })),
};
