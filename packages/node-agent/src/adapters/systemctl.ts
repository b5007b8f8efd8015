import { setTimeout as sleep } from 'node:timers/promises';
import type { ServiceManager, UnitState } from '@gardener-inplace/node-update';
import {
  isBusy,
  linkedSignal,
  messageOf,
  UnitBusy,
  unitProblem,
} from '@gardener-inplace/node-update/internal';
import { execute } from './execute.js';
import { stateProperties, unitProcessFrom, unitStatesFrom } from './unit-properties.js';

/** The program that `createSystemctl` calls, and how long it waits. */
export interface SystemctlOptions {
  /** Program and first arguments. Default `['systemctl']`. */
  readonly program?: readonly string[];
  /** Directory with the node's files. A replacement for systemctl gets it as `INPLACE_ROOT`. */
  readonly root?: string;
  /**
   * Time limit of one call of the program. It does not limit a job that systemd is working on.
   * Default: 90 seconds.
   */
  readonly deadlineMilliseconds?: number;
  /** Ends the wait for a job. systemd finishes the job anyway. */
  readonly signal?: AbortSignal;
}

/** Milliseconds after which a job counts as slow. */
const slowAfter = 5000;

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
  const ask = (args: readonly string[], until = signal): Promise<string> =>
    execute(program, args, {
      deadlineMilliseconds,
      environment: { INPLACE_ROOT: root },
      signal: until,
    });
  const states = async (units: readonly string[]): Promise<readonly UnitState[] | undefined> =>
    units.length === 0
      ? []
      : unitStatesFrom(
          units,
          await ask(['show', `--property=${stateProperties.join(',')}`, '--', ...units]),
        );
  const busyState = async (unit: string): Promise<UnitState | undefined> =>
    (await states([unit]).catch(() => undefined))?.find(isBusy);
  const failure = (unit: string, error: unknown): unknown =>
    signal.aborted ? signal.reason : unitProblem('UNIT_FAILED', unit, messageOf(error));

  const change = (verb: string) => async (unit: string) => {
    await ask([verb, '--', unit]).catch((error: unknown) => {
      throw failure(unit, error);
    });
  };
  const job = (verb: string) => async (unit: string) => {
    const waiting = linkedSignal(signal);
    let busy: UnitState | undefined;
    const endIfSlow = async (): Promise<void> => {
      while (busy === undefined) {
        await sleep(Math.min(slowAfter, deadlineMilliseconds / 2), undefined, {
          signal: waiting.signal,
        });
        busy = await busyState(unit);
      }
      waiting.end();
    };
    endIfSlow().catch(() => undefined);
    try {
      await ask([verb, '--', unit], waiting.signal);
    } catch (error) {
      let state = waiting.signal.aborted ? busy : undefined;
      if (lostItsJob.test(messageOf(error))) state = await busyState(unit);
      throw state === undefined || signal.aborted
        ? failure(unit, error)
        : new UnitBusy(state, verb);
    } finally {
      waiting.end();
    }
  };
  return {
    daemonReload: async () => {
      await ask(['daemon-reload']);
    },
    enable: change('enable'),
    disable: change('disable'),
    stop: job('stop'),
    restart: job('restart'),
    process: async (unit) => unitProcessFrom(await ask(['show', '--', unit])),
    states,
  };
}

/**
 * systemctl was killed, or systemd was executed again, as an upgrade of its package does. Neither
 * ends the job.
 */
const lostItsJob = /: (?:timed out|exit SIG)|Failed to wait for response/u;
