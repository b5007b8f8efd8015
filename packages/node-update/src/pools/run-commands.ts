// Decides when to start a pool's commands `prepare` and `apply`, and what follows when one ends.
import { withdrawnCause } from '../decide/withdrawn.js';
import type { CommandResult } from '../ports.js';
import { type PoolAction, type PoolFacts, save, wait, withCommand } from './facts.js';
import type { Command, PoolJournal, PoolRun } from './journal.js';
import { enterStep, failRun, goToStep, type PoolFailure, requireDrainedNode } from './run-steps.js';
import { describeEnd } from './work.js';

/** How often a run starts a command that keeps being interrupted. */
const maxStarts = 3;

/** Pauses before an interrupted command starts again, in units of `timeouts.poll`. */
const polls = {
  /** A shutdown ends the command a little before it ends the agent. */
  shutdown: 30,
  /** After a boot, the network takes a moment. */
  network: 10,
};

const failureCodes = {
  prepare: { failed: 'PREPARE_FAILED', interrupted: 'PREPARE_INTERRUPTED' },
  apply: { failed: 'APPLY_FAILED', interrupted: 'APPLY_INTERRUPTED' },
} as const;

const withdrawnBeforeApply: PoolFailure = `APPLY_FAILED: apply was not started, because ${withdrawnCause}; retry to finish the update`;

/** Starts a command of the run, or skips its step if there is nothing to do. */
export function startCommand(facts: PoolFacts, run: PoolRun, name: Command['name']): PoolAction {
  const { work, starts } = run;

  if (name === 'prepare' && !needsPrepare(facts, run)) return goToStep(facts, run, 'apply');
  if (name === 'apply' && work.apply === undefined) {
    return goToStep(facts, run, chooseStepAfterApply(facts, run));
  }

  const pause = pauseBeforeRestart(facts, run, name);
  if (pause > 0) return wait(pause);

  if (starts[name] >= maxStarts) {
    return failRun(
      facts,
      run,
      `${failureCodes[name].interrupted}: a signal or a reboot ended ${name} ${maxStarts} times; check the host, then retry`,
    );
  }

  if (name === 'apply') {
    const otherAction = requireDrainedNode(facts, run, withdrawnBeforeApply);
    if (otherAction !== undefined) return otherAction;
  }

  const startedRun = {
    ...enterStep(facts, run, name),
    changedOn: facts.bootID,
    starts: { ...starts, [name]: starts[name] + 1 },
  };
  return save({ ...withCommand(facts, name, work), run: startedRun });
}

/** Whether the pool has a `prepare` command that has not yet succeeded for this revision. */
function needsPrepare({ journal: { staged } }: PoolFacts, { work }: PoolRun): boolean {
  const hasSucceeded = staged?.revision === work.revision && staged.failures === 0;
  return work.prepare !== undefined && !hasSucceeded;
}

/** Returns the milliseconds for which an interrupted command must still wait. */
function pauseBeforeRestart(facts: PoolFacts, run: PoolRun, name: Command['name']): number {
  const isRestart = run.step === name && run.starts[name] > 0;
  if (!isRestart) return 0;

  const wasStartedInThisBoot = run.changedOn === facts.bootID;
  const delay = wasStartedInThisBoot ? polls.shutdown : polls.network;
  return run.since + delay * facts.timeouts.poll - facts.monotonicNow;
}

function chooseStepAfterApply(facts: PoolFacts, { work, request }: PoolRun): PoolRun['step'] {
  if (work.reboot === 'Always') return 'reboot';

  const isRebootRequired = facts.isRebootRequired === true || request !== undefined;
  return work.reboot === 'IfRequired' && isRebootRequired ? 'reboot' : 'verify';
}

/**
 * Continues a run whose `apply` was ended by a boot. `upToDate` may not see what is half done, so
 * `apply` runs again. If a boot ends it a second time, it probably reboots the host by itself, and
 * the step `resume` asks `upToDate` first.
 */
export function recoverInterruptedApply(facts: PoolFacts, run: PoolRun): PoolAction {
  const nextStep = run.wasCut === true ? 'resume' : 'apply';
  return goToStep(facts, { ...run, wasCut: true }, nextStep);
}

/** Waits for the journal's command, whichever process started it, and records its end. */
export function followCommand(facts: PoolFacts, command: Command): PoolAction {
  const { command: status = 'lost', journal } = facts;

  if (status === 'running') {
    return isOverdue(facts, command) ? { do: 'stop' } : wait(facts.timeouts.poll);
  }

  const result = interpretResult(facts, command, status);
  if (journal.run === undefined) return recordStagingResult(facts, command, result);
  if (result.exitCode === 0) return continueAfterSuccess(facts, journal.run, command);
  return continueAfterFailure(facts, journal.run, command, result);
}

function isOverdue(facts: PoolFacts, command: Command): boolean {
  return facts.monotonicNow - command.since >= command.work.timeout;
}

function hasRebootedSince(facts: PoolFacts, command: Command): boolean {
  return facts.bootID !== command.bootID;
}

/** Attributes a signal to the reboot or to the timeout, if either has happened. */
function interpretResult(
  facts: PoolFacts,
  command: Command,
  result: CommandResult | 'lost',
): CommandResult {
  const interrupted = { exitCode: undefined, output: '', problem: 'ended by a reboot or a signal' };

  if (result === 'lost') return interrupted;
  if (result.wasSignalled !== true) return result;
  if (hasRebootedSince(facts, command)) return interrupted;
  if (!isOverdue(facts, command)) return result;

  const problem = `stopped after ${command.work.timeout / 1000} s`;
  return { ...result, exitCode: undefined, problem };
}

/** Records the end of a `prepare` that ran outside of a run, to stage the update. */
function recordStagingResult(
  { journal, now }: PoolFacts,
  { name, work: { revision } }: Command,
  result: CommandResult,
): PoolAction {
  const hasSucceeded = result.exitCode === 0;
  const failures = hasSucceeded ? 0 : (journal.staged?.failures ?? 0) + 1;
  const detail = hasSucceeded ? undefined : describeEnd(name, result);

  return save({ ...journal, command: undefined, staged: { revision, failures, detail, at: now } });
}

function continueAfterSuccess(facts: PoolFacts, run: PoolRun, command: Command): PoolAction {
  if (command.name === 'prepare') {
    const staged = { revision: command.work.revision, failures: 0, at: facts.now };
    return goToStep(withEndedCommand(facts, staged), run, 'apply');
  }

  const nextStep = hasRebootedSince(facts, command) ? 'verify' : chooseStepAfterApply(facts, run);
  return goToStep(withEndedCommand(facts), run, nextStep);
}

/** Fails the run if the command itself has failed, and repeats a command that was interrupted. */
function continueAfterFailure(
  facts: PoolFacts,
  run: PoolRun,
  command: Command,
  result: CommandResult,
): PoolAction {
  const { name } = command;
  const hasRebooted = hasRebootedSince(facts, command);
  const afterCommand = withEndedCommand(facts);

  if (hasRebooted && name === 'apply') return recoverInterruptedApply(afterCommand, run);
  if (hasRebooted || wasKilled(result)) return goToStep(afterCommand, run, name);
  return failRun(afterCommand, run, `${failureCodes[name].failed}: ${describeEnd(name, result)}`);
}

/** Returns the facts with a journal that no longer has a command. */
function withEndedCommand(
  facts: PoolFacts,
  staged: PoolJournal['staged'] = facts.journal.staged,
): PoolFacts {
  return { ...facts, journal: { ...facts.journal, command: undefined, staged } };
}

/** A shell exits with these codes if SIGHUP, SIGKILL or SIGTERM has ended its child. */
const signalExitCodes = [129, 137, 143];

/** Whether a signal has ended the command, or the child of its shell. */
export function wasKilled({ exitCode = 0, problem = '' }: CommandResult): boolean {
  return problem.startsWith('ended by') || signalExitCodes.includes(exitCode);
}
