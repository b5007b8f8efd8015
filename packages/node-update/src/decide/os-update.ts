// Decides the next step of an OS update. The update command may reboot the node or outlive the
// agent, so each decision starts from the journal's record and from the system that runs now.
import type { Failure, OsUpdateRecord } from '../journal/journal.js';
import type { Timeouts } from '../settings.js';

/**
 * What `decideOsUpdate` decides from: the journal's record, the running and the desired system, and
 * the time.
 */
export interface OsUpdateFacts {
  /** The journal's record of the command. Absent before its first run. */
  readonly record: OsUpdateRecord | undefined;
  /** ID of the current boot. */
  readonly bootID: string;
  /** Version of the running system, for the message. */
  readonly version: string;
  /** The version that the config asks for. */
  readonly wanted: string;
  /** Whether the running system has the wanted version. */
  readonly isWanted: boolean;
  /** Advice that is appended to the message about a rollback. */
  readonly hint?: string;
  /** A command of this attempt is alive, perhaps orphaned by a killed agent. */
  readonly isCommandAlive: boolean;
  /**
   * Whether a command recorded as running really started; power may have been lost in between.
   * Absent if the runner keeps no trace.
   */
  readonly hasBegun?: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
  /** Monotonic time in milliseconds. Used for durations if the record also has monotonic times. */
  readonly monotonic?: number;
}

/** The next step of an OS update: run or stop the command, wait, finish or fail. */
export type OsUpdateDecision =
  | { readonly do: 'finish' }
  | { readonly do: 'run' }
  /** The command exited while the agent was down, with an unknown result. */
  | { readonly do: 'note-interruption' }
  | { readonly do: 'stop-command'; readonly failure: Failure }
  | { readonly do: 'wait'; readonly for: 'command' | 'retry' | 'reboot' }
  | { readonly do: 'fail'; readonly failure: Failure };

/**
 * Limit on interrupted runs, so that an agent that is always killed with its command does not
 * repeat it forever.
 */
const maxInterruptedRuns = 3;

type OsTimeouts = Pick<Timeouts, 'osCommand' | 'osRetryPause' | 'osRetryWindow' | 'reboot'>;

/**
 * Decides the next step of an OS update from the journal and the node's state. The boot id
 * distinguishes a reboot from an agent restart: only a new boot into the old version is a rollback.
 * After the command exits, the agent waits for a possible reboot before it reports a failure.
 */
export function decideOsUpdate(
  facts: OsUpdateFacts,
  timeouts: Pick<Timeouts, 'osCommand' | 'osRetryPause' | 'osRetryWindow' | 'reboot'>,
): OsUpdateDecision {
  const { record } = facts;
  if (record === undefined) return facts.isWanted ? { do: 'finish' } : { do: 'run' };

  const hasRebooted = record.bootID !== facts.bootID;
  return hasRebooted ? decideAfterReboot(record, facts) : decideInSameBoot(record, facts, timeouts);
}

/** Decides while the node is still in the boot in which the command was started. */
function decideInSameBoot(
  record: OsUpdateRecord,
  facts: OsUpdateFacts,
  timeouts: OsTimeouts,
): OsUpdateDecision {
  if (record.state === 'running' && facts.isCommandAlive) {
    return awaitCommand(record, facts, timeouts);
  }

  const finalFailure = finalFailureOf(record);
  if (facts.isWanted && finalFailure === undefined) return { do: 'finish' };
  if (hasNeverBegun(record, facts)) return { do: 'run' };

  // A reboot also kills the command, so a failure counts only if no reboot follows it.
  if (finalFailure !== undefined) {
    const mayStillReboot = millisecondsSince(record, 'since', facts) < timeouts.osRetryPause;
    return mayStillReboot ? { do: 'wait', for: 'reboot' } : { do: 'fail', failure: finalFailure };
  }

  if (record.state === 'installed') return awaitReboot(record, facts, timeouts);
  if (record.state === 'running') return { do: 'note-interruption' };
  return decideRetry(record, facts, timeouts);
}

function awaitCommand(
  record: OsUpdateRecord,
  facts: OsUpdateFacts,
  { osCommand: timeout }: OsTimeouts,
): OsUpdateDecision {
  if (millisecondsSince(record, 'since', facts) < timeout) return { do: 'wait', for: 'command' };

  const detail = `the OS update command was stopped after ${timeout / 1000} s`;
  return { do: 'stop-command', failure: { code: 'OS_UPDATE_FAILED', detail } };
}

function awaitReboot(
  record: OsUpdateRecord,
  facts: OsUpdateFacts,
  { reboot: timeout }: OsTimeouts,
): OsUpdateDecision {
  if (millisecondsSince(record, 'since', facts) < timeout) return { do: 'wait', for: 'reboot' };

  return failOsUpdate(
    'OS_NOT_REBOOTED',
    `${facts.wanted} is installed, but the node was not rebooted within ${timeout / 1000} s and runs ${facts.version}`,
  );
}

/** Decides whether to repeat a command that was interrupted or has asked for a retry. */
function decideRetry(
  record: OsUpdateRecord,
  facts: OsUpdateFacts,
  { osRetryPause, osRetryWindow }: OsTimeouts,
): OsUpdateDecision {
  // A command whose result is unknown may have succeeded. The pause gives its reboot time to happen
  // before the next run.
  if (millisecondsSince(record, 'since', facts) < osRetryPause) return { do: 'wait', for: 'retry' };

  if (record.state === 'interrupted') {
    if (hasRunsLeft(record)) return { do: 'run' };
    return failOsUpdate(
      'OS_UPDATE_RETRIES_EXHAUSTED',
      `the OS update command was interrupted ${maxInterruptedRuns} times`,
    );
  }

  if (millisecondsSince(record, 'firstRun', facts) < osRetryWindow) return { do: 'run' };
  const lastRun = record.failure === undefined ? '' : `; in the last run, ${record.failure.detail}`;
  return failOsUpdate(
    'OS_UPDATE_RETRIES_EXHAUSTED',
    `the OS update did not succeed in ${record.runs} runs within ${osRetryWindow / 1000} s${lastRun}`,
  );
}

/** Decides after a reboot. The running version counts then, even if the command has failed. */
function decideAfterReboot(record: OsUpdateRecord, facts: OsUpdateFacts): OsUpdateDecision {
  if (facts.isWanted) return { do: 'finish' };
  if (hasNeverBegun(record, facts)) return { do: 'run' };
  if (isCommandUnfinished(record, facts) && hasRunsLeft(record)) return { do: 'run' };

  return failOsUpdate('OS_ROLLED_BACK', describeRollback(record, facts) + (facts.hint ?? ''));
}

function describeRollback({ state, failure }: OsUpdateRecord, facts: OsUpdateFacts): string {
  const reboot = `the node rebooted into ${facts.version} instead of ${facts.wanted}`;

  // In this state, a reboot by the command cannot be distinguished from a power loss.
  if (state === 'running') return `${reboot} before the OS update command ended`;

  const earlierFailure = failure === undefined ? '' : `; before, ${failure.detail}`;
  return `${reboot}: the update was rolled back${earlierFailure}`;
}

/** Whether the command was interrupted or has asked for a retry, and has not failed for good. */
function isCommandUnfinished(record: OsUpdateRecord, { hasBegun }: OsUpdateFacts): boolean {
  if (finalFailureOf(record) !== undefined) return false;

  // Without a trace, the command does not count as interrupted: it may have rebooted the node.
  if (record.state === 'running') return hasBegun === true;
  return record.state !== 'installed';
}

/** Whether the journal announces a command that was never started, as after a power loss. */
function hasNeverBegun({ state }: OsUpdateRecord, { hasBegun }: OsUpdateFacts): boolean {
  return state === 'running' && hasBegun === false;
}

function hasRunsLeft({ runs, knownRuns }: OsUpdateRecord): boolean {
  const interruptedRuns = runs - (knownRuns ?? 0);
  return interruptedRuns < maxInterruptedRuns;
}

/** Returns the failure of the last run, unless that run has asked for a retry. */
function finalFailureOf({ state, failure }: OsUpdateRecord): Failure | undefined {
  return state === 'retriable' ? undefined : failure;
}

/**
 * Returns the milliseconds since a recorded time, on the monotonic clock if possible. If the clock
 * was set back and that time is in the future, the result is 0.
 */
function millisecondsSince(
  record: OsUpdateRecord,
  moment: 'since' | 'firstRun',
  { now, monotonic }: OsUpdateFacts,
): number {
  if (monotonic === undefined || record.monotonic === undefined) {
    return Math.max(0, now - record[moment]);
  }
  return Math.max(0, monotonic - record.monotonic[moment]);
}

function failOsUpdate(code: Failure['code'], detail: string): OsUpdateDecision {
  return { do: 'fail', failure: { code, detail } };
}
