// Applies the planned changes to a cluster's nodes, to find each node's features before and after.
import type { Input, Node } from '@gardener-inplace/api';
import { requireEach, requireNodeName } from '../reading.js';
import type { Registry } from '../registry/registry.js';
import { type Host, readHost } from './hosts.js';
import {
  currentFeatures,
  predictFeatures,
  readReportedStatus,
  type NodeFeatures,
  type ReportedStatus,
} from './node-features.js';
import { createChangeLookup, type NodeChange, requireChange } from './node-change.js';

/** A node with its features before and after the change. @internal */
export interface NodePlan {
  readonly name: string;
  readonly features: FeatureDiff;
  /** Whether one of the changes applies to the node, even if its features stay the same. */
  readonly isChanging: boolean;
  readonly host: Host;
}

/**
 * How the features of a node change. Nodes with the same version, features and change share one
 * object, so it can be the key of a cache.
 *
 * @internal
 */
export interface FeatureDiff {
  readonly before: NodeFeatures;
  readonly after: NodeFeatures;
  readonly gained: readonly string[];
  readonly lost: readonly string[];
}

/** Returns the plan of each node by its name. Throws a TypeError for a mistake. @internal */
export function planNodes(
  nodes: Iterable<Input<Node>>,
  changes: readonly NodeChange[],
  customRegistry: Registry | undefined,
): ReadonlyMap<string, NodePlan> {
  const nodesByName = new Map(
    requireEach('Node', nodes).map((node) => [requireNodeName(node), node]),
  );
  const nodeNames = new Set(nodesByName.keys());
  for (const change of changes) requireChange(change, nodeNames, customRegistry);

  const findChange = createChangeLookup(changes);
  const diffsByChange = new Map<NodeChange | undefined, Map<string, FeatureDiff>>();

  function cachedDiff(status: ReportedStatus, change: NodeChange | undefined): FeatureDiff {
    const diffsByStatus = diffsByChange.get(change) ?? new Map<string, FeatureDiff>();
    diffsByChange.set(change, diffsByStatus);

    const key = JSON.stringify([status.version, status.declaredFeatures]);
    const diff = diffsByStatus.get(key) ?? diffFeatures(status, change, customRegistry);
    diffsByStatus.set(key, diff);
    return diff;
  }

  const plans = new Map<string, NodePlan>();
  for (const [name, node] of nodesByName) {
    const change = findChange(name);
    plans.set(name, {
      name,
      features: cachedDiff(readReportedStatus(node), change),
      isChanging: change !== undefined,
      host: readHost(node),
    });
  }
  return plans;
}

function diffFeatures(
  status: ReportedStatus,
  change: NodeChange | undefined,
  customRegistry: Registry | undefined,
): FeatureDiff {
  const before = currentFeatures(status);
  const after = change ? predictFeatures(before, change, customRegistry) : before;
  return {
    before,
    after,
    gained: [...after.declared].filter((name) => !before.declared.has(name)),
    lost: [...before.declared].filter((name) => !after.declared.has(name)),
  };
}
