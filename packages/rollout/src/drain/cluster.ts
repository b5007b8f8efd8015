import {
  type Input,
  type Node,
  type Pod,
  type PodDisruptionBudget,
  requireOptions,
} from '@gardener-inplace/api';
import { readableNode } from '@gardener-inplace/node-state/internal';
import { inOrder, readableBudget, readablePod } from '../objects/read.js';
import { withStatus } from './budgets.js';
import { readVolumes } from './local-volumes.js';

/** What the owner of a Shoot can read in its cluster. */
export interface NodeObjects {
  /** The nodes of all pools. */
  readonly nodes: readonly Node[];
  /** Pods of all namespaces. Default: none. */
  readonly pods?: readonly Pod[];
  /** PodDisruptionBudgets of all namespaces. Default: none. */
  readonly budgets?: readonly PodDisruptionBudget[];
  /** PersistentVolumes, to find pods that are tied to their node. Default: none. */
  readonly volumes?: readonly object[];
}

/**
 * Checks a caller's objects. Malformed fields count as absent, and nodes without a name are left
 * out.
 */
export function readNodeObjects(
  caller: string,
  objects: Input<NodeObjects>,
): Required<NodeObjects> {
  requireOptions(caller, objects, ['nodes']);
  const { nodes, pods = [], budgets = [], volumes = [] } = objects;
  for (const [name, list] of Object.entries({ nodes, pods, budgets, volumes })) {
    if (!Array.isArray(list)) {
      throw new TypeError(
        `${caller}: "${name}" must be an array. For a Kubernetes list, pass its items.`,
      );
    }
  }
  const allPods = distinctObjects(pods.map(readablePod));
  return {
    nodes: inOrder(
      distinctObjects(nodes.map(readableNode).filter(({ metadata }) => metadata?.name)),
    ),
    pods: allPods,
    budgets: inOrder(distinctObjects(budgets.map(readableBudget))).map((budget) =>
      withStatus(budget, allPods),
    ),
    volumes: readVolumes(volumes),
  };
}

/**
 * Overlapping dumps list an object twice, which would make one replica look like two. The later
 * copy wins.
 */
const distinctObjects = <T extends Node | Pod | PodDisruptionBudget>(
  objects: readonly T[],
): readonly T[] => [
  ...new Map(
    objects.map((object, index) => [
      `${object.metadata?.namespace ?? ''}/${object.metadata?.name ?? `/${index}`}`,
      object,
    ]),
  ).values(),
];
