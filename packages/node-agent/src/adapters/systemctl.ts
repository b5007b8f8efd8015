// Controls the node's systemd units by running `systemctl`.
import { setTimeout as sleep } from 'node:timers/promises';
import type { ServiceManager, UnitState } from '@gardener-inplace/node-update';
import {
  isBusy,
  linkedSignal,
  messageOf,
  UnitBusy,
  unitProblem,
} from '@gardener-inplace/node-update/internal';
import { execute, ExecuteError } from './execute.js';
import { stateProperties, unitProcessFrom, unitStatesFrom } from './unit-properties.js';

/** The program that `createSystemctl` calls, and how long it waits. */
export interface SystemctlOptions {
  /** Program and first arguments. Default `['systemctl']`. */
  readonly program?: readonly string[];
  /** Directory with the node's files. A replacement for systemctl gets it as `INPLACE_ROOT`. */
  readonly root?: string;
  /**
   * Time after which one call of the program is killed. If the call was waiting for a job, systemd
   * goes on with that job. Default: 90 seconds.
   */
  readonly deadlineMilliseconds?: number;
  /** Ends the wait for a job. systemd finishes the job anyway. */
  readonly signal?: AbortSignal;
}

/** The program, with its options applied. */
interface Systemctl {
  /** Resolves to the output. `callSignal` kills the call, and defaults to `signal`. */
  readonly run: (args: readonly string[], callSignal?: AbortSignal) => Promise<string>;
  readonly deadlineMilliseconds: number;
  /** Aborts when the caller cancels all calls. */
  readonly signal: AbortSignal;
}

/** Polls a unit while systemctl waits for its job. */
interface SlowJobPoller {
  /** Kills the waiting systemctl when the job turns out to be slow, or the caller cancels. */
  readonly callSignal: AbortSignal;
  /** Returns the state that showed the job to be slow, if there has been one. */
  readonly busyState: () => UnitState | undefined;
  readonly stop: () => void;
}

/** The time after which a job counts as slow. */
const slowAfterMilliseconds = 5000;

/**
 * Controls systemd with `systemctl`, which waits for each job and reports whether it succeeded. If
 * systemd is still working on a restart or stop after five seconds, the call rejects and the job
 * goes on. The agent recognises that error, and follows the job with `states`.
 */
export function createSystemctl({
  program = ['systemctl'],
  root = '/',
  deadlineMilliseconds = 90_000,
  signal = new AbortController().signal,
}: SystemctlOptions = {}): ServiceManager {
  const systemctl: Systemctl = {
    run: (args, callSignal = signal) =>
      execute(program, args, {
        deadlineMilliseconds,
        environment: { INPLACE_ROOT: root },
        signal: callSignal,
      }),
    deadlineMilliseconds,
    signal,
  };

  return {
    daemonReload: async () => {
      await systemctl.run(['daemon-reload']);
    },
    // With `--force`, a renamed unit takes over its `Alias=`, as under gardener-node-agent.
    enable: (unit) => setEnablement(systemctl, ['enable', '--force'], unit),
    disable: (unit) => setEnablement(systemctl, ['disable'], unit),
    stop: (unit) => runJob(systemctl, 'stop', unit),
    restart: (unit) => runJob(systemctl, 'restart', unit),
    process: async (unit) => unitProcessFrom(await systemctl.run(['show', '--', unit])),
    states: (units) => readStates(systemctl, units),
  };
}

async function setEnablement(
  systemctl: Systemctl,
  command: readonly string[],
  unit: string,
): Promise<void> {
  try {
    await systemctl.run([...command, '--', unit]);
  } catch (error) {
    if (systemctl.signal.aborted) throw systemctl.signal.reason;
    throw unitProblem('UNIT_FAILED', unit, messageOf(error));
  }
}

/**
 * Runs a job and waits for it. Rejects with `UnitBusy` if the wait ends while systemd is still
 * working on the job, with the signal's reason if the caller cancels, and otherwise with
 * `UNIT_FAILED` if systemctl fails.
 */
async function runJob(systemctl: Systemctl, verb: 'stop' | 'restart', unit: string): Promise<void> {
  const poller = startSlowJobPoller(systemctl, unit);
  try {
    await systemctl.run([verb, '--', unit], poller.callSignal);
  } catch (error) {
    const busyState = await findUnfinishedJob(systemctl, unit, error, poller);

    if (systemctl.signal.aborted) throw systemctl.signal.reason;
    if (busyState !== undefined) throw new UnitBusy(busyState, verb);
    throw unitProblem('UNIT_FAILED', unit, messageOf(error));
  } finally {
    poller.stop();
  }
}

/** Returns the unit's state if its job goes on although systemctl has ended with this error. */
async function findUnfinishedJob(
  systemctl: Systemctl,
  unit: string,
  error: unknown,
  poller: SlowJobPoller,
): Promise<UnitState | undefined> {
  // If systemctl has lost the job, only systemd knows whether the job is still running.
  if (hasLostJob(error)) return readStateIfBusy(systemctl, unit);

  // If the job is slow, the poller has killed systemctl and kept the state that it saw.
  return poller.busyState();
}

/** Whether the error says that systemctl stopped waiting, and not how the job ended. */
function hasLostJob(error: unknown): boolean {
  if (!(error instanceof ExecuteError)) return false;
  // systemctl prints this when systemd is executed again, as in an upgrade of its package.
  const wasDisconnected = error.output.includes('Failed to wait for response');
  return error.kind === 'killed' || wasDisconnected;
}

/** Starts to poll the unit, and aborts `callSignal` at the first poll that finds it busy. */
function startSlowJobPoller(systemctl: Systemctl, unit: string): SlowJobPoller {
  // The call's signal follows that of the polling, so `stop` releases both.
  const polling = linkedSignal(systemctl.signal);
  const call = linkedSignal(polling.signal);
  // With a short deadline, the first poll must still come before the deadline kills systemctl.
  const interval = Math.min(slowAfterMilliseconds, systemctl.deadlineMilliseconds / 2);
  let busyState: UnitState | undefined;

  async function killCallOnceBusy(): Promise<void> {
    while (busyState === undefined) {
      await sleep(interval, undefined, { signal: polling.signal });
      busyState = await readStateIfBusy(systemctl, unit);
    }
    call.end();
  }

  killCallOnceBusy().catch(() => {
    // Only `sleep` rejects, which is how the loop ends when the polling is stopped or canceled.
  });
  return { callSignal: call.signal, busyState: () => busyState, stop: polling.end };
}

async function readStateIfBusy(systemctl: Systemctl, unit: string): Promise<UnitState | undefined> {
  try {
    const states = await readStates(systemctl, [unit]);
    return states?.find(isBusy);
  } catch {
    // A failed query says nothing about the job, so it must not replace the job's own result.
    return undefined;
  }
}

async function readStates(
  systemctl: Systemctl,
  units: readonly string[],
): Promise<readonly UnitState[] | undefined> {
  if (units.length === 0) return [];

  const properties = `--property=${stateProperties.join(',')}`;
  const output = await systemctl.run(['show', properties, '--', ...units]);
  return unitStatesFrom(units, output);
}
