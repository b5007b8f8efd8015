// Decides whether a running drain is canceled before its timeout: the node's update is no longer
// wanted, or the state of the rollout does not allow it.
import { hasOpenAttempt } from '@gardener-inplace/node-state/internal';
import { cancelsDrain } from '../../node/hold.js';
import { mayBeCanceled, type RolloutNode } from '../node.js';
import { workloadTrialNode } from '../proof/state.js';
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
  const mayBeHalfUpdated = hasOpenAttempt(member.marks);
  if (mayBeHalfUpdated) return undefined;
  if (cancelsDrain(member.node, now)) return 'a hold has canceled its drain';
  if (member.needsNoUpdate === true) return 'it has become up to date during its drain';
  return undefined;
}

/** Says why the state of the rollout, such as a stop, cancels this node's drain. */
function whyRolloutCancels(rollout: RolloutContext, member: RolloutNode): string | undefined {
  if (!mayBeCanceled(member)) return undefined;
  if (isDrainedForWorkloadTrial(rollout, member)) return whyWorkloadTrialEnds(rollout, member);

  const { cancelReason, fixes } = rollout.starts().drains;
  // A node whose update may bring the fixed version is drained despite a stop.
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

/** Whether the node is drained only to see if a failed workload runs again, and is not updated. */
export function isDrainedForWorkloadTrial(
  { record }: RolloutContext,
  member: RolloutNode,
): boolean {
  return workloadTrialNode(record?.progress) === member.name;
}
