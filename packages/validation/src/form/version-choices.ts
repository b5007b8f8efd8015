// Lists the image and Kubernetes versions that a form can offer for a Shoot, and says for each
// whether it may be chosen.
import { toPlain } from '@gardener-inplace/api';
import { minorSkipResult } from '@gardener-inplace/api/internal';
import type { ShootRule } from '../custom-rule.js';
import { withControlPlaneVersion, withImage, withPoolVersion } from '../defaulting/chosen-shoot.js';
import { withValueAt } from '../defaulting/edits.js';
import { regionOf } from '../model/admission.js';
import {
  isReachableFrom,
  readImageCatalog,
  type ImageCatalog,
  type KubernetesOffer,
} from '../model/cloud-profile.js';
import { memberAt, resolveSettings } from '../model/input.js';
import { offersIn } from '../model/offers.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { classifyVersion } from '../model/versions.js';
import { readRequest } from '../rules/kinds.js';
import { requireValidOptions } from '../verdict/mistakes.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import {
  createNewShootJudge,
  createUpdateJudge,
  prepareDraftUpdate,
  type ChoiceOptions,
  type Judge,
  type VersionField,
} from './choice-judges.js';
import { judgeOffers, type VersionChoice } from './choice-list.js';
import { requireValidRequest } from './mistakes.js';
import {
  findKindProblem,
  findOpenVersions,
  findProfileProblem,
  findRequestProblem,
  findShootProblem,
} from './problems.js';

export type { VersionChoice };

/** A version of a machine image. */
export interface ImageVersionChoice extends VersionChoice {
  /** Name of the image, such as `gardenlinux`. */
  readonly name: string;
}

/** Every version of the CloudProfile, in its order, for each field that takes one. */
export interface VersionChoices {
  /** For the pool's `machine.image`. Empty if the request names no pool. */
  readonly images: readonly ImageVersionChoice[];
  /**
   * For the pool's own `kubernetes.version`, which is never ahead of the control plane. Empty if
   * the request names no pool.
   */
  readonly kubernetes: readonly VersionChoice[];
  /** For `spec.kubernetes.version`, which also moves every pool that has no version of its own. */
  readonly controlPlane: readonly VersionChoice[];
  /**
   * Why choices are missing. With `VERSION_OPEN` and `PROFILE_UNREADABLE`, the lists keep what
   * could be judged. Otherwise they are empty.
   */
  readonly problem:
    | {
        readonly code:
          | 'SHOOT_UNREADABLE'
          | 'NO_POOL'
          | 'NO_PROFILE'
          | 'WRONG_PROFILE'
          | 'PROFILE_UNREADABLE'
          | 'VERSION_OPEN';
        readonly detail: string;
      }
    | undefined;
}

/** The objects of a request, once they are known to be readable. */
interface FormObjects {
  /** Undefined for a new Shoot. */
  readonly stored: ShootView | undefined;
  readonly draft: ShootView;
  readonly pool: Pool | undefined;
  readonly cloudProfile: unknown;
}

/** What the three lists of choices have in common. */
interface ListContext {
  /** Undefined for a new Shoot. */
  readonly stored: ShootView | undefined;
  readonly draft: ShootView;
  readonly catalog: ImageCatalog;
  readonly now: number | undefined;
  readonly createJudge: (field: VersionField) => Judge;
}

/**
 * Lists every image and Kubernetes version of a CloudProfile for a Shoot and one of its pools:
 * whether it may be chosen, why not, and the path if it takes several updates. Each answer is that
 * of `judgeShoot` with `{ unknownFields: 'ignore' }` for `shoot` with that one field changed. The
 * Shoot is not checked against its schema, and only a new Shoot gets the server's defaults.
 *
 * ```ts
 * const { images } = versionChoices({ shoot, pool: 'workers', cloudProfile }, { now: new Date() });
 * images.filter(({ allowed }) => allowed).map(({ name, version }) => `${name} ${version}`);
 *
 * const { controlPlane } = versionChoices(
 *   { operation: 'CREATE', shoot: draft, cloudProfile },
 *   { now: new Date() },
 * );
 * ```
 * @throws TypeError if `shoot`, `cloudProfile` or `now` is missing, a key or an option is misspelt,
 *   or a new Shoot comes with `old`. Malformed objects never throw.
 */
export function versionChoices(
  request: {
    /**
     * `CREATE` says that no Shoot is stored yet, and that `shoot` is the draft of a new one.
     * Default: `UPDATE`.
     */
    readonly operation?: 'CREATE' | 'UPDATE' | undefined;
    /**
     * The stored Shoot or, with `old` or `CREATE`, the form's draft. Undefined while it loads,
     * which gives a `problem`.
     */
    readonly shoot: unknown;
    /**
     * The stored Shoot, if `shoot` is the draft of an update. Default: `shoot`, so pass no draft
     * until this has loaded.
     */
    readonly old?: unknown;
    /** The name of the pool. Without it, only `controlPlane` has choices. */
    readonly pool?: string | undefined;
    /** The profile that the Shoot names. Undefined while it loads, which gives a `problem`. */
    readonly cloudProfile: unknown;
  },
  options: Pick<
    JudgeShootOptions<ShootRule>,
    'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'
  >,
): VersionChoices {
  requireValidRequest(request, options);
  const { vocabulary } = requireValidOptions(options);

  const old = toPlain(request.old) ?? undefined;
  const shoot = toPlain(request.shoot);
  const poolName = request.pool ?? undefined;
  const stored = readShoot(old ?? shoot, vocabulary);
  // The draft gets the stored status. Its own is missing, or dates from when the form was opened.
  const draft =
    old === undefined
      ? stored
      : readShoot(withValueAt(shoot, ['status'], memberAt(old, 'status')), vocabulary);

  const { cloudProfile, errors } = readRequest(request);
  const problem =
    findKindProblem(errors, cloudProfile) ??
    findRequestProblem(draft, poolName, cloudProfile) ??
    findShootProblem(stored, 'the stored Shoot');
  if (problem) return { images: [], kubernetes: [], controlPlane: [], problem };

  const pool = poolName === undefined ? undefined : draft.poolsByName.get(poolName);
  return listChoices(
    { stored: request.operation === 'CREATE' ? undefined : stored, draft, pool, cloudProfile },
    options,
  );
}

function listChoices(form: FormObjects, options: ChoiceOptions): VersionChoices {
  const { stored, pool } = form;
  const context = createListContext(form, options);

  // A list stays empty if the stored Shoot leaves open the version that its choices are compared
  // with. A new Shoot has no such version.
  const storedPool = pool === undefined ? undefined : stored?.poolsByName.get(pool.name);
  const openVersions = stored === undefined ? {} : findOpenVersions(stored, storedPool);

  return {
    images: pool && !openVersions.images ? listImages(pool, context) : [],
    kubernetes: pool && !openVersions.kubernetes ? listPoolVersions(pool, context) : [],
    controlPlane: openVersions.controlPlane ? [] : listControlPlaneVersions(context),
    // Only one problem is reported. `kubernetes` also covers an open control plane version.
    problem: findProfileProblem(context.catalog) ?? openVersions.images ?? openVersions.kubernetes,
  };
}

function createListContext(
  { stored, draft, cloudProfile }: FormObjects,
  options: ChoiceOptions,
): ListContext {
  const settings = resolveSettings(options);
  const catalog = readImageCatalog(cloudProfile, settings);
  const common = { stored, draft, catalog, now: settings.now };
  if (stored === undefined) {
    return { ...common, createJudge: () => createNewShootJudge(cloudProfile, options) };
  }

  const offers = {
    ...offersIn(cloudProfile, regionOf(draft)),
    findImage: catalog.find,
    kubernetes: catalog.kubernetes,
  };
  const draftUpdate = prepareDraftUpdate(stored, draft, offers, options);
  return { ...common, createJudge: (field) => createUpdateJudge(draftUpdate, field) };
}

function listImages(pool: Pool, context: ListContext): readonly ImageVersionChoice[] {
  const { stored, draft, catalog, now } = context;
  // Of duplicate entries, only the one that the rules look up is listed.
  const offers = catalog.versions
    .filter(({ image, version }) => image !== '' && version !== '')
    .filter((offer) => catalog.find(offer.image, offer.version) === offer);

  const choices = judgeOffers({
    offers,
    stored,
    draft,
    judge: context.createJudge({ kind: 'image' }),
    classify: (offer) => classifyVersion(offer, now),
    isNear: (from, to) => isReachableFrom(to, from),
    choose: ({ image: name, version }) => {
      const isCurrent = name === pool.image?.name && version === pool.image.version;
      return isCurrent ? draft : withImage(draft, pool, name, version);
    },
  });
  return choices.map((choice, index) => ({ name: offers[index]?.image ?? '', ...choice }));
}

function listPoolVersions(pool: Pool, context: ListContext): readonly VersionChoice[] {
  return listKubernetesVersions(context, {
    read: (shoot) => shoot.pools[pool.index]?.version,
    write: (shoot, version) => withPoolVersion(shoot, pool, version),
  });
}

function listControlPlaneVersions(context: ListContext): readonly VersionChoice[] {
  return listKubernetesVersions(context, {
    read: (shoot) => shoot.version,
    write: withControlPlaneVersion,
  });
}

/** Reads and writes one of the Kubernetes versions of a Shoot. */
interface KubernetesField {
  readonly read: (shoot: ShootView) => string | undefined;
  readonly write: (shoot: ShootView, version: string) => ShootView;
}

function listKubernetesVersions(
  { stored, draft, catalog, now, createJudge }: ListContext,
  { read, write }: KubernetesField,
): readonly VersionChoice[] {
  return judgeOffers({
    offers: listDistinctOffers(catalog.kubernetes),
    stored,
    draft,
    judge: createJudge({ kind: 'kubernetes', read }),
    classify: (offer) => classifyVersion(offer, now),
    isNear: (from, to) => {
      const skipsMinor = minorSkipResult(from, to.version);
      return skipsMinor.ok && !skipsMinor.value;
    },
    choose: ({ version }) => (version === read(draft) ? draft : write(draft, version)),
  });
}

/** Keeps the first entry for each version, and drops the entries that have no version. */
function listDistinctOffers(offers: readonly KubernetesOffer[]): readonly KubernetesOffer[] {
  const byVersion = new Map<string, KubernetesOffer>();
  for (const offer of offers) {
    if (offer.version !== '' && !byVersion.has(offer.version)) byVersion.set(offer.version, offer);
  }
  return [...byVersion.values()];
}
