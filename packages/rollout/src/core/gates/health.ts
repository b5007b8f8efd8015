// The gates that read what was found on updated nodes. They differ in how much has to be wrong.
// table.ts says where each one holds.
import { blocked } from '../../objects/blocker.js';
import { podName } from '../../objects/helpers.js';
import { minute, shownTime, timestamp } from '../../objects/time.js';
import { showsFailure } from '../observe/failed-workloads.js';
import { unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import type { Observation } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import { runningTrial } from '../proof/state.js';
import { findTrialProblems } from '../proof/trial.js';
import type { Finding } from '../observe/workload-health.js';
import type { BlockerOfPolicy } from '../outcome.js';

/** How long the scheduler gets for a pod that may have been waiting for the last node. */
const schedulingWait = minute;

/** Pods start all the time, so that alone holds no node back. */
const isRealProblem = ({ stage }: Finding): boolean => stage !== 'starting';

/** A node that is unhealthy, or will be if its problem lasts. */
export function unhealthyNodes({
  findings,
  unreleasedSlots,
}: Observation): BlockerOfPolicy | undefined {
  const finding = findings.find(isRealProblem);
  if (finding === undefined) return undefined;
  const unreleasedSlot = unreleasedSlots.get(finding.node.name);
  return unreleasedSlot === undefined || finding.pod !== undefined
    ? unhealthyNodeBlocker(finding)
    : unreleasedSlotBlocker(finding.node.name, unreleasedSlot);
}

/**
 * The same among the canaries that are back. A problem there means that the pool's target may not
 * be a fix.
 */
export function unhealthyCanaries({
  findings,
  progress: { canaries },
}: Observation): BlockerOfPolicy | undefined {
  const isOnCanary = ({ node }: Finding): boolean =>
    node.state === 'done' && canaries.includes(node.name);
  const finding = findings.find((each) => isRealProblem(each) && isOnCanary(each));
  return finding && unhealthyNodeBlocker(finding, true);
}

/**
 * A node whose problem has lasted. Pods come and go, so nothing less makes a complete pool
 * incomplete.
 */
export function confirmedUnhealthyNode({ findings }: Observation): BlockerOfPolicy | undefined {
  const finding = findings.find(({ stage }) => stage === 'failed');
  return finding && unhealthyNodeBlocker(finding);
}

/** A workload that was healthy before has begun to fail, for however short a time. */
export function failingPods({ findings }: Observation): BlockerOfPolicy | undefined {
  const finding = findings.find((each) => each.wasHealthy === true && showsFailure(each));
  return finding && unhealthyNodeBlocker(finding);
}

/**
 * Pods have moved to an updated node and failed there, or the node has failed during a trial. A
 * drain would send more pods.
 */
export function failedUnderLoad(observation: Observation): BlockerOfPolicy | undefined {
  const finding = findTrialProblems(observation.progress, observation).find(
    ({ stage }) => stage === 'failed',
  );
  if (finding !== undefined) {
    return blocked('NODE_WORSE', `on updated node ${finding.node.name}, ${finding.cause}`);
  }
  // A failed trial lasts until its drain is canceled, also if the updated nodes have been set aside
  // or are with another pool by now.
  const hasTrialFailed = runningTrial(observation.progress)?.hasFailed === true;
  return hasTrialFailed
    ? blocked('NODE_WORSE', 'pods were scheduled on an updated node, and none was seen to start')
    : undefined;
}

/**
 * Any problem, and also a starting pod whose workload has fewer ready pods since a drain. A node
 * that keeps its slot is left out, because the rollout already waits for that slot.
 */
export function unsettledNodes({
  findings,
  unreleasedSlots,
  workloadHealth,
}: Observation): BlockerOfPolicy | undefined {
  const isAwaited = (finding: Finding): boolean =>
    isRealProblem(finding) || (finding.pod !== undefined && workloadHealth.isMissed(finding.pod));
  const finding = findings.find((each) => !unreleasedSlots.has(each.node.name) && isAwaited(each));
  return finding && unhealthyNodeBlocker(finding);
}

/** A pod that a drain has moved has no node yet. */
export function podUnplaced({
  context,
  progress: { unplacedSince },
  unplaced,
}: Observation): BlockerOfPolicy | undefined {
  if (unplaced === undefined || unplacedSince === undefined) return undefined;
  const end = Date.parse(unplacedSince) + schedulingWait;
  if (context.time >= end) return undefined;
  const until = timestamp(end);
  return blocked('PODS_NOT_READY', `pod ${podName(unplaced)} has no node yet`, {
    help: `the rollout waits until ${shownTime(until)} at most`,
    until,
  });
}
