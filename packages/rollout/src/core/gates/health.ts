// The gates about the health of updated nodes. Most of them read the same findings, and differ in
// how much has to be wrong. table.ts says where each one applies.
//
// A finding is a problem of an updated node or of a pod on it. Its `stage` is `starting` while it
// may be an ordinary start, then `slow`, and `failed` once it is confirmed.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { podName } from '../../objects/helpers.js';
import { formatTime, minute, timestamp } from '../../objects/time.js';
import { showsFailure } from '../observe/pod-problems.js';
import { summarizeFinding, unhealthyNodeBlocker } from '../observe/unhealthy-nodes.js';
import type { Observation } from '../observation.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import { runningTrial } from '../proof/state.js';
import { findTrialProblems } from '../proof/trial.js';
import type { Finding } from '../observe/workload-health.js';

/** How long the scheduler has to place a pod that may have been waiting for the last node. */
const schedulingWait = minute;

/** Pods start all the time, so that alone holds no node back. */
const isRealProblem = ({ stage }: Finding): boolean => stage !== 'starting';

const isConfirmed = ({ stage }: Finding): boolean => stage === 'failed';

/** Blocks while an updated node is unhealthy, or will be if its problem lasts. */
export function unhealthyNodes({ findings, unreleasedSlots }: Observation): Blocker | undefined {
  const finding = findings.find(isRealProblem);
  if (finding === undefined) return undefined;

  // If the problem is the node itself and the node keeps its slot, report why it keeps the slot.
  const unreleasedSlot = unreleasedSlots.get(finding.node.name);
  if (unreleasedSlot !== undefined && finding.pod === undefined) {
    return unreleasedSlotBlocker(finding.node.name, unreleasedSlot);
  }
  return unhealthyNodeBlocker(finding);
}

/**
 * Blocks while an updated canary is unhealthy, or will be if its problem lasts. The pool's
 * target may then not be a fix.
 */
export function unhealthyCanaries({
  findings,
  progress: { canaries },
}: Observation): Blocker | undefined {
  const isOnCanary = ({ node }: Finding): boolean =>
    node.state === 'done' && canaries.includes(node.name);

  const finding = findings.find((each) => isRealProblem(each) && isOnCanary(each));
  return finding === undefined ? undefined : unhealthyNodeBlocker(finding, true);
}

/**
 * Blocks once the problem of an updated node has lasted. Pods come and go, so a shorter problem
 * does not make a complete pool incomplete.
 */
export function confirmedUnhealthyNode({ findings }: Observation): Blocker | undefined {
  const finding = findings.find(isConfirmed);
  return finding === undefined ? undefined : unhealthyNodeBlocker(finding);
}

/** Blocks as soon as a workload that was healthy before begins to fail, however briefly. */
export function failingPods({ findings }: Observation): Blocker | undefined {
  const finding = findings.find((each) => each.wasHealthy === true && showsFailure(each));
  return finding === undefined ? undefined : unhealthyNodeBlocker(finding);
}

/**
 * Blocks once pods have moved to an updated node and failed there, or the node has failed during a
 * trial. A drain would send it more pods.
 */
export function failedUnderLoad(observation: Observation): Blocker | undefined {
  const finding = findTrialProblems(observation.progress, observation).find(isConfirmed);
  if (finding !== undefined) {
    return blocked('NODE_WORSE', `on updated node ${finding.node.name}, ${finding.cause}`, {
      about: summarizeFinding(finding),
    });
  }

  // A failed trial lasts until its drain is canceled, even if the updated nodes have been set aside
  // or are with another pool by now.
  const hasTrialFailed = runningTrial(observation.progress)?.hasFailed === true;
  if (!hasTrialFailed) return undefined;
  return blocked(
    'NODE_WORSE',
    'pods were scheduled on an updated node, and none was seen to start',
  );
}

/**
 * Blocks for any problem of an updated node, and also for a starting pod whose workload has had
 * fewer ready pods since a drain.
 */
export function unsettledNodes({
  findings,
  unreleasedSlots,
  workloadHealth,
}: Observation): Blocker | undefined {
  const isAwaited = (finding: Finding): boolean => {
    // The rollout already waits for a node that keeps its slot.
    if (unreleasedSlots.has(finding.node.name)) return false;
    if (isRealProblem(finding)) return true;
    return finding.pod !== undefined && workloadHealth.isMissed(finding.pod);
  };

  const finding = findings.find(isAwaited);
  return finding === undefined ? undefined : unhealthyNodeBlocker(finding);
}

/** Blocks for a short time while a pod that a drain has moved has no node yet. */
export function podUnplaced({
  context,
  progress: { unplacedSince },
  unplaced,
}: Observation): Blocker | undefined {
  if (unplaced === undefined || unplacedSince === undefined) return undefined;

  const end = Date.parse(unplacedSince) + schedulingWait;
  if (context.time >= end) return undefined;

  const until = timestamp(end);
  return blocked('PODS_NOT_READY', `pod ${podName(unplaced)} has no node yet`, {
    help: `the rollout waits until ${formatTime(until)} at most`,
    until,
  });
}
