import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  keyOf,
  listAll,
} from '@gardener-inplace/kube-runtime';
import { fullName, served, type SourceName, type Sources, trimmed } from './sources.js';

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

/** Stands for all objects of a kind. */
const all = Symbol('all');
type Key = string | typeof all;
type Objects = ReadonlyMap<string, KubeObject>;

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

/**
 * Reads from the server. Requests for the same object share one read. It lists by name, which needs
 * no more rights than the cache.
 */
function createLiveReads(
  client: KubeClient,
  sources: Sources,
): (name: SourceName, key: Key) => Promise<Objects> {
  const running = new Map<string, Promise<Objects>>();
  const read = async (name: SourceName, selection: object): Promise<Objects> => {
    try {
      // The signal bounds all pages together. With the limit, the client begins no retry that would
      // outlast it.
      const limits = {
        signal: AbortSignal.timeout(readTimeoutMilliseconds),
        timeoutMilliseconds: readTimeoutMilliseconds,
      };
      const options = { ...selection, ...limits, transform: trimmed(name) };
      const { items } = await listAll(client, served[name], options);
      return new Map(items.map((object) => [keyOf(object), object]));
    } catch (error) {
      // A kind that was listed before has not become empty: its API is unavailable.
      if (isKubeError(error) && error.code === 404 && !sources.informer(name).hasSynced()) {
        return new Map();
      }
      throw error;
    }
  };
  return async (name, key) => {
    const selection = selectByKey(key);
    if (selection === undefined) return new Map();
    const id = `${name} ${key === all ? '' : key}`;
    if (!running.has(id)) {
      if (running.size >= maximumReads) throw tooManyReads;
      const reading = read(name, selection);
      running.set(
        id,
        reading.finally(() => running.delete(id)),
      );
    }
    return running.get(id)!;
  };
}

/**
 * A decision first runs on the caches. If it asks for something that they lack, or that a stale one
 * holds, its result is dropped: the objects are read from the server, and it runs again. A decision
 * that needs no object never waits.
 */
export function createLookups(client: KubeClient, sources: Sources): WithLookups {
  const readLive = createLiveReads(client, sources);
  return async (decide, refuse) => {
    const live = new Map<SourceName, Map<Key, Objects>>();
    for (;;) {
      const wanted = new Map<SourceName, Set<Key>>();
      const stale = new Set<SourceName>();
      const want = (name: SourceName, key: Key): undefined => {
        wanted.set(name, (wanted.get(name) ?? new Set<Key>()).add(key));
      };
      const result = await decide(<T extends KubeObject>(name: SourceName) => {
        const read = live.get(name);
        const cache = sources.isCurrent(name) ? sources.informer<T>(name) : undefined;
        if (cache === undefined) stale.add(name);
        const lookup: Lookup<KubeObject> = {
          get: (key) => {
            const objects = read?.get(all) ?? read?.get(key);
            return objects ? objects.get(key) : (cache?.get(key) ?? want(name, key));
          },
          values: () => read?.get(all)?.values() ?? cache?.list() ?? want(name, all) ?? [],
        };
        return lookup as Lookup<T>;
      });
      const [name, keys] = [...wanted][0] ?? [];
      if (name === undefined || keys === undefined) return result;
      const isStale = stale.has(name);
      const needsAll = live.has(name) || keys.has(all) || keys.size > maximumKeys;
      // A current cache lacks at most what was created a moment ago. That is not worth a full list,
      // nor a refusal of its own.
      if (needsAll && !isStale) return result;
      try {
        const reads = (needsAll ? ([all] as const) : [...keys]).map(
          async (key) => [key, await readLive(name, key)] as const,
        );
        live.set(name, new Map(await Promise.all(reads)));
      } catch (error) {
        return isStale
          ? refuse(
              `the webhook's copy of ${fullName(name)} is out of date, and ${describeReadFailure(error)}`,
            )
          : result;
      }
    }
  };
}
