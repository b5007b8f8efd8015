/**
 * Whether a value is an object, and neither `null` nor an array. This is plumbing: our own packages
 * read unchecked data with it.
 */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
