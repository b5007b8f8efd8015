import type { ContainerdProgram, KubeletProbe } from '@gardener-inplace/node-update';
import { messageOf } from '@gardener-inplace/node-update/internal';
import { execute } from './execute.js';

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

/** Asks containerd's binary, which works while the daemon is down. */
export const createContainerdProgram = (
  root: string,
  program: readonly string[] = ['containerd'],
): ContainerdProgram => ({
  defaultConfig: (signal) => run(program, ['config', 'default'], root, signal),
  version: (signal) => run(program, ['--version'], root, signal),
});

/**
 * Asks the daemon for its version. Rejects if `ctr` cannot be started, which says nothing about
 * containerd.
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
      if (signal.aborted || /: exit E[A-Z]+\b/u.test(messageOf(error))) throw error;
      return { healthy: false, detail: messageOf(error) };
    }
  },
});
