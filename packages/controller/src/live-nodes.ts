import { type Node, type Pod, resources } from '@gardener-inplace/api';
import { isKubeError, type KubeClient, listAll } from '@gardener-inplace/kube-runtime';
import { type CheckedSnapshot, readSnapshot } from '@gardener-inplace/state-machine';

/** The snapshot with these nodes and their pods as the server has them now. A watch can be silent for minutes without failing. */
export async function withLiveNodes(
  { snapshot }: CheckedSnapshot,
  names: readonly string[],
  target: KubeClient,
  signal: AbortSignal,
): Promise<CheckedSnapshot> {
  const readNode = (name: string): Promise<Node | []> =>
    target.get<Node>(resources.nodes, { name }, { signal }).catch((error: unknown) => {
      if (isKubeError(error, 'NotFound')) return [];
      throw error;
    });
  const readPods = async (name: string): Promise<readonly Pod[]> =>
    (await listAll<Pod>(target, resources.pods, { fieldSelector: `spec.nodeName=${name}`, signal })).items;
  const [nodes, pods] = await Promise.all([Promise.all(names.map(readNode)), Promise.all(names.map(readPods))]);
  const uids = new Set(pods.flat().map(({ metadata }) => metadata?.uid));
  const isKept = ({ metadata, spec }: Pod): boolean => !names.includes(spec?.nodeName ?? '') && !uids.has(metadata?.uid);
  return readSnapshot({
    ...snapshot,
    nodes: [...snapshot.nodes.filter(({ metadata }) => !names.includes(metadata?.name ?? '')), ...nodes.flat()],
    pods: [...(snapshot.pods ?? []).filter(isKept), ...pods.flat()],
    otherPods: snapshot.otherPods?.filter(isKept),
  });
}
