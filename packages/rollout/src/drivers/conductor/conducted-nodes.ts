// A conductor's nodes as the core sees them. The marks of a node and its slot in the record
// together show how far its update has come.
import type { UpdateState } from '../../core/node.js';
import type { Blocker } from '../../objects/blocker.js';
import { minute } from '../../objects/time.js';
import type { ObservedNode } from './observe.js';
import type { ConductedUpdate, ConductorSlot } from './record-slot.js';
import { findUpdateFailure } from './slot-failure.js';
import { hasSucceeded } from './slots.js';
import { type ConductorView, takesSlot } from './view.js';

export type ConductedNode = ObservedNode & UpdateState;

/** The longest time from a node's success to its return that counts as part of the update. */
const longestReturnMilliseconds = 10 * minute;

/** Returns the nodes of the pool, each with the state of its update. */
export function deriveConductedNodes(view: ConductorView): readonly ConductedNode[] {
  const finishedByNode = new Map(view.record?.finished.map((update) => [update.node, update]));

  // To the core, `isWorking` means that the node does not count against `maxUnavailable`.
  return view.nodes.map((observed) =>
    Object.assign(
      { ...observed, isWorking: !takesSlot(view, observed) },
      deriveUpdateState(view, observed, finishedByNode.get(observed.name)),
    ),
  );
}

/**
 * Decides how far a node's update has come.
 *
 * @param finished the node's last finished update in the record, if it has one
 */
function deriveUpdateState(
  view: ConductorView,
  observed: ObservedNode,
  finished: ConductedUpdate | undefined,
): UpdateState {
  const { name, step } = observed;
  const slot = view.started.get(name);
  const isReturning = slot !== undefined && isReturningFromUpdate(slot, observed);

  if (findUpdateFailure(slot, observed) !== undefined) return { state: 'failed', isReturning };

  // The pool was changed again after this update began. The update may end on the previous version,
  // so the node must not count as a canary.
  if (slot?.isSuperseded === true) return { state: 'waiting', mayHaveStarted: true };

  // `stalled` and `pending` nodes have a slot, but the patch that starts them has not arrived. The
  // difference is that writes to a stalled node keep failing.
  if (step !== undefined || view.stalled.has(name)) {
    return { state: 'updating', runsOldVersion: step !== 'updating' };
  }
  if (slot !== undefined) return { state: 'updating', isReturning };
  if (observed.isCandidate) return { state: 'waiting', mayHaveStarted: view.pending.has(name) };

  return {
    state: 'done',
    ...(finished && { startedAt: finished.startedAt, endedAt: estimateUpdateEnd(finished) }),
    hasSuccess: observed.success !== undefined,
    isOfThisRollout: finished !== undefined && !observed.isBeingRemoved,
  };
}

/** Whether the node is updated and uncordoned, so that it only has to become healthy. */
function isReturningFromUpdate(slot: ConductorSlot, observed: ObservedNode): boolean {
  const isUpdated = observed.step === undefined && hasSucceeded(slot, observed);
  return isUpdated && observed.node.spec?.unschedulable !== true;
}

/**
 * Estimates when an update ended. If no conductor was running, the end is seen hours late, and an
 * update of that duration would fit into no window. The time of the success then counts instead.
 */
function estimateUpdateEnd({ endedAt = '', updatedAt = endedAt }: ConductedUpdate): string {
  const wasSeenLate = Date.parse(endedAt) - Date.parse(updatedAt) > longestReturnMilliseconds;
  return wasSeenLate ? updatedAt : endedAt;
}

/** A conductor has always reported these gates under two codes of its own. */
const renamedCodes: ReadonlySet<string> = new Set([
  'GARDENLET',
  'SCALED_DOWN',
  'FOREIGN_CORDON',
  'NOT_READY',
  'NODE_TAINTED',
]);

/** Returns a gate's blocker under the code that a conductor gives it. */
export function asConducted(blocker: Blocker, { outOfService }: ObservedNode): Blocker {
  const conductorCode = outOfService === undefined ? 'MANAGED_ELSEWHERE' : 'OUT_OF_SERVICE';
  const code = renamedCodes.has(blocker.code) ? conductorCode : blocker.code;
  return { ...blocker, code };
}
