// Finds out how an in-place pool gets to the newest version of its image.
import { operations } from '@gardener-inplace/api';
import { withValueAt } from '../defaulting/edits.js';
import type { IndexedProfile } from '../model/indexed-profile.js';
import { membersOf } from '../model/input.js';
import { remember } from '../model/remember.js';
import type { Pool, ShootView } from '../model/shoot.js';
import { isHigherVersion } from '../planning/maintenance-choice.js';
import { findMisfits } from '../planning/obstacles.js';
import type { PathPools } from '../planning/path-pools.js';
import { classifyImage, type PathContext, type Violation } from '../planning/path-rules.js';
import { createShootPools, type PathShoot } from '../planning/path-shoot-pools.js';
import type { PoolVersions, UpdatePath, UpdateStep } from '../planning/path-types.js';
import { findAllowedWaypoints, findWaypoints } from '../planning/path-waypoints.js';
import type { PoolKeys } from '../planning/pool-keys.js';
import { judgePath } from '../planning/update-path.js';
import { isMigrating } from '../rules/shoot/placement.js';
import type { Outlook } from './impact-types.js';
import { findGap, listReleases, type Releases } from './releases.js';

type Reach = Omit<Outlook, 'forced'>;

/** What the images alone say about the way of a pool. Its Shoot has the last word. */
type Route =
  /** These versions lead to the newest one, and Kubernetes stays as it is. */
  | { readonly kind: 'images'; readonly versions: readonly string[] }
  /** The pool gets as far as `from`, and `to` is the next version. */
  | { readonly kind: 'gap'; readonly from: string; readonly to: string }
  | { readonly kind: 'other' };

/** Answers for one profile. A search is slow, so equal pools share it. */
export class ReachFinder {
  private readonly releasesByMachine = new Map<string, Releases>();
  private readonly routes = new Map<string, Route>();
  /** The steps of each route that the rules have allowed for one pool. */
  private readonly allowedSteps = new Map<string, readonly UpdateStep[]>();
  private readonly waypoints = new Map<string, readonly PoolVersions[]>();

  constructor(
    private readonly profile: IndexedProfile,
    private readonly keys: PoolKeys,
    private readonly time: number,
  ) {}

  findReach(shoot: PathShoot, pool: Pool): Reach {
    const pools = createShootPools(shoot, [pool]);
    const { current } = pools;
    const releases = remember(this.releasesByMachine, this.keys.machineKeyOf(pool), () =>
      listReleases(pool, this.profile, this.time),
    );
    const { newest } = releases;
    if (newest === undefined) return this.explainMissingTarget(current);
    const isAhead = !isHigherVersion(newest, current.image.version) && this.isOffered(current);
    if (newest === current.image.version || isAhead) {
      return { reach: 'current', newest, steps: [], reasons: [] };
    }

    const context = this.contextOf(withImageVersion(current, newest));
    const key = `${current.image.version} ${this.keys.nodeKeyOf(pool)}`;
    const sharedSteps = isUnhindered(shoot) ? this.allowedSteps.get(key) : undefined;
    if (sharedSteps) {
      const steps = sharedSteps.map((step) => ({ ...step, kubernetes: current.kubernetes }));
      return describePath(steps, newest, []);
    }

    const route = remember(this.routes, key, () => findRoute(pools, releases, context));
    const pathToday = followRoute(route, pools, context);
    if (pathToday?.possible) {
      this.allowedSteps.set(key, pathToday.steps);
      return describePath(pathToday.steps, newest, []);
    }

    // What only has to finish strands nothing, so the Shoot at rest decides.
    const atRest = createShootPools({ ...shoot, stored: withoutOperations(shoot.stored) }, [pool]);
    const searchKey = `${key} ${current.kubernetes} ${pools.isPinned} ${shoot.stored.version}`;
    const path =
      followRoute(route, atRest, context) ?? this.searchPath(searchKey, atRest, releases, context);
    if (path.possible) {
      return describePath(path.steps, newest, pools.judge(current, path.steps[0]!));
    }
    const reasons = path.reasons.map(withoutStep);
    const reached = route.kind === 'gap' ? route.from : current.image.version;
    const obstacles = this.findObstacles(pool, reached, newest);
    return { reach: 'stranded', newest, steps: [], reasons, ...obstacles };
  }

  /** @param reached the highest version that the pool can get to */
  private findObstacles(pool: Pool, reached: string, newest: string): Pick<Reach, 'obstacles'> {
    const { image } = pool;
    const offer = image && this.profile.catalog.find(image.name, newest);
    if (!image || !offer || !isHigherVersion(newest, reached)) return {};
    const asFarAsItGets = { ...pool, image: { ...image, version: reached } };
    return { obstacles: findMisfits(offer, asFarAsItGets, this.profile.machineTypes) };
  }

  /**
   * Equal pools differ only in what else keeps their Shoots from a Kubernetes version. The shared
   * search leaves that out, so a pool that meets such an obstacle gets a search of its own.
   */
  private searchPath(
    key: string,
    pools: PathPools,
    releases: Releases,
    context: PathContext,
  ): UpdatePath {
    const requested = { image: context.target.image };
    const waypoints = remember(this.waypoints, key, () =>
      findWaypoints(requested, withoutShoot(pools, releases), context),
    );
    const path = judgePath(waypoints, pools, context);
    if (path.possible) return path;

    const stops = [pools.current, ...waypoints];
    const versions = new Set(stops.map(({ kubernetes }) => kubernetes));
    if (![...versions].some(pools.refusesKubernetes)) return path;
    return judgePath(findWaypoints(requested, pools, context), pools, context);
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

  private contextOf(target: PoolVersions): PathContext {
    return { target, catalog: this.profile.catalog, now: this.time, apiServers: [] };
  }
}

/** Whether only the pool itself decides if its image may change, so that equal pools agree. */
const isUnhindered = ({ stored, isSound = false }: PathShoot): boolean =>
  isSound && stored.pending === undefined && !isMigrating(stored);

/** @param reasons why the first step is refused today */
function describePath(
  steps: readonly UpdateStep[],
  newest: string,
  reasons: readonly Violation[],
): Reach {
  if (reasons.length > 0) return { reach: 'busy', newest, steps, reasons };
  return { reach: steps.length > 1 ? 'steps' : 'direct', newest, steps, reasons };
}

function findRoute(pools: PathPools, releases: Releases, context: PathContext): Route {
  const current = pools.current.image.version;
  const gap = findGap(releases, current);
  if (gap) return { kind: 'gap', ...gap };

  // Only these versions can be on the way.
  const versions = releases.updateTargets.filter(({ version }) =>
    isHigherVersion(version, current),
  );
  const narrowed = { ...context, catalog: { ...context.catalog, versions } };
  const waypoints = findAllowedWaypoints(withoutShoot(pools, releases), narrowed);
  if (waypoints === undefined) return { kind: 'other' };
  return { kind: 'images', versions: waypoints.map(({ image }) => image.version) };
}

/** Judges a route for one pool. Returns undefined unless the rules confirm what the route says. */
function followRoute(route: Route, pools: PathPools, context: PathContext): UpdatePath | undefined {
  if (route.kind === 'other') return undefined;
  const at = (version: string): PoolVersions => withImageVersion(pools.current, version);
  if (route.kind === 'images') {
    const path = judgePath(route.versions.map(at), pools, context);
    return path.possible ? path : undefined;
  }

  const reasons = pools.judge(at(route.from), at(route.to)).map((each) => ({ step: 0, ...each }));
  return reasons.length > 0 ? { possible: false, steps: [], reasons } : undefined;
}

/** Leaves out all that a search would learn from the pool's Shoot, so that it can be shared. */
const withoutShoot = (pools: PathPools, { refusedVersions }: Releases): PathPools => ({
  ...pools,
  refusesImage: ({ version }) =>
    version !== pools.current.image.version && refusedVersions.has(version),
  refusesKubernetes: () => false,
});

const withImageVersion = ({ kubernetes, image }: PoolVersions, version: string): PoolVersions => ({
  kubernetes,
  image: { name: image.name, version },
});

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
  return {
    ...shoot,
    object: membersOf(object),
    pending: undefined,
    isForced: false,
    conflicts: [],
  };
}
