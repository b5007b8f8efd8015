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

export class CompetingTargets {
  private replica = newReplica;

  /**
   * @param timeoutMilliseconds for how long a replica may be silent if it has not said that it
   *   stopped
   */
  constructor(
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly timeoutMilliseconds: number,
    private readonly onWarning: (text: string) => void,
  ) {}

  /** Says what this replica does next. Call it after each read of the Lease. */
  decide(lease: KubeObject | undefined, ownTarget: string): Turn {
    const { clock, timeoutMilliseconds, onWarning } = this;
    const observation = { lease, ownTarget, timeoutMilliseconds };
    const { turn, replica, warnings } = decideTurn(this.replica, observation, clock.monotonic());

    // An error from `onWarning` ends the rollout, and only an active replica may then resign. So a
    // replica steps down before its warnings, but takes over after them.
    if (turn.kind !== 'take-over') this.replica = replica;
    for (const warning of warnings) onWarning(warning);
    this.replica = replica;
    return turn;
  }

  /** Returns what the active replica changes in the Lease's annotations along with a plan. */
  answer(lease: KubeObject | undefined, ownTarget: string): AnnotationChanges {
    const { replica, annotations } = answerCompetitors(this.replica, lease, ownTarget);
    this.replica = replica;
    return annotations;
  }

  /** Notes that the Lease has accepted a record or a question of this replica. */
  noteWrite(kind: 'record' | 'question', ownTarget: string): void {
    this.replica = noteLeaseWrite(this.replica, { kind, ownTarget }, this.clock.monotonic());
  }

  /** Whether a replica with another target is active. */
  isStandingBy(): boolean {
    return !this.replica.isActive;
  }

  /** The target of a replica that is gone and has left its rollout unfinished. */
  abandonedTarget(): string | undefined {
    return this.replica.abandonedTarget;
  }

  /** Returns what this replica changes in the Lease's annotations when it stops. */
  resignation(): AnnotationChanges | undefined {
    return annotateResignation(this.replica);
  }
}
