// Determines where displaced pods can run, and how the update of each node changes that. Here, the
// pods of a class need the same features and also have the same selectors and tolerations. Such a
// class is identified by its index in `Placement.classes`.
import type { Input, Pod } from '@gardener-inplace/api';
import type { DisplacedPod } from './affected-pods.js';
import { createClassFilter, type AcceptedClasses } from './class-filter.js';
import { constraintsKey, mayRunOn } from './hosts.js';
import type { FeatureDiff, NodePlan } from './node-plan.js';
import type { NodeUpdate } from './order.js';
import type { PodClass, PodClassifier } from './pod-classes.js';

/** Answers which nodes can take the pods that have to move. @internal */
export interface Placement {
  /** The features that each class of those pods needs. */
  readonly classes: readonly PodClass[];
  /** Returns the class of a pod, or -1 if it is tied to its node. */
  classOf(pod: DisplacedPod): number;
  /** Counts, for each class, the nodes that accept it before or after the change. */
  countFeasibleNodes(when: 'before' | 'after'): readonly number[];
  /** Describes what the update of a node, which displaces these pods, means for each class. */
  describeUpdate(plan: NodePlan, displacedPods: readonly DisplacedPod[]): NodeUpdate;
}

/** The classes of the pods that have to move. */
interface Classes {
  /** For each class, the features that it needs. */
  readonly needs: readonly PodClass[];
  /** For each class, an index into `examples`. */
  readonly exampleIds: readonly number[];
  /** One pod for each combination of selectors and tolerations. */
  readonly examples: readonly Input<Pod>[];
  readonly idsByPod: ReadonlyMap<DisplacedPod, number>;
}

/** The classes that a node accepts before and after its update, and the difference. */
interface ClassDiff {
  readonly before: AcceptedClasses;
  readonly after: AcceptedClasses;
  readonly loses: readonly number[];
  readonly gains: readonly number[];
}

/** Creates the placement for displaced pods that are not tied to their nodes. @internal */
export function createPlacement(
  plans: readonly NodePlan[],
  movablePods: readonly DisplacedPod[],
  classifier: PodClassifier,
): Placement {
  const classes = sortIntoClasses(movablePods);
  const diffsByNode = diffNodes(plans, classes, classifier);
  const classOf = (pod: DisplacedPod): number => classes.idsByPod.get(pod) ?? -1;

  function countFeasibleNodes(when: 'before' | 'after'): number[] {
    const counts = classes.needs.map(() => 0);
    for (const [diff, nodeCount] of countEach(diffsByNode.values())) {
      const accepted = diff[when];
      for (let id = 0; id < counts.length; id += 1) {
        if (accepted[id] === 1) counts[id] = (counts[id] ?? 0) + nodeCount;
      }
    }
    return counts;
  }

  function describeUpdate(node: NodePlan, displacedPods: readonly DisplacedPod[]): NodeUpdate {
    const displaces = [...new Set(displacedPods.map(classOf))].sort((a, b) => a - b);
    const { loses = [], gains = [] } = diffsByNode.get(node) ?? {};
    return { node, loses, gains, displaces };
  }

  return { classes: classes.needs, classOf, countFeasibleNodes, describeUpdate };
}

function sortIntoClasses(pods: readonly DisplacedPod[]): Classes {
  const needs: PodClass[] = [];
  const exampleIds: number[] = [];
  const examples: Input<Pod>[] = [];
  const idsByPod = new Map<DisplacedPod, number>();
  const byConstraints = new Map<unknown, { exampleId: number; ids: Map<PodClass, number> }>();

  for (const pod of pods) {
    const key = constraintsKey(pod.object);
    const similar = byConstraints.get(key) ?? {
      exampleId: examples.length,
      ids: new Map<PodClass, number>(),
    };
    if (similar.exampleId === examples.length) examples.push(pod.object);
    byConstraints.set(key, similar);

    const id = similar.ids.get(pod.podClass) ?? needs.length;
    if (id === needs.length) {
      needs.push(pod.podClass);
      exampleIds.push(similar.exampleId);
    }
    similar.ids.set(pod.podClass, id);
    idsByPod.set(pod, id);
  }
  return { needs, exampleIds, examples, idsByPod };
}

/** Finds each node's diff. Nodes that are alike share one, so its classes are matched only once. */
function diffNodes(
  plans: readonly NodePlan[],
  { needs, exampleIds, examples }: Classes,
  classifier: PodClassifier,
): ReadonlyMap<NodePlan, ClassDiff> {
  const findAccepted = createClassFilter(needs, classifier);

  function diffNode({ features, host }: NodePlan, mayRun: readonly boolean[]): ClassDiff {
    const before = findAccepted(features.before);
    const after = features.after === features.before ? before : findAccepted(features.after);
    for (let id = 0; id < needs.length; id += 1) {
      const isExcluded = mayRun[exampleIds[id] ?? 0] !== true;
      if (isExcluded) after[id] = 0;
      // It is too late to keep a node that is being updated, so it offers only what it will keep.
      const isTooLate = host.isBeingUpdated && after[id] === 0;
      if (isExcluded || isTooLate) before[id] = 0;
    }
    return diffClasses(before, after);
  }

  const diffsByFeatures = new Map<FeatureDiff, Map<string, ClassDiff>>();
  const diffsByNode = new Map<NodePlan, ClassDiff>();
  for (const plan of plans) {
    const diffs = diffsByFeatures.get(plan.features) ?? new Map<string, ClassDiff>();
    diffsByFeatures.set(plan.features, diffs);

    const mayRun = examples.map((pod) => mayRunOn(pod, plan.host));
    const key = [plan.host.isBeingUpdated, ...mayRun].map(Number).join('');
    const diff = diffs.get(key) ?? diffNode(plan, mayRun);
    diffs.set(key, diff);
    diffsByNode.set(plan, diff);
  }
  return diffsByNode;
}

function diffClasses(before: AcceptedClasses, after: AcceptedClasses): ClassDiff {
  const loses: number[] = [];
  const gains: number[] = [];
  for (let id = 0; id < before.length; id += 1) {
    if (before[id] === after[id]) continue;
    if (before[id] === 1) loses.push(id);
    else gains.push(id);
  }
  return { before, after, loses, gains };
}

function countEach<T>(values: Iterable<T>): ReadonlyMap<T, number> {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}
