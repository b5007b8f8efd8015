// Finds the running pods that need a feature which their node will lack after the change.
import type { Input, Pod } from '@gardener-inplace/api';
import { throwIfMistake } from '../inference.js';
import { requireEach, tryRead } from '../reading.js';
import type { NodePlan } from './node-plan.js';
import {
  missingForKubelet,
  missingOnNode,
  type PodClass,
  type PodClassifier,
} from './pod-classes.js';
import { isTerminal, isTiedToNode, referenceTo, type PodReference } from './pods.js';

/** A pod and the features its node will not have. */
export interface AffectedPod extends PodReference {
  readonly node: string;
  readonly missing: readonly string[];
}

/** An affected pod that cannot stay on its node, or cannot return to it after a drain. @internal */
export interface DisplacedPod {
  readonly pod: AffectedPod;
  /** The pod as the caller has passed it. */
  readonly object: Input<Pod>;
  readonly node: NodePlan;
  readonly podClass: PodClass;
  /** Whether the pod cannot move to another node, because it is a DaemonSet's or a static pod. */
  readonly isTied: boolean;
}

/** What the change means for the running pods. @internal */
export interface PodImpact {
  /** The pods that the kubelet would reject after its restart. */
  readonly refused: AffectedPod[];
  /** The pods that the kubelet would keep running without a feature that they need. */
  readonly ignored: AffectedPod[];
  /** All refused pods, and the ignored pods that are not tied to their nodes. */
  readonly displaced: DisplacedPod[];
  /** The pods whose requirements could not be inferred. */
  readonly unreadable: (PodReference & { readonly detail: string })[];
}

/** Checks each pod on a changing node against the features that the node will have. @internal */
export function findAffectedPods(
  pods: Iterable<Input<Pod>>,
  plans: ReadonlyMap<string, NodePlan>,
  classifier: PodClassifier,
): PodImpact {
  const impact: PodImpact = { refused: [], ignored: [], displaced: [], unreadable: [] };
  for (const pod of requireEach('Pod', pods)) {
    const nodeName = tryRead(() => pod.spec?.nodeName);
    if (nodeName && plans.size === 0) {
      throw new TypeError(`"nodes" is empty, but a pod runs on ${nodeName}: pass the nodes too`);
    }
    const node = nodeName === undefined ? undefined : plans.get(nodeName);
    if (!node?.isChanging || isTerminal(pod)) continue;

    const classified = classifier.classify(pod);
    throwIfMistake(classified);
    if (!classified.ok) {
      impact.unreadable.push({ ...referenceTo(pod), detail: classified.error.detail });
      continue;
    }
    const podClass = classified.value;
    if (podClass === undefined) continue;

    const missing = missingOnNode(podClass, node.features.after, classifier);
    if (missing.length === 0) continue;

    const affected = { ...referenceTo(pod), node: node.name, missing };
    const isRefused = missingForKubelet(podClass, node.features.after, classifier).length > 0;
    if (isRefused) impact.refused.push(affected);
    else impact.ignored.push(affected);

    // A pod that is tied to its node is never rescheduled, so only the kubelet can displace it.
    const isTied = isTiedToNode(pod);
    if (isRefused || !isTied) {
      impact.displaced.push({ pod: affected, object: pod, node, podClass, isTied });
    }
  }
  return impact;
}
