// Decides what a pool waits for, and whether that wait is planned. Only an unplanned wait can make
// a pool count as stuck.
import { holdBlocker } from '../../node/hold.js';
import { loadBalancerDelayEnd } from '../../node/load-balancers.js';
import { type Blocker, hasTrait } from '../../objects/blocker.js';
import { hasManualSelection } from '../node.js';
import type { Starts } from '../outcome.js';
import { wasSoakRestarted } from '../proof/state.js';
import type { RolloutContext } from '../types.js';
import type { StatusLine } from './lines.js';
import { awaitsTarget } from './reasons.js';

/** What a driver knows beyond the core. */
export interface StatusInput {
  readonly lines: readonly StatusLine[];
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
  | { readonly is: 'unplanned'; readonly cause: StatusLine | Blocker }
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
  openLines: readonly StatusLine[],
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

/** A drain waits as planned only for load balancers, or if a pause keeps its next target back. */
function mayDrainWaitAsPlanned(rollout: RolloutContext, line: StatusLine): boolean {
  if (line.member === undefined) return true;
  return isLeavingLoadBalancers(rollout, line) || awaitsTarget(line.member);
}

function isLeavingLoadBalancers({ now }: RolloutContext, { phase, member }: StatusLine): boolean {
  if (phase !== 'Draining' || member === undefined) return false;
  const delayEndsAt = loadBalancerDelayEnd(member.node);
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

function hasUnplannedDoubt(rollout: RolloutContext, input: StatusInput, line: StatusLine): boolean {
  if (line.doubt === undefined) return false;
  return !isPlannedBlocker(line.doubt, input) && !isHeld(rollout, line);
}

function isHeld({ now }: RolloutContext, { member }: StatusLine): boolean {
  return member !== undefined && holdBlocker(member.node, now) !== undefined;
}

/** Classifies the wait of a pool in which no node is being updated or has failed. */
function classifyWaitForStart(
  rollout: RolloutContext,
  input: StatusInput,
  openLines: readonly StatusLine[],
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

function awaitsSelection({ member, phase }: StatusLine): boolean {
  return member !== undefined && hasManualSelection(member) && phase === 'Candidate';
}

/** Whether a pool's blocker only says that each of its nodes has a reason of its own. */
export function isAboutNodes(stop: Blocker | undefined): boolean {
  return stop !== undefined && ['NOTHING_TO_SELECT', 'NODES_SKIPPED', 'MANUAL'].includes(stop.code);
}
