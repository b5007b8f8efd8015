// Lists objects from the API server. Each object is trimmed as it arrives, so that a large cluster
// fits into memory, and a terminal shows how many have been read.
import {
  type KubeClient,
  type KubeObject,
  listAll,
  type ListOptions,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import { withProgress } from '../output/progress.js';
import { trimObject } from '../pools/trim-object.js';
import type { Output } from '../run-options.js';
import type { Cluster } from './cluster.js';

export type Selection = Pick<
  ListOptions,
  'namespace' | 'labelSelector' | 'fieldSelector' | 'resourceVersion'
>;

/** Lists a resource, from the server or from a cache. The objects are trimmed. */
export type Lister = <T extends KubeObject>(
  client: KubeClient,
  resource: Resource,
  selection?: Selection,
) => Promise<readonly T[]>;

/** Calls `read` with a lister that asks the server, and shows the progress of a long read. */
export function withLister<Result>(
  { options }: Cluster,
  stderr: Output,
  read: (list: Lister) => Promise<Result>,
): Promise<Result> {
  return withProgress(stderr, (reportProgress) => {
    const countByResource = new Map<string, number>();
    const progressLine = (): string => describeProgress(countByResource);

    async function list<T extends KubeObject>(
      client: KubeClient,
      resource: Resource,
      selection?: Selection,
    ): Promise<readonly T[]> {
      const transform = (object: T): T => {
        countByResource.set(resource.plural, (countByResource.get(resource.plural) ?? 0) + 1);
        reportProgress(progressLine);
        return trimObject(object, resource.kind);
      };
      const { items } = await listAll<T>(client, resource, { ...options, ...selection, transform });
      return items;
    }

    return read(list);
  });
}

function describeProgress(countByResource: ReadonlyMap<string, number>): string {
  const counts = [...countByResource].map(([plural, count]) => `${count} ${plural}`);
  return `reading ${counts.join(', ')}`;
}
