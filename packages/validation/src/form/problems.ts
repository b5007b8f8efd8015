// Finds the problems that keep `versionChoices` from listing some or all of its choices.
import type { ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, memberAt } from '../model/input.js';
import { isUnmanaged, type Pool, type ShootView } from '../model/shoot.js';
import { isTooIncompleteToCompare } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { describeProfileMismatch } from '../rules/kinds.js';

/** Why choices are missing. */
interface Problem<Code> {
  readonly code: Code;
  readonly detail: string;
}

/** For each list of choices, the open version that leaves the list empty. */
interface OpenVersions {
  readonly images?: Problem<'VERSION_OPEN'> | undefined;
  readonly kubernetes?: Problem<'VERSION_OPEN'> | undefined;
  readonly controlPlane?: Problem<'VERSION_OPEN'> | undefined;
}

/** Describes the first of the errors that say that an argument is an object of the wrong kind. */
export function findKindProblem(
  kindErrors: readonly FieldError[],
  profile: unknown,
): Problem<'SHOOT_UNREADABLE' | 'NO_PROFILE' | 'WRONG_PROFILE'> | undefined {
  const [error] = kindErrors;
  if (error === undefined) return undefined;

  const detail = `${error.field} ${error.detail}`;
  if (error.field !== 'cloudProfile') return { code: 'SHOOT_UNREADABLE', detail };
  // A profile without a spec may still be loading, so it counts as missing rather than wrong.
  return { code: hasSpec(profile) ? 'WRONG_PROFILE' : 'NO_PROFILE', detail };
}

/** Checks that the Shoot is readable, has the pool, and belongs to the profile. */
export function findRequestProblem(
  shoot: ShootView,
  poolName: string | undefined,
  profile: unknown,
): Problem<'SHOOT_UNREADABLE' | 'NO_POOL' | 'NO_PROFILE' | 'WRONG_PROFILE'> | undefined {
  const shootProblem = findShootProblem(shoot, 'the Shoot');
  if (shootProblem) return shootProblem;
  if (poolName !== undefined && !shoot.poolsByName.has(poolName)) {
    return { code: 'NO_POOL', detail: `the Shoot has no pool "${poolName}"` };
  }
  if (!hasSpec(profile)) {
    return { code: 'NO_PROFILE', detail: 'the CloudProfile is missing or has no spec' };
  }
  const detail = describeProfileMismatch(shoot, profile);
  return detail === undefined ? undefined : { code: 'WRONG_PROFILE', detail };
}

/**
 * Reports a Shoot that has no spec, or has a field of the wrong type.
 *
 * @param label how the message refers to the Shoot, such as `the stored Shoot`
 */
export function findShootProblem(
  shoot: ShootView,
  label: string,
): Problem<'SHOOT_UNREADABLE'> | undefined {
  if (shoot.spec === undefined) {
    return { code: 'SHOOT_UNREADABLE', detail: `${label} is missing or has no spec` };
  }

  const [defect] = shoot.defects;
  if (defect === undefined) return undefined;
  return {
    code: 'SHOOT_UNREADABLE',
    detail: `${defect.path.toString()} of ${label} must be ${defect.expected}`,
  };
}

/** Matches the paths of a profile's lists of versions, and of the fields that contain them. */
const versionListPath = /^spec\.(?:kubernetes|machineImages(?:\[\d+\])?)(?:\.versions)?$/;

/**
 * Reports a mistyped field of the profile that hides a whole list of versions. A single unreadable
 * entry is not reported, because the other entries can still be listed.
 */
export function findProfileProblem(
  catalog: ImageCatalog,
): Problem<'PROFILE_UNREADABLE'> | undefined {
  const defect = catalog.defects.find(({ path }) => versionListPath.test(path.toString()));
  if (defect === undefined) return undefined;
  return {
    code: 'PROFILE_UNREADABLE',
    detail: `${defect.path.toString()} of the CloudProfile must be ${defect.expected}`,
  };
}

/**
 * Finds the versions that a manifest leaves open for the API server to fill in. The rules cannot
 * compare a choice with such a version.
 */
export function findOpenVersions(shoot: ShootView, pool: Pool | undefined): OpenVersions {
  const controlPlane = reportIfOpen(shoot.version, 'spec.kubernetes.version');
  if (pool === undefined) return { kubernetes: controlPlane, controlPlane };

  const path = pool.path.toString();
  const kubernetes = controlPlane ?? reportIfOpen(pool.version, `${path}.kubernetes.version`);
  const needsImageVersion = pool.isInPlace && !isUnmanaged(shoot);
  if (!needsImageVersion) return { kubernetes, controlPlane };

  const images = reportIfOpen(pool.image?.version ?? '', `${path}.machine.image.version`);
  return { images, kubernetes, controlPlane };
}

function reportIfOpen(version: string, field: string): Problem<'VERSION_OPEN'> | undefined {
  if (!isTooIncompleteToCompare(version)) return undefined;
  return {
    code: 'VERSION_OPEN',
    detail: `${field} is left open: set it, or pass the Shoot as the server stores it`,
  };
}

const hasSpec = (object: unknown): boolean => isMembers(memberAt(object, 'spec'));
