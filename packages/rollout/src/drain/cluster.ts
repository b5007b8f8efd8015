// Reads the nodes, pods, PodDisruptionBudgets and volumes that a caller passes in. They may come
// from saved files, so they can be malformed, listed twice, or lack a status.
import type { Input, Node, Pod, PodDisruptionBudget } from '@gardener-inplace/api';
import { refuseMisspeltOptions, requireKind, requireOptions } from '@gardener-inplace/api/internal';
import { readableNode } from '@gardener-inplace/node-state/internal';
import { memoized } from '../objects/helpers.js';
import {
  isStray,
  type Kinds,
  readableBudget,
  readablePod,
  sortByNamespaceAndName,
  withoutStrays,
} from '../objects/read.js';
import { passReadingOn, readOnce } from '../objects/shared-reading.js';
import { withEstimatedStatuses } from './budget-status.js';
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
 * Checks a caller's objects, and sorts the nodes and budgets by name. Malformed fields count as
 * absent, nodes without a name and entries of another kind are left out, and a budget that has no
 * current status gets an estimated one.
 *
 * @param caller the public function that error messages name
 * @throws TypeError if `nodes` is missing, or if one of the lists is not an array
 */
export function readNodeObjects(
  caller: string,
  objects: Input<NodeObjects>,
): Required<NodeObjects> {
  requireOptions(caller, objects, ['nodes']);
  const { nodes, pods = [], budgets = [], volumes = [] } = objects;
  requireArrays(caller, { nodes, pods, budgets, volumes });

  const checkedPods = readOnce(objects, readPods, pods);
  const checkedBudgets = readOnce(objects, readBudgets, budgets);
  return {
    ...passReadingOn(objects),
    nodes: readOnce(objects, readNodes, nodes),
    pods: checkedPods,
    budgets: readOnce(objects, createStatusEstimator, checkedPods)(checkedBudgets),
    volumes: readOnce(objects, readVolumes, volumes),
  };
}

function readNodes(nodes: readonly Input<Node>[]): readonly Node[] {
  const namedNodes = withoutStrays('Node', nodes)
    .map(readableNode)
    .filter(({ metadata }) => metadata?.name);
  return sortByNamespaceAndName(withoutDuplicates(namedNodes));
}

function readPods(pods: readonly Input<Pod>[]): readonly Pod[] {
  return withoutDuplicates(withoutStrays('Pod', pods).map(readablePod));
}

function readBudgets(
  budgets: readonly Input<PodDisruptionBudget>[],
): readonly PodDisruptionBudget[] {
  const readable = withoutStrays('PodDisruptionBudget', budgets).map(readableBudget);
  return sortByNamespaceAndName(withoutDuplicates(readable));
}

/** Returns `withEstimatedStatuses` for these pods. It estimates each list of budgets once. */
export const createStatusEstimator = (pods: readonly Pod[]) =>
  memoized((budgets: readonly PodDisruptionBudget[]) => withEstimatedStatuses(budgets, pods));

/**
 * Works like `readNodeObjects`, for a function that cannot say what it has left out.
 *
 * @throws TypeError also if a list is misspelt, or has an entry of another kind
 */
export function requireNodeObjects(
  caller: string,
  objects: Input<NodeObjects>,
): Required<NodeObjects> {
  const checked = readNodeObjects(caller, objects);
  refuseMisspeltOptions(caller, objects, ['nodes', 'pods', 'budgets', 'volumes']);
  for (const { kind, entry } of listStrays(objects)) requireKind(entry, kind);
  return checked;
}

const objectLists = [
  ['nodes', 'Node'],
  ['pods', 'Pod'],
  ['budgets', 'PodDisruptionBudget'],
] as const;

/** Lists the entries that are absent or not of their list's kind, each with its place. */
export function listStrays(objects: Input<NodeObjects>) {
  return objectLists.flatMap(([name, kind]) => {
    const entries: readonly unknown[] = objects[name] ?? [];
    const positions = readOnce(objects, createStrayFinder, entries)(kind);
    return positions.map((position) => ({ name, kind, position, entry: entries[position] }));
  });
}

const createStrayFinder = (entries: readonly unknown[]) =>
  memoized((kind: keyof Kinds) => [...entries.keys()].filter((at) => isStray(kind, entries[at])));

/**
 * Whether the nodes can be taken for the whole cluster. A single node may be all that the caller
 * has saved of a larger cluster, so other nodes may exist.
 */
export const areAllNodesKnown = (nodes: readonly Node[]): boolean => nodes.length > 1;

function requireArrays(caller: string, lists: Readonly<Record<string, unknown>>): void {
  for (const [name, list] of Object.entries(lists)) {
    if (!Array.isArray(list)) {
      throw new TypeError(
        `${caller}: "${name}" must be an array. For a Kubernetes list, pass its items.`,
      );
    }
  }
}

/**
 * Keeps only the last copy of each object. Overlapping dumps of a cluster list an object twice,
 * which would make one replica look like two.
 */
function withoutDuplicates<T extends Node | Pod | PodDisruptionBudget>(
  objects: readonly T[],
): readonly T[] {
  const objectsByKey = new Map<string, T>();
  for (const [position, object] of objects.entries()) {
    // Objects without a name must stay apart, so each gets a name that no real object can have.
    const name = object.metadata?.name ?? `/${position}`;
    objectsByKey.set(`${object.metadata?.namespace ?? ''}/${name}`, object);
  }
  return [...objectsByKey.values()];
}
