// Decides which slots the pool's record holds next, and which nodes are claimed once that record is
// stored. The gates choose the nodes that start. This step adds the claims that a crash, a pause or
// another orchestrator has left unwritten, and removes the slots that are no longer in use.
import { isControlPlaneNode } from '@gardener-inplace/api/internal';
import { type Phase, transitionFor } from '@gardener-inplace/node-state';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import { claimTime } from '../../node/history.js';
import { refusesWrites } from '../../objects/reasons.js';
import { minute } from '../../objects/time.js';
import type { Write } from '../../objects/write.js';
import { controlPlaneBlocker, requireControlPlaneNodes, winsTie } from '../gates/control-plane.js';
import type { RolloutNode } from '../node.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import type { Starts } from '../outcome.js';
import type { RolloutProgress } from '../record/progress.js';
import type { PoolRecord, Slot } from '../record/record.js';
import { isDrainLeftToMachineController, markNode, type UpdateContext } from './driver.js';
import { choosePendingClaimTime, isClaimPending } from './pending-claims.js';
import { reviewSlots } from './slot-review.js';
import { isTooLate } from './slot-withdrawal.js';

/**
 * If several pools grant slots to control plane nodes at once, one node wins the tie. It keeps its
 * slot without a claim for this long. The other pools withdraw their slots within moments, unless
 * they are paused.
 */
const tieTimeoutMilliseconds = minute;

/** How many new failures a plan describes. The record holds all of them. */
const maxDescribedFailures = 3;

/** A slot that is granted now, with the write that claims its node. */
export interface Grant<N extends RolloutNode = RolloutNode> {
  readonly member: N;
  readonly slot: Slot;
  /** The write that claims the node. The list is empty if the node refuses writes. */
  readonly writes: readonly Write[];
}

/**
 * What the driver has to store, and which nodes it claims afterwards. The record must be stored
 * first. A crash in between then leaves a slot that the next plan takes up, and never a claim that
 * is missing from the record.
 */
export interface Selection<N extends RolloutNode = RolloutNode> {
  /**
   * The slots that are being closed, by node name, each with the request that rules out a late
   * claim for it. A slot may leave the record once its request has succeeded.
   */
  readonly closing: ReadonlyMap<string, Write>;
  /** The slots that stay in the record, and the new ones. */
  readonly selected: PoolRecord['selected'];
  /** The progress to store together with the slots. */
  readonly progress: RolloutProgress | undefined;
  /** The nodes to claim: first those whose claim was pending, then those that start now. */
  readonly grants: readonly Grant<N>[];
  /** Messages about the degraded or lost nodes that this record is the first to count as failed. */
  readonly failures: readonly string[];
  /** The nodes whose health the selection depends on. See `Decision.reliesOn`. */
  readonly reliesOn: readonly string[];
}

/** What a plan does about the pending claims. A claim that has to wait is in neither list. */
interface PendingClaims<N extends RolloutNode> {
  /** The claims that are written now. */
  readonly grants: readonly Grant<N>[];
  /** The nodes that lose their slot instead. */
  readonly withdrawn: ReadonlySet<N>;
}

interface SelectionOptions {
  /**
   * Pass false to only bring the record's slots up to date. No node is claimed then, and the
   * progress stays as it is stored. Default: true.
   */
  readonly mayGrant?: boolean;
}

/**
 * Decides the next slots and claims of a pool. A paused pool claims no node, but its progress is
 * still brought up to date.
 */
export function selectNodes<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  { mayGrant = true }: SelectionOptions = {},
): Selection<N> {
  const mayClaim = mayGrant && !rollout.isPaused;
  const pending: PendingClaims<N> = mayClaim
    ? decidePendingClaims(rollout)
    : { grants: [], withdrawn: new Set() };

  // Undefined if the gates are not asked. The stored progress then stays as it is.
  const starts = mayGrant && isRolloutUnderWay(rollout) ? rollout.starts() : undefined;
  const newGrants = mayClaim && starts !== undefined ? grantNewSlots(rollout, starts) : [];
  const grants = [...pending.grants, ...newGrants];
  const reliesOn = listNodesReliedOn(rollout, starts, grants);

  const { kept, closing } = reviewSlots(rollout, pending.withdrawn);
  const selected = new Map(kept);
  for (const { member, slot } of grants) selected.set(member.name, slot);

  return {
    closing,
    selected: Object.fromEntries(selected),
    progress: starts === undefined ? rollout.record?.progress : starts.progress,
    grants,
    failures: starts === undefined ? [] : describeNewFailures(rollout, starts),
    reliesOn,
  };
}

const isRolloutUnderWay = ({ record, nodes }: UpdateContext): boolean =>
  record?.progress !== undefined || nodes.some(({ phase }) => phase !== 'Idle');

/** Decides for each pending claim whether it is written now, has to wait, or loses its slot. */
function decidePendingClaims<N extends RolloutNode>(rollout: UpdateContext<N>): PendingClaims<N> {
  const pending = rollout.nodes
    .filter((member) => isClaimPending(rollout, member))
    .map((member) => grantSlot(rollout, member, choosePendingClaimTime(rollout, member)));
  const blockedByControlPlane = pending.filter(({ member }) => wouldRiskQuorum(rollout, member));

  const grants: Grant<N>[] = [];
  const withdrawn = new Set<N>();
  for (const grant of pending) {
    if (isTooLate(rollout, grant.member, grant.slot)) {
      withdrawn.add(grant.member);
    } else if (!blockedByControlPlane.includes(grant)) {
      grants.push(grant);
    } else if (!keepsSlotInTie(rollout, grant)) {
      withdrawn.add(grant.member);
    }
  }
  return { grants, withdrawn };
}

/**
 * Whether a control plane node must not begin its drain, because etcd could lose its majority. A
 * node whose update has already begun is not held back here.
 */
const wouldRiskQuorum = (rollout: UpdateContext, member: RolloutNode): boolean =>
  !holdsSlot(member.phase) && controlPlaneBlocker(rollout, member) !== undefined;

/**
 * Whether a blocked control plane node keeps its slot, without a claim, until the others have lost
 * theirs. Pools that store such slots at the same moment block each other. If they all withdrew
 * their slots, they could collide again for ever.
 */
function keepsSlotInTie(rollout: UpdateContext, { member, slot }: Grant): boolean {
  const isSlotRecent = Date.parse(rollout.now) < Date.parse(slot.since) + tieTimeoutMilliseconds;
  if (!isSlotRecent) return false;

  const controlPlane = rollout.controlPlane();
  return controlPlane !== undefined && winsTie(controlPlane, member.name);
}

/** Grants a slot to each node that the gates let start, in the order that they chose. */
function grantNewSlots<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  starts: Starts,
): readonly Grant<N>[] {
  // Most plans start no node, and need not index the pool.
  if (starts.start.length === 0) return [];

  const membersByName = new Map(rollout.nodes.map((member) => [member.name, member]));
  return starts.start
    .map((name) => membersByName.get(name))
    .filter((member) => member !== undefined)
    .map((member) => grantSlot(rollout, member, claimTime(member.marks, rollout.now)));
}

/**
 * Builds a node's slot, and the write that claims the node. The node must have a target.
 *
 * @param since the start time of the slot and of the claim, in RFC 3339
 */
function grantSlot<N extends RolloutNode>(
  rollout: UpdateContext<N>,
  member: N,
  since: string,
): Grant<N> {
  const claim = { target: member.target!, since };
  const slot = { uid: member.node.metadata?.uid ?? '', ...claim };
  if (refusesWrites(rollout.cluster, member.name)) return { member, slot, writes: [] };

  const phase = choosePhaseToClaimFrom(rollout, member);
  const event = holdsSlot(phase) ? 'taken-over' : 'slot-granted';
  const effects = transitionFor(phase, event, 'orchestrator')?.then ?? [];
  return { member, slot, writes: markNode(rollout, member, effects, { claim }) };
}

/** Chooses the phase whose row in the table of transitions has the right effects for the claim. */
function choosePhaseToClaimFrom(rollout: UpdateContext, member: RolloutNode): Phase {
  // If no machine controller continues a drain that Gardener began, we drain from the beginning.
  if (member.phase === 'Draining' && !isDrainLeftToMachineController(rollout, member)) {
    return 'Selected';
  }

  // The table has no `taken-over` row for `Updating`. The one for `Ready` lets the agent go on.
  if (member.phase === 'Updating') return 'Ready';
  return member.phase;
}

/**
 * Lists the nodes whose health the selection depends on. A control plane node may be claimed only
 * while the others are healthy, so its claim depends on the whole control plane.
 */
function listNodesReliedOn(
  rollout: UpdateContext,
  starts: Starts | undefined,
  grants: readonly Grant[],
): readonly string[] {
  const names = new Set(starts?.reliesOn);
  if (grants.some((grant) => isControlPlaneNode(grant.member.node))) {
    for (const name of requireControlPlaneNodes(rollout)) names.add(name);
  }
  return [...names];
}

/** Describes the degraded or lost nodes that count as failed now, but not in the stored record. */
function describeNewFailures({ record }: UpdateContext, starts: Starts): readonly string[] {
  const storedNodes = record?.progress?.tracked ?? [];
  const alreadyFailed = new Set(
    storedNodes.filter(({ hasFailed }) => hasFailed).map(({ name }) => name),
  );

  return [...starts.unreleasedSlots]
    .filter(([name, { isFailed }]) => isFailed && !alreadyFailed.has(name))
    .slice(0, maxDescribedFailures)
    .map(([name, unreleasedSlot]) => unreleasedSlotBlocker(name, unreleasedSlot).detail);
}
