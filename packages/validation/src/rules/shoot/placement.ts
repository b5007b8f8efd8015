import { regionOf, type AdmittedPool, type ProfileAdmission } from '../../model/admission.js';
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
import { volumeTypeOf, volumeTypesIn } from './offered-hardware.js';

/**
 * The operator decides where clusters may run. A Shoot may stay in a region that has been
 * withdrawn.
 */
export const regionOffered: Rule<ProfileAdmission> = {
  id: 'V-ADM-13',
  sentence: 'A Shoot chooses a region that the CloudProfile has.',
  condition: 'NotSupported at spec.region otherwise.',
  exceptions: 'A region that does not change; a profile that lists no regions.',
  source: 'validateRegion',
  messages: { 'V-ADM-13': 'the CloudProfile has no region "{region}"; choose one of: {offered}' },
  check: ({ old, shoot, regions }) => {
    const region = regionOf(shoot);
    if (regions.size === 0 || regions.has(region) || region === regionOf(old)) return [];
    return [
      notSupported(fieldPath('spec', 'region'), region, { region, offered: [...regions.keys()] }),
    ];
  },
};

function refusedZones(
  pool: Pool,
  region: string,
  { regions, zones }: ProfileAdmission,
  offered: readonly string[],
): readonly Finding[] {
  const earlierZones = new Set<string>();
  return zonesOf(pool).flatMap((zone, index) => {
    const path = pool.path.child('zones').index(index);
    const params = { pool: pool.name, region, zone };
    const repeated = earlierZones.has(zone)
      ? [duplicate(path, zone, { ...params, problem: 'repeated' })]
      : [];
    earlierZones.add(zone);
    if (regions.size === 0 || region === '' || zones.has(zone)) return repeated;
    if (zones.size === 0) {
      return [invalid(path, zone, { ...params, problem: 'no-zones' }), ...repeated];
    }
    return [notSupported(path, zone, { ...params, problem: 'unknown', offered }), ...repeated];
  });
}

function keepsZones({ pool, before }: AdmittedPool): boolean {
  const current = zonesOf(pool);
  const earlier = zonesOf(before);
  return (
    current.length === earlier.length && current.every((zone, index) => zone === earlier[index])
  );
}

/**
 * Each zone gets its own MachineDeployment. When the list of zones changes, the whole list is
 * checked.
 */
export const zonesOffered: Rule<ProfileAdmission> = {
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
    return admission.pools
      .filter((each) => !keepsRegion || !keepsZones(each))
      .flatMap(({ pool }) => refusedZones(pool, region, admission, offered));
  },
};

/**
 * The minimums are always running. The maximums may add up to more, because the cluster autoscaler
 * enforces the limit.
 */
export const withinNodeLimit: Rule<ProfileAdmission> = {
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
export const unchangedInMigration: Rule<ProfileAdmission> = {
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
    const last = memberAt(shoot.object, 'status', 'lastOperation');
    const type = memberAt(last, 'type');
    if (
      !old ||
      !(type === 'Migrate' || (type === 'Restore' && memberAt(last, 'state') !== 'Succeeded'))
    ) {
      return [];
    }
    const seed = memberAt(shoot.spec, 'seedName');
    const isRescheduled = seed !== undefined && seed !== memberAt(old.spec, 'seedName');
    return isRescheduled || semanticallyEqual(old.spec, shoot.spec)
      ? []
      : [forbidden(fieldPath('spec'))];
  },
};

/**
 * With the profile of another provider, errors about machine types and images would only mislead.
 */
export const sameProvider: Rule<ProfileAdmission> = {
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
    return type && offered && type !== offered
      ? [invalid(fieldPath('spec', 'provider', 'type'), type, { type, offered })]
      : [];
  },
};

export const readProfileReference = (shoot: ShootView | undefined) => ({
  name: textOf(
    memberAt(shoot?.spec, 'cloudProfile', 'name') ?? memberAt(shoot?.spec, 'cloudProfileName'),
  ),
  isNamespaced: memberAt(shoot?.spec, 'cloudProfile', 'kind') === 'NamespacedCloudProfile',
});

/**
 * What the Shoot uses and the new profile does not offer. Only a NamespacedCloudProfile has images
 * that a switch can lose.
 */
function lostInSwitch(admission: ProfileAdmission, leavesNamespaced: boolean): readonly string[] {
  const { shoot, pools, machineTypes, cloudProfile, settings } = admission;
  const isUnavailable = (offer: Expirable): boolean =>
    classifyVersion(offer, settings.now) === 'unavailable';
  const versions = new Set([shoot, ...shoot.pools].map(({ version }) => version));
  const kubernetes = kubernetesOffersIn(cloudProfile).filter(
    (offer) => versions.has(offer.version) && isUnavailable(offer),
  );
  const volumeTypes = volumeTypesIn(admission);
  const losesImages = leavesNamespaced && !isUnmanaged(shoot);
  const isImageLost = (offer: Expirable | undefined): boolean =>
    offer ? isUnavailable(offer) : losesImages;
  const ofPools = pools.flatMap(({ pool, offer, machineType }) => {
    const volumeType = volumeTypeOf(pool);
    return [
      ...(pool.image && isImageLost(offer)
        ? [`image ${pool.image.name} ${pool.image.version}`]
        : []),
      ...(machineTypes.areListed && !machineType ? [`machine type ${pool.machineType}`] : []),
      ...(volumeType !== undefined && volumeTypes?.has(volumeType) === false
        ? [`volume type ${volumeType}`]
        : []),
    ];
  });
  return [...new Set([...kubernetes.map(({ version }) => `Kubernetes ${version}`), ...ofPools])];
}

/**
 * A switch must not take away anything that running machines use. Only the server can check the
 * parent of the new profile.
 */
export const profileSwitch: Rule<ProfileAdmission> = {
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
    const from = readProfileReference(admission.old);
    const to = readProfileReference(admission.shoot);
    if (
      !from.name ||
      !to.name ||
      (from.name === to.name && from.isNamespaced === to.isNamespaced)
    ) {
      return [];
    }
    const path = fieldPath('spec', 'cloudProfile');
    const params = { from: from.name, to: to.name };
    if (!from.isNamespaced && !to.isNamespaced) {
      return [forbidden(path, to.name, { ...params, problem: 'unrelated' })];
    }
    const lost = lostInSwitch(admission, from.isNamespaced);
    return lost.length === 0
      ? []
      : [forbidden(path, to.name, { ...params, problem: 'in-use', lost })];
  },
};
