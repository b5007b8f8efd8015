// Compares versions with the same results as Gardener, including its special cases.
import SemVer from 'semver/classes/semver.js';
import { fail, ok, type Order, type Result } from './result.js';
import { cached, normalizeVersion, parseVersion, unparsable } from './version.js';

/** How two versions are compared. */
export type VersionOperator = '<' | '<=' | '>' | '>=' | '=';

/**
 * Compares two versions as Gardener does: without suffixes, and with a **range on the right**. A
 * right side of one or two parts (or with wildcards `x`, `X`, `*`) covers every version with that
 * prefix: `<=` and `=` accept all of them, `>` only higher ones. For `<` and `>=` its missing parts
 * are 0. The left side is a version (see `parseVersion`); its missing parts are always 0. Use it to
 * decide as Gardener would; to sort, use `orderVersions`.
 *
 * @source Gardener, `CompareVersions`
 * @example
 * comparisonResult('1592.1.9', '<=', '1592.1'); // { ok: true, value: true }
 * comparisonResult('1592.1.9', '<=', '1592.1.0'); // { ok: true, value: false }
 */
export function comparisonResult(a: string, operator: VersionOperator, b: string): Result<boolean> {
  if (typeof operator !== 'string' || !Object.hasOwn(comparisons, operator)) {
    return fail('VERSION_OPERATOR_UNKNOWN', operator, 'is not one of < <= > >= =');
  }
  const bound = parseBound(b);
  if (!bound.ok) return bound;
  const version = toSemVer(a);
  return version.ok ? ok(comparisons[operator](version.value, bound.value)) : version;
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
 * @source Gardener, `Normalize` in pkg/utils/version
 * @example
 * orderVersions('1592.1', '1592.1.3'); // { ok: true, value: -1 }
 */
export function orderVersions(a: string, b: string): Result<Order> {
  const left = toSemVer(a);
  if (!left.ok) return left;
  const right = toSemVer(b);
  return right.ok ? ok(left.value.compareMain(right.value)) : right;
}

/**
 * Converts a version as Gardener reads it into one that semver compares: without `v`, suffix and
 * leading zeros, and with 0 for missing parts. Gardener: `CompareVersions`,
 * pkg/utils/version/version.go.
 */
const toSemVer = cached((text): Result<SemVer> => {
  const version = parseVersion(normalizeVersion(text));
  if (!version.ok) return unparsable(text, version.error.detail);
  const { major, minor, patch } = version.value;
  return ok(new SemVer(`${major}.${minor}.${patch}`));
});

/** The right side of a comparison. With missing parts it means a whole range of versions. */
interface Bound {
  /** Lowest version of the range. */
  readonly floor: SemVer;
  /** How many leading parts are numbers. With 3, the range is one exact version. */
  readonly fixedParts: 0 | 1 | 2 | 3;
}

const numberPart = /^\d+$/;
const wildcardPart = /^[xX*]$/;

const isSpace = (character: string | undefined): boolean =>
  character !== undefined && ' \t\n\f\r'.includes(character);

/**
 * Removes the ASCII white space around the right side of a comparison. The left side is not
 * trimmed, so a space makes it unparsable.
 */
const trimAsciiSpace = (text: string): string => {
  let from = 0;
  let to = text.length;
  while (from < to && isSpace(text[from])) from += 1;
  while (from < to && isSpace(text[to - 1])) to -= 1;
  return text.slice(from, to);
};

const parseBound = cached((text): Result<Bound> => {
  const parts = trimAsciiSpace(normalizeVersion(text)).split('.');
  const arePartsValid = parts.every((part) => numberPart.test(part) || wildcardPart.test(part));
  if (parts.length > 3 || !arePartsValid) {
    return unparsable(text, 'is not one to three numbers or wildcards');
  }

  // The parts after a wildcard are ignored, so `1.x.3` means `1.x`.
  const firstWildcard = parts.findIndex((part) => wildcardPart.test(part));
  const numbers = firstWildcard < 0 ? parts : parts.slice(0, firstWildcard);
  const floor = toSemVer(numbers.join('.') || '0');
  return floor.ok
    ? ok({ floor: floor.value, fixedParts: numbers.length as Bound['fixedParts'] })
    : unparsable(text, floor.error.detail);
});

/** Whether a version has the leading parts that the bound fixes. */
function isInRange(version: SemVer, { floor, fixedParts }: Bound): boolean {
  if (fixedParts >= 1 && version.major !== floor.major) return false;
  if (fixedParts >= 2 && version.minor !== floor.minor) return false;
  return fixedParts < 3 || version.patch === floor.patch;
}

/**
 * Narrows a bound that is only a wildcard, so that `<= *` means `<= 0.0` and `> *` means `> 0.0.0`.
 * That is an accident upstream, which we keep because our answers must agree with Gardener's.
 */
const narrowLoneWildcard = (bound: Bound, fixedParts: 2 | 3): Bound =>
  bound.fixedParts === 0 ? { ...bound, fixedParts } : bound;

const comparisons: Readonly<Record<VersionOperator, (version: SemVer, bound: Bound) => boolean>> = {
  '<': (version, { floor }) => version.compareMain(floor) < 0,
  '>=': (version, { floor }) => version.compareMain(floor) >= 0,
  '<=': (version, bound) =>
    version.compareMain(bound.floor) < 0 || isInRange(version, narrowLoneWildcard(bound, 2)),
  '>': (version, bound) =>
    version.compareMain(bound.floor) > 0 && !isInRange(version, narrowLoneWildcard(bound, 3)),
  '=': isInRange,
};
