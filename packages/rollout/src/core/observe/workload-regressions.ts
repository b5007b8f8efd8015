// Finds the problems of pods that the update of their node may have caused. Two things point to the
// update: the workload is known to run without it, or several workloads do not start on that node.
import type { Pod } from '@gardener-inplace/api';
import { successTime } from '../../node/history.js';
import { podName } from '../../objects/helpers.js';
import { hasHadFault, type RolloutNode } from '../node.js';
import type { Track } from '../record/track.js';
import {
  canShowRegression,
  isIgnored,
  isNodeUntested,
  isProven,
  isUnrelatedToUpdate,
} from './ignored-pod-problems.js';
import { nothingStarts, type PodProblem } from './pod-problems.js';
import { belongsToNode, isActiveAndReady, isOfJob, nodeNameOf } from './pods.js';
import { isMissed, readyCountBefore } from './workload-memory.js';
import { identifyWorkload, workloadTitle } from './workload-names.js';
import {
  diagnoseOnNode,
  type HealthContext,
  type ProblemKind,
  type RolloutScope,
} from './workload-peers.js';

/** A pod's problem that the update of its node may have caused. */
export interface PodRegression extends PodProblem {
  readonly pod: Pod;
  /** Names the pod and its problem. */
  readonly description: string;
  /** The description, followed by the comparison that points to the update. */
  readonly cause: string;
  /** Its workload is known to have run without the update. */
  readonly wasHealthy: boolean;
}

/** A pod with a problem that nothing else explains. */
interface Suspect {
  readonly pod: Pod;
  readonly problem: PodProblem;
}

/** Whether the pods that were scheduled to a node start there. */
interface NodeStartup {
  /** Workloads have landed on the node, and none of their pods has become Ready. */
  readonly isStuck: boolean;
  /** The pods that show a fault of the node. Empty unless they belong to several workloads. */
  readonly stuckPods: readonly Pod[];
}

/** It takes this many workloads that do not start to show a fault of their node. */
const minimumStuckWorkloads = 2;

const stageOrder = { failed: 0, slow: 1, starting: 2 } as const;

/** Returns the regressions of a node's pods, the most serious first. */
export function findPodRegressions(
  health: HealthContext,
  node: string,
  track: Track | undefined,
): readonly PodRegression[] {
  const suspects = findSuspects(health, node, track);
  if (suspects.length === 0) return [];

  const startup = observeStartup(health, node, suspects);
  return suspects
    .map((suspect) => judgeSuspect(health, suspect, startup, track))
    .filter((regression) => regression !== undefined)
    .sort((a, b) => stageOrder[a.stage] - stageOrder[b.stage] || (a.cause < b.cause ? -1 : 1));
}

/** The pods of proven workloads are suspects too, because they can show a fault of the node. */
function findSuspects(
  health: HealthContext,
  node: string,
  track: Track | undefined,
): readonly Suspect[] {
  const suspects: Suspect[] = [];
  for (const pod of health.context.podsOn(node)) {
    const problem = diagnoseOnNode(health.context, pod);
    if (problem === undefined || isUnrelatedToUpdate(health, pod, problem.kind, track)) continue;
    suspects.push({ pod, problem });
  }
  return suspects;
}

function observeStartup(
  health: HealthContext,
  node: string,
  suspects: readonly Suspect[],
): NodeStartup {
  if (!nothingStarts(health.context.podsOn(node), 1)) return { isStuck: false, stuckPods: [] };

  const pods = suspects.map(({ pod }) => pod).filter((pod) => isExpectedToStart(health, pod));
  return { isStuck: true, stuckPods: nothingStarts(pods, minimumStuckWorkloads) ? pods : [] };
}

/** Whether the pod should be able to start, so that its failure points to a fault of the node. */
function isExpectedToStart(health: HealthContext, pod: Pod): boolean {
  const node = nodeNameOf(pod);
  const peers = health.findPeers(pod);

  // The failure of a proven workload does not count against the version, but may point to this
  // node. It does so only while the workload runs on an updated node, and this node is untested.
  if (isProven(health, pod)) return peers.isReadyOnNewNode && isNodeUntested(health, node);

  const hasWorked = peers.readyCount > 0 || readyCountBefore(health, pod) !== undefined;
  if (hasWorked) return true;

  // A workload that has never worked counts only while no application runs on the version.
  if (!canShowRegression(health.context, pod)) return false;
  const isOfThisRollout = health.context.nodeNamed(node)?.isOfThisRollout === true;
  return !health.runsApplications(isOfThisRollout ? 'this-rollout' : 'any-rollout');
}

/** Whether an application has a ready pod on an updated node that has had no fault. */
export function versionRunsApplications(
  { context, memory, members }: Pick<HealthContext, 'context' | 'memory' | 'members'>,
  scope: RolloutScope,
): boolean {
  const { harms = [] } = memory;
  const wasUpdated = (member: RolloutNode): boolean =>
    member.isOfThisRollout === true ||
    (scope === 'any-rollout' && successTime(member.marks) !== undefined);
  const runsApplication = ({ name }: RolloutNode): boolean =>
    context.podsOn(name).some((pod) => isActiveAndReady(pod) && !belongsToNode(pod));

  return members.some(
    (member) => wasUpdated(member) && !hasHadFault(harms, member) && runsApplication(member),
  );
}

/** Returns the suspect's regression, or undefined if nothing points to the update. */
function judgeSuspect(
  health: HealthContext,
  suspect: Suspect,
  startup: NodeStartup,
  track: Track | undefined,
): PodRegression | undefined {
  const { pod, problem } = suspect;
  const comparison = compareWithPeers(health, pod, problem.kind, track);
  const isStuckWithOthers = !belongsToNode(pod) && startup.stuckPods.includes(pod);
  if (comparison === undefined && !isStuckWithOthers) return undefined;

  const description = `pod ${podName(pod)} ${problem.text}`;
  return {
    ...problem,
    pod,
    stage: decideStage(health, suspect, startup),
    description,
    cause: `${description}, while ${comparison ?? 'no other workload starts there either'}`,
    wasHealthy: comparison !== undefined,
  };
}

/** Says why such a problem of the pod would be the version's fault. Undefined if it would not. */
export function compareWithPeers(
  health: HealthContext,
  pod: Pod,
  kind: ProblemKind,
  track: Track | undefined,
): string | undefined {
  if (!canShowRegression(health.context, pod)) return undefined;

  // Jobs fail for many reasons, and are over before they can be compared.
  if (isOfJob(pod)) return undefined;
  if (isIgnored(health, pod, kind, track)) return undefined;

  // A pod that runs without being Ready may be a standby. It counts only if a ready pod is missing.
  if (kind === 'unready' && !lacksReadyPod(health, pod)) return undefined;

  const workload = workloadTitle(identifyWorkload(pod));
  const { readyCount, healthyOnOldNodes } = health.findPeers(pod);

  // A pod is not compared with itself.
  const [healthyPeer] = healthyOnOldNodes;
  if (healthyPeer !== undefined && healthyPeer !== pod) {
    return `${workload} is healthy on nodes without the update`;
  }

  const countBefore = readyCountBefore(health, pod);
  if (countBefore !== undefined) {
    return `${workload} had ${countBefore} ready pods before the update, and has ${readyCount}`;
  }

  if (belongsToNode(pod)) return `${workload} does not fail on any node without the update`;
  return undefined;
}

/**
 * Whether this unready pod leaves its workload short of ready pods. That is always so for a
 * DaemonSet pod or a static pod, because no peer can take its place.
 */
function lacksReadyPod(health: HealthContext, pod: Pod): boolean {
  return belongsToNode(pod) || isMissed(health, pod);
}

/**
 * Decides how much a pod's problem counts. `failed` makes its node unhealthy. A pod that has not
 * failed yet is either `slow`, which makes other nodes wait, or merely `starting`.
 */
function decideStage(
  health: HealthContext,
  { pod, problem }: Suspect,
  startup: NodeStartup,
): PodProblem['stage'] {
  if (problem.stage === 'failed') return 'failed';
  if (problem.hasError) return 'slow';

  // Nothing has started on this node, and the workload has yet to run on any updated node.
  const isOnStuckNode = startup.isStuck && !belongsToNode(pod);
  if (isOnStuckNode && !health.findPeers(pod).isReadyOnNewNode) return 'slow';

  // Pods come and go all the time, so any other slow pod counts only if its workload is short of
  // ready pods.
  return problem.stage === 'slow' && lacksReadyPod(health, pod) ? 'slow' : 'starting';
}
