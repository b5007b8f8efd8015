// Reads a string from a field that has not been validated.

/**
 * Returns the value if it is a string, and otherwise an empty string. It never calls `toString`,
 * which a request may have overridden.
 */
export const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '');
