// Sends the requests with which `readNeededPods` fetches only the pods that a question needs.
import { type LabelSelector, type Pod, resources } from '@gardener-inplace/api';
import type { KubeObject } from '@gardener-inplace/kube-runtime';
import type { PodQuery, PodSource } from '@gardener-inplace/rollout/internal';
import { trimObject } from '../pools/trim-object.js';
import type { Cluster } from './cluster.js';
import type { Lister } from './lists.js';
import { ifVisible } from './visible.js';

const maxParallelRequests = 8;

type Workload = KubeObject & { readonly spec?: { readonly selector?: LabelSelector } };

/** Sends a request when its turn has come. */
type RequestQueue = <T>(request: () => Promise<T>) => Promise<T>;

/** Creates a source that sends a few requests at a time, and lists the volumes at most once. */
export function createPodSource({ target, options }: Cluster, list: Lister): PodSource {
  const enqueue = createRequestQueue();
  let volumes: Promise<readonly KubeObject[] | undefined> | undefined;

  async function listPods(query: PodQuery): Promise<readonly Pod[]> {
    if (query.limit === undefined) return list<Pod>(target, resources.pods, query);

    // The lister would read all pages, but a query with a limit wants only the first.
    const page = await target.list<Pod>(resources.pods, { ...options, ...query });
    return page.items.map((pod) => trimObject(pod, 'Pod'));
  }

  return {
    list: (query) => enqueue(() => listPods(query)),
    selectorOf: async (resource, name) => {
      const workload = await enqueue(() =>
        ifVisible(target.get<Workload>(resource, name, options)),
      );
      return workload?.spec?.selector;
    },
    volumes: async () => {
      volumes ??= ifVisible(list(target, resources.persistentVolumes));
      return (await volumes) ?? [];
    },
  };
}

/**
 * Spreads requests over a fixed number of lanes, each of which sends one request at a time. After a
 * failure, the requests that still wait are not sent, and fail with the same error.
 */
function createRequestQueue(): RequestQueue {
  const lastInLane: Promise<unknown>[] = [];
  let requestCount = 0;
  let firstFailure: Promise<never> | undefined;

  return (request) => {
    const lane = requestCount % maxParallelRequests;
    requestCount += 1;

    const previous = lastInLane[lane] ?? Promise.resolve();
    const response = previous.then(() => firstFailure ?? request());
    lastInLane[lane] = response.catch(() => {
      firstFailure ??= response as Promise<never>;
    });
    return response;
  };
}
