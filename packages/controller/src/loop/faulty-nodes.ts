// Finds nodes that cannot be written to, so that one of them does not stop its pool.
import { resources } from '@gardener-inplace/api';
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import type { Decision, Write } from '@gardener-inplace/rollout';
import type { Refusal } from './perform.js';

/** One or two conflicts are routine: kubelets write too. */
const toleratedRefusals = 2;
const shortestSkipMilliseconds = 15_000;
/**
 * A slot whose write was denied is freed by the node's next change, and a kubelet reports at least
 * every five minutes. The range of the alerts on failing requests has to be longer than this.
 */
const longestSkipMilliseconds = 10 * 60_000;
/** A restarting API server refuses writes too, but not for this long. */
const persistentAfterMilliseconds = 90_000;
/**
 * With these codes, the server is usually failing every request. A rollout continues soon after
 * such an outage, so their pause does not grow.
 */
const outageCodes: ReadonlySet<number | undefined> = new Set([0, 401, 429, 502, 503, 504]);

interface Fault {
  readonly refusals: number;
  readonly since: number;
  readonly last: number;
  readonly until: number;
  readonly cause: string;
  readonly isPersistent: boolean;
  /** The step that was denied; a policy may allow all others. Undefined after a conflict. */
  readonly denied: Decision['kind'] | undefined;
  /** The version of the node that the write expected. */
  readonly version: string | undefined;
}

/** The node that a write changes. */
export const patchedNodeOf = ({ resource, verb, object }: Write): string | undefined =>
  resource.plural === resources.nodes.plural && verb === 'patch' ? object.name : undefined;

/**
 * For one pool. Its state is safe to lose. `onPersistentFault` is called once, when a node's writes
 * have been refused for longer than a restart of the API server would explain.
 */
export function createFaultyNodes(
  clock: Pick<Clock, 'monotonic'>,
  onPersistentFault: (node: string, cause: string) => void,
) {
  const known = new Map<string, Fault>();
  const skipped = () => [...known].filter(([, { until }]) => until > clock.monotonic());
  /** A step that has not been tried again for so long is no longer needed. */
  const recent = (node: string): Fault | undefined =>
    clock.monotonic() > (known.get(node)?.until ?? 0) + longestSkipMilliseconds
      ? undefined
      : known.get(node);
  return {
    refused(kind: Decision['kind'], { write, isConflictOrGone, why, error }: Refusal): void {
      const node = patchedNodeOf(write);
      const now = clock.monotonic();
      if (node === undefined) return;
      const version =
        'body' in write ? (write.body as KubeObject).metadata?.resourceVersion : undefined;
      // A conflict is routine, and does not continue old refusals.
      const before = isConflictOrGone ? recent(node) : known.get(node);
      // The cache is behind, which is not the node's fault.
      if (
        isConflictOrGone &&
        before !== undefined &&
        before.version === version &&
        now - before.last < shortestSkipMilliseconds
      ) {
        return;
      }
      const { refusals = 0, since = now } = before ?? {};
      const pause =
        refusals < toleratedRefusals
          ? 0
          : shortestSkipMilliseconds * 2 ** (refusals - toleratedRefusals);
      const cause = isConflictOrGone
        ? 'the node changes faster than it can be written to; stop what keeps rewriting it'
        : `writes to the node fail with ${why}`;
      const isPersistent = pause > 0 && now - since >= persistentAfterMilliseconds;
      const isOutage = outageCodes.has(error?.code);
      const until =
        now + Math.min(pause, isOutage ? shortestSkipMilliseconds : longestSkipMilliseconds);
      const denied = isConflictOrGone ? undefined : kind;
      const counted = isOutage && pause > 0 ? refusals : refusals + 1;
      known.set(node, {
        refusals: counted,
        since,
        last: now,
        until,
        cause,
        isPersistent,
        denied,
        version,
      });
      if (isPersistent && !before?.isPersistent) onPersistentFault(node, cause);
    },
    written(kind: Decision['kind'], writes: readonly Write[]): void {
      for (const node of writes.flatMap((write) => patchedNodeOf(write) ?? [])) {
        if ((recent(node)?.denied ?? kind) === kind) known.delete(node);
      }
    },
    /** Whether the write tries a node again that has been refusing for long. */
    isRetry: (write: Write): boolean => {
      const fault = known.get(patchedNodeOf(write) ?? '');
      return fault?.isPersistent === true && fault.until <= clock.monotonic();
    },
    /** The nodes to leave out for now, each with the reason. */
    unwritable: (): Readonly<Record<string, string>> =>
      Object.fromEntries(skipped().map(([node, { cause }]) => [node, cause])),
    /** Milliseconds until one of these nodes is tried again. */
    nextRetry: (nodes: readonly string[]): number =>
      Math.max(
        0,
        Math.min(...nodes.map((node) => (known.get(node)?.until ?? Infinity) - clock.monotonic())),
      ),
  };
}
