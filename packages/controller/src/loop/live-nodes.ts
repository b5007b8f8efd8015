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

/**
 * Replaces some nodes, or their pods, with what the server has now. A watch can be silent for
 * minutes without failing.
 */
export interface LiveRead {
  nodes(cached: readonly Node[]): Promise<readonly Node[]>;
  /** `otherPods` is a second list of cached pods, which may hold outdated copies too. */
  pods(
    pods?: readonly Pod[],
    otherPods?: readonly Pod[],
  ): Promise<{ readonly pods: readonly Pod[]; readonly otherPods: readonly Pod[] }>;
}

export function createLiveRead(
  target: KubeClient,
  readPod: PodReader,
  nodeNames: readonly string[],
  signal: AbortSignal,
): LiveRead {
  const names = new Set(nodeNames);
  const transform = (pod: Pod): Pod => readPod(pod).value ?? pod;
  const podsOn = async (name: string): Promise<readonly Pod[]> =>
    (
      await listAll<Pod>(target, resources.pods, {
        fieldSelector: `spec.nodeName=${name}`,
        transform,
        signal,
      })
    ).items;
  return {
    async nodes(cached) {
      const live = await Promise.all(
        [...names].map((name) => find<Node>(target, resources.nodes, { name }, signal)),
      );
      return [
        ...cached.filter((node) => !names.has(nameOf(node))),
        ...live.filter((node) => node !== undefined),
      ];
    },
    async pods(pods = [], otherPods = []) {
      const live = (await Promise.all([...names].map(podsOn))).flat();
      const uids = new Set(live.flatMap(({ metadata }) => metadata?.uid ?? []));
      const isKept = ({ metadata, spec }: Pod): boolean =>
        !names.has(spec?.nodeName ?? '') && !uids.has(metadata?.uid ?? '');
      return { pods: [...pods.filter(isKept), ...live], otherPods: otherPods.filter(isKept) };
    },
  };
}

/** Reads an object from the server. Undefined if it does not exist. */
export async function find<T extends KubeObject>(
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
