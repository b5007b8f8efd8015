// When a running drain is canceled, and when a drained node has to wait.
import { hasOpenAttempt } from '@gardener-inplace/node-state/internal';
import { cancelsDrain } from '../../node/hold.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { mayBeCanceled, type RolloutNode } from '../node.js';
import { workloadTrialNode, runningTrial } from '../proof/state.js';
import type { RolloutContext } from '../types.js';
import { planDrainStep } from './drain.js';

const isWorkloadTrial = ({ record }: RolloutContext, { name }: RolloutNode): boolean =>
  workloadTrialNode(record?.progress) === name;

/**
 * Why a drain has lost its purpose. That also applies to a node that a user has selected, but not
 * for one that may be half updated.
 */
export function whyUnwanted({ now }: RolloutContext, member: RolloutNode): string | undefined {
  if (hasOpenAttempt(member.marks)) return undefined;
  if (cancelsDrain(member.node, now)) return 'a hold has canceled its drain';
  return member.needsNoUpdate === true ? 'it has become up to date during its drain' : undefined;
}

/** Why a drain is canceled. */
export const whyCanceled = (rollout: RolloutContext, member: RolloutNode): string | undefined =>
  whyUnwanted(rollout, member) ?? whyTooRisky(rollout, member);

/** Applies `DrainOrders` to one node. */
function whyTooRisky(rollout: RolloutContext, member: RolloutNode): string | undefined {
  if (!mayBeCanceled(member)) return undefined;
  const { cancelReason, fixes, workloadTrial } = rollout.starts().drains;
  if (!isWorkloadTrial(rollout, member)) {
    return fixes.includes(member.name) ? undefined : cancelReason;
  }
  if (workloadTrial !== member.name) {
    return cancelReason ?? 'its pods have been tried on the updated nodes';
  }
  // A conductor's force would hand the node over to its update.
  return planDrainStep(rollout, member)?.plan.force === undefined
    ? undefined
    : 'no pod is deleted for a trial';
}

/**
 * Why a drained node is not updated yet. Only a stored outcome counts, because it is based on pods
 * that were read from the server.
 */
export function awaitedTrial(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const { trial } = rollout.starts().drains;
  const triesCanary =
    runningTrial(rollout.record?.progress)?.node === member.name && rollout.rules().canary > 0;
  if (triesCanary || isWorkloadTrial(rollout, member)) {
    return (
      trial ??
      blocked(
        'CANARY_TRIAL',
        'its pods have been tried on the updated nodes, which is recorded next',
      )
    );
  }
  return waitForSuspectedFailure(rollout, member);
}

/** Why a node is not updated yet: a workload has begun to fail on an updated node. */
export function waitForSuspectedFailure(
  { starts }: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const { suspectedFailure, fixes } = starts().drains;
  return mayBeCanceled(member) && !fixes.includes(member.name) ? suspectedFailure : undefined;
}
