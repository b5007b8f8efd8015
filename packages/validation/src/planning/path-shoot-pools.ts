// Answers the path planner's questions about the pools of a Shoot. It builds copies of the Shoot in
// which the pools run other versions, and lets `judgeShoot` judge the update between two copies.
import { comparisonResult, type CloudProfile, type Shoot } from '@gardener-inplace/api';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { mapPools, withValueAt } from '../defaulting/edits.js';
import { chooseImage } from '../defaulting/machine-images.js';
import type { ImageCatalog } from '../model/cloud-profile.js';
import { membersOf, memberAt } from '../model/input.js';
import { machineTypesIn } from '../model/machine-types.js';
import { isTrueResult } from '../model/shoot-update.js';
import { readShoot, type Pool, type ShootView } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import { imageRunsKubelet, kubernetesOffered } from '../rules/shoot/offered-software.js';
import { checkShootStructure } from '../rules/structure.js';
import { judgeShoot } from '../verdict.js';
import type { PathPools } from './path-pools.js';
import { isSameImage, type Image, type Violation } from './path-rules.js';
import type { PoolVersions } from './path-types.js';

interface ShootPoolsRequest {
  readonly shoot: Shoot;
  /** Undefined selects all in-place pools. */
  readonly poolName: string | undefined;
  readonly cloudProfile: CloudProfile;
  readonly now: Date;
  /** Overrides the versions in the Shoot. */
  readonly current: Partial<PoolVersions>;
}

/** The pools that take the path, and what `judgeShoot` needs to judge their updates. */
interface PoolSelection {
  /** The Shoot with the API server's defaults. */
  readonly stored: ShootView;
  readonly pools: readonly Pool[];
  /** The pools run the same versions, so the first one represents them all. */
  readonly firstPool: Pool;
  readonly current: PoolVersions;
  readonly isPinned: boolean;
  readonly cloudProfile: CloudProfile;
  readonly now: Date;
  readonly unknownFields: 'ignore' | 'error';
}

/** Describes pools of a Shoot. A path leaves the rest of the Shoot as it is, with its status. */
export function createShootPools(request: ShootPoolsRequest, catalog: ImageCatalog): PathPools {
  const { shoot, cloudProfile, now } = request;
  const requestedPools = findPools(readShoot(shoot, 'shipped'), request.poolName);
  const stored = readShoot(completeStoredShoot(shoot, cloudProfile, { now }), 'shipped');
  const pools = requestedPools.map(({ index }) => stored.pools[index]!);
  const firstPool = pools[0]!;
  const current = { ...versionsOf(firstPool), ...request.current };
  const isPinned = pools.every(({ pinnedVersion }) => pinnedVersion !== undefined);

  // A Shoot with unknown fields comes from another Gardener release. Like a webhook, the planner
  // then ignores those fields, because otherwise every step would be refused.
  const isFromOtherRelease = checkShootStructure(shoot, { unknownFields: 'error' }).length > 0;
  const selection: PoolSelection = {
    stored,
    pools,
    firstPool,
    current,
    isPinned,
    cloudProfile,
    now,
    unknownFields: isFromOtherRelease ? 'ignore' : 'error',
  };
  const shootAtStart = buildShootAt(selection, current);
  const currentBeforeDefaults = { ...versionsOf(requestedPools[0]), ...request.current };

  return {
    current,
    isInPlace: firstPool.isInPlace,
    isPinned,
    judge: (from, to) => judgeUpdate(selection, from, to),
    refusesImage: (image) => refusesImage(selection, shootAtStart, image),
    refusesKubernetes: (version) => refusesKubernetes(selection, shootAtStart, version),
    controlPlaneAt: (poolVersion) => chooseControlPlaneVersion(selection, poolVersion),
    completeImage: (image) => {
      const pool = { ...firstPool, image: { ...image, providerConfig: undefined } };
      const machineType = machineTypesIn(cloudProfile).find(firstPool.machineType);
      return chooseImage(pool, machineType, catalog.images, now.getTime());
    },
    warnings: listWarnings(current, currentBeforeDefaults),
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

  return findErrors(selection, buildShootAt(selection, from), buildShootAt(selection, to))
    .filter((error) => !isCoveredByPathRule(error))
    .map(({ rule, field, detail }) => ({ rule, field, detail }));
}

function refusesImage(selection: PoolSelection, shootAtStart: unknown, image: Image): boolean {
  // A rolled pool can get any image in one step, so no error is about the distance to the image.
  const rolling = { updateStrategy: 'AutoRollingUpdate' };
  const changed = buildShootAt(selection, { ...selection.current, image }, rolling);

  // Whether the kubelet or an expiry is a problem depends on the step, not on the image alone.
  const dependsOnStep = ({ rule, params }: FieldError): boolean =>
    rule === imageRunsKubelet.id || params['problem'] === 'expired';
  return findErrors(selection, shootAtStart, changed).some(
    (error) => isAboutImageOrRuntime(selection, error) && !dependsOnStep(error),
  );
}

function refusesKubernetes(
  selection: PoolSelection,
  shootAtStart: unknown,
  kubernetes: string,
): boolean {
  // An update that changes nothing is not checked against the CloudProfile. The label makes sure
  // that the current version is checked like the others.
  const changed = buildShootAt(selection, { ...selection.current, kubernetes });
  const labeled = withValueAt(changed, ['metadata', 'labels', 'touched'], 'for-a-path');

  return findErrors(selection, shootAtStart, labeled).some(
    (error) => !isAboutKubernetesDistance(error) && !isAboutImageOrRuntime(selection, error),
  );
}

/** Whether an error is from V-SHOOT-10 to 13, which compare the old and new Kubernetes version. */
const isAboutKubernetesDistance = ({ rule }: FieldError): boolean => /^V-SHOOT-1[0-3]$/.test(rule);

const isAboutImageOrRuntime = ({ pools }: PoolSelection, { field }: FieldError): boolean =>
  pools.some(({ path }) =>
    ['machine.image', 'cri'].some((name) => field.startsWith(`${path.toString()}.${name}`)),
  );

function findErrors(
  { cloudProfile, now, unknownFields }: PoolSelection,
  old: unknown,
  shoot: unknown,
): readonly FieldError[] {
  return judgeShoot({ old, shoot, cloudProfile }, { now, unknownFields }).errors;
}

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

const versionsOf = ({ version, image }: Pool): PoolVersions => ({
  kubernetes: version,
  image: { name: image?.name ?? '', version: image?.version ?? '' },
});

const areSameVersions = (a: PoolVersions, b: PoolVersions): boolean =>
  a.kubernetes === b.kubernetes && isSameImage(a.image, b.image);
