// Answers the path planner's questions about the pools of a Shoot. It builds copies of the Shoot in
// which the pools run other versions, and lets `judgeShoot` judge the update between two copies.
import { comparisonResult, type Shoot } from '@gardener-inplace/api';
import { completeStoredShoot, prepareForStorage } from '../defaulting/complete-shoot.js';
import { mapPools, withValueAt } from '../defaulting/edits.js';
import { chooseImage } from '../defaulting/machine-images.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { membersOf, memberAt } from '../model/input.js';
import { isTrueResult } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import { parseVersionPrefix } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { imageRunsKubelet, kubernetesOffered } from '../rules/shoot/offered-software.js';
import { checkShootStructure } from '../rules/structure.js';
import { judgeShoot } from '../verdict.js';
import {
  isSurelyAllowed,
  judgeStoredUpdate,
  type StoredUpdateOptions,
} from '../verdict/stored-update.js';
import type { PathPools } from './path-pools.js';
import { areSameVersions, isSameImage, type Image, type Violation } from './path-rules.js';
import type { PoolVersions } from './path-types.js';

/** A Shoot whose pools may take paths. */
export interface PathShoot extends StoredUpdateOptions {
  /** The Shoot with the API server's defaults. */
  readonly stored: ShootView;
}

interface ShootPoolsRequest {
  readonly shoot: Shoot;
  /** Undefined selects all in-place pools. */
  readonly poolName: string | undefined;
  readonly profile: IndexedProfile;
  readonly now: Date;
  /** Overrides the versions in the Shoot. */
  readonly current: Partial<PoolVersions>;
}

/** The pools that take the path, and what `judgeShoot` needs to judge their updates. */
interface PoolSelection extends PathShoot {
  readonly pools: readonly Pool[];
  /** The pools run the same versions, so the first one represents them all. */
  readonly firstPool: Pool;
  readonly current: PoolVersions;
  readonly isPinned: boolean;
}

/** Describes the pools that a request names, in a Shoot that may be a manifest. */
export function selectShootPools(request: ShootPoolsRequest): PathPools {
  const { shoot, profile, now } = request;
  const requestedPools = findPools(readShoot(shoot, 'shipped'), request.poolName);
  const stored = readShoot(completeStoredShoot(shoot, profile.cloudProfile, { now }), 'shipped');
  const unknownFields = chooseUnknownFields(shoot);
  const pathShoot = { stored, profile, time: now.getTime(), unknownFields };

  const storedPools = requestedPools.map(({ index }) => stored.pools[index]!);
  const pools = createShootPools(pathShoot, storedPools, request.current);
  const currentBeforeDefaults = { ...versionsOf(requestedPools[0]), ...request.current };
  return { ...pools, warnings: listWarnings(pools.current, currentBeforeDefaults) };
}

/**
 * A Shoot with unknown fields comes from another Gardener release. Like a webhook, the planner then
 * ignores those fields, because otherwise every step would be refused.
 */
const chooseUnknownFields = (shoot: unknown): 'ignore' | 'error' =>
  checkShootStructure(shoot, { unknownFields: 'error' }).length > 0 ? 'ignore' : 'error';

/** Describes pools of a Shoot. A path leaves the rest of the Shoot as it is, with its status. */
export function createShootPools(
  shoot: PathShoot,
  pools: readonly Pool[],
  assumed: Partial<PoolVersions> = {},
): PathPools {
  const { profile, time } = shoot;
  const firstPool = pools[0]!;
  const current = { ...versionsOf(firstPool), ...assumed };
  const isPinned = pools.every(({ pinnedVersion }) => pinnedVersion !== undefined);
  const selection: PoolSelection = { ...shoot, pools, firstPool, current, isPinned };

  return {
    current,
    isInPlace: firstPool.isInPlace,
    isPinned,
    judge: (from, to) => judgeUpdate(selection, from, to),
    refusesImage: (image) => refusesImage(selection, image),
    refusesKubernetes: (version) => refusesKubernetes(selection, version),
    controlPlaneAt: (poolVersion) => chooseControlPlaneVersion(selection, poolVersion),
    completeImage: (image) => {
      const pool = { ...firstPool, image: { ...image, providerConfig: undefined } };
      const machineType = profile.machineTypes.find(firstPool.machineType);
      return chooseImage(pool, machineType, profile.catalog.images, time);
    },
    warnings: [],
  };
}

/** Finds the pool with this name or, without a name, all in-place pools. */
function findPools({ pools }: ShootView, name: string | undefined): readonly [Pool, ...Pool[]] {
  if (name !== undefined) {
    const pool = pools.find((each) => each.name === name);
    if (pool === undefined) throw new TypeError(`planUpdatePath: the Shoot has no pool "${name}".`);
    return [pool];
  }

  const [firstPool, ...otherPools] = pools.filter((pool) => pool.isInPlace);
  if (firstPool === undefined) {
    throw new TypeError('planUpdatePath: the Shoot has no in-place pool.');
  }
  if (otherPools.some((pool) => !areSameVersions(versionsOf(pool), versionsOf(firstPool)))) {
    throw new TypeError(
      'planUpdatePath: the pools of the Shoot run different versions. Name one as "pool".',
    );
  }
  return [firstPool, ...otherPools];
}

function listWarnings(
  current: PoolVersions,
  currentBeforeDefaults: PoolVersions,
): readonly string[] {
  if (areSameVersions(current, currentBeforeDefaults)) return [];
  return [
    `the Shoot leaves a version open, so the pool is assumed to run ${current.kubernetes} on ${current.image.name} ${current.image.version}`,
  ];
}

function judgeUpdate(
  selection: PoolSelection,
  from: PoolVersions,
  to: PoolVersions,
): readonly Violation[] {
  // The planner reports these errors itself, as PATH-01 and PATH-03.
  const poolPrefix = `${selection.firstPool.path.toString()}.`;
  const isCoveredByPathRule = ({ rule, field }: FieldError): boolean =>
    rule === kubernetesOffered.id || (rule === imageRunsKubelet.id && field.startsWith(poolPrefix));

  const changed = buildShootAt(selection, to);
  const errors = [from, to].every(areComplete)
    ? findErrors(selection, from, changed)
    : findErrorsWithDefaults(selection, from, changed);
  return errors
    .filter((error) => !isCoveredByPathRule(error))
    .map(({ rule, field, detail }) => ({ rule, field, detail }));
}

function refusesImage(selection: PoolSelection, image: Image): boolean {
  // A rolled pool can get any image in one step, so no error is about the distance to the image.
  const rolling = { updateStrategy: 'AutoRollingUpdate' };
  const changed = buildShootAt(selection, { ...selection.current, image }, rolling);

  // Whether the kubelet or an expiry is a problem depends on the step, not on the image alone.
  const dependsOnStep = ({ rule, params }: FieldError): boolean =>
    rule === imageRunsKubelet.id || params['problem'] === 'expired';
  return findErrors(selection, selection.current, changed).some(
    (error) => isAboutImageOrRuntime(selection, error) && !dependsOnStep(error),
  );
}

function refusesKubernetes(selection: PoolSelection, kubernetes: string): boolean {
  // An update that changes nothing is not checked against the CloudProfile. The label makes sure
  // that the current version is checked like the others.
  const changed = buildShootAt(selection, { ...selection.current, kubernetes });
  const labeled = withValueAt(changed, ['metadata', 'labels', 'touched'], 'for-a-path');

  return findErrors(selection, selection.current, labeled).some(
    (error) => !isAboutKubernetesDistance(error) && !isAboutImageOrRuntime(selection, error),
  );
}

/** Whether an error is from V-SHOOT-10 to 13, which compare the old and new Kubernetes version. */
const isAboutKubernetesDistance = ({ rule }: FieldError): boolean => /^V-SHOOT-1[0-3]$/.test(rule);

const isAboutImageOrRuntime = ({ pools }: PoolSelection, { field }: FieldError): boolean =>
  pools.some(({ path }) =>
    ['machine.image', 'cri'].some((name) => field.startsWith(`${path.toString()}.${name}`)),
  );

/** Judges an update that the server does not have to complete, which is much faster. */
function findErrors(
  selection: PoolSelection,
  from: PoolVersions,
  changed: unknown,
): readonly FieldError[] {
  const { stored, firstPool } = selection;
  const isAsStored = areSameVersions(from, versionsOf(firstPool));
  const old = isAsStored ? stored : readShoot(buildShootAt(selection, from), 'shipped');
  if (isSurelyAllowed(old, changed, selection)) return [];
  return judgeStoredUpdate(old, prepareForStorage(changed, old.object), selection);
}

function findErrorsWithDefaults(
  selection: PoolSelection,
  from: PoolVersions,
  shoot: unknown,
): readonly FieldError[] {
  const { profile, time, unknownFields } = selection;
  const request = { old: buildShootAt(selection, from), shoot, cloudProfile: profile.cloudProfile };
  return judgeShoot(request, { now: new Date(time), unknownFields }).errors;
}

const areComplete = ({ kubernetes, image }: PoolVersions): boolean =>
  [kubernetes, image.version].every((version) => parseVersionPrefix(version) === 'complete');

/** Builds a copy of the Shoot in which the selected pools run these versions. */
function buildShootAt(
  selection: PoolSelection,
  { kubernetes, image }: PoolVersions,
  workerOverrides: object = {},
): unknown {
  const { stored, pools, firstPool } = selection;
  const keepsImage = isSameImage(image, versionsOf(firstPool).image);

  const withPools = mapPools(stored.object, (worker, index) => {
    const pool = pools.find((each) => each.index === index);
    if (pool === undefined) return worker;

    // A pool without a Kubernetes version of its own gets none, and follows the control plane.
    const pinnedVersion = pool.pinnedVersion ? kubernetes : pool.pinnedVersion;
    const overridden = { ...worker, ...workerOverrides };
    const withKubernetes = withValueAt(overridden, ['kubernetes', 'version'], pinnedVersion);
    if (keepsImage) return withKubernetes;

    const storedImage = membersOf(memberAt(worker, 'machine', 'image'));
    return withValueAt(withKubernetes, ['machine', 'image'], { ...storedImage, ...image });
  });
  const controlPlane = chooseControlPlaneVersion(selection, kubernetes);
  return withValueAt(withPools, ['spec', 'kubernetes', 'version'], controlPlane);
}

/** The control plane follows the pools, but follows pinned pools only if they would pass it. */
function chooseControlPlaneVersion(
  { stored, isPinned }: PoolSelection,
  poolVersion: string,
): string {
  if (!isPinned) return poolVersion;
  const passesControlPlane = isTrueResult(comparisonResult(poolVersion, '>', stored.version));
  return passesControlPlane ? poolVersion : stored.version;
}

export const versionsOf = ({ version, image }: Pool): PoolVersions => ({
  kubernetes: version,
  image: { name: image?.name ?? '', version: image?.version ?? '' },
});
