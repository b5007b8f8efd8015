import type { ServiceManager } from '../ports.js';
import { execute } from './execute.js';
import { unitProcessFrom } from './unit-properties.js';

export interface SystemctlOptions {
  /** Program and first arguments. Default `['systemctl']`. */
  readonly program?: readonly string[];
  /** Directory with the node's files. A replacement for systemctl gets it as `INPLACE_ROOT`. */
  readonly root?: string;
  /** Time limit of one job. Default: 90 seconds, as in systemd. */
  readonly deadlineMilliseconds?: number;
}

/** Controls systemd with `systemctl`, which waits for each job and reports whether it succeeded. */
export function createSystemctl({
  program = ['systemctl'],
  root = '/',
  deadlineMilliseconds = 90_000,
}: SystemctlOptions = {}): ServiceManager {
  const ask = (...args: readonly string[]): Promise<string> =>
    execute(program, args, { deadlineMilliseconds, environment: { INPLACE_ROOT: root } });
  const call = async (...args: readonly string[]): Promise<void> => void (await ask(...args));
  return {
    daemonReload: () => call('daemon-reload'),
    enable: (unit) => call('enable', '--', unit),
    disable: (unit) => call('disable', '--', unit),
    stop: (unit) => call('stop', '--', unit),
    restart: (unit) => call('restart', '--', unit),
    process: async (unit) => unitProcessFrom(await ask('show', '--', unit)),
  };
}
