// Rules that check the machine type, root volume and reserved resources of each pool against what
// the CloudProfile offers.

import { compareQuantities } from '@gardener-inplace/api';
import {
  imageParams,
  findTypeRefusal,
  type CheckedPool,
  type AdmissionContext,
  type TypeRefusal,
} from '../../model/admission.js';
import { memberAt, textOf } from '../../model/input.js';
import { indexEntriesByName } from '../../model/machine-types.js';
import type { Pool } from '../../model/shoot.js';
import { invalid, notSupported, type FieldPath, type Finding, type Rule } from '../../rule.js';
import { collect, type Findings } from '../field-checks.js';

/** Reports a machine type or volume type that the pool may not choose. */
function refusedType(path: FieldPath, type: string, pool: Pool, refusal: TypeRefusal): Finding {
  const report = refusal.problem === 'unknown' ? notSupported : invalid;
  return report(path, type, { ...refusal, pool: pool.name, type });
}

/**
 * Returns a negative number if `a` is the smaller quantity, and 0 if both are equal. Returns NaN if
 * either is not a quantity, so that no rule reports it as too small or too large.
 */
const compareQuantitiesOrNaN = (a: unknown, b: unknown): number => {
  if (a === undefined || b === undefined) return Number.NaN;
  // The casts are safe: the parser reports a value that it cannot read as a failure.
  const result = compareQuantities(
    (textOf(a)?.trim() ?? a) as string,
    (textOf(b)?.trim() ?? b) as string,
  );
  return result.ok ? result.value : Number.NaN;
};

/**
 * The provider could not create the machines. A pool may keep a machine type that has been
 * withdrawn.
 */
export const machineTypeOffered: Rule<AdmissionContext> = {
  id: 'V-ADM-09',
  sentence:
    'A pool chooses a machine type that is usable, has its architecture and exists in all its zones.',
  condition:
    'NotSupported at machine.type when the profile does not list it, Invalid otherwise. The image of that pool is then not checked.',
  exceptions:
    'A pool that keeps its machine type and architecture; a profile that lists no machine types.',
  source: 'validateMachineTypes',
  messages: {
    'V-ADM-09/unknown':
      'the CloudProfile has no machine type "{type}"; choose one from its spec.machineTypes',
    'V-ADM-09/unusable': 'the CloudProfile marks machine type {type} as not usable; choose another',
    'V-ADM-09/zone':
      'machine type {type} is not available in zone {zone}; choose another type or zone',
    'V-ADM-09/architecture':
      'machine type {type} is {architecture}; set machine.architecture to that, or choose another type',
  },
  check: ({ pools }) =>
    collect(pools, ({ pool, typeRefusal: refusal }) =>
      refusal
        ? [refusedType(pool.path.child('machine', 'type'), pool.machineType, pool, refusal)]
        : [],
    ),
};

/** An image version comes in flavors, for example one for each hypervisor generation. */
export const imageFitsMachineType: Rule<AdmissionContext> = {
  id: 'V-ADM-10',
  sentence: 'The image version of a pool has a flavor for the capabilities of its machine type.',
  condition:
    'Invalid at machine.image.version when no flavor shares a value of every capability with the type, even if the pool does not change.',
  exceptions:
    'A profile without machineCapabilities; a pool whose machine type or image is already refused.',
  source: 'validateMachineCapabilities',
  messages: {
    'V-ADM-10':
      'version {version} of image {image} has no flavor for the capabilities of machine type {type}; choose another version or type',
  },
  check: ({ pools }) =>
    pools
      .filter(({ refused }) => refused === 'capabilities')
      .map(({ pool }) =>
        invalid(pool.path.child('machine', 'image', 'version'), pool.image?.version, {
          ...imageParams(pool),
          type: pool.machineType,
        }),
      ),
};

export const volumeTypeOf = (pool: Pool | undefined): string | undefined =>
  textOf(memberAt(pool?.volume, 'type'));

/**
 * Returns the volume types of the CloudProfile by name, or undefined if they are unknown because
 * the caller passed only an excerpt of the profile. A profile that has machine types and regions
 * counts as complete: if it lists no volume types, it offers none.
 */
export function volumeTypesIn({
  cloudProfile,
  machineTypes,
  regions,
}: AdmissionContext): ReadonlyMap<string, unknown> | undefined {
  const types = indexEntriesByName(memberAt(cloudProfile, 'spec', 'volumeTypes'));
  const isCompleteProfile = machineTypes.areListed && regions.size > 0;
  return types.size > 0 || isCompleteProfile ? types : undefined;
}

/**
 * The provider could not create the root volume. Data volumes are left to the provider extension.
 */
export const volumeOffered: Rule<AdmissionContext> = {
  id: 'V-ADM-11',
  sentence:
    'A pool chooses a volume type that is usable and exists in all its zones, with at least its minimum size.',
  condition:
    'NotSupported or Invalid at volume.type; otherwise Invalid at volume.size below the minSize of the volume type or of the storage of the machine type.',
  exceptions: 'A volume without a type. A type that does not change is checked only for its size.',
  source: 'validateVolumeTypes, validateVolumeSize',
  messages: {
    'V-ADM-11/unknown':
      'the CloudProfile has no volume type "{type}"; choose one from its spec.volumeTypes, or leave the type out',
    'V-ADM-11/unusable': 'the CloudProfile marks volume type {type} as not usable; choose another',
    'V-ADM-11/zone':
      'volume type {type} is not available in zone {zone}; choose another type or zone',
    'V-ADM-11/size': 'must be at least {minimum} for volume type {type}',
  },
  check: (admission) => {
    const volumeTypes = volumeTypesIn(admission);
    if (!volumeTypes && !admission.machineTypes.areListed) return [];

    return collect(admission.pools, (admitted) => {
      const { pool, before } = admitted;
      const type = volumeTypeOf(pool);
      if (type === undefined) return [];

      const offer = volumeTypes?.get(type);
      if (volumeTypes && type !== volumeTypeOf(before)) {
        const refusal = findTypeRefusal(offer, pool, admission.zones, 'unavailableVolumeTypes');
        if (refusal) return [refusedType(pool.path.child('volume', 'type'), type, pool, refusal)];
      }
      return checkVolumeSize(admitted, type, offer);
    });
  },
};

/**
 * Checks the root volume against the `minSize` of its volume type. The storage of the machine type
 * has a `minSize` too, which applies if that storage is of the same type.
 */
function checkVolumeSize(
  { pool, machineType }: CheckedPool,
  type: string,
  offer: unknown,
): Findings {
  const size = memberAt(pool.volume, 'size');
  const storage = memberAt(machineType?.entry, 'storage');
  const profileEntries = memberAt(storage, 'type') === type ? [storage, offer] : [offer];
  for (const entry of profileEntries) {
    const minimum = memberAt(entry, 'minSize');
    if (compareQuantitiesOrNaN(size, minimum) < 0) {
      const params = { problem: 'size', pool: pool.name, type, minimum };
      return [invalid(pool.path.child('volume', 'size'), size, params)];
    }
  }
  return [];
}

/** A node that reserves all of its CPU or memory has none left for pods. */
export const reservedBelowCapacity: Rule<AdmissionContext> = {
  id: 'V-ADM-12',
  sentence: 'A pool reserves less CPU and memory than its machine type has.',
  condition:
    'Invalid at kubernetes.kubelet for each of the two. As in Gardener, a pool without kubelet settings is checked with those of the last pool before it that has some, or else those of the Shoot.',
  exceptions: 'A pool without a kubernetes section.',
  source: 'validateKubeletConfig of the ShootValidator plugin',
  messages: {
    'V-ADM-12':
      'kubeReserved.{resource} of {owner} is {reserved}, but machine type {type} has only {capacity}; reserve less in the kubelet settings of this pool',
  },
  check: ({ pools }) => {
    // A pool without kubelet settings really inherits those of the Shoot. Gardener's loop carries
    // over the settings of an earlier pool instead, and this rule has to give the same answer.
    let lastPoolWithKubelet: Pool | undefined;
    return collect(pools, ({ pool, machineType }) => {
      const section = memberAt(pool.worker, 'kubernetes');
      if (section === undefined) return [];
      if (memberAt(section, 'kubelet') !== undefined) lastPoolWithKubelet = pool;
      const owner = lastPoolWithKubelet ? `pool ${lastPoolWithKubelet.name}` : 'the Shoot';
      const kubeReserved = memberAt((lastPoolWithKubelet ?? pool).kubelet, 'kubeReserved');
      return ['cpu', 'memory']
        .map((resource) => ({
          resource,
          reserved: memberAt(kubeReserved, resource),
          capacity: memberAt(machineType?.entry, resource),
        }))
        .filter(({ reserved, capacity }) => compareQuantitiesOrNaN(reserved, capacity) >= 0)
        .map((excess) =>
          invalid(pool.path.child('kubernetes', 'kubelet'), excess.reserved, {
            ...excess,
            owner,
            pool: pool.name,
            type: pool.machineType,
          }),
        );
    });
  },
};
