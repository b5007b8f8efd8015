// Defines the change that `preflight` tries on a cluster, and finds the change for each node.
import { listed } from '@gardener-inplace/api/internal';
import type { Registry } from '../registry/registry.js';
import { registryOrLatest } from '../registry/releases.js';
import { requireNames, requireSettings, requireSwitches } from '../settings.js';
import { requireVersion } from '../version.js';

/** A planned change to some nodes. Omitted settings stay as they are. */
export interface NodeChange {
  /** Names of the nodes that change. Default: all. */
  readonly nodes?: readonly string[];
  /** Kubelet version afterwards. */
  readonly kubeletVersion?: string;
  /** Kubelet gates that are set afterwards; `NodeDeclaredFeatures` may be among them. */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /**
   * Runtime flags afterwards. A flag that is neither given nor proven by a feature the node
   * declares counts as false.
   */
  readonly runtimeFeatures?: Readonly<Record<string, boolean>>;
  /**
   * The declared features after the change, if you know them. Default: derived from the other
   * fields.
   */
  readonly declaredFeatures?: readonly string[];
}

const changeKeys = [
  'nodes',
  'kubeletVersion',
  'featureGates',
  'runtimeFeatures',
  'declaredFeatures',
];

/**
 * Throws a TypeError for a mistake in a change. Such a change would do nothing, and so look safe.
 *
 * @internal
 */
export function requireChange(
  change: NodeChange,
  nodeNames: ReadonlySet<string>,
  customRegistry: Registry | undefined,
): void {
  requireSettings(change, changeKeys, 'change');
  const { nodes = [], kubeletVersion, declaredFeatures = [] } = change;
  if (kubeletVersion !== undefined) requireVersion(kubeletVersion, 'kubeletVersion');
  requireSwitches(change, customRegistry ?? registryOrLatest(kubeletVersion));
  requireNames(declaredFeatures, '"declaredFeatures"');
  requireNames(nodes, 'the "nodes" of a change');

  const unknownNames = nodes.filter((name) => !nodeNames.has(name));
  if (unknownNames.length > 0) {
    throw new TypeError(
      `the change names nodes that are not in "nodes": ${listed(unknownNames.map(String))}`,
    );
  }
}

/**
 * Returns a function that finds the change for a node name. Several changes for one node add up.
 *
 * @internal
 */
export function createChangeLookup(
  changes: readonly NodeChange[],
): (nodeName: string) => NodeChange | undefined {
  const changesByNode = new Map<string, NodeChange>();
  let changeForOtherNodes: NodeChange | undefined;
  for (const change of changes) {
    // Nodes with equal changes share one object, so their features are predicted only once.
    const sums = new Map<NodeChange | undefined, NodeChange>();
    for (const name of change.nodes ?? changesByNode.keys()) {
      const earlier = changesByNode.get(name) ?? changeForOtherNodes;
      const sum = sums.get(earlier) ?? addUp(earlier, change);
      sums.set(earlier, sum);
      changesByNode.set(name, sum);
    }
    if (change.nodes === undefined) changeForOtherNodes = addUp(changeForOtherNodes, change);
  }
  return (nodeName) => changesByNode.get(nodeName) ?? changeForOtherNodes;
}

/** Where both changes have a setting, the later one wins. */
function addUp(earlier: NodeChange | undefined, later: NodeChange): NodeChange {
  if (earlier === undefined) return later;
  const kubeletVersion = later.kubeletVersion ?? earlier.kubeletVersion;
  const declaredFeatures = later.declaredFeatures ?? earlier.declaredFeatures;
  return {
    featureGates: { ...earlier.featureGates, ...later.featureGates },
    runtimeFeatures: { ...earlier.runtimeFeatures, ...later.runtimeFeatures },
    ...(kubeletVersion !== undefined && { kubeletVersion }),
    ...(declaredFeatures !== undefined && { declaredFeatures }),
  };
}
