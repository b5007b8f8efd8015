import type { Order } from '@gardener-inplace/node-state/agent';
import type { PodReference } from '../ports.js';
import type { Plan, UnitCommand } from '../plan/plan.js';
import type { StepName } from '../steps/step-name.js';
import type { FailureCodeOf } from '../problems/failure-codes.js';

/**
 * The agent's write-ahead journal. The file is replaced atomically, so an agent that is killed at
 * any point can resume from it.
 */
export interface Journal {
  readonly format: 1;
  /** Checksum of the config that was applied completely; its text is the last-applied file. */
  readonly applied?: string;
  /** The agent keeps gardener-node-agent's last-applied file current. Otherwise it may be stale. */
  readonly sharesConfig?: boolean;
  readonly run?: Run;
  /**
   * Claim of the last completed order. Cleared when the ready mark is removed, so that the next
   * mark counts as a new order.
   */
  readonly answered?: string;
  /** The boot on which the agent last looked whether the applied config is still there. */
  readonly seenBoot?: string;
  /** The host has booted, and its files have not been compared with the applied config since. */
  readonly mustCompareFiles?: boolean;
  /** Paths of the files that differed after a boot, until their repair is complete. */
  readonly damagedFiles?: readonly string[];
  /**
   * What abandoned runs changed. It is rewritten or removed unconditionally, since it may be half
   * applied.
   */
  readonly leftovers?: Plan;
  /** The jobs of an abandoned run, until the next run takes them over. */
  readonly jobs?: readonly UnitJob[] | undefined;
}

/** One config being carried out. */
export interface Run {
  /** Also in the environment of the update command. */
  readonly id: string;
  readonly checksum: string;
  readonly plan: Plan;
  /** It writes again what was applied before and is gone. */
  readonly restores?: boolean;
  /** The order to begin; absent where none was needed. */
  readonly order?: Order;
  readonly done: readonly StepName[];
  /** Boot since which the whole config is in place, where the run went through one. */
  readonly writtenOn?: string;
  /** In a run without `jobs`: the units that were restarted or stopped, while others failed. */
  readonly commanded?: readonly string[];
  /** The last restart or stop of each unit. */
  readonly jobs?: readonly UnitJob[] | undefined;
  /**
   * A registry mirror was not ready. If this run does not wait for it, another one adds it
   * afterwards.
   */
  readonly defersMirrors?: boolean;
  readonly osUpdate?: OsUpdateRecord;
  /**
   * The pods to restart, listed before the first deletion so that their replacements are not
   * deleted too.
   */
  readonly pods?: readonly PodReference[];
  readonly failure?: Failure;
  /** Nothing is left to do: the result, if any, is on the Node. */
  readonly finished: boolean;
}

export interface UnitJob extends UnitCommand {
  /** What the job is for. One with another key is another job. */
  readonly key: string;
  readonly bootID: string;
  /** `sent` is written before systemd gets the job. `queued` and `running` were seen there. */
  readonly phase: 'sent' | 'queued' | 'running' | 'done' | 'failed';
  /**
   * The unit's active state before the job, or `busy`, and its invocation then. They show whether
   * systemd got a job that was `sent`.
   */
  readonly before?: string;
  readonly invocation?: string;
  /** systemd's count of automatic restarts while the job is followed. */
  readonly restarts?: number;
  /**
   * It had to be followed, or its run was abandoned, so a newer config does not repeat it without
   * need.
   */
  readonly isSlow?: boolean;
  /** Why this attempt failed, or the one before. */
  readonly failure?: string;
}

/**
 * What the journal keeps of the OS update command, so that an agent can continue after a crash or a
 * reboot.
 */
export interface OsUpdateRecord {
  /** `running` is written before the command starts, `installed` when it has succeeded. */
  readonly state: 'running' | 'installed' | 'interrupted' | 'retriable';
  /** Id of the boot in which the command ran. */
  readonly bootID: string;
  readonly runs: number;
  /**
   * How many of the runs are known to have ended with a network problem, or never began.
   * Default: 0.
   */
  readonly knownRuns?: number;
  /** Milliseconds since the epoch: start of the first run, and moment of the state. */
  readonly firstRun: number;
  readonly since: number;
  /** The same times on the monotonic clock, valid within that boot. */
  readonly monotonic?: { readonly firstRun: number; readonly since: number };
  /** What the command runner knows this run of the command by; the run's id where it is absent. */
  readonly attempt?: string;
  /**
   * Why the last run failed. In the state `retriable`, the command runs again. Otherwise the
   * failure is final unless a reboot follows, because a reboot also kills the command.
   */
  readonly failure?: Failure;
}

/** Why an attempt failed; becomes the message on the Node. */
export interface Failure {
  readonly code: FailureCode;
  readonly detail: string;
}

/** The cause of a failed update, as a stable code. */
export type FailureCode = FailureCodeOf<'config'>;

export const emptyJournal: Journal = { format: 1 };
