// Keeps the output of each pool's `upToDate` in the one log that they share. Each run replaces that
// file, so a pool that asks every 30 seconds would erase the error of one that asks every hour.
import { writeFile } from 'node:fs/promises';
import { commandLogs } from '@gardener-inplace/api/internal';
import type { CommandRunner } from '@gardener-inplace/node-update';
import { belowRoot } from './below-root.js';

/** Wraps the runner of `upToDate`. With several pools, the log gets a section for each. */
export function keepingOutputOfEachPool(runner: CommandRunner, root: string): CommandRunner {
  const sections = new Map<string, string>();
  return {
    ...runner,
    async run(request, signal) {
      const result = await runner.run(request, signal);
      const pool = request.environment?.['POOL'] ?? '';
      sections.set(pool, `--- pool ${pool}\n${result.output}\n`);
      if (sections.size === 1) return result;

      // A full disk must not change the host's answer.
      const path = await belowRoot(root, commandLogs.upToDate, 'itself');
      await writeFile(path, [...sections.values()], { mode: 0o600 }).catch(() => undefined);
      return result;
    },
  };
}
