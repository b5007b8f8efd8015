// What one replica of `runNodeRollout` remembers about the others, and what it writes to the Lease
// for them while it is active. `turns.ts` describes the protocol, and decides which one is active.
import {
  answeredAnnotation,
  questionAnnotation,
  replacedAnnotation,
  stoppedAnnotation,
} from '../drivers/nodes/lease-annotations.js';
import { type AnnotationChanges, type Lease, readSharedLease } from './lease.js';
import type { Silence } from './silence.js';

/** The memory of one process. A process that restarts begins again with `newReplica`. */
export interface Replica {
  /** False while this replica stands by for one with another target. */
  readonly isActive: boolean;
  /**
   * This replica's target, once it has had its turn: the Lease has held it, or the active replica
   * has answered a question about it.
   */
  readonly announcedTarget?: string | undefined;
  /** Present once a competing target was read, until this replica may plan without asking. */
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
 * removing it, removes another replica's notice of a stop, and lists the target that it replaces.
 */
export function answerCompetitors(
  replica: Replica,
  lease: Lease | undefined,
  ownTarget: string,
): Answer {
  const stored = readSharedLease(lease);
  const storedTarget = stored.target ?? ownTarget;

  // A replica that is about to replace the target has not answered any question yet.
  const lastAsker = stored.question ?? stored.answeredTarget;
  const answeredTarget = storedTarget === ownTarget ? lastAsker : undefined;

  const earlierTargets =
    stored.replacedTargets.length > 0 ? stored.replacedTargets : replica.replacedTargets;
  const replacedTargets = [...new Set([...earlierTargets, storedTarget])]
    .filter((target) => target !== ownTarget)
    .slice(-maxReplacedTargets);
  const replacedList = replacedTargets.join(' ');

  const annotations: Record<string, string | null> = {};
  if (stored.question !== undefined) annotations[questionAnnotation] = null;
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
 * Returns what a replica changes in the Lease when it stops, so that the others need not wait long
 * for its answer. Undefined if it was not active, or if no other replica can be waiting.
 */
export function annotateResignation(replica: Replica): AnnotationChanges | undefined {
  if (!replica.isActive || replica.announcedTarget === undefined) return undefined;
  if (!replica.mayHaveCompetitors) return undefined;
  return { [answeredAnnotation]: null, [stoppedAnnotation]: replica.announcedTarget };
}
