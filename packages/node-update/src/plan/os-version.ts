// Reads the version of the running system from /etc/os-release, and compares it with the version
// that a config asks for. A wanted version may name a whole line of releases, such as 24.04.
import { inPlaceSpecOf, type OperatingSystemConfig } from '@gardener-inplace/api';
import { normalizeVersion } from '@gardener-inplace/api/internal';
import { detectOsVersion } from '@gardener-inplace/worker-pool/internal';
import type { PlanProblem } from './plan.js';

/** What `runningOs` recognises the running system by. */
export interface OsFacts {
  /** The content of /etc/os-release. Undefined if the file does not exist. */
  readonly osRelease: string | undefined;
  /** The only field of os-release that counts. Default: `PRETTY_NAME` and `VERSION_ID`. */
  readonly osVersionField?: string | undefined;
  /** The version that the last applied config asked for. */
  readonly previous?: string | undefined;
}

export interface RunningOs {
  readonly version: string;
  readonly isWanted: boolean;
  /** Advice to append to a message. It is set if the default fields may never show the version. */
  readonly hint?: string;
}

/** The versions in the fields of os-release that count. */
interface ReleaseVersions {
  /** The version in `PRETTY_NAME`. */
  readonly nameVersion: string | undefined;
  /** The version in `VERSION_ID`, or in the other field that `osVersionField` names. */
  readonly idVersion: string | undefined;
}

/** A system that has a version in both default fields. */
interface VersionCandidates {
  readonly nameVersion: string;
  readonly idVersion: string;
  /** The one of the two that `chooseVersion` prefers. */
  readonly version: string;
}

const hint =
  "; if PRETTY_NAME does not show this system's full version, set osVersionField in the agent's config";

/** Returns the running version, and whether `PRETTY_NAME` or `VERSION_ID` gives the wanted one. */
export function runningOs(
  wanted: string,
  { osRelease, osVersionField, previous = '' }: OsFacts,
): RunningOs | PlanProblem {
  if (osRelease === undefined) {
    return { code: 'OS_RELEASE_MISSING', detail: '/etc/os-release does not exist' };
  }

  const { nameVersion, idVersion } = readVersions(osRelease, osVersionField);
  const version = chooseVersion({ nameVersion, idVersion });
  if (version === undefined) {
    const fields = osVersionField ?? 'PRETTY_NAME or VERSION_ID';
    return { code: 'OS_VERSION_NOT_FOUND', detail: `/etc/os-release has no version in ${fields}` };
  }

  // Gardener ignores the suffix of a version that it compares with PRETTY_NAME.
  const isWanted =
    version === nameVersion ? isInLine(version, wanted) : isExactlyInLine(version, wanted);
  if (isWanted) return { version, isWanted: true };

  if (nameVersion === undefined || idVersion === undefined) return { version, isWanted: false };
  return fallBackToVersionId({ nameVersion, idVersion, version }, wanted, previous);
}

function readVersions(osRelease: string, onlyField: string | undefined): ReleaseVersions {
  if (onlyField === undefined) {
    return {
      nameVersion: versionIn(osRelease, 'PRETTY_NAME'),
      idVersion: versionIn(osRelease, 'VERSION_ID'),
    };
  }

  const version = versionIn(osRelease, onlyField);
  if (onlyField === 'PRETTY_NAME') return { nameVersion: version, idVersion: undefined };
  return { nameVersion: undefined, idVersion: version };
}

/** Prefers the name, unless it only shortens the ID, as "SLES 15 SP6" does with 15.6. */
function chooseVersion({ nameVersion, idVersion }: ReleaseVersions): string | undefined {
  if (nameVersion === undefined) return idVersion;
  if (idVersion !== undefined && refines(idVersion, nameVersion)) return idVersion;
  return nameVersion;
}

/** Decides whether `VERSION_ID` shows the wanted version when the preferred field does not. */
function fallBackToVersionId(
  { nameVersion, idVersion, version }: VersionCandidates,
  wanted: string,
  previous: string,
): RunningOs {
  const wantedOs = { version: idVersion, isWanted: true };
  const otherOs = { version, isWanted: false };

  if (!isExactlyInLine(idVersion, wanted)) {
    const areBothTooShort = isTooShortFor(nameVersion, wanted) && isTooShortFor(idVersion, wanted);
    return areBothTooShort ? { ...otherOs, hint } : otherOs;
  }

  const isVersionChange = previous !== '' && previous !== wanted;
  if (!isVersionChange) return wantedOs;

  // The old system may have had this VERSION_ID too, as in an update from 24.04.2 to 24.04.0.
  const mayBeOldSystem = isInLine(version, previous) || isInLine(previous, idVersion);
  if (mayBeOldSystem) return otherOs;

  if (refines(version, idVersion)) return wantedOs;

  // The name is unrelated to the ID, as when CoreOS 4.16 is named 416.94. The ID then counts only
  // if the last config was numbered like it, such as 4.15.
  const hasSameMajor = parseVersionNumbers(previous)[0] === parseVersionNumbers(idVersion)[0];
  return hasSameMajor ? wantedOs : { ...otherOs, hint };
}

/**
 * Whether a version has too few parts to ever show the wanted one. Missing parts count as 0, so
 * 15.6 can show 15.6.0, but not 15.6.1.
 */
function isTooShortFor(version: string, wanted: string): boolean {
  const neededParts = parseVersionNumbers(wanted).findLastIndex((part) => part !== 0n) + 1;
  return parseVersionNumbers(version).length < neededParts;
}

/** Returns the OS version that a config asks for, or an empty string if it asks for none. */
export function osVersionOf(config: OperatingSystemConfig | undefined): string {
  if (config === undefined) return '';
  return inPlaceSpecOf(config).value?.operatingSystemVersion ?? '';
}

/** Captures a word that begins with a digit, without a leading "v". */
const versionWord = /(?:^|\s)[vV]?(\d\S*)/u;

/**
 * Returns the version in a field of os-release, with its suffix. A value without a number, such as
 * a hash, is returned as it is, unless the field is `PRETTY_NAME`.
 */
export function versionIn(osRelease: string, field: string): string | undefined {
  if (field === 'PRETTY_NAME') {
    const version = detectOsVersion(osRelease);
    return version.ok ? version.value : undefined;
  }

  const value = readField(osRelease, field);
  if (value === '') return undefined;
  return versionWord.exec(value)?.[1] ?? value;
}

const quotedValue = /^(["'])(.*)\1$/u;

/**
 * Returns the value of a field, or an empty string. As os-release(5) says, the value may be quoted
 * as in a shell, and the last of several assignments counts.
 */
function readField(osRelease: string, field: string): string {
  const prefix = `${field}=`;
  const assignment = osRelease.split('\n').findLast((line) => line.trimStart().startsWith(prefix));
  if (assignment === undefined) return '';

  return assignment.trim().slice(prefix.length).replace(quotedValue, '$2');
}

/** Whether each part of a version is a number or a wildcard. It may have any number of parts. */
export function isComparable(wanted: string): boolean {
  return parseVersionLine(wanted) !== undefined;
}

/**
 * Whether the version begins with the wanted numbers, as 24.04.2 does with 24.04. Parts that the
 * version lacks count as 0.
 */
export function isInLine(version: string, wanted: string): boolean {
  const numbers = parseVersionNumbers(version);
  const line = parseVersionLine(wanted);
  if (numbers.length === 0 || line === undefined) return false;

  return line.every((part, index) => part === (numbers[index] ?? 0n));
}

/** Whether two versions have the same numbers, as 15.6 and 15.6.0 do. */
export function isSameLine(one: string, other: string): boolean {
  return isInLine(one, other) && isInLine(other, one);
}

const suffixSeparator = /[-+~]/u;

/**
 * Works like `isInLine`, but also compares the suffix, because two builds may differ in nothing
 * else. A wanted version with fewer parts and no suffix accepts every build of its line.
 */
function isExactlyInLine(version: string, wanted: string): boolean {
  if (version === wanted) return true;
  if (!isInLine(version, wanted)) return false;
  if (suffixOf(version) === suffixOf(wanted)) return true;

  const wantedParts = parseVersionLine(wanted)?.length ?? 0;
  const wantsWholeLine = wantedParts < parseVersionNumbers(version).length;
  return wantsWholeLine && !suffixSeparator.test(wanted);
}

/** Whether a version adds parts to a shorter one, as 15.6 does to 15. */
function refines(version: string, shorter: string): boolean {
  const numbers = parseVersionNumbers(version);
  const prefix = parseVersionNumbers(shorter);
  return numbers.length > prefix.length && prefix.every((part, index) => part === numbers[index]);
}

/** Captures "1.2" in "v1.2-rc1". */
const leadingNumbers = /^v?(\d+(?:\.\d+)*)/u;

function parseVersionNumbers(version: string): readonly bigint[] {
  const numbers = leadingNumbers.exec(version)?.[1];
  return numbers === undefined ? [] : numbers.split('.').map(BigInt);
}

/** Matches "v1.2.x" in "v1.2.x-rc1". */
const leadingNumbersAndWildcards = /^v?\d+(?:\.\d+)*(?:\.[xX*])*/u;

function suffixOf(version: string): string {
  return version.replace(leadingNumbersAndWildcards, '');
}

const numberOrWildcard = /^(?:\d+|[xX*])$/u;

/** Returns the numbers before the first wildcard, or undefined if the version is not comparable. */
function parseVersionLine(wanted: string): readonly bigint[] | undefined {
  const normalized = normalizeVersion(wanted).trim();
  const isValid = normalized.split('.').every((part) => numberOrWildcard.test(part));
  return isValid ? parseVersionNumbers(normalized) : undefined;
}
