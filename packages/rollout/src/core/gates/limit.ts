// The pool's limit, `maxUnavailable`: how large it is, which nodes use it up, and what users are
// told when no slot is free.
import { type IntOrString, resolveIntOrPercent } from '@gardener-inplace/api';
import { blocked, type Blocker, retryAdvice } from '../../objects/blocker.js';
import { listed } from '../../objects/helpers.js';
import { reasons } from '../../objects/reasons.js';
import type { PoolPolicy } from '../../policy/policy.js';
import type { RolloutNode } from '../node.js';
import { hasSlotInPool } from '../observe/nodes.js';
import { isJustBack } from '../observe/unreleased-slots.js';
import { takesNoSlot } from '../record/set-aside.js';
import type { Budget, NodeGroup, RolloutContext } from '../types.js';

interface LimitCounts extends Pick<Budget, 'replicas' | 'maxUnavailable' | 'selected'> {
  /** The nodes that are in service without a slot, or are set aside. */
  readonly available: number;
  /** How many nodes beyond `replicas` are wanted during the rollout. Default: 0. */
  readonly wantedSurge?: number;
  /** How many nodes are about to be deleted. Default: 0. */
  readonly leaving?: number;
}

/** Nodes that are down or being updated use the limit up, and available surge nodes add to it. */
export function computeLimitUse({
  replicas,
  maxUnavailable,
  selected,
  available,
  wantedSurge = 0,
  leaving = 0,
}: LimitCounts): Budget {
  const spare = Math.max(0, available + selected - replicas);
  const down = Math.max(0, replicas - available - selected);
  const surge = Math.min(wantedSurge, spare);

  // A node that may be deleted in the same plan adds no slot.
  const remainingSurge = Math.min(surge, Math.max(0, spare - leaving));
  const free = Math.max(0, maxUnavailable + remainingSurge - selected - down);

  return { replicas, maxUnavailable, surge, selected, down, free };
}

/**
 * The most nodes that may be unavailable at once in a pool without Machines. Their slots have to
 * fit into an annotation.
 */
export const maxSlots = 200;

/** Returns the limit of a pool that has only the policy to go by. */
export function resolvePolicyLimit({ maxUnavailable = 1 }: PoolPolicy, size: number): number {
  // A percentage above zero is not rounded down to zero, because the pool would never move.
  const isAboveZero = Number.parseInt(String(maxUnavailable), 10) > 0;
  const limit = Math.max(isAboveZero ? 1 : 0, resolveLimit(maxUnavailable, size));
  return Math.min(limit, maxSlots);
}

/** Returns how many nodes that users have selected may be updated at once, without Machines. */
export function resolveManualLimit(policy: PoolPolicy, size: number): number {
  return policy.manualMaximumParallel ?? resolvePolicyLimit(policy, size);
}

/**
 * Returns how many nodes that users have selected may be updated at once. Gardener has no such
 * limit, so a Shoot's pool has one only if its policy sets it.
 */
export function manualLimitOf({ driver, policy }: RolloutContext): number {
  return driver.manualLimit ?? policy.manualMaximumParallel ?? Infinity;
}

/** Turns a number or a percentage into nodes, rounded down. An unreadable value counts as 0. */
export function resolveLimit(value: IntOrString | undefined, total: number): number {
  const resolved = resolveIntOrPercent(value ?? 0, total, 'down');
  return resolved.ok ? Math.max(0, resolved.value) : 0;
}

/**
 * Whether a waiting node needs no free slot: it counts against the limits of its pool and its group
 * already, and the other unavailable nodes leave it that slot.
 */
export function isAlreadyCounted(rollout: RolloutContext, member: RolloutNode): boolean {
  if (member.isAvailable) return false;
  return (
    hasSlotForUnavailableNode(rollout.driver.limit) &&
    nodeGroupOf(rollout, member).coversUnavailable
  );
}

/** Whether a node that is unavailable would have a slot if it were not counted itself. */
export function hasSlotForUnavailableNode({
  maxUnavailable,
  selected,
  down,
  free,
}: Budget): boolean {
  if (free > 0) return true;
  if (down > 0) return selected + down <= maxUnavailable;

  // A surge node stands in for the unavailable one, which therefore does not count as `down`.
  return selected === 0;
}

/** The only group of a pool whose driver has none. It adds no limit to that of the pool. */
const wholePool: NodeGroup = {
  free: Infinity,
  coversUnavailable: true,
  remaining: Infinity,
  blocker: undefined,
};

export const nodeGroupOf = ({ driver }: RolloutContext, member: RolloutNode): NodeGroup =>
  driver.groupOf?.(member) ?? wholePool;

/** A node that is set aside does not count, unless it is being deleted. */
export const isExemptFromLimits = ({ setAside }: RolloutContext, member: RolloutNode): boolean =>
  !member.isBeingDeleted && takesNoSlot(setAside, member.name);

/** Lists the nodes whose slots count against `manualLimitOf`. */
export const listSlotHolders = ({ slots, setAside }: RolloutContext): readonly string[] =>
  [...slots.keys()].filter((name) => !takesNoSlot(setAside, name));

/** Blocks the pool if none of the candidates can get a slot. */
export function noFreeSlotBlocker(
  rollout: RolloutContext,
  candidates: readonly RolloutNode[],
): Blocker<'NO_FREE_SLOT'> | undefined {
  const { limit, describeOutages } = rollout.driver;

  const hasFreeSlot =
    limit.free > 0 && candidates.some((member) => nodeGroupOf(rollout, member).free > 0);
  if (hasFreeSlot) return undefined;
  if (candidates.some((member) => isAlreadyCounted(rollout, member))) return undefined;

  const holders = rollout.nodes
    .filter((member) => hasSlotInPool(rollout, member) && !isExemptFromLimits(rollout, member))
    .map((member) => toSlotHolder(member, rollout.now));
  return limitUsedUp(limit, holders, describeOutages());
}

interface SlotHolder {
  readonly name: string;
  /** Its update failed, so waiting does not free the slot. */
  readonly needsRetry: boolean;
  /** It is not Ready, and no running update explains that. */
  readonly isDown?: boolean;
  /** What the message says about it, in place of "failed" or "being updated". */
  readonly detail?: string | undefined;
}

function toSlotHolder(member: RolloutNode, now: string): SlotHolder {
  return {
    name: member.name,
    isDown: isDownOutsideUpdate(member, now),
    needsRetry: member.phase === 'Failed',
    detail: member.phase === 'Idle' ? 'about to count as available' : undefined,
  };
}

/** Whether a node with a slot is not Ready before its update, or still not Ready after it. */
export function isDownOutsideUpdate(member: RolloutNode, now: string): boolean {
  if (member.isReady) return false;
  if (member.phase === 'Draining') return true;
  return member.phase === 'Succeeded' && !isJustBack(member, Date.parse(now));
}

export type Limit = Pick<Budget, 'maxUnavailable' | 'surge'>;

/** Builds the blocker that names the nodes that hold the slots, and those that are down. */
export function limitUsedUp(
  limit: Limit,
  holders: readonly SlotHolder[],
  down: readonly string[],
): Blocker<'NO_FREE_SLOT'> {
  const isUnused = holders.length === 0 && down.length === 0;
  if (isUnused && limit.maxUnavailable + limit.surge === 0) return reasons.noLimit;

  const nodes = listed([...holders.map(holderText), ...down]);
  const cause = `${limitText(limit)} is used up by ${nodes}`;

  const failed = holders.filter(({ needsRetry }) => needsRetry).map(({ name }) => name);
  if (failed.length === 1) return blocked('NO_FREE_SLOT', cause, retryAdvice(failed[0]));
  if (failed.length > 1) return blocked('NO_FREE_SLOT', cause, retryAdvice());

  if (down.length > 0 || holders.some(({ isDown }) => isDown)) {
    return blocked('NO_FREE_SLOT', cause, {
      help: 'repair or uncordon the nodes that are down, set them aside, replace them, or raise maxUnavailable',
    });
  }

  // Only running updates use the limit, which is the ordinary state of a rollout.
  return blocked('NO_FREE_SLOT', cause, { shownAs: 'QUEUED' });
}

export function limitText({ maxUnavailable, surge }: Limit): string {
  const surgeText = surge > 0 ? `, plus a surge of ${surge}` : '';
  return `maxUnavailable (${maxUnavailable}${surgeText})`;
}

function holderText({ name, needsRetry, detail }: SlotHolder): string {
  const state = needsRetry ? 'failed' : 'being updated';
  return `${name} (${detail ?? state})`;
}
