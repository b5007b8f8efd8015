import { parseVersion } from '@gardener-inplace/api';

/** 34 for Kubernetes 1.34.2 and its pre-releases. NaN for an unreadable version, so that no comparison with it holds. */
export function minorOf(version: string): number {
  const parsed = parseVersion(version);
  if (!parsed.ok) return Number.NaN;
  const { major, minor } = parsed.value;
  return major === 1 ? minor : (major - 1) * Number.POSITIVE_INFINITY;
}

export const isKnownBelow134 = (version: string): boolean => minorOf(version) < 34;
