// Decides what a pool waits for, and whether that wait is planned. Only an unplanned wait can make
// a pool count as stuck. The drivers describe each node to this file as a `Line`.
import { holdsSlot, type Phase } from '@gardener-inplace/node-state';
import { holdBlocker } from '../../node/hold.js';
import { endOfDelay } from '../../node/load-balancers.js';
import { type Blocker, hasTrait } from '../../objects/blocker.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import type { Starts } from '../outcome.js';
import { wasSoakRestarted } from '../proof/state.js';
import type { RolloutContext } from '../types.js';
import { awaitsTarget } from './reasons.js';

/** One node of a status. */
export interface Line {
  readonly name: string;
  readonly phase: Phase;
  readonly state: 'waiting' | 'updating' | 'failed' | 'done';
  /** What the node waits for. That is costly to find out, and most plans ask only a few nodes. */
  readonly reason: () => Blocker;
  /**
   * The driver's reason why the node is neither updated nor about to be, even if the core sees it
   * differently.
   */
  readonly doubt?: Blocker | undefined;
  /** Absent if the node does not exist, or is not the pool's to update. */
  readonly member?: RolloutNode | undefined;
  /** It gets its slot with this plan. */
  readonly isStarting?: boolean;
}

/** What a driver knows beyond the core. */
export interface StatusInput {
  readonly lines: readonly Line[];
  /** Why the pool as a whole starts no node. */
  readonly stop: Blocker | undefined;
  /** Undefined if the policy does not apply. */
  readonly starts: Starts | undefined;
  /** The nodes that get their slot with this plan. A caller that only reads leaves it out. */
  readonly starting?: readonly string[] | undefined;
  /** Why the pool is not done even if all its nodes are. */
  readonly unfinished?: Blocker | undefined;
  /** Work that is left when the nodes are done, and that should take only moments. */
  readonly chore?: Blocker | undefined;
  /** A problem that needs manual action at once. */
  readonly alert?: Blocker | undefined;
  /** It is planned that no node starts now. */
  readonly isPlanned?: boolean;
  /** A user has changed the pool since its record was stored. */
  readonly isEdited?: boolean;
}

export type PoolWait =
  | { readonly is: 'unplanned'; readonly cause: Line | Blocker }
  /** `isHeld`: only a pause, holds or a user's selection are left. */
  | { readonly is: 'planned'; readonly isHeld?: boolean }
  /** Nodes are unavailable, and each of them waits as planned, usually for its agent. */
  | { readonly is: 'updating' };

/**
 * Classifies the pool's wait. The result is undefined if the pool has no work.
 *
 * @param openLines the nodes that are not done and not set aside
 * @param healthBlocker what the updated nodes still have to prove
 */
export function classifyWait(
  rollout: RolloutContext,
  input: StatusInput,
  openLines: readonly Line[],
  healthBlocker: Blocker | undefined,
): PoolWait | undefined {
  if (openLines.length === 0 && healthBlocker === undefined) {
    return input.chore === undefined ? undefined : { is: 'unplanned', cause: input.chore };
  }

  // A node that is unavailable or does not respond comes first, because the others mostly wait
  // for it.
  const unavailable = openLines.filter(({ state }) => state !== 'waiting');
  const cause =
    unavailable.find((line) => shouldMakeProgress(rollout, input, line)) ??
    openLines.find((line) => hasUnplannedDoubt(rollout, input, line));
  if (cause !== undefined) return { is: 'unplanned', cause };

  if (unavailable.length === 0) {
    return classifyWaitForStart(rollout, input, openLines, healthBlocker);
  }

  // `updating` resets the clock. If a load balancer delay did so, each new try of a drain would
  // count as progress.
  const areAllDelayed = unavailable.every((line) => isLeavingLoadBalancers(rollout, line));
  return { is: areAllDelayed ? 'planned' : 'updating' };
}

/** Whether an unavailable node is expected to advance, because its wait is not a planned one. */
function shouldMakeProgress(rollout: RolloutContext, input: StatusInput, line: Line): boolean {
  if (line.isStarting === true) return true;

  // The reason of a drain is costly, so it is not asked for if it cannot be a planned one.
  if (line.phase === 'Draining' && !mayDrainWaitAsPlanned(rollout, line)) return true;
  return !isPlannedBlocker(line.reason(), input);
}

/** A drain waits as planned only for load balancers, or if a pause keeps its next target back. */
function mayDrainWaitAsPlanned(rollout: RolloutContext, line: Line): boolean {
  if (line.member === undefined) return true;
  return isLeavingLoadBalancers(rollout, line) || awaitsTarget(line.member);
}

function isLeavingLoadBalancers({ now }: RolloutContext, { phase, member }: Line): boolean {
  if (phase !== 'Draining' || member === undefined) return false;
  const delayEndsAt = endOfDelay(member.node);
  return delayEndsAt !== undefined && delayEndsAt > Date.parse(now);
}

function isPlannedBlocker(blocker: Blocker | undefined, input: StatusInput): boolean {
  switch (blocker?.code) {
    case 'AGENT':
      // The update is within its timeout.
      return blocker.until !== undefined;
    case 'BUDGET_IN_USE':
      // A node whose drain is likely to be blocked makes a bad canary. So it waits for a limited
      // time, in which the other hosts may request the update too.
      return blocker.shownAs === 'ASKING';
    case 'OTHER_POOL_FIRST':
      return input.isPlanned === true;
    case 'SOAKING':
      // A soak that keeps starting over has to be reported in the end.
      return !wasSoakRestarted(input.starts?.progress);
    default:
      return hasTrait(blocker, 'planned');
  }
}

function hasUnplannedDoubt(rollout: RolloutContext, input: StatusInput, line: Line): boolean {
  if (line.doubt === undefined) return false;
  return !isPlannedBlocker(line.doubt, input) && !isHeld(rollout, line);
}

function isHeld({ now }: RolloutContext, { member }: Line): boolean {
  return member !== undefined && holdBlocker(member.node, now) !== undefined;
}

/** Classifies the wait of a pool in which no node is being updated or has failed. */
function classifyWaitForStart(
  rollout: RolloutContext,
  input: StatusInput,
  openLines: readonly Line[],
  healthBlocker: Blocker | undefined,
): PoolWait {
  const dueLines = openLines.filter((line) => !isHeld(rollout, line) && !awaitsSelection(line));
  const isAllUpToUsers = dueLines.length === 0 && healthBlocker === undefined;
  if (rollout.isPaused || isAllUpToUsers) return { is: 'planned', isHeld: true };

  const poolStop = isAboutNodes(input.stop) ? undefined : input.stop;
  if (isPlannedBlocker(input.starts?.blocker, input)) return { is: 'planned' };
  if (isPlannedBlocker(poolStop, input)) return { is: 'planned' };

  const whyNoneStarts = input.isPlanned
    ? undefined
    : (poolStop ?? dueLines.find(({ reason }) => !isPlannedBlocker(reason(), input)));
  const cause = healthBlocker ?? whyNoneStarts;
  return cause === undefined ? { is: 'planned' } : { is: 'unplanned', cause };
}

function awaitsSelection({ member, phase }: Line): boolean {
  return member !== undefined && hasManualSelection(member) && phase === 'Candidate';
}

/** Whether a pool's blocker only says that each of its nodes has a reason of its own. */
export function isAboutNodes(stop: Blocker | undefined): boolean {
  return stop !== undefined && ['NOTHING_TO_SELECT', 'NODES_SKIPPED', 'MANUAL'].includes(stop.code);
}

export function isLine(cause: Line | Blocker): cause is Line {
  return 'reason' in cause;
}

export function createStatusLine(
  member: RolloutNode,
  reason: () => Blocker,
  doubt?: Blocker,
): Line {
  const { name, phase } = member;
  return { name, phase, state: decideLineState(member, doubt), reason, doubt, member };
}

function decideLineState(
  { phase, state, isUpdated }: RolloutNode,
  doubt: Blocker | undefined,
): Line['state'] {
  // A node that is being deleted or is leaving the pool needs no update, but a status has no state
  // for that. It is shown as done if it is updated and idle, and as waiting otherwise.
  const stateIfLeaving = isUpdated && phase === 'Idle' ? 'done' : 'waiting';
  const coreState = state === 'leaving' ? stateIfLeaving : state;

  // A node is not done while it has the marks of an update, or while the driver doubts it.
  const isUnfinished = coreState === 'done' && (doubt !== undefined || phase !== 'Idle');
  if (!isUnfinished) return coreState;
  return holdsSlot(phase) ? 'updating' : 'waiting';
}

/** Creates a line for each node that keeps a slot although it is not among `lines`. */
export function lostLines(
  starts: Starts | undefined,
  lines: readonly Pick<Line, 'name'>[],
): readonly Line[] {
  if (starts === undefined) return [];
  return [...starts.unreleasedSlots]
    .filter(([name]) => !lines.some((line) => line.name === name))
    .map(([name, slot]) => ({
      name,
      phase: 'Idle',
      state: 'updating',
      reason: () => unreleasedSlotBlocker(name, slot),
    }));
}

/**
 * Returns why writes fail, by node name. A program that writes knows that itself, and one that only
 * reads takes it from the record.
 */
export function unwritableNodes({
  cluster,
  record,
}: RolloutContext): Readonly<Record<string, string>> | undefined {
  return cluster.unwritable ?? record?.stall?.unwritable;
}
