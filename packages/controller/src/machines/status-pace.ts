// Delays the status update of a MachineSet or MachineDeployment briefly, so that changes which
// arrive together become one write.
import type { Clock } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/rollout';

interface DueDecisions {
  readonly due: readonly Decision[];
  /** When the first of the other decisions is due. Infinity if none is held back. */
  readonly nextDueInMilliseconds: number;
}

/** Nodes that are updated together report within about this time. */
const batchMilliseconds = 2000;

/** Paces status writes. Its state is safe to lose: the next process finds the status outdated. */
export class StatusPace {
  /** When the stored status of each object was first found outdated, by the monotonic clock. */
  private readonly outdatedSince = new Map<string, number>();

  constructor(private readonly clock: Clock) {}

  /** Picks the decisions to apply now. Only status updates are ever held back. */
  selectDue(decisions: readonly Decision[]): DueDecisions {
    const due: Decision[] = [];
    let nextDueInMilliseconds = Infinity;
    for (const decision of decisions) {
      const wait = decision.kind === 'status' ? this.startOrContinueWait(decision.subject) : 0;
      if (wait > 0) nextDueInMilliseconds = Math.min(nextDueInMilliseconds, wait);
      else due.push(decision);
    }
    return { due, nextDueInMilliseconds };
  }

  /** Records that a decision was applied, so that the next change of its object waits anew. */
  onApplied({ subject }: Decision): void {
    this.outdatedSince.delete(subject);
  }

  /** Returns the milliseconds that the status of an object still has to wait. */
  private startOrContinueWait(subject: string): number {
    const now = this.clock.monotonic();
    const since = this.outdatedSince.get(subject) ?? now;
    this.outdatedSince.set(subject, since);
    return since + batchMilliseconds - now;
  }
}
