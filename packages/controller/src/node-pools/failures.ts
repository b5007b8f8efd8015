// Handles the failed requests of a pool's loop: it waits out an outage, or ends the run with the
// error. It also knows why the program is not ready.
import { redact } from '@gardener-inplace/api/internal';
import { type Clock, type KubeError, StartError } from '@gardener-inplace/kube-runtime';
import type { Write } from '@gardener-inplace/rollout';
import type { Step } from '../loop/driver.js';
import { createOutage, isRetriable, outageMilliseconds } from '../loop/outage.js';
import type { Refusal } from '../loop/perform.js';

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
  /** Aborts when the run ends. */
  readonly stopping: AbortSignal;
  /** While this returns true, an outage may last any time. */
  readonly isBusy: () => boolean;
  readonly onWarning: (text: string) => void;
  readonly endWithError: (error: unknown) => void;
}

interface FailureHandler {
  /** Why the program is not ready. Undefined if it is. */
  whyNotReady(): string | undefined;
  /** Call it when a plan is applied, or when this replica stands by. */
  onPassed(): void;
  /** Call it when a read has shown that the Lease exists. */
  onLeaseSeen(): void;
  /** Call it after each step that was sent. */
  onStep(this: void, step: Step, refusal: Refusal | undefined): void;
  /** Call it when a pass or a list has failed. */
  onFailure(error: unknown): void;
  /** Starts the time of an outage again, because other requests make progress. */
  endOutage(): void;
}

export function createFailureHandler(options: FailureOptions): FailureHandler {
  const { pool, clock, isDryRun, onWarning, endWithError } = options;
  const outage = createOutage(clock);
  /** The time for which only the creation of the Lease has been denied. */
  const deniedCreation = createOutage(clock);
  let conflictsInARow = 0;
  let hasSeenLease = false;
  let whyNotReady: string | undefined = 'the pool has not been read yet';

  function onStep(step: Step, refusal: Refusal | undefined): void {
    if (refusal !== undefined) {
      onRefused(step, refusal);
    } else if (step.isRecord) {
      hasSeenLease = true;
      conflictsInARow = 0;
    }
  }

  function onRefused(step: Step, { write, error, isConflictOrGone }: Refusal): void {
    if (isDryRun) return endWithError(error);
    if (error === undefined) return;

    // The loop goes on without a node that refuses every write, so a warning is enough.
    if (!step.isRecord) {
      const warning = `${step.subject.toLowerCase()}: ${redact(error.message)}; retrying`;
      if (!isConflictOrGone) onWarning(warning);
      return;
    }

    if (isConflictOrGone) onLeaseConflict(write, error);
    else if (write.verb === 'create' && error.code === 403) onCreationDenied(write, error);
    else onFailure(error);
  }

  function onLeaseConflict(write: Write, error: KubeError): void {
    conflictsInARow += 1;
    if (conflictsInARow <= toleratedConflicts) return;

    const why = `${describeLease(write)} changes faster than it can be written to`;
    waitOut(error, `${why}; stop what keeps rewriting it`, why);
  }

  function onCreationDenied(write: Write, error: KubeError): void {
    const state = hasSeenLease ? 'is gone' : 'does not exist';
    const why = `${describeLease(write)} ${state} and may not be created`;
    const detail = `${why} (${error.message})`;
    const help = explainLeaseCreation(write);
    const leaseMissing = new StartError('LEASE_MISSING', { where: `pool ${pool}`, detail, help });

    const wasNeverAllowed = !hasSeenLease && deniedCreation.failed() >= deniedCreationMilliseconds;
    if (wasNeverAllowed) endWithError(leaseMissing);
    else waitOut(leaseMissing, `${detail}; ${help}`, why);
  }

  function onFailure(error: unknown): void {
    deniedCreation.end();
    if (isRetriable(error)) waitOut(error, error.message, `a request failed (${error.reason})`);
    else endWithError(error);
  }

  /** Warns and lets the loop retry, or ends the run if the outage has lasted too long. */
  function waitOut(error: KubeError | StartError, warning: string, why: string): void {
    // A running update may be the cause of the outage, as on the only control plane node.
    if (options.isBusy()) outage.end();

    const mayRetry = !options.stopping.aborted && !isDryRun;
    if (!mayRetry || outage.failed() >= outageMilliseconds) return endWithError(error);
    whyNotReady = why;
    onWarning(`${redact(warning)}; retrying`);
  }

  return {
    whyNotReady: () => whyNotReady,
    onPassed() {
      outage.end();
      whyNotReady = undefined;
      conflictsInARow = 0;
    },
    onLeaseSeen() {
      hasSeenLease = true;
    },
    onStep,
    onFailure,
    endOutage: () => outage.end(),
  };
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
