import type { ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, memberAt } from '../model/input.js';
import { isUnmanaged, type Pool, type ShootView } from '../model/shoot.js';
import { isTooOpen } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { otherProfile } from '../rules/kinds.js';

/** Why choices are missing. */
interface Problem<Code> {
  readonly code: Code;
  readonly detail: string;
}

export function unreadableShoot(
  { spec, defects: [defect] }: ShootView,
  name: string,
): Problem<'SHOOT_UNREADABLE'> | undefined {
  if (spec === undefined) {
    return { code: 'SHOOT_UNREADABLE', detail: `${name} is missing or has no spec` };
  }
  return (
    defect && {
      code: 'SHOOT_UNREADABLE',
      detail: `${defect.path.toString()} of ${name} must be ${defect.expected}`,
    }
  );
}

/** The problem that leaves every list empty, if there is one. */
export function findRequestProblem(
  shoot: ShootView,
  pool: string | undefined,
  profile: unknown,
): Problem<'SHOOT_UNREADABLE' | 'NO_POOL' | 'NO_PROFILE' | 'WRONG_PROFILE'> | undefined {
  const unreadable = unreadableShoot(shoot, 'the Shoot');
  if (unreadable) return unreadable;
  if (pool !== undefined && !shoot.poolsByName.has(pool)) {
    return { code: 'NO_POOL', detail: `the Shoot has no pool "${pool}"` };
  }
  if (!isMembers(memberAt(profile, 'spec'))) {
    return { code: 'NO_PROFILE', detail: 'the CloudProfile is missing or has no spec' };
  }
  const detail = otherProfile(shoot, profile);
  return detail === undefined ? undefined : { code: 'WRONG_PROFILE', detail };
}

/**
 * An argument that is not of its kind. A profile that is still loading has none of the fields of
 * one.
 */
export function wrongKind(
  [error]: readonly FieldError[],
  profile: unknown,
): Problem<'SHOOT_UNREADABLE' | 'NO_PROFILE' | 'WRONG_PROFILE'> | undefined {
  if (error === undefined) return undefined;
  const detail = `${error.field} ${error.detail}`;
  if (error.field !== 'cloudProfile') return { code: 'SHOOT_UNREADABLE', detail };
  return { code: isMembers(memberAt(profile, 'spec')) ? 'WRONG_PROFILE' : 'NO_PROFILE', detail };
}

const holdsVersions = /^spec\.(?:kubernetes|machineImages(?:\[\d+\])?)(?:\.versions)?$/;

/**
 * A mistyped field of the profile that hides a whole list of versions. A single entry that can't be
 * read is just left out.
 */
export function unreadableOffers({
  defects,
}: ImageCatalog): Problem<'PROFILE_UNREADABLE'> | undefined {
  const defect = defects.find(({ path }) => holdsVersions.test(path.toString()));
  return (
    defect && {
      code: 'PROFILE_UNREADABLE',
      detail: `${defect.path.toString()} of the CloudProfile must be ${defect.expected}`,
    }
  );
}

const ifOpen = (version: string, field: string): Problem<'VERSION_OPEN'> | undefined =>
  isTooOpen(version)
    ? {
        code: 'VERSION_OPEN',
        detail: `${field} is left open: set it, or pass the Shoot as the server stores it`,
      }
    : undefined;

/**
 * For each list, the version that its choices are compared with, if a manifest leaves that to the
 * server.
 */
export function findOpenVersions(shoot: ShootView, pool: Pool | undefined) {
  const controlPlane = ifOpen(shoot.version, 'spec.kubernetes.version');
  if (pool === undefined) return { images: undefined, kubernetes: controlPlane, controlPlane };
  const path = pool.path.toString();
  return {
    images:
      pool.isInPlace && !isUnmanaged(shoot)
        ? ifOpen(pool.image?.version ?? '', `${path}.machine.image.version`)
        : undefined,
    kubernetes: controlPlane ?? ifOpen(pool.version, `${path}.kubernetes.version`),
    controlPlane,
  };
}
