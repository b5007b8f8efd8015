// The future of a Shoot by one profile, and how it compares with that by another.
import type { CloudProfile } from '@gardener-inplace/api';
import { indexProfile, type IndexedProfile } from '../model/indexed-profile.js';
import type { ShootView } from '../model/shoot.js';
import { forecastVersions, succeeds, type Forecast } from '../planning/maintenance-forecast.js';
import { choicesOfPool } from '../planning/maintenance-run.js';
import { VersionChooser } from '../planning/maintenance-versions.js';
import type { PathShoot } from '../planning/path-shoot-pools.js';
import { fitsAsItIs } from '../verdict/stored-update.js';
import type { ForcedUpdate, Outlook, PoolOutlook } from './impact-types.js';
import { ReachFinder } from './reach.js';

/** The future of a pool or a control plane. */
export interface Future {
  readonly outlook: Outlook;
  /** All updates of Kubernetes, automatic or forced, in the order of time. */
  readonly kubernetes: readonly ForcedUpdate[];
  /** The same for the image. */
  readonly image: readonly ForcedUpdate[];
}

export interface ShootFuture {
  readonly controlPlane: Future;
  /** In the order of the Shoot's pools. */
  readonly pools: readonly Future[];
}

/** Reads a profile once, and answers for all Shoots that use it. */
export class Forecaster {
  readonly profile: IndexedProfile;
  private readonly chooser: VersionChooser;
  private readonly reachFinder: ReachFinder;

  constructor(
    cloudProfile: CloudProfile,
    private readonly time: number,
  ) {
    this.profile = indexProfile(cloudProfile);
    this.chooser = new VersionChooser(this.profile);
    this.reachFinder = new ReachFinder(this.profile, this.chooser.keys, time);
  }

  /**
   * An error that the Shoot already has strands no pool, or else it would hide what the profile
   * does to it.
   *
   * @param isValid the result of `isValidAsItIs`
   */
  forecast(stored: ShootView, { isValid }: { readonly isValid: boolean }): ShootFuture {
    const { profile, chooser, time } = this;
    const isSound = isValid && fitsAsItIs(stored, profile);
    const shoot: PathShoot = { stored, profile, time, unknownFields: 'ignore', isSound };
    const forecasts = forecastVersions({ shoot: stored, chooser, time, isSound });

    const pools = stored.pools.map((pool) => {
      const { kubernetes, image } = choicesOfPool(forecasts, pool);
      const hasReach = pool.isInPlace && Boolean(pool.image?.version);
      return buildFuture(
        hasReach ? this.reachFinder.findReach(shoot, pool) : {},
        kubernetes,
        image,
      );
    });
    return { controlPlane: buildFuture({}, forecasts[0], undefined), pools };
  }
}

function buildFuture(
  reach: Omit<Outlook, 'forced'>,
  kubernetesForecast: Forecast | undefined,
  imageForecast: Forecast | undefined,
): Future {
  const kubernetes = listUpdates('kubernetes', kubernetesForecast);
  const image = listUpdates('image', imageForecast);
  const forced = inOrderOfTime([...upToLastForced(kubernetes), ...upToLastForced(image)]);
  return { outlook: { ...reach, forced }, kubernetes, image };
}

const listUpdates = (
  changes: ForcedUpdate['changes'],
  forecast: Forecast | undefined,
): readonly ForcedUpdate[] =>
  (forecast?.updates ?? []).map((update) => {
    const { from, to, reason, window, blockedBy, obstacles } = update;
    const fails = !succeeds(update);
    const drains = update.drains === true && !fails;
    const listed = { changes, from, to, reason, window, drains, fails, blockedBy };
    return obstacles ? { ...listed, obstacles } : listed;
  });

const upToLastForced = (updates: readonly ForcedUpdate[]): readonly ForcedUpdate[] =>
  updates.slice(0, updates.findLastIndex(isForced) + 1);

const inOrderOfTime = (updates: ForcedUpdate[]): readonly ForcedUpdate[] =>
  updates.sort((a, b) => beginOf(a) - beginOf(b));

const isForced = ({ reason }: Pick<ForcedUpdate, 'reason'>): boolean => reason !== 'autoUpdate';

const beginOf = ({ window }: ForcedUpdate): number => Date.parse(window.begin);

const axes = ['kubernetes', 'image'] as const;

type Worsening = PoolOutlook['worse'][number];

/**
 * Finds the updates that a change causes, and what it makes worse.
 *
 * @param isValid the result of `isValidAsItIs`. The maintenance of any other Shoot fails at the
 *   next automatic update, whichever release brings it, so that does not count against this one.
 */
export function compareFutures(
  before: Future,
  after: Future,
  { isValid }: { readonly isValid: boolean },
): Pick<PoolOutlook, 'updates' | 'worse'> {
  const worse = new Set(compareReach(before.outlook, after.outlook));
  const updates: ForcedUpdate[] = [];
  for (const axis of axes) {
    const old = before[axis];
    const changed = after[axis];
    updates.push(...changed.filter((update) => !old.some((each) => isSameUpdate(each, update))));

    const oldTimes = listForcedTimes(old);
    const times = listForcedTimes(changed);
    if (times.length > oldTimes.length) worse.add('forced');
    if (times.some((time, index) => time < (oldTimes[index] ?? 0))) worse.add('sooner');

    const failures = listLastingFailures(changed).filter((each) => isValid || isForced(each));
    if (failures.some((failure) => !failsBy(old, failure))) worse.add('fails');
  }
  return { updates: inOrderOfTime(updates), worse: [...worse] };
}

function compareReach(before: Outlook, after: Outlook): readonly Worsening[] {
  if (before.reach === 'stranded') return [];
  if (after.reach === 'stranded') return ['stranded'];
  return stepCountOf(after) > Math.max(stepCountOf(before), 1) ? ['moreSteps'] : [];
}

const stepCountOf = ({ steps = [] }: Outlook): number => steps.length;

const isSameUpdate = (a: ForcedUpdate, b: ForcedUpdate): boolean =>
  a.window.begin === b.window.begin && a.to === b.to && a.fails === b.fails;

/**
 * A failed attempt counts only if maintenance gets no further. Without its machine type, a pool
 * gets no attempt at all.
 */
function listForcedTimes(updates: readonly ForcedUpdate[]): readonly number[] {
  const attempts = updates.filter(
    (update) => isForced(update) && !update.obstacles?.some(({ code }) => code === 'machineType'),
  );
  const last = attempts.at(-1);
  return attempts.filter((update) => !update.fails || update === last).map(beginOf);
}

const dayMs = 86_400_000;

/** Leaves out an attempt that only meets a running update, and is repeated on the next day. */
const listLastingFailures = (updates: readonly ForcedUpdate[]): readonly ForcedUpdate[] =>
  updates.filter((update, index) => {
    const next = updates[index + 1];
    const isRetried = next !== undefined && beginOf(next) - beginOf(update) <= dayMs;
    return update.fails && !(isRetried && update.blockedBy.length > 0);
  });

/**
 * Whether these updates are in a failure too, on the day of that one. The Shoot's window may have
 * been moved, so the hour does not count.
 */
function failsBy(updates: readonly ForcedUpdate[], failure: ForcedUpdate): boolean {
  const latest = updates.findLast((each) => beginOf(each) < beginOf(failure) + dayMs);
  return latest !== undefined && listLastingFailures(updates).includes(latest);
}
