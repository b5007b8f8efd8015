// Decides whether a node may go from its drain to its update: a running drain can be canceled
// before its timeout, and a drained node can have to wait.
import { hasOpenAttempt } from '@gardener-inplace/node-state/internal';
import { cancelsDrain } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { mayBeCanceled, type RolloutNode } from '../node.js';
import { runningTrial, workloadTrialNode } from '../proof/state.js';
import type { RolloutContext } from '../types.js';
import { planDrainStep } from './drain.js';

/** Says why the node's drain is canceled. The result is undefined if the drain goes on. */
export function whyCanceled(rollout: RolloutContext, member: RolloutNode): string | undefined {
  return whyUpdateIsUnwanted(rollout, member) ?? whyRolloutCancels(rollout, member);
}

/**
 * Says why the node's update is no longer wanted. This also applies to a node that a user has
 * selected. It does not apply to a node that may be half updated, which must not return to service.
 */
export function whyUpdateIsUnwanted(
  { now }: RolloutContext,
  member: RolloutNode,
): string | undefined {
  if (hasOpenAttempt(member.marks)) return undefined;
  if (cancelsDrain(member.node, now)) return 'a hold has canceled its drain';
  if (member.needsNoUpdate === true) return 'it has become up to date during its drain';
  return undefined;
}

/** Says why the state of the rollout, such as a stop, cancels this node's drain. */
function whyRolloutCancels(rollout: RolloutContext, member: RolloutNode): string | undefined {
  if (!mayBeCanceled(member)) return undefined;
  if (isDrainedForWorkloadTrial(rollout, member)) return whyWorkloadTrialEnds(rollout, member);

  const { cancelReason, fixes } = rollout.starts().drains;
  const mayGetFix = fixes.includes(member.name);
  return mayGetFix ? undefined : cancelReason;
}

/** Says why a drain that only tries a workload ends. Such a drain may go on despite a stop. */
function whyWorkloadTrialEnds(rollout: RolloutContext, member: RolloutNode): string | undefined {
  const { cancelReason, workloadTrial } = rollout.starts().drains;
  const mayTrialGoOn = workloadTrial === member.name;
  if (!mayTrialGoOn) return cancelReason ?? 'its pods have been tried on the updated nodes';

  // A conductor forces a drain by handing the node over to machine-controller-manager, which would
  // then update the node despite the stop.
  const isForced = planDrainStep(rollout, member)?.plan.force !== undefined;
  return isForced ? 'no pod is deleted for a trial' : undefined;
}

/**
 * Says why a drained node is not updated yet: its drain is a trial, or a workload has begun to
 * fail. The node waits until the outcome of its trial is in the record, because only a stored
 * outcome is based on pods that were read from the server.
 */
export function drainedNodeBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const isTrial =
    isDrainedForCanaryTrial(rollout, member) || isDrainedForWorkloadTrial(rollout, member);
  if (!isTrial) return suspectedFailureBlocker(rollout, member);

  const trialBlocker = rollout.starts().drains.trial;
  if (trialBlocker !== undefined) return trialBlocker;
  return blocked(
    'CANARY_TRIAL',
    'its pods have been tried on the updated nodes, which is recorded next',
  );
}

/**
 * Returns the blocker that keeps a node from its update while a workload has begun to fail on an
 * updated node. A node does not wait if a stop would not cancel its drain either.
 */
export function suspectedFailureBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const { suspectedFailure, fixes } = rollout.starts().drains;
  const mayGetFix = fixes.includes(member.name);
  return mayBeCanceled(member) && !mayGetFix ? suspectedFailure : undefined;
}

/** Whether the node's drain moves pods onto the canaries, and the record has no outcome yet. */
function isDrainedForCanaryTrial(rollout: RolloutContext, member: RolloutNode): boolean {
  const trial = runningTrial(rollout.record?.progress);
  return trial?.node === member.name && rollout.rules().canary > 0;
}

/** Whether the node is drained only to see if a failed workload runs again, and is not updated. */
function isDrainedForWorkloadTrial({ record }: RolloutContext, member: RolloutNode): boolean {
  return workloadTrialNode(record?.progress) === member.name;
}
