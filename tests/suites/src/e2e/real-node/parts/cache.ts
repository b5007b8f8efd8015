import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** Where this suite keeps what takes long to make, for every clone on the machine. */
const cacheFolder = (env: NodeJS.ProcessEnv = process.env): string =>
  join(env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'gardener-inplace', 'real-node');

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
};

/**
 * Names of files and folders that belong to a run end with its process id, so that a later run can
 * tell which ones nobody needs.
 */
export const isAbandoned = (name: string): boolean => {
  const pid = /-(\d+)(?:\.[^.]*)?$/.exec(name)?.[1];
  return pid !== undefined && !isAlive(Number(pid));
};

/**
 * A folder of the cache. Where it is missing, `fill` makes it in a draft that gets the name once it
 * is complete, so a build that is killed leaves no half of it.
 * @param name must change with everything that the content depends on
 */
export async function cached(
  name: string,
  fill: (draft: string) => Promise<void>,
  folder = cacheFolder(),
): Promise<string> {
  const target = join(folder, name);
  if (existsSync(target)) return target;
  await mkdir(folder, { recursive: true });
  for (const entry of await readdir(folder)) {
    if (entry.startsWith('draft-') && isAbandoned(entry)) {
      await rm(join(folder, entry), { recursive: true, force: true });
    }
  }
  const draft = await mkdtemp(join(folder, `draft-${name}-${process.pid}.`));
  try {
    await fill(draft);
    // Another run may have been quicker; what it made is as good.
    await rename(draft, target).catch((error: unknown) => {
      if (!existsSync(target)) throw error;
    });
    return target;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}
