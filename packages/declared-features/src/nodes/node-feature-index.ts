// Keeps nodes grouped by their declared features, to answer many scheduling queries quickly.
import type { Input, Node } from '@gardener-inplace/api';
import { sortedNames } from '../byte-order.js';
import { nameOf, requireDeclaredFeatures, requireEach, requireNodeName } from '../reading.js';
import type { Registry } from '../registry/registry.js';
import { requireNames, requireSettings } from '../settings.js';
import { explain, type Explanation } from './explain.js';
import { createGroupFinder, createFeasibleNodes, type FeasibleNodes } from './feasible.js';
import {
  createGroup,
  iterateNodes,
  addToGroup,
  removeFromGroup,
  type NodeGroup,
  type NodePosition,
} from './group.js';

/**
 * Nodes grouped by their declared features, so that a query costs one check per distinct list
 * instead of one per node. Results are in insertion order, first by list and then by node.
 *
 * The index may change while you iterate over a result. Nodes whose features stay the same appear
 * exactly once; others may or may not appear. A result only covers the lists that existed at the
 * time of the query. To rename a node, remove the old name.
 */
export interface NodeFeatureIndex<N extends Input<Node> = Node> {
  /** How many nodes there are. */
  readonly size: number;
  /** How many different lists they declare. */
  readonly signatures: number;
  /**
   * Adds a node. Returns false and ignores it if it has no name.
   *
   * @throws TypeError if it is not a Node, or client-node has dropped its features.
   */
  add(node: N): boolean;
  /** Updates a node. Equivalent to `add`, so repeated events are harmless. */
  update(node: N): boolean;
  /** Removes a node. Returns false if it was not in the index. */
  remove(name: string): boolean;
  /** The node of this name, as it was last added. */
  get(name: string): N | undefined;
  /** All nodes in the index. */
  values(): Iterable<N>;
  /**
   * The nodes that declare everything required. Takes one step per signature, however many nodes
   * there are.
   */
  feasible(required: readonly string[]): FeasibleNodes<N>;
  /** Groups the nodes that do not match by the features they lack, closest match first. */
  explain(required: readonly string[]): Explanation<N>;
}

/** Which feature names an index takes into account. */
export interface NodeFeatureIndexOptions {
  /**
   * Names outside this registry are ignored, as in a scheduler, so nodes that differ only in such
   * names share a group.
   */
  readonly registry?: Registry;
}

/**
 * Creates an index of nodes by their declared features. Keep it up to date from a watch.
 *
 * @throws TypeError if an entry is not a Node with a name, or client-node has dropped its features.
 * @example
 * const index = createNodeFeatureIndex(nodes);
 * for (const node of index.feasible(['RestartAllContainersOnContainerExits']))
 *   console.log(node.metadata?.name);
 * console.log(index.explain(['RestartAllContainersOnContainerExits']).message);
 */
export function createNodeFeatureIndex<N extends Input<Node> = Node>(
  nodes: Iterable<N> = [],
  options: NodeFeatureIndexOptions = {},
): NodeFeatureIndex<N> {
  requireSettings(options, ['registry'], 'options');
  const { registry } = options;
  const groups = new Map<string, NodeGroup<N>>();
  const finder = createGroupFinder(groups);
  const positions = new Map<string, NodePosition<N>>();

  const findOrCreateGroup = (declared: readonly string[]): NodeGroup<N> => {
    const allNames = sortedNames(declared);
    const names = registry ? allNames.filter((name) => registry.positions.has(name)) : allNames;
    const signature = JSON.stringify(names);
    const existing = groups.get(signature);
    if (existing) return existing;
    const group = createGroup<N>(signature, names);
    groups.set(signature, group);
    finder.clearCache();
    return group;
  };

  /** Removes a node from its group, and the group from the index if it is then empty. */
  const vacate = (position: NodePosition<N>): void => {
    removeFromGroup(position);
    if (position.group.size > 0) return;
    groups.delete(position.group.signature);
    finder.clearCache();
  };

  /** Adds a node or replaces it. A node whose features are unchanged keeps its position. */
  const upsert = (node: N): boolean => {
    const declared = requireDeclaredFeatures(node);
    const name = nameOf(node);
    if (name === undefined) return false;
    const group = findOrCreateGroup(declared);
    const position = positions.get(name);
    if (position?.group === group) {
      group.slots[position.slot] = node;
      return true;
    }
    positions.set(name, addToGroup(group, node));
    if (position) vacate(position);
    return true;
  };

  for (const node of requireEach('Node', nodes)) {
    requireNodeName(node);
    upsert(node);
  }

  return {
    get size() {
      return positions.size;
    },
    get signatures() {
      return groups.size;
    },
    add: upsert,
    update: upsert,
    remove: (name) => {
      if (typeof name !== 'string') throw new TypeError('expected the name of a node');
      const position = positions.get(name);
      if (!position) return false;
      positions.delete(name);
      vacate(position);
      return true;
    },
    get: (name) => {
      const position = positions.get(name);
      return position?.group.slots[position.slot];
    },
    values: () => ({ [Symbol.iterator]: () => iterateNodes([...groups.values()]) }),
    feasible: (required) => {
      requireNames(required, 'the required features');
      return createFeasibleNodes(finder.find(required));
    },
    explain: (required) => {
      requireNames(required, 'the required features');
      return explain([...groups.values()], required);
    },
  };
}
