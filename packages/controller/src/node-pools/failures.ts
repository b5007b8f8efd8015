// Handles the failed requests of a pool's loop: it waits out an outage, or ends the run with the
// error. It also knows why the program is not ready.
import { redact } from '@gardener-inplace/api/internal';
import { type Clock, type KubeError, StartError } from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import type { Step } from '../loop/driver.js';
import { createOutage, isRetriable, type Outage, outageMilliseconds } from '../loop/outage.js';
import type { Refusal } from '../loop/perform.js';
import type { RunEnding } from './run-ending.js';

/**
 * For how long the creation of a Lease that never existed may be denied. The time is short, because
 * a server that answers reads has loaded its roles, or is about to.
 */
const deniedCreationMilliseconds = 10_000;
/**
 * More conflicts on the Lease than this in a row count as an outage. A race between conductors does
 * not cause that many, because the conductor that loses has little left to write.
 */
const toleratedConflicts = 5;

interface FailureOptions {
  readonly pool: string;
  readonly clock: Clock;
  /** A dry run retries nothing. */
  readonly isDryRun: boolean;
  readonly ending: Pick<RunEnding<unknown>, 'signal' | 'endWithError'>;
  /** While this returns true, an outage may last any time. */
  readonly isBusy: () => boolean;
  readonly onWarning: (text: string) => void;
}

export class FailureHandler {
  private readonly outage: Outage;
  /** The time for which only the creation of the Lease has been denied. */
  private readonly deniedCreation: Outage;
  private leaseConflictsInARow = 0;
  /** Tells a Lease that was deleted from one that never existed. */
  private hasSeenLease = false;
  /** Whether the loop has reported a read that keeps failing, and no pass has succeeded since. */
  private isInterrupted = false;
  private notReadyReason: string | undefined = 'the pool has not been read yet';

  constructor(private readonly options: FailureOptions) {
    this.outage = createOutage(options.clock);
    this.deniedCreation = createOutage(options.clock);
  }

  /** Call it when a pass or a list has failed. */
  onFailure(error: unknown): void {
    this.deniedCreation.end();
    if (!isRetriable(error)) return this.options.ending.endWithError(error);
    this.waitOut(error, error.message, `a request failed (${error.reason})`);
  }

  /** Call it after each step that was sent. */
  onStep(step: Step, refusal: Refusal | undefined): void {
    if (refusal !== undefined) {
      this.onRefused(step, refusal);
    } else if (step.isRecord) {
      this.hasSeenLease = true;
      this.leaseConflictsInARow = 0;
    }
  }

  /** Call it whenever the loop reports a read that keeps failing. It warns only the first time. */
  onInterrupted(cause: string): void {
    const { onWarning } = this.options;
    if (!this.isInterrupted) onWarning(cause);
    this.isInterrupted = true;
  }

  /** Call it when a plan is applied, or when this replica stands by. */
  onPassSucceeded(): void {
    this.outage.end();
    this.leaseConflictsInARow = 0;
    this.isInterrupted = false;
    this.notReadyReason = undefined;
  }

  /** Call it when a read has shown that the Lease exists. */
  onLeaseSeen(): void {
    this.hasSeenLease = true;
  }

  /** Call it when the first lists make progress. Failures between their pages are no outage. */
  onListProgress(): void {
    this.outage.end();
  }

  /** Returns undefined if the program is ready. */
  whyNotReady(): string | undefined {
    return this.notReadyReason;
  }

  hasFailingRead(): boolean {
    return this.isInterrupted;
  }

  private onRefused(step: Step, { write, error, isConflictOrGone }: Refusal): void {
    const { isDryRun, ending, onWarning } = this.options;
    if (isDryRun) return ending.endWithError(error);
    if (error === undefined) return;

    // The loop goes on without a node that refuses every write, so a warning is enough.
    if (!step.isRecord) {
      const warning = `${step.subject.toLowerCase()}: ${redact(error.message)}; retrying`;
      if (!isConflictOrGone) onWarning(warning);
      return;
    }

    if (isConflictOrGone) this.onLeaseConflict(write, error);
    else if (write.verb === 'create' && error.code === 403) this.onCreationDenied(write, error);
    else this.onFailure(error);
  }

  private onLeaseConflict(write: Write, error: KubeError): void {
    this.leaseConflictsInARow += 1;
    if (this.leaseConflictsInARow <= toleratedConflicts) return;

    const why = `${describeLease(write)} changes faster than it can be written to`;
    this.waitOut(error, `${why}; stop what keeps rewriting it`, why);
  }

  private onCreationDenied(write: Write, error: KubeError): void {
    const { pool, ending } = this.options;
    const state = this.hasSeenLease ? 'is gone' : 'does not exist';
    const why = `${describeLease(write)} ${state} and may not be created`;
    const detail = `${why} (${error.message})`;
    const help = explainLeaseCreation(write);
    const leaseMissing = new StartError('LEASE_MISSING', { where: `pool ${pool}`, detail, help });

    const wasNeverAllowed =
      !this.hasSeenLease && this.deniedCreation.noteFailure() >= deniedCreationMilliseconds;
    if (wasNeverAllowed) ending.endWithError(leaseMissing);
    else this.waitOut(leaseMissing, `${detail}; ${help}`, why);
  }

  /** Warns and lets the loop retry, or ends the run if the outage has lasted too long. */
  private waitOut(error: KubeError | StartError, warning: string, notReadyReason: string): void {
    const { isDryRun, ending, isBusy, onWarning } = this.options;
    // A running update may be the cause of the outage, as on the only control plane node.
    if (isBusy()) this.outage.end();

    const mayRetry = !ending.signal.aborted && !isDryRun;
    if (!mayRetry || this.outage.noteFailure() >= outageMilliseconds) {
      return ending.endWithError(error);
    }
    this.notReadyReason = notReadyReason;
    onWarning(`${redact(warning)}; retrying`);
  }
}

const describeLease = ({ object }: Write): string => `the Lease ${object.namespace}/${object.name}`;

function explainLeaseCreation({ object: { namespace, name } }: Write): string {
  const emptyLease = JSON.stringify({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { namespace, name },
  });
  return `create it yourself (Argo CD does not sync Leases): echo '${emptyLease}' | kubectl create -f -`;
}
