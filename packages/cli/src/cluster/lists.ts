import { type LabelSelector, type Pod, resources } from '@gardener-inplace/api';
import {
  type KubeClient,
  type KubeObject,
  listAll,
  type ListOptions,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import type { PodSource } from '@gardener-inplace/rollout/reading';
import { withProgress } from '../output/progress.js';
import { slimmed } from '../pools/slim.js';
import type { Output } from '../run-options.js';
import type { Cluster } from './cluster.js';
import { ifVisible } from './visible.js';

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

/**
 * Gives `read` a lister that asks the server, and shows on a terminal how far a long read has come.
 */
export const withLister = <Result>(
  { options }: Cluster,
  stderr: Output,
  read: (list: Lister) => Promise<Result>,
): Promise<Result> =>
  withProgress(stderr, (report) => {
    const counts = new Map<string, number>();
    const line = (): string =>
      `reading ${[...counts].map(([plural, count]) => `${count} ${plural}`).join(', ')}`;
    return read(
      async <T extends KubeObject>(
        client: KubeClient,
        resource: Resource,
        selection?: Selection,
      ) => {
        const transform = (object: T): T => {
          counts.set(resource.plural, (counts.get(resource.plural) ?? 0) + 1);
          report(line);
          return slimmed(object, resource.kind);
        };
        return (await listAll<T>(client, resource, { ...options, ...selection, transform })).items;
      },
    );
  });

const maximumParallel = 8;

/** Runs a few requests at a time. After a failure, those that still wait are not sent. */
function createLimit(): <T>(request: () => Promise<T>) => Promise<T> {
  const lanes: Promise<unknown>[] = [];
  let count: number = 0;
  let failure: Promise<never> | undefined;
  return <T>(request: () => Promise<T>) => {
    const lane = count % maximumParallel;
    count += 1;
    const answer = (lanes[lane] ?? Promise.resolve()).then(() => failure ?? request());
    lanes[lane] = answer.catch(() => {
      failure ??= answer as Promise<never>;
    });
    return answer;
  };
}

type Workload = KubeObject & { readonly spec?: { readonly selector?: LabelSelector } };

/** The requests behind `readNeededPods`. */
export function podSource({ target, options }: Cluster, list: Lister): PodSource {
  const limited = createLimit();
  let volumes: Promise<readonly KubeObject[] | undefined> | undefined;
  return {
    list: (query) =>
      limited(async () => {
        if (query.limit === undefined) return list<Pod>(target, resources.pods, query);
        return (await target.list<Pod>(resources.pods, { ...options, ...query })).items.map((pod) =>
          slimmed(pod, 'Pod'),
        );
      }),
    selectorOf: async (resource, object) =>
      (await limited(() => ifVisible(target.get<Workload>(resource, object, options))))?.spec
        ?.selector,
    volumes: async () => {
      volumes ??= ifVisible(list(target, resources.persistentVolumes));
      return (await volumes) ?? [];
    },
  };
}
