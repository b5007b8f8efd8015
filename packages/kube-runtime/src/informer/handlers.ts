import { has } from '../process/demand-options.js';

/** Extra information for an `added` handler. */
export interface AddedFacts {
  /**
   * Whether the object comes from the initial list or a replay. Such work can have low priority.
   */
  readonly isInitial: boolean;
}

/** Extra information for a `deleted` handler. */
export interface DeletedFacts {
  /**
   * The watch missed the deletion. The object is the last known state, which may be out of date.
   */
  readonly isLastKnown: boolean;
}

/**
 * Called in order after the store has changed. Errors and rejections go to `onHandlerError`, which
 * by default prints them.
 */
export interface ChangeHandlers<T> {
  added?(object: T, facts: AddedFacts): unknown;
  updated?(object: T, previous: T): unknown;
  deleted?(object: T, facts: DeletedFacts): unknown;
}

export interface HandlerSet<T> extends Required<ChangeHandlers<T>> {
  /**
   * Adds handlers and replays the existing objects as `added`. Returns a function that removes the
   * handlers.
   */
  add(handlers: ChangeHandlers<T>, existing: readonly T[]): () => void;
}

/** Combines handlers into one that never throws. */
export const createHandlerSet = <T>(onError: (error: unknown) => void): HandlerSet<T> => {
  // Each has its own wrapper, so that the same handlers can subscribe twice.
  const subscriptions = new Set<{ readonly handlers: ChangeHandlers<T> }>();
  const callSafely = (call: () => unknown) => {
    try {
      const result = call();
      // `instanceof` would miss the promises of a library or of another realm.
      if (has('then')(result)) Promise.resolve(result).catch(onError);
    } catch (error) {
      onError(error);
    }
  };
  return {
    added: (object, facts) =>
      subscriptions.forEach(({ handlers }) => callSafely(() => handlers.added?.(object, facts))),
    updated: (object, previous) =>
      subscriptions.forEach(({ handlers }) =>
        callSafely(() => handlers.updated?.(object, previous)),
      ),
    deleted: (object, facts) =>
      subscriptions.forEach(({ handlers }) => callSafely(() => handlers.deleted?.(object, facts))),
    add: (handlers, existing) => {
      refuseUnusableHandlers(handlers);
      const subscription = { handlers };
      subscriptions.add(subscription);
      existing.forEach((object) => callSafely(() => handlers.added?.(object, { isInitial: true })));
      return () => {
        subscriptions.delete(subscription);
      };
    },
  };
};

const handlerNames = ['added', 'updated', 'deleted'];

/** Throws a TypeError for handlers that would never be called. */
function refuseUnusableHandlers(given: unknown): void {
  const handlers: Readonly<Record<string, unknown>> = Object(given);
  // A class may have methods for its own use. In an object literal, every function is a handler.
  const functions = isObjectLiteral(handlers)
    ? Object.keys(handlers).filter((name) => typeof handlers[name] === 'function')
    : [];
  const misnamed = functions.find((name) => !handlerNames.includes(name));
  if (misnamed !== undefined) {
    throw new TypeError(`onChange: unknown handler "${misnamed}": use added, updated or deleted`);
  }

  const present = handlerNames.filter((name) => handlers[name] !== undefined);
  if (present.length === 0) {
    throw new TypeError(
      'onChange: expected an object with at least one of added, updated and deleted',
    );
  }
  const uncallable = present.find((name) => typeof handlers[name] !== 'function');
  if (uncallable !== undefined) throw new TypeError(`onChange: ${uncallable} must be a function`);
}

/** Each realm has an `Object.prototype` of its own, so this counts the prototypes instead. */
function isObjectLiteral(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
