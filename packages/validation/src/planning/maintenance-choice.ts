// Chooses the version to which Gardener's maintenance moves a Kubernetes or image version.
import { parseVersion, type Version } from '@gardener-inplace/api';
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
  /** The time of the maintenance, in milliseconds since 1970. */
  readonly time: number;
}

/** An offered version that can be parsed. */
interface Candidate extends Version {
  readonly version: string;
  readonly classification: string;
}

/**
 * Decides where maintenance moves a version. Returns undefined if the version stays. Gardener:
 * `DetermineVersionForStrategy`.
 */
export function chooseVersion(
  version: string,
  offers: readonly Offer[],
  options: ChoiceOptions,
): Choice | undefined {
  const reason = findReason(version, offers, options);
  if (reason === undefined) return undefined;

  const isForced = reason !== 'autoUpdate';
  const current = parseVersion(version);
  if (!current.ok) return isForced ? { reason, to: undefined } : undefined;

  const { strategy, time } = options;
  const candidates = parseOffers(offers, time);
  const upgrades = candidates.filter(
    (each) => each.classification !== 'preview' && isHigherVersion(each.version, version),
  );

  const automaticUpdate = chooseAutomaticUpdate(current.value, strategy, upgrades);
  if (automaticUpdate !== undefined) return { reason, to: automaticUpdate };
  if (!isForced) return undefined;
  return { reason, to: chooseForcedUpdate(current.value, strategy, upgrades, candidates) };
}

/** Returns why maintenance looks for another version, or undefined if it does not. */
function findReason(
  version: string,
  offers: readonly Offer[],
  { autoUpdate, time }: ChoiceOptions,
): MaintenanceReason | undefined {
  const currentOffer = offers.find((offer) => offer.version === version);
  if (currentOffer === undefined) return 'notOffered';
  if (classifyVersion(currentOffer, time) === 'expired') return 'expired';
  return autoUpdate ? 'autoUpdate' : undefined;
}

function parseOffers(offers: readonly Offer[], time: number): readonly Candidate[] {
  const candidates: Candidate[] = [];
  for (const offer of offers) {
    const parsed = parseVersion(offer.version);
    if (!parsed.ok) continue;
    const classification = classifyVersion(offer, time);
    candidates.push({ ...parsed.value, version: offer.version, classification });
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
