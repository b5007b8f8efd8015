// Lists the image and Kubernetes versions that a form can offer for a Shoot, and says for each
// whether it may be chosen.
import { toPlain, type CloudProfile } from '@gardener-inplace/api';
import { minorSkipResult } from '@gardener-inplace/api/internal';
import type { ShootRule, UserInfo } from '../custom-rule.js';
import { withValueAt } from '../defaulting/edits.js';
import { isReachableFrom, readImageCatalog, type KubernetesOffer } from '../model/cloud-profile.js';
import { memberAt } from '../model/input.js';
import { readShoot, type Pool } from '../model/shoot.js';
import { readProfile } from '../rules/kinds.js';
import { requireValidOptions } from '../verdict/mistakes.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { prepareForm, type CreateChooser, type Form } from './choice-judges.js';
import { judgeOffers, type VersionChoice } from './choice-list.js';
import { requireValidRequest, selectStoredShoot } from './mistakes.js';
import {
  findOpenVersions,
  findProfileProblem,
  findRequestProblem,
  findShootProblem,
} from './problems.js';
import {
  controlPlaneField,
  imageField,
  poolVersionField,
  type VersionField,
} from './version-fields.js';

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

/**
 * Lists every image and Kubernetes version of a CloudProfile for a Shoot and one of its pools:
 * whether it may be chosen, why not, and the path if it takes several updates. Each answer is that
 * of `judgeShoot` with `{ unknownFields: 'ignore' }` for `shoot` with that one field changed. The
 * Shoot is not checked against its schema, which keeps the bundle of a form small.
 *
 * @throws TypeError if `shoot`, `cloudProfile` or `now` is missing, a key or an option is misspelt,
 *   a new Shoot comes with `old`, or `operation` is needed. Malformed objects give a `problem`.
 * @example
 * const { images } = versionChoices(
 *   { old: stored, shoot: draft, pool: 'workers', cloudProfile },
 *   { now: new Date() },
 * );
 * images.filter(({ allowed }) => allowed).map(({ name, version }) => `${name} ${version}`);
 *
 * const { controlPlane } = versionChoices(
 *   { operation: 'CREATE', shoot: draft, cloudProfile },
 *   { now: new Date() },
 * );
 */
export function versionChoices(
  request: {
    /**
     * `CREATE` says that no Shoot is stored yet, and that `shoot` is the draft of a new one.
     * Required unless you pass `old`, or `shoot` comes from a server: it has a `uid`, a
     * `resourceVersion`, a `creationTimestamp` or a status. The default is then `UPDATE`.
     */
    readonly operation?: 'CREATE' | 'UPDATE' | undefined;
    /**
     * The stored Shoot or, with `old` or `CREATE`, the form's draft. Undefined while it loads,
     * which gives a `problem`.
     */
    readonly shoot: unknown;
    /** The stored Shoot, if `shoot` is the draft of an update. */
    readonly old?: unknown;
    /** The name of the pool. Without it, only `controlPlane` has choices. */
    readonly pool?: string | undefined;
    /** The profile that the Shoot names. Undefined while it loads, which gives a `problem`. */
    readonly cloudProfile: unknown;
    /** Who fills in the form. Only custom rules read it. */
    readonly userInfo?: UserInfo | undefined;
  },
  options: Pick<
    JudgeShootOptions<ShootRule>,
    'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'
  >,
): VersionChoices {
  requireValidRequest(request, options);
  const settings = requireValidOptions(options);
  const { vocabulary } = settings;

  const old = toPlain(request.old) ?? undefined;
  const shoot = toPlain(request.shoot);
  const poolName = request.pool ?? undefined;
  // The draft gets the stored status. Its own is missing, or dates from when the form was opened.
  const draft = readShoot(
    old === undefined ? shoot : withValueAt(shoot, ['status'], memberAt(old, 'status')),
    vocabulary,
  );

  const draftProblem = findRequestProblem(request, draft, poolName);
  if (draftProblem) return { ...noChoices, problem: draftProblem };

  const stored = old === undefined ? selectStoredShoot(request, draft) : readShoot(old, vocabulary);
  const storedProblem = stored && findShootProblem(stored, 'the stored Shoot');
  if (storedProblem) return { ...noChoices, problem: storedProblem };

  const cloudProfile = readProfile(request.cloudProfile).cloudProfile as CloudProfile;
  const catalog = readImageCatalog(cloudProfile, settings);
  return listChoices(
    { stored, draft, cloudProfile, catalog, userInfo: request.userInfo, options, settings },
    poolName === undefined ? undefined : draft.poolsByName.get(poolName),
  );
}

const noChoices = { images: [], kubernetes: [], controlPlane: [] };

function listChoices(form: Form, pool: Pool | undefined): VersionChoices {
  const { stored, catalog } = form;
  const createChooser = prepareForm(form);
  const listKubernetes = (field: VersionField<KubernetesOffer>) =>
    listKubernetesVersions(form, field, createChooser);

  // A list stays empty if the stored Shoot leaves open the version that its choices are compared
  // with. A new Shoot has no such version.
  const storedPool = pool === undefined ? undefined : stored?.poolsByName.get(pool.name);
  const open = stored === undefined ? {} : findOpenVersions(stored, storedPool);

  return {
    images: pool && !open.images ? listImages(form, pool, createChooser) : [],
    kubernetes: pool && !open.kubernetes ? listKubernetes(poolVersionField(pool)) : [],
    controlPlane: open.controlPlane ? [] : listKubernetes(controlPlaneField),
    // Only one problem is reported. `kubernetes` also covers an open control plane version.
    problem: findProfileProblem(catalog, pool) ?? open.images ?? open.kubernetes,
  };
}

function listImages(
  form: Form,
  pool: Pool,
  createChooser: CreateChooser,
): readonly ImageVersionChoice[] {
  const { draft, catalog } = form;
  const field = imageField(pool);
  // Of duplicate entries, only the one that the rules look up is listed.
  const offers = catalog.versions
    .filter(({ image, version }) => image !== '' && version !== '')
    .filter((offer) => catalog.find(offer.image, offer.version) === offer);

  const choices = judgeOffers(form, {
    offers,
    isCurrent: (offer) => field.has(draft, offer),
    choose: createChooser(field),
    isNear: (from, to) => isReachableFrom(to, from),
  });
  return choices.map((choice, index) => ({ name: offers[index]?.image ?? '', ...choice }));
}

function listKubernetesVersions(
  form: Form,
  field: VersionField<KubernetesOffer>,
  createChooser: CreateChooser,
): readonly VersionChoice[] {
  return judgeOffers(form, {
    offers: listDistinctOffers(form.catalog.kubernetes),
    isCurrent: (offer) => field.has(form.draft, offer),
    choose: createChooser(field),
    isNear: (from, to) => {
      const skipsMinor = minorSkipResult(from, to.version);
      return skipsMinor.ok && !skipsMinor.value;
    },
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
