// Decides which of the existing slots stay in the pool's record.
//
// An unused slot cannot simply be removed. A former leader may already have sent its claim, and if
// that claim landed after the slot had gone to another node, the pool would exceed
// `maxUnavailable`. So the slot is closed first, by a request that rules a late claim out.
import { marks, type Node, resources } from '@gardener-inplace/api';
import {
  holdsSlot,
  isUpdatedByGardenlet,
  poolNamedIn,
  readMarks,
} from '@gardener-inplace/node-state/internal';
import { nameOf } from '../../objects/helpers.js';
import { annotateNode, type Write } from '../../objects/write.js';
import type { RolloutNode } from '../node.js';
import { type Slot, slotId } from '../record/record.js';
import type { UpdateContext } from './driver.js';
import { isSlotNeeded } from './pending-claims.js';

/** What becomes of the slots, by node name. A slot in neither map leaves the record at once. */
interface SlotReview {
  /** The slots that stay in the record. */
  readonly kept: ReadonlyMap<string, Slot>;
  /** For each slot that is being closed, the request that must succeed before the slot is free. */
  readonly closing: ReadonlyMap<string, Write>;
}

/** A slot, and what is known about the Node that has its name. */
interface ObservedSlot {
  readonly slot: Slot;
  readonly node: Node;
  /** Whether an update is using the slot, or is still going to. */
  readonly isInUse: boolean;
  /** Whether this plan has decided not to claim the node for the slot. */
  readonly isWithdrawn: boolean;
  /** Whether the node has left the pool, and has a claim for another target than the slot's. */
  readonly isClaimedElsewhere: boolean;
}

type SlotAction =
  /** The slot stays in the record. */
  | 'keep'
  /** The slot leaves the record after a write to its node. */
  | 'close'
  /** The slot leaves the record without a write to its node. */
  | 'drop';

/**
 * Decides for each slot whether it is kept, closed or dropped.
 *
 * @param withdrawn the nodes that lose the slot that they have not used
 */
export function reviewSlots(
  rollout: UpdateContext,
  withdrawn: ReadonlySet<RolloutNode>,
): SlotReview {
  const membersByName = indexMembersWithSlot(rollout);
  const kept = new Map<string, Slot>();
  const closing = new Map<string, Write>();

  for (const [name, slot] of rollout.slots) {
    const member = membersByName.get(name);
    const observed =
      member === undefined
        ? observeSlotOutsidePool(rollout, name, slot)
        : observeSlotOfMember(rollout, member, slot, withdrawn);
    if (observed === undefined) {
      closing.set(name, confirmNodeIsGone(name, slot));
      continue;
    }

    const action = decideSlotAction(rollout, observed);
    if (action === 'keep') kept.set(name, slot);
    if (action === 'close') closing.set(name, closeSlot(observed.node, slot));
  }
  return { kept, closing };
}

function indexMembersWithSlot({ nodes, slots }: UpdateContext): ReadonlyMap<string, RolloutNode> {
  if (slots.size === 0) return new Map();

  const members = nodes.filter(({ name }) => slots.has(name));
  return new Map(members.map((member) => [member.name, member]));
}

function observeSlotOfMember(
  rollout: UpdateContext,
  member: RolloutNode,
  slot: Slot,
  withdrawn: ReadonlySet<RolloutNode>,
): ObservedSlot {
  return {
    slot,
    node: member.node,
    isInUse: holdsSlot(member.phase) || isSlotNeeded(rollout, member, slot),
    isWithdrawn: withdrawn.has(member),
    isClaimedElsewhere: false,
  };
}

/**
 * Observes the slot of a node that has left the pool. Such a node gets no new claim from us, so its
 * slot is in use only if it has a claim already. Returns undefined if no Node has that name.
 */
function observeSlotOutsidePool(
  { cluster }: UpdateContext,
  name: string,
  slot: Slot,
): ObservedSlot | undefined {
  const node = cluster.nodes.find((each) => nameOf(each) === name);
  if (node === undefined) return undefined;

  const { claim } = readMarks(node);
  return {
    slot,
    node,
    isInUse: claim !== undefined,
    isWithdrawn: false,
    isClaimedElsewhere: claim !== undefined && claim.target !== slot.target,
  };
}

function decideSlotAction(rollout: UpdateContext, observed: ObservedSlot): SlotAction {
  const { slot, node, isInUse, isWithdrawn } = observed;
  if (belongsToOtherPool(rollout, observed)) return 'drop';
  if (isWithdrawn) return 'close';

  // The Node has registered again. A claim for the earlier Node cannot land on the new one.
  if (node.metadata?.uid !== slot.uid) return 'drop';
  if (isInUse) return 'keep';

  // Closing the slot takes a write, and we must not write to a node while gardenlet updates it.
  return isUpdatedByGardenlet(node) ? 'keep' : 'close';
}

/**
 * Whether another InPlacePool is responsible for the slot. Either that pool has taken the node
 * over, or it has made the claim that the slot was recorded for, and closes the slot itself.
 */
function belongsToOtherPool({ kind, id }: UpdateContext, observed: ObservedSlot): boolean {
  if (!kind.sharesNodes) return false;
  if (observed.isClaimedElsewhere) return true;

  const isForOtherPool = poolNamedIn(observed.slot.target) !== poolNamedIn(id);
  return isForOtherPool && !observed.isInUse;
}

/**
 * Builds the write that notes on the node that the slot has ended. A claim applies only to the
 * resourceVersion that it was planned for, so after this write a late claim fails with a conflict.
 */
const closeSlot = (node: Node, slot: Slot): Write =>
  annotateNode(node, { [marks.lastUpdate]: slotId(slot) });

/**
 * Builds the live read that shows that the slot's Node no longer exists. A stale cache may lack a
 * Node that does exist, and that is being updated.
 */
const confirmNodeIsGone = (name: string, slot: Slot): Write => ({
  store: 'target',
  resource: resources.nodes,
  object: { name },
  verb: 'check-gone',
  uid: slot.uid,
});
