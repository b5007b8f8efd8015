import { AsyncLocalStorage } from 'node:async_hooks';
import { cpSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';

/** Set by the root commands, which print the ends of the logs in this folder if a suite fails. */
export const logsVariable = 'GARDENER_INPLACE_LOGS';

const part = new AsyncLocalStorage<string | undefined>();

/** Where logs are to be kept; undefined if nothing collects them. */
export const logFolder = (): string | undefined => part.getStore() ?? (process.env[logsVariable] || undefined);

/**
 * Runs one part of a suite with a log folder of its own, also beside other parts. The folder is removed if the part passes.
 * @param run resolves with whether the part passed
 */
export async function withOwnLogs(name: string, run: () => Promise<boolean>): Promise<void> {
  const parent = logFolder();
  const folder = parent && join(parent, name);
  if ((await part.run(folder, run)) && folder !== undefined) rmSync(folder, { recursive: true, force: true });
}

/** Returns a step that copies every `*.log` below a temporary folder to the log folder. Run it before the folder is removed. */
export function logKeeper(temporary: string): () => void {
  // The step may run in a signal handler, outside the part that it belongs to.
  const folder = logFolder();
  return () => {
    if (folder === undefined) return;
    const target = join(folder, basename(temporary));
    mkdirSync(target, { recursive: true });
    for (const file of logsBelow(temporary)) cpSync(join(temporary, file), join(target, file.replaceAll('/', '-')));
  };
}

/** Follows no links: a simulated machine's disk may have some that lead anywhere. */
const logsBelow = (home: string, folder = ''): readonly string[] =>
  readdirSync(join(home, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return logsBelow(home, path);
    return entry.isFile() && entry.name.endsWith('.log') ? [path] : [];
  });
