// Keeps the slots in a conductor's record. Before a plan, `syncRecord` brings them up to date with
// the nodes. After the gates have decided, `updateSlots` adds what the plan does.
import { maxSlots } from '../../core/gates/limit.js';
import { type SetAsideNodes, takesNoSlot } from '../../core/record/set-aside.js';
import { conductedSince } from '../../node/other-programs.js';
import { minute } from '../../objects/time.js';
import { isSameNode, isUnavailable, isWaiting, type ObservedNode } from './observe.js';
import type { ConductedUpdate, ConductorSlot } from './record-slot.js';
import { type ConductorRecord, isRunning } from './record.js';
import { followFailure, type SlotClock } from './slot-failure.js';

/**
 * A slot is foreign if something other than a conductor has selected its node. Its `foreignRound`
 * is 1 for the first such nodes, 2 for those that follow them, and so on. A user selects a node now
 * and then, but this many rounds in a row point to a controller.
 */
const roundsOfAutomaticPool = 3;
/** How long such selections must have stopped before the pool counts as manual again. */
export const quietMilliseconds = 10 * minute;

interface Settings extends SlotClock {
  readonly maxUnavailable: number;
  readonly setAside: SetAsideNodes;
}

type NodesByName = ReadonlyMap<string, ObservedNode>;

/**
 * Brings a record up to date with the nodes: frees slots, notes failures, and gives a slot to nodes
 * that something else has selected. The nodes must have been read after the record. Returns
 * undefined if there has never been a rollout.
 */
export function syncRecord(
  stored: ConductorRecord | undefined,
  nodes: NodesByName,
  settings: Settings,
): ConductorRecord | undefined {
  const record = beginsRollout(stored, nodes) ? beginRollout(stored, settings) : stored;
  if (record === undefined || record.endedAt !== undefined) return record;

  const slots: ConductorSlot[] = [];
  const ended: ConductedUpdate[] = [];
  for (const slot of record.slots) {
    const outcome = followSlot(slot, nodes.get(slot.node), settings);
    if (outcome.kind === 'kept') slots.push(outcome.slot);
    if (outcome.kind === 'finished') ended.push(outcome.update);
  }

  const synced = {
    ...record,
    slots,
    finished: [...record.finished, ...ended],
    finishedCount: record.finishedCount + ended.length,
  };
  return { ...synced, slots: [...slots, ...createForeignSlots(synced, nodes, settings)] };
}

/**
 * Whether a new rollout begins. That can happen in the middle of another one, because a forced
 * change makes finished nodes candidates again. The new rollout then has new canaries.
 */
function beginsRollout(stored: ConductorRecord | undefined, nodes: NodesByName): boolean {
  if (isRunning(stored)) return stored.finished.some(({ node }) => nodes.get(node)?.isCandidate);
  return [...nodes.values()].some(({ isCandidate, step }) => isCandidate || step !== undefined);
}

/** Returns the record of a new rollout. The updates that are still running keep their slots. */
function beginRollout(stored: ConductorRecord | undefined, settings: Settings): ConductorRecord {
  const slots = stored?.slots ?? [];
  return {
    version: 1,
    startedAt: settings.now,
    ...(isRunning(stored) && { firstStartedAt: stored.firstStartedAt ?? stored.startedAt }),
    maxUnavailable: settings.maxUnavailable,
    slots: slots.map((slot) => ({ ...slot, isCanary: undefined, isSuperseded: true })),
    finished: [],
    finishedCount: 0,
  };
}

/** What becomes of a stored slot. One that is `freed` ends without a successful update. */
type SlotOutcome =
  | { readonly kind: 'kept'; readonly slot: ConductorSlot }
  | { readonly kind: 'finished'; readonly update: ConductedUpdate }
  | { readonly kind: 'freed' };

function followSlot(
  slot: ConductorSlot,
  observed: ObservedNode | undefined,
  settings: Settings,
): SlotOutcome {
  // The gates decide from their progress whether a node that has disappeared still takes a slot.
  if (observed === undefined || !isSameNode(observed, slot.uid)) return { kind: 'freed' };
  if (takesNoSlot(settings.setAside, slot.node)) return { kind: 'freed' };

  if (isPending(slot, observed)) return { kind: 'kept', slot };
  // The node has changed and is still a candidate: its start has failed, or it was given back.
  if (isWaiting(observed)) return { kind: 'freed' };
  if (isUnavailable(observed)) {
    return { kind: 'kept', slot: followUpdate(slot, observed, settings) };
  }

  if (!hasSucceeded(slot, observed)) return { kind: 'freed' };
  return { kind: 'finished', update: finishUpdate(slot, observed, settings.now) };
}

/**
 * Whether the patch that starts the node can still arrive, perhaps from a conductor that has died.
 * That patch applies to one version of the node, so the slot stays taken until the node changes. No
 * timeout is involved, and so no clock has to be right.
 */
export function isPending(slot: ConductorSlot, observed: ObservedNode | undefined): boolean {
  if (observed === undefined || !isWaiting(observed)) return false;
  return observed.node.metadata?.resourceVersion === slot.resourceVersion;
}

/** Notes the end of the drain and any failure in the slot of an unavailable node. */
function followUpdate(
  slot: ConductorSlot,
  observed: ObservedNode,
  clock: SlotClock,
): ConductorSlot {
  const isConductorDraining = conductedSince(observed.node) !== undefined;
  if (isConductorDraining) return { ...slot, isDraining: true, foreignRound: undefined };

  const slotAfterDrain =
    slot.isDraining === true ? { ...slot, isDraining: undefined, drainedAt: clock.now } : slot;
  return followFailure(slotAfterDrain, observed, clock);
}

/**
 * Whether the node shows a success that belongs to this slot. Its labels prove nothing, because
 * they also disappear when a change is reverted.
 */
export function hasSucceeded(slot: ConductorSlot, { success }: ObservedNode): boolean {
  const hasNewSuccess = success !== undefined && success !== slot.earlierSuccess;
  return hasNewSuccess && slot.isSuperseded !== true;
}

/** Turns the slot of a node that is back in service into an entry of `finished`. */
function finishUpdate(
  slot: ConductorSlot,
  { succeededAt }: ObservedNode,
  now: string,
): ConductedUpdate {
  const { node, zone, startedAt, failedAt, failure, isCanary, foreignRound } = slot;

  // The time of the success comes from another clock, in whole seconds.
  const reported = Date.parse(succeededAt ?? now);
  const isPlausible = reported >= Date.parse(startedAt) && reported < Date.parse(now);
  return {
    node,
    zone,
    startedAt,
    updatedAt: isPlausible ? succeededAt : now,
    endedAt: now,
    failedAt,
    failure,
    isCanary,
    foreignRound,
  };
}

/** Creates the slots of the nodes that are being updated without one. */
function createForeignSlots(
  record: ConductorRecord,
  nodes: NodesByName,
  settings: Settings,
): readonly ConductorSlot[] {
  const nodesWithSlot = new Set(record.slots.map(({ node }) => node));
  const needsSlot = ({ name, step }: ObservedNode): boolean =>
    step !== undefined && !nodesWithSlot.has(name) && !takesNoSlot(settings.setAside, name);
  const spaceInRecord = Math.max(0, maxSlots - record.slots.length);
  const foreignNodes = [...nodes.values()].filter(needsSlot).slice(0, spaceInRecord);

  const foreignRound = nextForeignRound(record, nodes, settings);
  return foreignNodes.map((observed) => {
    // Once the agent is at work, a success on the node may already be that of this update.
    const earlierSuccess = observed.step === 'updating' ? undefined : observed.success;
    const slot = { ...createSlot(observed, settings.now), earlierSuccess, foreignRound };
    return followUpdate(slot, observed, settings);
  });
}

/** Returns the `foreignRound` that follows those of the updates which have just ended. */
function nextForeignRound(
  { slots, finished }: ConductorRecord,
  nodes: NodesByName,
  { maxUnavailable }: Settings,
): number {
  // Only recent updates count: as many as fill all slots twice.
  const lastFinished = finished.slice(-2 * maxUnavailable);

  // An automatic pool selects the next node as soon as the labels of the last one are gone, before
  // that one is back in service.
  const returning = slots.filter(({ node }) => nodes.get(node)?.step === undefined);

  const rounds = [...lastFinished, ...returning].map((update) => update.foreignRound ?? 0);
  return 1 + Math.max(0, ...rounds);
}

/** Creates a slot, which notes the node's UID, version and last success. */
function createSlot({ name, zone, node, success }: ObservedNode, now: string): ConductorSlot {
  return {
    node: name,
    zone,
    startedAt: now,
    uid: node.metadata?.uid,
    resourceVersion: node.metadata?.resourceVersion,
    earlierSuccess: success,
  };
}

/** What a plan does to the slots. */
interface SlotChanges {
  readonly now: string;
  /** The nodes that get a slot. */
  readonly starting: readonly ObservedNode[];
  /** Whether those nodes are drained before they are selected. */
  readonly drainsFirst: boolean;
  /** The names of the nodes whose drains are over, and that the plan selects. */
  readonly handedOver: readonly string[];
  /** The names of the canaries. */
  readonly canaries: readonly string[];
}

/** Returns the slots after a plan. If a node's start is tried again, its slot is replaced. */
export function updateSlots(
  slots: readonly ConductorSlot[],
  { now, starting, drainsFirst, handedOver, canaries }: SlotChanges,
): readonly ConductorSlot[] {
  const startingNames = new Set(starting.map(({ name }) => name));
  const kept = slots
    .filter(({ node }) => !startingNames.has(node))
    .map((slot) => (handedOver.includes(slot.node) ? noteHandOver(slot, now) : slot));
  const added = starting.map((observed) => ({
    ...createSlot(observed, now),
    ...(drainsFirst && { isDraining: true }),
  }));

  return [...kept, ...added].map((slot) =>
    canaries.includes(slot.node) ? { ...slot, isCanary: true } : slot,
  );
}

/** Notes that a drain is over. The record is stored before the label that hands the node over. */
const noteHandOver = (slot: ConductorSlot, now: string): ConductorSlot => ({
  ...slot,
  drainedAt: slot.drainedAt ?? now,
});

/**
 * Whether the stored slot proves that the conductor has not handed its node over, so that no update
 * has begun.
 */
export const isOnlyDrained = ({ isDraining, drainedAt }: ConductorSlot): boolean =>
  isDraining === true && drainedAt === undefined;

/**
 * Whether the pool seems to be automatic. Its nodes would look like those of a manual pool, except
 * that something keeps selecting them.
 */
export function seemsAutomatic({ slots, finished }: ConductorRecord, now: string): boolean {
  return [...slots, ...finished].some(({ foreignRound = 0, failedAt, endedAt }) => {
    if (foreignRound < roundsOfAutomaticPool) return false;

    // An update that has neither ended nor failed is still running.
    const lastActiveAt = endedAt ?? failedAt ?? now;
    return Date.parse(now) < Date.parse(lastActiveAt) + quietMilliseconds;
  });
}
