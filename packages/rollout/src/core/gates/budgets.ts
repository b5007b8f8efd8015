// When disruption budgets keep a drain from beginning. It is not enough that a budget allows no
// disruption: many operators open theirs only during the drain.
import type { Node } from '@gardener-inplace/api';
import { drainNoteOf } from '@gardener-inplace/node-state/internal';
import { makeRoomHelp } from '../../drain/budget-help.js';
import { exhaustedSince, hasUnreadyCondition } from '../../drain/budget-status.js';
import { describeDrainBlocker, describePermanentRefusal } from '../../drain/budgets.js';
import type { Eviction } from '../../drain/evictions.js';
import { hasDrainLimit } from '../../drain/force.js';
import { clockSkewMilliseconds } from '../../drain/pods.js';
import { lastUpdateTimes, parseDrainRefusal, updateTimes } from '../../node/history.js';
import { blocked, type Blocker } from '../../objects/blocker.js';
import { controllerOf, listed, memoized } from '../../objects/helpers.js';
import { isoTime, minute, shownTime } from '../../objects/time.js';
import type { RolloutNode } from '../node.js';
import type { RolloutPool, RolloutContext, UpdatesAround } from '../types.js';
import { waitingSince } from './order.js';
import { canceledDrainBlocker, unplacedClause } from './canceled-drains.js';

export function budgetBlocker(rollout: RolloutContext, member: RolloutNode): Blocker | undefined {
  if (member.settings.isDrainForced === true) return undefined;
  const waiting =
    futile(rollout, member) ??
    canceledDrainBlocker(rollout, member) ??
    usedByUpdates(rollout, member) ??
    awaitsRoom(rollout, member);
  if (waiting !== undefined) return waiting;
  const last = whyDrainGoesLast(rollout, member);
  if (last !== undefined) return rollout.mayTry() ? undefined : last;
  const short = rollout.disruptions.findShortage(member.name);
  const why = 'does not allow all the pods that are tied to the node to leave now';
  return (
    short &&
    blocked('BUDGET_IN_USE', `pod ${short.pod}: its disruption budget ${short.budget} ${why}`)
  );
}

/**
 * A drain that plainly cannot end. One that is left to machine-controller-manager must be able to
 * begin right away, because that deletes what it cannot evict. A timeout that is configured for a
 * conductor does not apply to a budget that was used up before the drain.
 */
function futile({ disruptions, policy }: RolloutContext, member: RolloutNode): Blocker | undefined {
  const { canGiveBack } = disruptions.facts;
  const needsRoom =
    !canGiveBack || (member.selection === 'handed-over' && hasDrainLimit(policy, member.settings));
  for (const eviction of disruptions.on(member.name)) {
    const { blocker, deadlock } = eviction;
    const binding =
      canGiveBack && deadlock === undefined
        ? undefined
        : disruptions.blockerAfterOverride(eviction);
    if (binding !== undefined) {
      return blocked('DRAIN_IMPOSSIBLE', describeDrainBlocker(binding), binding);
    }
    if (needsRoom && blocker?.code === 'BUDGET_USED_UP') {
      return blocked(
        'BUDGET_IN_USE',
        describeDrainBlocker(blocker),
        outlastsUpdates(eviction) ? blocker : {},
      );
    }
  }
  return undefined;
}

/** Whether a budget that is used up may still refuse the pod once the running updates are over. */
const outlastsUpdates = ({ pod, budgets, blocker }: Eviction): boolean =>
  blocker?.code === 'BUDGET_USED_UP' &&
  (hasUnreadyCondition(pod) || budgets.some(describePermanentRefusal));

/** How long after an update its evicted pods may take to become ready again. */
const recoveryMilliseconds = 30 * minute;

/**
 * A node whose budgets our own updates use up waits uncordoned. If two pools each start a drain at
 * the same instant, both drains can still compete for one budget.
 */
function usedByUpdates(
  { disruptions, updatesAround, now }: RolloutContext,
  { name }: RolloutNode,
): Blocker | undefined {
  const short = disruptions.findShortage(name);
  if (short === undefined) return undefined;
  const { running, endedAfter } = updatesAround();
  if (running.length > 0) {
    const cause = `its disruption budget ${short.budget} allows no further disruption while these nodes are updated: ${listed(running, 5)}`;
    const persistentBlocker = disruptions.on(name).find(outlastsUpdates)?.blocker;
    return blocked(
      'BUDGET_IN_USE',
      persistentBlocker === undefined
        ? `pod ${short.pod}: ${cause}`
        : describeDrainBlocker(persistentBlocker),
      persistentBlocker ?? { shownAs: 'QUEUED' },
    );
  }
  // Pods that are tied to a node start only once it is released, so an update uses their budget for
  // longer than it holds its slot.
  for (const { blocker, budgets } of disruptions.on(name)) {
    if (blocker?.code !== 'BUDGET_USED_UP') continue;
    const update = endedAfter(exhaustedSince(budgets[0]!) ?? '');
    if (update === undefined || Date.parse(now) >= update.ended + recoveryMilliseconds) continue;
    const until = isoTime(update.ended + recoveryMilliseconds);
    const cause = `pod ${blocker.pod}: its disruption budget ${blocker.budgets[0]} has not recovered from the update of ${update.name}`;
    return blocked('BUDGET_IN_USE', cause, {
      help: `the node waits at most until ${shownTime(until)}`,
      until,
    });
  }
  return undefined;
}

/**
 * A pod of the budget has no node yet. A drain frees no capacity for it, so the drain could only
 * wait too. Only replicas count: other pods may end by themselves behind the cordon.
 */
function awaitsRoom(rollout: RolloutContext, { name }: RolloutNode): Blocker | undefined {
  if (rollout.policy.onDrainTimeout === 'force' || rollout.disruptions.facts.hasLimit?.(name)) {
    return undefined;
  }
  const refused = rollout.disruptions
    .on(name)
    .find(
      (eviction) =>
        controllerOf(eviction.pod)?.apiVersion === 'apps/v1' && unplacedClause(rollout, eviction),
    );
  return (
    refused &&
    blocked(
      'BUDGET_IN_USE',
      `${describeDrainBlocker(refused.blocker!)}${unplacedClause(rollout, refused)}`,
      {
        help: makeRoomHelp,
      },
    )
  );
}

export function updatesAround({ nodes, slots, cluster }: RolloutPool): UpdatesAround {
  // A failed node keeps its slot until a user acts, so it is not waited for.
  const idle = new Set(
    nodes
      .filter(
        ({ state, phase }) =>
          state === 'failed' ||
          phase === 'Failed' ||
          (state === 'waiting' && phase === 'Candidate'),
      )
      .map(({ name }) => name),
  );
  const finished = nodes
    .flatMap(({ name, phase, marks, startedAt }) => {
      const times =
        phase === 'Idle' ? (updateTimes(marks, startedAt) ?? lastUpdateTimes(marks)) : undefined;
      return times === undefined ? [] : [{ name, ...times }];
    })
    .sort((a, b) => b.ended - a.ended);
  const covering = (time: number) =>
    finished.find(({ begun, ended }) => time >= begun - clockSkewMilliseconds && time <= ended);
  return {
    running: [
      ...[...slots.keys()].filter((name) => !idle.has(name)),
      ...(cluster.awayElsewhere ?? []),
    ].sort(),
    endedAfter: memoized((time) => covering(Date.parse(time))),
  };
}

/**
 * Set if a budget refuses a pod of the node now and is not simply overridden, or if an earlier
 * drain of the node is likely to end the same way again.
 */
export function whyDrainGoesLast(
  { disruptions, policy, canceledDrains }: RolloutContext,
  { name, node, settings }: RolloutNode,
): Blocker | undefined {
  if (settings.isDrainForced === true) return undefined;
  const last = 'the drain is tried when no other node can be updated';
  for (const eviction of disruptions.on(name)) {
    const isTried =
      eviction.blocker?.code === 'BUDGET_USED_UP' || policy.onDrainTimeout !== undefined;
    const blocker = isTried
      ? eviction.blocker
      : eviction.blocker && disruptions.blockerAfterOverride(eviction);
    if (blocker !== undefined) {
      return blocked('BUDGET_IN_USE', `${describeDrainBlocker(blocker)}; ${last}`, blocker);
    }
  }
  const { count = 0, reason } = parseDrainRefusal(node) ?? {};
  const isLikely =
    count > 1 || (count === 1 && canceledDrains().some((each) => each.name === name));
  return isLikely
    ? blocked('BUDGET_IN_USE', `an earlier drain was canceled (${reason})`, { help: last })
    : undefined;
}

/**
 * Such nodes go last and alone: two drains may each need the other's node, and a node that can go
 * soon should not wait for hours.
 */
export function mayTry(rollout: RolloutContext): boolean {
  const isAboutToGo = (member: RolloutNode): boolean =>
    rollout.disruptions
      .on(member.name)
      .every((eviction) => rollout.disruptions.blockerAfterOverride(eviction) === undefined) &&
    usedByUpdates(rollout, member)?.until !== undefined;
  const isBusy = rollout.updatesAround().running.some((name) => rollout.slots.has(name));
  return !isBusy && !rollout.nodes.some((each) => each.state === 'waiting' && isAboutToGo(each));
}

/** An agent needs a moment for its question and its report. */
const hostReportMilliseconds = 30_000;

/**
 * Hosts ask at different times. So a node that is to go last is not the canary until each of the
 * others has had its turn to ask.
 */
export function awaitsOtherHosts(
  rollout: RolloutContext,
  member: RolloutNode,
): Blocker | undefined {
  const { driver, nodes, now } = rollout;
  if (driver.hostCheckInterval === undefined || member.isOnRequest === true) return undefined;
  const time = Date.parse(now);
  const longest = driver.hostCheckInterval + hostReportMilliseconds;
  const end = (waitingSince(member.node) ?? 0) + longest;
  // A time in the future is from a wrong clock.
  const last = time < end && end <= time + longest ? whyDrainGoesLast(rollout, member) : undefined;
  const mayAsk = ({ phase, isOfThisRollout }: RolloutNode): boolean =>
    phase === 'Idle' && isOfThisRollout !== true;
  if (last === undefined || !nodes.some(mayAsk)) return undefined;
  const until = isoTime(end);
  return blocked(
    'BUDGET_IN_USE',
    `${last.cause}, and the other hosts have until ${shownTime(until)} to ask`,
    {
      ...last,
      until,
      shownAs: 'ASKING',
    },
  );
}

/**
 * Those nodes, in order, whose pods the budgets allow to be evicted together. Only nodes that
 * `take` accepts use up a budget.
 */
export function* fitting(
  rollout: RolloutContext,
  nodes: readonly RolloutNode[],
  take: (member: RolloutNode) => boolean,
): Iterable<Node> {
  const reservations = rollout.disruptions.reservations();
  const ranked = nodes.map((member) => {
    const resists = whyDrainGoesLast(rollout, member) !== undefined;
    const refusal = parseDrainRefusal(member.node);
    // Nodes that were given back go last, in the order in which their drains were canceled. One
    // whose obstacle has gone is nearly empty, and gets one turn ahead.
    const isFreed = !resists && refusal !== undefined && drainNoteOf(member.node).obstacle;
    return {
      member,
      resists,
      rank: isFreed ? -1 : Date.parse(refusal?.at ?? '') || Number(resists),
    };
  });
  let isFirst = true;
  for (const { member, resists } of ranked.sort((a, b) => a.rank - b.rank)) {
    // The first has been checked already, and may be forced.
    if (
      (!isFirst && (resists || reservations.shortage(member.name) !== undefined)) ||
      !take(member)
    ) {
      continue;
    }
    reservations.reserve(member.name);
    isFirst = false;
    yield member.node;
  }
}
