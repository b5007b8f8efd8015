import { newestMinor } from '../registry/releases.js';
import { requireOptions, type Input, type Node, type Pod } from '@gardener-inplace/api';
import type { Registry } from '../registry/registry.js';
import { warnOfUnknownChange } from '../slips.js';
import { isLater, readVersion } from '../version.js';
import { blockedNode, byNode, type BlockedNode } from './blocked.js';
import { findDepartures, type AffectedPod } from './departures.js';
import { planNodes } from './node-plan.js';
import { orderUpdates } from './order.js';
import type { NodeChange } from './outlook.js';
import { createPodClassifier, missingOn, type PodClass } from './pod-classes.js';
import type { PodReference } from './pods.js';
import { createRefuges } from './steps.js';

/** The nodes and pods of a cluster, and the change that `preflight` tries on them. */
export interface PreflightInput<N = Node, P = Pod> {
  /** All nodes, also those that do not change. */
  readonly nodes: Iterable<N>;
  /** All pods; those without a node, and those that have ended, are ignored. */
  readonly pods: Iterable<P>;
  /** One or more changes. If several apply to a node, the last one wins. */
  readonly change: NodeChange | readonly NodeChange[];
  /**
   * Determines what the scheduler requires. Default: the newest kubelet version among the nodes and
   * changes.
   */
  readonly controlPlaneVersion?: string;
  /** Features of your own, used for every version instead of the built-in ones. */
  readonly registry?: Registry;
}

/** A pod that has nowhere to run after a change, with the reason. */
export interface StrandedPod extends AffectedPod {
  /**
   * `no-node`: no node can run it after the change. `tied`: it cannot leave its node (DaemonSet or
   * static pod).
   */
  readonly reason: 'no-node' | 'tied';
}

/** What a change of node features does to running pods, and a safe order of updates. */
export interface Preflight {
  /** What changes per node; nodes that keep their features are not listed. */
  readonly changes: readonly {
    readonly node: string;
    readonly gained: readonly string[];
    readonly lost: readonly string[];
  }[];
  /**
   * Pods that the kubelet would refuse if it restarted with them on the node: they end as Failed
   * (`PodFeatureUnsupported`) permanently.
   */
  readonly refused: readonly AffectedPod[];
  /**
   * Pods that would keep running without a feature they need, because their kubelet does not check
   * or does not know it.
   */
  readonly ignored: readonly AffectedPod[];
  /** Pods that no node can run once all changes are made. */
  readonly stranded: readonly StrandedPod[];
  /** Nodes in an order in which no update strands a pod. */
  readonly order: readonly string[];
  /** Nodes that are left over, because updating them would strand pods. */
  readonly blocked: readonly BlockedNode[];
  /** Pods whose requirements could not be inferred. */
  readonly unreadable: readonly (PodReference & { readonly detail: string })[];
}

/**
 * Predicts how a change to node features affects running pods: which ones the kubelet would reject
 * after a restart, which could not be rescheduled, and in which order to update the nodes to avoid
 * that.
 *
 * Considers only features and cordons, not capacity or taints.
 *
 * ```ts
 * const { refused, order, blocked } = preflight({
 *   nodes,
 *   pods,
 *   change: { kubeletVersion: '1.35.4' },
 * });
 * ```
 * @source KEP-5328 "Kubelet admission"
 */
export function preflight(input: PreflightInput<Input<Node>, Input<Pod>>): Preflight {
  requireOptions('preflight', input, ['nodes', 'pods', 'change']);
  const { nodes, pods, change, controlPlaneVersion, registry } = input;
  const changes = [change].flat();
  for (const nodeChange of changes) warnOfUnknownChange(nodeChange);
  const plans = planNodes(nodes, changes, registry);
  const all = [...plans.values()];
  const versions = new Set(
    all
      .flatMap(({ prospect: { before, after } }) => [before.version, after.version])
      .filter((version) => version !== undefined),
  );
  const classifier = createPodClassifier(
    controlPlaneVersion ?? newest(versions),
    versions,
    registry,
  );

  const { refused, ignored, departures, unreadable } = findDepartures(pods, plans, classifier);
  const tied = byNode(departures.filter(({ isTied }) => isTied));
  const moving = byNode(departures.filter(({ isTied }) => !isTied));
  const classes = [
    ...new Set(departures.filter(({ isTied }) => !isTied).map(({ podClass }) => podClass)),
  ];
  const refuges = createRefuges(classes, classifier);
  const homes = refuges.coverage(all, 'after');
  const hasHome = new Set(classes.filter((_, id) => (homes[id] ?? 0) > 0));

  const updatable = all.filter((plan) => plan.isChanging && !tied.has(plan));
  const { order, blocked } = orderUpdates(
    refuges.steps(updatable, moving),
    refuges.coverage(all, 'before'),
  );
  return {
    changes: all
      .filter(({ prospect: { gained, lost } }) => gained.length > 0 || lost.length > 0)
      .map(({ name, prospect: { gained, lost } }) => ({ node: name, gained, lost })),
    refused,
    ignored,
    stranded: departures
      .filter(({ podClass, isTied }) => isTied || !hasHome.has(podClass))
      .map(({ affected, isTied }) => ({ ...affected, reason: isTied ? 'tied' : 'no-node' })),
    order,
    blocked: [
      ...[...tied].map(([plan, pods]) => blockedNode(plan, pods)),
      ...blocked.flatMap(({ node, classes: ids }) => {
        const plan = plans.get(node);
        if (!plan) return [];
        const uncovered = new Set<PodClass>(ids.map((id) => classes[id] ?? []));
        const { after } = plan.prospect;
        const host = { outlook: after, viewpoint: classifier.viewpointOf(after.version) };
        const stuck = moving.get(plan)?.filter(({ podClass }) => uncovered.has(podClass)) ?? [];
        return [
          blockedNode(
            plan,
            stuck,
            [...uncovered].flatMap((podClass) => missingOn(podClass, host)),
          ),
        ];
      }),
    ],
    unreadable,
  };
}

/** The fallback if no kubelet reports its version. */
const latestKnown = `${newestMinor}.0`;

const newest = (versions: Iterable<string>): string => {
  let best: string | undefined;
  for (const version of versions) {
    const read = readVersion(version);
    const other = best === undefined ? undefined : readVersion(best);
    if (read && (!other || isLater(read, other))) best = version;
  }
  return best ?? latestKnown;
};
