// Tells the core what an InPlacePool knows about one of its nodes: which target the node should
// have, and whether it has reached that target.
import type { NodeMarks } from '@gardener-inplace/node-state';
import {
  hasOpenAttempt,
  holdsSlot,
  isRequestTarget,
  parseTarget,
} from '@gardener-inplace/node-state/internal';
import type { NodeFacts } from '../../../core/node.js';
import { findPauseReason, findRefusal } from './blockers.js';
import type { PoolContext } from './context.js';
import { isInOtherPool, isUnavailableElsewhere } from './foreign-nodes.js';
import { findOverlap } from './host-answers.js';
import { chooseOwnTarget } from './request-targets.js';
import { hasRunCommands } from './rounds.js';

/** Adds to the facts from a node's marks what follows from its host's answer and from the pools. */
export function completeNodeFacts(context: PoolContext, member: NodeFacts): NodeFacts {
  const { hostAnswers, requests, round } = context;
  const { name } = member;
  const ownTarget = chooseOwnTarget(context, member, round.onlyRequests ? undefined : round.target);
  const hasTarget = keepsClaimedTarget(context, member) || mayTakeCurrentTarget(context, member);

  return {
    ...member,
    isOnRequest: ownTarget.isOnRequest,
    ...(isInOtherPool(context, name) && { isInOtherPool: true }),
    ...(isUnavailableElsewhere(context, name) && { isAvailable: false, isWorking: false }),
    target: hasTarget ? (ownTarget.target ?? round.target) : undefined,
    needsNoUpdate: hostAnswers.get(name) === 'up-to-date' && !requests.valid.has(name),
    wasOnlyDrained: wasOnlyDrained(member.marks),
    isUpdated: isUpdated(context, member),
    isLeaving: isLeftOutOfRound(context, member),
  };
}

/**
 * Whether the node is claimed for the current commands, and keeps that target. A draining node
 * loses it if the pool no longer selects it, if it does not obey the pool, or if it is refused.
 */
function keepsClaimedTarget(context: PoolContext, member: NodeFacts): boolean {
  if (!isClaimedForRevision(context, member)) return false;
  if (member.phase !== 'Draining') return true;

  const { name } = member;
  const obeysPool = context.hostAnswers.has(name) && findOverlap(context, name) === undefined;
  return obeysPool && findRefusal(context, name) === undefined;
}

function isClaimedForRevision({ revision }: PoolContext, { phase, marks }: NodeFacts): boolean {
  return holdsSlot(phase) && parseTarget(marks.claim?.target)?.revision === revision;
}

/** Whether the node may get the current commands, in place of any that it is claimed for. */
function mayTakeCurrentTarget(context: PoolContext, member: NodeFacts): boolean {
  const { name, phase, marks } = member;
  if (!hasAnswered(context, name)) return false;

  const claimant = parseTarget(marks.claim?.target)?.pool ?? context.name;
  // A node that another pool has left half updated changes hands when a user retries it.
  const isRetried = phase === 'Draining' && hasOpenAttempt(marks);
  if (claimant !== context.name && !isRetried) return false;

  if (!holdsSlot(phase)) return true;
  return (findRefusal(context, name) ?? findPauseReason(context, member)) === undefined;
}

/** Whether the node's host has said that it is up to date, or that it is outdated. */
function hasAnswered({ hostAnswers }: PoolContext, name: string): boolean {
  // Those two are the only strings. Otherwise the answer is a blocker, or is missing.
  return typeof hostAnswers.get(name) === 'string';
}

/**
 * Whether the node's latest slot in a round was given back. `request-targets.ts` deals with what a
 * withdrawn request leaves behind.
 */
function wasOnlyDrained({ lastUpdate, attempt }: NodeMarks): boolean {
  if (lastUpdate === undefined || isRequestTarget(lastUpdate)) return false;

  // `lastUpdate` is the last claim, as `TARGET@SINCE`. An agent that ran has an attempt at TARGET.
  return !lastUpdate.startsWith(`${attempt?.target}@`);
}

/** A node that is claimed for the current commands is not updated until its agent has succeeded. */
function isUpdated(context: PoolContext, member: NodeFacts): boolean {
  const { hostAnswers, requests, round, stored } = context;
  const { name, node, phase } = member;
  if (isClaimedForRevision(context, member) && phase !== 'Succeeded') return false;

  const answer = hostAnswers.get(name);
  if (answer === 'up-to-date') return !requests.due.has(name);
  if (answer === 'outdated') return false;

  // A finished node stays updated if its answer goes missing. To the core, a finished node that
  // waits again means a new version, which clears the failures that are recorded for the old one.
  if (hasRunCommands(node, round.target)) return true;
  const isCanary = round.rollout !== 'new' && stored.canaries?.includes(name) === true;
  return isCanary && phase === 'Idle';
}

/**
 * Whether the round goes on without the node. One silent agent must not keep the round open, and
 * with it a soak that has long passed.
 */
function isLeftOutOfRound(context: PoolContext, { name, phase }: NodeFacts): boolean {
  if (hasAnswered(context, name)) return false;
  return phase === 'Idle' && !context.trackedNames.has(name);
}
