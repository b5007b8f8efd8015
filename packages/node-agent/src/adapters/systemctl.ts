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
  const runSystemctl = (args: readonly string[], callSignal = signal): Promise<string> =>
    execute(program, args, {
      deadlineMilliseconds,
      environment: { INPLACE_ROOT: root },
      signal: callSignal,
    });

  const states = async (units: readonly string[]): Promise<readonly UnitState[] | undefined> =>
    units.length === 0
      ? []
      : unitStatesFrom(
          units,
          await runSystemctl(['show', `--property=${stateProperties.join(',')}`, '--', ...units]),
        );

  const readStateIfBusy = async (unit: string): Promise<UnitState | undefined> =>
    (await states([unit]).catch(() => undefined))?.find(isBusy);
  const toUnitError = (unit: string, error: unknown): unknown =>
    signal.aborted ? signal.reason : unitProblem('UNIT_FAILED', unit, messageOf(error));

  const setEnablement = async (verb: 'enable' | 'disable', unit: string): Promise<void> => {
    await runSystemctl([verb, '--', unit]).catch((error: unknown) => {
      throw toUnitError(unit, error);
    });
  };

  /**
   * Runs a job and waits for it. Rejects with `UnitBusy` if systemd is still working on the job
   * when it counts as slow, or when systemctl loses track of it.
   */
  const runJob = async (verb: 'stop' | 'restart', unit: string): Promise<void> => {
    const waiting = linkedSignal(signal);
    let busy: UnitState | undefined;
    const endIfSlow = async (): Promise<void> => {
      while (busy === undefined) {
        await sleep(Math.min(slowAfterMilliseconds, deadlineMilliseconds / 2), undefined, {
          signal: waiting.signal,
        });
        busy = await readStateIfBusy(unit);
      }
      waiting.end();
    };
    endIfSlow().catch(() => undefined);

    try {
      await runSystemctl([verb, '--', unit], waiting.signal);
    } catch (error) {
      let state = waiting.signal.aborted ? busy : undefined;
      if (lostJobMessage.test(messageOf(error))) state = await readStateIfBusy(unit);
      if (state === undefined || signal.aborted) throw toUnitError(unit, error);
      throw new UnitBusy(state, verb);
    } finally {
      waiting.end();
    }
  };
  return {
    daemonReload: async () => {
      await runSystemctl(['daemon-reload']);
    },
    enable: (unit) => setEnablement('enable', unit),
    disable: (unit) => setEnablement('disable', unit),
    stop: (unit) => runJob('stop', unit),
    restart: (unit) => runJob('restart', unit),
    process: async (unit) => unitProcessFrom(await runSystemctl(['show', '--', unit])),
    states,
  };
}

/**
 * Matches the errors that do not end the job: systemctl was killed, or systemd was executed again,
 * as happens when its package is upgraded.
 */
const lostJobMessage = /: (?:timed out|exit SIG)|Failed to wait for response/u;
