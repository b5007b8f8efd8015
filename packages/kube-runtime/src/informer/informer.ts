import type { KubeClient, KubeObject, Resource } from '../client/port.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { createApplier, isSameObject, isSameVersion } from './apply.js';
import { type ChangeHandlers, createHandlerSet } from './handlers.js';
import { createHealthTracker, type InformerHealth } from './health.js';
import { reflect } from './reflector.js';
import { createStore, type Indexers, keyOf } from './store.js';
import { deepFreeze, withoutManagedFields } from './trim.js';

/**
 * Which objects an informer caches, how it trims and indexes them, and where it reports failures.
 */
export interface InformerOptions<T extends KubeObject> {
  /** Namespace to watch. Default: all. */
  readonly namespace?: string | undefined;
  /** Label selector, such as `app=shop,tier!=db`. Default: none. */
  readonly labelSelector?: string | undefined;
  /** Field selector, such as `spec.nodeName=worker-1`. Default: none. */
  readonly fieldSelector?: string | undefined;
  /** Index functions by name, as in `{ node: (pod) => [pod.spec.nodeName] }`. */
  readonly indexers?: Indexers<T> | undefined;
  /**
   * Trims an object before it is cached; `managedFields` is always removed. Must not modify its
   * argument.
   */
  readonly transform?: ((object: T) => T) | undefined;
  /** Freezes cached objects, so that tests catch mutations. Default: false. */
  readonly freeze?: boolean | undefined;
  /** Objects per page. Default: 500. */
  readonly pageSize?: number | undefined;
  /** Interval between precautionary relists. Default: 10 hours, plus up to 10% jitter. */
  readonly relistMilliseconds?: number | undefined;
  /**
   * A watch that is silent for this long is reopened. API servers send a bookmark about once a
   * minute; raise this for one that doesn't. Default: 150,000.
   */
  readonly idleMilliseconds?: number | undefined;
  /**
   * Lists again after a failed watch, instead of resuming it, and after `idleMilliseconds` of
   * silence, however many watches ended in that time. That costs a list, but `health()` then shows
   * at once when the cache has caught up. Default: false.
   */
  readonly relistAfterFailure?: boolean | undefined;
  /** Called when a handler, indexer or transform throws. */
  readonly onHandlerError?: ((error: unknown) => void) | undefined;
  /**
   * Called when a list or watch fails and will be retried, or when an event of the wrong kind is
   * dropped.
   */
  readonly onFailure?: ((error: unknown) => void) | undefined;
  /** Source of time and timers. Default: `systemClock`. */
  readonly clock?: Clock | undefined;
  /** Source of jitter, uniform in [0, 1). Default: `Math.random`. */
  readonly random?: (() => number) | undefined;
}

/** An in-memory cache of one resource. Reads are synchronous and may be slightly stale. */
export interface Informer<T extends KubeObject> {
  /** Runs until the signal aborts. It can be called only once. */
  start(signal: AbortSignal): Promise<void>;
  /**
   * Resolves with true once the first list is stored and handled, or with false if the informer
   * stops first. Never rejects.
   */
  readonly synced: Promise<boolean>;
  /** Whether the first list has been stored. */
  hasSynced(): boolean;
  /**
   * By `namespace/name`, or `name` for kinds without namespaces. The objects belong to the cache:
   * never change them.
   */
  get(key: string): T | undefined;
  /** All cached objects. They belong to the cache: never change them. */
  list(): readonly T[];
  /** @throws RangeError for an index that was not declared. */
  byIndex(index: string, value: string): readonly T[];
  /**
   * Subscribes to changes, after replaying the existing objects as `added`. Returns a function that
   * unsubscribes.
   */
  onChange(handlers: ChangeHandlers<T>): () => void;
  /** Failures and the time since the last event, for probes and metrics. See `informerCheck`. */
  health(): InformerHealth;
}

/** Whatever a caller's function throws is reported; the stream goes on with the fallback. */
const attemptOr = <R>(call: () => R, fallback: R, onError: (error: unknown) => void): R => {
  try {
    return call();
  } catch (error) {
    onError(error);
    return fallback;
  }
};

const catchIndexerErrors = <T>(
  indexers: Indexers<T> = {},
  onError: (error: unknown) => void,
): Indexers<T> =>
  Object.fromEntries(
    Object.entries(indexers).map(([name, valuesOf]) => [
      name,
      (object: T) => attemptOr(() => valuesOf(object), [], onError),
    ]),
  );

const isResource = (value: unknown): boolean =>
  isText((value as Partial<Resource> | null | undefined)?.plural);

const twoBookmarksAndAHalf = 150_000;
const tenHours = 10 * 60 * 60 * 1000;

const optionNames: readonly (keyof InformerOptions<KubeObject>)[] = [
  'namespace',
  'labelSelector',
  'fieldSelector',
  'indexers',
  'transform',
  'freeze',
  'pageSize',
  'relistMilliseconds',
  'idleMilliseconds',
  'relistAfterFailure',
  'onHandlerError',
  'onFailure',
  'clock',
  'random',
];

/**
 * Creates a cache of one resource that a list and a watch keep up to date, and that reports
 * changes. Nothing happens before `start`.
 *
 * @throws ConfigError if `client` or `resource` is missing.
 * @example
 * const pods = createInformer<Pod>(client, resources.pods, {
 *   indexers: { node: (pod) => [pod.spec.nodeName ?? ''] },
 * });
 * pods.onChange({ added: (pod) => queue.add(keyOf(pod)) });
 * const stopped = pods.start(signal);
 * await pods.synced;
 * pods.byIndex('node', 'worker-1');
 */
export const createInformer = <T extends KubeObject>(
  client: Pick<KubeClient, 'list' | 'watch'>,
  resource: Resource,
  given: InformerOptions<T> = {},
): Informer<T> => {
  demandOptions(
    'createInformer',
    { client, resource },
    { client: has('list', 'watch'), resource: isResource },
  );
  const options = given ?? {};
  refuseMisspeltOptions('createInformer', options, optionNames);
  const {
    clock = systemClock,
    random = Math.random,
    transform = (object: T) => object,
    onFailure,
  } = options;
  const onHandlerError = (error: unknown) => options.onHandlerError?.(error);
  const tracker = createHealthTracker(clock);
  const store = createStore<T>(catchIndexerErrors(options.indexers, onHandlerError));
  const handlers = createHandlerSet<T>(onHandlerError);
  const applier = createApplier(store, handlers);
  const enter = (object: T): T => {
    // A relist keeps the stored copy of an unchanged object; otherwise the cache would be in memory
    // twice until the list ends.
    const known = store.get(keyOf(object));
    if (known !== undefined && isSameObject(known, object) && isSameVersion(known, object)) {
      return known;
    }
    const trimmed = withoutManagedFields(object);
    const entered = attemptOr(() => transform(trimmed), trimmed, onHandlerError);
    return options.freeze ? deepFreeze(entered) : entered;
  };

  let state: 'new' | 'running' | 'stopped' = 'new';
  let hasSynced = false;
  let resolveSynced: (synced: boolean) => void = () => undefined;
  const synced = new Promise<boolean>((resolve) => {
    resolveSynced = resolve;
  });

  const sink = {
    enter,
    replace: (objects: readonly T[], why: 'needed' | 'safetyNet') => {
      const news = applier.replace(objects, !hasSynced);
      if (why === 'safetyNet') tracker.missed(news);
      hasSynced = true;
      resolveSynced(true);
    },
    upsert: (object: T) => applier.upsert(object, false),
    remove: applier.remove,
    started: tracker.started,
    paged: tracker.paged,
    heard: tracker.heard,
    failed: (error: unknown) => {
      tracker.failed(error);
      onFailure?.(error);
    },
  };

  return {
    start: async (signal) => {
      if (state !== 'new') throw new Error('an informer can only be started once');
      state = 'running';
      const { namespace, labelSelector, fieldSelector, pageSize = 500 } = options;
      const {
        relistMilliseconds = tenHours,
        idleMilliseconds = twoBookmarksAndAHalf,
        relistAfterFailure = false,
      } = options;
      await reflect(
        client,
        resource,
        sink,
        {
          namespace,
          labelSelector,
          fieldSelector,
          pageSize,
          relistMilliseconds,
          idleMilliseconds,
          relistAfterFailure,
          clock,
          random,
        },
        signal,
      );
      state = 'stopped';
      resolveSynced(hasSynced);
    },
    synced,
    hasSynced: () => hasSynced,
    get: store.get,
    list: store.list,
    byIndex: store.byIndex,
    onChange: (changes) => handlers.add(changes, store.list()),
    health: () => ({
      hasSynced,
      isRunning: state === 'running',
      objects: store.size,
      ...tracker.facts(),
    }),
  };
};
