// Queries containerd: its binary for the version and default config, and its daemon for its health.
import type { ContainerdProgram, KubeletProbe } from '@gardener-inplace/node-update';
import { messageOf } from '@gardener-inplace/node-update/internal';
import { execute, ExecuteError } from './execute.js';

const run = (
  program: readonly string[],
  args: readonly string[],
  root: string,
  signal: AbortSignal,
): Promise<string> =>
  execute(program, args, {
    deadlineMilliseconds: 15_000,
    environment: { INPLACE_ROOT: root },
    signal,
  });

/** Creates the port that runs containerd's binary, which works even while the daemon is down. */
export const createContainerdProgram = (
  root: string,
  program: readonly string[] = ['containerd'],
): ContainerdProgram => ({
  defaultConfig: (signal) => run(program, ['config', 'default'], root, signal),
  version: (signal) => run(program, ['--version'], root, signal),
});

/**
 * Creates a health probe that asks the daemon for its version. The probe rejects if `ctr` cannot be
 * started, because that says nothing about containerd.
 */
export const createContainerdProbe = (
  root: string,
  ctr: readonly string[] = ['ctr'],
): KubeletProbe => ({
  check: async (signal) => {
    try {
      await run(ctr, ['version'], root, signal);
      return { healthy: true, detail: 'containerd answered' };
    } catch (error) {
      const couldNotStart = error instanceof ExecuteError && error.kind === 'notStarted';
      if (signal.aborted || couldNotStart) throw error;
      return { healthy: false, detail: messageOf(error) };
    }
  },
});
