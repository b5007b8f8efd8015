// Indexes the objects of the cluster once for all simulated drains of a check. A simulation fills
// the caches of these indexes, but keeps the pods that it moves in its own `Scheduler`.
import type { Node, Pod } from '@gardener-inplace/api';
import { groupBy } from '@gardener-inplace/api/internal';
import { countWhere, lazy, memoized, nameOf } from '../../objects/helpers.js';
import { readOnce } from '../../objects/shared-reading.js';
import { isExpectedByBudget } from '../budget-status.js';
import { type PersistentVolume, volumesByClaim } from '../local-volumes.js';
import { type AntiAffinityIndex, indexTerms } from './anti-affinity.js';
import type { Effort } from './effort.js';
import { createNodeInfo, type NodeInfo } from './node-info.js';
import type { NodeSearchIndex } from './node-search.js';
import { indexPodsByTag, type PodIndex } from './pod-index.js';
import { readSchedulingSpec } from './pod-spec.js';
import { indexTopology, type TopologyIndex } from './topology-spread.js';
import { indexResources, type ResourceIndex } from './unlisted-resources.js';

export interface ClusterModelInput {
  readonly nodes: readonly Node[];
  readonly pods: readonly Pod[];
  readonly volumes: readonly PersistentVolume[];
  /** Returns the features that a node has to declare for a pod. */
  readonly requiredFeatures: (pod: Pod) => readonly string[];
}

/** The cluster as the scheduler sees it before any drain has begun. */
export interface ClusterModel extends NodeSearchIndex {
  readonly nodesByName: ReadonlyMap<string, NodeInfo>;
  /** The pods that have not finished and are not terminating. The model ignores all others. */
  readonly pods: readonly Pod[];
  readonly podsOn: (nodeName: string) => readonly Pod[];
  /** The names of the nodes that pods run on, whether or not those nodes are known. */
  readonly nodeNamesOfPods: readonly string[];
  readonly unscheduledPods: () => readonly Pod[];
  /** Counts the pods whose spec is incomplete or malformed. They are taken to request nothing. */
  readonly countUnreadablePods: () => number;
  readonly podIndex: PodIndex;
  readonly resourceIndex: ResourceIndex;
  readonly antiAffinityIndex: AntiAffinityIndex;
  readonly topologyIndex: TopologyIndex;
}

export function buildClusterModel(input: ClusterModelInput): ClusterModel {
  const effort: Effort = { steps: 0 };

  const shared = readOnce(input, indexModelPods, input.pods);
  const { pods, podsOn, podsByTagIn, findTermsToTest } = shared;
  const podIndex: PodIndex = { podsByTagIn, selections: new Map(), effort };
  const nodes = input.nodes.map(shared.describeNode);

  return {
    nodes,
    nodesByName: new Map(nodes.map((node) => [node.name, node])),
    pods,
    podsOn,
    nodeNamesOfPods: shared.nodeNamesOfPods,
    unscheduledPods: shared.unscheduledPods,
    countUnreadablePods: shared.countUnreadablePods,
    volumes: readOnce(input, volumesByClaim, input.volumes),
    requiredFeatures: input.requiredFeatures,
    podIndex,
    resourceIndex: indexResources(nodes),
    antiAffinityIndex: { podIndex, findTermsToTest, effort },
    topologyIndex: indexTopology(nodes, podIndex, effort),
    searches: new Map(),
    effort,
  };
}

/** Builds the lookups that count no steps, and that several checks can therefore share. */
function indexModelPods(allPods: readonly Pod[]) {
  const pods = allPods.filter(isExpectedByBudget);
  const podsByNode = groupBy(pods, ({ spec }) => spec?.nodeName);
  const podsOn = (nodeName: string): readonly Pod[] => podsByNode.get(nodeName) ?? [];
  return {
    pods,
    podsOn,
    nodeNamesOfPods: [...podsByNode.keys()].filter((name) => name !== ''),
    unscheduledPods: lazy(() => pods.filter(({ spec }) => !spec?.nodeName)),
    countUnreadablePods: lazy(() => countWhere(pods, (pod) => !readSchedulingSpec(pod))),
    podsByTagIn: indexPodsByTag(pods),
    findTermsToTest: indexTerms(pods),
    describeNode: memoized((node: Node) => createNodeInfo(node, podsOn(nameOf(node)))),
  };
}
