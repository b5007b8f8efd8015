import type { Node, Pod, Taint, Toleration } from '@gardener-inplace/api';
import { isReady } from '@gardener-inplace/api/helpers';
import { cordonTaint, matches, tolerates } from '@gardener-inplace/api/internal';

/** Whether node and pod agree, features aside: schedulable, selected, tolerated. */
export function accepts(node: Node, pod: Pod): boolean {
  const matchLabels = pod.spec?.nodeSelector ?? {};
  const isSelected = matches({ matchLabels }, node.metadata?.labels ?? {});
  const taints = [...(node.spec?.taints ?? []), ...(node.spec?.unschedulable ? [cordonTaint] : [])];
  return (
    isReady(node) &&
    isSelected &&
    node.metadata?.deletionTimestamp === undefined &&
    taints.every((taint) => isHarmless(taint, pod.spec?.tolerations ?? []))
  );
}

const isHarmless = (taint: Taint, tolerations: readonly Toleration[]): boolean =>
  taint.effect === 'PreferNoSchedule' ||
  tolerations.some((toleration) => tolerates(toleration, taint));

/**
 * The nodes with the fewest `PreferNoSchedule` taints that the pod does not tolerate. In
 * kube-scheduler, that outweighs the load too.
 */
export function preferred(nodes: readonly Node[], { spec }: Pod): readonly Node[] {
  const isAvoided = (taint: Taint): boolean =>
    !spec?.tolerations?.some((toleration) => tolerates(toleration, taint));
  const counts = nodes.map((node) => node.spec?.taints?.filter(isAvoided).length ?? 0);
  const fewest = Math.min(...counts);
  return nodes.filter((_, index) => counts[index] === fewest);
}

/** The least loaded of the nodes; names decide between equals. */
export function leastLoaded(
  nodes: readonly Node[],
  load: (node: string) => number,
): Node | undefined {
  const name = (node: Node): string => node.metadata?.name ?? '';
  return [...nodes].sort(
    (a, b) => load(name(a)) - load(name(b)) || (name(a) < name(b) ? -1 : 1),
  )[0];
}
