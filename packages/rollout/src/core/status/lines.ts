// Builds the lines of a status. The drivers describe each node as a `StatusLine`: its state, and
// what it waits for.
import type { Phase } from '@gardener-inplace/node-state';
import { holdsSlot } from '@gardener-inplace/node-state/internal';
import type { Blocker } from '../../objects/blocker.js';
import type { RolloutNode } from '../node.js';
import { unreleasedSlotBlocker } from '../observe/unreleased-slots.js';
import type { Starts } from '../outcome.js';

/** One node of a status. */
export interface StatusLine {
  readonly name: string;
  readonly phase: Phase;
  readonly state: 'waiting' | 'updating' | 'failed' | 'done';
  /** What the node waits for. That is costly to find out, and most plans ask only a few nodes. */
  readonly reason: () => Blocker;
  /**
   * A blocker that only the driver knows, such as an agent that has not reported. The node is then
   * neither updated nor about to be, even if its marks say so.
   */
  readonly driverBlocker?: Blocker | undefined;
  /** Absent if the node does not exist, or is not the pool's to update. */
  readonly member?: RolloutNode | undefined;
  /** It gets its slot with this plan. */
  readonly isStarting?: boolean;
}

export function isLine(cause: StatusLine | Blocker): cause is StatusLine {
  return 'reason' in cause;
}

export function createStatusLine(
  member: RolloutNode,
  reason: () => Blocker,
  driverBlocker?: Blocker,
): StatusLine {
  const { name, phase } = member;
  return {
    name,
    phase,
    state: decideLineState(member, driverBlocker),
    reason,
    driverBlocker,
    member,
  };
}

function decideLineState(
  { phase, state, isUpdated }: RolloutNode,
  driverBlocker: Blocker | undefined,
): StatusLine['state'] {
  // A node that is being deleted or is leaving the pool needs no update, but a status has no state
  // for that. It is shown as done if it is updated and idle, and as waiting otherwise.
  const stateIfLeaving = isUpdated && phase === 'Idle' ? 'done' : 'waiting';
  const coreState = state === 'leaving' ? stateIfLeaving : state;

  // A node is not done while it has the marks of an update, or a blocker from the driver.
  const isUnfinished = coreState === 'done' && (driverBlocker !== undefined || phase !== 'Idle');
  if (!isUnfinished) return coreState;
  return holdsSlot(phase) ? 'updating' : 'waiting';
}

/**
 * Creates a line for each node that keeps a slot although it is not among `lines`. Such a line says
 * `updating` until `judgePool` corrects that for a node that counts as failed.
 */
export function lostLines(
  starts: Starts | undefined,
  lines: readonly Pick<StatusLine, 'name'>[],
): readonly StatusLine[] {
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
