import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  keyOf,
  listAll,
} from '@gardener-inplace/kube-runtime';
import { fullName, type SourceName, sourceResources, type Sources, trimObject } from './sources.js';

/** The objects of one kind, by `namespace/name` or `name`. */
interface Lookup<T> {
  get(key: string): T | undefined;
  values(): Iterable<T>;
}

export type Lookups = <T extends KubeObject>(name: SourceName) => Lookup<T>;

/**
 * Runs a decision on current objects. It may run several times. If they cannot be read, `refuse`
 * gets the reason.
 */
export type WithLookups = <R>(
  decide: (lookups: Lookups) => R | Promise<R>,
  refuse: (reason: string) => R,
) => Promise<R>;

/** Two reads in a row fit in the server's deadline of 4 s. */
const readTimeoutMilliseconds = 1500;
/** Further reads fail at once. The client sends ten at a time. */
const maximumReads = 64;
/** More objects than this are read with one list. */
const maximumKeys = 8;

/** The key that asks for all objects of a kind. */
const all = Symbol('all');
type Key = string | typeof all;
type Objects = ReadonlyMap<string, KubeObject>;
/** What one request has read from the server, by kind and by the key that it asked for. */
type LiveObjects = Map<SourceName, ReadonlyMap<Key, Objects>>;

/**
 * A decision first runs on the caches. If it asks for something that they lack, or that a stale one
 * holds, its result is dropped: the objects are read from the server, and it runs again. A decision
 * that needs no object never waits.
 */
export function createLookups(client: KubeClient, sources: Sources): WithLookups {
  const reader = new LiveReader(client, sources);
  return async (decide, refuse) => {
    const live: LiveObjects = new Map();
    for (;;) {
      const attempt = new Attempt(sources, live);
      const result = await decide(
        <T extends KubeObject>(name: SourceName) => attempt.lookup(name) as Lookup<T>,
      );
      const nextRead = attempt.chooseRead();
      if (nextRead === undefined) return result;

      const { name, keys, isCacheStale } = nextRead;
      try {
        const reads = keys.map(async (key) => [key, await reader.read(name, key)] as const);
        live.set(name, new Map(await Promise.all(reads)));
      } catch (error) {
        if (!isCacheStale) return result;
        return refuse(
          `the webhook's copy of ${fullName(name)} is out of date, and ${describeReadFailure(error)}`,
        );
      }
    }
  };
}

/** One run of a decision. It serves the objects that are at hand, and notes the others. */
class Attempt {
  private readonly missing = new Map<SourceName, Set<Key>>();
  private readonly staleCaches = new Set<SourceName>();

  constructor(
    private readonly sources: Sources,
    private readonly live: LiveObjects,
  ) {}

  lookup(name: SourceName): Lookup<KubeObject> {
    const live = this.live.get(name);
    const cache = this.sources.isCurrent(name) ? this.sources.informer(name) : undefined;
    if (cache === undefined) this.staleCaches.add(name);
    return {
      get: (key) => {
        const liveObjects = live?.get(all) ?? live?.get(key);
        if (liveObjects !== undefined) return liveObjects.get(key);
        const cached = cache?.get(key);
        if (cached === undefined) this.noteMissing(name, key);
        return cached;
      },
      values: () => {
        const objects = live?.get(all)?.values() ?? cache?.list();
        if (objects === undefined) this.noteMissing(name, all);
        return objects ?? [];
      },
    };
  }

  /** What to read before the decision runs again. Undefined if its result is final. */
  chooseRead(): { name: SourceName; keys: readonly Key[]; isCacheStale: boolean } | undefined {
    const [firstMissing] = this.missing;
    if (firstMissing === undefined) return undefined;
    const [name, keys] = firstMissing;
    const isCacheStale = this.staleCaches.has(name);
    const needsFullList = this.live.has(name) || keys.has(all) || keys.size > maximumKeys;
    if (!needsFullList) return { name, keys: [...keys], isCacheStale };
    // A current cache lacks at most what was created a moment ago. That is not worth a full list,
    // nor a refusal of its own.
    return isCacheStale ? { name, keys: [all], isCacheStale } : undefined;
  }

  private noteMissing(name: SourceName, key: Key): void {
    this.missing.set(name, (this.missing.get(name) ?? new Set<Key>()).add(key));
  }
}

/** Reads from the server. It lists by name, which needs no more rights than the cache has. */
class LiveReader {
  /** Requests for the same object share one read. */
  private readonly inProgress = new Map<string, Promise<Objects>>();

  constructor(
    private readonly client: KubeClient,
    private readonly sources: Sources,
  ) {}

  async read(name: SourceName, key: Key): Promise<Objects> {
    const selection = selectByKey(key);
    if (selection === undefined) return new Map();
    const id = `${name} ${key === all ? '' : key}`;
    const shared = this.inProgress.get(id);
    if (shared !== undefined) return shared;
    if (this.inProgress.size >= maximumReads) throw tooManyReads;
    const reading = this.list(name, selection).finally(() => this.inProgress.delete(id));
    this.inProgress.set(id, reading);
    return reading;
  }

  private async list(name: SourceName, selection: object): Promise<Objects> {
    try {
      const { items } = await listAll(this.client, sourceResources[name], {
        ...selection,
        // The signal bounds all pages together. With the timeout, the client begins no retry that
        // would outlast it.
        signal: AbortSignal.timeout(readTimeoutMilliseconds),
        timeoutMilliseconds: readTimeoutMilliseconds,
        transform: (object) => trimObject(name, object),
      });
      return new Map(items.map((object) => [keyOf(object), object]));
    } catch (error) {
      // A kind that was listed before has not become empty: its API is unavailable.
      const isNotFound = isKubeError(error) && error.code === 404;
      if (isNotFound && !this.sources.informer(name).hasSynced()) return new Map();
      throw error;
    }
  }
}

/** Any other key cannot exist, and must not get into a path or a selector. */
const keyPattern = /^(?:([a-z0-9-]{1,63})\/)?([\w.-]{1,253})$/;

/** The list options that select the objects of a key. Undefined if the key is invalid. */
function selectByKey(key: Key): object | undefined {
  if (key === all) return {};
  const match = keyPattern.exec(key);
  if (match === null) return undefined;
  const [, namespace, name] = match;
  return { namespace, fieldSelector: `metadata.name=${name}` };
}

const tooManyReads = new Error('too many reads are in progress');

/** Tenants see this, so it leaves out the server's message, which names our account. */
const describeReadFailure = (error: unknown): string => {
  if (!isKubeError(error)) return error === tooManyReads ? tooManyReads.message : 'the read failed';
  return error.code === 0
    ? 'the API server does not answer'
    : `the API server answers ${error.code} ${error.reason}`;
};
