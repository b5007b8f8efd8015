// Applies lists and watch events to an informer's store, and reports each change to the handlers.
import type { KubeObject } from '../client/port.js';
import {
  type AddedFacts,
  type ChangeHandlers,
  createHandlerSet,
  type DeletedFacts,
  type HandlerSet,
} from './handlers.js';
import { type Indexers, keyOf, Store } from './store.js';

interface CacheOptions<T> {
  readonly indexers: Indexers<T>;
  /** Turns an object from the server into the one to store. */
  readonly trim: (object: T) => T;
  readonly onHandlerError: (error: unknown) => void;
  /** Called after each list that has been stored and handled. */
  readonly onSynced: () => void;
}

export class Cache<T extends KubeObject> {
  readonly store: Store<T>;
  /** Whether the first list has been stored. */
  hasSynced = false;
  private readonly handlers: HandlerSet<T>;

  constructor(private readonly options: CacheOptions<T>) {
    this.store = new Store(options.indexers);
    this.handlers = createHandlerSet(options.onHandlerError);
  }

  /**
   * Returns the form in which an object from the server is stored. That is the stored copy if the
   * object is unchanged; otherwise a relist would have the cache in memory twice until it ends.
   */
  prepare(object: T): T {
    const stored = this.store.get(keyOf(object));
    const isUnchanged =
      stored !== undefined && hasSameUid(stored, object) && hasSameVersion(stored, object);
    return isUnchanged ? stored : this.options.trim(object);
  }

  /**
   * Stores a complete list; objects that it lacks count as deleted. Returns how many objects have
   * changed.
   */
  replace(objects: readonly T[]): number {
    const { store } = this;
    const stillListed = new Set(
      store.size === 0 ? [] : objects.map((object) => store.get(keyOf(object))),
    );
    let changes = 0;
    for (const [key, stored] of store.entries()) {
      if (stillListed.has(stored)) continue;
      this.delete(key, stored, { isLastKnown: true });
      changes += 1;
    }
    const isInitial = !this.hasSynced;
    for (const object of objects) if (this.upsert(object, { isInitial })) changes += 1;
    this.hasSynced = true;
    this.options.onSynced();
    return changes;
  }

  /** Adds or updates an object. Returns whether the store has changed. */
  upsert(object: T, facts: AddedFacts): boolean {
    const key = keyOf(object);
    const stored = this.store.get(key);
    if (stored === undefined) {
      this.add(key, object, facts);
      return true;
    }
    if (!hasSameUid(stored, object)) {
      // Same name, new UID: handlers must see the old object's deletion.
      this.delete(key, stored, { isLastKnown: true });
      this.add(key, object, { isInitial: false });
      return true;
    }
    if (hasSameVersion(stored, object)) return false;
    this.store.set(key, object);
    this.handlers.updated(object, stored);
    return true;
  }

  remove(object: T): void {
    const key = keyOf(object);
    const stored = this.store.get(key);
    if (stored === undefined) return;
    if (hasSameUid(stored, object)) this.delete(key, object, { isLastKnown: false });
    else this.delete(key, stored, { isLastKnown: true });
  }

  subscribe(handlers: ChangeHandlers<T>): () => void {
    return this.handlers.add(handlers, this.store.list());
  }

  private add(key: string, object: T, { isInitial }: AddedFacts): void {
    this.store.set(key, object);
    this.handlers.added(object, { isInitial });
  }

  private delete(key: string, object: T, facts: DeletedFacts): void {
    this.store.delete(key);
    this.handlers.deleted(object, facts);
  }
}

const hasSameUid = (a: KubeObject, b: KubeObject): boolean => a.metadata?.uid === b.metadata?.uid;

const hasSameVersion = (a: KubeObject, b: KubeObject): boolean =>
  a.metadata?.resourceVersion !== undefined &&
  a.metadata.resourceVersion === b.metadata?.resourceVersion;
