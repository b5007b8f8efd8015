import type { KubeClient, KubeObject, Resource } from '../client/port.js';
import { type Clock, systemClock } from '../clock/clock.js';
import { demandOptions, has, isText, refuseMisspeltOptions } from '../process/demand-options.js';
import { Cache } from './cache.js';
import type { ChangeHandlers } from './handlers.js';
import { HealthTracker, type InformerHealth } from './health.js';
import { Reflector } from './reflector.js';
import type { Indexers } from './store.js';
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
  /**
   * Objects per page. Default: 500.
   *
   * Lower it if a page times out. Informers do not use streaming lists (`sendInitialEvents`).
   */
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
  /**
   * Called when a handler, indexer or transform throws, or a handler's promise rejects. The
   * informer goes on, and does not repeat the call. Default: prints the error with `console.error`.
   */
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
  /** Runs until the signal aborts. Rejects without a signal, and if it is called again. */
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
   *
   * @throws TypeError if there is no handler, if one is not a function, or if an object literal has
   *   a function with another name.
   */
  onChange(handlers: ChangeHandlers<T>): () => void;
  /** Failures and the time since the last event, for probes and metrics. See `informerCheck`. */
  health(): InformerHealth;
}

const isResource = (value: unknown): boolean =>
  isText((value as Partial<Resource> | null | undefined)?.plural);

const defaultPageSize = 500;
const defaultRelistMilliseconds = 10 * 60 * 60 * 1000;
/** Two and a half times the interval between bookmarks. */
const defaultIdleMilliseconds = 150_000;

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
 *   indexers: { node: (pod) => [pod.spec?.nodeName ?? ''] },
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

  const informer = new InformerCore(client, resource, options);
  const { cache } = informer;
  return {
    start: (signal) => informer.run(signal),
    synced: informer.synced,
    hasSynced: () => cache.hasSynced,
    get: (key) => cache.store.get(key),
    list: () => cache.store.list(),
    byIndex: (index, value) => cache.store.byIndex(index, value),
    onChange: (handlers) => cache.subscribe(handlers),
    health: () => informer.reportHealth(),
  };
};

/** Connects a cache to the reflector that fills it, and knows whether that reflector runs. */
class InformerCore<T extends KubeObject> {
  readonly cache: Cache<T>;
  readonly synced: Promise<boolean>;
  private resolveSynced!: (hasSynced: boolean) => void;
  private state: 'new' | 'running' | 'stopped' = 'new';
  private readonly health: HealthTracker;
  private readonly timing: { readonly clock: Clock; readonly random: () => number };

  constructor(
    private readonly client: Pick<KubeClient, 'list' | 'watch'>,
    private readonly resource: Resource,
    private readonly options: InformerOptions<T>,
  ) {
    const { clock = systemClock, random = Math.random, indexers = {}, onFailure } = options;
    const onHandlerError = createErrorReporter(resource, options);
    this.timing = { clock, random };
    this.health = new HealthTracker(clock, (error) => onFailure?.(error));
    this.synced = new Promise((resolve) => {
      this.resolveSynced = resolve;
    });
    this.cache = new Cache({
      indexers: catchIndexerErrors(indexers, onHandlerError),
      trim: createTrimmer(options, onHandlerError),
      onHandlerError,
      onSynced: () => this.resolveSynced(true),
    });
  }

  async run(signal: AbortSignal): Promise<void> {
    demandOptions('informer.start', { signal }, { signal: has('addEventListener') });
    if (this.state !== 'new') throw new Error('an informer can only be started once');
    this.state = 'running';
    await this.createReflector(signal).run();
    this.state = 'stopped';
    this.resolveSynced(this.cache.hasSynced);
  }

  reportHealth(): InformerHealth {
    return {
      hasSynced: this.cache.hasSynced,
      isRunning: this.state === 'running',
      objects: this.cache.store.size,
      ...this.health.report(),
    };
  }

  private createReflector(signal: AbortSignal): Reflector<T> {
    const { client, resource, cache, health, timing, options } = this;
    const {
      namespace,
      labelSelector,
      fieldSelector,
      pageSize = defaultPageSize,
      relistMilliseconds = defaultRelistMilliseconds,
      idleMilliseconds = defaultIdleMilliseconds,
      relistAfterFailure = false,
    } = options;
    const selection = { namespace, labelSelector, fieldSelector };
    return new Reflector(
      { client, resource, selection, cache, health, ...timing, idleMilliseconds, signal },
      { pageSize, relistMilliseconds, relistAfterFailure },
    );
  }
}

/** The reporter never throws, because the reflector would take that for a failed watch. */
function createErrorReporter(
  { plural }: Resource,
  options: Pick<InformerOptions<KubeObject>, 'onHandlerError'>,
): (error: unknown) => void {
  const print = (error: unknown): void =>
    console.error(`A handler, indexer or transform of the informer for ${plural} failed:`, error);
  if (options.onHandlerError === undefined) return print;
  return (error) => attemptOr(() => options.onHandlerError?.(error), undefined, print);
}

function createTrimmer<T extends KubeObject>(
  options: Pick<InformerOptions<T>, 'transform' | 'freeze'>,
  onError: (error: unknown) => void,
): (object: T) => T {
  const { transform = (object: T) => object } = options;
  return (object) => {
    const trimmed = withoutManagedFields(object);
    const transformed = attemptOr(() => transform(trimmed), trimmed, onError);
    return options.freeze ? deepFreeze(transformed) : transformed;
  };
}

const catchIndexerErrors = <T>(
  indexers: Indexers<T>,
  onError: (error: unknown) => void,
): Indexers<T> =>
  Object.fromEntries(
    Object.entries(indexers).map(([name, valuesOf]) => [
      name,
      (object: T) => attemptOr(() => valuesOf(object), [], onError),
    ]),
  );

/** Whatever a caller's function throws is reported; the stream goes on with the fallback. */
function attemptOr<R>(call: () => R, fallback: R, onError: (error: unknown) => void): R {
  try {
    return call();
  } catch (error) {
    onError(error);
    return fallback;
  }
}
