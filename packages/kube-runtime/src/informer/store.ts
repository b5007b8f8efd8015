import type { KubeObject } from '../client/port.js';

/** Index functions by name. Each returns the values under which an object is indexed. */
export type Indexers<T> = Readonly<Record<string, (object: T) => readonly string[]>>;

/**
 * `namespace/name`, or `name` where there is no namespace.
 *
 * @throws TypeError for a watch event or a promise, whose key would be empty.
 * @example
 * keyOf({ metadata: { namespace: 'shop', name: 'cart-0' } }); // 'shop/cart-0'
 */
export function keyOf(
  object:
    | KubeObject
    | { readonly metadata?: Pick<NonNullable<KubeObject['metadata']>, 'name' | 'namespace'> },
): string {
  const { metadata } = object;
  const isWrapped = !('kind' in object) && ('object' in object || 'then' in object);
  if (metadata === undefined && isWrapped) {
    throw new TypeError('keyOf: expected an object with metadata, not a watch event or a promise');
  }
  const name = metadata?.name ?? '';
  return metadata?.namespace ? `${metadata.namespace}/${name}` : name;
}

/** The keys of the objects, by indexed value. */
type Index = Map<string, Set<string>>;

/** Objects by key and by indexes. */
export class Store<T extends KubeObject> {
  private readonly objects = new Map<string, T>();
  private readonly indexes: ReadonlyMap<string, Index>;

  constructor(private readonly indexers: Indexers<T>) {
    this.indexes = new Map(Object.keys(indexers).map((name) => [name, new Map()]));
  }

  get size(): number {
    return this.objects.size;
  }

  get(key: string): T | undefined {
    return this.objects.get(key);
  }

  list(): readonly T[] {
    return [...this.objects.values()];
  }

  entries(): Iterable<readonly [key: string, object: T]> {
    return this.objects.entries();
  }

  byIndex(name: string, value: string): readonly T[] {
    const index = this.indexes.get(name);
    if (index === undefined) throw new RangeError(`there is no index ${JSON.stringify(name)}`);
    return [...(index.get(value) ?? [])]
      .map((key) => this.objects.get(key))
      .filter((object) => object !== undefined);
  }

  set(key: string, object: T): void {
    this.removeFromIndexes(key);
    this.objects.set(key, object);
    this.addToIndexes(key, object);
  }

  delete(key: string): void {
    this.removeFromIndexes(key);
    this.objects.delete(key);
  }

  private addToIndexes(key: string, object: T): void {
    for (const [name, index] of this.indexes) {
      for (const value of this.indexers[name]?.(object) ?? []) {
        const keys = index.get(value);
        if (keys === undefined) index.set(value, new Set([key]));
        else keys.add(key);
      }
    }
  }

  private removeFromIndexes(key: string): void {
    const stored = this.objects.get(key);
    if (stored === undefined) return;
    for (const [name, index] of this.indexes) {
      for (const value of this.indexers[name]?.(stored) ?? []) {
        const keys = index.get(value);
        keys?.delete(key);
        if (keys?.size === 0) index.delete(value);
      }
    }
  }
}
