import SemVer from 'semver/classes/semver.js';
import { fail, ok, type Order, type Result } from './result.js';
import { cached, normalizeVersion, parseVersion, unparsable } from './version.js';

/** How two versions are compared. */
export type VersionOperator = '<' | '<=' | '>' | '>=' | '=';

/**
 * The one way from a version as Gardener reads it to one that semver compares: without `v`, suffix
 * and leading zeros, and with 0 for missing parts. Gardener: `CompareVersions`,
 * pkg/utils/version/version.go.
 */
const toSemVer = cached((text): Result<SemVer> => {
  const version = parseVersion(normalizeVersion(text));
  if (!version.ok) return unparsable(text, version.error.detail);
  const { major, minor, patch } = version.value;
  return ok(new SemVer(`${major}.${minor}.${patch}`));
});

/**
 * The right side of a comparison: with missing parts it stands for a whole range, not for one
 * version.
 */
interface Bound {
  /** Lowest version of the range. */
  readonly floor: SemVer;
  /** How many leading parts are given; 3 is one exact version. */
  readonly given: 0 | 1 | 2 | 3;
}

const number = /^\d+$/;
const wildcard = /^[xX*]$/;

const isSpace = (character: string | undefined): boolean =>
  character !== undefined && ' \t\n\f\r'.includes(character);

/** Spaces around the right side are ignored; around the left side they make it no version. */
const trimmed = (text: string): string => {
  let from = 0;
  let to = text.length;
  while (from < to && isSpace(text[from])) from += 1;
  while (from < to && isSpace(text[to - 1])) to -= 1;
  return text.slice(from, to);
};

const parseBound = cached((text): Result<Bound> => {
  const parts = trimmed(normalizeVersion(text)).split('.');
  if (parts.length > 3 || !parts.every((part) => number.test(part) || wildcard.test(part))) {
    return unparsable(text, 'is not one to three numbers or wildcards');
  }
  const firstWildcard = parts.findIndex((part) => wildcard.test(part));
  const numbers = firstWildcard < 0 ? parts : parts.slice(0, firstWildcard);
  const floor = toSemVer(numbers.join('.') || '0');
  return floor.ok
    ? ok({ floor: floor.value, given: numbers.length as Bound['given'] })
    : unparsable(text, floor.error.detail);
});

/** Whether the leading parts that the bound gives are those of the version. */
const isInRange = (version: SemVer, { floor, given }: Bound): boolean =>
  given === 0 ||
  (version.major === floor.major &&
    (given < 2 || version.minor === floor.minor) &&
    (given < 3 || version.patch === floor.patch));

/**
 * A lone wildcard bounds `<=` at 0.0 and `>` at 0.0.0: an accident upstream, kept because answers
 * must agree.
 */
const precise = (bound: Bound, given: 2 | 3): Bound =>
  bound.given === 0 ? { ...bound, given } : bound;

const holds: Readonly<Record<VersionOperator, (version: SemVer, bound: Bound) => boolean>> = {
  '<': (version, { floor }) => version.compareMain(floor) < 0,
  '>=': (version, { floor }) => version.compareMain(floor) >= 0,
  '<=': (version, bound) =>
    version.compareMain(bound.floor) < 0 || isInRange(version, precise(bound, 2)),
  '>': (version, bound) =>
    version.compareMain(bound.floor) > 0 && !isInRange(version, precise(bound, 3)),
  '=': isInRange,
};

/**
 * Compares two versions as Gardener does: without suffixes, and with a **range on the right**. A
 * right side of one or two parts (or with wildcards `x`, `X`, `*`) covers every version with that
 * prefix: `<=` and `=` accept all of them, `>` only higher ones. For `<` and `>=` its missing parts
 * are 0. The left side is a version (see `parseVersion`); its missing parts are always 0. Use it to
 * decide as Gardener would; to sort, use `orderVersions`.
 *
 * ```ts
 * comparisonResult('1592.1.9', '<=', '1592.1'); // { ok: true, value: true }
 * comparisonResult('1592.1.9', '<=', '1592.1.0'); // { ok: true, value: false }
 * ```
 * @source Gardener, `CompareVersions`
 */
export function comparisonResult(a: string, operator: VersionOperator, b: string): Result<boolean> {
  if (typeof operator !== 'string' || !Object.hasOwn(holds, operator)) {
    return fail('VERSION_OPERATOR_UNKNOWN', operator, 'is not one of < <= > >= =');
  }
  const bound = parseBound(b);
  if (!bound.ok) return bound;
  const version = toSemVer(a);
  return version.ok ? ok(holds[operator](version.value, bound.value)) : version;
}

/**
 * Whether an update skips a Kubernetes minor version. A pre-release two minors up and any new major
 * version count as a skip.
 *
 * ```ts
 * minorSkipResult('1.31.4', '1.33.0'); // { ok: true, value: true }
 * ```
 * @source Gardener, `ValidateKubernetesVersionUpdate`
 */
export function minorSkipResult(from: string, to: string): Result<boolean> {
  const old = parseVersion(from);
  if (!old.ok) return old;
  const version = toSemVer(to);
  if (!version.ok) return version;
  const { major, minor } = version.value;
  return ok(major === old.value.major ? minor - old.value.minor > 1 : major > old.value.major);
}

/**
 * A total order for sorting: by numbers alone, missing parts are 0, versions that differ only in a
 * suffix are equal. To decide as Gardener would, use `comparisonResult`.
 *
 * ```ts
 * orderVersions('1592.1', '1592.1.3'); // { ok: true, value: -1 }
 * ```
 * @source Gardener, `Normalize` in pkg/utils/version
 */
export function orderVersions(a: string, b: string): Result<Order> {
  const left = toSemVer(a);
  if (!left.ok) return left;
  const right = toSemVer(b);
  return right.ok ? ok(left.value.compareMain(right.value)) : right;
}
