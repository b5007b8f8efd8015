/** Converts a value to a string without calling `toString`, which a request may have overridden. */
export const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '');
