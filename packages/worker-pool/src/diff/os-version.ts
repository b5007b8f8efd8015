import {
  comparisonResult,
  inPlaceSpecOf,
  type Input,
  type OperatingSystemConfig,
  type Result,
} from '@gardener-inplace/api';
import { normalizeVersion } from '@gardener-inplace/api/internal';
import { fail, ok } from '../result.js';
import { shown } from '../values.js';

/**
 * Characters of the longest name or version that is read: a pattern that repeats a group runs out
 * of stack on megabytes.
 */
const longest = 1_000;

/**
 * The version of the running operating system: the first version in the value of `PRETTY_NAME`.
 *
 * Unlike upstream, the key must start its line (a comment or `OLD_PRETTY_NAME` doesn't count), and
 * a leading `v` belongs to the version (`v3815.2.0` is 3815.2.0, not 2.0). A service pack
 * (`15 SP5`) is not read.
 *
 * ```ts
 * detectOsVersion('PRETTY_NAME="Garden Linux 1592.6"'); // { ok: true, value: '1592.6' }
 * ```
 * Errors: `OS_RELEASE_MISSING` (no file), `OS_VERSION_NOT_FOUND`.
 *
 * @param osRelease text of `/etc/os-release`, undefined if there is no such file
 * @source gardener-node-agent, `GetOSVersion`
 */
export function detectOsVersion(osRelease: string | null | undefined): Result<string> {
  if (typeof osRelease !== 'string') {
    return fail('OS_RELEASE_MISSING', osRelease, '/etc/os-release does not exist');
  }
  const name = /^PRETTY_NAME=(.*)$/m.exec(osRelease)?.[1];
  const version =
    name === undefined || name.length > longest
      ? undefined
      : /(?<!\w)[vV]?(\d+(?:\.\d+)*)\b/.exec(name)?.[1];
  return version === undefined
    ? fail(
        'OS_VERSION_NOT_FOUND',
        name ?? osRelease,
        'PRETTY_NAME in /etc/os-release contains no version',
      )
    : ok(version);
}

/**
 * Returns the running OS version, or undefined for a node that is not updated in place. Errors: see
 * {@link detectOsVersion}. To read os-release on any node, use `detectOsVersion`.
 *
 * ```ts
 * const running = runningOsVersionFor(desired, osRelease);
 * if (running.ok) diffOperatingSystemConfig(applied, desired, { runningOsVersion: running.value });
 * ```
 * @source gardener-node-agent, `computeOperatingSystemConfigChanges`
 */
export const runningOsVersionFor = (
  desired: Input<OperatingSystemConfig>,
  osRelease: string | null | undefined,
): Result<string | undefined> =>
  inPlaceSpecOf(desired).value === undefined ? ok(undefined) : detectOsVersion(osRelease);

/** How strictly `osMatchResult` compares. */
export interface CompareOsVersions {
  /**
   * Compare all version parts, and the suffix (`-102`) if both sides have one. Default false: a
   * desired version with one or two parts matches its whole release line, suffixes are ignored, and
   * four parts are an error.
   */
  readonly exact?: boolean | undefined;
}

/**
 * Whether the running OS version is the desired one. A newer version does not match.
 *
 * ```ts
 * osMatchResult('1592.6.3', '1592.6'); // { ok: true, value: true }: 1592.6 is a release line
 * osMatchResult('1592.6.3', '1592.6', { exact: true }); // { ok: true, value: false }
 * ```
 * Errors: `OS_VERSION_UNKNOWN` (no running version), `OS_VERSION_INCOMPARABLE`.
 *
 * @source gardener-node-agent, `IsOsVersionUpToDate`
 */
export function osMatchResult(
  current: string | null | undefined,
  desired: string,
  options: CompareOsVersions = {},
): Result<boolean> {
  if (typeof current !== 'string') {
    return fail(
      'OS_VERSION_UNKNOWN',
      current,
      'the version of the running operating system is not known',
    );
  }
  const answer = options?.exact
    ? isExactly(current, desired)
    : comparisonResult(current, '=', desired);
  if (answer?.ok) return answer;
  return fail(
    'OS_VERSION_INCOMPARABLE',
    [current, desired],
    `the versions ${shown(current)} and ${shown(desired)} of the operating system can't be compared`,
  );
}

function isExactly(current: string, desired: string): Result<boolean> | undefined {
  const running = parseVersionNumbers(current);
  const wanted = parseVersionNumbers(desired);
  if (running === undefined || wanted === undefined) return undefined;
  const sameNumbers = Array.from({ length: Math.max(running.length, wanted.length) }).every(
    (_, at) => (running[at] ?? 0n) === (wanted[at] ?? 0n),
  );
  const suffix = suffixOf(current);
  const wantedSuffix = suffixOf(desired);
  return ok(sameNumbers && (suffix === '' || wantedSuffix === '' || suffix === wantedSuffix));
}

const parseVersionNumbers = (version: string): readonly bigint[] | undefined => {
  const text = normalizeVersion(version);
  return text.length <= longest && /^\d+(?:\.\d+)*$/.test(text)
    ? text.split('.').map(BigInt)
    : undefined;
};

const suffixOf = (version: string): string =>
  version.replaceAll('v', '').slice(normalizeVersion(version).length);
