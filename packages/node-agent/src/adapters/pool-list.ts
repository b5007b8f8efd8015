// Lists the cluster's InPlacePools cheaply, and checks each against its schema.
import { type InPlacePool, resources } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { check } from '@gardener-inplace/api/check';
import { isKubeError, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { PoolList, PoolPorts } from '@gardener-inplace/node-update/internal';

/** In a list request, this version lets the server answer with whatever its cache has. */
const anyResourceVersion = '0';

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
  let lastResourceVersion = anyResourceVersion;
  let lastList: { readonly pools: PoolList; readonly generations: string } | undefined;

  async function list(
    from: 'cache' | 'consistent',
    { metadataOnly }: { readonly metadataOnly: boolean },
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
    lastResourceVersion = resourceVersion || anyResourceVersion;
    return items;
  }

  return async (from) => {
    try {
      if (from === 'cache' && lastList !== undefined) {
        const metadata = await list(from, { metadataOnly: true });
        if (fingerprintGenerations(metadata) === lastList.generations) return lastList.pools;
      }

      const items = await list(from, { metadataOnly: false });
      const pools = readPools(items);
      const generations = fingerprintGenerations(items);
      lastList = generations === undefined ? undefined : { pools, generations };
      return pools;
    } catch (error) {
      // The error may come from a restore of etcd. The last version may then never be reached
      // again, and a known generation may return with another spec, so both are forgotten.
      lastResourceVersion = anyResourceVersion;
      lastList = undefined;
      // A 404 means that the CustomResourceDefinition is not installed, so there are no pools.
      if (isKubeError(error) && error.code === 404) return readPools([]);
      throw error;
    }
  };
}

/**
 * Returns a string that changes when a pool is created, deleted or gets another spec. Returns
 * undefined if a pool lacks its UID or generation.
 */
function fingerprintGenerations(items: readonly KubeObject[]): string | undefined {
  const generations = items.map(({ metadata }) => [metadata?.uid, metadata?.generation]);
  return generations.flat().includes(undefined) ? undefined : JSON.stringify(generations);
}

const buildPool = (name: string, spec: unknown): InPlacePool =>
  ({
    apiVersion: 'inplace.gardener.cloud/v1alpha1',
    kind: 'InPlacePool',
    metadata: { name },
    spec,
  }) as InPlacePool;

/**
 * Checks the pools against the schema. An invalid pool stays in the list with only its name and
 * selector, so that it still counts for its nodes. If the selector is invalid too, it selects all
 * nodes.
 */
export function readPools(items: readonly KubeObject[]): PoolList {
  const unreadable = new Map<string, string>();
  const pools = items.map((item) => {
    const name = item.metadata?.name ?? '';
    const spec = Reflect.get(item, 'spec') as unknown;
    const problems = check('InPlacePool', buildPool(name, spec), 'ignore');
    const [firstProblem] = problems;
    if (firstProblem === undefined) return buildPool(name, spec);

    const field = firstProblem.path.filter((part) => typeof part !== 'object').join('.');
    unreadable.set(name, `${field} does not fit the schema`);
    const hasSelector = isRecord(spec) && problems.every(({ path }) => path[1] !== 'nodeSelector');
    return buildPool(name, { nodeSelector: hasSelector ? spec['nodeSelector'] : {}, upToDate: [] });
  });
  return { pools, unreadable };
}
