// Filters nodes by required topology spread constraints, as kube-scheduler's plugin
// PodTopologySpread does. A topology domain is the set of nodes with the same value of the
// constraint's `topologyKey`, such as a zone.
import type { LabelSelector, Pod } from '@gardener-inplace/api';
import {
  groupBy,
  nodeSelectionKey,
  podSelectsNode,
  toleratesAll,
} from '@gardener-inplace/api/internal';
import { countWhere, memoized, own } from '../../objects/helpers.js';
import type { Effort } from './effort.js';
import type { Filter, PodLocations } from './filter.js';
import type { NodeInfo } from './node-info.js';
import {
  listSelectorKeys,
  type PodIndex,
  podLabels,
  podNamespace,
  selectPods,
} from './pod-index.js';
import type { SpreadConstraint } from './pod-spec.js';

export interface TopologyIndex {
  readonly podIndex: PodIndex;
  /** Groups the nodes by their domain. Nodes without the label are left out. */
  readonly domainsOf: (topologyKey: string) => ReadonlyMap<string, readonly NodeInfo[]>;
  /** The results of `countDomainsBeforeDrain` so far, which all drains share. */
  readonly domainCounts: Map<string, number>;
  readonly effort: Effort;
}

/** One constraint of the pod that is being scheduled, with all that is needed to evaluate it. */
interface SpreadContext {
  readonly index: TopologyIndex;
  readonly locations: PodLocations;
  readonly pod: Pod;
  readonly constraint: SpreadConstraint;
  /** The topology keys of all the pod's required constraints. */
  readonly allTopologyKeys: readonly string[];
}

/** The reason that these filters give for a rejected node. */
export const spreadRejection = 'its required topology spread';

export function indexTopology(
  nodes: readonly NodeInfo[],
  podIndex: PodIndex,
  effort: Effort,
): TopologyIndex {
  const domainsOf = memoized((topologyKey: string) =>
    groupBy(nodes, (node) => own(node.labels, topologyKey)),
  );
  return { podIndex, domainsOf, domainCounts: new Map(), effort };
}

/** Creates one filter for each of a pod's required constraints. */
export function createSpreadFilters(
  index: TopologyIndex,
  pod: Pod,
  constraints: readonly SpreadConstraint[],
  locations: PodLocations,
): readonly Filter[] {
  const allTopologyKeys = constraints.map(({ topologyKey }) => topologyKey);
  return constraints.map((constraint) =>
    createSpreadFilter({ index, locations, pod, constraint, allTopologyKeys }),
  );
}

/**
 * Creates a filter that rejects a node if the pod would put the node's domain more than `maxSkew`
 * pods above the emptiest domain. The filter also rejects a node that is in no domain.
 */
function createSpreadFilter(context: SpreadContext): Filter {
  const { topologyKey, maxSkew } = context.constraint;
  const matchingPods = selectMatchingPods(context);
  const podCounts = countPodsByDomain(context, matchingPods);
  const globalMinimum = findGlobalMinimum(context, podCounts);
  // The pod raises the count of its new domain only if it matches its own constraint.
  const addedPods = matchingPods.includes(context.pod) ? 1 : 0;

  return (node) => {
    const domain = own(node.labels, topologyKey);
    if (domain === undefined) return spreadRejection;
    const skew = (podCounts.get(domain) ?? 0) + addedPods - globalMinimum;
    return skew > maxSkew ? spreadRejection : undefined;
  };
}

function selectMatchingPods({ index, pod, constraint }: SpreadContext): readonly Pod[] {
  const selector = buildSelector(constraint, pod);
  // An empty selector usually selects all pods, but kube-scheduler counts none for a spread
  // (`countPodsMatchSelector`, podtopologyspread/common.go).
  if (listSelectorKeys(selector).length === 0) return [];
  return selectPods(index.podIndex, podNamespace(pod), selector);
}

/** Narrows the constraint's selector to the pod's own values of the `matchLabelKeys`. */
function buildSelector(constraint: SpreadConstraint, pod: Pod): LabelSelector | undefined {
  const { labelSelector, matchLabelKeys = [] } = constraint;
  if (labelSelector === undefined || matchLabelKeys.length === 0) return labelSelector;

  const labels = Object.entries(podLabels(pod)).filter(([key]) => matchLabelKeys.includes(key));
  return {
    ...labelSelector,
    matchLabels: { ...labelSelector.matchLabels, ...Object.fromEntries(labels) },
  };
}

/** Counts the pods on eligible nodes. A domain without any such pod gets no entry. */
function countPodsByDomain(
  context: SpreadContext,
  pods: readonly Pod[],
): ReadonlyMap<string, number> {
  const podCounts = new Map<string, number>();
  for (const pod of pods) {
    const node = context.locations.nodeOf(pod);
    if (node === undefined || !isEligible(context, node)) continue;
    const domain = eligibleNodeDomain(context, node);
    podCounts.set(domain, (podCounts.get(domain) ?? 0) + 1);
  }
  return podCounts;
}

/**
 * Returns the number of pods in the emptiest eligible domain. As in Kubernetes, the minimum is 0 if
 * there are fewer such domains than `minDomains`.
 */
function findGlobalMinimum(context: SpreadContext, podCounts: ReadonlyMap<string, number>): number {
  const { minDomains = 1 } = context.constraint;
  const hasEmptyDomain = podCounts.size < countEligibleDomains(context);
  if (hasEmptyDomain || podCounts.size < minDomains) return 0;
  return [...podCounts.values()].reduce((minimum, count) => Math.min(minimum, count), Infinity);
}

/** Counts the domains that have an eligible node while the drained node is cordoned. */
function countEligibleDomains(context: SpreadContext): number {
  const countBeforeDrain = countDomainsBeforeDrain(context);
  return isDomainLostByCordon(context) ? countBeforeDrain - 1 : countBeforeDrain;
}

function countDomainsBeforeDrain(context: SpreadContext): number {
  const { index, pod, constraint, allTopologyKeys } = context;
  // The key has to cover everything that `isEligibleBeforeDrain` reads of the pod.
  const key = JSON.stringify({
    topologyKey: constraint.topologyKey,
    allTopologyKeys,
    nodeSelection: honorsNodeAffinity(constraint) ? nodeSelectionKey(pod) : undefined,
    tolerations: honorsTaints(constraint) ? (pod.spec?.tolerations ?? []) : undefined,
  });
  const cached = index.domainCounts.get(key);
  if (cached !== undefined) return cached;

  const domains = [...index.domainsOf(constraint.topologyKey).values()];
  const count = countWhere(domains, (nodes) =>
    nodes.some((node) => isEligibleBeforeDrain(context, node)),
  );
  index.domainCounts.set(key, count);
  return count;
}

/** Whether the cordon takes the last eligible node away from the domain of the drained node. */
function isDomainLostByCordon(context: SpreadContext): boolean {
  const { index, constraint, locations } = context;
  if (!honorsTaints(constraint)) return false;
  if (!isEligibleBeforeDrain(context, locations.drainedNode)) return false;

  const domain = eligibleNodeDomain(context, locations.drainedNode);
  const nodesOfDomain = index.domainsOf(constraint.topologyKey).get(domain) ?? [];
  return !nodesOfDomain.some((node) => isEligible(context, node));
}

/**
 * Whether a node counts for the spread during the drain. A cordon is a taint, so the drained node
 * keeps counting unless the constraint honors taints. Its emptying domain can then hold the global
 * minimum so low that no other node may take a pod.
 */
function isEligible(context: SpreadContext, node: NodeInfo): boolean {
  if (node === context.locations.drainedNode && honorsTaints(context.constraint)) return false;
  return isEligibleBeforeDrain(context, node);
}

function isEligibleBeforeDrain(context: SpreadContext, node: NodeInfo): boolean {
  const { index, pod, constraint, allTopologyKeys } = context;
  index.effort.steps += 1;

  if (honorsNodeAffinity(constraint) && !podSelectsNode(pod, node.object)) return false;
  if (honorsTaints(constraint) && !toleratesAll(pod, node.taints)) return false;
  // kube-scheduler skips a node that lacks the key of any of the pod's constraints
  // (`nodeLabelsMatchSpreadConstraints`, podtopologyspread/common.go).
  return allTopologyKeys.every((key) => own(node.labels, key) !== undefined);
}

/** A node is eligible only if it has the label, so the value is always present. */
const eligibleNodeDomain = ({ constraint }: SpreadContext, node: NodeInfo): string =>
  node.labels[constraint.topologyKey]!;

// By default, Kubernetes honors the pod's node affinity and ignores the nodes' taints.
const honorsNodeAffinity = ({ nodeAffinityPolicy }: SpreadConstraint): boolean =>
  nodeAffinityPolicy !== 'Ignore';
const honorsTaints = ({ nodeTaintsPolicy }: SpreadConstraint): boolean =>
  nodeTaintsPolicy === 'Honor';
