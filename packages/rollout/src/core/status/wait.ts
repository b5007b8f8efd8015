// What a pool waits for, whether that wait is planned, and what counts as progress.
import { holdsSlot, type NodeMarks, type Phase } from '@gardener-inplace/node-state';
import { podsToDrain } from '../../drain/pods.js';
import { readyMarkSince } from '../../node/other-programs.js';
import { holdBlocker } from '../../node/hold.js';
import { endOfDelay } from '../../node/load-balancers.js';
import { type Blocker, hasTrait } from '../../objects/blocker.js';
import { own } from '../../objects/helpers.js';
import { minute } from '../../objects/time.js';
import { maxSlots } from '../gates/limit.js';
import { hasManualSelection, type RolloutNode } from '../node.js';
import { unreleasedSlotBlocker } from '../observe/tracks.js';
import { wasSoakRestarted } from '../proof/state.js';
import type { Activity } from '../record/stall.js';
import type { Starts } from '../outcome.js';
import type { RolloutContext } from '../types.js';

/** One node of a status. Its reason is costly, and most plans need that of a few nodes only. */
export interface Line {
  readonly name: string;
  readonly phase: Phase;
  readonly state: 'waiting' | 'updating' | 'failed' | 'done';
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

export function createStatusLine(
  member: RolloutNode,
  reason: () => Blocker,
  doubt?: Blocker,
): Line {
  const { name, phase } = member;
  return { name, phase, state: lineState(member, doubt), reason, doubt, member };
}

function lineState(
  { phase, state, isUpdated }: RolloutNode,
  doubt: Blocker | undefined,
): Line['state'] {
  // A node that is being deleted needs no update.
  const stateIfLeaving = isUpdated && phase === 'Idle' ? 'done' : 'waiting';
  const known = state === 'leaving' ? stateIfLeaving : state;
  const isUnfinished = known === 'done' && (doubt !== undefined || phase !== 'Idle');
  if (!isUnfinished) return known;
  return holdsSlot(phase) ? 'updating' : 'waiting';
}

/** The nodes that keep a slot although they are not among `lines`. */
export const lostLines = (
  starts: Starts | undefined,
  lines: readonly Pick<Line, 'name'>[],
): readonly Line[] =>
  [...(starts?.unreleasedSlots ?? [])]
    .filter(([name]) => !lines.some((line) => line.name === name))
    .map(([name, unreleasedSlot]) => ({
      name,
      phase: 'Idle',
      state: 'updating',
      reason: () => unreleasedSlotBlocker(name, unreleasedSlot),
    }));

/** What a driver knows beyond the core. */
export interface StatusInput {
  readonly lines: readonly Line[];
  /** Why the pool as a whole starts no node. */
  readonly stop: Blocker | undefined;
  /** Undefined if the policy does not apply. */
  readonly starts: Starts | undefined;
  /** The nodes that get their slot with this plan. A reader leaves it out. */
  readonly starting?: readonly string[] | undefined;
  /** Why the pool is not done even if all its nodes are. */
  readonly unfinished?: Blocker | undefined;
  /** Work that is left beside the nodes, and that should take moments. */
  readonly chore?: Blocker | undefined;
  /** A problem that needs manual action at once. */
  readonly alert?: Blocker | undefined;
  /** It is planned that no node starts now. */
  readonly isPlanned?: boolean;
  /** A user has changed the pool since its record was stored. */
  readonly isEdited?: boolean;
}

type PoolWait =
  | { readonly is: 'unplanned'; readonly cause: Line | Blocker }
  | { readonly is: 'planned' | 'updating'; readonly isHeld?: boolean };

/** Whether a pool's blocker only says that each of its nodes has a reason of its own. */
export const isAboutNodes = (stop: Blocker | undefined): boolean =>
  ['NOTHING_TO_SELECT', 'NODES_SKIPPED', 'MANUAL'].includes(stop?.code ?? '');

/**
 * Undefined if the pool has no work. A node that is unavailable or does not respond comes first,
 * because the others mostly wait for it.
 *
 * @param open the nodes that are not done and not set aside
 * @param proof what updated nodes still have to prove
 */
export function classifyWait(
  rollout: RolloutContext,
  input: StatusInput,
  open: readonly Line[],
  proof: Blocker | undefined,
): PoolWait | undefined {
  const { stop, starts } = input;
  if (open.length === 0 && proof === undefined) {
    return input.chore && { is: 'unplanned', cause: input.chore };
  }
  const isPlanned = (blocker: Blocker | undefined): boolean => {
    if (blocker?.code === 'AGENT') return blocker.until !== undefined;
    if (blocker?.code === 'BUDGET_IN_USE') return blocker.shownAs === 'ASKING';
    if (blocker?.code === 'OTHER_POOL_FIRST') return input.isPlanned === true;
    return (
      hasTrait(blocker, 'planned') &&
      (blocker?.code !== 'SOAKING' || !wasSoakRestarted(starts?.progress))
    );
  };
  const unavailable = open.filter(({ state }) => state !== 'waiting');
  // The reason of a drain is costly, and planned only if a pause keeps its next target back or the
  // node leaves its load balancers.
  const isDelayed = ({ phase, member }: Line): boolean =>
    phase === 'Draining' &&
    member !== undefined &&
    (endOfDelay(member.node) ?? 0) > Date.parse(rollout.now);
  const isDraining = (line: Line): boolean =>
    line.phase === 'Draining' &&
    !isDelayed(line) &&
    (line.member?.target !== undefined || line.member?.selection === 'handed-over');
  const stalled =
    unavailable.find((line) => line.isStarting || isDraining(line) || !isPlanned(line.reason())) ??
    open.find(
      (line) => line.doubt !== undefined && !isPlanned(line.doubt) && !isHeld(rollout, line),
    );
  if (stalled !== undefined) return { is: 'unplanned', cause: stalled };
  // A delay is no progress, or each new try of a drain would start the clock again.
  if (unavailable.length > 0) return { is: unavailable.every(isDelayed) ? 'planned' : 'updating' };
  const waiting = open.filter((line) => !isHeld(rollout, line) && !awaitsSelection(line));
  if (rollout.isPaused || (waiting.length === 0 && proof === undefined)) {
    return { is: 'planned', isHeld: true };
  }
  if (isPlanned(starts?.blocker) || isPlanned(isAboutNodes(stop) ? undefined : stop)) {
    return { is: 'planned' };
  }
  let ofNodes: Line | Blocker | undefined;
  if (!input.isPlanned) {
    ofNodes =
      isAboutNodes(stop) || stop === undefined
        ? waiting.find(({ reason }) => !isPlanned(reason()))
        : stop;
  }
  const cause = proof ?? ofNodes;
  return cause === undefined ? { is: 'planned' } : { is: 'unplanned', cause };
}

const isHeld = ({ now }: RolloutContext, { member }: Line): boolean =>
  member !== undefined && holdBlocker(member.node, now) !== undefined;

const awaitsSelection = ({ member, phase }: Line): boolean =>
  member !== undefined && hasManualSelection(member) && phase === 'Candidate';

/** An agent's clock may be this far ahead. */
const agentClockSkew = 5 * minute;

/** These keep the record small. */
const mostDrains = 2 * maxSlots;
const mostUnwritable = 20;

export function observeActivity(
  rollout: RolloutContext,
  { starting = [], isEdited = false }: StatusInput,
  wait: PoolWait,
): Activity {
  const { nodes, podsOn, record, cluster, now } = rollout;
  const time = Date.parse(now);
  const pods: [string, number][] = [];
  // A user's decision is progress too. Otherwise the pool would raise another alert as it
  // continues.
  const decisions = [...rollout.setAside.values()]
    .map(({ at = '' }) => Date.parse(at))
    .filter((each) => each <= time);
  let progressAt = Math.max(0, ...decisions);
  for (const { name, state, isUntouched: isDraining, marks } of nodes) {
    // The fewest so far, so that a drain which starts again is no progress.
    const fewest = own(record?.stall?.pods, name) ?? Infinity;
    if (isDraining === true || starting.includes(name)) {
      pods.push([name, Math.min(fewest, podsToDrain(podsOn(name), marks.claim?.since).length)]);
    } else if (state === 'waiting' && fewest < Infinity) {
      pods.push([name, fewest]);
    } else if (state !== 'waiting') {
      for (const milestoneAt of readMilestoneTimes(marks)) {
        if (milestoneAt > progressAt && milestoneAt <= time + agentClockSkew) {
          progressAt = Math.min(milestoneAt, time);
        }
      }
    }
  }
  const unwritable = Object.entries(cluster.unwritable ?? {}).filter(([name]) =>
    nodes.some((each) => each.name === name),
  );
  const sorted = <T>(entries: readonly (readonly [string, T])[], most: number) =>
    entries.length === 0
      ? undefined
      : Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)).slice(0, most));
  return {
    wait: wait.is,
    progressAt,
    pods: sorted(pods, mostDrains),
    unwritable: sorted(
      unwritable.map(([name, cause]) => [name, cause.slice(0, 300)] as const),
      mostUnwritable,
    ),
    isNewRollout: rollout.targets().isNewRollout === true,
    isEdited,
    isBeginning:
      wait.is === 'unplanned' &&
      'reason' in wait.cause &&
      wait.cause.phase === 'Idle' &&
      wait.cause.reason().code === 'START',
  };
}

/** When a node's drain ended, and when its agent did. A time that is absent is NaN. */
const readMilestoneTimes = (marks: NodeMarks): readonly number[] =>
  [
    readyMarkSince(marks),
    marks.attempt?.ended,
    marks.reason === 'UpdateSuccessful' ? marks.reasonSince : undefined,
  ].map((each) => Date.parse(each ?? ''));

/**
 * A program that writes knows which nodes refuse that. One that only reads takes them from the
 * record.
 */
export const unwritableNodes = ({ cluster, record }: RolloutContext) =>
  cluster.unwritable ?? record?.stall?.unwritable;
