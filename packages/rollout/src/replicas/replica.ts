// What one replica of `runNodeRollout` remembers about the others, and what it writes to the Lease
// for them while it is active. `turns.ts` describes the protocol, and decides which one is active.
//
// Replicas can have different targets, as while their Deployment rolls. Only the active one plans.
// A standby asks whether the active one still runs by writing its own target to an annotation of
// the Lease (a "question"). The active replica answers by removing that annotation.
import {
  answeredAnnotation,
  questionAnnotation,
  replacedAnnotation,
  stoppedAnnotation,
} from '../drivers/nodes/lease-annotations.js';
import { type AnnotationChanges, type Lease, readSharedLease } from './lease.js';
import type { Silence } from './silence.js';

/**
 * The state of one process. A process that restarts begins again with `newReplica`.
 *
 * `isActive` and `standby` have three combinations:
 * - Active, without `standby`: the replica plans. This is the usual state.
 * - Not active, with `standby`: it waits for a replica with another target.
 * - Active, with `standby`: it is taking over from a replica that no longer answers. It keeps
 *   `standby`, and so the measured silence, until a read of the Lease confirms that it may plan.
 */
export interface Replica {
  /** False while this replica stands by for one with another target. */
  readonly isActive: boolean;
  /**
   * The last target that this replica has made known to the others: the Lease has stored it as the
   * pool's target, or the active replica has answered this replica's question. While this is still
   * its target, the replica never replaces another one in the Lease. Undefined at first.
   */
  readonly announcedTarget?: string | undefined;
  /** The state of the wait for another replica. See above for when it is present. */
  readonly standby?: Standby | undefined;
  /** The target of a replica that is gone and has left its rollout unfinished. */
  readonly abandonedTarget?: string | undefined;
  /**
   * Whether a target was replaced or a question was answered, so another replica may be waiting.
   */
  readonly mayHaveCompetitors: boolean;
  /** A copy of the Lease's list, in case the Lease has to be created again. */
  readonly replacedTargets: readonly string[];
}

/** What a replica remembers while it waits for the active one. Times are monotonic milliseconds. */
export interface Standby {
  /** The target of the active replica, as last seen. */
  readonly activeTarget: string;
  /** For how long the active replica has left a question unanswered. */
  readonly silence?: Silence | undefined;
  /** When the next question is due. */
  readonly askAt: number;
  /** The pause after the next question. It doubles with each question. */
  readonly pauseMilliseconds: number;
  /** This replica's target when it last asked. */
  readonly askedWith?: string | undefined;
  /** Whether the user has been warned that this replica stands by. */
  readonly hasWarned: boolean;
  /** Whether the user has been warned that no replica is active. */
  readonly hasWarnedOfNoActive: boolean;
}

export const newReplica: Replica = {
  isActive: true,
  mayHaveCompetitors: false,
  replacedTargets: [],
};

const maxReplacedTargets = 20;

interface Answer {
  readonly replica: Replica;
  readonly annotations: AnnotationChanges;
}

/**
 * Decides what the active replica changes in the Lease along with a plan. It answers a question by
 * removing it, removes the notice that another replica has shut down, and lists the target that it
 * replaces.
 */
export function answerCompetitors(
  replica: Replica,
  lease: Lease | undefined,
  ownTarget: string,
): Answer {
  const stored = readSharedLease(lease);
  const storedTarget = stored.target ?? ownTarget;

  // The Lease keeps the target of the standby that was answered last: the one that asks now, or
  // else the one before. A replica that is about to replace the pool's target has answered none.
  const lastAskingTarget = stored.askingTarget ?? stored.answeredTarget;
  const answeredTarget = storedTarget === ownTarget ? lastAskingTarget : undefined;

  // A Lease that was deleted has lost its list, which this replica's copy then restores.
  const earlierTargets =
    stored.replacedTargets.length > 0 ? stored.replacedTargets : replica.replacedTargets;
  const replacedTargets = [...new Set([...earlierTargets, storedTarget])]
    .filter((target) => target !== ownTarget)
    .slice(-maxReplacedTargets);
  const replacedList = replacedTargets.join(' ');

  const annotations: Record<string, string | null> = {};
  if (stored.askingTarget !== undefined) annotations[questionAnnotation] = null;
  if (stored.stoppedTarget !== undefined) annotations[stoppedAnnotation] = null;
  if (answeredTarget !== stored.answeredTarget) {
    annotations[answeredAnnotation] = answeredTarget ?? null;
  }
  if (replacedList !== stored.replacedTargets.join(' ')) {
    annotations[replacedAnnotation] = replacedList === '' ? null : replacedList;
  }

  const mayHaveCompetitors = replacedTargets.length > 0 || answeredTarget !== undefined;
  return { replica: { ...replica, replacedTargets, mayHaveCompetitors }, annotations };
}

/**
 * Returns what a replica changes in the Lease when it shuts down, so that the others need not wait
 * long for its answer. Undefined if it was not active, or if no other replica can be waiting.
 */
export function annotateResignation(replica: Replica): AnnotationChanges | undefined {
  if (!replica.isActive || replica.announcedTarget === undefined) return undefined;
  if (!replica.mayHaveCompetitors) return undefined;
  return { [answeredAnnotation]: null, [stoppedAnnotation]: replica.announcedTarget };
}
