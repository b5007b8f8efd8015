// Holds what this replica knows about replicas with other targets. `decideTurn` of the rollout
// package makes the decisions; this file gives it the time and shows its warnings.
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import {
  annotateResignation,
  type AnnotationChanges,
  answerCompetitors,
  decideTurn,
  newReplica,
  noteLeaseWrite,
  type Turn,
} from '@gardener-inplace/rollout/internal';

export interface CompetingTargets {
  /** Says what this replica does next. Call it after each read of the Lease. */
  decide(lease: KubeObject | undefined, ownTarget: string): Turn;
  /** Whether a replica with another target is active. */
  isStandingBy(this: void): boolean;
  /** The target of a replica that is gone and has left its rollout unfinished. */
  abandonedTarget(): string | undefined;
  /** Returns what the active replica changes in the Lease's annotations along with a plan. */
  answer(lease: KubeObject | undefined, ownTarget: string): AnnotationChanges;
  /** Notes that the Lease has accepted a record or a question of this replica. */
  noteWrite(kind: 'record' | 'question', ownTarget: string): void;
  /** Returns what this replica changes in the Lease's annotations when it stops. */
  resignation(): AnnotationChanges | undefined;
}

/**
 * @param timeoutMilliseconds for how long a replica may be silent if it has not said that it
 *   stopped
 */
export function createCompetingTargets(
  clock: Pick<Clock, 'monotonic'>,
  timeoutMilliseconds: number,
  onWarning: (text: string) => void,
): CompetingTargets {
  let replica = newReplica;

  return {
    decide(lease, ownTarget) {
      const next = decideTurn(
        replica,
        { lease, ownTarget, timeoutMilliseconds },
        clock.monotonic(),
      );

      // An error from `onWarning` ends the rollout, and only an active replica may then resign. So
      // a replica steps down before its warnings, but takes over after them.
      if (next.turn.kind !== 'take-over') replica = next.replica;
      for (const warning of next.warnings) onWarning(warning);
      replica = next.replica;
      return next.turn;
    },
    isStandingBy: () => !replica.isActive,
    abandonedTarget: () => replica.abandonedTarget,
    answer(lease, ownTarget) {
      const next = answerCompetitors(replica, lease, ownTarget);
      replica = next.replica;
      return next.annotations;
    },
    noteWrite(kind, ownTarget) {
      replica = noteLeaseWrite(replica, { kind, ownTarget }, clock.monotonic());
    },
    resignation: () => annotateResignation(replica),
  };
}
