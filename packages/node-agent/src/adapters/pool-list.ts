import { type InPlacePool, isRecord, resources } from '@gardener-inplace/api';
import { check } from '@gardener-inplace/api/check';
import { isKubeError, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { PoolList, PoolPorts } from '@gardener-inplace/node-update/internal';

/**
 * Lists the InPlacePools. A list from the server's cache is never older than the one before, even
 * if another server answers.
 *
 * The status of a pool grows with its nodes, and the agent has no use for it. So the last list is
 * kept while the metadata shows the same specs. A consistent list precedes a command, and always
 * reads the specs themselves.
 */
export function createPoolList(
  client: Pick<KubeClient, 'list'>,
  signal: AbortSignal,
): PoolPorts['listPools'] {
  let lastResourceVersion = '0';
  let last: { readonly pools: PoolList; readonly generations: string } | undefined;

  async function list(
    from: 'cache' | 'consistent',
    metadataOnly: boolean,
  ): Promise<readonly KubeObject[]> {
    const version =
      from === 'cache'
        ? ({ resourceVersion: lastResourceVersion, resourceVersionMatch: 'NotOlderThan' } as const)
        : {};
    const { items, resourceVersion } = await client.list(resources.inPlacePools, {
      ...version,
      metadataOnly,
      signal,
    });
    lastResourceVersion = resourceVersion || '0';
    return items;
  }

  return async (from) => {
    try {
      if (
        from === 'cache' &&
        last !== undefined &&
        fingerprintGenerations(await list(from, true)) === last.generations
      ) {
        return last.pools;
      }
      const items = await list(from, false);
      const pools = readPools(items);
      const generations = fingerprintGenerations(items);
      last = generations === undefined ? undefined : { pools, generations };
      return pools;
    } catch (error) {
      // After a restore of etcd the version may never be reached again, and a generation may come
      // again with another spec.
      lastResourceVersion = '0';
      last = undefined;
      // Without the definition there are no pools.
      if (isKubeError(error) && error.code === 404) return readPools([]);
      throw error;
    }
  };
}

/**
 * Changes when a pool is created, deleted or gets another spec. Undefined if a pool lacks its UID
 * or generation.
 */
function fingerprintGenerations(items: readonly KubeObject[]): string | undefined {
  const marks = items.map(({ metadata }) => [metadata?.uid, metadata?.generation]);
  return marks.flat().includes(undefined) ? undefined : JSON.stringify(marks);
}

const poolWith = (name: string, spec: unknown): InPlacePool =>
  ({
    apiVersion: 'inplace.gardener.cloud/v1alpha1',
    kind: 'InPlacePool',
    metadata: { name },
    spec,
  }) as InPlacePool;

/**
 * An unreadable pool still counts for the nodes that it selects, and for all nodes if its selector
 * is unreadable too.
 */
export function readPools(items: readonly KubeObject[]): PoolList {
  const unreadable = new Map<string, string>();
  const pools = items.map((item) => {
    const name = item.metadata?.name ?? '';
    const spec = Reflect.get(item, 'spec') as unknown;
    const problems = check('InPlacePool', poolWith(name, spec), 'ignore');
    if (problems.length === 0) return poolWith(name, spec);
    unreadable.set(
      name,
      `${problems[0]!.path.filter((part) => typeof part !== 'object').join('.')} does not fit the schema`,
    );
    const hasSelector = isRecord(spec) && problems.every(({ path }) => path[1] !== 'nodeSelector');
    return poolWith(name, { nodeSelector: hasSelector ? spec['nodeSelector'] : {}, upToDate: [] });
  });
  return { pools, unreadable };
}
