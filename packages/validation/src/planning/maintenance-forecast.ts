// Simulates one maintenance window after another, and collects the updates of each version that a
// Shoot uses.
import { memberAt } from '../model/input.js';
import { immediateOperations } from '../model/operations.js';
import { isUnmanaged, runsControlPlane, type ShootView } from '../model/shoot.js';
import { parseKubernetesMinor } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import type { Choice, MaintenanceReason } from './maintenance-choice.js';
import {
  runMaintenance,
  type MaintenanceInput,
  type MaintenanceResult,
} from './maintenance-run.js';
import { findNextWindow, type Window } from './maintenance-window.js';
import type { Obstacle } from './obstacles.js';

/** What maintenance does to one version. */
export interface MaintenanceUpdate {
  /**
   * Undefined if the version must move but no other qualifies: maintenance then reports a failure.
   */
  readonly to: string | undefined;
  readonly reason: MaintenanceReason;
  /** The earliest window in which it happens, as RFC 3339 times. */
  readonly window: { readonly begin: string; readonly end: string };
  /**
   * Why the API server would refuse that window's updates or scheduled operations. They are one
   * change, so none of them happens.
   */
  readonly blockedBy: readonly FieldError[];
  /** Why no version qualifies, and what to change in the profile. Absent if `to` is set. */
  readonly obstacles?: readonly Obstacle[];
  /**
   * Set for a new image or Kubernetes minor of a pool, which drains its nodes. A patch only
   * restarts the kubelets.
   */
  readonly drains?: true;
}

/** A version of the control plane or of a pool. */
export interface VersionInUse {
  /** Absent for the control plane. */
  readonly pool?: string;
  /** The name of a machine image; absent for Kubernetes. */
  readonly image?: string;
  /** The version that is in use now. */
  readonly version: string;
}

export interface ForecastUpdate extends MaintenanceUpdate {
  /** The version that runs before this update. */
  readonly from: string;
  /** Whether the update brings a new image or a new Kubernetes minor. */
  readonly isBeyondPatch: boolean;
  /** Whether the previous window has updated this version too. */
  readonly followsAtOnce: boolean;
}

/** All updates of one version, in the order of time. */
export interface Forecast {
  readonly current: VersionInUse;
  readonly updates: ForecastUpdate[];
}

/** A maintenance window, and the result of the maintenance in it. */
interface SimulatedWindow extends Window {
  readonly result: MaintenanceResult;
}

/** Bounds the simulation for profiles with thousands of dates. */
const maxWindows = 1000;

/** Forecasts each version in use, in the same order as the `choices` of a maintenance. */
export function forecastVersions(today: MaintenanceInput): readonly Forecast[] {
  const forecasts = listVersionsInUse(today.shoot).map((current): Forecast => ({
    current,
    updates: [],
  }));

  let previous: MaintenanceResult | undefined;
  for (const { begin, end, result } of simulateWindows(today)) {
    let window: MaintenanceUpdate['window'] | undefined;
    for (const [index, forecast] of forecasts.entries()) {
      const choice = result.choices[index];
      if (choice === undefined || isRepeated(choice, result, forecast)) continue;

      const { current, updates } = forecast;
      const from = updates.findLast(succeeds)?.to ?? current.version;
      const isBeyondPatch = goesBeyondPatch(current, from, choice.to);
      const drains = isBeyondPatch && hasNodesToDrain(today.shoot, current);
      window ??= { begin: formatTime(begin), end: formatTime(end) };
      updates.push({
        reason: choice.reason,
        to: choice.to,
        window,
        blockedBy: result.blockedBy,
        ...(choice.obstacles && { obstacles: choice.obstacles }),
        ...(drains && { drains }),
        from,
        isBeyondPatch,
        followsAtOnce: previous?.outcome === 'updated' && previous.choices[index]?.to === from,
      });
    }
    previous = result;
  }
  return forecasts;
}

export const succeeds = ({ to, blockedBy }: MaintenanceUpdate): boolean =>
  to !== undefined && blockedBy.length === 0;

function listVersionsInUse(shoot: ShootView): readonly VersionInUse[] {
  const poolVersions = shoot.pools.flatMap(({ name, version, image }) => [
    { pool: name, version },
    { pool: name, image: image?.name ?? '', version: image?.version ?? '' },
  ]);
  return [{ version: shoot.version }, ...poolVersions];
}

/**
 * Yields the result of each maintenance window from today on. It skips the windows that would only
 * repeat the previous result.
 */
function* simulateWindows(today: MaintenanceInput): Generator<SimulatedWindow> {
  let { shoot } = today;
  if (shoot.isInDeletion) return;

  const timeWindow = memberAt(shoot.spec, 'maintenance', 'timeWindow');
  const isRequestedNow = immediateOperations(shoot).some(({ name }) => name === 'maintain');
  let upcoming = isRequestedNow
    ? { begin: today.time, end: today.time }
    : findNextWindow(timeWindow, today.time);

  for (let count = 0; count < maxWindows; count += 1) {
    const { begin, end } = upcoming;
    const result = runMaintenance({ ...today, shoot, time: begin });
    yield { begin, end, result };

    // An update that is blocked in the first window gets a second try, because today's in-place
    // updates will have ended by then.
    const getsSecondTry = result.outcome === 'blocked' && count === 0;
    const nextChange = getsSecondTry ? end : findNextChange(result, upcoming, today);
    if (nextChange === undefined) return;

    shoot = result.nextShoot;
    upcoming = findNextWindow(timeWindow, nextChange);
  }
}

/** Finds the first time at which maintenance may do something else than in this window. */
function findNextChange(
  { outcome, choices, nextShoot }: MaintenanceResult,
  { begin, end }: Window,
  { chooser }: MaintenanceInput,
): number | undefined {
  if (outcome === 'updated') return end;
  if (choices.some((choice) => choice !== undefined)) return chooser.findNextDate(begin);
  return chooser.findNextOccasion(nextShoot, begin);
}

/** Whether a choice fails once more in the same way. */
function isRepeated(
  choice: Choice,
  { blockedBy }: MaintenanceResult,
  { updates }: Forecast,
): boolean {
  const last = updates.at(-1);
  if (last === undefined || last.to !== choice.to || last.reason !== choice.reason) return false;
  return choice.to === undefined || blockedBy.length > 0;
}

function goesBeyondPatch({ image }: VersionInUse, from: string, to: string | undefined): boolean {
  if (to === undefined) return false;
  return image !== undefined || parseKubernetesMinor(to) !== parseKubernetesMinor(from);
}

/**
 * Whether a version belongs to a pool whose nodes an update drains. On unmanaged machines, Gardener
 * drains only the control plane.
 */
function hasNodesToDrain(shoot: ShootView, { pool: name }: VersionInUse): boolean {
  const pool = name === undefined ? undefined : shoot.poolsByName.get(name);
  const isHibernated = memberAt(shoot.spec, 'hibernation', 'enabled') === true;
  if (pool === undefined || isHibernated) return false;
  if (isUnmanaged(shoot)) return runsControlPlane(pool);
  return memberAt(pool.worker, 'maximum') !== 0;
}

/** Formats a time as RFC 3339, without fractions of a second. */
const formatTime = (time: number): string =>
  `${new Date(time).toISOString().slice(0, -'.000Z'.length)}Z`;
