import { AsyncLocalStorage } from 'node:async_hooks';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

/** Set by the root commands, which print the ends of the logs in this folder if a suite fails. */
export const logsVariable = 'GARDENER_INPLACE_LOGS';

const part = new AsyncLocalStorage<string | undefined>();

/**
 * Where logs are to be kept; undefined if nothing collects them. Ask within the part: a signal
 * handler runs outside it.
 */
export const logFolder = (): string | undefined =>
  part.getStore() ?? (process.env[logsVariable] || undefined);

/**
 * Runs one part of a suite with a log folder of its own, also beside other parts. The folder is
 * removed if the part passes.
 * @param run resolves with whether the part passed
 */
export async function withOwnLogs(name: string, run: () => Promise<boolean>): Promise<void> {
  const parent = logFolder();
  const folder = parent && join(parent, name);
  if ((await part.run(folder, run)) && folder !== undefined) {
    rmSync(folder, { recursive: true, force: true });
  }
}
