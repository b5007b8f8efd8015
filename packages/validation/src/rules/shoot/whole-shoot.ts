// Rules that concern the Shoot as a whole and not one pool: its place, deletion, Shoots without
// workers, and node-local DNS.

import { parseVersion } from '@gardener-inplace/api';
import { memberAt } from '../../model/input.js';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import type { ShootState, ShootUpdate } from '../../model/shoot-update.js';
import type { ShootView } from '../../model/shoot.js';
import { isKnownBelow134 } from '../../model/versions.js';
import { fieldPath, forbidden, invalid, required, type Rule } from '../../rule.js';

/** Zones and machine types cannot be looked up without them. */
export const placeGiven: Rule<ShootState> = {
  id: 'V-SHOOT-64',
  sentence: 'A new Shoot names its region and its provider.',
  condition: 'Required at spec.region and at spec.provider.type.',
  exceptions: 'Updates.',
  source: 'ValidateShootSpec',
  messages: { 'V-SHOOT-64': 'must be set for a new Shoot' },
  check: ({ shoot }) =>
    [['region'], ['provider', 'type']]
      .filter((names) => !memberAt(shoot.spec, ...names))
      .map((names) => required(fieldPath('spec', ...names))),
};

/** Gardener deletes what the stored spec describes. */
export const noChangeInDeletion: Rule<ShootUpdate> = {
  id: 'V-SHOOT-32',
  sentence: 'The spec of a Shoot in deletion does not change.',
  condition:
    'Forbidden at spec when deletionTimestamp is set and the specs differ semantically; it stands for the whole comparison of the specs.',
  source: 'ValidateShootSpecUpdate',
  decisive: true,
  messages: { 'V-SHOOT-32': 'cannot change while the Shoot is being deleted' },
  check: ({ old, shoot }) =>
    shoot.isInDeletion && !semanticallyEqual(old.spec, shoot.spec)
      ? [forbidden(fieldPath('spec'))]
      : [],
};

/**
 * A workerless Shoot has no node network or system components, and they cannot be added or removed
 * later.
 */
export const workersOrWorkerless: Rule<ShootUpdate> = {
  id: 'V-SHOOT-33',
  sentence: 'A Shoot with workers keeps at least one; a Shoot without workers gets none.',
  condition:
    'Forbidden when the last pool is removed or a first pool is added; the rest of the spec comparison is left out.',
  source: 'validateWorkerUpdate',
  decisive: true,
  messages: {
    'V-SHOOT-33/removed': 'the last worker pool cannot be removed: keep at least one',
    'V-SHOOT-33/added': 'workers cannot be added to a workerless Shoot: create another Shoot',
  },
  check: ({ old, shoot }) => {
    const hadWorkers = old.pools.length > 0;
    const hasWorkers = shoot.pools.length > 0;
    if (hadWorkers === hasWorkers) return [];
    const problem = hadWorkers ? 'removed' : 'added';
    return [forbidden(fieldPath('spec', 'provider', 'workers'), undefined, { problem })];
  },
};

const fieldsForNodes = [
  'addons',
  'secretBindingName',
  'credentialsBindingName',
  'systemComponents',
  'provider.workersSettings',
  'kubernetes.kubelet',
  'kubernetes.kubeProxy',
  'kubernetes.kubeScheduler',
  'maintenance.autoUpdate.machineImageVersion',
  'maintenance.autoRotation.credentials.sshKeypair',
];

/** A Shoot without pools is only a control plane. */
export const workerlessFields: Rule<ShootState> = {
  id: 'V-SHOOT-62',
  sentence: 'A Shoot without workers has no settings for nodes.',
  condition:
    'Forbidden for addons, bindings, systemComponents, workersSettings, kubelet, kubeProxy, kubeScheduler, and automatic image updates and SSH key rotations.',
  source: 'ValidateShootSpec',
  messages: { 'V-SHOOT-62': 'is not supported in a Shoot without workers: remove it' },
  check: ({ shoot, defects }) => {
    // If the Shoot is malformed, it may have pools that could not be read.
    if (shoot.pools.length > 0 || defects.length > 0) return [];
    return fieldsForNodes
      .filter((field) => memberAt(shoot.spec, ...field.split('.')) !== undefined)
      .map((field) => forbidden(fieldPath('spec', field)));
  },
};

/**
 * Node-local DNS changes the DNS address of pods. Pods on a node that is not replaced would keep
 * the old address.
 */
export const nodeLocalDNS: Rule<ShootUpdate> = {
  id: 'V-SHOOT-17',
  sentence: 'Node-local DNS is not switched while a pool that is updated in place cannot follow.',
  condition:
    'One Forbidden when the enabled flag changes (absent is off) and an old in-place pool is below Kubernetes 1.34, or the old kube-proxy is explicitly enabled in mode IPVS. Invalid instead, at the version of the Shoot or at the pool, when an old version cannot be read.',
  exceptions: 'Pools added in the same update; Kubernetes 1.34 and later without IPVS.',
  source: 'validateNodeLocalDNSUpdate',
  since: '1.113 (relaxed in 1.126)',
  messages: {
    'V-SHOOT-17/unparsable':
      '"{version}" is not a version: whether node-local DNS can be switched is unknown',
    'V-SHOOT-17/stuck':
      'cannot be switched while pool {pool} is updated in place: it needs Kubernetes 1.34 or later and no IPVS',
  },
  check: ({ old, shoot }) => {
    const from = isNodeLocalDnsEnabled(old);
    const to = isNodeLocalDnsEnabled(shoot);
    if (from === to) return [];

    if (!parseVersion(old.version).ok) {
      const params = { problem: 'unparsable', version: old.version };
      return [invalid(fieldPath('spec', 'kubernetes', 'version'), old.version, params)];
    }

    // Only the first pool with a problem is reported.
    for (const { name, path, pinnedVersion, version, isInPlace } of old.pools) {
      if (pinnedVersion !== undefined && !parseVersion(pinnedVersion).ok) {
        const params = { problem: 'unparsable', version: pinnedVersion, pool: name };
        return [invalid(path, undefined, params)];
      }
      if (!isInPlace) continue;
      const needsNewNodes = usesIpvs(old) || isKnownBelow134(version);
      if (needsNewNodes) {
        const params = { problem: 'stuck', pool: name, from, to };
        return [
          forbidden(fieldPath('spec', 'systemComponents', 'nodeLocalDNS'), undefined, params),
        ];
      }
    }
    return [];
  },
};

const isNodeLocalDnsEnabled = ({ spec }: ShootView): boolean =>
  memberAt(spec, 'systemComponents', 'nodeLocalDNS', 'enabled') === true;

const usesIpvs = ({ spec }: ShootView): boolean =>
  memberAt(spec, 'kubernetes', 'kubeProxy', 'enabled') === true &&
  memberAt(spec, 'kubernetes', 'kubeProxy', 'mode') === 'IPVS';
