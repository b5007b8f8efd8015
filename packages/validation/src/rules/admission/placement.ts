import { regionOf, type AdmittedPool, type ProfileAdmission } from '../../admission/admission-context.js';
import { zonesOf } from '../../admission/refusals.js';
import { fieldPath } from '../../field-path.js';
import { duplicate, forbidden, invalid, notSupported, type Finding, type Rule } from '../../rule.js';
import { semanticallyEqual } from '../../semantic-equality.js';
import type { Pool } from '../../shoot/pool.js';
import { memberAt } from '../../unknown-value.js';

/** A Shoot may stay in a region that has been withdrawn. */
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
    return [notSupported(fieldPath('spec', 'region'), region, { region, offered: [...regions.keys()] })];
  },
};

function refusedZones(pool: Pool, region: string, { regions, zones }: ProfileAdmission): readonly Finding[] {
  const seen = new Set<string>();
  return zonesOf(pool).flatMap((zone, index) => {
    const [path, params] = [pool.path.child('zones').index(index), { pool: pool.name, region, zone }];
    const repeated = seen.has(zone) ? [duplicate(path, zone, { ...params, problem: 'repeated' })] : [];
    seen.add(zone);
    if (regions.size === 0 || region === '' || zones.has(zone)) return repeated;
    if (zones.size === 0) return [invalid(path, zone, { ...params, problem: 'no-zones' }), ...repeated];
    return [notSupported(path, zone, { ...params, problem: 'unknown', offered: [...zones.keys()] }), ...repeated];
  });
}

function keepsZones({ pool, before }: AdmittedPool): boolean {
  const [current, earlier] = [zonesOf(pool), zonesOf(before)];
  return current.length === earlier.length && current.every((zone, index) => zone === earlier[index]);
}

/** When a pool's list of zones changes, all of it is checked. */
export const zonesOffered: Rule<ProfileAdmission> = {
  id: 'V-ADM-14',
  sentence: "A pool chooses zones of the Shoot's region, each once.",
  condition: 'At zones[j]: NotSupported for an unknown zone, Invalid when the region has no zones, Duplicate for a repeated one.',
  exceptions: 'A pool that keeps its zones. With a profile that lists no regions, only repetitions are checked.',
  source: 'validateZones',
  messages: {
    'V-ADM-14/unknown': 'region {region} has no zone "{zone}"; choose one of: {offered}',
    'V-ADM-14/no-zones': 'the CloudProfile lists no zones for region {region}; remove the zones of this pool',
    'V-ADM-14/repeated': 'zone {zone} is listed more than once; remove this entry',
  },
  check: (admission) => {
    const region = regionOf(admission.shoot);
    const keepsRegion = region === regionOf(admission.old);
    return admission.pools.filter((each) => !keepsRegion || !keepsZones(each)).flatMap(({ pool }) => refusedZones(pool, region, admission));
  },
};

/** The maximums may add up to more: the cluster autoscaler enforces the limit. */
export const withinNodeLimit: Rule<ProfileAdmission> = {
  id: 'V-ADM-15',
  sentence: 'The minimums of all pools add up to no more than the CloudProfile allows.',
  condition: 'Forbidden at spec.provider.workers above limits.maxNodesTotal.',
  exceptions: 'Shoots in deletion.',
  source: 'validateLimits',
  messages: { 'V-ADM-15': 'the pools need at least {total} nodes, but the CloudProfile allows {limit}; lower their minimums' },
  check: ({ shoot, cloudProfile }) => {
    const limit = memberAt(cloudProfile, 'spec', 'limits', 'maxNodesTotal');
    if (typeof limit !== 'number' || shoot.isInDeletion) return [];
    const minimums = shoot.pools.map(({ worker }) => memberAt(worker, 'minimum')).filter((minimum) => typeof minimum === 'number');
    const total = minimums.reduce((sum, minimum) => sum + minimum, 0);
    return total > limit ? [forbidden(fieldPath('spec', 'provider', 'workers'), undefined, { total, limit })] : [];
  },
};

/** Both seeds must work from the same spec. */
export const unchangedInMigration: Rule<ProfileAdmission> = {
  id: 'V-ADM-16',
  sentence: 'The spec does not change while the control plane moves to another seed.',
  condition: 'Forbidden at spec when the last operation is Migrate, or a Restore that has not succeeded.',
  exceptions: 'The change of spec.seedName itself.',
  source: 'validateScheduling',
  decisive: true,
  messages: { 'V-ADM-16': 'cannot change while the control plane moves to another seed; wait until the Restore operation has succeeded' },
  check: ({ old, shoot }) => {
    const last = memberAt(shoot.object, 'status', 'lastOperation');
    const type = memberAt(last, 'type');
    if (!old || !(type === 'Migrate' || (type === 'Restore' && memberAt(last, 'state') !== 'Succeeded'))) return [];
    const seed = memberAt(shoot.spec, 'seedName');
    const isRescheduled = seed !== undefined && seed !== memberAt(old.spec, 'seedName');
    return isRescheduled || semanticallyEqual(old.spec, shoot.spec) ? [] : [forbidden(fieldPath('spec'))];
  },
};
