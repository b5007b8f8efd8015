// Forecasts the updates that Gardener's maintenance will make to a Shoot. It simulates one
// maintenance window after another, and collects the updates of each version that the Shoot uses.
import { toPlain, type CloudProfile, type Input, type Shoot } from '@gardener-inplace/api';
import {
  offeredProfile,
  requireKind,
  requireKnownKeys,
  requireTime,
} from '@gardener-inplace/api/internal';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { readImageCatalog, type ImageCatalog } from '../model/cloud-profile.js';
import { memberAt } from '../model/input.js';
import { immediateOperations } from '../model/operations.js';
import { readShoot, type ShootView } from '../model/shoot.js';
import { parseInstant, parseKubernetesMinor } from '../model/versions.js';
import type { FieldError } from '../rule.js';
import { describeArgumentError, profileErrors } from '../rules/kinds.js';
import type { Choice, MaintenanceReason } from './maintenance-choice.js';
import {
  runMaintenance,
  type MaintenanceInput,
  type MaintenanceResult,
} from './maintenance-run.js';
import { findNextWindow, type Window } from './maintenance-window.js';
import { findUnreachableImage, type UnreachableImage } from './unreachable-image.js';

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
  /**
   * Set for a new image or Kubernetes minor of a pool, which drains its nodes. A patch only
   * restarts the kubelets.
   */
  readonly drains?: true;
}

/** A version in use, and its next update. */
export interface MaintainedVersion {
  /** Absent for the control plane. */
  readonly pool?: string;
  /** The name of a machine image; absent for Kubernetes. */
  readonly image?: string;
  /** The version that is in use now. */
  readonly version: string;
  /** Absent if nothing in the CloudProfile ever moves it. */
  readonly next?: MaintenanceUpdate;
  /**
   * The updates that follow `next` if that is a patch or fails. The list ends with the first new
   * image or minor, or else with the last failure. Absent if neither of those follows.
   */
  readonly later?: readonly MaintenanceUpdate[];
  /**
   * Set if an in-place pool can reach none of the newer versions of its image. It has the nearest
   * of those versions, and the reasons why the API server refuses it.
   */
  readonly unreachable?: { readonly version: string; readonly reasons: readonly FieldError[] };
}

/** The updates that the simulation has found for one version so far, in the order of time. */
interface Forecast {
  readonly current: MaintainedVersion;
  readonly updates: MaintenanceUpdate[];
}

/** A maintenance window, and the result of the maintenance in it. */
type SimulatedWindow = Window & MaintenanceResult;

/** Bounds the simulation for profiles with thousands of dates. */
const maxWindows = 1000;

/**
 * Forecasts to which version Gardener's maintenance will move the control plane and each pool, and
 * when. Assumes that the Shoot and the CloudProfile stay as they are.
 *
 * ```ts
 * nextMaintenance({ shoot, cloudProfile, now: new Date() })[0];
 * // {
 * //   version: '1.34.2',
 * //   next: {
 * //     to: '1.34.7',
 * //     reason: 'autoUpdate',
 * //     window: { begin: '2027-01-05T21:00:00Z', … },
 * //     blockedBy: []
 * //   }
 * // }
 * ```
 * @throws TypeError if an option is missing or unknown, `now` is not a time, `shoot` is not a
 *   Shoot, or `cloudProfile` is not the profile that the Shoot names.
 */
export function nextMaintenance(request: {
  /** The Shoot with its maintenance window and its settings for automatic updates. */
  readonly shoot: Input<Shoot>;
  /** The profile that the Shoot names. */
  readonly cloudProfile: Input<CloudProfile>;
  /** The search for maintenance windows starts here. */
  readonly now: string | Date;
}): readonly MaintainedVersion[] {
  const now = requireTime(request?.now, 'nextMaintenance: now');
  requireValidObjects(request);

  const cloudProfile = toPlain<CloudProfile>(offeredProfile(request.cloudProfile) as CloudProfile);
  const catalog = readImageCatalog(cloudProfile, { vocabulary: 'shipped' });
  const stored = completeStoredShoot(toPlain<Shoot>(request.shoot), cloudProfile, {
    now: request.now,
  });
  const today = { shoot: readShoot(stored, 'shipped'), cloudProfile, catalog, time: now };

  return forecastVersions(today).map((forecast) => describeForecast(forecast, today));
}

/** A forecast has no place for an error, and one by another profile would look just as sure. */
function requireValidObjects(request: {
  readonly shoot: unknown;
  readonly cloudProfile: unknown;
}): void {
  const { shoot, cloudProfile } = request;
  requireKnownKeys(request, ['shoot', 'cloudProfile', 'now'], 'option');
  if (shoot === undefined || cloudProfile === undefined) {
    throw new TypeError('nextMaintenance: shoot and cloudProfile are required.');
  }
  requireKind(shoot, 'Shoot');
  if (memberAt(shoot, 'spec') === undefined) {
    throw new TypeError('nextMaintenance: the Shoot has no spec');
  }

  const [error] = profileErrors(shoot, cloudProfile);
  if (error) throw new TypeError(`nextMaintenance: ${describeArgumentError(error)}`);
}

/** Collects the updates of each version, until every forecast is complete or no window is left. */
function forecastVersions(today: MaintenanceInput): readonly Forecast[] {
  const forecasts = listMaintainedVersions(today.shoot).map((current): Forecast => ({
    current,
    updates: [],
  }));

  for (const { begin, end, choices, blockedBy } of simulateWindows(today)) {
    for (const [index, forecast] of forecasts.entries()) {
      const choice = choices[index];
      if (choice === undefined || isComplete(forecast) || isRepeated(choice, forecast)) continue;

      const { current, updates } = forecast;
      const drains = hasNodes(today.shoot, current) && isBeyondPatch(current, choice.to);
      updates.push({
        ...choice,
        window: { begin: formatTime(begin), end: formatTime(end) },
        blockedBy,
        ...(drains && { drains }),
      });
    }
    if (forecasts.every(isComplete)) break;
  }
  return forecasts;
}

/** Lists the versions in use, in the same order as the `choices` of a maintenance. */
function listMaintainedVersions(shoot: ShootView): readonly MaintainedVersion[] {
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
  const lifecycleDates = listLifecycleDates(today.catalog);
  const isRequestedNow = immediateOperations(shoot).some(({ name }) => name === 'maintain');
  let upcoming = isRequestedNow
    ? { begin: today.time, end: today.time }
    : findNextWindow(timeWindow, today.time);

  for (let count = 0; count < maxWindows; count += 1) {
    const { begin, end } = upcoming;
    const result = runMaintenance({ ...today, shoot, time: begin });
    yield { ...result, begin, end };

    // One update can lead to another in the very next window. An update that is blocked in the
    // first window gets a second try, because today's in-place updates will have ended by then.
    // Otherwise nothing changes until a version enters another stage of its lifecycle.
    const getsSecondTry = result.outcome === 'blocked' && count === 0;
    const isNextWindowDue = result.outcome === 'updated' || getsSecondTry;
    const nextChange = isNextWindowDue ? end : lifecycleDates.find((date) => date > begin);
    if (nextChange === undefined) return;

    shoot = result.nextShoot;
    upcoming = findNextWindow(timeWindow, nextChange);
  }
}

/** Lists every time at which a version expires or enters another stage, in ascending order. */
function listLifecycleDates({ kubernetes, versions }: ImageCatalog): readonly number[] {
  return [...kubernetes, ...versions]
    .flatMap(({ expirationDate, lifecycle }) => [
      expirationDate,
      ...lifecycle.map(({ start }) => start),
    ])
    .map(parseInstant)
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
}

function describeForecast(forecast: Forecast, today: MaintenanceInput): MaintainedVersion {
  const { current, updates } = forecast;
  const [next, ...following] = updates;

  // Patches are listed only if they lead to a new image, a new minor or a failure.
  const lastNotable = following.findLastIndex(
    ({ to }) => to === undefined || isBeyondPatch(current, to),
  );
  const later = following.slice(0, lastNotable + 1);
  const unreachable = isComplete(forecast) ? undefined : explainMissingUpdate(current, today);

  return {
    ...current,
    ...(next && { next }),
    ...(later.length > 0 && { later }),
    ...(unreachable && { unreachable }),
  };
}

/** For the image of an in-place pool, looks for a newer version that the pool cannot reach. */
function explainMissingUpdate(
  current: MaintainedVersion,
  today: MaintenanceInput,
): UnreachableImage | undefined {
  if (current.pool === undefined || current.image === undefined) return undefined;
  const pool = today.shoot.poolsByName.get(current.pool);
  return pool?.isInPlace ? findUnreachableImage(pool, today) : undefined;
}

/** A forecast goes on past patches and failures, and ends with the first new image or minor. */
const isComplete = ({ current, updates }: Forecast): boolean =>
  isBeyondPatch(current, updates.at(-1)?.to);

/** Whether a choice repeats the last update, as it does after that was blocked or has failed. */
function isRepeated(choice: Choice, { updates }: Forecast): boolean {
  const lastUpdate = updates.at(-1);
  return lastUpdate !== undefined && lastUpdate.to === choice.to;
}

/** Whether an update to the version `to` brings a new image or a new Kubernetes minor. */
function isBeyondPatch(current: MaintainedVersion, to: string | undefined): boolean {
  if (to === undefined) return false;
  if (current.image !== undefined) return true;
  return parseKubernetesMinor(to) !== parseKubernetesMinor(current.version);
}

/** Whether a version belongs to a pool that can have nodes. */
function hasNodes(shoot: ShootView, { pool }: MaintainedVersion): boolean {
  const isHibernated = memberAt(shoot.spec, 'hibernation', 'enabled') === true;
  if (pool === undefined || isHibernated) return false;
  return memberAt(shoot.poolsByName.get(pool)?.worker, 'maximum') !== 0;
}

/** Formats a time as RFC 3339, without fractions of a second. */
const formatTime = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');
