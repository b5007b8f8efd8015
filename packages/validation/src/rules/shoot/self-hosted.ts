// Rules for self-hosted Shoots. Such a Shoot runs its control plane on its own nodes, in the pool
// that has a `controlPlane` section, and not in a seed.

import { memberAt } from '../../model/input.js';
import {
  existingPairs,
  type ExistingPair,
  type ShootState,
  type ShootUpdate,
} from '../../model/shoot-update.js';
import {
  allowsSystemComponents,
  isUnmanaged,
  poolsPath,
  runsControlPlane,
  zonesOf,
  type Pool,
  type ShootView,
} from '../../model/shoot.js';
import { fieldPath, forbidden, invalid, type Finding, type Rule } from '../../rule.js';
import { collect, numberAt, type Findings } from '../field-checks.js';

const gardenNamespace = 'garden';
const minimumTotalNodes = 2;
/** A highly available control plane has this many nodes, and as many zones if it spans zones. */
const highAvailabilityNodes = 3;

/**
 * Gardener supports only this layout for a Shoot that runs its own control plane, in a pool with a
 * `controlPlane` section.
 */
export const selfHostedLayout: Rule<ShootState> = {
  id: 'V-SHOOT-55',
  sentence:
    'A self-hosted Shoot lives in the namespace garden and has one control plane node and at least one more node.',
  condition:
    'Invalid for another namespace, a seed, a second control plane pool, other sizes, and system components outside the zones of the control plane; Forbidden for hibernation and for a control plane pool without system components.',
  source: 'ValidateWorkers, validateSelfHostedShootControlPlane',
  messages: {
    'V-SHOOT-55/value': 'must be {expected} in this self-hosted Shoot',
    'V-SHOOT-55/unsupported': 'is not supported in a self-hosted Shoot: remove it',
    'V-SHOOT-55/nodes':
      'the minimums add up to {nodes}, but a self-hosted Shoot needs 2 nodes: add a pool with minimum: 1',
    'V-SHOOT-55/single': 'the control plane runs on one node: set minimum and maximum to 1',
    'V-SHOOT-55/three-zones': 'must list three zones to tolerate the failure of one',
    'V-SHOOT-55/zone':
      'the control plane is not in zone {zone}: remove that zone, or set systemComponents.allow: false',
    'V-SHOOT-55/second':
      'pool {pool} already runs the control plane: remove one controlPlane section',
  },
  check: ({ shoot }) => {
    const controlPlanePool = shoot.pools.find(runsControlPlane);
    if (!controlPlanePool) return [];

    const controlPlaneZones = new Set(shoot.pools.filter(runsControlPlane).flatMap(zonesOf));
    return [
      ...checkShootFields(shoot),
      ...checkControlPlaneSize(shoot, controlPlanePool),
      ...collect(shoot.pools, (pool) =>
        runsControlPlane(pool)
          ? checkControlPlanePool(pool, controlPlanePool)
          : checkSystemComponentZones(pool, controlPlaneZones),
      ),
    ];
  },
};

function checkShootFields({ object, spec, pools }: ShootView): Findings {
  const findings: Finding[] = [];

  const namespace = memberAt(object, 'metadata', 'namespace');
  if (namespace !== undefined && namespace !== gardenNamespace) {
    const path = fieldPath('metadata', 'namespace');
    findings.push(invalid(path, namespace, { problem: 'value', expected: gardenNamespace }));
  }

  const seedName = memberAt(spec, 'seedName');
  if (seedName !== undefined) {
    findings.push(invalid(fieldPath('spec', 'seedName'), seedName, { problem: 'unsupported' }));
  }

  if (memberAt(spec, 'hibernation') !== undefined) {
    findings.push(
      forbidden(fieldPath('spec', 'hibernation'), undefined, { problem: 'unsupported' }),
    );
  }

  const nodes = pools.reduce((sum, { worker }) => sum + numberAt(worker, 'minimum'), 0);
  if (nodes < minimumTotalNodes) {
    findings.push(invalid(poolsPath, nodes, { problem: 'nodes', nodes }));
  }
  return findings;
}

/**
 * Checks the size of the control plane pool. Two checks contradict each other under high
 * availability: `maximum` must be 1, and it must be 3. Gardener's
 * `validateSelfHostedShootControlPlane` does the same, because it does not support a highly
 * available self-hosted control plane yet.
 */
function checkControlPlaneSize({ spec }: ShootView, pool: Pool): Findings {
  const { worker, path } = pool;
  const highAvailability = memberAt(spec, 'controlPlane', 'highAvailability');
  const minimum = memberAt(worker, 'minimum');
  const maximum = memberAt(worker, 'maximum');
  const findings: Finding[] = [];

  const isSingleNode = (minimum ?? 1) === 1 && (maximum ?? 1) === 1;
  if (!isSingleNode) {
    findings.push(invalid(path.child('minimum'), minimum, { problem: 'single' }));
  }
  if (maximum !== undefined) {
    const expectedMaximum = highAvailability === undefined ? 1 : highAvailabilityNodes;
    findings.push(...checkFieldEquals(pool, 'maximum', expectedMaximum));
  }
  if (highAvailability === undefined) return findings;

  findings.push(...checkFieldEquals(pool, 'maxSurge', 1));
  findings.push(...checkFieldEquals(pool, 'maxUnavailable', 1));
  const toleratesZoneFailure = memberAt(highAvailability, 'failureTolerance', 'type') === 'zone';
  if (toleratesZoneFailure && zonesOf(pool).length !== highAvailabilityNodes) {
    findings.push(invalid(path.child('zones'), undefined, { problem: 'three-zones' }));
  }
  return findings;
}

/** Checks that a field is the expected number. Gardener reads a bound of `"1"` as 1 too. */
function checkFieldEquals({ worker, path }: Pool, field: string, expected: number): Findings {
  const value = memberAt(worker, field);
  if (value === expected || value === `${expected}`) return [];
  return [invalid(path.child(field), value, { problem: 'value', expected })];
}

/** Checks that a control plane pool is the only one, and that it allows system components. */
function checkControlPlanePool(pool: Pool, firstControlPlanePool: Pool): Findings {
  const findings: Finding[] = [];
  if (pool !== firstControlPlanePool) {
    const params = { problem: 'second', pool: firstControlPlanePool.name };
    findings.push(invalid(pool.path.child('controlPlane'), undefined, params));
  }
  if (!allowsSystemComponents(pool)) {
    const path = pool.path.child('systemComponents', 'allow');
    findings.push(forbidden(path, false, { problem: 'value', expected: true }));
  }
  return findings;
}

/** Checks that a pool for system components uses only zones that the control plane is in. */
function checkSystemComponentZones(pool: Pool, controlPlaneZones: ReadonlySet<string>): Findings {
  if (!allowsSystemComponents(pool)) return [];
  const zone = zonesOf(pool).find((name) => !controlPlaneZones.has(name));
  if (zone === undefined) return [];
  return [invalid(pool.path.child('systemComponents'), undefined, { problem: 'zone', zone })];
}

/** Gardener cannot replace machines that it did not create. */
export const unmanagedStrategy: Rule<ShootState> = {
  id: 'V-SHOOT-56',
  sentence: 'Self-hosted Shoots without managed infrastructure use AutoInPlaceUpdate.',
  condition:
    'Invalid for any other strategy when the Shoot has neither credentialsBindingName nor secretBindingName.',
  source: 'ValidateWorkers',
  messages: {
    'V-SHOOT-56': 'the machines of this self-hosted Shoot are not managed: use AutoInPlaceUpdate',
  },
  check: ({ shoot }) => {
    if (!isUnmanaged(shoot)) return [];
    return shoot.pools
      .filter(({ strategy }) => strategy !== undefined && strategy !== 'AutoInPlaceUpdate')
      .map(({ path, strategy, name }) =>
        invalid(path.child('updateStrategy'), strategy, { pool: name }),
      );
  },
};

/** etcd and its backups do not move. */
export const controlPlaneStays: Rule<ShootUpdate> = {
  id: 'V-SHOOT-57',
  sentence: 'The control plane and its backup stay where they are.',
  condition:
    'Forbidden when the control plane pool appears, disappears or changes its name; Invalid when its backup is removed or changes provider or region.',
  source: 'ValidateProviderUpdate',
  messages: {
    'V-SHOOT-57/hosted':
      'a hosted Shoot cannot become self-hosted: remove the controlPlane section',
    'V-SHOOT-57/moved': 'pool {pool} runs the control plane: keep it and its controlPlane section',
    'V-SHOOT-57/backup': 'the backup cannot be moved or removed: restore the previous value',
  },
  check: (update) => {
    const oldPool = update.old.pools.find(runsControlPlane);
    const newPool = update.shoot.pools.find(runsControlPlane);
    if (!oldPool) return newPool ? [forbidden(poolsPath, undefined, { problem: 'hosted' })] : [];

    const backupFindings = collect(existingPairs(update), checkBackupStays);
    if (oldPool.name === newPool?.name) return backupFindings;
    return [
      forbidden(poolsPath, undefined, { problem: 'moved', pool: oldPool.name }),
      ...backupFindings,
    ];
  },
};

function checkBackupStays({ pool, before }: ExistingPair): Findings {
  const oldBackup = memberAt(before.worker, 'controlPlane', 'backup');
  if (oldBackup === undefined || !runsControlPlane(pool)) return [];

  const newBackup = memberAt(pool.worker, 'controlPlane', 'backup');
  const path = pool.path.child('controlPlane', 'backup');
  if (newBackup === undefined) return [invalid(path, undefined, { problem: 'backup' })];
  return ['provider', 'region']
    .filter((field) => memberAt(oldBackup, field) !== memberAt(newBackup, field))
    .map((field) => invalid(path.child(field), memberAt(newBackup, field), { problem: 'backup' }));
}
