import { requireOptions, minorSkipResult, toPlain } from '@gardener-inplace/api';
import type { ShootRule } from '../custom-rule.js';
import { untyped } from '../custom-rule.js';
import { withControlPlaneVersion, withImage, withPoolVersion } from '../defaulting/chosen-shoot.js';
import { withValueAt } from '../defaulting/edits.js';
import { admissionOf, isTouched, regionOf } from '../model/admission.js';
import { isReachableFrom, readImageCatalog, type ImageVersion, type KubernetesOffer } from '../model/cloud-profile.js';
import { memberAt, settingsOf } from '../model/input.js';
import { offersIn, type Offers } from '../model/offers.js';
import { updateOf } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { stageOf, type Expirable } from '../model/versions.js';
import { runBlocks, runRules, type FieldError } from '../rule.js';
import { readRequest } from '../rules/kinds.js';
import { admissionRules, shootUpdateRules } from '../rules/shoot-rules.js';
import { providerRules } from '../rules/shoot/providers.js';
import { checkOptions, forAnyRelease, type JudgeShootOptions } from '../verdict.js';
import { choicesOf, type VersionChoice } from './choice-list.js';
import { runnersOf, type Subject } from './choice-rules.js';
import { openVersionsOf, problemOf, unreadableOffers, unreadableShoot, wrongKind } from './problems.js';
import { reasonOf, type ChoiceReason } from './reasons.js';

export type { VersionChoice };

/** A version of a machine image. */
export interface ImageVersionChoice extends VersionChoice {
  /** Name of the image, such as `gardenlinux`. */
  readonly name: string;
}

/** Every version of the CloudProfile, in its order, for each field that takes one. */
export interface VersionChoices {
  /** For the pool's `machine.image`. */
  readonly images: readonly ImageVersionChoice[];
  /** For the pool's own `kubernetes.version`, which is never ahead of the control plane. */
  readonly kubernetes: readonly VersionChoice[];
  /** For `spec.kubernetes.version`, which also moves every pool that has no version of its own. */
  readonly controlPlane: readonly VersionChoice[];
  /** Why choices are missing. With `VERSION_OPEN` and `PROFILE_UNREADABLE`, the lists keep what could be judged. Otherwise they are empty. */
  readonly problem:
    | {
        readonly code: 'SHOOT_UNREADABLE' | 'NO_POOL' | 'NO_PROFILE' | 'WRONG_PROFILE' | 'PROFILE_UNREADABLE' | 'VERSION_OPEN';
        readonly detail: string;
      }
    | undefined;
}

type Options = Pick<JudgeShootOptions<ShootRule>, 'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'>;

/** The steps of `judgeShoot` for the draft with another version in one field. `versionIn` reads that field if it is a Kubernetes version. */
function judgesOf(stored: ShootView, draft: ShootView, offers: Offers, options: Options) {
  const settings = settingsOf(options);
  const drafted = updateOf(stored, draft, settings);
  const updateRunnerOf = runnersOf(shootUpdateRules, drafted, settings.strict);
  const admissionRunnerOf = runnersOf(admissionRules, admissionOf(drafted, offers.cloudProfile, offers), settings.strict);
  const ofProvider = runRules(providerRules, drafted).map(reasonOf);
  const custom = untyped(options.rules ?? []);
  const accepted = new Map<ShootView, readonly FieldError[]>();
  // The runners would add what is wrong only in the draft.
  if (draft !== stored) accepted.set(stored, runBlocks(shootUpdateRules, updateOf(stored, stored, settings), settings.strict));

  return (subject: Subject, versionIn: (shoot: ShootView) => string | undefined) => {
    const runUpdate = updateRunnerOf(subject);
    const runAdmission = admissionRunnerOf(subject);
    const chosenIn = (shoot: ShootView): string | undefined => (shoot === draft ? undefined : versionIn(shoot));
    const errorsOf = (old: ShootView): readonly FieldError[] => {
      const errors = accepted.get(old) ?? runUpdate(chosenIn(old), updateOf(old, old, settings));
      accepted.set(old, errors);
      return errors;
    };
    return (old: ShootView, shoot: ShootView): readonly ChoiceReason[] => {
      const update = updateOf(old, shoot, settings);
      const errors = forAnyRelease(runUpdate(chosenIn(shoot), update), () => errorsOf(old));
      const refusals = runAdmission(chosenIn(shoot), admissionOf(update, offers.cloudProfile, offers));
      // A choice can take back the only edit of a draft.
      const isRefused = refusals.length > 0 && (draft === stored ? old !== shoot : isTouched(old.object, shoot.object));
      return errors.concat(ofProvider, runRules(custom, update, settings.strict).map(reasonOf), isRefused ? refusals : []);
    };
  };
}

function listChoices(stored: ShootView, draft: ShootView, pool: Pool, cloudProfile: unknown, options: Options): VersionChoices {
  const settings = settingsOf(options);
  const catalog = readImageCatalog(cloudProfile, settings);
  const offers = { ...offersIn(cloudProfile, regionOf(draft)), findImage: catalog.find, kubernetes: catalog.kubernetes };
  const judgeOf = judgesOf(stored, draft, offers, options);
  const common = { stored, draft, classify: (offer: Expirable) => stageOf(offer, settings.now) };
  const open = openVersionsOf(stored, stored.poolsByName.get(pool.name));

  const versions = catalog.versions.filter((offer) => offer.image && offer.version && catalog.find(offer.image, offer.version) === offer);
  const images = choicesOf<ImageVersion, ShootView>({
    ...common,
    offers: open.images ? [] : versions,
    judge: judgeOf('image', () => undefined),
    isNear: (from, to) => isReachableFrom(to, from),
    choose: ({ image: name, version }) =>
      name === pool.image?.name && version === pool.image.version ? draft : withImage(draft, pool, name, version),
  });

  const listed = new Set(['']);
  const distinct = catalog.kubernetes.filter(({ version }) => listed.size < listed.add(version).size);
  const kubernetes = (
    versionIn: (shoot: ShootView) => string | undefined,
    choose: (version: string) => ShootView,
  ): readonly VersionChoice[] =>
    choicesOf<KubernetesOffer, ShootView>({
      ...common,
      offers: distinct,
      judge: judgeOf('kubernetes', versionIn),
      isNear: (from, to) => {
        const skips = minorSkipResult(from, to.version);
        return skips.ok && !skips.value;
      },
      choose: ({ version }) => (version === versionIn(draft) ? draft : choose(version)),
    });
  return {
    images: images.map((choice, index) => ({ name: versions[index]?.image ?? '', ...choice })),
    kubernetes: open.kubernetes
      ? []
      : kubernetes(
          ({ pools }) => pools[pool.index]?.version,
          (version) => withPoolVersion(draft, pool, version),
        ),
    controlPlane: open.controlPlane
      ? []
      : kubernetes(
          ({ version }) => version,
          (version) => withControlPlaneVersion(draft, version),
        ),
    problem: unreadableOffers(catalog) ?? open.images ?? open.kubernetes,
  };
}

/**
 * Lists every image and Kubernetes version of a CloudProfile for one pool of a Shoot: whether it may be chosen, why not, and the
 * path if it takes several updates. Each answer is that of `judgeShoot` with `{ unknownFields: 'ignore', defaults: false }` for `shoot`
 * with that one field changed. The Shoot is not checked against its schema.
 *
 * ```ts
 * const { images } = versionChoices({ shoot, pool: 'workers', cloudProfile }, { now: new Date() });
 * images.filter(({ allowed }) => allowed).map(({ name, version }) => `${name} ${version}`);
 * ```
 * @throws TypeError if a key of the request or `now` is missing, or an option is misspelt. Malformed objects never throw.
 */
export function versionChoices(
  request: {
    /** The stored Shoot or, with `old`, the form's draft. Undefined while it loads, which gives a `problem`. */
    readonly shoot: unknown;
    /** The stored Shoot, if `shoot` is a draft. Default: `shoot`, so pass no draft until this has loaded. */
    readonly old?: unknown;
    /** The name of the pool. */
    readonly pool: string;
    /** The profile that the Shoot names. Undefined while it loads, which gives a `problem`. */
    readonly cloudProfile: unknown;
  },
  options: Pick<JudgeShootOptions<ShootRule>, 'now' | 'strict' | 'vocabulary' | 'rules' | 'featureGates'>,
): VersionChoices {
  requireOptions('versionChoices', request, ['pool'], ['shoot', 'cloudProfile']);
  if (typeof request.pool !== 'string') throw new TypeError('versionChoices: "pool" must be the name of a pool');
  // The draft would pass for the stored Shoot. A component's other props may be among the keys, so only clear slips are refused.
  const slip = 'old' in request ? undefined : Object.keys(request).find((key) => /^(old|stored|previous)(Shoot|Object)?$/.test(key));
  if (slip !== undefined) throw new TypeError(`versionChoices: unknown key "${slip}": did you mean "old"?`);
  const { vocabulary } = checkOptions(options);
  const old = toPlain(request.old) ?? undefined;
  const shoot = toPlain(request.shoot);
  const stored = readShoot(old ?? shoot, vocabulary);
  // A draft has no status, or that of the moment when the form was opened.
  const draft = old === undefined ? stored : readShoot(withValueAt(shoot, ['status'], memberAt(old, 'status')), vocabulary);
  const { cloudProfile, errors } = readRequest(request);
  const problem =
    wrongKind(errors, cloudProfile) ?? problemOf(draft, request.pool, cloudProfile) ?? unreadableShoot(stored, 'the stored Shoot');
  const pool = draft.poolsByName.get(request.pool);
  if (problem || !pool) return { images: [], kubernetes: [], controlPlane: [], problem };
  return listChoices(stored, draft, pool, cloudProfile, options);
}
