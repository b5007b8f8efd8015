// Fills in the architecture and the machine image of each pool, as Gardener's API server does.
// Without a CloudProfile it guesses, and lists the field as unresolved.
import { toPlain, type CloudProfile, type Input, type Shoot } from '@gardener-inplace/api';
import { requireOptions } from '@gardener-inplace/api/internal';
import {
  findImageVersion,
  isOfferedFor,
  isUsableInPlace,
  readImageCatalog,
  type CatalogImage,
  type ImageVersion,
} from '../model/cloud-profile.js';
import {
  createReader,
  memberAt,
  membersOf,
  resolveSettings,
  type Settings,
  type ValidationOptions,
} from '../model/input.js';
import {
  defaultArchitecture,
  machineTypesIn,
  type MachineType,
  type MachineTypes,
} from '../model/machine-types.js';
import { isUnmanaged, readShoot, type Pool } from '../model/shoot.js';
import {
  beginsWith,
  highestVersion,
  isTooIncompleteToCompare,
  parseVersionPrefix,
  classifyVersion,
} from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { checkKinds, profileErrors, readProfile } from '../rules/kinds.js';
import {
  completionErrors,
  combineCompletions,
  mapPools,
  withValueAt,
  type Completion,
  type CompletionRule,
  type CompletionInputs,
} from './edits.js';

/** The image a pool ends up with, or why there is none. */
type ChosenImage =
  | { readonly ok: true; readonly name: string; readonly version: string }
  | {
      readonly ok: false;
      readonly problem: 'unknown-image' | 'no-image' | 'not-a-number' | 'no-version';
      readonly name: string;
    };

/** The Shoot with architectures and images filled in. Pools with errors are left unchanged. */
export interface DefaultedImages {
  readonly shoot: Shoot;
  readonly errors: readonly FieldError[];
}

/**
 * Fills in each pool's architecture and machine image from the CloudProfile. It picks the newest
 * suitable version, which for an in-place pool must support in-place updates. With `old`, a pool
 * that keeps its image keeps its version. A Shoot being deleted is left alone, and so are the
 * images of a self-hosted Shoot without managed infrastructure. `judgeShoot` does this for you.
 *
 * The newest version may be unreachable from the current one; `judgeShoot` reports that.
 *
 * @source Gardener, plugin/pkg/shoot/mutator
 */
export function defaultMachineImages(
  request: Input<{
    readonly shoot: Shoot;
    readonly old?: Shoot;
    readonly cloudProfile: CloudProfile;
  }>,
  options: ValidationOptions = {},
): DefaultedImages {
  const settings = resolveSettings(options);
  requireOptions('defaultMachineImages', request, [], ['shoot', 'cloudProfile']);
  const sent = readShoot(request.shoot, settings.vocabulary);
  const wrongKinds = checkKinds('Shoot', { shoot: request.shoot, old: request.old });
  const unchanged = (errors: readonly FieldError[]) => ({
    shoot: toPlain<Shoot>(request.shoot),
    errors,
  });
  if (wrongKinds.length > 0 || sent.isInDeletion || sent.pools.length === 0) {
    return unchanged(wrongKinds);
  }

  const whyNoProfile = profileErrors(request.shoot, request.cloudProfile);
  if (whyNoProfile.length > 0) return unchanged(whyNoProfile);

  const { cloudProfile } = readProfile(request.cloudProfile);
  const old = request.old ? readShoot(request.old, settings.vocabulary) : undefined;
  const { value, errors } = completeMachines(request.shoot, { sent, old, cloudProfile, settings });
  return { shoot: toPlain<Shoot>(value as Shoot), errors };
}

/** Completes the architecture and the image of every pool. */
export function completeMachines(
  shoot: unknown,
  { sent, old, cloudProfile, catalog, settings }: CompletionInputs,
): Required<Completion> {
  const types = machineTypesIn(cloudProfile);
  const skipsImages = sent.isInDeletion || isUnmanaged(sent);
  const wasUnmanaged = old !== undefined && isUnmanaged(old);
  let images: readonly CatalogImage[] | undefined = catalog?.images;

  const completeImage = (pool: Pool, before: Pool | undefined): Completion => {
    if (skipsImages) return { value: imageOf(pool) };

    // The server stores a pool without an image version only if its machines are unmanaged. Any
    // other old pool without one comes from a manifest, and so has no version to keep.
    const hasStoredVersion = before?.image?.name && !isTooIncompleteToCompare(before.image.version);
    const kept = hasStoredVersion || wasUnmanaged ? keepStoredImage(pool, before) : undefined;
    if (kept) return kept;
    if (cloudProfile === undefined) return guessImage(pool, before);

    // Reading all images is expensive, so it waits until a pool needs them.
    if (namesListedVersion(pool, cloudProfile)) return { value: imageOf(pool) };
    images ??= readImageCatalog(cloudProfile, settings).images;
    return completeImageFromProfile(pool, types.find(pool.machineType), images, settings);
  };

  const machines = sent.pools.map((pool) => {
    const before = old?.poolsByName.get(pool.name);
    const architecture =
      resolveArchitecture(pool, before, types) ??
      (cloudProfile === undefined ? undefined : defaultArchitecture);
    const image = completeImage({ ...pool, architecture }, before);
    const machine = memberAt(pool.worker, 'machine');
    if (image.errors) return { ...image, value: machine };

    const withArchitecture = withValueAt(machine, ['architecture'], architecture);
    return { ...image, value: withValueAt(withArchitecture, ['image'], image.value) };
  });
  return combineCompletions(
    mapPools(shoot, (pool, index) => withValueAt(pool, ['machine'], machines[index]?.value)),
    machines,
  );
}

/** Finds a pool's architecture, if it is known. Gardener: `defaultWorkerArchitectures`. */
function resolveArchitecture(
  pool: Pool,
  before: Pool | undefined,
  types: MachineTypes,
): string | undefined {
  if (pool.architecture !== undefined) return pool.architecture;
  if (types.areListed) return types.find(pool.machineType)?.architecture;
  // Without a list of machine types, a pool that keeps its type keeps its architecture.
  return before?.machineType === pool.machineType ? before.architecture : undefined;
}

/** Such a pool leaves nothing to fill in, even if its version looks incomplete, as 15.4 does. */
function namesListedVersion({ image }: Pool, cloudProfile: unknown): boolean {
  if (!image?.name || !image.version) return false;
  const offer = findImageVersion(
    cloudProfile,
    image.name,
    image.version,
    createReader(),
    new Map(),
  );
  return offer !== undefined;
}

const imageOf = ({ worker }: Pool): unknown => memberAt(worker, 'machine', 'image');

/**
 * Fills in the stored image or version if the pool omits it; undefined if the pool asks for another
 * image or version, or has none stored. Gardener: `ensureMachineImage`.
 */
function keepStoredImage(pool: Pool, before: Pool | undefined): Completion | undefined {
  if (!before?.image) return undefined;
  if (!pool.image) return { value: imageOf(before) };
  const { name, version } = before.image;
  const isSame =
    pool.image.name === name && (pool.image.version === '' || pool.image.version === version);
  return isSame ? { value: withValueAt(imageOf(pool), ['version'], version) } : undefined;
}

function completeImageFromProfile(
  pool: Pool,
  type: MachineType | undefined,
  images: readonly CatalogImage[],
  { now }: Settings,
): Completion {
  const chosen = chooseImage(pool, type, images, now);
  if (chosen.ok) {
    return { value: { ...membersOf(imageOf(pool)), name: chosen.name, version: chosen.version } };
  }
  const { architecture, image: { version = '' } = {} } = pool;
  const wanted = version === '' ? `for ${architecture}` : `beginning with ${version}`;
  const offered = images.map(({ name }) => name);
  const problem =
    chosen.problem === 'unknown-image' && offered.length === 0 ? 'no-images' : chosen.problem;
  const params = {
    problem,
    pool: pool.name,
    image: chosen.name,
    version,
    architecture,
    wanted,
    offered,
  };
  return { value: imageOf(pool), errors: completionErrors(imageFits, pool.path, version, params) };
}

/** Guesses the image when there is no CloudProfile, and lists the path that stays uncertain. */
function guessImage(pool: Pool, before: Pool | undefined): Completion {
  const value = imageOf(pool);
  const path = pool.path.child('machine', 'image');
  const { name = '', version = '' } = pool.image ?? {};
  const storedImage = before?.image;

  // If the old manifest left its image or version to the server, there is nothing to compare with.
  if (before && !storedImage?.name) return { value, unresolved: [path.toString()] };
  const omitsName = name === '';
  const unresolved = [(omitsName ? path : path.child('version')).toString()];
  if (storedImage && isTooIncompleteToCompare(storedImage.version)) return { value, unresolved };

  // A complete or unreadable version leaves nothing to guess.
  const prefix = parseImagePrefix(version);
  if (prefix === 'complete' || prefix === 'not-a-number') return { value };

  // A new pool or another image has no stored version to base a guess on.
  if (!storedImage) return { value, unresolved };
  if (!omitsName && name !== storedImage.name) return { value, unresolved };

  if (beginsWith(storedImage.version, prefix)) {
    const guess = { ...membersOf(value), name: storedImage.name, version: storedImage.version };
    return { value: guess, unresolved };
  }
  // A different prefix is an upgrade or a downgrade however it is completed, so the rules can judge
  // it if the image is named.
  return omitsName ? { value, unresolved } : { value };
}

/** Unlike a Kubernetes version, the beginning of an image version may have a leading `v`. */
const parseImagePrefix = (version: string): ReturnType<typeof parseVersionPrefix> =>
  parseVersionPrefix(version.replace(/^v/, ''));

/** Picks the highest version that is not a preview. A deprecated version is the last resort. */
const pickDefaultVersion = (
  versions: readonly ImageVersion[],
  now: number | undefined,
): string | undefined => {
  const offered = versions.filter((version) => classifyVersion(version, now) !== 'preview');
  return (
    highestVersion(offered.filter((version) => classifyVersion(version, now) !== 'deprecated')) ??
    highestVersion(offered)
  );
};

/**
 * Completes the image a pool asks for. Gardener: `getDefaultMachineImage`. Like the server, it may
 * choose a version that has expired or is out of reach, which the admission rules then refuse.
 */
export function chooseImage(
  pool: Pool,
  type: MachineType | undefined,
  images: readonly CatalogImage[],
  now: number | undefined,
): ChosenImage {
  const { name = '', version = '' } = pool.image ?? {};
  const hasArchitecture = (offer: ImageVersion): boolean =>
    isOfferedFor(offer, pool.architecture ?? defaultArchitecture);
  // The server accepts an image that has the architecture or that the machine type can run. Without
  // capabilities a known machine type can run every image, so its pool always gets the first one.
  const canBeDefault = ({ versions }: CatalogImage): boolean =>
    versions.some((offer) => hasArchitecture(offer) || type?.canRun(offer));
  const image = images.find((each) => (name === '' ? canBeDefault(each) : each.name === name));
  if (!image) return { ok: false, problem: name === '' ? 'no-image' : 'unknown-image', name };

  const isListed =
    name !== '' && version !== '' && image.versions.some((offer) => offer.version === version);
  const prefix = isListed ? 'complete' : parseImagePrefix(version);
  if (prefix === 'complete') return { ok: true, name, version };
  if (prefix === 'not-a-number') return { ok: false, problem: prefix, name: image.name };
  const candidates = image.versions
    .filter((offer) => hasArchitecture(offer) && (type?.canRun(offer) ?? true))
    .filter(
      (offer) => (!pool.isInPlace || isUsableInPlace(offer)) && beginsWith(offer.version, prefix),
    );
  const chosen = pickDefaultVersion(candidates, now);
  return chosen === undefined
    ? { ok: false, problem: 'no-version', name: image.name }
    : { ok: true, name: image.name, version: chosen };
}

/**
 * A pool that omits its image or version gets one from the CloudProfile, and cannot be stored
 * without it.
 */
export const imageFits: CompletionRule = {
  id: 'M-01',
  sentence: 'Every pool finds a machine image that fits.',
  condition:
    'Invalid at the pool when the image is unknown, or none of its versions has the given beginning and fits the machine type and the update strategy.',
  exceptions: 'Shoots in deletion; self-hosted Shoots without managed infrastructure.',
  source: 'getDefaultMachineImage; checked while defaults are filled in',
  messages: {
    'M-01/unknown-image': 'the CloudProfile has no image "{image}"; choose one of: {offered}',
    'M-01/no-images':
      'the CloudProfile lists no images; add "{image}" to it, or use another profile',
    'M-01/no-image':
      'the CloudProfile has no image for {architecture}; choose a machine type of another architecture',
    'M-01/not-a-number':
      'the image version "{version}" is neither complete nor the beginning of one; write it like 1877.3.0, 1877.3 or 1877',
    'M-01/no-version':
      'image {image} has no version {wanted} that fits the machine type and update strategy of this pool; name an image and a version that the CloudProfile lists',
  },
};
