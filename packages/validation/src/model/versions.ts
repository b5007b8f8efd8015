// Interprets the versions in a CloudProfile: their order, incomplete versions such as `1.34`,
// constraints such as `>= 1.26`, and the stages of a version's life cycle.
import {
  comparisonResult,
  orderVersions,
  parseVersion,
  type Version,
  type VersionOperator,
} from '@gardener-inplace/api';
import { timeOf } from '@gardener-inplace/api/internal';
import type { FieldPath } from '../rule.js';
import { entriesOf, memberAt, textOf, type Defect } from './input.js';

/**
 * 34 for Kubernetes 1.34.2 and its pre-releases. NaN for an unreadable version, so that no
 * comparison with it holds.
 */
export function parseKubernetesMinor(version: string): number {
  const parsed = parseVersion(version);
  if (!parsed.ok) return Number.NaN;
  const { major, minor } = parsed.value;
  // Another major version is above or below every minor of Kubernetes 1.
  return major === 1 ? minor : (major - 1) * Number.POSITIVE_INFINITY;
}

export const isKnownBelow134 = (version: string): boolean => parseKubernetesMinor(version) < 34;

// Incomplete versions

/** The major and minor that a version must have. An undefined part matches every number. */
export type Prefix = readonly (number | undefined)[];

const digits = /^\d{1,1000}$/;

/**
 * Parses a version that may be incomplete. Three parts are a complete version, two give the major
 * and minor, and one gives the major. As in Gardener, four or more parts also give only the major.
 * An empty part matches every number.
 */
export function parseVersionPrefix(version: string): Prefix | 'complete' | 'not-a-number' {
  const parts = version.split('.');
  if (parts.length === 3) return 'complete';
  const prefixParts = parts.length === 2 ? parts : parts.slice(0, 1);
  const isReadable = prefixParts.every((part) => part === '' || digits.test(part));
  return isReadable
    ? prefixParts.map((part) => (part === '' ? undefined : Number(part)))
    : 'not-a-number';
}

/** Whether a version is incomplete and also can't be compared, such as an empty one. */
export const isTooIncompleteToCompare = (version: string): boolean =>
  typeof parseVersionPrefix(version) !== 'string' && !parseVersion(version).ok;

export function beginsWith(version: string, [major, minor]: Prefix): boolean {
  const parsed = parseVersion(version);
  return (
    parsed.ok &&
    (major === undefined || parsed.value.major === major) &&
    (minor === undefined || parsed.value.minor === minor)
  );
}

// Order

/**
 * Builds a string that sorts as semantic versioning orders pre-releases. The leading 0, 1 or 2 puts
 * numbers before words, and both before the release itself. Padding makes numbers sort by value.
 */
const prereleaseKey = ({ prerelease }: Version): string =>
  prerelease === ''
    ? '2'
    : prerelease
        .split('.')
        .map((part) => (digits.test(part) ? `0${part.padStart(20, '0')}` : `1${part}`))
        .join(' ');

export const isHigherParsedVersion = (a: Version, b: Version): boolean => {
  const order = a.major - b.major || a.minor - b.minor || a.patch - b.patch;
  return order === 0 ? prereleaseKey(a) > prereleaseKey(b) : order > 0;
};

/** The highest of the versions that can be read. */
export function highestVersion(
  offers: readonly { readonly version: string }[],
): string | undefined {
  let highest: { readonly version: string; readonly parsed: Version } | undefined;
  for (const { version } of offers) {
    const parsed = parseVersion(version);
    if (parsed.ok && (!highest || isHigherParsedVersion(parsed.value, highest.parsed))) {
      highest = { version, parsed: parsed.value };
    }
  }
  return highest?.version;
}

/** Compares two versions for sorting. An unreadable version comes before all others. */
export function compareVersionTexts(a: string, b: string): number {
  const order = orderVersions(a, b);
  if (order.ok) return order.value;
  const rank = (version: string): number => (orderVersions(version, version).ok ? 1 : 0);
  return rank(a) - rank(b);
}

// Constraints

/** Matches the next comparison of a constraint, and captures operator, major, minor and patch. */
const comparisonPattern =
  /^\s*(!=|>=|=>|<=|=<|~>|[=<>~^])?\s*v?(\d+|[xX*])(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?(?:[-+][0-9A-Za-z.+-]*)?\s*,?/;

/** A longer constraint is not evaluated, and counts as not met. */
const maxEvaluatedLength = 1000;
/** Gardener can't read a longer constraint: `MaxConstraintLen` of Masterminds/semver. */
const maxValidLength = 512;

const operatorAliases: Readonly<Record<string, string>> = { '=>': '>=', '=<': '<=', '~>': '~' };

/**
 * Whether a version meets one comparison. Incomplete `numbers` are a range: `[1, 26]` covers every
 * 1.26, and an empty list covers every version.
 */
function meetsComparison(version: string, operator: string, numbers: readonly number[]): boolean {
  const holds = (comparison: VersionOperator, partCount = numbers.length): boolean => {
    const result = comparisonResult(version, comparison, numbers.slice(0, partCount).join('.'));
    return result.ok && result.value;
  };
  if (numbers.length === 0) return !['!=', '<', '>'].includes(operator);
  if (operator === '!=') return !holds('=');
  // A tilde fixes the major and the minor.
  if (operator === '~') return holds('>=') && holds('=', 2);
  if (operator === '^') {
    // A caret fixes every part up to the first that is not zero.
    const firstNonZero = numbers.findIndex((number) => number !== 0);
    const fixedParts = firstNonZero === -1 ? numbers.length : firstNonZero + 1;
    return holds('>=') && holds('=', fixedParts);
  }
  return holds(operator as VersionOperator);
}

const parseLeadingNumbers = (parts: readonly (string | undefined)[]): readonly number[] => {
  const end = parts.findIndex((each) => each === undefined || !/^\d+$/.test(each));
  return parts
    .slice(0, end === -1 ? parts.length : end)
    .map((digits) => Math.min(Number(digits), Number.MAX_SAFE_INTEGER));
};

/** Whether a version meets all comparisons in `>= 1.26, < 1.30`; undefined if unreadable. */
const meetsAllComparisons = (version: string, text: string): boolean | undefined => {
  const hyphenRange = /^\s*(\S+)\s+-\s+(\S+)\s*$/.exec(text);
  if (hyphenRange) return meetsAllComparisons(version, `>=${hyphenRange[1]} <=${hyphenRange[2]}`);
  let unparsed = text.trim();
  if (unparsed === '') return undefined;
  let met = true;
  while (unparsed !== '') {
    const match = comparisonPattern.exec(unparsed);
    if (!match) return undefined;
    const operator = match[1] ?? '=';
    met &&= meetsComparison(
      version,
      operatorAliases[operator] ?? operator,
      parseLeadingNumbers([match[2], match[3], match[4]]),
    );
    unparsed = unparsed.slice(match[0].length);
  }
  return met;
};

/**
 * Whether a kubelet version meets a constraint such as `>= 1.26, < 1.30 || ~1.32`. Suffixes are
 * ignored. A version or a constraint that can't be read is not met.
 */
export function meetsConstraint(kubelet: string, constraint: string): boolean {
  if (!parseVersion(kubelet).ok || constraint.length > maxEvaluatedLength) return false;
  const alternatives = constraint.split('||').map((text) => meetsAllComparisons(kubelet, text));
  return alternatives.every((met) => met !== undefined) && alternatives.some((met) => met === true);
}

/** Matches exactly one comparison without spaces, such as `>=1.26.0-rc.1`. */
const strictComparison =
  /^(?:!=|[<>]=?|=[<>]?|~>?|\^)?v?(?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2}(?:-[A-Za-z\d-]+(?:\.[A-Za-z\d-]+)*)?(?:\+[A-Za-z\d.-]+)?$/;

/**
 * Whether Gardener can read a constraint. Comparisons are separated by a comma or a space, and
 * nothing is left over.
 */
export const isConstraint = (text: string): boolean =>
  text.length <= maxValidLength &&
  text
    // Rewrite `1.26 - 1.30` as two comparisons, and join each operator to its version.
    .replace(/(\S+)\s+-\s+(\S+)/g, '>=$1 <=$2')
    .replace(/([=<>~^])\s+/g, '$1')
    .split('||')
    .flatMap((alternative) => alternative.trim().split(/\s*,\s*|\s+/))
    .every((comparison) => strictComparison.test(comparison));

// Life cycle

/** The life cycle of a machine image version or a Kubernetes version. */
export interface Expirable {
  readonly expirationDate: string | undefined;
  readonly classification: string | undefined;
  readonly lifecycle: readonly {
    readonly classification: string;
    readonly start: string | undefined;
  }[];
}

/** Milliseconds since 1970, or NaN. */
export const parseInstant = (time: unknown): number => timeOf(time) ?? Number.NaN;

const isUnreadableTime = (time: unknown): boolean =>
  time !== undefined && timeOf(textOf(time)) === undefined;

/**
 * Reads a time as a string. A value of another type becomes an empty string, so that it counts as
 * an unreadable time and not as an absent one.
 */
const timeAt = (parent: unknown, name: string): string | undefined => {
  const time = memberAt(parent, name);
  return time === undefined ? undefined : (textOf(time) ?? '');
};

/** The life cycle of one entry of a `versions` list. */
export const readLifeCycle = (entry: unknown): Expirable => ({
  expirationDate: timeAt(entry, 'expirationDate'),
  classification: textOf(memberAt(entry, 'classification')),
  lifecycle: [...entriesOf(memberAt(entry, 'lifecycle'))].map((stage) => ({
    classification: textOf(memberAt(stage, 'classification')) ?? '',
    start: timeAt(stage, 'startTime'),
  })),
});

/** Lists the unreadable fields in the life cycle of one entry of a `versions` list. */
export function lifeCycleDefects(entry: unknown, path: FieldPath): readonly Defect[] {
  const defects: Defect[] = [];
  const checkTime = (parent: unknown, parentPath: FieldPath, name: string): void => {
    const value = memberAt(parent, name);
    if (!isUnreadableTime(value)) return;
    const expected = 'a time such as 2027-03-31T23:59:59Z';
    defects.push({ path: parentPath.child(name), value, expected });
  };

  checkTime(entry, path, 'expirationDate');

  const classification = memberAt(entry, 'classification') ?? '';
  if (typeof classification !== 'string') {
    defects.push({
      path: path.child('classification'),
      value: classification,
      expected: 'a string',
    });
  }

  const stages = memberAt(entry, 'lifecycle') ?? [];
  if (!Array.isArray(stages)) {
    defects.push({ path: path.child('lifecycle'), value: stages, expected: 'a list' });
  }
  for (const [index, stage] of entriesOf(stages).entries()) {
    checkTime(stage, path.child('lifecycle').index(index), 'startTime');
  }
  return defects;
}

/** When a version expires: at the start of its `expired` stage, or else its `expirationDate`. */
export const expiryOf = ({ expirationDate, lifecycle }: Expirable): string | undefined =>
  lifecycle.find(({ classification }) => classification === 'expired')?.start ?? expirationDate;

const hasUnreadableExpiry = (version: Expirable): boolean => isUnreadableTime(expiryOf(version));

/**
 * The stage a version is in: the last one that has begun, or `unavailable` before the first.
 * Gardener: `CurrentLifecycleClassification`.
 *
 * An unreadable time never works in the version's favor: such an expiry has passed, and any other
 * such stage has not begun. Apart from that, nothing is expired or unavailable without `now`.
 */
export function classifyVersion(version: Expirable, now: number | undefined): string {
  if (hasUnreadableExpiry(version)) return 'expired';
  const { classification = 'supported', expirationDate, lifecycle } = version;
  const isReached = (time: string | undefined): boolean =>
    now !== undefined && parseInstant(time) <= now;
  if (isReached(expirationDate)) return 'expired';
  const startedStages = lifecycle.filter(({ start }) => start === undefined || isReached(start));
  const stage =
    lifecycle.length === 0
      ? classification
      : (startedStages.at(-1)?.classification ?? 'unavailable');
  const isInactive = stage === 'expired' || stage === 'unavailable';
  return isInactive && now === undefined ? 'supported' : stage;
}

export type InactiveReason = 'expired' | 'unreadable-expiry' | 'unavailable';

/** Why new Shoots and pools can't choose a version; undefined if they can. */
export function whyInactive(
  version: Expirable,
  now: number | undefined,
): InactiveReason | undefined {
  const stage = classifyVersion(version, now);
  if (stage === 'expired') return hasUnreadableExpiry(version) ? 'unreadable-expiry' : stage;
  return stage === 'unavailable' ? stage : undefined;
}

/** Lists the versions that new Shoots and pools can choose. */
export const listActiveVersions = (
  offers: readonly (Expirable & { readonly version: string })[],
  now: number | undefined,
): readonly string[] =>
  offers.filter((each) => !whyInactive(each, now)).map((each) => each.version);
