// Parses versions of Kubernetes and of machine images, as loosely as Gardener does.
import { fail, ok, type Result } from './result.js';

/** A version of Kubernetes or of a machine image. Missing minor and patch are 0. */
export interface Version {
  /** First number. */
  readonly major: number;
  /** Second number. */
  readonly minor: number;
  /** Third number. */
  readonly patch: number;
  /** The part after `-`, or empty. */
  readonly prerelease: string;
  /** The part after `+`, or empty. */
  readonly build: string;
}

/**
 * Reads a version loosely: an optional `v`, one to three numbers (leading zeros are fine),
 * `-prerelease`, `+build`. A Debian suffix (`~`) is not part of this grammar. Numbers above
 * 2^53 - 1 are refused, and so are strings of more than 256 characters.
 *
 * @source Masterminds/semver, `NewVersion`, which Gardener uses
 * @example
 * parseVersion('v1.31');
 * // { ok: true, value: { major: 1, minor: 31, patch: 0, prerelease: '', build: '' } }
 */
export function parseVersion(text: string): Result<Version> {
  const version = readVersion(text);
  // The caller gets a copy, so that it cannot change what is in the cache.
  return version.ok ? ok({ ...version.value }) : version;
}

/**
 * The part of a version that comparisons look at: every letter `v` removed, then cut at the first
 * `-`, `+` or `~`. To read a version, use `parseVersion`.
 *
 * ```ts
 * normalizeVersion('v1592.1.0-dev~3'); // '1592.1.0'
 * ```
 * @source Gardener, `Normalize` in pkg/utils/version
 */
export const normalizeVersion = (text: string): string =>
  typeof text === 'string' ? (/^[^-+~]*/.exec(text.replaceAll('v', ''))?.[0] ?? '') : '';

/**
 * `1.31` of `v1.31.4-rc.1`.
 *
 * @source Gardener, `CalculateWorkerPoolHashForInPlaceUpdate`
 */
export function majorMinor(text: string): Result<string> {
  const version = parseVersion(text);
  return version.ok ? ok(`${version.value.major}.${version.value.minor}`) : version;
}

/** Captures major, minor, patch, pre-release and build. Only the major number is required. */
const versionSyntax =
  /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:-([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?(?:\+([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?$/;
const numberWithLeadingZero = /^0\d+$/;
const maxVersionLength = 256;

/** @internal */
export const unparsable = (text: unknown, detail: string) =>
  fail('VERSION_UNPARSABLE', text, detail);

const cacheSize = 4_096;

/**
 * Adds a cache to a parser. Rules compare the same few versions thousands of times per request. The
 * cache is bounded, and keeps neither errors nor long strings. @internal
 */
export function cached<T>(read: (text: string) => Result<T>): (text: string) => Result<T> {
  const results = new Map<string, Result<T>>();
  return (text) => {
    const cachedResult = results.get(text);
    if (cachedResult) return cachedResult;
    const result = read(text);
    if (results.size >= cacheSize) results.clear();
    if (result.ok && text.length <= maxVersionLength) results.set(text, result);
    return result;
  };
}

const readVersion = cached((text): Result<Version> => {
  if (typeof text === 'string' && text.length > maxVersionLength) {
    return unparsable(text, `is longer than ${maxVersionLength} characters`);
  }
  const match = typeof text === 'string' ? versionSyntax.exec(text) : null;
  if (!match) {
    return unparsable(
      text,
      'is not a version: one to three numbers, then optionally -prerelease and +build',
    );
  }
  const major = Number(match[1]);
  const minor = Number(match[2] ?? 0);
  const patch = Number(match[3] ?? 0);
  if (![major, minor, patch].every(Number.isSafeInteger)) {
    return unparsable(text, 'has a number above 9007199254740991');
  }
  const prerelease = match[4] ?? '';
  if (prerelease.split('.').some((identifier) => numberWithLeadingZero.test(identifier))) {
    return unparsable(text, 'has a numeric pre-release identifier that starts with 0');
  }
  return ok({ major, minor, patch, prerelease, build: match[5] ?? '' });
});
