// Implements the Filter extension point of kube-scheduler's plugin `NodeDeclaredFeatures`, and a
// function that runs PreFilter and Filter over a list of nodes.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { requireKind } from '@gardener-inplace/api/internal';
import { requireRelease, type ResolvedComponent } from '../component.js';
import { knownNames } from '../known-names.js';
import { match } from '../match.js';
import { declaredFeaturesOf, describeThrown, describeWrongKind, requireEach } from '../reading.js';
import { isSince } from '../registry/releases.js';
import { preFilter } from './pre-filter.js';
import { resolveScheduler, type Scheduler } from './scheduler.js';

/** Whether a pod fits a node, as a status of the scheduler framework. */
export type FilterResult =
  | { readonly status: 'Success' }
  /** Evicting other pods would not help on this node. */
  | {
      readonly status: 'UnschedulableAndUnresolvable';
      readonly reasons: readonly string[];
      readonly missing: readonly string[];
    }
  | { readonly status: 'Error'; readonly reasons: readonly string[] };

const success: FilterResult = { status: 'Success' };

/** The node's features that the scheduler knows. Empty while the gate is off. */
export const nodeView = (node: Input<Node>, scheduler: Scheduler): readonly string[] => {
  const { isEnabled, registry } = resolveScheduler(scheduler);
  requireRelease(scheduler);
  requireKind(node, 'Node');
  return isEnabled ? knownNames(registry, declaredFeaturesOf(node)) : [];
};

/**
 * Checks whether a node declares the features that a pod needs. The reason matches
 * kube-scheduler's, which names no features since 1.36; `missing` lists them. Outside a scheduler,
 * use `matchNode`.
 *
 * ```ts
 * filter(['A'], node, { version: '1.36.2' });
 * // { status: 'UnschedulableAndUnresolvable', reasons: […], missing: ['A'] }
 * ```
 * @param required what `preFilter` found; undefined if it never ran
 * @source kube-scheduler, plugin `NodeDeclaredFeatures`
 */
export function filter(
  required: readonly string[] | null | undefined,
  node: Input<Node>,
  scheduler: Scheduler,
): FilterResult {
  const resolved = resolveScheduler(scheduler);
  requireRelease(scheduler);
  const kindError = describeWrongKind(node, 'Node');
  if (kindError !== undefined) return { status: 'Error', reasons: [kindError] };
  if (!resolved.isEnabled) return success;
  if (!required) {
    return { status: 'Error', reasons: ['PreFilter left no requirement for this pod'] };
  }

  try {
    return filterByFeatures(required, node, resolved);
  } catch (error) {
    return { status: 'Error', reasons: [describeThrown(error)] };
  }
}

/** Throws a TypeError if the node's client has dropped features that the answer depends on. */
function filterByFeatures(
  required: readonly string[],
  node: Input<Node>,
  { release, registry }: ResolvedComponent,
): FilterResult {
  if (required.length === 0) return success;
  const result = match(required, knownNames(registry, declaredFeaturesOf(node)));
  if (result.isMatch) return success;

  const reason = isSince(release, '1.36')
    ? "node(s) didn't match Pod's required features"
    : `node declared features check failed - unsatisfied requirements: ${result.unsatisfied.join(', ')}`;
  return { status: 'UnschedulableAndUnresolvable', reasons: [reason], missing: result.unsatisfied };
}

/**
 * Returns the nodes that declare what a pod needs, as the plugin's PreFilter and Filter do.
 * Selectors, taints and capacity belong to the scheduler's other plugins. All nodes pass if nothing
 * is required, or if the plugin is off, as it is by default before Kubernetes 1.36. For repeated
 * queries, use `createNodeFeatureIndex`.
 *
 * @throws TypeError if an argument is not what it should be, if client-node has dropped a field
 *   that the answer depends on, or if a feature's predicate throws.
 * @example
 * feasibleNodes(pod, nodes, { version: '1.36.2' }).map((node) => node.metadata?.name);
 */
export function feasibleNodes<N extends Input<Node>>(
  pod: Input<Pod>,
  nodes: Iterable<N>,
  scheduler: Scheduler,
): readonly N[] {
  const resolved = resolveScheduler(scheduler);
  requireRelease(scheduler);
  const preFiltered = preFilter(pod, scheduler);
  if (preFiltered.status === 'Error') throw new TypeError(preFiltered.detail);

  const allNodes = requireEach('Node', nodes);
  if (preFiltered.status === 'Skip') return allNodes;
  return allNodes.filter(
    (node) => filterByFeatures(preFiltered.required, node, resolved).status === 'Success',
  );
}
