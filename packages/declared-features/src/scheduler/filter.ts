// Implements the Filter extension point of kube-scheduler's plugin `NodeDeclaredFeatures`, and a
// function that runs PreFilter and Filter over a list of nodes.
import type { Input, Node, Pod } from '@gardener-inplace/api';
import { knownNames } from '../known-names.js';
import { match } from '../match.js';
import {
  declaredFeaturesOf,
  declaredFeaturesOrWarn,
  filterByKind,
  describeWrongKind,
} from '../reading.js';
import { isSince } from '../registry/releases.js';
import { warnOfMistake } from '../warnings.js';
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
  return isEnabled ? knownNames(registry, declaredFeaturesOrWarn(node)) : [];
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
  const { isEnabled, release, registry } = resolveScheduler(scheduler);
  const kindError = describeWrongKind(node, 'Node');
  if (kindError !== undefined) return { status: 'Error', reasons: [kindError] };
  if (!isEnabled) return success;
  if (!required) {
    return { status: 'Error', reasons: ['PreFilter left no requirement for this pod'] };
  }

  const result = match(required, knownNames(registry, declaredFeaturesOf(node)));
  if (result.isMatch) return success;

  const reason = isSince(release, '1.36')
    ? "node(s) didn't match Pod's required features"
    : `node declared features check failed - unsatisfied requirements: ${result.unsatisfied.join(', ')}`;
  return { status: 'UnschedulableAndUnresolvable', reasons: [reason], missing: result.unsatisfied };
}

/**
 * Returns the nodes that pass PreFilter and Filter. All nodes pass if nothing is required, or if
 * the plugin is off, as it is by default before Kubernetes 1.36. If inference fails, it calls
 * `console.warn` and returns none. For repeated queries, use `createNodeFeatureIndex`.
 *
 * ```ts
 * feasibleNodes(pod, nodes, { version: '1.36.2' }).map((node) => node.metadata?.name);
 * ```
 */
export function feasibleNodes<N extends Input<Node>>(
  pod: Input<Pod>,
  nodes: Iterable<N>,
  scheduler: Scheduler,
): readonly N[] {
  const preFiltered = preFilter(pod, scheduler);
  if (preFiltered.status === 'Skip') return filterByKind('Node', nodes);
  if (preFiltered.status === 'Error') {
    warnOfMistake(`feasibleNodes(pod, nodes, { version }) finds no node: ${preFiltered.detail}`);
    return [];
  }
  return filterByKind('Node', nodes).filter(
    (node) => filter(preFiltered.required, node, scheduler).status === 'Success',
  );
}
