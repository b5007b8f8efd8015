import { marks } from '@gardener-inplace/api';
import { causeOf, type DrainBlocker } from '../drain/budgets.js';
import { tooLittleRoom } from '../drain/evictions.js';
import type { StepContext } from '../drivers/machines/context.js';
import { hasSlot, type Member } from '../drivers/machines/view.js';
import { refusalOf, restsUntil } from '../node/history.js';
import { nameOf } from '../objects/helpers.js';
import { isoTime } from '../objects/time.js';
import type { PassedOver } from './gates.js';

/**
 * Why a node waits for the disruption budgets of its pods. One whose budgets our own updates use up waits uncordoned until they are over.
 * One whose budgets allow nothing by themselves gets a turn to be cordoned and asked: some operators (Longhorn, CloudNativePG, KubeVirt)
 * lift theirs only then.
 */
export function heldByBudget(member: Member, context: StepContext): PassedOver | undefined {
  const { disruptions } = context;
  if (member.node === undefined || isForced(member)) return undefined;
  const deadlock = deadlockOf(member, context);
  if (deadlock !== undefined) return deadlock;
  const short = disruptions.short(nameOf(member.node));
  const updated = short === undefined ? [] : nodesInUpdate(context);
  if (short !== undefined && updated.length > 0) {
    const away = updated.sort().slice(0, 5).join(', ');
    return {
      code: 'BUDGET_IN_USE',
      detail: `pod ${short.pod}: its disruption budget ${short.budget} has no room while these nodes are updated: ${away}`,
    };
  }
  const recovery = short && awaitedRecovery(nameOf(member.node), context);
  if (recovery !== undefined) return { code: 'BUDGET_IN_USE', detail: recovery };
  const blocked = blockedFor(member, context);
  if (blocked === undefined) return heldAlthoughOpen(member, context);
  return context.asked() === member ? undefined : { code: 'DRAIN_IMPOSSIBLE', detail: whyNotAsked(member, blocked, context) };
}

/** Such a node gets no turn: every attempt would take pods down for nothing. In a manual pool, the selection is a request to try. */
function deadlockOf(member: Member, { disruptions }: StepContext): PassedOver | undefined {
  if (!member.deployment.isAuto && member.phase === 'Selected') return undefined;
  const blocker = disruptions
    .on(nameOf(member.node!))
    .map((eviction) => eviction.deadlock && disruptions.standing(eviction))
    .find(Boolean);
  return blocker && { code: 'DRAIN_IMPOSSIBLE', detail: `${causeOf(blocker)}; ${helpFor(member, blocker)}` };
}

/**
 * A budget that the node's own drain used up opens again as soon as the node is given back. The node rests all the same, unless its
 * budgets now let all its pods leave at once.
 */
function heldAlthoughOpen({ node }: Member, { disruptions, now }: StepContext): PassedOver | undefined {
  const refusal = refusalOf(node);
  if (refusal !== undefined && restsUntil(refusal) > Date.parse(now) && disruptions.exceedsBudget(nameOf(node!))) {
    const detail = `${refusal.reason}; given back at ${refusal.at}, retried after ${isoTime(restsUntil(refusal))}`;
    return { code: 'DRAIN_IMPOSSIBLE', detail: `${detail}; allow as many disruptions as the budget has pods on the node` };
  }
  const short = disruptions.short(nameOf(node!));
  return short && { code: 'BUDGET_IN_USE', detail: `pod ${short.pod}: its disruption budget ${short.budget} ${tooLittleRoom}` };
}

function nodesInUpdate({ view }: StepContext): string[] {
  // A failed node keeps its slot until a person acts: nobody may wait for that.
  const failed = new Set(view.members.filter(({ phase }) => phase === 'Failed').map(({ node }) => node?.metadata?.name));
  return [...[...view.slots.keys()].filter((name) => !failed.has(name)), ...(view.snapshot.awayElsewhere ?? [])];
}

/** How long after an update its evicted pods may take to become ready again. */
const recoveryMilliseconds = 30 * 60_000;

/** Pods that are bound to a node only start once it is given back, so an update uses their budget for longer than it holds its slot. */
function awaitedRecovery(node: string, { disruptions, now }: StepContext): string | undefined {
  for (const { blocker, since } of disruptions.blockedOn(node)) {
    const update = blocker.code === 'BUDGET_USED_UP' && since !== undefined ? disruptions.updateAt(since) : undefined;
    if (update === undefined || Date.parse(now) >= update.ended + recoveryMilliseconds) continue;
    const until = isoTime(update.ended + recoveryMilliseconds);
    return `pod ${blocker.pod}: its disruption budget ${blocker.budgets[0]} has not recovered from the update of ${update.node}; the node waits at most until ${until}`;
  }
  return undefined;
}

const isForced = ({ machine }: Member): boolean => machine.metadata?.labels?.[marks.forceDrain]?.toLowerCase() === 'true';

/** The pod for which a node has to wait for its turn to be asked. */
function blockedFor({ node }: Member, { disruptions }: StepContext): DrainBlocker | undefined {
  return disruptions
    .on(nameOf(node!))
    .map((eviction) =>
      eviction.blocker?.code === 'BUDGET_USED_UP' ? eviction.blocker : eviction.blocker && disruptions.standing(eviction),
    )
    .find(Boolean);
}

const helpFor = ({ machine }: Member, { help }: DrainBlocker): string =>
  `${help}, or label machine ${nameOf(machine)} ${marks.forceDrain}=True`;

function whyNotAsked(member: Member, blocker: DrainBlocker, { now }: StepContext): string {
  const refusal = refusalOf(member.node);
  const [what, help] = [causeOf(blocker), helpFor(member, blocker)];
  if (refusal === undefined) return `${what}; the drain is tried last, in case an operator lifts the budget then; ${help}`;
  const next = restsUntil(refusal);
  const again = next > Date.parse(now) ? `retried after ${isoTime(next)}` : 'retried when no other node can be updated';
  return `${what}; given back at ${refusal.at}, ${again}; ${help}`;
}

/**
 * The one node that is cordoned although a budget allows nothing: only when no node is being updated and no other could be. The longest
 * rested first.
 *
 * @param waiting members that nothing else keeps from being updated
 */
export function nextAsked(context: StepContext, waiting: readonly Member[]): Member | undefined {
  const { view, now } = context;
  if (view.members.some((member) => hasSlot(view, member) && member.phase !== 'Failed')) return undefined;
  const isBlocked = (member: Member): boolean => !isForced(member) && blockedFor(member, context) !== undefined;
  const isOut = (member: Member): boolean =>
    !isForced(member) && (deadlockOf(member, context) ?? (isBlocked(member) ? undefined : heldAlthoughOpen(member, context))) !== undefined;
  const others = waiting.filter((member) => !isOut(member));
  if (!others.every(isBlocked)) return undefined;
  const rested = others.flatMap((member) => {
    const refusal = refusalOf(member.node);
    return refusal !== undefined && restsUntil(refusal) > Date.parse(now)
      ? []
      : [{ member, key: `${refusal?.at ?? ''} ${nameOf(member.node!)}` }];
  });
  return rested.sort((a, b) => (a.key < b.key ? -1 : 1))[0]?.member;
}
