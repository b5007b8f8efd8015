import type {
  CloudProfile,
  Input,
  MachineDeployment,
  NamespacedCloudProfile,
  Shoot,
} from '@gardener-inplace/api';
import { requireKnownKeys } from '@gardener-inplace/api/internal';
import {
  checkStructure,
  type FieldError,
  type Rule,
  semanticallyEqual,
  type ShootRule,
  type ShootUpdate,
  type StructureKind,
  validateCloudProfile,
  validateMachineDeployment,
  validateNamespacedCloudProfile,
} from '@gardener-inplace/validation';
import { profileErrors } from '@gardener-inplace/validation/internal';
import {
  createOptionsReader,
  isPromise,
  type OptionsOf,
  requireFunction,
  shootOptionNames,
  type ShootOptions,
} from './options.js';
import { type AdmissionRequest, allowed, type Handler, type Verdict } from './review.js';
import { judgeWithMissingDefaults } from './server-defaults.js';
import { isExempt, toVerdict } from './verdict.js';

/**
 * Where `shootHandler` finds CloudProfiles, and how it judges. Default of `now`: the time of each
 * request.
 */
export interface ShootHandlerOptions<
  Custom extends ShootRule = Rule<ShootUpdate>,
> extends ShootOptions<Custom> {
  /** Looks up the CloudProfile of a Shoot. If it returns undefined, see `shootHandler`. */
  readonly cloudProfileOf: (shoot: Shoot) => CloudProfile | undefined;
  /**
   * For options that change while the webhook runs. Called once at the start, and for each request.
   * Its options win, and its rules are added.
   */
  readonly optionsOf?: () => ShootOptions<Custom>;
}

/** `ShootHandlerOptions` with a lookup that may be asynchronous. */
export interface AsyncShootHandlerOptions<
  Custom extends ShootRule = Rule<ShootUpdate>,
> extends Omit<ShootHandlerOptions<Custom>, 'cloudProfileOf'> {
  /** Looks up the CloudProfile of a Shoot. If the result is undefined, see `shootHandler`. */
  readonly cloudProfileOf: (
    shoot: Shoot,
  ) => CloudProfile | undefined | PromiseLike<CloudProfile | undefined>;
}

type Profile = Input<CloudProfile> | Input<NamespacedCloudProfile> | undefined;

/** `AsyncShootHandlerOptions` with a lookup of either kind of profile. */
interface AnyShootHandlerOptions extends Omit<ShootHandlerOptions<ShootRule>, 'cloudProfileOf'> {
  /**
   * Looks up the profile that a Shoot names, as `findCloudProfile` of `validation` does. If the
   * result is undefined, see `shootHandler`.
   */
  readonly cloudProfileOf: (shoot: Shoot) => Profile | PromiseLike<Profile>;
}

const gardenerGroup = 'core.gardener.cloud';

/**
 * Judges Shoots in the order of an API server: structure, rules, CloudProfile. Status writes,
 * deletions and other subresources pass. The handler answers synchronously unless `cloudProfileOf`
 * returns a promise. Here `now` defaults to the time of each request.
 *
 * Unknown fields are ignored. A Shoot that lacks the defaults of Gardener's API server, as on a
 * plain CRD, is judged with them. If the profile is not found, cannot be used or is not the one
 * that the Shoot names, a new Shoot and every change of the spec are refused, unless the Shoot is
 * being deleted. Strict and custom rules spare Gardener's maintenance, as in `judgeShoot`.
 *
 * @throws TypeError without `cloudProfileOf`, for an unknown or mistyped option, and for a misspelt
 *   gate.
 * @example
 * const handler = shootHandler({
 *   cloudProfileOf,
 *   featureGates: { InPlaceNodeUpdates: true },
 *   rules: [ourRule],
 * });
 */
export function shootHandler(options: AnyShootHandlerOptions): Handler {
  const { cloudProfileOf, optionsOf = () => ({}), ...fixed } = options ?? {};
  requireFunction('cloudProfileOf', cloudProfileOf);
  requireKnownKeys(options, ['cloudProfileOf', 'optionsOf', ...shootOptionNames], 'option');
  const readOptions = createOptionsReader(optionsOf, fixed, shootOptionNames);
  return (request) => {
    if (isExempt(request)) return allowed;
    const shoot = (request.object ?? null) as Shoot;
    const old = request.operation === 'CREATE' ? null : (request.oldObject ?? {});
    const change = { old, shoot, userInfo: request.userInfo };
    const settings = { ...readOptions(), causes: 'first', unknownFields: 'ignore' } as const;
    const answer = (errors: readonly FieldError[]) =>
      toVerdict(request, { kind: 'Shoot', group: gardenerGroup }, errors);
    const onProfile = (profile: unknown) => answer(findShootErrors(change, profile, settings));
    const onFailure = (failure: unknown) => answer(explainFailedLookup(change, failure, settings));

    let profileOrPromise: unknown;
    try {
      profileOrPromise = cloudProfileOf(shoot);
    } catch (failure) {
      return onFailure(failure);
    }
    return isPromise(profileOrPromise)
      ? Promise.resolve(profileOrPromise).then(onProfile, onFailure)
      : onProfile(profileOrPromise);
  };
}

interface ShootChange {
  readonly shoot: Shoot;
  /** Null if the Shoot is new. */
  readonly old: Partial<Shoot> | null;
  readonly userInfo: AdmissionRequest['userInfo'];
}

type JudgeSettings = Parameters<typeof judgeWithMissingDefaults>[1];

function findShootErrors(change: ShootChange, cloudProfile: unknown, settings: JudgeSettings) {
  const errors = judgeWithMissingDefaults({ ...change, cloudProfile }, settings);
  if (errors.length > 0) return errors;
  const unusable = profileErrors(change.shoot, cloudProfile);
  return unusable.length > 0 && needsProfile(change) ? unusable : [];
}

/**
 * The lookup may have failed because the Shoot is malformed, and its errors are then the better
 * answer. If it has none, this throws the failure.
 */
function explainFailedLookup(change: ShootChange, failure: unknown, settings: JudgeSettings) {
  const errors = judgeWithMissingDefaults(change, { ...settings, allowMissingProfile: true });
  if (errors.length === 0) throw failure;
  return errors;
}

/**
 * A server has every Shoot's profile, so a webhook requires it in more cases than `judgeShoot`
 * does. But a Shoot whose profile is gone must still be able to lose its finalizers.
 */
const needsProfile = ({ shoot, old }: ShootChange): boolean =>
  old === null || (!shoot.metadata?.deletionTimestamp && !semanticallyEqual(old.spec, shoot.spec));

/**
 * Judges the Kubernetes and machine image versions of CloudProfiles.
 *
 * @throws TypeError for an unknown or mistyped option, and for a misspelt gate.
 * @example
 * const answer = await answerReview(review, cloudProfileHandler());
 */
export function cloudProfileHandler(optionsOf: OptionsOf = () => ({})): Handler {
  const readOptions = createOptionsReader(optionsOf);
  return (request) => {
    if (isExempt(request)) return allowed;
    const kind = { kind: 'CloudProfile', group: gardenerGroup } as const;
    const malformed = structureErrors(kind, request);
    if (malformed.length > 0) return toVerdict(request, kind, malformed);
    const options = { ...readOptions(), old: request.oldObject as CloudProfile };
    return toVerdict(request, kind, validateCloudProfile(request.object as CloudProfile, options));
  };
}

/**
 * Judges NamespacedCloudProfiles against their parents. The handler answers synchronously unless
 * `parentOf` returns a promise.
 *
 * @param parentOf looks up the parent. If the result is undefined or has another name, the profile
 *   is refused.
 * @throws TypeError as `cloudProfileHandler` does.
 * @example
 * const handler = namespacedCloudProfileHandler(({ spec }) =>
 *   cloudProfiles.find(({ metadata }) => metadata?.name === spec?.parent?.name),
 * );
 */
export function namespacedCloudProfileHandler(
  parentOf: (
    profile: NamespacedCloudProfile,
  ) => CloudProfile | undefined | PromiseLike<CloudProfile | undefined>,
  optionsOf: OptionsOf = () => ({}),
): Handler {
  requireFunction('parentOf', parentOf);
  const readOptions = createOptionsReader(optionsOf);
  return (request) => {
    if (isExempt(request)) return allowed;
    const kind = { kind: 'NamespacedCloudProfile', group: gardenerGroup } as const;
    const malformed = structureErrors(kind, request);
    if (malformed.length > 0) return toVerdict(request, kind, malformed);

    const profile = request.object as NamespacedCloudProfile;
    const old = request.oldObject as NamespacedCloudProfile | null | undefined;
    const judge = (parent: CloudProfile | undefined): Verdict => {
      const change = { profile, ...(old ? { old } : {}), parent: parent ?? {} };
      return toVerdict(request, kind, validateNamespacedCloudProfile(change, readOptions()));
    };
    const parentOrPromise = parentOf(profile);
    return isPromise(parentOrPromise)
      ? Promise.resolve(parentOrPromise).then(judge)
      : judge(parentOrPromise);
  };
}

/**
 * Judges MachineDeployments. machine-controller-manager does not reconcile one that fails these
 * rules.
 *
 * @throws TypeError as `cloudProfileHandler` does.
 * @example
 * const answer = await answerReview(review, machineDeploymentHandler());
 */
export function machineDeploymentHandler(optionsOf: OptionsOf = () => ({})): Handler {
  const readOptions = createOptionsReader(optionsOf);
  return (request) => {
    if (isExempt(request)) return allowed;
    const kind = { kind: 'MachineDeployment', group: 'machine.sapcloud.io' } as const;
    const malformed = structureErrors(kind, request);
    if (malformed.length > 0) return toVerdict(request, kind, malformed);
    const deployment = request.object as MachineDeployment;
    return toVerdict(request, kind, validateMachineDeployment(deployment, readOptions()));
  };
}

/** Checked first, because the rules assume that an object has the right structure. */
const structureErrors = ({ kind }: { kind: StructureKind }, { object }: AdmissionRequest) =>
  checkStructure(kind, object, { unknownFields: 'ignore' });
