// Each name reads like a yes or a no, but returns an object, which is always true in an `if`.
import { minorUpdateResult } from './diff/kubelet-version.js';
import { osMatchResult } from './diff/os-version.js';

/**
 * @deprecated This returns an object, not a boolean. Use {@link minorUpdateResult}, and read its
 *   `value`.
 */
export const isMinorUpdate: typeof minorUpdateResult = minorUpdateResult;

/**
 * @deprecated This returns an object, not a boolean. Use {@link osMatchResult}, and read its
 *   `value`.
 */
export const isSameOsVersion: typeof osMatchResult = osMatchResult;
