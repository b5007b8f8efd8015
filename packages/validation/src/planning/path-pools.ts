// Defines what the planner of an update path asks about the pools that take the path, and answers
// those questions for a request without a Shoot. path-shoot-pools.ts answers them for a Shoot.
import { chooseImage } from '../defaulting/machine-images.js';
import { buildAdmissionContext } from '../model/admission.js';
import type { ImageCatalog, ImageVersion } from '../model/cloud-profile.js';
import type { Settings } from '../model/input.js';
import { anyArchitecture } from '../model/machine-types.js';
import { offersIn, type Offers } from '../model/offers.js';
import { buildShootUpdate } from '../model/shoot-update.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import { runRules, type FieldError } from '../rule.js';
import {
  comparablePoolVersion,
  noMinorVersionSkip,
  noPoolDowngrade,
} from '../rules/shoot/kubernetes-versions.js';
import {
  comparableImageVersion,
  frozenImageName,
  noImageDowngrade,
} from '../rules/shoot/machine-stays.js';
import {
  imageAvailable,
  imageReachableInPlace,
  knownImage,
} from '../rules/shoot/offered-software.js';
import { isSameImage, type Image, type Violation } from './path-rules.js';
import type { PoolVersions } from './path-types.js';

/** One pool, or several pools that run the same versions and take a path together. */
export interface PathPools {
  readonly current: PoolVersions;
  readonly isInPlace: boolean;
  /** Whether the pools have a Kubernetes version of their own, apart from the control plane's. */
  readonly isPinned: boolean;
  /** Lists the rules for Shoots that one update of the pools breaks. */
  readonly judge: (from: PoolVersions, to: PoolVersions) => readonly Violation[];
  /** Whether the image does not fit the pools, whichever version they come from. */
  readonly refusesImage: (image: Image) => boolean;
  /**
   * Whether something other than their image keeps the pools from this Kubernetes version,
   * whichever version they come from.
   */
  readonly refusesKubernetes: (version: string) => boolean;
  /** Returns the version that the control plane needs while the pools run the given one. */
  readonly controlPlaneAt: (poolVersion: string) => string;
  /** Completes a partial image version, such as `1877.12`, as the API server does. */
  readonly completeImage: (image: Image) => ReturnType<typeof chooseImage>;
  /** Why Gardener may refuse a step that `judge` accepts. */
  readonly warnings: readonly string[];
}

/**
 * Describes an in-place pool of which only the versions are known. Only the rules that need nothing
 * but versions judge its updates.
 */
export function createPoolWithoutShoot(
  current: PoolVersions,
  catalog: ImageCatalog,
  settings: Settings,
): PathPools {
  // The pool's architecture is unknown, so every image counts as built for it.
  function findImage(name: string, version: string): ImageVersion | undefined {
    const offer = catalog.find(name, version);
    return offer === undefined ? undefined : forAnyArchitecture(offer);
  }
  const images = catalog.images.map(({ name, versions }) => ({
    name,
    versions: versions.map(forAnyArchitecture),
  }));
  // Without a profile and a region, `offersIn` offers nothing, so only images can be looked up.
  const offers = { ...offersIn(undefined, ''), findImage };

  return {
    current,
    isInPlace: true,
    isPinned: false,
    judge: (from, to) => judgeVersionChange(from, to, offers, settings),
    refusesImage: () => false,
    refusesKubernetes: () => false,
    controlPlaneAt: (poolVersion) => poolVersion,
    completeImage: (image) => {
      const pool = buildMinimalShoot({ ...current, image }).pools[0]!;
      const unknownMachineType = undefined;
      return chooseImage(pool, unknownMachineType, images, settings.now);
    },
    warnings: [
      'no Shoot was given, so these were not checked: architecture and machine type, container runtimes, the control plane and other pools, ' +
        'settings that a newer Kubernetes refuses, and a running update',
    ],
  };
}

function judgeVersionChange(
  from: PoolVersions,
  to: PoolVersions,
  offers: Offers,
  settings: Settings,
): readonly Violation[] {
  const update = buildShootUpdate(buildMinimalShoot(from), buildMinimalShoot(to), settings);
  const errors: FieldError[] = [];

  if (from.kubernetes !== to.kubernetes) {
    errors.push(...runRules([comparablePoolVersion, noPoolDowngrade, noMinorVersionSkip], update));
  }
  if (!isSameImage(from.image, to.image)) {
    errors.push(...runRules([frozenImageName, comparableImageVersion, noImageDowngrade], update));
  }
  const admission = buildAdmissionContext(update, undefined, offers);
  errors.push(...runRules([knownImage, imageReachableInPlace, imageAvailable], admission));

  // The fields are dropped, because they belong to a Shoot that the caller has never seen.
  return errors.map(({ rule, detail }) => ({ rule, detail }));
}

/** Builds a Shoot that has nothing but one in-place pool with these versions. */
function buildMinimalShoot({ kubernetes: version, image }: PoolVersions): ShootView {
  const workers = [{ updateStrategy: 'AutoInPlaceUpdate', machine: { image } }];
  return readShoot({ spec: { kubernetes: { version }, provider: { workers } } }, 'shipped');
}

const forAnyArchitecture = (offer: ImageVersion): ImageVersion => ({
  ...offer,
  architectures: [anyArchitecture],
});
