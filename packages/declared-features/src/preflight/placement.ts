// Determines where displaced pods can run, and how the update of each node changes that. A pod
// class is identified here by its index in `Placement.classes`.
import { createClassFilter, type AcceptedClasses } from './class-filter.js';
import type { DisplacedPod } from './affected-pods.js';
import type { FeatureDiff, NodePlan } from './node-plan.js';
import type { NodeUpdate } from './order.js';
import type { PodClass, PodClassifier } from './pod-classes.js';

/** Answers which nodes can take the pods that have to move. @internal */
export interface Placement {
  /** The classes of those pods. */
  readonly classes: readonly PodClass[];
  /** Counts, for each class, the schedulable nodes that accept it before or after the change. */
  countFeasibleNodes(plans: readonly NodePlan[], when: 'before' | 'after'): readonly number[];
  /** Describes what the update of a node, which displaces these pods, means for each class. */
  describeUpdate(plan: NodePlan, displacedPods: readonly DisplacedPod[]): NodeUpdate;
}

/** The classes that a node accepts before and after its update, and the difference. */
interface ClassDiff {
  readonly before: AcceptedClasses;
  readonly after: AcceptedClasses;
  readonly loses: readonly number[];
  readonly gains: readonly number[];
}

const noClasses: readonly number[] = [];

/** Creates the placement for displaced pods that are not tied to their nodes. @internal */
export function createPlacement(
  movablePods: readonly DisplacedPod[],
  classifier: PodClassifier,
): Placement {
  const classes = [...new Set(movablePods.map(({ podClass }) => podClass))];
  const classIds = new Map(classes.map((podClass, id) => [podClass, id]));
  const findAccepted = createClassFilter(classes, classifier);
  const classDiffs = new Map<FeatureDiff, ClassDiff>();

  /** Many nodes share one `FeatureDiff`, so its classes are matched only once. */
  function cachedClassDiff(features: FeatureDiff): ClassDiff {
    const cached = classDiffs.get(features);
    if (cached) return cached;

    const before = findAccepted(features.before);
    const after = features.after === features.before ? before : findAccepted(features.after);
    const diff = diffClasses(before, after);
    classDiffs.set(features, diff);
    return diff;
  }

  function countFeasibleNodes(plans: readonly NodePlan[], when: 'before' | 'after'): number[] {
    const counts = classes.map(() => 0);
    for (const [features, nodeCount] of countSchedulableNodes(plans)) {
      const accepted = cachedClassDiff(features)[when];
      for (let id = 0; id < classes.length; id += 1) {
        if (accepted[id] === 1) counts[id] = (counts[id] ?? 0) + nodeCount;
      }
    }
    return counts;
  }

  function describeUpdate(node: NodePlan, displacedPods: readonly DisplacedPod[]): NodeUpdate {
    const ids = displacedPods.map(({ podClass }) => classIds.get(podClass));
    const displaces = [...new Set(ids)].filter((id) => id !== undefined).sort((a, b) => a - b);
    // A cordoned node accepts no pods, either before or after its update.
    if (!node.isSchedulable) return { node, loses: noClasses, gains: noClasses, displaces };

    const { loses, gains } = cachedClassDiff(node.features);
    return { node, loses, gains, displaces };
  }

  return { classes, countFeasibleNodes, describeUpdate };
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

/** Counts the schedulable nodes that share each `FeatureDiff`. */
function countSchedulableNodes(plans: readonly NodePlan[]): ReadonlyMap<FeatureDiff, number> {
  const counts = new Map<FeatureDiff, number>();
  for (const { features, isSchedulable } of plans) {
    if (isSchedulable) counts.set(features, (counts.get(features) ?? 0) + 1);
  }
  return counts;
}
