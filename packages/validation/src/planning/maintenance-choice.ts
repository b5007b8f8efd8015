// Chooses the version to which Gardener's maintenance moves a Kubernetes or image version.
import { parseVersion, type Version } from '@gardener-inplace/api';
import {
  classifyVersion,
  highestVersion,
  isHigherParsedVersion,
  type Expirable,
} from '../model/versions.js';

/** A version in a CloudProfile. */
interface Offer extends Expirable {
  readonly version: string;
}

/**
 * Why maintenance moves a version. `notOffered`: the profile doesn't list it, or not for this pool,
 * which counts as expired.
 */
export type MaintenanceReason = 'autoUpdate' | 'expired' | 'notOffered';

/** The decision to move a version. */
export interface Choice {
  readonly reason: MaintenanceReason;
  /** Undefined if the version must move and no other qualifies. */
  readonly to: string | undefined;
}

interface ChoiceOptions {
  /** `kubernetes`, or the `updateStrategy` of a machine image: `patch`, `minor` or `major`. */
  readonly strategy: string;
  /** Whether the Shoot has turned on automatic updates for this kind of version. */
  readonly autoUpdate: boolean;
}

/** An offered version, and its stage at the time of the maintenance. */
export interface Candidate<Offered extends Offer = Offer> extends Version {
  readonly offer: Offered;
  readonly version: string;
  readonly classification: string;
}

/**
 * Decides where maintenance moves a version. Returns undefined if the version stays. Gardener:
 * `DetermineVersionForStrategy`.
 */
export function chooseVersion(
  version: string,
  candidates: readonly Candidate[],
  options: ChoiceOptions,
): Choice | undefined {
  const reason = findReason(version, candidates, options);
  if (reason === undefined) return undefined;

  const isForced = reason !== 'autoUpdate';
  const current = parseVersion(version);
  if (!current.ok) return isForced ? { reason, to: undefined } : undefined;

  const { strategy } = options;
  const upgrades = candidates.filter(
    (each) => each.classification !== 'preview' && isHigherParsedVersion(each, current.value),
  );

  const automaticUpdate = chooseAutomaticUpdate(current.value, strategy, upgrades);
  if (automaticUpdate !== undefined) return { reason, to: automaticUpdate };
  if (!isForced) return undefined;
  return { reason, to: chooseForcedUpdate(current.value, strategy, upgrades, candidates) };
}

/** Returns why maintenance looks for another version, or undefined if it does not. */
function findReason(
  version: string,
  candidates: readonly Candidate[],
  { autoUpdate }: ChoiceOptions,
): MaintenanceReason | undefined {
  const current = candidates.find((candidate) => candidate.version === version);
  if (current === undefined) return 'notOffered';
  if (current.classification === 'expired') return 'expired';
  return autoUpdate ? 'autoUpdate' : undefined;
}

/** Leaves out what is not a version, which Gardener accepts in no profile. */
export function listCandidates<Offered extends Offer>(
  offers: readonly Offered[],
  time: number,
): readonly Candidate<Offered>[] {
  const candidates: Candidate<Offered>[] = [];
  for (const offer of offers) {
    const parsed = parseVersion(offer.version);
    if (!parsed.ok) continue;
    const classification = classifyVersion(offer, time);
    const { major, minor, patch, prerelease, build } = parsed.value;
    candidates.push({
      major,
      minor,
      patch,
      prerelease,
      build,
      offer,
      version: offer.version,
      classification,
    });
  }
  return candidates;
}

/**
 * Chooses among the upgrades that have not expired. A patch of the current minor comes first.
 * Without one, the update goes as far as the strategy allows.
 */
function chooseAutomaticUpdate(
  current: Version,
  strategy: string,
  upgrades: readonly Candidate[],
): string | undefined {
  const unexpired = upgrades.filter(({ classification }) => classification !== 'expired');
  const sameMajor = unexpired.filter(({ major }) => major === current.major);
  const patches = sameMajor.filter(({ minor }) => minor === current.minor);

  const allowsOnlyPatches = strategy === 'patch' || strategy === 'kubernetes';
  if (patches.length > 0 || allowsOnlyPatches) return pickHighestAvoiding('deprecated', patches);
  return pickHighestAvoiding('deprecated', strategy === 'minor' ? sameMajor : unexpired);
}

/**
 * Chooses for a version that must move but has no automatic update. It goes one level beyond its
 * strategy, to the nearest higher minor or major, even if every version of that has expired too.
 */
function chooseForcedUpdate(
  current: Version,
  strategy: string,
  upgrades: readonly Candidate[],
  allCandidates: readonly Candidate[],
): string | undefined {
  // The strategy `major` has no level beyond it.
  if (!['kubernetes', 'patch', 'minor'].includes(strategy)) return undefined;

  const level = strategy === 'minor' ? 'major' : 'minor';
  const eligible = upgrades
    .filter((each) => each[level] > current[level])
    .filter((each) => level === 'major' || each.major === current.major);
  // Kubernetes never skips a minor. An image goes to the nearest number that has an upgrade.
  const nextNumber =
    strategy === 'kubernetes'
      ? current.minor + 1
      : eligible.reduce((lowest, each) => Math.min(lowest, each[level]), Infinity);
  const nearest = eligible.filter((each) => each[level] === nextNumber);

  // After skipping a minor or major, such as one that has only previews, Gardener no longer avoids
  // expired versions. See its `getVersionForMachineImageForceUpdate`.
  const skipsNumber = allCandidates.some(
    (each) => each[level] > current[level] && each[level] < nextNumber,
  );
  return skipsNumber ? highestVersion(nearest) : pickHighestAvoiding('expired', nearest);
}

/** Picks the highest version. It has the avoided classification only if all candidates have it. */
function pickHighestAvoiding(
  avoided: string,
  candidates: readonly Candidate[],
): string | undefined {
  const preferred = candidates.filter(({ classification }) => classification !== avoided);
  return highestVersion(preferred) ?? highestVersion(candidates);
}

/** Whether `version` is higher than `other`. A release is higher than its pre-releases. */
export const isHigherVersion = (version: string, other: string): boolean =>
  highestVersion([{ version: other }, { version }]) !== other;
