// Takes back the marks that a conductor sets ahead of a selection: a taint, a request to stage and
// a cordon. Nothing else would remove them before the next run.
import { marks, type Node, resources } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import { isKubeError, type KubeClient, listAll } from '@gardener-inplace/kube-runtime';
import type { ConductorPlan, ConductorSnapshot, ConductorWrite } from '@gardener-inplace/rollout';
import { conductorLease, withdrawalWrites } from '@gardener-inplace/rollout/conductor';
import { type PossibleMarks, trackPossibleMarks } from '@gardener-inplace/rollout/internal';
import { getIfExists } from '../loop/live-nodes.js';
import { sendWrites } from '../send-writes.js';

/** `ConductorOptions` describes these. */
interface UnusedMarksOptions {
  readonly target: KubeClient;
  readonly pool: string;
  readonly dryRun?: string | undefined;
  readonly onWrite?: ((write: ConductorWrite) => void) | undefined;
  readonly onWarning?: ((text: string) => void) | undefined;
}

/** The time limit of `withdraw`. It is well within the 30 seconds that a pod has to stop. */
const withdrawMilliseconds = 10_000;
/** A withdrawal may conflict, because kubelets and other conductors write to the nodes too. */
const maxWithdrawAttempts = 5;

/** Tracks the marks of one conductor. Its state is only in memory, and is safe to lose. */
export class UnusedMarks {
  private possibleMarks: PossibleMarks = { mayBeMarked: false, mayBeCordoned: false };
  /** A conductor that ends before its first write, as when a user declines, changes no node. */
  private hasBegunToWrite = false;

  constructor(private readonly options: UnusedMarksOptions) {}

  /** Call it when the run has ended. A request that keeps failing causes a warning. */
  async withdraw(): Promise<void> {
    const { pool, dryRun, onWarning } = this.options;
    const hasWritten = this.hasBegunToWrite && dryRun === undefined;
    const mayHaveMarks = this.possibleMarks.mayBeMarked || this.possibleMarks.mayBeCordoned;
    if (!hasWritten || !mayHaveMarks) return;

    const signal = AbortSignal.timeout(withdrawMilliseconds);
    let failure: string | undefined;
    for (let attempt = 0; attempt < maxWithdrawAttempts && !signal.aborted; attempt += 1) {
      failure = await this.withdrawOnce(signal).catch((error: unknown) => {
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

  /** Notes which marks may be on the nodes. Call it with each plan. */
  notePlan(snapshot: ConductorSnapshot, plan: ConductorPlan): void {
    this.possibleMarks = trackPossibleMarks(this.possibleMarks, snapshot, plan);
  }

  noteWritesBegin(): void {
    this.hasBegunToWrite = true;
  }

  /** Removes the marks from the pool's nodes. Resolves to the reason of the first failed write. */
  private async withdrawOnce(signal: AbortSignal): Promise<string | undefined> {
    const { target, pool, onWrite } = this.options;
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
}
