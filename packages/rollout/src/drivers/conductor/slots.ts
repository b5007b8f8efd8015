import { conductedSince } from '../../node/other-programs.js';
import { timestamp } from '../../objects/time.js';
import { maxSlots } from '../../core/gates/limit.js';
import { type SetAsideNodes, takesNoSlot } from '../../core/record/set-aside.js';
import { isUnavailable, isWaiting, type ObservedNode } from './observe.js';
import type { ConductedUpdate, ConductorRecord, ConductorSlot } from './record.js';

interface Settings {
  readonly now: string;
  readonly maxUnavailable: number;
  /** Time from getting a slot to being back in service, after which a node counts as failed. */
  readonly deadlineMilliseconds: number;
  readonly setAside: SetAsideNodes;
}

type NodesByName = ReadonlyMap<string, ObservedNode>;

const maxFailureLength = 200;
const overdue = 'not back in service within drainTimeout plus updateTimeout';

/** A user selects a node now and then. This many rounds in a row point to a controller. */
const roundsOfAutomaticPool = 3;
/** How long such selections must have stopped before the pool counts as manual again. */
export const quietMilliseconds = 10 * 60_000;

/**
 * Brings a record up to date with the nodes: frees slots, notes failures, and gives a slot to nodes
 * that something else selected. The nodes must have been read after the record. Undefined if there
 * has never been a rollout.
 */
export function syncRecord(
  stored: ConductorRecord | undefined,
  nodes: NodesByName,
  settings: Settings,
): ConductorRecord | undefined {
  const record = currentRollout(stored, nodes, settings);
  if (record === undefined || record.endedAt !== undefined) return record;
  const slots: ConductorSlot[] = [];
  const ended: ConductedUpdate[] = [];
  for (const slot of record.slots) {
    const observed = nodes.get(slot.node);
    // The policy's progress keeps the slot of a node that has disappeared.
    if (
      observed === undefined ||
      observed.node.metadata?.uid !== slot.uid ||
      takesNoSlot(settings.setAside, slot.node)
    ) {
      continue;
    }
    if (isPending(slot, observed)) slots.push(slot);
    else if (isWaiting(observed)) continue;
    else if (isUnavailable(observed)) slots.push(withFailure(slot, observed, settings));
    else if (hasSucceeded(slot, observed)) ended.push(finishedUpdate(slot, observed, settings.now));
  }
  const synced = {
    ...record,
    slots,
    finished: [...record.finished, ...ended],
    finishedCount: record.finishedCount + ended.length,
  };
  return { ...synced, slots: [...slots, ...foreignSlots(synced, nodes, settings)] };
}

const hasWork = (nodes: NodesByName): boolean =>
  [...nodes.values()].some(({ isCandidate, step }) => isCandidate || step !== undefined);

/**
 * A forced change in the middle of a rollout makes finished nodes candidates again. That is a new
 * rollout, with new canaries.
 */
function currentRollout(
  stored: ConductorRecord | undefined,
  nodes: NodesByName,
  settings: Settings,
): ConductorRecord | undefined {
  const isRunning = stored !== undefined && stored.endedAt === undefined;
  const isNew = isRunning
    ? stored.finished.some(({ node }) => nodes.get(node)?.isCandidate)
    : hasWork(nodes);
  if (!isNew) return stored;
  const slots = (stored?.slots ?? []).map((slot) => ({
    ...slot,
    isCanary: undefined,
    isSuperseded: true,
  }));
  const earlier = isRunning && { firstStartedAt: stored.firstStartedAt ?? stored.startedAt };
  return {
    version: 1,
    startedAt: settings.now,
    ...earlier,
    maxUnavailable: settings.maxUnavailable,
    slots,
    finished: [],
    finishedCount: 0,
  };
}

/**
 * Whether the patch that selects the node can still arrive, perhaps from a conductor that has died.
 * It applies to one version of the node, so the slot stays taken until the node changes. No timeout
 * is involved, and so no clock has to be right.
 */
export const isPending = (slot: ConductorSlot, observed: ObservedNode | undefined): boolean =>
  observed !== undefined &&
  isWaiting(observed) &&
  observed.node.metadata?.resourceVersion === slot.resourceVersion;

/** Notes that a drain is over. The record is stored before the label that hands the node over. */
export const handingOver = (slot: ConductorSlot, now: string): ConductorSlot => ({
  ...slot,
  drainedAt: slot.drainedAt ?? now,
});

/**
 * Whether the stored slot proves that the conductor has not handed its node over, so that no update
 * has begun.
 */
export const isOnlyDrained = ({ isDraining, drainedAt }: ConductorSlot): boolean =>
  isDraining === true && drainedAt === undefined;

/** Labels also disappear when a change is reverted. That frees the slot, but is not a success. */
export const hasSucceeded = (slot: ConductorSlot, { success }: ObservedNode): boolean =>
  success !== undefined && success !== slot.earlierSuccess && slot.isSuperseded !== true;

export const slotDeadline = (slot: ConductorSlot, deadlineMilliseconds: number): number =>
  slot.isDraining === true
    ? Infinity
    : Math.max(
        Date.parse(slot.retriedAt ?? slot.drainedAt ?? slot.startedAt) + deadlineMilliseconds,
        storedDeadline(slot),
      );

const storedDeadline = ({ deadline }: ConductorSlot): number =>
  deadline === undefined ? 0 : Date.parse(deadline);

/** Why the update counts as failed at the moment. A retry or a late success ends that. */
export const findUpdateFailure = (
  slot: ConductorSlot | undefined,
  observed: ObservedNode,
): string | undefined => observed.failure ?? (slot?.failure === overdue ? overdue : undefined);

function withFailure(
  given: ConductorSlot,
  observed: ObservedNode,
  { now, deadlineMilliseconds }: Settings,
): ConductorSlot {
  if (conductedSince(observed.node) !== undefined) {
    return { ...given, isDraining: true, foreignRound: undefined };
  }
  const slot =
    given.isDraining === true ? { ...given, isDraining: undefined, drainedAt: now } : given;
  if (observed.failure !== undefined) {
    return {
      ...slot,
      failedAt: slot.failedAt ?? now,
      failure: observed.failure.slice(0, maxFailureLength),
      retriedAt: undefined,
    };
  }
  if (slot.failure !== undefined && slot.failure !== overdue && slot.retriedAt === undefined) {
    return { ...slot, retriedAt: now };
  }
  const deadline = slotDeadline(slot, deadlineMilliseconds);
  if (Date.parse(now) < deadline) {
    const wasRaised = slot.failure === overdue && deadline > storedDeadline(slot);
    // A node that was retried has failed before, whatever the timeouts are.
    const earlier =
      slot.retriedAt === undefined
        ? { failedAt: undefined, failure: undefined }
        : { failure: 'failed before a retry' };
    return wasRaised ? { ...slot, ...earlier, deadline: timestamp(deadline) } : slot;
  }
  const failedAt = slot.failedAt ?? now;
  // A timeout leaves no result for a retry to remove. The retry shows as a step that began after
  // the deadline.
  const isRetried = Date.parse(observed.stepSince ?? '') > deadline;
  if (isRetried) return { ...slot, failedAt, failure: 'timed out', retriedAt: observed.stepSince };
  return { ...slot, deadline: timestamp(deadline), failedAt, failure: overdue };
}

function finishedUpdate(
  slot: ConductorSlot,
  { succeededAt }: ObservedNode,
  now: string,
): ConductedUpdate {
  const { node, zone, startedAt, failedAt, failure, isCanary, foreignRound } = slot;
  // The condition's time comes from another clock, in whole seconds.
  const reported = Date.parse(succeededAt ?? now);
  const updatedAt =
    reported >= Date.parse(startedAt) && reported < Date.parse(now) ? succeededAt : now;
  return {
    node,
    zone,
    startedAt,
    updatedAt,
    endedAt: now,
    failedAt,
    failure,
    isCanary,
    foreignRound,
  };
}

/** The slot of a node that is about to be selected. */
export const newSlot = (
  { name, zone, node, success }: ObservedNode,
  now: string,
): ConductorSlot => ({
  node: name,
  zone,
  startedAt: now,
  uid: node.metadata?.uid,
  resourceVersion: node.metadata?.resourceVersion,
  earlierSuccess: success,
});

function foreignSlots(
  { slots, finished }: ConductorRecord,
  nodes: NodesByName,
  settings: Settings,
): readonly ConductorSlot[] {
  const known = new Set(slots.map(({ node }) => node));
  // An automatic pool selects the next node as soon as the labels of the last one are gone, before
  // that one is back in service.
  const justEnded = [
    ...finished.slice(-2 * settings.maxUnavailable),
    ...slots.filter(({ node }) => nodes.get(node)?.step === undefined),
  ];
  const foreignRound = 1 + Math.max(0, ...justEnded.map((update) => update.foreignRound ?? 0));
  return [...nodes.values()]
    .filter(
      ({ name, step }) =>
        step !== undefined && !known.has(name) && !takesNoSlot(settings.setAside, name),
    )
    .slice(0, Math.max(0, maxSlots - slots.length))
    .map((observed) => {
      const earlierSuccess = observed.step === 'updating' ? undefined : observed.success;
      return withFailure(
        { ...newSlot(observed, settings.now), earlierSuccess, foreignRound },
        observed,
        settings,
      );
    });
}

/**
 * The nodes of an automatic pool look like those of a manual one, except that something keeps
 * selecting them.
 */
export const seemsAutomatic = ({ slots, finished }: ConductorRecord, now: string): boolean =>
  [...slots, ...finished].some(
    ({ foreignRound = 0, failedAt, endedAt = failedAt ?? now }) =>
      foreignRound >= roundsOfAutomaticPool &&
      Date.parse(now) < Date.parse(endedAt) + quietMilliseconds,
  );
