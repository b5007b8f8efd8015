import { osUpdateOf } from '@gardener-inplace/api';
import { redact } from '@gardener-inplace/api/internal';
import { readRunningOs } from '../agent/running-system.js';
import {
  classifyCommand,
  describeCommandFailure,
  describeOutput,
} from '../decide/command-output.js';
import { decideOsUpdate, type OsUpdateFacts } from '../decide/os-update.js';
import { isWithdrawn, nodeReadTimeout, withdrawnCause } from '../decide/withdrawn.js';
import type { Failure, OsUpdateRecord } from '../journal/journal.js';
import { monotonic } from '../monotonic.js';
import { osVersionOf } from '../plan/os-version.js';
import type { CommandResult } from '../ports.js';
import { noteBoot } from './rewrite-config.js';
import { done, failed, type Step, type StepContext, type StepOutcome } from './step.js';

/**
 * Runs the command that updates the operating system and reboots, and recognises the boot that
 * follows.
 */
export const updateOs: Step = {
  name: 'update-os',
  isNeeded: ({ plan }) => plan.flags.operatingSystem,
  carryOut: async (context) => {
    const { ports, settings, signal } = context;
    await adoptClock(context);
    for (;;) {
      const facts = await readFacts(context);
      const decision = decideOsUpdate(facts, settings.timeouts);
      switch (decision.do) {
        case 'finish':
          await noteBoot(context);
          return done;
        case 'fail':
          await noteBoot(context);
          return { is: 'failed', failure: decision.failure };
        case 'stop-command':
          await ports.commands.stop(attemptOf(context));
          await note(context, facts.bootID, {
            state: 'interrupted',
            failure: await withOutput(decision.failure, context),
          });
          break;
        case 'wait':
          await ports.clock.sleep(settings.timeouts.poll, signal);
          break;
        case 'note-interruption':
          await note(context, facts.bootID, { state: 'interrupted' });
          break;
        case 'run': {
          const problem = await runCommand(context, facts);
          if (problem !== undefined) return problem;
        }
      }
    }
  },
};

async function readFacts(context: StepContext): Promise<OsUpdateFacts> {
  const { ports, run, config } = context;
  const command = await lookAtCommand(context);
  const bootID = await ports.host.bootID();
  // The version is read last: an old one beside a new boot ID would look like a rollback.
  const running = await readRunningOs(config, context);
  if ('code' in running) throw new Error(running.detail);
  return {
    ...command,
    record: run().osUpdate,
    bootID,
    ...running,
    wanted: osVersionOf(config),
    now: ports.clock.now(),
    monotonic: monotonic(ports.clock),
  };
}

/** A command that ended while no agent watched is judged as if one had. */
async function lookAtCommand(
  context: StepContext,
): Promise<Pick<OsUpdateFacts, 'isCommandAlive' | 'hasBegun'>> {
  const { commands } = context.ports;
  const record = context.run().osUpdate;
  if (record?.state !== 'running') return { isCommandAlive: false };
  const isAlive = await commands.isRunning(attemptOf(context));
  if (commands.traceOf === undefined || record.attempt === undefined) {
    return { isCommandAlive: isAlive };
  }
  const trace = await commands.traceOf(record.attempt);
  if (trace?.result === undefined) {
    return { isCommandAlive: isAlive, hasBegun: isAlive || trace !== undefined };
  }
  // What it left running may be the reboot.
  await note(context, record.bootID, interpretCommandResult(trace.result));
  return { isCommandAlive: false };
}

const attemptOf = ({ run }: StepContext): string => run().osUpdate?.attempt ?? run().id;

/**
 * The journal says that the command runs before it does: killed at any point, the next process
 * knows.
 */
async function runCommand(
  context: StepContext,
  { bootID, version, wanted, hasBegun }: OsUpdateFacts,
): Promise<StepOutcome | undefined> {
  const { ports, settings, signal, config } = context;
  const update = osUpdateOf(config).value;
  if (update === undefined || update.command === '') {
    return failed('OS_UPDATE_FAILED', 'the config names no OS update command');
  }
  if (await hasLostOrder(context)) {
    return failed(
      'OS_UPDATE_FAILED',
      `the OS update command was not started, because ${withdrawnCause}`,
    );
  }
  const before = context.run().osUpdate;
  const knownRuns =
    (before?.knownRuns ?? 0) + Number(before?.state === 'retriable' || hasBegun === false);
  await note(context, bootID, { state: 'running', knownRuns });
  ports.logger.info(
    { command: update.command, from: version, to: wanted },
    'running the OS update command',
  );
  const result = await ports.commands.run(
    {
      command: update.command,
      args: update.args ?? [],
      deadlineMilliseconds: settings.timeouts.osCommand,
      attempt: attemptOf(context),
    },
    signal,
  );
  ports.logger.info({ ...result, output: redact(result.output) }, 'the OS update command ended');
  // The boot stays that of the start: one that the command itself brought about is another.
  await note(context, bootID, interpretCommandResult(result));
  return undefined;
}

/**
 * The command reboots by itself, so this is the last chance to look. For the same reason, the agent
 * cannot ask the controller before a control plane node reboots, as it does in an InPlacePool.
 */
async function hasLostOrder({
  ports,
  settings: { timeouts },
  signal,
  run,
}: StepContext): Promise<boolean> {
  const { order } = run();
  if (order === undefined) return false;
  const end = monotonic(ports.clock) + nodeReadTimeout(timeouts);
  for (;;) {
    try {
      return isWithdrawn(await ports.api.getNode(), order);
    } catch {
      signal.throwIfAborted();
      if (monotonic(ports.clock) >= end) return false;
      await ports.clock.sleep(timeouts.poll, signal);
    }
  }
}

type OsUpdateProgress = Pick<OsUpdateRecord, 'state' | 'failure' | 'knownRuns'>;

function interpretCommandResult(result: CommandResult): OsUpdateProgress {
  const verdict = classifyCommand(result);
  if (verdict === 'installed') return { state: verdict };
  const failure: Failure = {
    code: 'OS_UPDATE_FAILED',
    detail: describeCommandFailure(result),
  };
  return { state: verdict === 'retriable' ? 'retriable' : 'interrupted', failure };
}

/** Adds the output of a command that was stopped while no agent was reading it. */
async function withOutput(failure: Failure, context: StepContext): Promise<Failure> {
  const trace = await context.ports.commands.traceOf?.(attemptOf(context));
  if (trace?.result === undefined) return failure;
  return {
    ...failure,
    detail: `${failure.detail}${describeOutput(trace.result.output)}`,
  };
}

async function note(
  { ports, run, record }: StepContext,
  bootID: string,
  progress: OsUpdateProgress,
): Promise<void> {
  const now = ports.clock.now();
  const ticks = monotonic(ports.clock);
  const { osUpdate, id } = run();
  const before = osUpdate?.bootID === bootID ? osUpdate : undefined;
  const runs = (osUpdate?.runs ?? 0) + (progress.state === 'running' ? 1 : 0);
  await record({
    osUpdate: {
      knownRuns: osUpdate?.knownRuns ?? 0,
      ...progress,
      bootID,
      runs,
      attempt: `${id}/${runs}`,
      firstRun: before?.firstRun ?? now,
      since: now,
      monotonic: { firstRun: before?.monotonic?.firstRun ?? ticks, since: ticks },
    },
  });
}

/**
 * Moments that only the time of day tells, or that another clock told, begin again, once: a
 * corrected clock makes them worthless.
 */
async function adoptClock({ ports, run, record }: StepContext): Promise<void> {
  const { osUpdate } = run();
  const ticks = monotonic(ports.clock);
  if (
    osUpdate === undefined ||
    (osUpdate.monotonic !== undefined && osUpdate.monotonic.since <= ticks)
  ) {
    return;
  }
  if (osUpdate.bootID !== (await ports.host.bootID())) return;
  await record({ osUpdate: { ...osUpdate, monotonic: { firstRun: ticks, since: ticks } } });
}
