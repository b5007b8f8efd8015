// Looks after the marks that a conductor sets ahead of a selection: a taint, a request to stage and
// a cordon. It remembers which of them the server denies, and takes them back when the run ends.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import {
  type Clock,
  isKubeError,
  type KubeClient,
  listAll,
  systemClock,
} from '@gardener-inplace/kube-runtime';
import { missingAccess } from '@gardener-inplace/kube-runtime/internal';
import type {
  ConductorPlan,
  ConductorSnapshot,
  ConductorWrite,
  EvictionAnswer,
} from '@gardener-inplace/rollout';
import { conductorLease, withdrawalWrites } from '@gardener-inplace/rollout/conductor';
import {
  judgeMarkDenial,
  type PossibleMarks,
  trackPossibleMarks,
} from '@gardener-inplace/rollout/internal';
import { getIfExists } from '../loop/live-nodes.js';
import type { Refusal } from '../loop/perform.js';
import { sendWrites } from '../send-writes.js';

/** Tracks the marks of one conductor. Its state is only in memory, and is safe to lose. */
export interface UnusedMarks {
  /** Notes which marks may be on the nodes. Call it with each plan. */
  note(snapshot: ConductorSnapshot, plan: ConductorPlan): void;
  /** Notes that the conductor has begun to write. Until then, `withdraw` changes no node. */
  begin(): void;
  /** Notes a refused write, and returns whether the conductor goes on without its mark. */
  isDenied(write: ConductorWrite, refusal: Refusal): boolean;
  /** Whether a write with this purpose was denied within the last minute. */
  wasDenied(this: void, purpose: string): boolean;
  /** Whether the conductor may cordon nodes and evict pods. */
  mayDrain(evictions: Readonly<Record<string, EvictionAnswer>>): Promise<boolean>;
  /**
   * Takes the marks back, because nothing else would before the next run. A failure is a warning.
   */
  withdraw(): Promise<void>;
}

/** `ConductorOptions` describes these. */
interface UnusedMarksOptions {
  readonly target: KubeClient;
  readonly pool: string;
  readonly dryRun?: string | undefined;
  readonly clock?: Clock | undefined;
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

const evictionRule = { apiGroups: [''], resources: ['pods/eviction'], verbs: ['create'] };

/** After this time, a denied write is tried again and a missing right is checked again. */
const retryMilliseconds = 60_000;
/** The time limit of `withdraw`. It is well within the 30 seconds that a pod has to stop. */
const withdrawMilliseconds = 10_000;
/** A withdrawal may conflict, because kubelets and other conductors write to the nodes too. */
const maxWithdrawAttempts = 5;

export function createUnusedMarks({
  target,
  pool,
  dryRun,
  clock = systemClock,
  onWrite,
  onWarning,
}: UnusedMarksOptions): UnusedMarks {
  /** The monotonic time of the last denial of an optional mark, by the purpose of its write. */
  const deniedAt = new Map<string, number>();
  let hasWarnedOfRequiredMark = false;
  let possibleMarks: PossibleMarks = { mayBeMarked: false, mayBeCordoned: false };
  let hasBegun = false;
  let lastReview = { at: -Infinity, mayEvict: dryRun === 'client' };

  function isDenied(write: ConductorWrite, { error }: Refusal): boolean {
    if (error === undefined) return false;
    const denial = judgeMarkDenial(write, error);
    if (denial === undefined) return false;

    if (denial.kind === 'required') {
      const isFirstDenial = !hasWarnedOfRequiredMark;
      hasWarnedOfRequiredMark = true;
      if (isFirstDenial) onWarning?.(denial.warning);
      return false;
    }
    if (!deniedAt.has(write.purpose)) onWarning?.(denial.warning);
    deniedAt.set(write.purpose, clock.monotonic());
    return true;
  }

  function wasDenied(purpose: string): boolean {
    return clock.monotonic() - (deniedAt.get(purpose) ?? -Infinity) < retryMilliseconds;
  }

  async function mayDrain(evictions: Readonly<Record<string, EvictionAnswer>>): Promise<boolean> {
    // A forbidden eviction only prompts an access review, and proves nothing by itself. Without
    // the right, the conductor only selects nodes, and Gardener's drain of them ends in force.
    const isForbidden = Object.values(evictions).some(({ outcome }) => outcome === 'forbidden');
    const isInDoubt = isForbidden || !lastReview.mayEvict;
    if (isInDoubt && clock.monotonic() - lastReview.at >= retryMilliseconds) {
      // A server that has just restarted denies everything for a moment, so a right that was there
      // has to be denied twice. Any patience above 0 makes `missingAccess` ask a second time.
      const patienceMilliseconds = lastReview.mayEvict ? 1 : 0;
      // If the review gets no answer, the conductor tries to drain, because a drain can be canceled
      // and a selection cannot.
      const missingRights = await missingAccess(target, [evictionRule], {
        clock,
        patienceMilliseconds,
      }).catch(() => []);
      lastReview = { at: clock.monotonic(), mayEvict: missingRights.length === 0 };
    }
    return lastReview.mayEvict && !wasDenied('cordon');
  }

  async function withdraw(): Promise<void> {
    const hasWritten = hasBegun && dryRun === undefined;
    const mayHaveMarks = possibleMarks.mayBeMarked || possibleMarks.mayBeCordoned;
    if (!hasWritten || !mayHaveMarks) return;

    const signal = AbortSignal.timeout(withdrawMilliseconds);
    let failure: string | undefined;
    for (let attempt = 0; attempt < maxWithdrawAttempts && !signal.aborted; attempt += 1) {
      failure = await withdrawOnce(signal).catch((error: unknown) => {
        if (isKubeError(error)) return redact(error.message);
        if (signal.aborted) return 'the server did not answer in time';
        throw error;
      });
      if (failure === undefined) return;
    }
    onWarning?.(
      `nodes of pool ${pool} may still be tainted, cordoned or asked to stage (${failure}); run again, or uncordon those that are not selected and remove the taint ${marks.closed} and the annotation ${marks.stagingRequest}`,
    );
  }

  /** Removes the marks from the pool's nodes. Resolves to the reason of the first failed write. */
  async function withdrawOnce(signal: AbortSignal): Promise<string | undefined> {
    const lease = await getIfExists(target, resources.leases, conductorLease(pool), signal);
    const { items: nodes } = await listAll<Node>(target, resources.nodes, {
      labelSelector: `${marks.pool}=${pool}`,
      signal,
    });

    let failure: string | undefined;
    for (const write of withdrawalWrites({ pool, lease, nodes })) {
      const result = await sendWrites([write], target, { signal });
      if (result.applied) onWrite?.(write);
      else failure ??= result.reason;
    }
    return failure;
  }

  return {
    note(snapshot, plan) {
      possibleMarks = trackPossibleMarks(possibleMarks, snapshot, plan);
    },
    begin() {
      hasBegun = true;
    },
    isDenied,
    wasDenied,
    mayDrain,
    withdraw,
  };
}
