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

/** Called in order after the store has changed. Errors and rejections go to `onHandlerError`. */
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
      if (result instanceof Promise) result.catch(onError);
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
      const subscription = { handlers };
      subscriptions.add(subscription);
      existing.forEach((object) => callSafely(() => handlers.added?.(object, { isInitial: true })));
      return () => {
        subscriptions.delete(subscription);
      };
    },
  };
};
