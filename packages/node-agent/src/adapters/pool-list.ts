import { type InPlacePool, isRecord, resources } from '@gardener-inplace/api';
import { check } from '@gardener-inplace/api/check';
import { isKubeError, type KubeClient, type KubeObject } from '@gardener-inplace/kube-runtime';
import type { PoolList, PoolPorts } from '../pools/observe.js';

/** Lists the InPlacePools. A list from the server's cache is never older than the one before, even if another server answers. */
export function createPoolList(client: KubeClient, signal: AbortSignal): PoolPorts['listPools'] {
  let seen = '0';
  return async (from) => {
    const version = from === 'cache' ? ({ resourceVersion: seen, resourceVersionMatch: 'NotOlderThan' } as const) : {};
    try {
      const { items, resourceVersion } = await client.list(resources.inPlacePools, { ...version, signal });
      seen = resourceVersion || '0';
      return readPools(items);
    } catch (error) {
      // After a restore of etcd the version may never be reached again.
      seen = '0';
      // Without the definition there are no pools.
      if (isKubeError(error) && error.code === 404) return readPools([]);
      throw error;
    }
  };
}

const poolWith = (name: string, spec: unknown): InPlacePool =>
  ({ apiVersion: 'inplace.gardener.cloud/v1alpha1', kind: 'InPlacePool', metadata: { name }, spec }) as InPlacePool;

/** An unreadable pool still counts for the nodes that it selects, and for all nodes if its selector is unreadable too. */
export function readPools(items: readonly KubeObject[]): PoolList {
  const unreadable = new Map<string, string>();
  const pools = items.map((item) => {
    const [name, spec] = [item.metadata?.name ?? '', Reflect.get(item, 'spec') as unknown];
    const problems = check('InPlacePool', poolWith(name, spec), 'ignore');
    if (problems.length === 0) return poolWith(name, spec);
    unreadable.set(name, `${problems[0]!.path.filter((part) => typeof part !== 'object').join('.')} does not fit the schema`);
    const hasSelector = isRecord(spec) && problems.every(({ path }) => path[1] !== 'nodeSelector');
    return poolWith(name, { nodeSelector: hasSelector ? spec['nodeSelector'] : {}, upToDate: [] });
  });
  return { pools, unreadable };
}
