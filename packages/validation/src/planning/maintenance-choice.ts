import { parseVersion, type Version } from '@gardener-inplace/api';
import { memberAt, textOf } from '../model/input.js';
import { highestVersion, classifyVersion, type Expirable } from '../model/versions.js';

/** A version in a CloudProfile. */
export interface Offer extends Expirable {
  readonly version: string;
}

/**
 * Why maintenance moves a version. `notOffered`: the profile doesn't list it, or not for this pool,
 * which counts as expired.
 */
export type MaintenanceReason = 'autoUpdate' | 'expired' | 'notOffered';

/** `to` is undefined if the version must move and no other qualifies. */
export interface Choice {
  readonly reason: MaintenanceReason;
  readonly to: string | undefined;
}

interface Candidate extends Version {
  readonly version: string;
  readonly stage: string;
}

/** The highest candidate, from another stage if possible. */
const highestAvoiding = (stage: string, candidates: readonly Candidate[]): string | undefined =>
  highestVersion(candidates.filter((each) => each.stage !== stage)) ?? highestVersion(candidates);

/** Patches come first; then the update goes as far as the strategy allows. */
function automatic(
  higher: readonly Candidate[],
  current: Version,
  strategy: string,
): string | undefined {
  const active = higher.filter(({ stage }) => stage !== 'expired');
  const sameMajor = active.filter(({ major }) => major === current.major);
  const patches = sameMajor.filter(({ minor }) => minor === current.minor);
  if (patches.length > 0 || strategy === 'patch' || strategy === 'kubernetes') {
    return highestAvoiding('deprecated', patches);
  }
  return highestAvoiding('deprecated', strategy === 'minor' ? sameMajor : active);
}

/**
 * An expired version with no automatic update moves to the nearest line of releases, even if that
 * has expired too.
 */
function forced(
  higher: readonly Candidate[],
  current: Version,
  strategy: string,
  listed: readonly Candidate[],
): string | undefined {
  if (!['kubernetes', 'patch', 'minor'].includes(strategy)) return undefined;
  const part = strategy === 'minor' ? 'major' : 'minor';
  const beyond = higher.filter(
    (each) => each[part] > current[part] && (part === 'major' || each.major === current.major),
  );
  const line =
    strategy === 'kubernetes'
      ? current.minor + 1
      : beyond.reduce((lowest, each) => Math.min(lowest, each[part]), Infinity);
  const nearest = beyond.filter((each) => each[part] === line);
  // After passing over a line, such as one of previews, Gardener no longer avoids expired versions:
  // `getVersionForMachineImageForceUpdate`.
  const passesOver = listed.some((each) => each[part] > current[part] && each[part] < line);
  return passesOver ? highestVersion(nearest) : highestAvoiding('expired', nearest);
}

/**
 * Where maintenance moves a version at some time; undefined if it stays. Gardener:
 * `DetermineVersionForStrategy`.
 *
 * @param strategy `kubernetes`, or the `updateStrategy` of a machine image
 */
export function chooseVersion(
  version: string,
  offers: readonly Offer[],
  {
    strategy,
    autoUpdate,
    time,
  }: { readonly strategy: string; readonly autoUpdate: boolean; readonly time: number },
): Choice | undefined {
  const own = offers.find((offer) => offer.version === version);
  const isForced = own === undefined || classifyVersion(own, time) === 'expired';
  if (!isForced && !autoUpdate) return undefined;
  const current = parseVersion(version);
  const listed = offers.flatMap((offer): readonly Candidate[] => {
    const parsed = parseVersion(offer.version);
    const stage = classifyVersion(offer, time);
    return parsed.ok ? [{ ...parsed.value, version: offer.version, stage }] : [];
  });
  const higher = listed.filter(
    (each) => each.stage !== 'preview' && isHigherVersion(each.version, version),
  );
  const by = (way: typeof forced): string | undefined =>
    current.ok ? way(higher, current.value, strategy, listed) : undefined;
  const to = by(automatic);
  if (isForced) {
    return { reason: own === undefined ? 'notOffered' : 'expired', to: to ?? by(forced) };
  }
  return to === undefined ? undefined : { reason: 'autoUpdate', to };
}

export const isHigherVersion = (version: string, other: string): boolean =>
  highestVersion([{ version: other }, { version }]) !== other;

const day = 86_400_000;
/** Gardener starts nothing in the last 15 minutes of a window: `EffectiveMaintenanceTimeWindow`. */
const margin = 900_000;

/** Milliseconds since 1970. */
export interface Window {
  readonly begin: number;
  readonly end: number;
}

const withinDay = (time: number): number => ((time % day) + day) % day;

/** Milliseconds after midnight UTC of a time such as `220000+0100`; NaN for anything else. */
function timeOfDay(value: unknown): number {
  const [, hours, minutes, seconds, zone] =
    /^(\d\d)(\d\d)(\d\d)([+-]\d{4})$/.exec(textOf(value) ?? '') ?? [];
  return zone === undefined
    ? Number.NaN
    : withinDay(
        Date.parse(`1970-01-02T${hours}:${minutes}:${seconds}${zone.slice(0, 3)}:${zone.slice(3)}`),
      );
}

/**
 * The first maintenance window from some time on. Without a readable `timeWindow` the server picks
 * one, so it is any time within a day.
 */
export function windowFrom(timeWindow: unknown, time: number): Window {
  const begin = timeOfDay(memberAt(timeWindow, 'begin'));
  const length = withinDay(timeOfDay(memberAt(timeWindow, 'end')) - begin);
  if (Number.isNaN(length)) return { begin: time, end: time + day };
  const last = time - withinDay(time - begin);
  return time < last + length - margin
    ? { begin: time, end: last + length }
    : { begin: last + day, end: last + day + length };
}
