// Decides what a pool waits for, and whether that wait is planned, as for a maintenance window. A
// pool counts as stuck after an hour of unplanned waiting without progress. The stall clock in
// `record/stall.ts` measures that hour.
import { isUnlimited } from '../../drain/pod-holds.js';
import { holdBlocker } from '../../node/hold.js';
import { loadBalancerDelayEnd } from '../../node/load-balancers.js';
import { type Blocker, hasTrait } from '../../objects/blocker.js';
import { patience } from '../gates/long-waits.js';
import { hasManualSelection } from '../node.js';
import { drainStartOf } from '../observe/nodes.js';
import type { Starts } from '../outcome.js';
import { wasSoakRestarted } from '../proof/state.js';
import { listSkippedHolds } from '../steps/drain.js';
import type { RolloutContext } from '../types.js';
import type { StatusLine } from './lines.js';
import { awaitsTarget } from './reasons.js';

/** What the driver reports about its pool for the status. */
export interface StatusInput {
  /** One line for each node. */
  readonly lines: readonly StatusLine[];
  /** Which nodes the policy starts, or why none. Undefined if the policy does not apply. */
  readonly starts: Starts | undefined;
  /** The nodes that get their slot with this plan. A caller that only reads leaves it out. */
  readonly starting?: readonly string[] | undefined;

  // Four blockers of the pool. Each has a different effect, and several may be set at once.

  /**
   * Keeps the next node from starting. That may be a closed window, a lack of free slots, or the
   * stop of a bad version.
   */
  readonly selectionBlocker: Blocker | undefined;
  /**
   * Keeps the pool from being complete even if all its nodes are done, as when it lacks a Machine.
   * On its own, it does not make the pool count as stuck.
   */
  readonly completionBlocker?: Blocker | undefined;
  /**
   * Runs the stall clock although all nodes are done. This is a cleanup that should take only
   * moments, such as giving back a node that has left the pool.
   */
  readonly pendingCleanup?: Blocker | undefined;
  /** Asks for manual action at once, whatever the stall clock says. An invalid pool does that. */
  readonly alert?: Blocker | undefined;

  /**
   * The driver expects that no node starts now: a pool that goes first is still at work, or a node
   * that has left the pool uses a slot until its update ends.
   */
  readonly isPlanned?: boolean;
  /** A user has changed the pool since its record was stored. */
  readonly isEdited?: boolean;
}

export type PoolWait =
  /** The pool should be making progress. The stall clock runs. */
  | { readonly is: 'unplanned'; readonly cause: StatusLine | Blocker }
  /**
   * The stall clock stands still. `isUpToUsers`: the pool is paused, or each remaining node has a
   * hold or waits for a user to select it.
   */
  | { readonly is: 'planned'; readonly isUpToUsers?: boolean }
  /**
   * Nodes have a slot, and each of them waits as planned, usually for its agent. The stall clock is
   * reset to zero.
   */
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
  openLines: readonly StatusLine[],
  healthBlocker: Blocker | undefined,
): PoolWait | undefined {
  if (openLines.length === 0 && healthBlocker === undefined) {
    const { pendingCleanup } = input;
    return pendingCleanup === undefined ? undefined : { is: 'unplanned', cause: pendingCleanup };
  }

  // A node that has a slot, or that the driver reports a problem with, comes first, because the
  // others mostly wait for it.
  const linesWithSlot = openLines.filter(({ state }) => state !== 'waiting');
  const cause =
    linesWithSlot.find((line) => shouldMakeProgress(rollout, input, line)) ??
    openLines.find((line) => hasUnplannedDriverBlocker(rollout, input, line));
  if (cause !== undefined) return { is: 'unplanned', cause };

  if (linesWithSlot.length === 0) {
    return classifyWaitForStart(rollout, input, openLines, healthBlocker);
  }

  // A drain may wait for load balancers or for a pod. If that wait reset the stall clock, as
  // `updating` does, a drain that is canceled and tried again for ever would never count as stuck.
  const areAllDelayed = linesWithSlot.every((line) => isDrainDelayed(rollout, line));
  return { is: areAllDelayed ? 'planned' : 'updating' };
}

/** Whether a node with a slot is expected to advance, because its wait is not a planned one. */
function shouldMakeProgress(
  rollout: RolloutContext,
  input: StatusInput,
  line: StatusLine,
): boolean {
  if (line.isStarting === true) return true;

  // The reason of a drain is costly, so it is not asked for if it cannot be a planned one.
  if (line.phase === 'Draining' && !mayDrainWaitAsPlanned(rollout, line)) return true;
  return !isPlannedBlocker(line.reason(), input);
}

/** A drain waits as planned only if it is delayed, or if a pause keeps its next target back. */
function mayDrainWaitAsPlanned(rollout: RolloutContext, line: StatusLine): boolean {
  if (line.member === undefined) return true;
  return isDrainDelayed(rollout, line) || awaitsTarget(line.member);
}

const isDrainDelayed = (rollout: RolloutContext, line: StatusLine): boolean =>
  isLeavingLoadBalancers(rollout, line) || awaitsPod(rollout, line);

/** A wait without a limit needs a user after some hours, as it does before a drain. */
function awaitsPod(rollout: RolloutContext, { phase, member }: StatusLine): boolean {
  if (phase !== 'Draining' || member === undefined) return false;

  const holds = listSkippedHolds(rollout, member);
  const waited = Date.parse(rollout.now) - Date.parse(drainStartOf(member) ?? '');
  return holds.length > 0 && (waited < patience || !holds.some(isUnlimited));
}

function isLeavingLoadBalancers({ now }: RolloutContext, { phase, member }: StatusLine): boolean {
  if (phase !== 'Draining' || member === undefined) return false;
  const delayEndsAt = loadBalancerDelayEnd(member.node);
  return delayEndsAt !== undefined && delayEndsAt > Date.parse(now);
}

/** Most codes are always planned or never. For four of them, that depends on the situation. */
function isPlannedBlocker(blocker: Blocker | undefined, input: StatusInput): boolean {
  switch (blocker?.code) {
    case 'AGENT':
      // `until` is the timeout of the update, and is set only while that lies ahead.
      return blocker.until !== undefined;
    case 'BUDGET_IN_USE':
      return waitsForOtherHostsToAsk(blocker);
    case 'OTHER_POOL_FIRST':
      // Only the driver knows whether the other pool can finish without manual action.
      return input.isPlanned === true;
    case 'SOAKING':
      // A soak that keeps starting over has to be reported in the end.
      return !wasSoakRestarted(input.starts?.progress);
    default:
      return hasTrait(blocker, 'planned');
  }
}

/**
 * A wait for a disruption budget is unplanned, with one exception. Where hosts ask for their update
 * one by one, the first to ask would become the canary. If a budget is likely to block its drain,
 * it waits for a limited time, so that a better canary can ask too. That wait has the same code as
 * the others, and `otherHostsBlocker` in `gates/budgets.ts` marks it as `ASKING`.
 */
function waitsForOtherHostsToAsk(budgetBlocker: Blocker): boolean {
  return budgetBlocker.shownAs === 'ASKING';
}

/**
 * A blocker that only the driver knows, such as an agent that has not reported, counts even in a
 * paused pool, but not on a node that a user has put on hold.
 */
function hasUnplannedDriverBlocker(
  rollout: RolloutContext,
  input: StatusInput,
  line: StatusLine,
): boolean {
  const { driverBlocker } = line;
  if (driverBlocker === undefined) return false;
  return !isPlannedBlocker(driverBlocker, input) && !hasHold(rollout, line);
}

function hasHold({ now }: RolloutContext, { member }: StatusLine): boolean {
  return member !== undefined && holdBlocker(member.node, now) !== undefined;
}

/**
 * Classifies the wait of a pool in which no node is being updated or has failed. The first rule
 * that applies decides:
 *
 * 1. Planned, if the pool is paused or only waits for users.
 * 2. Planned, if the blocker of the policy or of the pool is a planned one. Either is enough.
 * 3. Unplanned, if the updated nodes still have to prove their health.
 * 4. Planned, if the driver says so. That overrules the blockers of rule 5, but not rule 3.
 * 5. Unplanned, if the pool has a blocker, or a node that is due has an unplanned one.
 * 6. Planned otherwise: each node that is due waits as planned.
 */
function classifyWaitForStart(
  rollout: RolloutContext,
  input: StatusInput,
  openLines: readonly StatusLine[],
  healthBlocker: Blocker | undefined,
): PoolWait {
  const dueLines = openLines.filter((line) => !hasHold(rollout, line) && !awaitsSelection(line));
  const isAllUpToUsers = dueLines.length === 0 && healthBlocker === undefined;
  if (rollout.isPaused || isAllUpToUsers) return { is: 'planned', isUpToUsers: true };

  const poolBlocker = isAboutNodes(input.selectionBlocker) ? undefined : input.selectionBlocker;
  if (isPlannedBlocker(input.starts?.blocker, input)) return { is: 'planned' };
  if (isPlannedBlocker(poolBlocker, input)) return { is: 'planned' };

  const whyNoneStarts = input.isPlanned
    ? undefined
    : (poolBlocker ?? dueLines.find(({ reason }) => !isPlannedBlocker(reason(), input)));
  const cause = healthBlocker ?? whyNoneStarts;
  return cause === undefined ? { is: 'planned' } : { is: 'unplanned', cause };
}

function awaitsSelection({ member, phase }: StatusLine): boolean {
  return member !== undefined && hasManualSelection(member) && phase === 'Candidate';
}

/** Whether a pool's blocker only says that each of its nodes has a reason of its own. */
export function isAboutNodes(poolBlocker: Blocker | undefined): boolean {
  return (
    poolBlocker !== undefined &&
    ['NOTHING_TO_SELECT', 'NODES_SKIPPED', 'MANUAL'].includes(poolBlocker.code)
  );
}
