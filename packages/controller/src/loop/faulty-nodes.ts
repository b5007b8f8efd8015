// Tracks the nodes whose writes keep being refused. Plans skip such a node for a growing time, so
// that it does not hold up the rest of its pool.
import { resources } from '@gardener-inplace/api';
import type { Clock, KubeObject } from '@gardener-inplace/kube-runtime';
import type { DecisionKind, Write } from '@gardener-inplace/rollout';
import type { Refusal } from './perform.js';

/** A series of refused writes to one node. Its times are those of the monotonic clock. */
interface Fault {
  readonly refusalCount: number;
  readonly firstRefusedAt: number;
  readonly lastRefusedAt: number;
  readonly skippedUntil: number;
  readonly cause: string;
  /** Whether the refusals have lasted longer than a restart of the API server would explain. */
  readonly isPersistent: boolean;
  /** The decision that was denied. Undefined after a conflict. */
  readonly deniedDecision: DecisionKind | undefined;
  /** The resourceVersion that the last refused write expected. */
  readonly expectedVersion: string | undefined;
}

/** One or two conflicts are routine, because the kubelet writes to its node too. */
const toleratedRefusals = 2;
const shortestSkipMilliseconds = 15_000;
/**
 * A slot whose write was denied is freed by the node's next change, and a kubelet reports at least
 * every five minutes. The range of the alerts on failing requests has to be longer than this.
 */
const longestSkipMilliseconds = 10 * 60_000;
/** A restarting API server refuses writes too, but not for this long. */
const persistentAfterMilliseconds = 90_000;
/** With these status codes, the server usually fails every request. 0 means no response. */
const outageCodes: ReadonlySet<number | undefined> = new Set([0, 401, 429, 502, 503, 504]);

/** The faulty nodes of one pool. What it remembers is safe to lose. */
export class FaultyNodes {
  private readonly faultsByNode = new Map<string, Fault>();

  /** @param onPersistentFault called once when a node's fault becomes persistent */
  constructor(
    private readonly clock: Pick<Clock, 'monotonic'>,
    private readonly onPersistentFault: (node: string, cause: string) => void,
  ) {}

  /** Counts a refused write against the node that it patches, if any. */
  noteRefusal(decision: DecisionKind, refusal: Refusal): void {
    const node = patchedNodeOf(refusal.write);
    if (node === undefined) return;

    const now = this.clock.monotonic();
    // A conflict is routine, so it does not continue a fault from long ago.
    const previous = refusal.isConflictOrGone
      ? this.recentFault(node)
      : this.faultsByNode.get(node);
    if (previous !== undefined && isCausedByStaleCache(refusal, previous, now)) return;

    const fault = addRefusal(previous, decision, refusal, now);
    this.faultsByNode.set(node, fault);
    if (fault.isPersistent && !previous?.isPersistent) this.onPersistentFault(node, fault.cause);
  }

  /** Forgets the faults that these accepted writes disprove. */
  noteAccepted(decision: DecisionKind, writes: readonly Write[]): void {
    for (const write of writes) {
      const node = patchedNodeOf(write);
      if (node === undefined) continue;

      // An admission policy may deny one kind of decision and allow all others.
      const deniedDecision = this.recentFault(node)?.deniedDecision;
      const isDisproved = deniedDecision === undefined || deniedDecision === decision;
      if (isDisproved) this.faultsByNode.delete(node);
    }
  }

  /** Returns whether one of the writes retries a node whose fault is persistent. */
  includesRetry(writes: readonly Write[]): boolean {
    return writes.some((write) => {
      const fault = this.faultsByNode.get(patchedNodeOf(write) ?? '');
      return fault?.isPersistent === true && !this.isSkipped(fault);
    });
  }

  /** Returns the nodes to skip for now, each with the cause. */
  unwritable(): Readonly<Record<string, string>> {
    const skipped = [...this.faultsByNode].filter(([, fault]) => this.isSkipped(fault));
    return Object.fromEntries(skipped.map(([node, { cause }]) => [node, cause]));
  }

  /** Returns the milliseconds until the first of these nodes may be retried. */
  nextRetry(nodes: readonly string[]): number {
    const retryTimes = nodes.map((node) => this.faultsByNode.get(node)?.skippedUntil ?? Infinity);
    return Math.max(0, Math.min(...retryTimes) - this.clock.monotonic());
  }

  /** Returns the node's fault, unless its write was not retried for long and so is obsolete. */
  private recentFault(node: string): Fault | undefined {
    const fault = this.faultsByNode.get(node);
    if (fault === undefined) return undefined;
    const isObsolete = this.clock.monotonic() > fault.skippedUntil + longestSkipMilliseconds;
    return isObsolete ? undefined : fault;
  }

  private isSkipped({ skippedUntil }: Fault): boolean {
    return skippedUntil > this.clock.monotonic();
  }
}

/**
 * Returns whether a conflict merely repeats the last one. A write that soon expects the same
 * version again was planned from a stale cache, which is not the node's fault.
 */
function isCausedByStaleCache(refusal: Refusal, previous: Fault, now: number): boolean {
  const expectsSameVersion = expectedVersionOf(refusal.write) === previous.expectedVersion;
  const isSoonAfter = now - previous.lastRefusedAt < shortestSkipMilliseconds;
  return refusal.isConflictOrGone && expectsSameVersion && isSoonAfter;
}

/** Returns a node's fault after one more refusal. */
function addRefusal(
  previous: Fault | undefined,
  decision: DecisionKind,
  refusal: Refusal,
  now: number,
): Fault {
  const earlierRefusals = previous?.refusalCount ?? 0;
  const firstRefusedAt = previous?.firstRefusedAt ?? now;
  const { refusalCount, skipMilliseconds } = backOff(earlierRefusals, refusal);
  return {
    refusalCount,
    firstRefusedAt,
    lastRefusedAt: now,
    skippedUntil: now + skipMilliseconds,
    cause: describeCause(refusal),
    isPersistent: skipMilliseconds > 0 && now - firstRefusedAt >= persistentAfterMilliseconds,
    deniedDecision: refusal.isConflictOrGone ? undefined : decision,
    expectedVersion: expectedVersionOf(refusal.write),
  };
}

interface Backoff {
  readonly refusalCount: number;
  readonly skipMilliseconds: number;
}

/** Decides whether a refusal counts, and for how long the node is skipped after it. */
function backOff(earlierRefusals: number, { error }: Refusal): Backoff {
  if (earlierRefusals < toleratedRefusals) {
    return { refusalCount: earlierRefusals + 1, skipMilliseconds: 0 };
  }
  // The time does not grow during an outage, so that the rollout continues soon afterwards.
  if (outageCodes.has(error?.code)) {
    return { refusalCount: earlierRefusals, skipMilliseconds: shortestSkipMilliseconds };
  }
  const exponentialSkip = shortestSkipMilliseconds * 2 ** (earlierRefusals - toleratedRefusals);
  return {
    refusalCount: earlierRefusals + 1,
    skipMilliseconds: Math.min(exponentialSkip, longestSkipMilliseconds),
  };
}

function describeCause({ isConflictOrGone, why }: Refusal): string {
  return isConflictOrGone
    ? 'the node changes faster than it can be written to; stop what keeps rewriting it'
    : `writes to the node fail with ${why}`;
}

function expectedVersionOf(write: Write): string | undefined {
  return 'body' in write ? (write.body as KubeObject).metadata?.resourceVersion : undefined;
}

/** Returns the name of the node that a write patches, or undefined for any other write. */
export function patchedNodeOf({ resource, verb, object }: Write): string | undefined {
  return resource.plural === resources.nodes.plural && verb === 'patch' ? object.name : undefined;
}
