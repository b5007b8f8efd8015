import type { Reference } from '../kube-object.js';
import { objectKey, findPosition, type Stored } from './stored.js';

/** The objects of one resource, by namespace and name, listed in the order of their keys. */
export interface Collection {
  get(reference: Reference): Stored | undefined;
  set(value: Stored): void;
  delete(value: Stored): void;
  /** The list changes with the next write, so copy it before you write while iterating over it. */
  list(namespace?: string): readonly Stored[];
}

/**
 * Entries by key with their sorted list, which is put in order again when it is read after an entry
 * came or went.
 */
interface Bucket {
  readonly byKey: Map<string, Stored>;
  sorted: Stored[] | undefined;
}

const createBucket = (): Bucket => ({ byKey: new Map(), sorted: undefined });

export function createCollection(): Collection {
  const all = createBucket();
  const byNamespace = new Map<string, Bucket>();

  const ensureBucket = (namespace: string): Bucket => {
    const bucket = byNamespace.get(namespace) ?? createBucket();
    byNamespace.set(namespace, bucket);
    return bucket;
  };

  const bucketsFor = ({ object: { metadata } }: Stored): readonly Bucket[] =>
    metadata.namespace === undefined ? [all] : [all, ensureBucket(metadata.namespace)];

  return {
    get: (reference) => all.byKey.get(objectKey(reference)),
    set: (value) => bucketsFor(value).forEach((bucket) => put(bucket, value)),
    delete: (value) => bucketsFor(value).forEach((bucket) => drop(bucket, value)),
    list: (namespace) => {
      const bucket = namespace === undefined ? all : byNamespace.get(namespace);
      return bucket ? sortedEntries(bucket) : [];
    },
  };
}

function put(bucket: Bucket, value: Stored): void {
  const isKnown = bucket.byKey.has(value.key);
  bucket.byKey.set(value.key, value);
  if (!isKnown) bucket.sorted = undefined;
  else if (bucket.sorted) bucket.sorted[findPosition(bucket.sorted, value.key)] = value;
}

function drop(bucket: Bucket, { key }: Stored): void {
  bucket.byKey.delete(key);
  bucket.sorted?.splice(findPosition(bucket.sorted, key), 1);
}

const sortedEntries = (bucket: Bucket): Stored[] => {
  bucket.sorted ??= [...bucket.byKey.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
  return bucket.sorted;
};
