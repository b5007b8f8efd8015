// Finds the peers of a pod, and sums up how they are doing on old nodes and on updated ones. Peers
// are the active pods with the same controller, and in a StatefulSet with the same revision too.
import type { Pod } from '@gardener-inplace/api';
import { countWhere, groupByNonEmptyKey, isReady, lazy, memoized } from '../../objects/helpers.js';
import { readOnce } from '../../objects/shared-reading.js';
import { day } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { PoolMemory } from '../record/progress.js';
import type { StartContext } from '../types.js';
import { diagnosePod, holdsForHalf, isProblemOfKind, type PodProblem } from './pod-problems.js';
import {
  crashedWithin,
  isActive,
  isActiveAndReady,
  isSteadilyReady,
  lacksImage,
  longestBackoff,
  nodeNameOf,
  workloadOf,
} from './pods.js';
import { revisionHashOf, templateKey, templateName } from './workload-names.js';

/**
 * What is known about the version on a node. A node that is up to date without an update of ours
 * may have either version. It is then not old, and in a recurring pool not new either. If it
 * `mayBeNew`, its failing pods can still count against the update.
 */
export interface KnownVersions {
  /** Whether a node is known to be without the update. */
  readonly isOld: (node: string) => boolean;
  /** Whether it is in service, and known to have got the update. */
  readonly isNew: (node: RolloutNode) => boolean;
  /** Whether it is up to date without an update of ours, and looks like the updated nodes. */
  readonly mayBeNew: (node: RolloutNode) => boolean;
}

/** Which updates count: those of the running rollout, or those of earlier ones too. */
export type RolloutScope = 'this-rollout' | 'any-rollout';

/** What the rules of `WorkloadHealth` read. The functions compute each result once. */
export interface HealthContext {
  readonly context: StartContext;
  readonly memory: PoolMemory;
  readonly versions: KnownVersions;
  /** The pool's nodes, including those that are leaving. */
  readonly members: readonly RolloutNode[];
  /** The entries of `memory.broken`, each with the number of healthy pods that it stores. */
  readonly earlierProblems: ReadonlyMap<string, number>;
  readonly findPeers: (pod: Pod) => Peers;
  /** The active pods on old nodes, by template key. */
  readonly oldPodsByTemplate: () => ReadonlyMap<string, readonly Pod[]>;
  /** When the pool's latest successful update ended, in milliseconds. */
  readonly lastUpdateTime: () => number;
  /** Whether any application runs on a node that has had such an update. */
  readonly runsApplications: (scope: RolloutScope) => boolean;
}

/** `restarts`: a container has crashed repeatedly, and last did so within the past day. */
export type ProblemKind = PodProblem['kind'] | 'restarts';

export const problemKinds: readonly ProblemKind[] = ['fails', 'unready', 'restarts'];

/** The peers of a pod. They include the pod itself if it is active. */
interface Peers {
  readonly pods: readonly Pod[];
  /** How many are Ready, on any node. */
  readonly readyCount: number;
  readonly isReadyOnNewNode: boolean;
  readonly healthyOnOldNodes: readonly Pod[];
  /** The problems that the workload as a whole has on old nodes. */
  readonly problemsOnOldNodes: readonly ProblemKind[];
  readonly revisionsOnOldNodes: ReadonlySet<string>;
}

/** Returns a function that finds a pod's peers. A pod without a controller is its own only peer. */
export function createPeerFinder(
  context: StartContext,
  versions: KnownVersions,
): (pod: Pod) => Peers {
  const { pods = [] } = context;
  const podsByOwner = lazy(() => readOnce(context, groupActivePodsByOwner, pods));
  const templatesOfOwner = memoized((owner: string) =>
    groupByNonEmptyKey(podsByOwner().get(owner) ?? [], templateName),
  );
  const summarize = memoized((peers: readonly Pod[]) => summarizePeers(context, versions, peers));

  return (pod) => {
    const peers = templatesOfOwner(workloadOf(pod) ?? '').get(templateName(pod));
    return summarize(peers ?? [pod]);
  };
}

const groupActivePodsByOwner = (pods: readonly Pod[]) =>
  groupByNonEmptyKey(pods.filter(isActive), workloadOf);

function summarizePeers(
  context: StartContext,
  versions: KnownVersions,
  pods: readonly Pod[],
): Peers {
  const oldPods = pods.filter((pod) => versions.isOld(nodeNameOf(pod)));
  const isOnNewNode = (pod: Pod): boolean => {
    const member = context.nodeNamed(nodeNameOf(pod));
    return member !== undefined && versions.isNew(member);
  };

  return {
    pods,
    readyCount: countWhere(pods, isActiveAndReady),
    isReadyOnNewNode: pods.some((pod) => isReady(pod) && isOnNewNode(pod)),
    healthyOnOldNodes: oldPods.filter((pod) => isSteadilyReady(pod, context.time)),
    problemsOnOldNodes: findSharedProblems(context, oldPods),
    revisionsOnOldNodes: new Set(oldPods.map(revisionHashOf)),
  };
}

/**
 * Returns the problems that at least half of the pods have. One broken replica is no reason to
 * ignore the problems of the others.
 */
function findSharedProblems(context: StartContext, pods: readonly Pod[]): readonly ProblemKind[] {
  if (pods.length === 0) return [];

  // Pods that all fail or keep crashing have every kind of problem, even if some are Ready now.
  const areAllFailing = pods.every(
    (pod) =>
      showsProblem(context, pod, 'fails') || crashedWithin(pod, longestBackoff, context.time),
  );
  if (areAllFailing) return problemKinds;

  return problemKinds.filter((kind) =>
    holdsForHalf(pods, (pod) => showsProblem(context, pod, kind)),
  );
}

/** Whether the pod has a problem of this kind that its startup does not explain. */
export function showsProblem(context: StartContext, pod: Pod, kind: ProblemKind): boolean {
  if (kind === 'restarts') return crashedWithin(pod, day, context.time);
  return isProblemOfKind(diagnoseOnNode(context, pod), kind);
}

/** Diagnoses a pod together with its node, if that belongs to the pool. */
export function diagnoseOnNode(context: StartContext, pod: Pod): PodProblem | undefined {
  // Nearly all pods are Ready. They have no problem, so their nodes need not be looked up.
  if (isReady(pod)) return undefined;

  return diagnosePod(pod, context.time, context.nodeNamed(nodeNameOf(pod))?.node);
}

export function groupOldPodsByTemplate(
  { pods = [] }: StartContext,
  versions: KnownVersions,
): ReadonlyMap<string, readonly Pod[]> {
  const oldPods = pods.filter((pod) => isActive(pod) && versions.isOld(nodeNameOf(pod)));
  return groupByNonEmptyKey(oldPods, templateKey);
}

/** Whether at least half of a template's pods on old nodes have failed with such a problem. */
export function failsOnOldNodes(
  { context, oldPodsByTemplate }: HealthContext,
  key: string,
  kind: PodProblem['kind'],
): boolean {
  return holdsForHalf(oldPodsByTemplate().get(key) ?? [], (pod) => {
    const problem = diagnoseOnNode(context, pod);
    return problem?.stage === 'failed' && isProblemOfKind(problem, kind);
  });
}

/**
 * Whether the pod cannot get its image, and has a revision that no peer on an old node has. The
 * rolling update of a DaemonSet with a wrong image tag stops at its first pod, wherever that is.
 */
export function hasWrongImageTag({ findPeers }: HealthContext, pod: Pod): boolean {
  if (!lacksImage(pod)) return false;

  const { revisionsOnOldNodes } = findPeers(pod);
  return revisionsOnOldNodes.size > 0 && !revisionsOnOldNodes.has(revisionHashOf(pod));
}
