import type { Failure, OsUpdateRecord } from '../journal/journal.js';
import type { Timeouts } from '../settings.js';

/**
 * What `decideOsUpdate` decides from: the journal's record, the running and the desired system, and
 * the time.
 */
export interface OsUpdateFacts {
  /** The journal's record of the command. Absent before its first run. */
  readonly record: OsUpdateRecord | undefined;
  readonly bootID: string;
  /** Version of the running system, for the message. */
  readonly version: string;
  readonly wanted: string;
  readonly isWanted: boolean;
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
  const elapsed = millisecondsSince(record, 'since', facts);
  const hasRebooted = record.bootID !== facts.bootID;
  const finalFailure = record.state === 'retriable' ? undefined : record.failure;
  if (record.state === 'running' && !hasRebooted && facts.isCommandAlive) {
    if (elapsed < timeouts.osCommand) return { do: 'wait', for: 'command' };
    return {
      do: 'stop-command',
      failure: failure(
        'OS_UPDATE_FAILED',
        `the OS update command was stopped after ${timeouts.osCommand / 1000} s`,
      ),
    };
  }
  // After a reboot the running version decides, even if the command failed.
  if (facts.isWanted && (hasRebooted || finalFailure === undefined)) return { do: 'finish' };
  if (record.state === 'running' && facts.hasBegun === false) return { do: 'run' };
  const mayRunAgain = record.runs - (record.knownRuns ?? 0) < interruptedRuns;
  if (hasRebooted) {
    if (mayRunAgain && finalFailure === undefined && isCommandUnfinished(record, facts)) {
      return { do: 'run' };
    }
    const reboot = `the node rebooted into ${facts.version} instead of ${facts.wanted}`;
    // Here a reboot by the command cannot be distinguished from a power loss.
    if (record.state === 'running') {
      return failOsUpdate(
        'OS_ROLLED_BACK',
        `${reboot} before the OS update command ended${facts.hint ?? ''}`,
      );
    }
    const before = record.failure === undefined ? '' : `; before, ${record.failure.detail}`;
    return failOsUpdate(
      'OS_ROLLED_BACK',
      `${reboot}: the update was rolled back${before}${facts.hint ?? ''}`,
    );
  }
  if (finalFailure !== undefined) {
    return elapsed < timeouts.osRetryPause
      ? { do: 'wait', for: 'reboot' }
      : { do: 'fail', failure: finalFailure };
  }
  if (record.state === 'installed') {
    if (elapsed < timeouts.reboot) return { do: 'wait', for: 'reboot' };
    return failOsUpdate(
      'OS_NOT_REBOOTED',
      `${facts.wanted} is installed, but the node was not rebooted within ${timeouts.reboot / 1000} s and runs ${facts.version}`,
    );
  }
  if (record.state === 'running') return { do: 'note-interruption' };
  // A command whose result is unknown may have succeeded. The pause gives its reboot time to happen
  // before the next run.
  if (elapsed < timeouts.osRetryPause) return { do: 'wait', for: 'retry' };
  if (record.state === 'interrupted') {
    return mayRunAgain
      ? { do: 'run' }
      : failOsUpdate(
          'OS_UPDATE_RETRIES_EXHAUSTED',
          `the OS update command was interrupted ${interruptedRuns} times`,
        );
  }
  if (millisecondsSince(record, 'firstRun', facts) < timeouts.osRetryWindow) return { do: 'run' };
  const lastRun = record.failure === undefined ? '' : `; in the last run, ${record.failure.detail}`;
  return failOsUpdate(
    'OS_UPDATE_RETRIES_EXHAUSTED',
    `the OS update did not succeed in ${record.runs} runs within ${timeouts.osRetryWindow / 1000} s${lastRun}`,
  );
}

/**
 * The command was interrupted, or asked for a retry. Without a trace it does not count as
 * interrupted: it may have rebooted the node.
 */
const isCommandUnfinished = ({ state }: OsUpdateRecord, { hasBegun }: OsUpdateFacts): boolean =>
  state === 'running' ? hasBegun === true : state !== 'installed';

/**
 * Milliseconds since a recorded time. If the clock was set back and that time is in the future, the
 * age is 0.
 */
const millisecondsSince = (
  record: OsUpdateRecord,
  moment: 'since' | 'firstRun',
  { now, monotonic }: OsUpdateFacts,
): number =>
  Math.max(
    0,
    monotonic === undefined || record.monotonic === undefined
      ? now - record[moment]
      : monotonic - record.monotonic[moment],
  );

/**
 * Limit on interrupted runs, so that an agent that is always killed with its command does not
 * repeat it forever.
 */
const interruptedRuns = 3;

const failure = (code: Failure['code'], detail: string): Failure => ({ code, detail });
const failOsUpdate = (code: Failure['code'], detail: string): OsUpdateDecision => ({
  do: 'fail',
  failure: failure(code, detail),
});
