// Adapts the decisions of the `nodes` driver to an InPlacePool. Those that come too early are
// dropped, and those that only an InPlacePool has are added.
import { marks } from '@gardener-inplace/api';
import { annotationsOf } from '@gardener-inplace/api/helpers';
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import {
  decodeNode,
  hasOpenAttempt,
  holdsSlot,
  isAgentUpdatingHost,
  parseTarget,
  poolId,
  poolNamedIn,
} from '@gardener-inplace/node-state/internal';
import type { RolloutNode } from '../../../core/node.js';
import { wasUnhealthy } from '../../../core/record/unhealthy.js';
import { whyUpdateIsUnwanted } from '../../../core/steps/cancel-drain.js';
import { releaseInAnyPhase } from '../../../core/steps/release.js';
import type { Grant } from '../../../core/steps/select.js';
import { isHalfUpdated } from '../../../node/history.js';
import { type Blocker, needsManualAction } from '../../../objects/blocker.js';
import { own } from '../../../objects/helpers.js';
import { annotateNode, decide, decideEach, type Decision } from '../../../objects/write.js';
import { findPauseReason, findRefusal } from './blockers.js';
import type { PoolContext } from './context.js';
import { findOverlap, whyUnknown } from './host-answers.js';
import { unacknowledgedSince } from './host-reports.js';
import { formatUnhealthyMark } from './memory.js';
import { claimNamesPool } from './pool-facts.js';
import { whyRequestIsCanceled } from './request-targets.js';
import type { PoolRollout } from './rollout.js';

/** Returns the pool's decisions. They may still conflict with each other. */
export function planPoolDecisions(
  poolRollout: PoolRollout,
  grants: readonly Grant[],
  driverDecisions: readonly Decision[],
): readonly Decision[] {
  if (poolRollout.rollout.driver.unreadable !== undefined) return driverDecisions;

  return [
    ...cancelUnstartedUpdates(poolRollout),
    ...dropForbiddenSteps(poolRollout, grants, driverDecisions),
    ...planUnhealthyMarks(poolRollout),
    ...releaseUnbackedClaims(poolRollout),
  ];
}

/** Gives back the nodes whose update has not begun, and must not begin. */
function cancelUnstartedUpdates({ rollout, context }: PoolRollout): readonly Decision[] {
  return decideEach(rollout.nodes, (member) => {
    const why = whyRequestIsCanceled(context, member) ?? whyUpdateIsCanceled(context, member);
    return why === undefined ? undefined : releaseInAnyPhase(rollout, member.node, why);
  });
}

function whyUpdateIsCanceled(context: PoolContext, member: RolloutNode): string | undefined {
  if (member.phase === 'Ready') {
    // An agent has only the current commands, so it never starts on an older claim.
    if (hasOlderClaim(context, member)) return 'the pool changed before the update started';
    return findOverlap(context, member.name)?.cause;
  }

  // Otherwise only a drain is canceled, and not if an agent has begun an update earlier (an open
  // attempt). Such a node may be half updated, so it stays cordoned.
  if (member.phase !== 'Draining' || hasOpenAttempt(member.marks)) return undefined;
  return findReasonToCancelDrain(context, member)?.cause;
}

/** Whether the node was claimed for other commands than the pool has now. */
function hasOlderClaim({ revision }: PoolContext, member: RolloutNode): boolean {
  return parseTarget(member.marks.claim?.target)?.revision !== revision;
}

function findReasonToCancelDrain(context: PoolContext, member: RolloutNode): Blocker | undefined {
  const { name, node } = member;
  const missingAnswer = whyUnknown(context, name);
  // A missing answer alone cancels the drain only if the agent has not confirmed the claim either.
  const silentAgent = unacknowledgedSince(node) === undefined ? undefined : missingAnswer;
  const refusal = findOverlap(context, name) ?? silentAgent ?? findRefusal(context, name);
  if (refusal !== undefined) return refusal;

  // A drain for older commands goes on, because the node may get the current ones instead. It ends
  // if those have to wait for a user or for another pool.
  if (!hasOlderClaim(context, member)) return undefined;
  if (missingAnswer !== undefined && needsManualAction(missingAnswer)) return missingAnswer;
  return findPauseReason(context, member);
}

const drainKinds: readonly Decision['kind'][] = ['drain', 'give-up', 'mark-ready'];

/** Drops the claims and drains that have to wait, and the changes to another pool's nodes. */
function dropForbiddenSteps(
  poolRollout: PoolRollout,
  grants: readonly Grant[],
  decisions: readonly Decision[],
): readonly Decision[] {
  const { rollout, context } = poolRollout;
  const earlyGrants = grants.filter((grant) => isTooEarlyToClaim(poolRollout, grant));
  const waitingDrains = rollout.nodes
    .filter((member) => mustDrainWaitForAgent(poolRollout, member))
    .map(({ name }) => `Node/${name}`);

  return decisions.filter(({ kind, subject, writes }) => {
    if (drainKinds.includes(kind) && waitingDrains.includes(subject)) return false;
    if (kind !== 'record' && context.foreignNodes.has(subject.slice('Node/'.length))) return false;
    return !earlyGrants.some((grant) => grant.writes === writes);
  });
}

/**
 * Whether the claim has to wait for a later plan. Two leaders could each record a control plane
 * node, or a shared node, in a different pool. So such a node is claimed only by a plan that has
 * read its slot, because that plan also sees every slot that was stored before.
 */
function isTooEarlyToClaim({ rollout, context }: PoolRollout, { member, slot }: Grant): boolean {
  const { record, sharing } = context;
  const { name, node, phase } = member;
  const isSlotStored = own(record?.selected, name)?.since === slot.since;

  // If the pool shares no nodes, or the node is past its selection, only the control plane waits.
  if (sharing === undefined || holdsSlot(phase)) return isControlPlaneNode(node) && !isSlotStored;
  if (!isSlotStored) return true;

  const otherUnavailable = [...rollout.unavailableNodes().keys()].filter((each) => each !== name);
  return sharing.findBlocker(name, otherUnavailable) !== undefined;
}

/** Whether the drain waits for the node's agent to show that it is alive. */
function mustDrainWaitForAgent({ rollout }: PoolRollout, member: RolloutNode): boolean {
  if (member.phase !== 'Draining' || unacknowledgedSince(member.node) === undefined) return false;
  return whyUpdateIsUnwanted(rollout, member) === undefined;
}

/** Sets and removes the mark on unhealthy nodes. The mark of an overlapping pool is left alone. */
function planUnhealthyMarks({ rollout, context }: PoolRollout): readonly Decision[] {
  // Between two rounds there is no `progress`, and `memory` lists the unhealthy nodes.
  const memory = rollout.starts().progress ?? rollout.starts().memory;

  return decideEach(rollout.nodes, ({ name, node }) => {
    const mark = annotationsOf(node)[marks.ill];
    const overlappingPools = context.sharing?.overlappingPoolsOn(name);
    if (overlappingPools?.some((pool) => pool.name === poolNamedIn(mark))) return undefined;

    const isUnhealthy = wasUnhealthy(memory, name);
    if (isUnhealthy === (mark !== undefined)) return undefined;

    const newMark = isUnhealthy
      ? formatUnhealthyMark(poolId(context.name), rollout.podsOn(name), memory?.wasReady)
      : null;
    const why = isUnhealthy
      ? 'the node is unhealthy after its update'
      : 'the node is healthy again';
    return decide('configure', `Node/${name}`, why, [annotateNode(node, { [marks.ill]: newMark })]);
  });
}

/**
 * Gives back the nodes that have our claim although the pool does not know them. Such a node may
 * have left while the record was lost. If it may be half updated, it stays cordoned until a user
 * acts.
 */
function releaseUnbackedClaims({ rollout, context }: PoolRollout): readonly Decision[] {
  return decideEach(context.allNodes, (node) => {
    if (!context.hasUnbackedClaim(node) || !claimNamesPool(context, node)) return undefined;

    const state = decodeNode(node);
    if (isAgentUpdatingHost(state) || isHalfUpdated(state)) return undefined;
    return releaseInAnyPhase(rollout, node, 'the node is not in the pool');
  });
}
