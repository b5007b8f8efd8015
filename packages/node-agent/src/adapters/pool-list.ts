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
  const lister = new PoolLister(client, signal);
  return (from) => lister.list(from);
}

type ListSource = 'cache' | 'consistent';

class PoolLister {
  /** The next list from the server's cache must not be older than this. */
  private lastResourceVersion = anyResourceVersion;
  /** The last list with specs, and the result of `fingerprintGenerations` for it. */
  private lastList: { readonly pools: PoolList; readonly generations: string } | undefined;

  constructor(
    private readonly client: Pick<KubeClient, 'list'>,
    private readonly signal: AbortSignal,
  ) {}

  async list(from: ListSource): Promise<PoolList> {
    try {
      if (from === 'cache' && this.lastList !== undefined) {
        const metadata = await this.request(from, { metadataOnly: true });
        // An overlapping call may have failed during the request, and forgotten the last list.
        const { lastList } = this;
        const generations = fingerprintGenerations(metadata);
        if (lastList !== undefined && lastList.generations === generations) return lastList.pools;
      }
      return this.remember(await this.request(from, { metadataOnly: false }));
    } catch (error) {
      // The error may come from a restore of etcd. The last version may then never be reached
      // again, and a known generation may return with another spec, so both are forgotten.
      this.lastResourceVersion = anyResourceVersion;
      this.lastList = undefined;
      // A 404 means that the CustomResourceDefinition is not installed, so there are no pools.
      if (isKubeError(error) && error.code === 404) return readPools([]);
      throw error;
    }
  }

  private async request(
    from: ListSource,
    { metadataOnly }: { readonly metadataOnly: boolean },
  ): Promise<readonly KubeObject[]> {
    const { items, resourceVersion } = await this.client.list(resources.inPlacePools, {
      ...(from === 'cache' && {
        resourceVersion: this.lastResourceVersion,
        resourceVersionMatch: 'NotOlderThan',
      }),
      metadataOnly,
      signal: this.signal,
    });
    this.lastResourceVersion = resourceVersion || anyResourceVersion;
    return items;
  }

  private remember(items: readonly KubeObject[]): PoolList {
    const pools = readPools(items);
    const generations = fingerprintGenerations(items);
    this.lastList = generations === undefined ? undefined : { pools, generations };
    return pools;
  }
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
