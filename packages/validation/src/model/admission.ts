import { comparisonResult } from '@gardener-inplace/api';
import type { Params } from '../rule.js';
import {
  isOfferedFor,
  isReachableFrom,
  isUsableInPlace,
  type ImageVersion,
} from './cloud-profile.js';
import {
  contradictionAt,
  entriesOf,
  memberAt,
  resolveSettings,
  textOf,
  type InputProblems,
  type Settings,
  type ValidationOptions,
} from './input.js';
import type { MachineType } from './machine-types.js';
import { offersIn, type Offers, type Zones } from './offers.js';
import { semanticallyEqual } from './semantic-equality.js';
import {
  isUnmanaged,
  readShoot,
  zonesOf,
  type Pool,
  type PoolImage,
  type ShootView,
} from './shoot.js';
import { whyInactive } from './versions.js';

/** A request to store a Shoot, with the profile it chooses from. */
export interface AdmissionRequest {
  readonly operation: 'create' | 'update' | 'delete';
  readonly old?: unknown;
  readonly shoot: unknown;
  readonly cloudProfile: unknown;
}

/** A pool whose image has to be looked up. */
export interface ImageChoice {
  readonly pool: Pool;
  /** The pool of that name before; undefined for a new one. */
  readonly before: Pool | undefined;
  /** What the profile says about it; undefined when it does not have it. */
  readonly offer: ImageVersion | undefined;
}

/** What the rules about a pool's choice of image look at. */
export interface ShootAdmission extends InputProblems {
  readonly settings: Settings;
  readonly choices: readonly ImageChoice[];
}

/** A pool with what the profile says about its machine. */
export interface AdmittedPool extends ImageChoice {
  readonly machineType: MachineType | undefined;
  readonly typeRefusal: TypeRefusal | undefined;
  /** Whether the image rules apply to it. */
  readonly choosesImage: boolean;
  /**
   * The first of three checks that fails. Like the server, later rules about the machine then stay
   * silent.
   */
  readonly refused: 'type' | 'image' | 'capabilities' | undefined;
}

/** What all admission rules look at. */
export interface ProfileAdmission extends ShootAdmission, Omit<Offers, 'findImage'> {
  readonly old: ShootView | undefined;
  readonly shoot: ShootView;
  readonly pools: readonly AdmittedPool[];
}

export const regionOf = (shoot: ShootView | undefined): string =>
  textOf(memberAt(shoot?.spec, 'region')) ?? '';

/**
 * A pool that keeps its image and architecture is not checked again, even if the profile withdrew
 * support.
 */
const keepsImage = (pool: Pool, before: Pool | undefined): boolean =>
  before !== undefined &&
  before.architecture === pool.architecture &&
  isSamePoolImage(before.image, pool.image);

export const isSamePoolImage = (
  before: PoolImage | undefined,
  image: PoolImage | undefined,
): boolean =>
  before?.name === image?.name &&
  before?.version === image?.version &&
  (before?.providerConfig === image?.providerConfig ||
    semanticallyEqual(
      { providerConfig: before?.providerConfig },
      { providerConfig: image?.providerConfig },
    ));

/** An update that changes neither spec nor metadata chooses nothing. */
export const isTouched = (old: unknown, shoot: unknown): boolean =>
  ['spec', 'metadata'].some(
    (part) => !semanticallyEqual(memberAt(old, part), memberAt(shoot, part)),
  );

/** Context for admission rules, from objects of any shape. */
export function shootAdmission(
  request: Partial<AdmissionRequest>,
  options: ValidationOptions,
): ProfileAdmission {
  const settings = resolveSettings(options);
  const { operation } = request;
  // An unknown operation is checked as a creation, which is the stricter choice.
  const isQuiet =
    operation === 'delete' || (operation === 'update' && !isTouched(request.old, request.shoot));
  const shoot = readShoot(isQuiet ? { spec: {} } : request.shoot, settings.vocabulary);
  if (isQuiet) return buildAdmission({ old: undefined, shoot, settings }, undefined);
  const old = operation === 'update' ? readShoot(request.old, settings.vocabulary) : undefined;
  return buildAdmission({ old, shoot, settings }, request.cloudProfile);
}

type Shoots = Pick<ProfileAdmission, 'old' | 'shoot' | 'settings'>;

function admitPools(
  { old, shoot, settings }: Shoots,
  { machineTypes, zones, findImage }: Offers,
): readonly AdmittedPool[] {
  const managesImages = !isUnmanaged(shoot);
  const completed = (pool: Pool): Pool =>
    pool.architecture === undefined
      ? { ...pool, architecture: machineTypes.find(pool.machineType)?.architecture ?? 'amd64' }
      : pool;
  return shoot.pools.map((given) => {
    const stored = old?.poolsByName.get(given.name);
    const choice = {
      pool: completed(given),
      before: stored && completed(stored),
      offer: findImage(given.image?.name ?? '', given.image?.version ?? ''),
    };
    const { pool, before, offer } = choice;
    const machineType = machineTypes.find(pool.machineType);
    const typeRefusal = machineTypes.areListed
      ? machineTypeRefusal(choice, machineType, zones)
      : undefined;
    const choosesImage = managesImages && !typeRefusal && !keepsImage(pool, before);
    let refused: AdmittedPool['refused'];
    if (typeRefusal) {
      refused = 'type';
    } else if (
      choosesImage &&
      (!offer || lacksSupport(choice) || unavailability(choice, settings.now))
    ) {
      refused = 'image';
    } else if (offer && machineType?.canRun(offer) === false) {
      refused = 'capabilities';
    }
    return { pool, before, offer, machineType, typeRefusal, choosesImage, refused };
  });
}

/** Context for admission rules, from Shoots that were read already. */
export function buildAdmission(
  shoots: Shoots,
  cloudProfile: unknown,
  offers = offersIn(cloudProfile, regionOf(shoots.shoot)),
): ProfileAdmission {
  const { old, shoot, settings } = shoots;
  const { machineTypes, regions, zones, kubernetes } = offers;
  const pools = admitPools(shoots, offers);
  const choices = pools.filter(({ choosesImage }) => choosesImage);
  return {
    old,
    shoot,
    settings,
    cloudProfile,
    machineTypes,
    regions,
    zones,
    kubernetes,
    pools,
    choices,
    defects: shoot.defects,
    contradictions: [
      ...shoot.conflicts.map((conflict) =>
        contradictionAt(undefined, conflict, settings.vocabulary),
      ),
      ...choices
        .filter(({ offer }) => offer?.conflicts.length)
        .flatMap(({ pool, offer }) =>
          (offer?.conflicts ?? []).map(({ detail, help }) => ({
            path: pool.path.child('machine', 'image'),
            detail,
            help,
          })),
        ),
    ],
  };
}

/** Whether the image does not allow what the pool's strategy needs. */
export function lacksSupport({ pool, before, offer }: ImageChoice): boolean {
  if (!offer || !pool.isInPlace) return false;
  return before ? !isReachableFrom(offer, before.image?.version ?? '') : !isUsableInPlace(offer);
}

const choosesLowerImageVersion = ({ pool, before }: ImageChoice): boolean => {
  const lower = comparisonResult(pool.image?.version ?? '', '<', before?.image?.version ?? '');
  return lower.ok && lower.value;
};

/**
 * Why the image version is not offered to this pool. An existing pool may move up to an expired
 * one, as forced updates do.
 */
export function unavailability(
  choice: ImageChoice,
  now: number | undefined,
): 'architecture' | ReturnType<typeof whyInactive> {
  const { pool, before, offer } = choice;
  if (!offer) return undefined;
  if (!isOfferedFor(offer, pool.architecture ?? 'amd64')) return 'architecture';
  const reason = whyInactive(offer, now);
  return reason && (reason === 'unavailable' || !before || choosesLowerImageVersion(choice))
    ? reason
    : undefined;
}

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
  const zone = zonesOf(pool).find((name) =>
    entriesOf(memberAt(zones.get(name), list)).includes(memberAt(entry, 'name')),
  );
  return zone === undefined ? undefined : { problem: 'zone', zone };
}

function machineTypeRefusal(
  { pool, before }: ImageChoice,
  type: MachineType | undefined,
  zones: Zones,
): TypeRefusal | undefined {
  if (before?.machineType === pool.machineType && before.architecture === pool.architecture) {
    return undefined;
  }
  if (type && type.architecture !== pool.architecture) {
    return { problem: 'architecture', architecture: type.architecture };
  }
  return typeRefusal(type?.entry, pool, zones, 'unavailableMachineTypes');
}

export const imageParams = ({ name, image }: Pool): Params => ({
  pool: name,
  image: image?.name ?? '',
  version: image?.version ?? '',
});
