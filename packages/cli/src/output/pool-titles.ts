// Names the pools in output that shows several of them.

interface Namespaced {
  /** Empty for a pool without a namespace, such as an InPlacePool. */
  readonly namespace: string;
}

/**
 * Returns a function that names one of these pools. The name includes the namespace only if the
 * pools are in several namespaces.
 *
 * @example 'gpu', or 'shoot--dev--lab/gpu'
 */
export function createPoolTitleFormatter(
  pools: readonly Namespaced[],
): (pool: Namespaced & { readonly pool: string }) => string {
  const needsNamespace = spansNamespaces(pools);
  return ({ namespace, pool }) => (needsNamespace && namespace ? `${namespace}/${pool}` : pool);
}

/** Whether the pools are in more than one namespace. Pools without a namespace do not count. */
export function spansNamespaces(pools: readonly Namespaced[]): boolean {
  const namespaces = pools.map(({ namespace }) => namespace).filter(Boolean);
  return new Set(namespaces).size > 1;
}
