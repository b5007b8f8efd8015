import { requireOptions, minorSkipResult, toPlain } from '@gardener-inplace/api';
import type { ShootRule } from '../custom-rule.js';
import { untyped } from '../custom-rule.js';
import { withControlPlaneVersion, withImage, withPoolVersion } from '../defaulting/chosen-shoot.js';
import { withValueAt } from '../defaulting/edits.js';
import { buildAdmission, isTouched, regionOf } from '../model/admission.js';
import {
  isReachableFrom,
  readImageCatalog,
  type ImageVersion,
  type KubernetesOffer,
} from '../model/cloud-profile.js';
import { memberAt, resolveSettings } from '../model/input.js';
import { offersIn, type Offers } from '../model/offers.js';
import { buildShootUpdate } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { classifyVersion, type Expirable } from '../model/versions.js';
import { runBlocks, runRules, type FieldError } from '../rule.js';
import { readRequest } from '../rules/kinds.js';
import { admissionRules, shootUpdateRules } from '../rules/shoot-rules.js';
import { providerRules } from '../rules/shoot/providers.js';
import { forAnyRelease } from '../verdict/any-release.js';
import { requireValidOptions } from '../verdict/mistakes.js';
import type { JudgeShootOptions } from '../verdict/request.js';
import { creationErrors } from '../verdict/steps.js';
import { judgeOffers, type VersionChoice } from './choice-list.js';
import { createRunners, type Subject } from './choice-rules.js';
import {
  findOpenVersions,
  findRequestProblem,
  unreadableOffers,
  unreadableShoot,
  wrongKind,
} from './problems.js';
import { toChoiceReason, type ChoiceReason } from './reasons.js';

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

type Options = Pick<
  JudgeShootOptions<ShootRule>,
  'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'
>;

/** Returns the reasons against changing `old` into `shoot`. */
type Judge = (old: ShootView, shoot: ShootView) => readonly ChoiceReason[];

/**
 * Returns the judge for the versions of one field. `versionIn` reads that field if it is a
 * Kubernetes version.
 */
type Judges = (subject: Subject, versionIn: (shoot: ShootView) => string | undefined) => Judge;

/** The defaults of a new Shoot depend on its versions, so each choice gets a verdict of its own. */
function creationJudges(cloudProfile: unknown, options: Options): Judges {
  const judge: Judge = (_old, shoot) =>
    creationErrors(shoot.object, cloudProfile, options).map(toChoiceReason);
  return () => judge;
}

/** The steps of `judgeShoot` for an update to the draft with another version in one field. */
function updateJudges(
  stored: ShootView,
  draft: ShootView,
  offers: Offers,
  options: Options,
): Judges {
  const settings = resolveSettings(options);
  const drafted = buildShootUpdate(stored, draft, settings);
  const createUpdateRunner = createRunners(shootUpdateRules, drafted, settings.strict);
  const createAdmissionRunner = createRunners(
    admissionRules,
    buildAdmission(drafted, offers.cloudProfile, offers),
    settings.strict,
  );
  const ofProvider = runRules(providerRules, drafted).map(toChoiceReason);
  const custom = untyped(options.rules ?? []);
  const accepted = new Map<ShootView, readonly FieldError[]>();
  // The runners would add what is wrong only in the draft.
  if (draft !== stored) {
    accepted.set(
      stored,
      runBlocks(shootUpdateRules, buildShootUpdate(stored, stored, settings), settings.strict),
    );
  }

  return (subject, versionIn) => {
    const runUpdate = createUpdateRunner(subject);
    const runAdmission = createAdmissionRunner(subject);
    const chosenIn = (shoot: ShootView): string | undefined =>
      shoot === draft ? undefined : versionIn(shoot);
    const findExistingErrors = (old: ShootView): readonly FieldError[] => {
      const errors =
        accepted.get(old) ?? runUpdate(chosenIn(old), buildShootUpdate(old, old, settings));
      accepted.set(old, errors);
      return errors;
    };
    return (old, shoot) => {
      const update = buildShootUpdate(old, shoot, settings);
      const errors = forAnyRelease(runUpdate(chosenIn(shoot), update), () =>
        findExistingErrors(old),
      );
      const refusals = runAdmission(
        chosenIn(shoot),
        buildAdmission(update, offers.cloudProfile, offers),
      );
      // A choice can take back the only edit of a draft.
      const isRefused =
        refusals.length > 0 &&
        (draft === stored ? old !== shoot : isTouched(old.object, shoot.object));
      return errors.concat(
        ofProvider,
        runRules(custom, update, settings.strict).map(toChoiceReason),
        isRefused ? refusals : [],
      );
    };
  };
}

/** The objects of a request, once they are known to be readable. */
interface Form {
  /** Undefined for a new Shoot. */
  readonly stored: ShootView | undefined;
  readonly draft: ShootView;
  readonly pool: Pool | undefined;
  readonly cloudProfile: unknown;
}

function listChoices(
  { stored, draft, pool, cloudProfile }: Form,
  options: Options,
): VersionChoices {
  const settings = resolveSettings(options);
  const catalog = readImageCatalog(cloudProfile, settings);
  const offers = {
    ...offersIn(cloudProfile, regionOf(draft)),
    findImage: catalog.find,
    kubernetes: catalog.kubernetes,
  };
  const createJudge = stored
    ? updateJudges(stored, draft, offers, options)
    : creationJudges(cloudProfile, options);
  const classify = (offer: Expirable) => classifyVersion(offer, settings.now);
  const common = { stored: stored ?? draft, draft, classify, hasPaths: stored !== undefined };
  const open = stored && findOpenVersions(stored, pool && stored.poolsByName.get(pool.name));

  function listImages(chosenPool: Pool): readonly ImageVersionChoice[] {
    const versions = catalog.versions.filter(
      (offer) => offer.image && offer.version && catalog.find(offer.image, offer.version) === offer,
    );
    const choices = judgeOffers<ImageVersion, ShootView>({
      ...common,
      offers: versions,
      judge: createJudge('image', () => undefined),
      isNear: (from, to) => isReachableFrom(to, from),
      choose: ({ image: name, version }) =>
        name === chosenPool.image?.name && version === chosenPool.image.version
          ? draft
          : withImage(draft, chosenPool, name, version),
    });
    return choices.map((choice, index) => ({ name: versions[index]?.image ?? '', ...choice }));
  }

  const listed = new Set(['']);
  const distinct = catalog.kubernetes.filter(
    ({ version }) => listed.size < listed.add(version).size,
  );
  const listKubernetes = (
    versionIn: (shoot: ShootView) => string | undefined,
    choose: (version: string) => ShootView,
  ): readonly VersionChoice[] =>
    judgeOffers<KubernetesOffer, ShootView>({
      ...common,
      offers: distinct,
      judge: createJudge('kubernetes', versionIn),
      isNear: (from, to) => {
        const skips = minorSkipResult(from, to.version);
        return skips.ok && !skips.value;
      },
      choose: ({ version }) => (version === versionIn(draft) ? draft : choose(version)),
    });
  const listPoolVersions = (chosenPool: Pool) =>
    listKubernetes(
      ({ pools }) => pools[chosenPool.index]?.version,
      (version) => withPoolVersion(draft, chosenPool, version),
    );
  const listControlPlaneVersions = () =>
    listKubernetes(
      ({ version }) => version,
      (version) => withControlPlaneVersion(draft, version),
    );

  return {
    images: pool && !open?.images ? listImages(pool) : [],
    kubernetes: pool && !open?.kubernetes ? listPoolVersions(pool) : [],
    controlPlane: open?.controlPlane ? [] : listControlPlaneVersions(),
    problem: unreadableOffers(catalog) ?? open?.images ?? open?.kubernetes,
  };
}

/** Keys that are likely to be meant as one of the optional keys. */
const requestKeyLookalikes = {
  old: /^(old|stored|previous)(Shoot|Object)?$/,
  pool: /^(pool|worker|workerPool)(Name)?$/,
};

/**
 * Throws for a mistake that would give a wrong answer. A component's other props may be among the
 * keys, so only clear slips count.
 */
function checkRequest(request: Parameters<typeof versionChoices>[0], options: Options): void {
  requireOptions('versionChoices', request, [], ['shoot', 'cloudProfile']);
  const { operation, old, pool } = request;
  if (typeof (pool ?? '') !== 'string') {
    throw new TypeError('versionChoices: "pool" must be the name of a pool');
  }
  for (const [name, lookalike] of Object.entries(requestKeyLookalikes)) {
    const slip =
      name in request ? undefined : Object.keys(request).find((key) => lookalike.test(key));
    if (slip !== undefined) {
      throw new TypeError(`versionChoices: unknown key "${slip}": did you mean "${name}"?`);
    }
  }
  if (operation === undefined && memberAt(options, 'operation') === 'CREATE') {
    throw new TypeError(
      'versionChoices: "operation" is not an option: pass it in the first argument, beside "shoot"',
    );
  }
  if (operation === 'CREATE' && old) {
    throw new TypeError(
      'versionChoices: a new Shoot has no "old": omit either "old" or "operation"',
    );
  }
  if (
    typeof operation === 'string' &&
    operation !== 'CREATE' &&
    operation.toUpperCase() === 'CREATE'
  ) {
    throw new TypeError(`versionChoices: unknown operation "${operation}": did you mean "CREATE"?`);
  }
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
  checkRequest(request, options);
  const { vocabulary } = requireValidOptions(options);
  const old = toPlain(request.old) ?? undefined;
  const shoot = toPlain(request.shoot);
  const poolName = request.pool ?? undefined;
  const stored = readShoot(old ?? shoot, vocabulary);
  // A draft has no status, or that of the moment when the form was opened.
  const draft =
    old === undefined
      ? stored
      : readShoot(withValueAt(shoot, ['status'], memberAt(old, 'status')), vocabulary);
  const { cloudProfile, errors } = readRequest(request);
  const problem =
    wrongKind(errors, cloudProfile) ??
    findRequestProblem(draft, poolName, cloudProfile) ??
    unreadableShoot(stored, 'the stored Shoot');
  if (problem) return { images: [], kubernetes: [], controlPlane: [], problem };
  const pool = poolName === undefined ? undefined : draft.poolsByName.get(poolName);
  return listChoices(
    { stored: request.operation === 'CREATE' ? undefined : stored, draft, pool, cloudProfile },
    options,
  );
}
