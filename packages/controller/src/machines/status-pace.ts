import { type Clock, systemClock } from '@gardener-inplace/kube-runtime';
import type { Decision } from '@gardener-inplace/rollout';

/** Batches status changes of a set or deployment into one write. */
export interface StatusPace {
  /** Milliseconds to wait before applying a decision. Always 0 for anything but a status update. */
  waitFor(decision: Decision): number;
  written(decision: Decision): void;
}

/** Nodes that are updated together report at almost the same time. */
const gatheringMilliseconds = 2000;

/** Its state is safe to lose: the next process sees the outdated status and writes it. */
export function createStatusPace(clock: Clock = systemClock): StatusPace {
  const differsSince = new Map<string, number>();
  return {
    waitFor: ({ kind, subject }) => {
      if (kind !== 'status') return 0;
      const now = clock.monotonic();
      const since = differsSince.get(subject) ?? now;
      differsSince.set(subject, since);
      return Math.max(0, since + gatheringMilliseconds - now);
    },
    written: ({ subject }) => {
      differsSince.delete(subject);
    },
  };
}
