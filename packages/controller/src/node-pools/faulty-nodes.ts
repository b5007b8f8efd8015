import type { Clock } from '@gardener-inplace/kube-runtime';
import type { Refusal } from '../loop/perform.js';

/** Finds nodes that cannot be written to, so that one of them does not stop its pool. It is safe to lose. */
export interface FaultyNodes {
  refused(node: string, refusal: Refusal): void;
  written(node: string): void;
  /** The nodes to leave out for now, each with the reason. */
  skipped(): ReadonlyMap<string, string>;
}

/** One or two conflicts are routine: kubelets write too. */
const toleratedRefusals = 2;
const shortestMilliseconds = 15_000;
/** A slot whose write was denied is freed by the node's next change, and a kubelet reports at least every five minutes. */
const longestMilliseconds = 10 * 60_000;

export function createFaultyNodes(clock: Pick<Clock, 'monotonic'>): FaultyNodes {
  const known = new Map<string, { readonly refusals: number; readonly until: number; readonly cause: string }>();
  return {
    refused(node, { isOvertaken, why }) {
      const earlier = known.get(node)?.refusals ?? 0;
      const pause = earlier < toleratedRefusals ? 0 : shortestMilliseconds * 2 ** (earlier - toleratedRefusals);
      const cause = isOvertaken
        ? 'the node changes faster than it can be written to; stop what keeps rewriting it'
        : `writes to the node fail with ${why}`;
      known.set(node, { refusals: earlier + 1, until: clock.monotonic() + Math.min(pause, longestMilliseconds), cause });
    },
    written: (node) => void known.delete(node),
    skipped: () => new Map([...known].filter(([, { until }]) => until > clock.monotonic()).map(([node, { cause }]) => [node, cause])),
  };
}
