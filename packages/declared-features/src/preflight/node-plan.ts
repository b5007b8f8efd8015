// Applies the planned changes to a cluster's nodes, to find each node's features before and after.
import type { Input, Node } from '@gardener-inplace/api';
import { nameOf, filterByKind, tryRead } from '../reading.js';
import type { Registry } from '../registry/registry.js';
import {
  currentFeatures,
  predictFeatures,
  readReportedStatus,
  type NodeFeatures,
  type ReportedStatus,
} from './node-features.js';
import { createChangeLookup, type NodeChange } from './node-change.js';

/** A node with its features before and after the change. @internal */
export interface NodePlan {
  readonly name: string;
  readonly features: FeatureDiff;
  /** Whether one of the changes applies to the node, even if its features stay the same. */
  readonly isChanging: boolean;
  /** False for a cordoned node, which accepts no pods. */
  readonly isSchedulable: boolean;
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

/** Returns the plan of each node by its name. Nodes without a name are left out. @internal */
export function planNodes(
  nodes: Iterable<Input<Node>>,
  changes: readonly NodeChange[],
  customRegistry: Registry | undefined,
): ReadonlyMap<string, NodePlan> {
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
  for (const node of filterByKind('Node', nodes)) {
    const name = nameOf(node);
    if (name === undefined) continue;

    const change = findChange(name);
    plans.set(name, {
      name,
      features: cachedDiff(readReportedStatus(node), change),
      isChanging: change !== undefined,
      isSchedulable: tryRead(() => node.spec?.unschedulable) !== true,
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
