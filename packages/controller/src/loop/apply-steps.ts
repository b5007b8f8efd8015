// Applies the steps of a plan in order, and reports the outcome of each to the log, the metrics,
// the Events and the driver.
import { groupBy } from '@gardener-inplace/api/internal';
import { type Clock, KubeError, type Logger } from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import type { LoopDriver, Step } from './driver.js';
import type { PoolEvents } from './events.js';
import { type FaultyNodes, patchedNodeOf } from './faulty-nodes.js';
import { performWrites, type Refusal, type WriteContext } from './perform.js';
import type { PoolMetrics } from './pool-metrics.js';

export interface StepApplierOptions extends WriteContext {
  readonly clock: Clock;
  readonly log: Logger;
  readonly metrics: PoolMetrics | undefined;
  readonly events: PoolEvents;
}

interface ApplyOptions {
  readonly signal: AbortSignal;
  /** The nodes that the plan has left out because they refuse writes. */
  readonly skippedNodes: readonly string[];
  /** Called as soon as the pool's record is stored, or at once if no step stores it. */
  readonly onRecordStored?: () => void;
}

interface ApplyResult {
  /** The steps whose writes were all accepted. */
  readonly applied: readonly Step[];
  /** The refusals for which the pool should back off. */
  readonly refusals: readonly Refusal[];
  /** Checks and hooks may start if the record is stored and no required step was refused. */
  readonly mayStartCalls: boolean;
}

/** One attempt to apply a step. */
interface StepAttempt {
  readonly step: Step;
  readonly signal: AbortSignal;
  /** Called before the step's claims are sent. See `splitWrites`. */
  readonly onLeadingWritesAccepted: (step: Step) => void;
  /** Counts the outcome for or against the nodes. Without it, no node is judged. */
  readonly faultyNodes?: FaultyNodes;
}

/** How often to try to free the unused slot of a node that refuses writes. */
export const freeSlotIntervalMilliseconds = 60_000;

/** Applies the steps of one pool's plans. */
export class StepApplier {
  /** When a step last tried to free the slot of a skipped node, on the monotonic clock. */
  private lastFreeSlotAttempt = -Infinity;

  constructor(
    private readonly pool: string,
    private readonly driver: LoopDriver,
    private readonly faultyNodes: FaultyNodes,
    private readonly options: StepApplierOptions,
  ) {}

  async apply(
    steps: readonly Step[],
    { signal, skippedNodes, onRecordStored }: ApplyOptions,
  ): Promise<ApplyResult> {
    const { clock } = this.options;
    const applied: Step[] = [];
    const refusals: Refusal[] = [];
    const sinceFreeSlotAttempt = clock.monotonic() - this.lastFreeSlotAttempt;
    const mayFreeSlots = sinceFreeSlotAttempt >= freeSlotIntervalMilliseconds;

    const unstoredRecords = new Set(steps.filter(({ isRecord }) => isRecord));
    if (unstoredRecords.size === 0) onRecordStored?.();
    // A record is one of the leading writes, so it is stored even if a node refuses its claim.
    const onLeadingWritesAccepted = (step: Step): void => {
      const wasRecord = unstoredRecords.delete(step);
      if (wasRecord && unstoredRecords.size === 0) onRecordStored?.();
    };

    for (const step of steps) {
      const attempt = { step, signal, onLeadingWritesAccepted };
      let stepRefusals: readonly Refusal[];
      if (patchesOnly(step, skippedNodes)) {
        // A plan writes to skipped nodes only to free their slots. That is expected to fail, so it
        // is tried rarely, and a refusal neither counts against the node nor slows the pool down.
        if (!mayFreeSlots) continue;
        this.lastFreeSlotAttempt = clock.monotonic();
        stepRefusals = await this.sendStep(attempt);
      } else {
        stepRefusals = await this.sendStep({ ...attempt, faultyNodes: this.faultyNodes });
        refusals.push(...stepRefusals);
      }

      if (stepRefusals.length === 0) {
        applied.push(step);
        this.reportApplied(step);
      } else if (step.isRequired) {
        return { applied, refusals, mayStartCalls: false };
      }
    }
    return { applied, refusals, mayStartCalls: unstoredRecords.size === 0 };
  }

  /** Sends the writes of a step, and returns its refusals. */
  private async sendStep(attempt: StepAttempt): Promise<readonly Refusal[]> {
    const { leadingWrites, writesByNode } = splitWrites(attempt.step);
    const leadingRefusal = await this.send(attempt, leadingWrites);
    if (leadingRefusal !== undefined) return [leadingRefusal];
    attempt.onLeadingWritesAccepted(attempt.step);

    const refusals: Refusal[] = [];
    for (const writes of writesByNode) {
      const refusal = await this.send(attempt, writes);
      if (refusal !== undefined) refusals.push(refusal);
    }
    return refusals;
  }

  /** Sends some writes of a step, up to the first refusal, which it handles and returns. */
  private async send(attempt: StepAttempt, writes: readonly Write[]): Promise<Refusal | undefined> {
    const { step, signal, faultyNodes } = attempt;
    const refusal = await performWrites(writes, this.options, signal).catch((error: unknown) => {
      // The deadline may also pass between two requests. That fails like an aborted request.
      const isAbortReason = signal.aborted && error === signal.reason;
      throw isAbortReason ? createAbortError(step) : error;
    });
    if (refusal === undefined) {
      faultyNodes?.noteAccepted(step.kind, writes);
      return undefined;
    }

    this.logRefusal(step, refusal);
    // The rollout goes on without a dropped step, so it is no failure of the node or of the pool.
    const isDropped = step.dropIfOptional?.(refusal) ?? false;
    if (!isDropped) {
      faultyNodes?.noteRefusal(step.kind, refusal);
      this.driver.onStep?.(step, refusal);
    }
    return refusal;
  }

  private logRefusal({ kind, subject }: Step, refusal: Refusal): void {
    const level = refusal.isConflictOrGone ? 'debug' : 'warn';
    this.options.log[level](
      { pool: this.pool, decision: kind, subject, refusal: refusal.why },
      'Decision refused',
    );
  }

  private reportApplied(step: Step): void {
    this.options.metrics?.countDecision(step.kind);
    this.options.events.reportStep(step);
    this.driver.onStep?.(step, undefined);
    step.onApplied?.();
  }
}

function patchesOnly({ writes }: Step, nodes: readonly string[]): boolean {
  return writes.every((write) => nodes.includes(patchedNodeOf(write) ?? ''));
}

interface SplitWrites {
  /** The writes that all others depend on. */
  readonly leadingWrites: readonly Write[];
  /** The remaining writes, in one list for each node. The lists do not depend on each other. */
  readonly writesByNode: readonly (readonly Write[])[];
}

/**
 * Splits off the node patches at the end of a step that stores the record or selects nodes. Such
 * claims depend only on the record, so a node that refuses its claim does not hold up the others.
 */
function splitWrites({ isRecord, kind, writes }: Step): SplitWrites {
  if (!isRecord && kind !== 'select') return { leadingWrites: writes, writesByNode: [] };

  const firstClaim = writes.findLastIndex((write) => patchedNodeOf(write) === undefined) + 1;
  const claimsByNode = groupBy(writes.slice(firstClaim), ({ object }) => object.name);
  return { leadingWrites: writes.slice(0, firstClaim), writesByNode: [...claimsByNode.values()] };
}

function createAbortError({ subject }: Step): KubeError {
  return new KubeError({
    code: 0,
    reason: 'ClientAborted',
    message: `the write to ${subject} was cancelled`,
  });
}
