import { causeOf, type DrainBlocker, isUnready, lastingRefusal } from '../../drain/budgets.js';
import type { Disruptions } from '../../drain/disruptions.js';
import { type Eviction, tooLittleRoom } from '../../drain/evictions.js';
import { clocksDifferByMilliseconds } from '../../drain/pods.js';
import { lastUpdateTimes, refusalOf, restsUntil } from '../../node/history.js';
import { blocked, type Blocker, type BlockerCode } from '../../objects/blocker.js';
import { zoneOf } from '../../objects/helpers.js';
import { isoTime, minute } from '../../objects/time.js';
import { isByPerson, type RolloutNode } from '../node.js';
import { hasSlot, needsSlot } from '../observe/nodes.js';
import type { Pool, RolloutContext, UpdatesAround } from '../types.js';
import { groupOf } from './limit.js';

/**
 * For a selection that cannot be taken back. machine-controller-manager deletes the pods that it could not evict by the end of its drain
 * timeout, so a node is selected only if its drain can begin right away.
 */
function budgetBlockerOfHandOver(disruptions: Disruptions, name: string): Blocker<BlockerCode> | undefined {
  for (const eviction of disruptions.on(name)) {
    const standing = disruptions.standing(eviction);
    if (standing !== undefined) return blocked('DRAIN_IMPOSSIBLE', causeOf(standing), { help: standing.help });
    const { blocker } = eviction;
    if (blocker?.code === 'BUDGET_USED_UP')
      return blocked('BUDGET_IN_USE', causeOf(blocker), { help: outlastsUpdates(eviction) ? blocker.help : undefined });
  }
  const short = disruptions.short(name);
  const why = disruptions.isAnyDraining ? 'is needed for nodes that are being drained' : tooLittleRoom;
  return short && blocked('BUDGET_IN_USE', `the disruption budget ${short.budget} ${why}`);
}

/** Whether a budget that is used up may still refuse the pod once the running updates are over. */
const outlastsUpdates = ({ pod, budgets, blocker }: Eviction): boolean =>
  blocker?.code === 'BUDGET_USED_UP' && (isUnready(pod) || budgets.some(lastingRefusal));

/**
 * For a drain of our own. A node whose budgets our updates use up waits uncordoned until they are over. A node whose budgets allow nothing
 * by themselves gets a turn to be cordoned: some operators (Longhorn, CloudNativePG, KubeVirt) lift their budget only then.
 */
export function budgetBlocker(rollout: RolloutContext, each: RolloutNode): Blocker | undefined {
  if (each.selection === 'handed-over') return budgetBlockerOfHandOver(rollout.disruptions, each.name);
  if (each.settings.isDrainForced === true) return undefined;
  const waiting = deadlockOf(rollout, each) ?? usedByUpdates(rollout, each);
  if (waiting !== undefined) return waiting;
  const refusing = refusingBudget(rollout, each);
  if (refusing === undefined) return restingOrShort(rollout, each);
  return rollout.nodeToTry() === each ? undefined : waitingForTurn(rollout, each, refusing);
}

/** Such a node gets no turn: every attempt would take pods down for nothing. In a manual pool, the selection is a request to try. */
function deadlockOf({ disruptions }: RolloutContext, each: RolloutNode): Blocker | undefined {
  if (isByPerson(each) && each.phase === 'Selected') return undefined;
  const blocker = disruptions
    .on(each.name)
    .map((eviction) => eviction.deadlock && disruptions.standing(eviction))
    .find(Boolean);
  return blocker && blocked('DRAIN_IMPOSSIBLE', causeOf(blocker), { help: helpFor(each.settings, blocker) });
}

/** How long after an update its evicted pods may take to become ready again. */
const recoveryMilliseconds = 30 * minute;

function usedByUpdates(rollout: RolloutContext, { name }: RolloutNode): Blocker | undefined {
  const { disruptions, updatesAround, now } = rollout;
  const short = disruptions.short(name);
  if (short === undefined) return undefined;
  const { running, endedAfter } = updatesAround();
  if (running.length > 0) {
    const cause = `its disruption budget ${short.budget} has no room while these nodes are updated: ${running.slice(0, 5).join(', ')}`;
    const lasting = disruptions.on(name).find(outlastsUpdates)?.blocker;
    return blocked('BUDGET_IN_USE', lasting === undefined ? `pod ${short.pod}: ${cause}` : causeOf(lasting), { help: lasting?.help });
  }
  // Pods that are tied to a node start only once it is released, so an update uses their budget for longer than it holds its slot.
  for (const { blocker, since } of disruptions.blockedOn(name)) {
    const update = blocker.code === 'BUDGET_USED_UP' && since !== undefined ? endedAfter(since) : undefined;
    if (update === undefined || Date.parse(now) >= update.ended + recoveryMilliseconds) continue;
    const until = isoTime(update.ended + recoveryMilliseconds);
    const cause = `pod ${blocker.pod}: its disruption budget ${blocker.budgets[0]} has not recovered from the update of ${update.name}`;
    return blocked('BUDGET_IN_USE', cause, { help: `the node waits at most until ${until}`, until });
  }
  return undefined;
}

export function updatesAround({ nodes, slots, cluster }: Pool): UpdatesAround {
  // A failed node keeps its slot until a person acts, so it is not waited for.
  const failed = new Set(nodes.filter(({ phase }) => phase === 'Failed').map(({ name }) => name));
  const finished = nodes
    .flatMap(({ name, phase, marks: found }) => {
      const times = phase === 'Idle' ? lastUpdateTimes(found) : undefined;
      return times === undefined ? [] : [{ name, ...times }];
    })
    .sort((a, b) => b.ended - a.ended);
  const found = new Map<string, (typeof finished)[number] | undefined>();
  const covering = (time: number) => finished.find(({ begun, ended }) => time >= begun - clocksDifferByMilliseconds && time <= ended);
  return {
    running: [...[...slots.keys()].filter((name) => !failed.has(name)), ...(cluster.awayElsewhere ?? [])].sort(),
    endedAfter: (time) => (found.has(time) ? found : found.set(time, covering(Date.parse(time)))).get(time),
  };
}

/**
 * A budget that the node's own drain used up opens again as soon as the node is given back. The node rests all the same, unless its
 * budgets now let all its pods leave at once.
 */
function restingOrShort({ disruptions, now }: RolloutContext, { name, node }: RolloutNode): Blocker | undefined {
  const refusal = refusalOf(node);
  if (refusal !== undefined && restsUntil(refusal) > Date.parse(now) && disruptions.exceedsBudget(name)) {
    const cause = `${refusal.reason}; given back at ${refusal.at}, retried after ${isoTime(restsUntil(refusal))}`;
    return blocked('DRAIN_IMPOSSIBLE', cause, {
      help: 'allow as many disruptions as the budget has pods on the node',
      until: isoTime(restsUntil(refusal)),
    });
  }
  const short = disruptions.short(name);
  return short && blocked('BUDGET_IN_USE', `pod ${short.pod}: its disruption budget ${short.budget} ${tooLittleRoom}`);
}

const refusingBudget = ({ disruptions }: RolloutContext, { name }: RolloutNode): DrainBlocker | undefined =>
  disruptions
    .on(name)
    .map((eviction) =>
      eviction.blocker?.code === 'BUDGET_USED_UP' ? eviction.blocker : eviction.blocker && disruptions.standing(eviction),
    )
    .find(Boolean);

export const helpFor = ({ howToForce }: RolloutNode['settings'], { help }: DrainBlocker): string =>
  howToForce === undefined ? help : `${help}, or ${howToForce}`;

function waitingForTurn({ now }: RolloutContext, each: RolloutNode, blocker: DrainBlocker): Blocker {
  const refusal = refusalOf(each.node);
  const rests = refusal !== undefined && restsUntil(refusal) > Date.parse(now);
  const turn =
    refusal === undefined
      ? 'the drain is tried last, in case an operator lifts the budget then'
      : `given back at ${refusal.at}, retried ${rests ? `after ${isoTime(restsUntil(refusal))}` : 'when no other node can be updated'}`;
  return blocked('DRAIN_IMPOSSIBLE', `${causeOf(blocker)}; ${turn}`, {
    help: helpFor(each.settings, blocker),
    until: rests ? isoTime(restsUntil(refusal)) : undefined,
  });
}

/** The one node that is cordoned although a budget allows nothing: the longest rested, once no other node can be updated. */
export function nodeToTry(rollout: RolloutContext): RolloutNode | undefined {
  const { nodes, record, now } = rollout;
  if (nodes.some((each) => hasSlot(rollout, each) && each.phase !== 'Failed')) return undefined;
  const isRefused = (each: RolloutNode): boolean => each.settings.isDrainForced !== true && refusingBudget(rollout, each) !== undefined;
  const isOut = (each: RolloutNode): boolean =>
    each.settings.isDrainForced !== true &&
    (deadlockOf(rollout, each) ?? (isRefused(each) ? undefined : restingOrShort(rollout, each))) !== undefined;
  const waiting = nodes.filter(
    (each) =>
      (each.phase === 'Selected' || (each.phase === 'Candidate' && !isByPerson(each))) &&
      needsSlot(rollout, each) &&
      groupOf(rollout, each).free > 0 &&
      zoneOf(each.node) === (record?.progress?.zone ?? zoneOf(each.node)) &&
      rollout.obstacleOf(each) === undefined &&
      !isOut(each),
  );
  if (!waiting.every(isRefused)) return undefined;
  const rested = waiting.flatMap((each) => {
    const refusal = refusalOf(each.node);
    return refusal !== undefined && restsUntil(refusal) > Date.parse(now) ? [] : [{ each, key: `${refusal?.at ?? ''} ${each.name}` }];
  });
  return rested.sort((a, b) => (a.key < b.key ? -1 : 1))[0]?.each;
}

/** Those nodes, in order, whose pods find room in their budgets beside each other. Only nodes that `take` accepts use up room. */
export function fitting<N extends RolloutNode>(
  { disruptions }: RolloutContext,
  nodes: readonly N[],
  take: (each: N) => boolean = () => true,
): N[] {
  const reservations = disruptions.reservations();
  let isFirst = true;
  return nodes.filter((each) => {
    // The first has been checked already, and may be forced or have its turn to be tried.
    if ((!isFirst && reservations.shortage(each.name) !== undefined) || !take(each)) return false;
    reservations.reserve(each.name);
    isFirst = false;
    return true;
  });
}
