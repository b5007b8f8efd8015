// Summarizes what the kubelets of a cluster declare: their features and their newest version.
import { type Node, orderVersions } from '@gardener-inplace/api';
import { nameOf } from '@gardener-inplace/api/helpers';
import { groupBy } from '@gardener-inplace/api/internal';
import { requiredForScheduling } from '@gardener-inplace/declared-features';

/** Nodes with the features that they all have, or all lack. */
export interface FeatureGroup {
  readonly features: readonly string[];
  readonly nodes: readonly string[];
}

/** Groups the nodes that declare the same features. The largest group comes first. */
export function groupByFeatures(nodes: readonly Node[]): readonly FeatureGroup[] {
  const nodesByFeatures = groupBy(nodes, (node) => featuresOf(node).join());
  return [...nodesByFeatures.values()]
    .map((group) => ({ features: featuresOf(group[0]), nodes: group.map(nameOf) }))
    .sort(compareGroups);
}

const featuresOf = ({ status }: Node): readonly string[] =>
  [...new Set(status?.declaredFeatures ?? [])].sort();

function compareGroups(a: FeatureGroup, b: FeatureGroup): number {
  if (a.nodes.length !== b.nodes.length) return b.nodes.length - a.nodes.length;
  return a.features.join() < b.features.join() ? -1 : 1;
}

/**
 * Finds the newest kubelet version. The control plane is never older, so callers use this version
 * when they do not know that of the control plane.
 */
export function newestKubelet(nodes: readonly Node[]): string | undefined {
  let newest: string | undefined;
  for (const { status } of nodes) {
    const version = status?.nodeInfo?.kubeletVersion;
    if (version === undefined) continue;
    if (newest === undefined || isLater(version, newest)) newest = version;
  }
  return newest;
}

function isLater(a: string, b: string): boolean {
  const order = orderVersions(a, b);
  return order.ok && order.value > 0;
}

/** Whether declared features can be inferred for a version. `parseVersion` accepts more, as `1`. */
export const isKubernetesVersion = (text: string): boolean => requiredForScheduling({}, text).ok;
