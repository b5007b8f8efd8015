// Reads nodes and their pods from the API server, bypassing the caches. A watch can be silent for
// minutes without failing, so a plan must not judge the health of a node from the cache alone.
import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import {
  isKubeError,
  type KubeClient,
  type KubeObject,
  listAll,
  type ObjectReference,
  type Resource,
} from '@gardener-inplace/kube-runtime';
import type { PodReader } from './cached-objects.js';

/** Replaces the cached copies of some nodes, or of their pods, with what the server has now. */
export interface LiveRead {
  /** Refreshes those nodes in the list. A node that no longer exists is dropped. */
  nodes(cached: readonly Node[]): Promise<readonly Node[]>;
  /**
   * Refreshes the pods of those nodes in `pods`. From `otherPods`, a second list of cached pods, it
   * only removes their outdated copies.
   */
  pods(pods?: readonly Pod[], otherPods?: readonly Pod[]): Promise<PodLists>;
}

interface PodLists {
  readonly pods: readonly Pod[];
  readonly otherPods: readonly Pod[];
}

/** Creates the live reads for the nodes with these names. */
export function createLiveRead(
  target: KubeClient,
  readPod: PodReader,
  nodeNames: readonly string[],
  signal: AbortSignal,
): LiveRead {
  const names = new Set(nodeNames);

  async function refreshNodes(cachedNodes: readonly Node[]): Promise<readonly Node[]> {
    const liveNodes = await Promise.all(
      [...names].map((name) => getIfExists<Node>(target, resources.nodes, { name }, signal)),
    );
    return [
      ...cachedNodes.filter((node) => !names.has(nameOf(node))),
      ...liveNodes.filter((node) => node !== undefined),
    ];
  }

  async function refreshPods(
    pods: readonly Pod[] = [],
    otherPods: readonly Pod[] = [],
  ): Promise<PodLists> {
    const podsByNode = await Promise.all([...names].map(listPodsOn));
    const livePods = podsByNode.flat();
    const liveUids = new Set(
      livePods.map(({ metadata }) => metadata?.uid).filter((uid) => uid !== undefined),
    );

    // The cache may show a live pod as it was before it had a node, so its UID is compared too.
    const isUnaffected = ({ metadata, spec }: Pod): boolean =>
      !names.has(spec?.nodeName ?? '') && !liveUids.has(metadata?.uid ?? '');
    return {
      pods: [...pods.filter(isUnaffected), ...livePods],
      otherPods: otherPods.filter(isUnaffected),
    };
  }

  async function listPodsOn(nodeName: string): Promise<readonly Pod[]> {
    const { items } = await listAll<Pod>(target, resources.pods, {
      fieldSelector: `spec.nodeName=${nodeName}`,
      transform: (pod: Pod): Pod => readPod(pod).value ?? pod,
      signal,
    });
    return items;
  }

  return { nodes: refreshNodes, pods: refreshPods };
}

/** Reads an object from the server. Returns undefined if it does not exist. */
export async function getIfExists<T extends KubeObject>(
  client: Pick<KubeClient, 'get'>,
  resource: Resource,
  object: ObjectReference,
  signal: AbortSignal,
): Promise<T | undefined> {
  try {
    return await client.get<T>(resource, object, { signal });
  } catch (error) {
    if (isKubeError(error) && error.code === 404) return undefined;
    throw error;
  }
}
