/**
 * Freezes a JSON value in place. What is frozen already is taken to be frozen all the way down, so
 * shared parts cost nothing.
 */
export function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) deepFreeze(part);
  return value;
}
