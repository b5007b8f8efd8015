// Decides how PodDisruptionBudgets affect the order of drains. A budget that allows no disruption
// is not enough to rule a drain out, because many operators move their pod only once they see the
// cordon. Such a node is drained last, and alone. `budget-waits.ts` has the reasons for which a
// drain does not begin at all.
import type { Node } from '@gardener-inplace/api';
import { drainNoteOf } from '@gardener-inplace/node-state/internal';
import { describeDrainBlocker, type DrainBlocker } from '../../drain/budgets.js';
import type { Eviction } from '../../drain/evictions.js';
import { clockSkewMilliseconds } from '../../drain/pods.js';
import {
  lastUpdateTimes,
  parseDrainRefusal,
  type UpdateTimes,
  updateTimes,
} from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { memoized } from '../../objects/helpers.js';
import { formatTime, isoTime, parseTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RecentUpdates, RolloutContext, RolloutPool } from '../types.js';
import {
  impossibleDrainBlocker,
  unplacedReplicaBlocker,
  usedByUpdatesBlocker,
} from './budget-waits.js';
import { canceledDrainBlocker } from './canceled-drains.js';
import { endOfWaitAfterAsking } from './order.js';

/** Returns why disruption budgets or a canceled drain keep the node's drain from beginning. */
export function budgetBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  // A forced drain deletes the pods, which needs no budget's consent.
  if (member.settings.isDrainForced === true) return undefined;

  const reasonToWait =
    impossibleDrainBlocker(rollout, member) ??
    canceledDrainBlocker(rollout, member) ??
    usedByUpdatesBlocker(rollout, member) ??
    unplacedReplicaBlocker(rollout, member);
  if (reasonToWait !== undefined) return reasonToWait;

  const reasonToGoLast = whyDrainGoesLast(rollout, member);
  if (reasonToGoLast !== undefined) {
    return rollout.mayStartBlockedDrain() ? undefined : reasonToGoLast;
  }

  // A used-up budget was handled above. This one allows fewer evictions than the drain needs.
  const shortage = rollout.disruptions.findShortage(member.name);
  if (shortage === undefined) return undefined;
  return blocked(
    'BUDGET_IN_USE',
    `pod ${shortage.pod}: its disruption budget ${shortage.budget} ` +
      'does not allow all the pods that are tied to the node to leave now',
  );
}

const triedLast = 'the drain is tried when no other node can be updated';

/**
 * Returns why the node is drained after all others: a budget refuses one of its pods now, or its
 * next drain is likely to be canceled like an earlier one.
 */
export function whyDrainGoesLast(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  if (member.settings.isDrainForced === true) return undefined;

  for (const eviction of rollout.disruptions.on(member.name)) {
    const refusal = findDelayingRefusal(rollout, eviction);
    if (refusal === undefined) continue;
    return blocked('BUDGET_IN_USE', `${describeDrainBlocker(refusal)}; ${triedLast}`, refusal);
  }
  return earlierDrainBlocker(rollout, member);
}

/** Returns why a budget refuses the eviction now, unless the policy simply overrides the budget. */
function findDelayingRefusal(
  { disruptions, policy }: RolloutContext,
  eviction: Eviction,
): DrainBlocker | undefined {
  const { blocker } = eviction;
  if (blocker === undefined) return undefined;

  // An override covers only permanent refusals. If `onDrainTimeout` is set, the node goes last
  // despite an override, even with `force`.
  if (blocker.code === 'BUDGET_USED_UP' || policy.onDrainTimeout !== undefined) return blocker;

  return disruptions.blockerAfterOverride(eviction);
}

/** One canceled drain counts only while its obstacle is still there. Several always count. */
function earlierDrainBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  const refusal = parseDrainRefusal(member.node);
  if (refusal === undefined) return undefined;

  const isLikelyToRecur =
    refusal.count > 1 ||
    (refusal.count === 1 && rollout.canceledDrains().some(({ name }) => name === member.name));
  if (!isLikelyToRecur) return undefined;

  const cause = `an earlier drain was canceled (${refusal.reason})`;
  return blocked('BUDGET_IN_USE', cause, { help: triedLast });
}

/** Whether a node that goes last may be drained now. */
export function mayStartBlockedDrain(rollout: RolloutContext): boolean {
  // Such a node is drained alone, because two drains may each need the other's node.
  const isPoolBusy = rollout.recentUpdates().running.some((name) => rollout.slots.has(name));
  if (isPoolBusy) return false;

  // Its drain may take hours, which a node that can start soon should not have to wait for.
  return !rollout.nodes.some((member) => canStartSoon(rollout, member));
}

/**
 * Whether the node waits for a budget to recover from a finished update. Of the blockers of
 * `usedByUpdatesBlocker`, only that one has an `until`.
 */
function canStartSoon(rollout: RolloutContext, member: RolloutNode): boolean {
  if (member.state !== 'waiting') return false;

  const { disruptions } = rollout;
  const isBlockedPermanently = disruptions
    .on(member.name)
    .some((eviction) => disruptions.blockerAfterOverride(eviction) !== undefined);
  if (isBlockedPermanently) return false;

  return usedByUpdatesBlocker(rollout, member)?.until !== undefined;
}

/** The time that an agent gets to check whether its host needs the update, and to report that. */
const hostReportMilliseconds = 30_000;

/**
 * Returns why a node that goes last must not become the canary yet. In a pool whose hosts check for
 * updates themselves, it may merely be the first to have asked for one. So it waits for one check
 * interval, in which a host that is easier to drain may ask too.
 */
export function otherHostsBlocker(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const hostCheckInterval = rollout.driver.spec?.hostCheckInterval;
  if (hostCheckInterval === undefined || member.isOnRequest === true) return undefined;

  const waitLength = hostCheckInterval + hostReportMilliseconds;
  const waitEndsAt = endOfWaitAfterAsking(member.node, waitLength, Date.parse(rollout.now));
  if (waitEndsAt === undefined) return undefined;

  const reasonToGoLast = whyDrainGoesLast(rollout, member);
  if (reasonToGoLast === undefined || !rollout.nodes.some(mayStillAsk)) return undefined;

  const until = isoTime(waitEndsAt);
  const cause = `${reasonToGoLast.cause}, and the other hosts have until ${formatTime(until)} to ask`;
  return blocked('BUDGET_IN_USE', cause, { ...reasonToGoLast, until, shownAs: 'ASKING' });
}

function mayStillAsk({ phase, isOfThisRollout }: RolloutNode): boolean {
  return phase === 'Idle' && isOfThisRollout !== true;
}

/**
 * Yields the candidates whose pods the budgets allow to be evicted together, in the order in which
 * they should start.
 *
 * @param mayStart is asked about each node that fits, after the earlier nodes have been yielded. A
 *   node that it accepts is yielded at once, and one that it rejects uses up no budget.
 */
export function* admitWithinBudgets(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
  mayStart: (member: RolloutNode) => boolean,
): Iterable<Node> {
  const reservations = rollout.disruptions.reservations();
  let isFirst = true;

  for (const { member, goesLast } of sortByTurn(rollout, candidates)) {
    // The first node needs no check. It has passed `budgetBlocker`, and its drain may be forced.
    const fits = isFirst || (!goesLast && reservations.shortage(member.name) === undefined);
    if (!fits || !mayStart(member)) continue;

    reservations.reserve(member.name);
    isFirst = false;
    yield member.node;
  }
}

/** The sort is stable, so candidates of equal rank keep their order. */
function sortByTurn(rollout: RolloutContext, candidates: readonly RolloutNode[]) {
  return candidates
    .map((member) => {
      const goesLast = whyDrainGoesLast(rollout, member) !== undefined;
      return { member, goesLast, rank: rankCandidate(member, goesLast) };
    })
    .sort((a, b) => a.rank - b.rank);
}

const ranks = { obstacleGone: -1, ordinary: 0, goesLast: 1 } as const;

/**
 * Lower ranks start first. A node that was given back has the time of its canceled drain as its
 * rank, so such nodes follow all others, the earliest first.
 */
function rankCandidate({ node }: RolloutNode, goesLast: boolean): number {
  const usualRank = goesLast ? ranks.goesLast : ranks.ordinary;
  const refusal = parseDrainRefusal(node);
  if (refusal === undefined) return usualRank;

  // The node is nearly empty already, so it gets one turn ahead once its obstacle has gone.
  if (!goesLast && drainNoteOf(node).obstacle !== undefined) return ranks.obstacleGone;

  // In milliseconds, that time is above all `ranks`. An unreadable time gives the usual rank.
  return Date.parse(refusal.at) || usualRank;
}

/** Finds the running and finished updates that may be using a disruption budget. */
export function observeUpdates(pool: RolloutPool): RecentUpdates {
  const finishedUpdates = listFinishedUpdates(pool.nodes);
  return {
    running: listRunningUpdates(pool),
    findUpdateAt: memoized((time) => findUpdateAt(finishedUpdates, time)),
  };
}

interface FinishedUpdate extends UpdateTimes {
  readonly name: string;
}

/** Lists the last update of each node that has been released, beginning with the latest end. */
function listFinishedUpdates(nodes: readonly RolloutNode[]): readonly FinishedUpdate[] {
  const updates: FinishedUpdate[] = [];
  for (const { name, phase, marks, startedAt } of nodes) {
    if (phase !== 'Idle') continue;
    const times = updateTimes(marks, startedAt) ?? lastUpdateTimes(marks);
    if (times !== undefined) updates.push({ name, ...times });
  }
  return updates.sort((a, b) => b.ended - a.ended);
}

function listRunningUpdates({ nodes, slots, cluster }: RolloutPool): readonly string[] {
  const inactiveNames = new Set(nodes.filter(hasFailedOrNotBegun).map(({ name }) => name));
  const inThisPool = [...slots.keys()].filter((name) => !inactiveNames.has(name));
  const inOtherPools = cluster.awayElsewhere ?? [];
  return [...inThisPool, ...inOtherPools].sort();
}

/** A failed node keeps its slot until a user acts, so it makes no sense to wait for it. */
function hasFailedOrNotBegun({ state, phase }: RolloutNode): boolean {
  if (state === 'failed' || phase === 'Failed') return true;
  return state === 'waiting' && phase === 'Candidate';
}

/** Finds the first of the updates that was under way at the given time (RFC 3339). */
function findUpdateAt(
  updates: readonly FinishedUpdate[],
  timeText: string,
): FinishedUpdate | undefined {
  const time = parseTime(timeText);
  if (time === undefined) return undefined;
  return updates.find(({ begun, ended }) => time >= begun - clockSkewMilliseconds && time <= ended);
}
