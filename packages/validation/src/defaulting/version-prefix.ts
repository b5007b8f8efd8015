import { parseVersion, type Version } from '@gardener-inplace/api';

/** The major and minor that a version must have; undefined is any. */
export type Prefix = readonly (number | undefined)[];

const digits = /^\d{1,1000}$/;

/** Three parts are complete and two name a minor. One names a major, and in Gardener so do four and more. An empty part names nothing. */
export function prefixOf(version: string): Prefix | 'complete' | 'not-a-number' {
  const parts = version.split('.');
  if (parts.length === 3) return 'complete';
  const wanted = parts.length === 2 ? parts : parts.slice(0, 1);
  const isReadable = wanted.every((part) => part === '' || digits.test(part));
  return isReadable ? wanted.map((part) => (part === '' ? undefined : Number(part))) : 'not-a-number';
}

/** Whether a version is left so open, like an empty one, that the rules can't compare it. */
export const isTooOpen = (version: string): boolean => typeof prefixOf(version) !== 'string' && !parseVersion(version).ok;

export function beginsWith(version: string, [major, minor]: Prefix): boolean {
  const parsed = parseVersion(version);
  return parsed.ok && (major === undefined || parsed.value.major === major) && (minor === undefined || parsed.value.minor === minor);
}

/** Sorts as semantic versioning orders pre-releases: numbers by value, then words, then the release itself. */
const prereleaseKey = ({ prerelease }: Version): string =>
  prerelease === ''
    ? '2'
    : prerelease
        .split('.')
        .map((part) => (digits.test(part) ? `0${part.padStart(20, '0')}` : `1${part}`))
        .join(' ');

const isHigher = (a: Version, b: Version): boolean => {
  const order = a.major - b.major || a.minor - b.minor || a.patch - b.patch;
  return order === 0 ? prereleaseKey(a) > prereleaseKey(b) : order > 0;
};

/** The highest of the versions that can be read. */
export function highestVersion(offers: readonly { readonly version: string }[]): string | undefined {
  let best: { readonly version: string; readonly parsed: Version } | undefined;
  for (const { version } of offers) {
    const parsed = parseVersion(version);
    if (parsed.ok && (!best || isHigher(parsed.value, best.parsed))) best = { version, parsed: parsed.value };
  }
  return best?.version;
}
