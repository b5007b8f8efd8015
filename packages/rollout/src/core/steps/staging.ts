// Writes and removes the annotation that asks a node's agent to stage its update.
// gates/staging.ts decides which agents are asked.
import { marks } from '@gardener-inplace/api';
import { stagingOf } from '@gardener-inplace/node-state/internal';
import {
  formatStagingRequest,
  isUnanswered,
  withdrawnChecksum,
} from '../../node/staging-requests.js';
import { annotateNode, decideEach, type Decision } from '../../objects/write.js';
import { isAskedToStage } from '../gates/staging.js';
import type { RolloutNode } from '../node.js';
import { needsSlot } from '../observe/nodes.js';
import type { UpdateContext } from './driver.js';

interface RequestChange {
  /** The new value of the request's annotation. Null removes the annotation. */
  readonly value: string | null;
  readonly why: string;
}

/**
 * Asks the agents of the next nodes to stage their update, and takes back our requests that are
 * obsolete or unanswered.
 */
export function planStaging(rollout: UpdateContext): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => planRequest(rollout, member));
}

function planRequest(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  const { report, request } = stagingOf(member.node);

  // A node has no report if its agent does not stage, or has applied the staged config since.
  const isUpdateOver = member.isUpdated && member.phase === 'Idle';
  if (report === undefined || isUpdateOver) {
    const hasOurRequest = request?.owner === rollout.policy.owner;
    return hasOurRequest ? removeRequest(rollout, member) : undefined;
  }

  if (isAskedToStage(member.node)) return withdrawUnansweredRequest(rollout, member);
  return requestStagingIfDue(rollout, member);
}

function removeRequest(rollout: UpdateContext, member: RolloutNode): Decision {
  return changeRequest(rollout, member, { value: null, why: 'the node has nothing to stage' });
}

/**
 * Withdraws a request that the agent has left unanswered. This applies only to a recurring pool,
 * which then asks another node instead. If the old requests stayed valid, agents that come back
 * would all stage at once.
 */
function withdrawUnansweredRequest(
  rollout: UpdateContext,
  member: RolloutNode,
): Decision | undefined {
  const { kind, policy, now } = rollout;
  if (!kind.isRecurring || !isUnanswered(member.node, now)) return undefined;

  return changeRequest(rollout, member, {
    value: formatStagingRequest(member.node, policy.owner, now, withdrawnChecksum),
    why: 'the agent has not answered the request to stage',
  });
}

/** Asks the agent of a waiting node to stage its update, if the gates have chosen that node. */
function requestStagingIfDue(rollout: UpdateContext, member: RolloutNode): Decision | undefined {
  if (!needsSlot(rollout, member)) return undefined;

  const { toStage, reliesOn } = rollout.starts();
  if (!toStage?.includes(member.name)) return undefined;

  const decision = changeRequest(rollout, member, {
    value: formatStagingRequest(member.node, rollout.policy.owner, rollout.now),
    why: 'the node stages its update before the drain',
  });
  // If a soak has just ended, the request depends on the health of the canaries, as a start does.
  return reliesOn.length > 0 ? { ...decision, reliesOn } : decision;
}

function changeRequest(
  { driver }: UpdateContext,
  member: RolloutNode,
  { value, why }: RequestChange,
): Decision {
  // A node in several InPlacePools has one such annotation for each pool.
  const key = driver.requestKeyOf?.(member) ?? marks.stagingRequest;
  return {
    kind: 'configure',
    subject: `Node/${member.name}`,
    why,
    writes: [annotateNode(member.node, { [key]: value })],
  };
}
