// Delays the status update of a MachineSet or MachineDeployment briefly, so that changes which
// arrive together become one write.
import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/rollout';

/** Paces status writes. Its state is safe to lose: the next process finds the status outdated. */
export interface StatusPace {
  /** Picks the decisions to apply now. Only status updates are ever held back. */
  selectDue(decisions: readonly Decision[]): DueDecisions;
  /** Records that a decision was applied, so that the next change of its object waits anew. */
  onApplied(decision: Decision): void;
}

interface DueDecisions {
  readonly due: readonly Decision[];
  /** When the first of the other decisions is due. Infinity if none is held back. */
  readonly nextDueInMilliseconds: number;
}

/** Nodes that are updated together report within about this time. */
const batchMilliseconds = 2000;

export function createStatusPace(clock: Clock = systemClock): StatusPace {
  /** When the stored status of each object was first found outdated, by the monotonic clock. */
  const outdatedSince = new Map<string, number>();

  function selectDue(decisions: readonly Decision[]): DueDecisions {
    const due: Decision[] = [];
    let nextDueInMilliseconds = Infinity;
    for (const decision of decisions) {
      const wait = decision.kind === 'status' ? startOrContinueWait(decision.subject) : 0;
      if (wait > 0) nextDueInMilliseconds = Math.min(nextDueInMilliseconds, wait);
      else due.push(decision);
    }
    return { due, nextDueInMilliseconds };
  }

  /** Returns the milliseconds that the status of an object still has to wait. */
  function startOrContinueWait(subject: string): number {
    const now = clock.monotonic();
    const since = outdatedSince.get(subject) ?? now;
    outdatedSince.set(subject, since);
    return since + batchMilliseconds - now;
  }

  return {
    selectDue,
    onApplied({ subject }) {
      outdatedSince.delete(subject);
    },
  };
}
