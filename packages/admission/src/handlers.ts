import type { CloudProfile, MachineDeployment, NamespacedCloudProfile, Shoot } from '@gardener-inplace/api';
import { admit, type ClusterNodes, type Component } from '@gardener-inplace/declared-features';
import {
  checkStructure,
  type FieldError,
  type StructureKind,
  toStatus,
  validateCloudProfile,
  validateMachineDeployment,
  validateNamespacedCloudProfile,
  type ValidationOptions,
} from '@gardener-inplace/validation';
import { reviewShoot } from '@gardener-inplace/worker-pool';
import { type AdmissionRequest, allowed, type Handler, type Verdict } from './review.js';

export type OptionsOf = () => ValidationOptions;

export interface ShootHandlerOptions {
  /** Looks up the CloudProfile of a Shoot. If it returns undefined, the Shoot is refused. */
  readonly cloudProfileOf: (shoot: Shoot) => CloudProfile | undefined;
  /** Called for each request. Default of `now`: the system's clock. */
  readonly optionsOf?: OptionsOf;
}

/** The same with a lookup that may be asynchronous. */
export interface AsyncShootHandlerOptions extends Omit<ShootHandlerOptions, 'cloudProfileOf'> {
  /** Looks up the CloudProfile of a Shoot. If the result is undefined, the Shoot is refused. */
  readonly cloudProfileOf: (shoot: Shoot) => CloudProfile | undefined | PromiseLike<CloudProfile | undefined>;
}

const withClock = (options: ValidationOptions) => ({ ...options, now: options?.now ?? new Date().toISOString() });

const isChange = ({ operation, subResource }: AdmissionRequest): boolean =>
  (operation === 'CREATE' || operation === 'UPDATE') && !subResource;

/** The server has decoded the object and filled in its defaults. */
const decoded = { causes: 'first', unknownFields: 'ignore', defaults: false } as const;

const isPromise = (value: unknown): value is PromiseLike<unknown> =>
  typeof (value as PromiseLike<unknown> | undefined)?.then === 'function';

/**
 * Judges Shoots in the order of an API server: structure, rules, CloudProfile. Status writes, deletions and other subresources pass.
 * The handler answers synchronously unless `cloudProfileOf` returns a promise.
 *
 * @throws TypeError without `cloudProfileOf`.
 */
export function shootHandler({ cloudProfileOf, optionsOf = () => ({}) }: AsyncShootHandlerOptions): Handler {
  if (typeof cloudProfileOf !== 'function') throw new TypeError('the option "cloudProfileOf" is required: pass a function');
  return (request) => {
    if (!isChange(request)) return allowed;
    const shoot = (request.object ?? null) as Shoot;
    const old = request.operation === 'UPDATE' ? (request.oldObject ?? {}) : undefined;
    const review = (cloudProfile: unknown) => reviewShoot({ old, shoot, cloudProfile }, { ...withClock(optionsOf()), ...decoded });
    const answer = (errors: readonly FieldError[]) =>
      firstRefusal(request, { kind: 'Shoot', group: 'core.gardener.cloud' }, [() => errors]);
    const judge = (cloudProfile: unknown): Verdict => {
      const { errors, refusedBy } = review(cloudProfile ?? {});
      // An unknown profile matters only where an image has to be looked up in it: a Shoot in deletion can still lose its finalizer.
      return answer(!cloudProfile && refusedBy === 'cloudProfile' ? [unknownProfile('spec.cloudProfile', profileNameOf(shoot))] : errors);
    };
    // The lookup may have failed because the Shoot is malformed, which is then the better answer.
    const recover = (failure: unknown): Verdict => {
      const { errors } = review(undefined);
      if (errors.length === 0) throw failure;
      return answer(errors);
    };
    let found: unknown;
    try {
      found = cloudProfileOf(shoot);
    } catch (failure) {
      return recover(failure);
    }
    return isPromise(found) ? Promise.resolve(found).then(judge, recover) : judge(found);
  };
}

const profileNameOf = ({ spec }: Shoot): string | undefined => spec.cloudProfile?.name ?? spec.cloudProfileName;

const unknownProfile = (field: string, value: string | undefined): FieldError => ({
  rule: 'PROFILE-01',
  type: 'Invalid',
  field,
  value,
  detail: 'CloudProfile not found',
  params: {},
});

export const cloudProfileHandler =
  (optionsOf: OptionsOf = () => ({})): Handler =>
  (request) =>
    isChange(request)
      ? firstRefusal(request, { kind: 'CloudProfile', group: 'core.gardener.cloud' }, [
          () => structure('CloudProfile', request),
          () => validateCloudProfile(request.object as CloudProfile, optionsOf()),
        ])
      : allowed;

export const namespacedCloudProfileHandler =
  (parentOf: (profile: NamespacedCloudProfile) => CloudProfile | undefined, optionsOf: OptionsOf = () => ({})): Handler =>
  (request) => {
    if (!isChange(request)) return allowed;
    const profile = request.object as NamespacedCloudProfile;
    const old = request.oldObject as NamespacedCloudProfile | null | undefined;
    return firstRefusal(request, { kind: 'NamespacedCloudProfile', group: 'core.gardener.cloud' }, [
      () => structure('NamespacedCloudProfile', request),
      () => {
        const parent = parentOf(profile);
        if (parent === undefined) return [unknownProfile('spec.parent', profile.spec?.parent?.name)];
        return validateNamespacedCloudProfile({ profile, ...(old ? { old } : {}), parent }, withClock(optionsOf()));
      },
    ]);
  };

export const machineDeploymentHandler =
  (optionsOf: OptionsOf = () => ({})): Handler =>
  (request) =>
    isChange(request)
      ? firstRefusal(request, { kind: 'MachineDeployment', group: 'machine.sapcloud.io' }, [
          () => structure('MachineDeployment', request),
          () => validateMachineDeployment(request.object as MachineDeployment, optionsOf()),
        ])
      : allowed;

export interface DeclaredFeaturesHandlerOptions {
  /** Access to the cached nodes. */
  readonly nodes: ClusterNodes;
  /** Whether the node cache has synced. */
  readonly isReady: () => boolean;
  /** Version and gates of the API server. */
  readonly server: Component;
}

/**
 * Rejects updates of running pods, and from 1.37 on ResourceSlices, that need a feature their node does not declare.
 *
 * @source KEP-5328
 */
export const declaredFeaturesHandler =
  ({ nodes, isReady, server }: DeclaredFeaturesHandlerOptions): Handler =>
  ({ operation, resource, subResource, object, oldObject }) => {
    const verdict = admit(
      { operation, resource: resource.resource, subresource: subResource ?? '', object, oldObject },
      { nodes, isReady: isReady() },
      server,
    );
    if (verdict.allowed) return allowed;
    const { code, reason, message } = verdict;
    return { allowed: false, status: { code, reason, message } };
  };

const structure = (kind: StructureKind, { object }: AdmissionRequest): readonly FieldError[] =>
  checkStructure(kind, object, { unknownFields: 'ignore' });

/** Later checks may assume that the earlier ones passed. */
function firstRefusal(
  request: AdmissionRequest,
  kind: { readonly kind: string; readonly group: string },
  checks: readonly (() => readonly FieldError[])[],
): Verdict {
  for (const check of checks) {
    const errors = check();
    if (errors.length === 0) continue;
    const { code, reason, message, details } = toStatus(kind, nameOf(request), errors);
    const causes = details.causes.map((cause, index) => ({
      ...cause,
      message: `${cause.message} (rule ${errors[index]?.rule ?? 'unknown'})`,
    }));
    return { allowed: false, status: { code, reason, message, details: { ...details, causes } } };
  }
  return allowed;
}

const nameOf = ({ name, object }: AdmissionRequest): string =>
  name ?? (object as { readonly metadata?: { readonly name?: string } } | undefined)?.metadata?.name ?? '';
