// Defines the change that `preflight` tries on a cluster, and finds the change for each node.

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

/**
 * Returns a function that finds the change for a node name. If several changes apply to a node, the
 * last one wins.
 *
 * @internal
 */
export function createChangeLookup(
  changes: readonly NodeChange[],
): (nodeName: string) => NodeChange | undefined {
  const changesByNode = new Map<string, NodeChange>();
  let changeForAllNodes: NodeChange | undefined;
  for (const change of changes) {
    if (change.nodes === undefined) {
      // A change for all nodes overrides every change before it.
      changeForAllNodes = change;
      changesByNode.clear();
    } else {
      for (const name of change.nodes) changesByNode.set(name, change);
    }
  }
  return (nodeName) => changesByNode.get(nodeName) ?? changeForAllNodes;
}
