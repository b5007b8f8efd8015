// Finds the problems that keep `versionChoices` from listing some or all of its choices.
import type { ImageCatalog } from '../model/cloud-profile.js';
import { isMembers, memberAt } from '../model/input.js';
import { isUnmanaged, type Pool, type ShootView } from '../model/shoot.js';
import { isTooIncompleteToCompare } from '../model/versions.js';
import {
  checkKinds,
  checkStoredShoot,
  describeArgumentError,
  profileErrors,
} from '../rules/kinds.js';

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

/** Checks that the draft is a readable Shoot that has the pool, and that the profile is its own. */
export function findRequestProblem(
  request: { readonly shoot: unknown; readonly old?: unknown; readonly cloudProfile: unknown },
  draft: ShootView,
  poolName: string | undefined,
): Problem<'SHOOT_UNREADABLE' | 'NO_POOL' | 'NO_PROFILE' | 'WRONG_PROFILE'> | undefined {
  const { shoot, old } = request;
  const [kindError] = [
    ...checkKinds('Shoot', { shoot }),
    ...checkStoredShoot({ shoot, old: old ?? undefined }),
  ];
  if (kindError) return { code: 'SHOOT_UNREADABLE', detail: describeArgumentError(kindError) };

  const shootProblem = findShootProblem(draft, 'the Shoot');
  if (shootProblem) return shootProblem;
  if (poolName !== undefined && !draft.poolsByName.has(poolName)) {
    return { code: 'NO_POOL', detail: `the Shoot has no pool "${poolName}"` };
  }

  const [profileError] = profileErrors(draft.object, request.cloudProfile);
  if (profileError === undefined) return undefined;
  // A profile without a spec may still be loading, so it counts as missing rather than wrong.
  const isMissing = profileError.type === 'Required' || !hasSpec(request.cloudProfile);
  return {
    code: isMissing ? 'NO_PROFILE' : 'WRONG_PROFILE',
    detail: describeArgumentError(profileError),
  };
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
 * Reports a list of versions that the form needs, but that the profile lacks or hides behind a
 * mistyped field. A single unreadable entry is not reported, because the others can be listed.
 */
export function findProfileProblem(
  catalog: ImageCatalog,
  pool: Pool | undefined,
): Problem<'PROFILE_UNREADABLE'> | undefined {
  const code = 'PROFILE_UNREADABLE';
  const defect = catalog.defects.find(({ path }) => versionListPath.test(path.toString()));
  if (defect !== undefined) {
    return {
      code,
      detail: `${defect.path.toString()} of the CloudProfile must be ${defect.expected}`,
    };
  }
  if (!catalog.kubernetes.some(({ version }) => version !== '')) {
    return { code, detail: 'the CloudProfile lists no Kubernetes versions' };
  }
  if (pool !== undefined && !catalog.versions.some(({ version }) => version !== '')) {
    return { code, detail: 'the CloudProfile lists no image versions' };
  }
  return undefined;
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
