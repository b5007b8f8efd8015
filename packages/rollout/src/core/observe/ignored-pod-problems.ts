// Decides which problems of pods are not the update's fault. A problem is ignored if:
//
// - the pod or its workload had it before the update
// - at least half of the workload's pods on old nodes have it too
// - the workload has been healthy on the version for the proving time
// - a DaemonSet has a new template whose image cannot be pulled
// - a user has ruled the workload out, by its name or its namespace
//
// Only pods with the same template are compared, so a broken release of an application does not
// count either. workload-regressions.ts decides whether a remaining problem points to the update.
import type { Pod } from '@gardener-inplace/api';
import { successTime } from '../../node/history.js';
import { own } from '../../objects/helpers.js';
import { isRejected } from '../../objects/pod-status.js';
import type { RolloutNode } from '../node.js';
import { isAccepted } from '../record/set-aside.js';
import type { Track } from '../record/track.js';
import { wasUnhealthy } from '../record/unhealthy.js';
import type { StartContext } from '../types.js';
import { provingTime } from './pod-problems.js';
import { belongsToNode, nodeNameOf } from './pods.js';
import { failedBefore } from './workload-memory.js';
import { identifyWorkload, mayChange, templateKey } from './workload-names.js';
import {
  diagnoseOnNode,
  hasWrongImageTag,
  type HealthContext,
  type ProblemKind,
} from './workload-peers.js';

/** Whether such a problem of the pod does not count against the version. */
export function isIgnored(
  health: HealthContext,
  pod: Pod,
  kind: ProblemKind,
  track: Track | undefined,
): boolean {
  return isProven(health, pod) || isUnrelatedToUpdate(health, pod, kind, track);
}

/** Whether the pod's workload has been healthy for long enough on the version of the pod's node. */
export function isProven(health: HealthContext, pod: Pod): boolean {
  const { context, memory, versions } = health;
  if (memory.proven === undefined) return false;

  const provenUpTo = own(memory.proven, templateKey(pod));
  if (provenUpTo === undefined) return false;

  const member = context.nodeNamed(nodeNameOf(pod));
  if (member === undefined) return false;

  // A DaemonSet pod or static pod also tests its own node. Its healthy time on other nodes shows
  // that the version works, but not that this node has returned intact.
  if (belongsToNode(pod) && isNodeUntested(health, member.name)) return false;

  // A node that seems to have the version without a recent update of ours, such as one that has
  // joined with it, is treated like the node that was updated last.
  const updatedAt = versions.mayBeNew(member) ? health.lastUpdateTime() : successTime(member.marks);
  return updatedAt !== undefined && updatedAt <= provenUpTo;
}

/** Whether a node is unhealthy, is being updated, or was updated less than the proving time ago. */
export function isNodeUntested({ context, memory }: HealthContext, name: string): boolean {
  if (wasUnhealthy(memory, name)) return true;

  const member = context.nodeNamed(name);
  if (member === undefined) return false;
  if (member.state === 'updating') return true;

  const updatedAt = successTime(member.marks);
  return updatedAt !== undefined && context.time - updatedAt < provingTime(context.rules);
}

/** When the latest successful update of these nodes ended, in milliseconds. 0 if there is none. */
export function findLastUpdateTime(members: readonly RolloutNode[]): number {
  return members.reduce((last, { marks }) => Math.max(last, successTime(marks) ?? 0), 0);
}

/** Whether a user has ruled the pod out, or its problem has another cause than the update. */
export function isUnrelatedToUpdate(
  health: HealthContext,
  pod: Pod,
  kind: ProblemKind,
  track: Track | undefined,
): boolean {
  const { context } = health;
  if (!canShowRegression(context, pod) && !mayShowNodeFault(context, pod)) return true;
  if (mayChange(context.rules, pod)) return true;
  if (isAccepted(context, identifyWorkload(pod).name)) return true;

  return (
    failedBefore(health, pod, kind, track) ||
    health.findPeers(pod).problemsOnOldNodes.includes(kind) ||
    hasWrongImageTag(health, pod)
  );
}

/** DaemonSet pods and static pods count in any namespace, others only in `workloadNamespaces`. */
export function canShowRegression({ rules }: StartContext, pod: Pod): boolean {
  return rules.countsWorkloadsIn(pod.metadata?.namespace) || belongsToNode(pod);
}

/**
 * A pod that the kubelet rejects or never sets up may show a fault of the node, so it counts in any
 * namespace.
 */
function mayShowNodeFault(context: StartContext, pod: Pod): boolean {
  if (isRejected(pod)) return true;

  const waitsForKubelet = Boolean(pod.spec?.nodeName) && pod.status?.phase === 'Pending';
  return waitsForKubelet && diagnoseOnNode(context, pod)?.hasError === false;
}

/** Returns the pods on a node, without those rejected pods whose rejection is ignored. */
export function podsToJudge(
  health: HealthContext,
  node: string,
  track: Track | undefined,
): readonly Pod[] {
  const pods = health.context.podsOn(node);
  return pods.filter((pod) => !isRejected(pod) || !isIgnored(health, pod, 'fails', track));
}
