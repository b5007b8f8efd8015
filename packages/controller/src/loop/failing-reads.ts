// Decides when the failing reads of a pool are reported. Such a pool gets no plan, and so no new
// status. Without this report, it would go on showing its last one.
import { redact } from '@gardener-inplace/api/internal';
import { type Clock, isKubeError, type KubeError } from '@gardener-inplace/kube-runtime';
import { type Blocker, blockerCodes } from '@gardener-inplace/rollout';
import { createOutage, type Outage, outageMilliseconds } from './outage.js';

/** Why a pool cannot be planned. */
export interface Interruption {
  readonly blocker: Blocker;
  /** Whether the reads have failed for so long that the pool needs manual action. */
  readonly needsPerson: boolean;
}

/** Shorter outages are not reported: single requests fail now and then, and a retry succeeds. */
const reportAfterMilliseconds = 60_000;
const maximumMessageLength = 300;

/** Tracks the failed reads of one pool. What it remembers is safe to lose. */
export class FailingReads {
  private readonly outage: Outage;

  constructor(clock: Clock) {
    this.outage = createOutage(clock);
  }

  noteSuccess(): void {
    this.outage.end();
  }

  /**
   * Notes a failed read. Returns what to report, or undefined if there is nothing to report yet.
   *
   * @param attemptedRead completes "it cannot …", because the server's error need not name the read
   */
  noteFailure(error: unknown, attemptedRead: string): Interruption | undefined {
    if (!isKubeError(error)) return undefined;

    const duration = this.outage.noteFailure();
    if (duration < reportAfterMilliseconds) return undefined;
    return {
      blocker: buildBlocker(error, attemptedRead),
      needsPerson: duration >= outageMilliseconds,
    };
  }
}

function buildBlocker(error: KubeError, attemptedRead: string): Blocker {
  // The code is 0 if there was no response.
  const status = error.code === 0 ? error.reason : error.code;
  const message = redact(error.message).slice(0, maximumMessageLength);
  const cause = `the rollout is stalled because it cannot ${attemptedRead} (${status}): ${message}`;
  return { code: 'READ_FAILED', cause, help: blockerCodes.READ_FAILED.help, detail: cause };
}
