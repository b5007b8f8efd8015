import { requireOptions, skipsMinor, toPlain } from '@gardener-inplace/api';
import { mapPools, withValueAt } from '../defaulting/edits.js';
import { admissionOf, regionOf } from '../model/admission.js';
import { isReachableFrom, readImageCatalog, type ImageVersion, type KubernetesOffer } from '../model/cloud-profile.js';
import { isMembers, memberAt, settingsOf, textOf } from '../model/input.js';
import { offersIn, type Offers } from '../model/offers.js';
import { updateOf } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { stageOf, type Expirable } from '../model/versions.js';
import { runBlocks, runRules, type FieldError } from '../rule.js';
import { referenceOf } from '../rules/shoot/placement.js';
import { checkOptions, forAnyRelease, type JudgeShootOptions } from '../verdict.js';
import { choicesOf, type VersionChoice } from './choice-list.js';
import { admissionRulesOfChoices, rulesFor, updateRulesOfChoices, type Subject } from './choice-rules.js';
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
  /** Why nothing could be judged. The lists are then empty. */
  readonly problem: { readonly code: 'SHOOT_UNREADABLE' | 'NO_POOL' | 'NO_PROFILE' | 'WRONG_PROFILE'; readonly detail: string } | undefined;
}

function problemOf(shoot: ShootView, pool: string, profile: unknown): VersionChoices['problem'] {
  if (shoot.spec === undefined) return { code: 'SHOOT_UNREADABLE', detail: 'the Shoot is missing or has no spec' };
  const [defect] = shoot.defects;
  if (defect) return { code: 'SHOOT_UNREADABLE', detail: `${defect.path.toString()} of the Shoot must be ${defect.expected}` };
  if (!shoot.poolsByName.has(pool)) return { code: 'NO_POOL', detail: `the Shoot has no pool "${pool}"` };
  if (!isMembers(memberAt(profile, 'spec'))) return { code: 'NO_PROFILE', detail: 'the CloudProfile is missing or has no spec' };
  if (memberAt(profile, 'kind') === 'NamespacedCloudProfile')
    return { code: 'WRONG_PROFILE', detail: 'a NamespacedCloudProfile has only overrides: pass mergeCloudProfile(parent, namespaced)' };
  const [wanted, given] = [referenceOf(shoot).name, textOf(memberAt(profile, 'metadata', 'name'))];
  return wanted && given && wanted !== given
    ? { code: 'WRONG_PROFILE', detail: `the Shoot uses profile ${wanted}, not ${given}` }
    : undefined;
}

type Options = Pick<JudgeShootOptions, 'now' | 'strict' | 'vocabulary' | 'rules'>;

/** The steps of `judgeShoot` for an update that changes one kind of version. */
function judgeOf(subject: Subject, stored: ShootView, offers: Offers, options: Options) {
  const settings = settingsOf(options);
  const unchanged = updateOf(stored, stored, settings);
  const updateRules = rulesFor(subject, updateRulesOfChoices, unchanged);
  const admissionRules = rulesFor(subject, admissionRulesOfChoices, admissionOf(unchanged, offers.cloudProfile, offers));
  const accepted = new Map<ShootView, readonly FieldError[]>();
  const errorsOf = (old: ShootView): readonly FieldError[] => {
    const errors = accepted.get(old) ?? runBlocks(updateRules, updateOf(old, old, settings), settings.strict);
    accepted.set(old, errors);
    return errors;
  };
  return (old: ShootView, shoot: ShootView): readonly ChoiceReason[] => {
    const update = updateOf(old, shoot, settings);
    const errors = forAnyRelease(runBlocks(updateRules, update, settings.strict), () => errorsOf(old));
    const refusals = old === shoot ? [] : runBlocks(admissionRules, admissionOf(update, offers.cloudProfile, offers), settings.strict);
    return [...errors, ...runRules(options.rules ?? [], update, settings.strict), ...refusals].map(reasonOf);
  };
}

function listChoices(stored: ShootView, pool: Pool, cloudProfile: unknown, options: Options): VersionChoices {
  const settings = settingsOf(options);
  const catalog = readImageCatalog(cloudProfile, settings);
  const offers = { ...offersIn(cloudProfile, regionOf(stored)), findImage: catalog.find };
  const common = { stored, classify: (offer: Expirable) => stageOf(offer, settings.now) };
  const withPool = (path: readonly string[], value: unknown): ShootView =>
    readShoot(
      mapPools(stored.object, (worker, index) => (index === pool.index ? withValueAt(worker, path, value) : worker)),
      settings.vocabulary,
    );

  const versions = catalog.versions.filter((offer) => offer.image && offer.version && catalog.find(offer.image, offer.version) === offer);
  const images = choicesOf<ImageVersion, ShootView>({
    ...common,
    offers: versions,
    judge: judgeOf('image', stored, offers, options),
    isNear: (from, to) => isReachableFrom(to, from),
    choose: ({ image: name, version }) =>
      name === pool.image?.name && version === pool.image.version
        ? stored
        : withPool(['machine', 'image'], { ...(memberAt(pool.worker, 'machine', 'image') as object), name, version }),
  });

  const listed = new Set(['']);
  const distinct = catalog.kubernetes.filter(({ version }) => listed.size < listed.add(version).size);
  const judge = judgeOf('kubernetes', stored, offers, options);
  const kubernetes = (current: string, choose: (version: string) => ShootView): readonly VersionChoice[] =>
    choicesOf<KubernetesOffer, ShootView>({
      ...common,
      offers: distinct,
      judge,
      isNear: (from, to) => {
        const skips = skipsMinor(from, to.version);
        return skips.ok && !skips.value;
      },
      choose: ({ version }) => (version === current ? stored : choose(version)),
    });
  return {
    images: images.map((choice, index) => ({ name: versions[index]?.image ?? '', ...choice })),
    kubernetes: kubernetes(pool.version, (version) => withPool(['kubernetes', 'version'], version)),
    controlPlane: kubernetes(stored.version, (version) =>
      readShoot(withValueAt(stored.object, ['spec', 'kubernetes', 'version'], version), settings.vocabulary),
    ),
    problem: undefined,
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
  options: Pick<JudgeShootOptions, 'now' | 'strict' | 'vocabulary' | 'rules'>,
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
