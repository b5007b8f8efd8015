import type { Clock } from '@gardener-inplace/kube-runtime';
import type { Refusal } from '../loop/perform.js';

/** Finds nodes that cannot be written to, so that one of them does not stop its pool. It is safe to lose. */
export interface FaultyNodes {
  /** Returns the cause once, when the refusals have lasted. */
  refused(node: string, refusal: Refusal): string | undefined;
  written(node: string): void;
  /** The nodes to leave out for now, each with the reason. */
  skipped(): ReadonlyMap<string, string>;
}

/** One or two conflicts are routine: kubelets write too. */
const toleratedRefusals = 2;
const shortestMilliseconds = 15_000;
/**
 * A slot whose write was denied is freed by the node's next change, and a kubelet reports at least every five minutes. The range of the
 * alert InPlaceConductorFailing has to be longer than this.
 */
const longestMilliseconds = 10 * 60_000;
/** A restarting API server refuses writes too, but not for this long. */
const lastingMilliseconds = 90_000;

interface Fault {
  readonly refusals: number;
  readonly since: number;
  readonly until: number;
  readonly cause: string;
  readonly isLasting: boolean;
}

export function createFaultyNodes(clock: Pick<Clock, 'monotonic'>): FaultyNodes {
  const known = new Map<string, Fault>();
  return {
    refused(node, { isOvertaken, why }) {
      const now = clock.monotonic();
      const { refusals: earlier = 0, since = now, isLasting: wasLasting = false } = known.get(node) ?? {};
      const pause = earlier < toleratedRefusals ? 0 : shortestMilliseconds * 2 ** (earlier - toleratedRefusals);
      const cause = isOvertaken
        ? 'the node changes faster than it can be written to; stop what keeps rewriting it'
        : `writes to the node fail with ${why}`;
      const isLasting = pause > 0 && now - since >= lastingMilliseconds;
      known.set(node, { refusals: earlier + 1, since, until: now + Math.min(pause, longestMilliseconds), cause, isLasting });
      return isLasting && !wasLasting ? cause : undefined;
    },
    written: (node) => void known.delete(node),
    skipped: () => new Map([...known].filter(([, { until }]) => until > clock.monotonic()).map(([node, { cause }]) => [node, cause])),
  };
}
