// Forecasts the next updates that Gardener's maintenance will make to a Shoot.
import { toPlain, type CloudProfile, type Input, type Shoot } from '@gardener-inplace/api';
import {
  offeredProfile,
  requireKind,
  requireKnownKeys,
  requireTime,
} from '@gardener-inplace/api/internal';
import { completeStoredShoot } from '../defaulting/complete-shoot.js';
import { indexProfile } from '../model/indexed-profile.js';
import { memberAt } from '../model/input.js';
import { readShoot } from '../model/shoot.js';
import type { FieldError } from '../rule.js';
import { describeArgumentError, profileErrors } from '../rules/kinds.js';
import {
  forecastVersions,
  type Forecast,
  type ForecastUpdate,
  type MaintenanceUpdate,
  type VersionInUse,
} from './maintenance-forecast.js';
import type { MaintenanceInput } from './maintenance-run.js';
import { VersionChooser } from './maintenance-versions.js';
import { findUnreachableImage, type UnreachableImage } from './unreachable-image.js';

/** A version in use, and its next update. */
export interface MaintainedVersion extends VersionInUse {
  /** Absent if nothing in the CloudProfile ever moves it. */
  readonly next?: MaintenanceUpdate;
  /**
   * The updates that follow `next`, up to the first new image or minor, or else the last failure.
   * If that image or minor has expired too, the updates that are forced at once are included.
   * Absent if none of those follows.
   */
  readonly later?: readonly MaintenanceUpdate[];
  /**
   * Set if an in-place pool can reach none of the newer versions of its image. It has the nearest
   * of those versions, and the reasons why the API server refuses it.
   */
  readonly unreachable?: { readonly version: string; readonly reasons: readonly FieldError[] };
}

/**
 * Forecasts to which version Gardener's maintenance will move the control plane and each pool, and
 * when. Assumes that the Shoot and the CloudProfile stay as they are.
 *
 * @throws TypeError if an option is missing or unknown, `now` is not a time, `shoot` is not a
 *   Shoot, or `cloudProfile` is not the profile that the Shoot names.
 * @example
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
  const chooser = new VersionChooser(indexProfile(cloudProfile));
  const stored = completeStoredShoot(toPlain<Shoot>(request.shoot), cloudProfile, {
    now: request.now,
  });
  const today = { shoot: readShoot(stored, 'shipped'), chooser, time: now };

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

function describeForecast(forecast: Forecast, today: MaintenanceInput): MaintainedVersion {
  const { current, updates } = forecast;
  const [next, ...later] = selectNextUpdates(updates).map(toMaintenanceUpdate);
  const isUpdated = updates.some(({ isBeyondPatch }) => isBeyondPatch);
  const unreachable = isUpdated ? undefined : explainMissingUpdate(current, today);

  return {
    ...current,
    ...(next && { next }),
    ...(later.length > 0 && { later }),
    ...(unreachable && { unreachable }),
  };
}

function selectNextUpdates(allUpdates: readonly ForecastUpdate[]): readonly ForecastUpdate[] {
  // An update that is tried again is listed once.
  const updates = allUpdates.filter(
    ({ to }, index) => index === 0 || to !== allUpdates[index - 1]?.to,
  );
  const firstBeyondPatch = updates.findIndex(({ isBeyondPatch }) => isBeyondPatch);
  if (firstBeyondPatch === -1) {
    const lastFailure = updates.findLastIndex(({ to }) => to === undefined);
    return updates.slice(0, Math.max(lastFailure, 0) + 1);
  }

  const isForcedAtOnce = ({ reason, followsAtOnce }: ForecastUpdate): boolean =>
    followsAtOnce && reason !== 'autoUpdate';
  const end = updates.findIndex((each, index) => index > firstBeyondPatch && !isForcedAtOnce(each));
  return end === -1 ? updates : updates.slice(0, end);
}

function toMaintenanceUpdate(update: ForecastUpdate): MaintenanceUpdate {
  const { from: _from, isBeyondPatch: _isBeyondPatch, followsAtOnce: _follows, ...rest } = update;
  return rest;
}

/** For the image of an in-place pool, looks for a newer version that the pool cannot reach. */
function explainMissingUpdate(
  current: VersionInUse,
  today: MaintenanceInput,
): UnreachableImage | undefined {
  if (current.pool === undefined || current.image === undefined) return undefined;
  const pool = today.shoot.poolsByName.get(current.pool);
  return pool?.isInPlace ? findUnreachableImage(pool, today) : undefined;
}
