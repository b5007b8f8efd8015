import { type Node, orderVersions } from '@gardener-inplace/api';
import { groupBy, nameOf } from '@gardener-inplace/api/helpers';

/** Nodes and the features they have, or lack, in common. */
export interface Group {
  readonly features: readonly string[];
  readonly nodes: readonly string[];
}

/** Nodes that declare the same, largest group first. */
export function groupByFeatures(nodes: readonly Node[]): readonly Group[] {
  const featuresOf = ({ status }: Node): readonly string[] =>
    [...new Set(status?.declaredFeatures ?? [])].sort();
  return [...groupBy(nodes, (node) => featuresOf(node).join()).values()]
    .map((same) => ({ features: featuresOf(same[0]), nodes: same.map(nameOf) }))
    .sort(
      (a, b) => b.nodes.length - a.nodes.length || (a.features.join() < b.features.join() ? -1 : 1),
    );
}

/** The control plane is never older than the newest kubelet. */
export const newestKubelet = (nodes: readonly Node[]): string | undefined =>
  nodes
    .map(({ status }) => status?.nodeInfo?.kubeletVersion)
    .filter((version) => version !== undefined)
    .reduce<string | undefined>(
      (newest, version) => (newest === undefined || isLater(version, newest) ? version : newest),
      undefined,
    );

function isLater(a: string, b: string): boolean {
  const order = orderVersions(a, b);
  return order.ok && order.value > 0;
}
