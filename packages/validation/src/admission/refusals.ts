import { isVersionLowerThan } from '@gardener-inplace/api';
import { isOfferedFor } from '../image/image-version.js';
import { isReachableFrom, isUsableInPlace } from '../image/in-place-support.js';
import { whyInactive } from '../image/life-cycle.js';
import type { MachineType } from '../image/machine-types.js';
import type { Pool } from '../shoot/pool.js';
import { entriesOf, memberAt, textsOf } from '../unknown-value.js';
import type { ImageChoice } from './admission-context.js';

/** Whether the image does not allow what the pool's strategy needs. */
export function lacksSupport({ pool, before, offer }: ImageChoice): boolean {
  if (!offer || !pool.isInPlace) return false;
  return before ? !isReachableFrom(offer, before.image?.version ?? '') : !isUsableInPlace(offer);
}

const isStepBack = ({ pool, before }: ImageChoice): boolean => {
  const lower = isVersionLowerThan(pool.image?.version ?? '', before?.image?.version ?? '');
  return lower.ok && lower.value;
};

/** Why the image version is not offered to this pool. An existing pool may move up to an expired one, as forced updates do. */
export function unavailability(choice: ImageChoice, now: number | undefined): 'architecture' | ReturnType<typeof whyInactive> {
  const { pool, before, offer } = choice;
  if (!offer) return undefined;
  if (!isOfferedFor(offer, pool.architecture ?? 'amd64')) return 'architecture';
  const reason = whyInactive(offer, now);
  return reason && (reason === 'unavailable' || !before || isStepBack(choice)) ? reason : undefined;
}

/** The zones of a region by name. */
export type Zones = ReadonlyMap<string, unknown>;

export const zonesOf = (pool: Pool | undefined): readonly string[] => textsOf(memberAt(pool?.worker, 'zones'));

/** Why a pool can't have a machine type or volume type. */
export type TypeRefusal =
  | { readonly problem: 'unknown' | 'unusable' }
  | { readonly problem: 'zone'; readonly zone: string }
  | { readonly problem: 'architecture'; readonly architecture: string };

/** What machine types and volume types have in common. `entry` is the profile's, if it has one. */
export function typeRefusal(
  entry: unknown,
  pool: Pool,
  zones: Zones,
  list: 'unavailableMachineTypes' | 'unavailableVolumeTypes',
): TypeRefusal | undefined {
  if (entry === undefined) return { problem: 'unknown' };
  if (memberAt(entry, 'usable') === false) return { problem: 'unusable' };
  const zone = zonesOf(pool).find((name) => entriesOf(memberAt(zones.get(name), list)).includes(memberAt(entry, 'name')));
  return zone === undefined ? undefined : { problem: 'zone', zone };
}

export function machineTypeRefusal({ pool, before }: ImageChoice, type: MachineType | undefined, zones: Zones): TypeRefusal | undefined {
  if (before?.machineType === pool.machineType && before.architecture === pool.architecture) return undefined;
  if (type && type.architecture !== pool.architecture) return { problem: 'architecture', architecture: type.architecture };
  return typeRefusal(type?.entry, pool, zones, 'unavailableMachineTypes');
}
