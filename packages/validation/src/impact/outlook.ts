// The future of a Shoot's pools by one profile, and how it compares with that by another.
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
   * Returns an outlook for each pool of the Shoot. An error that the Shoot already has strands no
   * pool, or else it would hide what the profile does to it.
   *
   * @param isValid the result of `isValidAsItIs`
   */
  forecast(stored: ShootView, { isValid }: { readonly isValid: boolean }): readonly Outlook[] {
    const { profile, chooser, time } = this;
    const isSound = isValid && fitsAsItIs(stored, profile);
    const shoot: PathShoot = { stored, profile, time, unknownFields: 'ignore', isSound };
    const forecasts = forecastVersions({ shoot: stored, chooser, time, isSound });

    return stored.pools.map((pool) => {
      const { kubernetes, image } = choicesOfPool(forecasts, pool);
      const forced = [...listForced('kubernetes', kubernetes), ...listForced('image', image)];
      forced.sort((a, b) => beginOf(a) - beginOf(b));
      return { ...(pool.isInPlace && this.reachFinder.findReach(shoot, pool)), forced };
    });
  }
}

function listForced(
  changes: ForcedUpdate['changes'],
  forecast: Forecast | undefined,
): readonly ForcedUpdate[] {
  const updates = forecast?.updates ?? [];
  return updates.slice(0, updates.findLastIndex(isForced) + 1).map((update) => {
    const { from, to, reason, window, blockedBy } = update;
    const fails = !succeeds(update);
    const drains = update.drains === true && !fails;
    return { changes, from, to, reason, window, drains, fails, blockedBy };
  });
}

const isForced = ({ reason }: Pick<ForcedUpdate, 'reason'>): boolean => reason !== 'autoUpdate';

const beginOf = ({ window }: ForcedUpdate): number => Date.parse(window.begin);

type Worsening = PoolOutlook['worse'][number];

export function findWorse(before: Outlook, after: Outlook): readonly Worsening[] {
  const worse = new Set<Worsening>();
  if (before.reach !== 'stranded') {
    if (after.reach === 'stranded') worse.add('stranded');
    if (stepCountOf(after) > Math.max(stepCountOf(before), 1)) worse.add('moreSteps');
  }

  for (const axis of ['kubernetes', 'image'] as const) {
    const old = summarize(before, axis);
    const changed = summarize(after, axis);
    if (changed.times.length > old.times.length) worse.add('forced');
    if (changed.times.some((time, index) => time < (old.times[index] ?? 0))) worse.add('sooner');
    if (changed.endsInFailure && !old.endsInFailure) worse.add('fails');
  }
  return [...worse];
}

const stepCountOf = ({ steps = [] }: Outlook): number => steps.length;

/** A failed attempt counts only if maintenance gets no further. */
function summarize({ forced }: Outlook, axis: ForcedUpdate['changes']) {
  const attempts = forced.filter((update) => update.changes === axis && isForced(update));
  const last = attempts.at(-1);
  const counted = attempts.filter((update) => !update.fails || update === last);
  return { times: counted.map(beginOf), endsInFailure: last?.fails === true };
}
