const maxValueLength = 120;

/**
 * Formats a value for a message. A value from a user's manifest may be of any type, even one that
 * cannot be converted to a string.
 */
export function formatValue(value: unknown): string {
  if (typeof value === 'string') {
    return value.length > maxValueLength ? `${value.slice(0, maxValueLength)}…` : value;
  }
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return value === undefined || value === null ? 'nothing' : 'no text';
}
