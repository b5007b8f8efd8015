/**
 * Whether a value is an object, and neither `null` nor an array. This package does not depend on
 * `api`, which has the same.
 */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
