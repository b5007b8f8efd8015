import type {
  CloudProfile,
  Input,
  MachineDeployment,
  NamespacedCloudProfile,
  Shoot,
} from '@gardener-inplace/api';
import { kindProblem, offeredProfile } from '@gardener-inplace/api/internal';
import {
  checkStructure,
  type FieldError,
  judgeShoot,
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
import {
  optionNames,
  optionsNow,
  type OptionsOf,
  refuseNearMisses,
  requireFunction,
  type ShootOptions,
  unknownOptions,
} from './options.js';
import {
  type AdmissionRequest,
  allowed,
  type Handler,
  type Verdict,
  withWarnings,
} from './review.js';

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
   * For options that change while the webhook runs. Called for each request; its options win, and
   * its rules are added.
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
   * Looks up the profile that a Shoot names, as the server stores it. If the result is undefined,
   * see `shootHandler`.
   */
  readonly cloudProfileOf: (shoot: Shoot) => Profile | PromiseLike<Profile>;
}

export const passes = ({ operation, subResource }: AdmissionRequest): boolean =>
  operation === 'DELETE' || operation === 'CONNECT' || Boolean(subResource);

/** The server has decoded the object and filled in its defaults. */
const decoded = { causes: 'first', unknownFields: 'ignore', defaults: false } as const;

/**
 * gardener-controller-manager chooses versions by Gardener's rules, and writes a whole maintenance
 * in one update. If a strict rule refused one version, the Shoot would miss all its updates in
 * every window. This is the account that gardener-operator gives it.
 */
const maintenanceUser = 'system:serviceaccount:kube-system:gardener-controller-manager';

const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as PromiseLike<unknown> | undefined)?.then === 'function';

/**
 * Judges Shoots in the order of an API server: structure, rules, CloudProfile. Status writes,
 * deletions and other subresources pass. The handler answers synchronously unless `cloudProfileOf`
 * returns a promise. Here `now` defaults to the time of each request.
 *
 * If the profile is not found or cannot be used, a new Shoot and every change of the spec are
 * refused, unless the Shoot is being deleted. `strict` does not apply to the writes of
 * gardener-controller-manager, so that it cannot block a Shoot's maintenance.
 *
 * ```ts
 * const handler = shootHandler({
 *   cloudProfileOf,
 *   featureGates: { InPlaceNodeUpdates: true },
 *   rules: [ourRule],
 * });
 * ```
 * @throws TypeError without `cloudProfileOf`, or if an option is misspelt. Other unknown keys get a
 *   warning in each answer.
 */
export function shootHandler(options: AnyShootHandlerOptions): Handler {
  const { cloudProfileOf, optionsOf = () => ({}), ...fixed } = options ?? {};
  requireFunction('cloudProfileOf', cloudProfileOf);
  requireFunction('optionsOf', optionsOf);
  refuseNearMisses(options, ['cloudProfileOf', 'optionsOf', ...optionNames]);
  // A mistake in the options must stop the program at its start, not fail every request.
  judgeShoot(
    { shoot: null },
    optionsNow(() => fixed),
  );
  return (request) => {
    if (passes(request)) return allowed;
    const shoot = (request.object ?? null) as Shoot;
    const old = request.operation === 'CREATE' ? undefined : (request.oldObject ?? {});
    const current = optionsOf();
    const isMaintenance = request.userInfo?.username === maintenanceUser;
    const settings = {
      ...optionsNow(() => current, fixed),
      ...decoded,
      ...(isMaintenance && { strict: false }),
    };
    const ignored = unknownOptions({ ...fixed, ...current });
    const answer = (errors: readonly FieldError[]) =>
      firstRefusal(request, { kind: 'Shoot', group: 'core.gardener.cloud' }, [() => errors]);
    const judge = (profile: unknown): Verdict => {
      const problem = kindProblem(offeredProfile(profile), 'CloudProfile');
      const isUsable = Boolean(profile) && problem === undefined;
      const {
        errors,
        refusedBy,
        warnings = [],
      } = judgeShoot({ old, shoot, cloudProfile: isUsable ? profile : { spec: {} } }, settings);
      const isUnknown =
        !isUsable &&
        (refusedBy === 'cloudProfile' || (refusedBy === undefined && needsProfile(shoot, old)));
      const verdict = answer(
        isUnknown ? [unknownProfile('spec.cloudProfile', profileNameOf(shoot))] : errors,
      );
      return withWarnings(verdict, [
        ...(problem ? [`cloudProfileOf must return ${problem}`] : []),
        ...ignored,
        ...warnings,
      ]);
    };
    // The lookup may have failed because the Shoot is malformed, which is then the better answer.
    const recover = (failure: unknown): Verdict => {
      const { errors } = judgeShoot({ old, shoot }, settings);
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

/** A Shoot whose profile is gone must still be able to lose its finalizers. */
const needsProfile = ({ metadata, spec }: Shoot, old: Partial<Shoot> | undefined): boolean =>
  old === undefined || (!metadata?.deletionTimestamp && !semanticallyEqual(old.spec, spec));

const profileNameOf = ({ spec }: Shoot): string | undefined =>
  spec.cloudProfile?.name ?? spec.cloudProfileName;

const unknownProfile = (field: string, value: string | undefined): FieldError => ({
  rule: 'PROFILE-01',
  type: 'Invalid',
  field,
  value,
  detail: 'CloudProfile not found',
  params: {},
});

/** Judges the Kubernetes and machine image versions of CloudProfiles. */
export function cloudProfileHandler(optionsOf: OptionsOf = () => ({})): Handler {
  requireFunction('optionsOf', optionsOf);
  return (request) =>
    passes(request)
      ? allowed
      : firstRefusal(request, { kind: 'CloudProfile', group: 'core.gardener.cloud' }, [
          () => structure('CloudProfile', request),
          () =>
            validateCloudProfile(request.object as CloudProfile, {
              ...optionsNow(optionsOf),
              old: request.oldObject as CloudProfile,
            }),
        ]);
}

/**
 * Judges NamespacedCloudProfiles against their parents. The handler answers synchronously unless
 * `parentOf` returns a promise.
 *
 * @param parentOf looks up the parent. If the result is undefined, the profile is refused.
 */
export function namespacedCloudProfileHandler(
  parentOf: (
    profile: NamespacedCloudProfile,
  ) => CloudProfile | undefined | PromiseLike<CloudProfile | undefined>,
  optionsOf: OptionsOf = () => ({}),
): Handler {
  requireFunction('parentOf', parentOf);
  requireFunction('optionsOf', optionsOf);
  return (request) => {
    if (passes(request)) return allowed;
    const profile = request.object as NamespacedCloudProfile;
    const old = request.oldObject as NamespacedCloudProfile | null | undefined;
    const answer = (errors: readonly FieldError[]) =>
      firstRefusal(request, { kind: 'NamespacedCloudProfile', group: 'core.gardener.cloud' }, [
        () => errors,
      ]);
    const judge = (parent: CloudProfile | undefined): Verdict => {
      if (!parent) return answer([unknownProfile('spec.parent', profile.spec?.parent?.name)]);
      const change = { profile, ...(old ? { old } : {}), parent };
      return answer(validateNamespacedCloudProfile(change, optionsNow(optionsOf)));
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
 */
export function machineDeploymentHandler(optionsOf: OptionsOf = () => ({})): Handler {
  requireFunction('optionsOf', optionsOf);
  return (request) =>
    passes(request)
      ? allowed
      : firstRefusal(request, { kind: 'MachineDeployment', group: 'machine.sapcloud.io' }, [
          () => structure('MachineDeployment', request),
          () =>
            validateMachineDeployment(request.object as MachineDeployment, optionsNow(optionsOf)),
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
