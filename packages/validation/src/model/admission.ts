// Prepares the context for the admission rules, which check a Shoot against its CloudProfile. It
// looks up the machine type and image of each pool once, and notes the first check that fails.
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
  type Contradiction,
  type InputProblems,
  type Settings,
  type ValidationOptions,
} from './input.js';
import { defaultArchitecture, type MachineType, type MachineTypes } from './machine-types.js';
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
import { whyInactive, type InactiveReason } from './versions.js';

/** A request to store a Shoot, with the profile it chooses from. */
export interface AdmissionRequest {
  readonly operation: 'create' | 'update' | 'delete';
  readonly old?: unknown;
  readonly shoot: unknown;
  readonly cloudProfile: unknown;
}

export interface AdmissionContext extends ImageRulesContext, Omit<Offers, 'findImage'> {
  /** Undefined when the Shoot is created. */
  readonly old: ShootView | undefined;
  readonly shoot: ShootView;
  readonly pools: readonly CheckedPool[];
}

/** The part of the context that the rules about machine images need. */
export interface ImageRulesContext extends InputProblems {
  readonly settings: Settings;
  /** The pools whose image has to be checked. */
  readonly choices: readonly ImageChoice[];
}

/** A pool, and the CloudProfile's entry for the image version that the pool asks for. */
export interface ImageChoice {
  readonly pool: Pool;
  /** The pool before the update; undefined for a new pool. */
  readonly before: Pool | undefined;
  /** Undefined if the CloudProfile does not list the image version. */
  readonly offer: ImageVersion | undefined;
}

/** A pool with the results of checking its machine against the CloudProfile. */
export interface CheckedPool extends ImageChoice {
  readonly machineType: MachineType | undefined;
  readonly typeRefusal: TypeRefusal | undefined;
  /** Whether the image rules apply to the pool. */
  readonly choosesImage: boolean;
  /**
   * The first check that fails; undefined if all pass. Gardener stops at that check, so the later
   * rules about the machine skip a refused pool.
   */
  readonly refused: 'type' | 'image' | 'capabilities' | undefined;
}

/** Why a pool can't have a machine type or volume type. */
export type TypeRefusal =
  | { readonly problem: 'unknown' | 'unusable' }
  | { readonly problem: 'zone'; readonly zone: string }
  | { readonly problem: 'architecture'; readonly architecture: string };

/** An admission request whose Shoots and options have been read. */
type ParsedRequest = Pick<AdmissionContext, 'old' | 'shoot' | 'settings'>;

/** Builds the context for the admission rules from a request. Accepts malformed input. */
export function readAdmissionContext(
  request: Partial<AdmissionRequest>,
  options: ValidationOptions,
): AdmissionContext {
  const settings = resolveSettings(options);
  const { operation } = request;

  const isEmptyUpdate =
    operation === 'update' && !changesSpecOrMetadata(request.old, request.shoot);
  if (operation === 'delete' || isEmptyUpdate) return buildEmptyContext(settings);

  const shoot = readShoot(request.shoot, settings.vocabulary);
  // An unknown operation is checked as a creation, which is the stricter choice.
  const old = operation === 'update' ? readShoot(request.old, settings.vocabulary) : undefined;
  return buildAdmissionContext({ old, shoot, settings }, request.cloudProfile);
}

/** Builds a context without pools or CloudProfile, in which no rule finds anything to refuse. */
function buildEmptyContext(settings: Settings): AdmissionContext {
  const emptyShoot = readShoot({ spec: {} }, settings.vocabulary);
  return buildAdmissionContext({ old: undefined, shoot: emptyShoot, settings }, undefined);
}

/**
 * Builds the context for the admission rules from Shoots that have been read already.
 *
 * @param offers lets a caller that checks many variants of a Shoot read the CloudProfile only once
 */
export function buildAdmissionContext(
  request: ParsedRequest,
  cloudProfile: unknown,
  offers = offersIn(cloudProfile, regionOf(request.shoot)),
): AdmissionContext {
  const { old, shoot, settings } = request;
  const { machineTypes, regions, zones, kubernetes, activeKubernetes } = offers;
  const managesImages = !isUnmanaged(shoot);
  const pools = shoot.pools.map((pool) =>
    checkPool(lookUpImage(pool, old, offers), offers, { managesImages, now: settings.now }),
  );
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
    activeKubernetes,
    pools,
    choices,
    defects: shoot.defects,
    contradictions: listContradictions(request, choices),
  };
}

/** Pairs a pool with its stored state and with the CloudProfile's entry for its image. */
function lookUpImage(pool: Pool, old: ShootView | undefined, offers: Offers): ImageChoice {
  const storedPool = old?.poolsByName.get(pool.name);
  return {
    pool: withArchitecture(pool, offers.machineTypes),
    before: storedPool && withArchitecture(storedPool, offers.machineTypes),
    offer: offers.findImage(pool.image?.name ?? '', pool.image?.version ?? ''),
  };
}

/** Gives a pool that names no architecture the architecture of its machine type. */
function withArchitecture(pool: Pool, machineTypes: MachineTypes): Pool {
  if (pool.architecture !== undefined) return pool;
  const architecture = machineTypes.find(pool.machineType)?.architecture ?? defaultArchitecture;
  return { ...pool, architecture };
}

/** Checks the machine type, then the image, and then whether the type can run the image. */
function checkPool(
  choice: ImageChoice,
  { machineTypes, zones }: Offers,
  { managesImages, now }: { readonly managesImages: boolean; readonly now: number | undefined },
): CheckedPool {
  const { pool, before, offer } = choice;
  const machineType = machineTypes.find(pool.machineType);
  const refusal = machineTypes.areListed
    ? findMachineTypeRefusal(choice, machineType, zones)
    : undefined;
  // An unchanged image is not checked again, even if the CloudProfile has withdrawn it since.
  const choosesImage = managesImages && !refusal && !keepsImageAndArchitecture(choice);

  let refused: CheckedPool['refused'];
  if (refusal) refused = 'type';
  else if (choosesImage && isImageRefused(choice, now)) refused = 'image';
  else if (offer && machineType?.canRun(offer) === false) refused = 'capabilities';

  return { pool, before, offer, machineType, typeRefusal: refusal, choosesImage, refused };
}

/** Lists the fields of the Shoot and of its chosen images on which the vocabularies disagree. */
function listContradictions(
  { shoot, settings }: ParsedRequest,
  choices: readonly ImageChoice[],
): readonly Contradiction[] {
  const contradictions = shoot.conflicts.map((conflict) =>
    contradictionAt(undefined, conflict, settings.vocabulary),
  );
  for (const { pool, offer } of choices) {
    for (const { detail, help } of offer?.conflicts ?? []) {
      contradictions.push({ path: pool.path.child('machine', 'image'), detail, help });
    }
  }
  return contradictions;
}

/** Says why the pool can't have its machine type. A pool may keep the type that it already has. */
function findMachineTypeRefusal(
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
  return findTypeRefusal(type?.entry, pool, zones, 'unavailableMachineTypes');
}

/**
 * Says why the pool can't have a machine type or volume type; undefined if it can.
 *
 * @param entry the CloudProfile's entry for the type; undefined if the type is not listed
 * @param zoneField the field in which a zone lists the types that it lacks
 */
export function findTypeRefusal(
  entry: unknown,
  pool: Pool,
  zones: Zones,
  zoneField: 'unavailableMachineTypes' | 'unavailableVolumeTypes',
): TypeRefusal | undefined {
  if (entry === undefined) return { problem: 'unknown' };
  if (memberAt(entry, 'usable') === false) return { problem: 'unusable' };
  const zone = zonesOf(pool).find((name) =>
    entriesOf(memberAt(zones.get(name), zoneField)).includes(memberAt(entry, 'name')),
  );
  return zone === undefined ? undefined : { problem: 'zone', zone };
}

const isImageRefused = (choice: ImageChoice, now: number | undefined): boolean =>
  !choice.offer || lacksInPlaceSupport(choice) || whyImageUnavailable(choice, now) !== undefined;

/** Whether an in-place pool asks for an image version that it can't start on or be updated to. */
export function lacksInPlaceSupport({ pool, before, offer }: ImageChoice): boolean {
  if (!offer || !pool.isInPlace) return false;
  return before ? !isReachableFrom(offer, before.image?.version ?? '') : !isUsableInPlace(offer);
}

/** Says why a listed image version is not available to the pool; undefined if it is available. */
export function whyImageUnavailable(
  choice: ImageChoice,
  now: number | undefined,
): 'architecture' | InactiveReason | undefined {
  const { pool, before, offer } = choice;
  if (!offer) return undefined;
  if (!isOfferedFor(offer, pool.architecture ?? defaultArchitecture)) return 'architecture';

  const reason = whyInactive(offer, now);
  if (reason === undefined || reason === 'unavailable') return reason;

  // The version has expired. An existing pool may still move up to it, because forced maintenance
  // updates have to. Gardener: `validateMachineImagesConstraints`.
  const isAllowed = before !== undefined && !isImageDowngrade(choice);
  return isAllowed ? undefined : reason;
}

function isImageDowngrade({ pool, before }: ImageChoice): boolean {
  const comparison = comparisonResult(pool.image?.version ?? '', '<', before?.image?.version ?? '');
  return comparison.ok && comparison.value;
}

const keepsImageAndArchitecture = ({ pool, before }: ImageChoice): boolean =>
  before !== undefined &&
  before.architecture === pool.architecture &&
  isSamePoolImage(before.image, pool.image);

/** Whether two images have the same name, version and provider configuration. */
export function isSamePoolImage(
  before: PoolImage | undefined,
  image: PoolImage | undefined,
): boolean {
  if (before?.name !== image?.name || before?.version !== image?.version) return false;
  if (before?.providerConfig === image?.providerConfig) return true;
  // `semanticallyEqual` needs the field's name to know that it must compare the content literally.
  return semanticallyEqual(
    { providerConfig: before?.providerConfig },
    { providerConfig: image?.providerConfig },
  );
}

/** Whether an update changes the spec or the metadata. Admission skips any other update. */
export const changesSpecOrMetadata = (old: unknown, shoot: unknown): boolean =>
  ['spec', 'metadata'].some(
    (part) => !semanticallyEqual(memberAt(old, part), memberAt(shoot, part)),
  );

/** `spec.region`; empty when absent. */
export const regionOf = (shoot: ShootView | undefined): string =>
  textOf(memberAt(shoot?.spec, 'region')) ?? '';

/** The values for a message about a pool's image. */
export const imageParams = ({ name, image }: Pool): Params => ({
  pool: name,
  image: image?.name ?? '',
  version: image?.version ?? '',
});
