// Rules for where a Shoot runs: its provider, region and zones, the node limit of its CloudProfile,
// and a move to another seed or another CloudProfile.

import { regionOf, type CheckedPool, type AdmissionContext } from '../../model/admission.js';
import { kubernetesOffersIn } from '../../model/cloud-profile.js';
import { memberAt, textOf } from '../../model/input.js';
import { semanticallyEqual } from '../../model/semantic-equality.js';
import { isUnmanaged, zonesOf, type Pool, type ShootView } from '../../model/shoot.js';
import { classifyVersion, type Expirable } from '../../model/versions.js';
import {
  duplicate,
  fieldPath,
  forbidden,
  invalid,
  notSupported,
  type Finding,
  type Rule,
} from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';
import { profileNamedBy, type ProfileReference } from './named-profile.js';
import { volumeTypeOf, volumeTypesIn } from './offered-hardware.js';

/**
 * The operator decides where clusters may run. A Shoot may stay in a region that has been
 * withdrawn.
 */
export const regionOffered: Rule<AdmissionContext> = {
  id: 'V-ADM-13',
  sentence: 'A Shoot chooses a region that the CloudProfile has.',
  condition: 'NotSupported at spec.region otherwise.',
  exceptions: 'A region that does not change; a profile that lists no regions.',
  source: 'validateRegion',
  messages: { 'V-ADM-13': 'the CloudProfile has no region "{region}"; choose one of: {offered}' },
  check: ({ old, shoot, regions }) => {
    const region = regionOf(shoot);
    if (regions.size === 0 || region === regionOf(old)) return [];
    if (regions.has(region)) return [];
    return [
      notSupported(fieldPath('spec', 'region'), region, { region, offered: [...regions.keys()] }),
    ];
  },
};

/**
 * Each zone gets its own MachineDeployment. When the list of zones changes, the whole list is
 * checked.
 */
export const zonesOffered: Rule<AdmissionContext> = {
  id: 'V-ADM-14',
  sentence: "A pool chooses zones of the Shoot's region, each once.",
  condition:
    'At zones[j]: NotSupported for an unknown zone, Invalid when the region has no zones, Duplicate for a repeated one.',
  exceptions:
    'A pool that keeps its zones. With a profile that lists no regions, only repetitions are checked.',
  source: 'validateZones',
  messages: {
    'V-ADM-14/unknown': 'region {region} has no zone "{zone}"; choose one of: {offered}',
    'V-ADM-14/no-zones':
      'the CloudProfile lists no zones for region {region}; remove the zones of this pool',
    'V-ADM-14/repeated': 'zone {zone} is listed more than once; remove this entry',
  },
  check: (admission) => {
    const region = regionOf(admission.shoot);
    const offered = [...admission.zones.keys()];
    const keepsRegion = region === regionOf(admission.old);
    return collect(admission.pools, (admitted) => {
      if (keepsRegion && keepsZones(admitted)) return [];
      return checkZones(admitted.pool, admission, offered);
    });
  },
};

function keepsZones({ pool, before }: CheckedPool): boolean {
  const zones = zonesOf(pool);
  const oldZones = zonesOf(before);
  return zones.length === oldZones.length && zones.every((zone, index) => zone === oldZones[index]);
}

function checkZones(
  pool: Pool,
  { shoot, regions, zones: offeredZones }: AdmissionContext,
  offered: readonly string[],
): Findings {
  const region = regionOf(shoot);
  const canLookUpZones = regions.size > 0 && region !== '';
  const earlierZones = new Set<string>();
  const findings: Finding[] = [];

  for (const [index, zone] of zonesOf(pool).entries()) {
    const path = pool.path.child('zones').index(index);
    const params = { pool: pool.name, region, zone };
    if (canLookUpZones && offeredZones.size === 0) {
      findings.push(invalid(path, zone, { ...params, problem: 'no-zones' }));
    } else if (canLookUpZones && !offeredZones.has(zone)) {
      findings.push(notSupported(path, zone, { ...params, problem: 'unknown', offered }));
    }

    if (earlierZones.has(zone)) {
      findings.push(duplicate(path, zone, { ...params, problem: 'repeated' }));
    }
    earlierZones.add(zone);
  }
  return findings;
}

/**
 * The minimums are always running. The maximums may add up to more, because the cluster autoscaler
 * enforces the limit.
 */
export const withinNodeLimit: Rule<Pick<AdmissionContext, 'shoot' | 'cloudProfile'>> = {
  id: 'V-ADM-15',
  sentence: 'The minimums of all pools add up to no more than the CloudProfile allows.',
  condition: 'Forbidden at spec.provider.workers above limits.maxNodesTotal.',
  exceptions: 'Shoots in deletion.',
  source: 'validateLimits',
  messages: {
    'V-ADM-15':
      'the pools need at least {total} nodes, but the CloudProfile allows {limit}; lower their minimums',
  },
  check: ({ shoot, cloudProfile }) => {
    const limit = memberAt(cloudProfile, 'spec', 'limits', 'maxNodesTotal');
    if (typeof limit !== 'number' || shoot.isInDeletion) return [];
    const minimums = shoot.pools
      .map(({ worker }) => memberAt(worker, 'minimum'))
      .filter((minimum) => typeof minimum === 'number');
    const total = minimums.reduce((sum, minimum) => sum + minimum, 0);
    return total > limit
      ? [forbidden(fieldPath('spec', 'provider', 'workers'), undefined, { total, limit })]
      : [];
  },
};

/** Both seeds must work from the same spec. */
export const unchangedInMigration: Rule<Pick<AdmissionContext, 'old' | 'shoot'>> = {
  id: 'V-ADM-16',
  sentence: 'The spec does not change while the control plane moves to another seed.',
  condition:
    'Forbidden at spec when the last operation is Migrate, or a Restore that has not succeeded.',
  exceptions: 'The change of spec.seedName itself.',
  source: 'validateScheduling',
  decisive: true,
  messages: {
    'V-ADM-16':
      'cannot change while the control plane moves to another seed; wait until the Restore operation has succeeded',
  },
  check: ({ old, shoot }) => {
    if (!old || !isMigrating(shoot)) return [];
    const seedName = memberAt(shoot.spec, 'seedName');
    const isRescheduled = seedName !== undefined && seedName !== memberAt(old.spec, 'seedName');
    if (isRescheduled || semanticallyEqual(old.spec, shoot.spec)) return [];
    return [forbidden(fieldPath('spec'))];
  },
};

/** Whether the control plane is moving: Migrate runs on the old seed, then Restore on the new. */
export function isMigrating({ object }: ShootView): boolean {
  const lastOperation = memberAt(object, 'status', 'lastOperation');
  const type = memberAt(lastOperation, 'type');
  if (type === 'Restore') return memberAt(lastOperation, 'state') !== 'Succeeded';
  return type === 'Migrate';
}

/**
 * With the profile of another provider, errors about machine types and images would only mislead.
 */
export const sameProvider: Rule<AdmissionContext> = {
  id: 'V-ADM-17',
  sentence: 'A Shoot has the provider type of its CloudProfile.',
  condition:
    'Invalid at spec.provider.type when both name a type and they differ. The pools are then not checked.',
  source: 'validateProviderType',
  decisive: true,
  messages: {
    'V-ADM-17':
      'the CloudProfile is for provider {offered}, not {type}; use a profile of the same provider',
  },
  check: ({ shoot, cloudProfile }) => {
    const type = textOf(memberAt(shoot.spec, 'provider', 'type'));
    const offered = textOf(memberAt(cloudProfile, 'spec', 'type'));
    if (!type || !offered) return [];
    if (type === offered) return [];
    return [invalid(fieldPath('spec', 'provider', 'type'), type, { type, offered })];
  },
};

/**
 * A switch must not take away anything that running machines use. Only the server can check the
 * parent of the new profile.
 */
export const profileSwitch: Rule<AdmissionContext> = {
  id: 'V-ADM-18',
  sentence:
    'A Shoot switches only between a CloudProfile and its NamespacedCloudProfiles, to one that offers all it uses.',
  condition:
    'Forbidden at spec.cloudProfile for another CloudProfile, and when the new profile lacks an image, machine type or volume type in use, or a version in use is not available yet.',
  source: 'ValidateCloudProfileChanges',
  decisive: true,
  messages: {
    'V-ADM-18/unrelated':
      'cannot change from CloudProfile {from} to {to}; a Shoot can only switch to a NamespacedCloudProfile of {from}',
    'V-ADM-18/in-use':
      'profile {to} does not offer {lost}; move the Shoot to what it offers before you switch',
  },
  check: (admission) => {
    const from = profileNamedBy(admission.old?.object);
    const to = profileNamedBy(admission.shoot.object);
    if (!from.name || !to.name) return [];
    if (from.name === to.name && from.kind === to.kind) return [];

    const path = fieldPath('spec', 'cloudProfile');
    const params = { from: from.name, to: to.name };
    if (from.kind === 'CloudProfile' && to.kind === 'CloudProfile') {
      return [forbidden(path, to.name, { ...params, problem: 'unrelated' })];
    }
    const lost = listLostInSwitch(admission, from);
    return lost.length === 0
      ? []
      : [forbidden(path, to.name, { ...params, problem: 'in-use', lost })];
  },
};

/** Lists what the Shoot uses and the new profile does not offer, in words for the message. */
function listLostInSwitch(admission: AdmissionContext, oldProfile: ProfileReference): string[] {
  const { shoot, pools, machineTypes, cloudProfile, settings } = admission;
  const isUnavailable = (offer: Expirable): boolean =>
    classifyVersion(offer, settings.now) === 'unavailable';
  const lost = new Set<string>();

  const usedVersions = new Set([shoot, ...shoot.pools].map(({ version }) => version));
  for (const offer of kubernetesOffersIn(cloudProfile)) {
    if (usedVersions.has(offer.version) && isUnavailable(offer)) {
      lost.add(`Kubernetes ${offer.version}`);
    }
  }

  // Only a NamespacedCloudProfile adds images, so only a switch away from one can lose an image.
  const canLoseImages = oldProfile.kind === 'NamespacedCloudProfile' && !isUnmanaged(shoot);
  const volumeTypes = volumeTypesIn(admission);
  for (const { pool, offer, machineType } of pools) {
    const isImageLost = offer ? isUnavailable(offer) : canLoseImages;
    if (pool.image && isImageLost) lost.add(`image ${pool.image.name} ${pool.image.version}`);
    if (machineTypes.areListed && !machineType) lost.add(`machine type ${pool.machineType}`);

    const volumeType = volumeTypeOf(pool);
    if (volumeType === undefined || !volumeTypes) continue;
    if (!volumeTypes.has(volumeType)) lost.add(`volume type ${volumeType}`);
  }
  return [...lost];
}
