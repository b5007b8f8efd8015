// Finds the nodes that could take a pod before any drain has begun. A drain only adds pods to the
// other nodes, so a node that is rejected here stays rejected. That lets all simulated drains, and
// all pods with the same requirements, share one search.
import type { Node, Pod } from '@gardener-inplace/api';
import {
  nodeSelectionKey,
  type NodeSelector,
  podSelectsNode,
  termSelectsNode,
  toleratesAll,
} from '@gardener-inplace/api/internal';
import type { PersistentVolume } from '../local-volumes.js';
import { declaresAll } from '../placement.js';
import { volumeClaimsOf } from '../volumes.js';
import type { Effort } from './effort.js';
import { addRejections, type Rejections } from './filter.js';
import { findShortage, type NodeInfo } from './node-info.js';
import type { PodRequirements } from './requirements.js';

/** The searches of one check, and what they read of the cluster. */
export interface NodeSearchIndex {
  readonly nodes: readonly NodeInfo[];
  /** The PersistentVolumes, by the `namespace/name` of their volume claim. */
  readonly volumes: ReadonlyMap<string, PersistentVolume['spec']>;
  readonly requiredFeatures: (pod: Pod) => readonly string[];
  readonly effort: Effort;
  /** The searches that have been started, by `criteriaKey`. */
  readonly searches: Map<string, NodeSearch>;
}

/** A pass over the nodes that advances only as far as the scheduler asks for further matches. */
interface NodeSearch {
  readonly criteria: NodeCriteria;
  readonly uncheckedNodes: Iterator<NodeInfo, undefined>;
  /** The nodes that have met the criteria so far. */
  readonly matchingNodes: NodeInfo[];
  /** Why the other nodes that were checked so far have not met them. */
  readonly rejections: Map<string, number>;
  readonly effort: Effort;
}

interface NodeCriteria {
  /** The pod that started the search. Only its tolerations and its selection of nodes count. */
  readonly pod: Pod;
  readonly requirements: PodRequirements;
  /** The features that a node has to declare. */
  readonly features: readonly string[];
  /** The required node affinity of each PersistentVolume that the pod mounts. */
  readonly volumeAffinities: readonly NodeSelector[];
}

/** If every pod had different requests, an unlimited number of searches would fill the memory. */
const maximumSearches = 5000;

/** Returns the search for a pod. Pods with the same criteria get the same search. */
export function getOrStartSearch(
  index: NodeSearchIndex,
  pod: Pod,
  requirements: PodRequirements,
): NodeSearch {
  const criteria = readCriteria(index, pod, requirements);
  const key = criteriaKey(criteria);
  const search = index.searches.get(key) ?? startSearch(index, criteria);

  if (index.searches.size >= maximumSearches) index.searches.clear();
  index.searches.set(key, search);
  return search;
}

export function readCriteria(
  index: NodeSearchIndex,
  pod: Pod,
  requirements: PodRequirements,
): NodeCriteria {
  return {
    pod,
    requirements,
    features: index.requiredFeatures(pod),
    volumeAffinities: volumeClaimsOf(pod)
      .map((claim) => index.volumes.get(claim)?.nodeAffinity?.required)
      .filter((affinity) => affinity !== undefined),
  };
}

function startSearch({ nodes, effort }: NodeSearchIndex, criteria: NodeCriteria): NodeSearch {
  return {
    criteria,
    uncheckedNodes: nodes.values(),
    matchingNodes: [],
    rejections: new Map(),
    effort,
  };
}

/**
 * Returns the matching node at a position, counted from 0, and checks further nodes as needed.
 * Returns undefined if too few nodes match.
 */
export function findMatchingNode(search: NodeSearch, position: number): NodeInfo | undefined {
  while (search.matchingNodes.length <= position) {
    const node = search.uncheckedNodes.next().value;
    if (node === undefined) return undefined;

    search.effort.steps += 1;
    const reason = whyRejected(search.criteria, node);
    if (reason === undefined) search.matchingNodes.push(node);
    else addRejections(search.rejections, reason, 1);
  }
  return search.matchingNodes[position];
}

/**
 * Returns the rejections of a finished search, without that of the drained node. The search covers
 * that node too, because other drains share it, but a message should count only the other nodes.
 */
export function countRejectionsOfOtherNodes(search: NodeSearch, drainedNode: NodeInfo): Rejections {
  const drainedNodeReason = whyRejected(search.criteria, drainedNode);
  const rejections = new Map<string, number>();
  for (const [reason, count] of search.rejections) {
    const otherNodeCount = reason === drainedNodeReason ? count - 1 : count;
    if (otherNodeCount > 0) rejections.set(reason, otherNodeCount);
  }
  return rejections;
}

/** The key has to cover everything that `whyRejected` reads of the criteria. */
export function criteriaKey({
  pod,
  requirements,
  features,
  volumeAffinities,
}: NodeCriteria): string {
  return JSON.stringify([
    nodeSelectionKey(pod),
    pod.spec?.tolerations,
    features,
    volumeAffinities,
    [...requirements.requests],
    requirements.hostPorts,
  ]);
}

function whyRejected(criteria: NodeCriteria, node: NodeInfo): string | undefined {
  return whyExcluded(criteria, node) ?? findShortage(node.initialCapacity(), criteria.requirements);
}

/** Says why a node would not take the pod even if it were empty. */
export function whyExcluded(criteria: NodeCriteria, node: NodeInfo): string | undefined {
  const { pod, features, volumeAffinities } = criteria;
  if (node.isDown) return 'not Ready';
  if (!toleratesAll(pod, node.taints)) return 'a cordon or taint';
  if (!podSelectsNode(pod, node.object)) return 'no match for its node selector';
  if (!declaresAll(node.object, features)) return 'a missing feature';
  if (!canMountAll(node.object, volumeAffinities)) return 'no access to its volume';
  return undefined;
}

const canMountAll = (node: Node, volumeAffinities: readonly NodeSelector[]): boolean =>
  volumeAffinities.every(({ nodeSelectorTerms = [] }) =>
    nodeSelectorTerms.some((term) => termSelectsNode(term, node)),
  );
