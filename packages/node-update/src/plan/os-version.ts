import { inPlaceSpecOf, normalizeVersion, type OperatingSystemConfig } from '@gardener-inplace/api';
import { detectOsVersion } from '@gardener-inplace/worker-pool';
import type { PlanProblem } from './plan.js';

/** What the running system is recognised by. */
export interface OsFacts {
  readonly osRelease: string | undefined;
  /** The only field of os-release that counts. Default: `PRETTY_NAME` and `VERSION_ID`. */
  readonly osVersionField?: string | undefined;
  /** The version that the last applied config asked for. */
  readonly previous?: string | undefined;
}

export interface RunningOs {
  readonly version: string;
  readonly isWanted: boolean;
  /** To append to a message, where the default fields may never show the wanted version. */
  readonly hint?: string;
}

export const osVersionOf = (config: OperatingSystemConfig | undefined): string =>
  (config && inPlaceSpecOf(config).value?.operatingSystemVersion) ?? '';

/**
 * The running version, and whether `PRETTY_NAME` or `VERSION_ID` gives the wanted one. A name that
 * only shortens the ID does not count.
 */
export function runningOs(
  wanted: string,
  { osRelease, osVersionField: field, previous = '' }: OsFacts,
): RunningOs | PlanProblem {
  if (osRelease === undefined) {
    return { code: 'OS_RELEASE_MISSING', detail: '/etc/os-release does not exist' };
  }
  const read = (name: string) =>
    field === undefined || field === name ? versionIn(osRelease, name) : undefined;
  const named = read('PRETTY_NAME');
  const id = field === 'PRETTY_NAME' ? undefined : read(field ?? 'VERSION_ID');
  const version = named === undefined || (id !== undefined && refines(id, named)) ? id : named;
  if (version === undefined) {
    return {
      code: 'OS_VERSION_NOT_FOUND',
      detail: `/etc/os-release has no version in ${field ?? 'PRETTY_NAME or VERSION_ID'}`,
    };
  }
  // Gardener ignores the suffix of a version that it compares with PRETTY_NAME.
  if (version === named ? isInLine(version, wanted) : isExactlyInLine(version, wanted)) {
    return { version, isWanted: true };
  }
  const other = { version, isWanted: false };
  if (id === undefined || named === undefined) return other;
  // Parts that a field lacks count as 0, so 15.6 can show 15.6.0.
  const parts = parseVersionNumbers(wanted).findLastIndex((part) => part !== 0n) + 1;
  if (!isExactlyInLine(id, wanted)) {
    return [named, id].every((each) => parseVersionNumbers(each).length < parts)
      ? { ...other, hint }
      : other;
  }
  if (previous === '' || previous === wanted) return { version: id, isWanted: true };
  // The old system may have had this VERSION_ID too, as in an update from 24.04.2 to 24.04.0.
  if (isInLine(version, previous) || isInLine(previous, id)) return other;
  // Beside an unrelated name, it counts only if the last config was numbered like it: 4.15 before
  // 4.16, which is named 416.94.
  const isCounted =
    refines(version, id) || parseVersionNumbers(previous)[0] === parseVersionNumbers(id)[0];
  return isCounted ? { version: id, isWanted: true } : { ...other, hint };
}

const hint =
  "; if PRETTY_NAME does not show this system's full version, set osVersionField in the agent's config";

/**
 * A field's version with its suffix. A field without a number, such as a hash, counts as it is,
 * unless it is `PRETTY_NAME`.
 */
export function versionIn(osRelease: string, field: string): string | undefined {
  if (field === 'PRETTY_NAME') {
    const version = detectOsVersion(osRelease);
    return version.ok ? version.value : undefined;
  }
  // os-release(5): the value may be quoted as in a shell, and the last of several assignments
  // counts.
  const line = osRelease.split('\n').findLast((each) => each.trimStart().startsWith(`${field}=`));
  const value =
    line
      ?.trim()
      .slice(field.length + 1)
      .replace(/^(["'])(.*)\1$/u, '$2') ?? '';
  return /(?:^|\s)[vV]?(\d\S*)/u.exec(value)?.[1] ?? (value || undefined);
}

/** Whether a version has numbers, with any number of parts, or wildcards. */
export const isComparable = (wanted: string): boolean => parseVersionLine(wanted) !== undefined;

/**
 * Whether the version begins with the wanted numbers, as 24.04.2 does with 24.04. Parts that the
 * version lacks are 0.
 */
export function isInLine(version: string, wanted: string): boolean {
  const numbers = parseVersionNumbers(version);
  const line = parseVersionLine(wanted);
  return numbers.length > 0 && line?.every((part, at) => part === (numbers[at] ?? 0n)) === true;
}

export const isSameLine = (one: string, other: string): boolean =>
  isInLine(one, other) && isInLine(other, one);

/**
 * Builds may differ only in their suffix, so it must match too, unless the wanted version is a
 * shorter line.
 */
function isExactlyInLine(version: string, wanted: string): boolean {
  if (version === wanted) return true;
  const isWholeLine = (parseVersionLine(wanted)?.length ?? 0) < parseVersionNumbers(version).length;
  return (
    isInLine(version, wanted) &&
    (suffixOf(version) === suffixOf(wanted) || (isWholeLine && !/[-+~]/u.test(wanted)))
  );
}

function refines(version: string, shorter: string): boolean {
  const numbers = parseVersionNumbers(version);
  const fewer = parseVersionNumbers(shorter);
  return numbers.length > fewer.length && fewer.every((part, at) => part === numbers[at]);
}

const parseVersionNumbers = (version: string): readonly bigint[] =>
  /^v?(\d+(?:\.\d+)*)/u.exec(version)?.[1]?.split('.').map(BigInt) ?? [];

const suffixOf = (version: string): string => version.replace(/^v?\d+(?:\.\d+)*(?:\.[xX*])*/u, '');

/** The numbers before the first wildcard. */
function parseVersionLine(wanted: string): readonly bigint[] | undefined {
  const text = normalizeVersion(wanted).trim();
  return text.split('.').every((part) => /^(?:\d+|[xX*])$/u.test(part))
    ? parseVersionNumbers(text)
    : undefined;
}
