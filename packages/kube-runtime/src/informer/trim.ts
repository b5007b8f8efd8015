import type { KubeObject } from '../client/port.js';

/** Drops `managedFields`, which is often half of an object and is not needed in a cache. */
export const withoutManagedFields = <T extends KubeObject>(object: T): T => {
  if (!object.metadata || !('managedFields' in object.metadata)) return object;
  const { managedFields: _, ...metadata } = object.metadata as T['metadata'] & {
    managedFields?: unknown;
  };
  return { ...object, metadata };
};

/** Freezes an object recursively. */
export const deepFreeze = <T>(value: T): T => {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(deepFreeze);
  }
  return value;
};
