// Decides whether a drained node has to wait before its update, because its drain is a trial or a
// workload has begun to fail.
import { blocked, type Blocker } from '../../objects/blocker.js';
import { mayBeCanceled, type RolloutNode } from '../node.js';
import { runningTrial } from '../proof/state.js';
import type { RolloutContext } from '../types.js';
import { isDrainedForWorkloadTrial } from './cancel-drain.js';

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

  const { trialBlocker } = rollout.starts().drains;
  if (trialBlocker !== undefined) return trialBlocker;
  return blocked(
    'CANARY_TRIAL',
    'its pods have been tried on the updated nodes, which is recorded next',
  );
}

/**
 * Returns the blocker that keeps a node from its update while a workload has begun to fail on an
 * updated node. That failure may become a stop. So only the nodes whose drain a stop would cancel
 * have to wait: not one that has to continue, and not one whose update may bring the fix.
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
