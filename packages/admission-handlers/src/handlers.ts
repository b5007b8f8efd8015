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
  toStatus,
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

/**
 * What `shootHandler` takes: `AsyncShootHandlerOptions` with a lookup of either kind of profile.
 */
interface AnyShootHandlerOptions extends Omit<ShootHandlerOptions<ShootRule>, 'cloudProfileOf'> {
  /**
   * Looks up the profile that a Shoot names, as `findCloudProfile` of `validation` does. If the
   * result is undefined, see `shootHandler`.
   */
  readonly cloudProfileOf: (shoot: Shoot) => Profile | PromiseLike<Profile>;
}

export const passes = ({ operation, subResource }: AdmissionRequest): boolean =>
  operation === 'DELETE' || operation === 'CONNECT' || Boolean(subResource);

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
 * ```ts
 * const handler = shootHandler({
 *   cloudProfileOf,
 *   featureGates: { InPlaceNodeUpdates: true },
 *   rules: [ourRule],
 * });
 * ```
 * @throws TypeError without `cloudProfileOf`, for an unknown or mistyped option, and for a misspelt
 *   gate.
 */
export function shootHandler(options: AnyShootHandlerOptions): Handler {
  const { cloudProfileOf, optionsOf = () => ({}), ...fixed } = options ?? {};
  requireFunction('cloudProfileOf', cloudProfileOf);
  requireKnownKeys(options, ['cloudProfileOf', 'optionsOf', ...shootOptionNames], 'option');
  const readOptions = createOptionsReader(optionsOf, fixed, shootOptionNames);
  return (request) => {
    if (passes(request)) return allowed;
    const shoot = (request.object ?? null) as Shoot;
    const old = request.operation === 'CREATE' ? undefined : (request.oldObject ?? {});
    const change = { old: old ?? null, shoot, userInfo: request.userInfo };
    const settings = { ...readOptions(), causes: 'first', unknownFields: 'ignore' } as const;
    const answer = (errors: readonly FieldError[]) =>
      firstRefusal(request, { kind: 'Shoot', group: 'core.gardener.cloud' }, [() => errors]);
    const judge = (cloudProfile: unknown): Verdict => {
      const errors = judgeWithMissingDefaults({ ...change, cloudProfile }, settings);
      if (errors.length > 0) return answer(errors);
      const unusable = profileErrors(shoot, cloudProfile);
      return unusable.length > 0 && needsProfile(shoot, old) ? answer(unusable) : allowed;
    };
    // The lookup may have failed because the Shoot is malformed, which is then the better answer.
    const recover = (failure: unknown): Verdict => {
      const errors = judgeWithMissingDefaults(change, { ...settings, allowMissingProfile: true });
      if (errors.length === 0) throw failure;
      return answer(errors);
    };
    let profileOrPromise: unknown;
    try {
      profileOrPromise = cloudProfileOf(shoot);
    } catch (failure) {
      return recover(failure);
    }
    return isPromise(profileOrPromise)
      ? Promise.resolve(profileOrPromise).then(judge, recover)
      : judge(profileOrPromise);
  };
}

/**
 * A server has every Shoot's profile, so a webhook asks for it more often than `judgeShoot` does.
 * But a Shoot whose profile is gone must still be able to lose its finalizers.
 */
const needsProfile = ({ metadata, spec }: Shoot, old: Partial<Shoot> | undefined): boolean =>
  old === undefined || (!metadata?.deletionTimestamp && !semanticallyEqual(old.spec, spec));

/**
 * Judges the Kubernetes and machine image versions of CloudProfiles.
 *
 * @throws TypeError for an unknown or mistyped option, and for a misspelt gate.
 */
export function cloudProfileHandler(optionsOf: OptionsOf = () => ({})): Handler {
  const readOptions = createOptionsReader(optionsOf);
  return (request) =>
    passes(request)
      ? allowed
      : firstRefusal(request, { kind: 'CloudProfile', group: 'core.gardener.cloud' }, [
          () => structure('CloudProfile', request),
          () =>
            validateCloudProfile(request.object as CloudProfile, {
              ...readOptions(),
              old: request.oldObject as CloudProfile,
            }),
        ]);
}

/**
 * Judges NamespacedCloudProfiles against their parents. The handler answers synchronously unless
 * `parentOf` returns a promise.
 *
 * @param parentOf looks up the parent. If the result is undefined or has another name, the profile
 *   is refused.
 * @throws TypeError as `cloudProfileHandler` does.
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
    if (passes(request)) return allowed;
    const profile = request.object as NamespacedCloudProfile;
    const old = request.oldObject as NamespacedCloudProfile | null | undefined;
    const answer = (errors: readonly FieldError[]) =>
      firstRefusal(request, { kind: 'NamespacedCloudProfile', group: 'core.gardener.cloud' }, [
        () => errors,
      ]);
    const judge = (parent: CloudProfile | undefined): Verdict => {
      const change = { profile, ...(old ? { old } : {}), parent: parent ?? {} };
      return answer(validateNamespacedCloudProfile(change, readOptions()));
    };
    const malformed = structure('NamespacedCloudProfile', request);
    if (malformed.length > 0) return answer(malformed);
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
 */
export function machineDeploymentHandler(optionsOf: OptionsOf = () => ({})): Handler {
  const readOptions = createOptionsReader(optionsOf);
  return (request) =>
    passes(request)
      ? allowed
      : firstRefusal(request, { kind: 'MachineDeployment', group: 'machine.sapcloud.io' }, [
          () => structure('MachineDeployment', request),
          () => validateMachineDeployment(request.object as MachineDeployment, readOptions()),
        ]);
}

const structure = (kind: StructureKind, { object }: AdmissionRequest): readonly FieldError[] =>
  checkStructure(kind, object, { unknownFields: 'ignore' });

/** An object with thousands of bad entries would get an answer many times its size. */
const mostCauses = 100;

/** Later checks may assume that the earlier ones passed. */
export function firstRefusal(
  request: AdmissionRequest,
  kind: { readonly kind: string; readonly group: string },
  checks: readonly (() => readonly FieldError[])[],
): Verdict {
  for (const check of checks) {
    const errors = check();
    if (errors.length === 0) continue;
    const { code, reason, details, ...status } = toStatus(
      kind,
      nameOf(request),
      errors.slice(0, mostCauses),
    );
    const message =
      errors.length > mostCauses
        ? `${status.message}, and ${errors.length - mostCauses} more errors`
        : status.message;
    const causes = details.causes.map((cause, index) => ({
      ...cause,
      message: `${cause.message} (rule ${errors[index]?.rule ?? 'unknown'})`,
    }));
    return { allowed: false, status: { code, reason, message, details: { ...details, causes } } };
  }
  return allowed;
}

const nameOf = ({ name, object }: AdmissionRequest): string =>
  name ??
  (object as { readonly metadata?: { readonly name?: string } } | undefined)?.metadata?.name ??
  '';
