import { requireOptions, minorSkipResult, toPlain } from '@gardener-inplace/api';
import type { ShootRule } from '../custom-rule.js';
import { untyped } from '../custom-rule.js';
import { admissionOf, regionOf } from '../model/admission.js';
import { isReachableFrom, readImageCatalog, type ImageVersion, type KubernetesOffer } from '../model/cloud-profile.js';
import { settingsOf } from '../model/input.js';
import { offersIn, type Offers } from '../model/offers.js';
import { updateOf } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { stageOf, type Expirable } from '../model/versions.js';
import { runRules } from '../rule.js';
import { checkOptions, forAnyRelease, type JudgeShootOptions } from '../verdict.js';
import { choicesOf, type VersionChoice } from './choice-list.js';
import { admissionRulesOfChoices, runnerOf, updateRulesOfChoices, type Subject } from './choice-rules.js';
import { withControlPlaneVersion, withImage, withPoolVersion } from './chosen-shoot.js';
import { openVersionsOf, problemOf, unreadableOffers } from './problems.js';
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

type Options = Pick<JudgeShootOptions<ShootRule>, 'now' | 'strict' | 'vocabulary' | 'rules'>;

/** The steps of `judgeShoot` for an update that changes one field. `versionIn` reads that field if it is a Kubernetes version. */
function judgeOf(
  subject: Subject,
  versionIn: (shoot: ShootView) => string | undefined,
  stored: ShootView,
  offers: Offers,
  options: Options,
) {
  const settings = settingsOf(options);
  const unchanged = updateOf(stored, stored, settings);
  const runUpdate = runnerOf(subject, updateRulesOfChoices, unchanged, settings.strict);
  const runAdmission = runnerOf(subject, admissionRulesOfChoices, admissionOf(unchanged, offers.cloudProfile, offers), settings.strict);
  const chosenIn = (shoot: ShootView): string | undefined => (shoot === stored ? undefined : versionIn(shoot));
  const accepted = new Map<ShootView, readonly ChoiceReason[]>();
  const errorsOf = (old: ShootView): readonly ChoiceReason[] => {
    const errors = accepted.get(old) ?? runUpdate(chosenIn(old), updateOf(old, old, settings));
    accepted.set(old, errors);
    return errors;
  };
  return (old: ShootView, shoot: ShootView): readonly ChoiceReason[] => {
    const [update, version] = [updateOf(old, shoot, settings), chosenIn(shoot)];
    const errors = forAnyRelease(runUpdate(version, update), () => errorsOf(old));
    const refusals = old === shoot ? [] : runAdmission(version, admissionOf(update, offers.cloudProfile, offers));
    return errors.concat(runRules(untyped(options.rules ?? []), update, settings.strict).map(reasonOf), refusals);
  };
}

function listChoices(stored: ShootView, pool: Pool, cloudProfile: unknown, options: Options): VersionChoices {
  const settings = settingsOf(options);
  const catalog = readImageCatalog(cloudProfile, settings);
  const offers = { ...offersIn(cloudProfile, regionOf(stored)), findImage: catalog.find };
  const common = { stored, classify: (offer: Expirable) => stageOf(offer, settings.now) };
  const open = openVersionsOf(stored, pool);

  const versions = catalog.versions.filter((offer) => offer.image && offer.version && catalog.find(offer.image, offer.version) === offer);
  const images = choicesOf<ImageVersion, ShootView>({
    ...common,
    offers: open.images ? [] : versions,
    judge: judgeOf('image', () => undefined, stored, offers, options),
    isNear: (from, to) => isReachableFrom(to, from),
    choose: ({ image: name, version }) =>
      name === pool.image?.name && version === pool.image.version ? stored : withImage(stored, pool, name, version),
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
      judge: judgeOf('kubernetes', versionIn, stored, offers, options),
      isNear: (from, to) => {
        const skips = minorSkipResult(from, to.version);
        return skips.ok && !skips.value;
      },
      choose: ({ version }) => (version === versionIn(stored) ? stored : choose(version)),
    });
  return {
    images: images.map((choice, index) => ({ name: versions[index]?.image ?? '', ...choice })),
    kubernetes: open.kubernetes
      ? []
      : kubernetes(
          ({ pools }) => pools[pool.index]?.version,
          (version) => withPoolVersion(stored, pool, version),
        ),
    controlPlane: open.controlPlane
      ? []
      : kubernetes(
          ({ version }) => version,
          (version) => withControlPlaneVersion(stored, version),
        ),
    problem: unreadableOffers(catalog) ?? open.images ?? open.kubernetes,
  };
}

/**
 * Lists every image and Kubernetes version of a CloudProfile for one pool of a stored Shoot: whether it may be chosen, why not, and the
 * path if it takes several updates. Each answer is that of `judgeShoot` with `{ unknownFields: 'ignore', defaults: false }` for a change of
 * that one field. The Shoot is not checked against its schema.
 *
 * ```ts
 * const { images } = versionChoices({ shoot, pool: 'workers', cloudProfile }, { now: new Date() });
 * images.filter(({ allowed }) => allowed).map(({ name, version }) => `${name} ${version}`);
 * ```
 * @throws TypeError if a key of the request or `now` is missing, or an option is misspelt. Malformed objects never throw.
 */
export function versionChoices(
  request: {
    /** The stored Shoot. Undefined while it loads, which gives a `problem`. */
    readonly shoot: unknown;
    /** The name of the pool. */
    readonly pool: string;
    /** The profile that the Shoot names. Undefined while it loads, which gives a `problem`. */
    readonly cloudProfile: unknown;
  },
  options: Pick<JudgeShootOptions<ShootRule>, 'now' | 'strict' | 'vocabulary' | 'rules'>,
): VersionChoices {
  requireOptions('versionChoices', request, ['pool'], ['shoot', 'cloudProfile']);
  if (typeof request.pool !== 'string') throw new TypeError('versionChoices: "pool" must be the name of a pool');
  checkOptions(options);
  const stored = readShoot(toPlain(request.shoot), settingsOf(options).vocabulary);
  const [problem, pool] = [problemOf(stored, request.pool, request.cloudProfile), stored.poolsByName.get(request.pool)];
  return problem || !pool
    ? { images: [], kubernetes: [], controlPlane: [], problem }
    : listChoices(stored, pool, request.cloudProfile, options);
}
