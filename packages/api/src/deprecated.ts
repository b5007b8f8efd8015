// Deprecated names, kept for existing callers. Each sounds as if it returned a boolean, but returns
// an object, which is always true in an `if`.
import type { Result } from './values/result.js';
import { comparisonResult, minorSkipResult } from './values/version-comparison.js';
import { forceReading } from './vocabulary/force.js';

/**
 * @deprecated This returns an object, not a boolean. Use {@link comparisonResult}, and read its
 *   `value`.
 */
export const compareVersions: typeof comparisonResult = comparisonResult;

/**
 * @deprecated This returns an object, not a boolean. Use {@link comparisonResult} with `<`, and
 *   read its `value`.
 */
export const isVersionLowerThan = (a: string, b: string): Result<boolean> =>
  comparisonResult(a, '<', b);

/**
 * @deprecated This returns an object, not a boolean. Use {@link minorSkipResult}, and read its
 *   `value`.
 */
export const skipsMinor: typeof minorSkipResult = minorSkipResult;

/**
 * @deprecated This returns an object, not a boolean. Use {@link forceReading}, and read its
 *   `value`.
 */
export const isUpdateForced: typeof forceReading = forceReading;
