import type { KubeObject } from '../client/port.js';
import type { HandlerSet } from './handlers.js';
import { keyOf, type Store } from './store.js';

export const isSameObject = (a: KubeObject, b: KubeObject): boolean =>
  a.metadata?.uid === b.metadata?.uid;
export const isSameVersion = (a: KubeObject, b: KubeObject): boolean =>
  a.metadata?.resourceVersion !== undefined &&
  a.metadata.resourceVersion === b.metadata?.resourceVersion;

/** Applies lists and watch events to the store, and notifies the handlers. */
export interface Applier<T> {
  /** Returns whether the store changed. */
  upsert(object: T, isInitial: boolean): boolean;
  remove(object: T): void;
  /**
   * Replaces the store's content; objects missing from the list count as deleted. Returns how many
   * objects changed.
   */
  replace(objects: readonly T[], isInitial: boolean): number;
}

export const createApplier = <T extends KubeObject>(
  store: Store<T>,
  handlers: HandlerSet<T>,
): Applier<T> => {
  const upsert = (object: T, isInitial: boolean): boolean => {
    const key = keyOf(object);
    const known = store.get(key);
    if (known === undefined) {
      store.set(key, object);
      handlers.added(object, { isInitial });
    } else if (!isSameObject(known, object)) {
      // Same name, new UID: handlers must see the old object's deletion.
      store.delete(key);
      handlers.deleted(known, { isLastKnown: true });
      store.set(key, object);
      handlers.added(object, { isInitial: false });
    } else if (!isSameVersion(known, object)) {
      store.set(key, object);
      handlers.updated(object, known);
    } else {
      return false;
    }
    return true;
  };
  const removeKey = (key: string, object: T, isLastKnown: boolean) => {
    store.delete(key);
    handlers.deleted(object, { isLastKnown });
  };
  return {
    upsert,
    remove: (object) => {
      const key = keyOf(object);
      const known = store.get(key);
      if (known !== undefined) {
        removeKey(key, isSameObject(known, object) ? object : known, !isSameObject(known, object));
      }
    },
    replace: (objects, isInitial) => {
      const listed = new Set(
        store.size === 0 ? [] : objects.map((object) => store.get(keyOf(object))),
      );
      let changes = 0;
      for (const key of store.keys()) {
        const known = store.get(key);
        if (known === undefined || listed.has(known)) continue;
        removeKey(key, known, true);
        changes += 1;
      }
      for (const object of objects) if (upsert(object, isInitial)) changes += 1;
      return changes;
    },
  };
};
