// Finds out how an in-place pool gets to the newest version of its image.
import { comparisonResult, operations } from '@gardener-inplace/api';
import { withValueAt } from '../defaulting/edits.js';
import { isReachableFrom, isUsableInPlace, type ImageVersion } from '../model/cloud-profile.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { membersOf } from '../model/input.js';
import { remember } from '../model/remember.js';
import { isTrueResult } from '../model/shoot-update.js';
import type { Pool, ShootView } from '../model/shoot.js';
import { classifyVersion } from '../model/versions.js';
import { isHigherVersion } from '../planning/maintenance-choice.js';
import { poolKeyOf } from '../planning/maintenance-versions.js';
import type { PathPools } from '../planning/path-pools.js';
import { classifyImage, type PathContext, type Violation } from '../planning/path-rules.js';
import { createShootPools, type PathShoot } from '../planning/path-shoot-pools.js';
import type { PoolVersions, UpdatePath } from '../planning/path-types.js';
import { findWaypoints } from '../planning/path-waypoints.js';
import { findDirectPath, judgePath } from '../planning/update-path.js';
import type { Outlook } from './impact-types.js';

type Reach = Omit<Outlook, 'forced'>;

/** A Shoot, and how its fields are judged. */
export type ReadShoot = Pick<PathShoot, 'stored' | 'unknownFields'>;

/** Answers for one profile. A search is slow, so equal pools share it. */
export class ReachFinder {
  /** By the name of the image: its versions that are neither previews nor to come, lowest first. */
  private readonly releases = new Map<string, readonly ImageVersion[]>();
  private readonly waypoints = new Map<string, readonly PoolVersions[]>();
  private readonly refusedImages = new Map<string, boolean>();

  constructor(
    private readonly profile: IndexedProfile,
    private readonly time: number,
  ) {}

  /** A pool is judged by its Shoot at rest, because what only has to finish strands nothing. */
  findReach(shoot: ReadShoot, pool: Pool): Reach {
    const atRest = withoutOperations(shoot.stored);
    const pools = this.describePool({ ...shoot, stored: atRest }, pool);
    const { current } = pools;
    const newest = this.findNewest(pools);
    if (newest === undefined) return this.explainMissingTarget(current);

    const context = this.contextOf({ ...current, image: { ...current.image, version: newest } });
    const isBehind = isHigherVersion(newest, current.image.version);
    if (!isBehind && this.isOffered(current)) {
      return { reach: 'current', newest, steps: [], reasons: [] };
    }

    const key = `${atRest.version} ${pools.isPinned} ${poolKeyOf(pool)}`;
    const path = findDirectPath(pools, context) ?? this.searchPath(key, pools, context);
    if (!path.possible) {
      const reasons = this.explainGap(pools, newest) ?? path.reasons.map(withoutStep);
      return { reach: 'stranded', newest, steps: [], reasons };
    }

    const { steps } = path;
    const isAtRest = atRest === shoot.stored;
    const reasons = isAtRest ? [] : this.describePool(shoot, pool).judge(current, steps[0]!);
    if (reasons.length > 0) return { reach: 'busy', newest, steps, reasons };
    return { reach: steps.length > 1 ? 'steps' : 'direct', newest, steps, reasons };
  }

  private describePool(shoot: ReadShoot, pool: Pool): PathPools {
    const pools = createShootPools({ ...shoot, profile: this.profile, time: this.time }, [pool]);
    return {
      ...pools,
      refusesImage: (image) =>
        remember(this.refusedImages, `${machineKeyOf(pool)} ${image.name} ${image.version}`, () =>
          pools.refusesImage(image),
        ),
    };
  }

  /**
   * A release may have several builds, such as `1877.2.0` and `1877.2.0-inplace`. The pool's is the
   * highest of those that it can run.
   */
  private findNewest({ current: { image }, refusesImage }: PathPools): string | undefined {
    const unexpired = this.releasesOf(image.name).filter(
      (offer) => classifyVersion(offer, this.time) !== 'expired',
    );
    const newest = unexpired.at(-1);
    if (newest === undefined) return undefined;

    const builds = unexpired.filter(({ version }) =>
      isTrueResult(comparisonResult(version, '=', newest.version)),
    );
    const canRun = (offer: ImageVersion): boolean =>
      isUsableInPlace(offer) && !refusesImage({ ...image, version: offer.version });
    return (builds.findLast(canRun) ?? newest).version;
  }

  /**
   * Equal pools differ only in what else keeps their Shoots from a Kubernetes version. The shared
   * search leaves that out, so a pool that meets such an obstacle gets a search of its own.
   */
  private searchPath(key: string, pools: PathPools, context: PathContext): UpdatePath {
    const requested = { image: context.target.image };
    const waypoints = remember(this.waypoints, key, () =>
      findWaypoints(requested, { ...pools, refusesKubernetes: () => false }, context),
    );
    const path = judgePath(waypoints, pools, context);
    if (path.possible) return path;

    const stops = [pools.current, ...waypoints];
    const versions = new Set(stops.map(({ kubernetes }) => kubernetes));
    if (![...versions].some(pools.refusesKubernetes)) return path;
    return judgePath(findWaypoints(requested, pools, context), pools, context);
  }

  /**
   * Names the first version that is out of reach. That the newest one needs another, which the pool
   * cannot reach either, would not tell the operator what to mend.
   */
  private explainGap(pools: PathPools, newest: string): readonly Violation[] | undefined {
    const { current } = pools;
    const at = (version: string) => ({ ...current, image: { ...current.image, version } });
    const ladder = this.releasesOf(current.image.name)
      .filter(({ version }) => isHigherVersion(version, current.image.version))
      .filter(({ version }) => !isHigherVersion(version, newest))
      .filter((offer) => isReachableFrom(offer, offer.version))
      .filter(({ version }) => !pools.refusesImage(at(version).image));
    if (ladder.at(-1)?.version !== newest) return undefined;

    let furthest = current.image.version;
    for (const offer of ladder) {
      if (isReachableFrom(offer, furthest)) furthest = offer.version;
    }
    const beyond = ladder.find(({ version }) => isHigherVersion(version, furthest));
    return beyond && pools.judge(at(furthest), at(beyond.version));
  }

  private explainMissingTarget(current: PoolVersions): Reach {
    if (this.isOffered(current)) return { reach: 'current', steps: [], reasons: [] };
    const detail = `the CloudProfile has no version of image ${current.image.name} that is neither expired nor a preview`;
    return { reach: 'stranded', steps: [], reasons: [{ rule: 'PATH-05', detail }] };
  }

  private isOffered(versions: PoolVersions): boolean {
    const classification = classifyImage(versions.image, this.contextOf(versions));
    return classification !== undefined && classification !== 'expired';
  }

  private releasesOf(name: string): readonly ImageVersion[] {
    return remember(this.releases, name, () =>
      this.profile.catalog.versions
        .filter(({ image }) => image === name)
        .filter((offer) => !['preview', 'unavailable'].includes(classifyVersion(offer, this.time)))
        .sort((a, b) => (isHigherVersion(a.version, b.version) ? 1 : -1)),
    );
  }

  private contextOf(target: PoolVersions): PathContext {
    return { target, catalog: this.profile.catalog, now: this.time, apiServers: [] };
  }
}

/** Whether an image fits a pool does not depend on the versions that the pool runs. */
const machineKeyOf = (pool: Pool): string => poolKeyOf({ ...pool, version: '', image: undefined });

const withoutStep = ({ step: _step, ...reason }: UpdatePath['reasons'][number]): Violation =>
  reason;

/** The Shoot once its running and requested operations have ended. */
function withoutOperations(shoot: ShootView): ShootView {
  const paths = [
    ['status'],
    ['metadata', 'annotations', operations.annotation],
    ['metadata', 'annotations', operations.maintenanceAnnotation],
  ];
  const object = paths.reduce<unknown>(
    (rest, path) => withValueAt(rest, path, undefined),
    shoot.object,
  );
  if (object === shoot.object) return shoot;
  return {
    ...shoot,
    object: membersOf(object),
    pending: undefined,
    isForced: false,
    conflicts: [],
  };
}
