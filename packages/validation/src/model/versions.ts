import {
  comparisonResult,
  orderVersions,
  parseVersion,
  timeOf,
  type Version,
  type VersionOperator,
} from '@gardener-inplace/api';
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
  return major === 1 ? minor : (major - 1) * Number.POSITIVE_INFINITY;
}

export const isKnownBelow134 = (version: string): boolean => parseKubernetesMinor(version) < 34;

/** The major and minor that a version must have; undefined is any. */
export type Prefix = readonly (number | undefined)[];

const digits = /^\d{1,1000}$/;

/**
 * Three parts are complete and two name a minor. One names a major, and in Gardener so do four and
 * more. An empty part names nothing.
 */
export function parseVersionPrefix(version: string): Prefix | 'complete' | 'not-a-number' {
  const parts = version.split('.');
  if (parts.length === 3) return 'complete';
  const wanted = parts.length === 2 ? parts : parts.slice(0, 1);
  const isReadable = wanted.every((part) => part === '' || digits.test(part));
  return isReadable
    ? wanted.map((part) => (part === '' ? undefined : Number(part)))
    : 'not-a-number';
}

/** Whether a version is left so open, like an empty one, that the rules can't compare it. */
export const isTooOpen = (version: string): boolean =>
  typeof parseVersionPrefix(version) !== 'string' && !parseVersion(version).ok;

export function beginsWith(version: string, [major, minor]: Prefix): boolean {
  const parsed = parseVersion(version);
  return (
    parsed.ok &&
    (major === undefined || parsed.value.major === major) &&
    (minor === undefined || parsed.value.minor === minor)
  );
}

/**
 * Sorts as semantic versioning orders pre-releases: numbers by value, then words, then the release
 * itself.
 */
const prereleaseKey = ({ prerelease }: Version): string =>
  prerelease === ''
    ? '2'
    : prerelease
        .split('.')
        .map((part) => (digits.test(part) ? `0${part.padStart(20, '0')}` : `1${part}`))
        .join(' ');

const isHigherParsedVersion = (a: Version, b: Version): boolean => {
  const order = a.major - b.major || a.minor - b.minor || a.patch - b.patch;
  return order === 0 ? prereleaseKey(a) > prereleaseKey(b) : order > 0;
};

/** The highest of the versions that can be read. */
export function highestVersion(
  offers: readonly { readonly version: string }[],
): string | undefined {
  let best: { readonly version: string; readonly parsed: Version } | undefined;
  for (const { version } of offers) {
    const parsed = parseVersion(version);
    if (parsed.ok && (!best || isHigherParsedVersion(parsed.value, best.parsed))) {
      best = { version, parsed: parsed.value };
    }
  }
  return best?.version;
}

const comparisonPattern =
  /^\s*(!=|>=|=>|<=|=<|~>|[=<>~^])?\s*v?(\d+|[xX*])(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?(?:[-+][0-9A-Za-z.+-]*)?\s*,?/;

const operatorAliases: Readonly<Record<string, string>> = { '=>': '>=', '=<': '<=', '~>': '~' };

/**
 * One comparison. `numbers` with missing parts stand for a range: `[1, 26]` covers every 1.26, none
 * at all every version.
 */
function isMet(version: string, operator: string, numbers: readonly number[]): boolean {
  const holds = (comparison: VersionOperator, parts = 3): boolean => {
    const result = comparisonResult(version, comparison, numbers.slice(0, parts).join('.'));
    return result.ok && result.value;
  };
  if (numbers.length === 0) return !['!=', '<', '>'].includes(operator);
  if (operator === '!=') return !holds('=');
  if (operator === '~') return holds('>=') && holds('=', 2);
  // A caret fixes everything up to the first number that is not zero.
  if (operator === '^') {
    return holds('>=') && holds('=', numbers.findIndex((number) => number !== 0) + 1 || 3);
  }
  return holds(operator as VersionOperator);
}

const parseLeadingNumbers = (parts: readonly (string | undefined)[]): readonly number[] => {
  const end = parts.findIndex((each) => each === undefined || !/^\d+$/.test(each));
  return parts
    .slice(0, end === -1 ? parts.length : end)
    .map((digits) => Math.min(Number(digits), Number.MAX_SAFE_INTEGER));
};

/** Every comparison in `>= 1.26, < 1.30`; undefined when there is something else in it. */
const allMet = (version: string, text: string): boolean | undefined => {
  const hyphen = /^\s*(\S+)\s+-\s+(\S+)\s*$/.exec(text);
  if (hyphen) return allMet(version, `>=${hyphen[1]} <=${hyphen[2]}`);
  let rest = text.trim();
  if (rest === '') return undefined;
  let met = true;
  while (rest !== '') {
    const match = comparisonPattern.exec(rest);
    if (!match) return undefined;
    const operator = match[1] ?? '=';
    met &&= isMet(
      version,
      operatorAliases[operator] ?? operator,
      parseLeadingNumbers([match[2], match[3], match[4]]),
    );
    rest = rest.slice(match[0].length);
  }
  return met;
};

/**
 * Whether a kubelet version meets a constraint such as `>= 1.26, < 1.30 || ~1.32`. Suffixes are
 * ignored. A version or a constraint that can't be read is not met.
 */
export function meetsConstraint(kubelet: string, constraint: string): boolean {
  if (!parseVersion(kubelet).ok || constraint.length > 1000) return false;
  const alternatives = constraint.split('||').map((text) => allMet(kubelet, text));
  return alternatives.every((met) => met !== undefined) && alternatives.some((met) => met === true);
}

const strictComparison =
  /^(?:!=|[<>]=?|=[<>]?|~>?|\^)?v?(?:\d+|[xX*])(?:\.(?:\d+|[xX*])){0,2}(?:-[A-Za-z\d-]+(?:\.[A-Za-z\d-]+)*)?(?:\+[A-Za-z\d.-]+)?$/;

/**
 * Whether Gardener can read a constraint. Comparisons are separated by a comma or a space, and
 * nothing is left over.
 */
export const isConstraint = (text: string): boolean =>
  text.length <= 512 &&
  text
    .replace(/(\S+)\s+-\s+(\S+)/g, '>=$1 <=$2')
    .replace(/([=<>~^])\s+/g, '$1')
    .split('||')
    .flatMap((alternative) => alternative.trim().split(/\s*,\s*|\s+/))
    .every((comparison) => strictComparison.test(comparison));

/** What has a life cycle: versions of machine images and of Kubernetes. */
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

const isUnreadable = (time: unknown): boolean =>
  time !== undefined && timeOf(textOf(time)) === undefined;

/**
 * A time as a string. A value that is not a time becomes an empty string, so that it is still there
 * and still unreadable.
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

/** What is unreadable in the life cycle of one entry of a `versions` list. */
export function lifeCycleDefects(entry: unknown, path: FieldPath): readonly Defect[] {
  const classification = memberAt(entry, 'classification') ?? '';
  const stages = memberAt(entry, 'lifecycle') ?? [];
  const time = (parent: unknown, at: FieldPath, name: string): readonly Defect[] => {
    const value = memberAt(parent, name);
    return isUnreadable(value)
      ? [{ path: at.child(name), value, expected: 'a time such as 2027-03-31T23:59:59Z' }]
      : [];
  };
  return [
    ...time(entry, path, 'expirationDate'),
    ...(typeof classification === 'string'
      ? []
      : [{ path: path.child('classification'), value: classification, expected: 'a string' }]),
    ...(Array.isArray(stages)
      ? []
      : [{ path: path.child('lifecycle'), value: stages, expected: 'a list' }]),
    ...entriesOf(stages).flatMap((stage, index) =>
      time(stage, path.child('lifecycle').index(index), 'startTime'),
    ),
  ];
}

/** When a version expires, in either way of saying so. */
export const expiryOf = ({ expirationDate, lifecycle }: Expirable): string | undefined =>
  lifecycle.find(({ classification }) => classification === 'expired')?.start ?? expirationDate;

const hasUnreadableExpiry = (version: Expirable): boolean => isUnreadable(expiryOf(version));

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
  const begun = lifecycle.filter(({ start }) => start === undefined || isReached(start));
  const stage =
    lifecycle.length === 0 ? classification : (begun.at(-1)?.classification ?? 'unavailable');
  return now === undefined && (stage === 'expired' || stage === 'unavailable')
    ? 'supported'
    : stage;
}

/** Why new Shoots and pools can't choose a version; undefined if they can. */
export function whyInactive(
  version: Expirable,
  now: number | undefined,
): 'expired' | 'unreadable-expiry' | 'unavailable' | undefined {
  if (hasUnreadableExpiry(version)) return 'unreadable-expiry';
  const stage = classifyVersion(version, now);
  return stage === 'expired' || stage === 'unavailable' ? stage : undefined;
}

/** Text that is not a version comes before every version. */
export const compareVersionTexts = (a: string, b: string): number => {
  const result = orderVersions(a, b);
  return result.ok ? result.value : Number(orderVersions(a, a).ok) - Number(orderVersions(b, b).ok);
};
