import type { ServiceManager } from '../ports.js';
import { messageOf, unitProblem } from '../problems/problem.js';
import { execute } from './execute.js';
import { stateProperties, unitProcessFrom, unitStatesFrom } from './unit-properties.js';

export interface SystemctlOptions {
  /** Program and first arguments. Default `['systemctl']`. */
  readonly program?: readonly string[];
  /** Directory with the node's files. A replacement for systemctl gets it as `INPLACE_ROOT`. */
  readonly root?: string;
  /** Time limit of one job. Default: 90 seconds, as in systemd. */
  readonly deadlineMilliseconds?: number;
  /** Ends the wait for a job. systemd finishes the job anyway. */
  readonly signal?: AbortSignal;
}

/** Controls systemd with `systemctl`, which waits for each job and reports whether it succeeded. */
export function createSystemctl({
  program = ['systemctl'],
  root = '/',
  deadlineMilliseconds = 90_000,
  signal,
}: SystemctlOptions = {}): ServiceManager {
  const ask = (...args: readonly string[]): Promise<string> =>
    execute(program, args, { deadlineMilliseconds, environment: { INPLACE_ROOT: root }, ...(signal && { signal }) });
  const job = (verb: string) => async (unit: string) => {
    try {
      await ask(verb, '--', unit);
    } catch (error) {
      signal?.throwIfAborted();
      throw unitProblem('UNIT_FAILED', unit, messageOf(error));
    }
  };
  return {
    daemonReload: async () => void (await ask('daemon-reload')),
    enable: job('enable'),
    disable: job('disable'),
    stop: job('stop'),
    restart: job('restart'),
    process: async (unit) => unitProcessFrom(await ask('show', '--', unit)),
    states: async (units) =>
      units.length === 0 ? [] : unitStatesFrom(units, await ask('show', `--property=${stateProperties.join(',')}`, '--', ...units)),
  };
}
