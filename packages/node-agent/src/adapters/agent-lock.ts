import { link, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { paths } from '@gardener-inplace/node-update';
import { belowRoot } from './below-root.js';
import { makeDirectory, temporarySuffix, unlessCode } from './rooted-files.js';

export type AgentLock =
  | { readonly isHeld: true; readonly release: () => Promise<void> }
  /** Another live process has it. */
  | { readonly isHeld: false; readonly pid: number };

const attempts = 5;

/**
 * Ensures one agent per node, and removes the temporary files that killed agents left in the state
 * directory. The lock names a process by id, boot and start time, so neither a dead process nor a
 * reused id holds it.
 *
 * Rejects with the file system's error if the disk is full or read-only.
 */
export async function acquireAgentLock(root: string): Promise<AgentLock> {
  const path = await belowRoot(root, paths.lock, 'itself');
  const own = `${process.pid} ${await readProcessIdentity(process.pid)}`;
  const lock = await take(path, own);
  if (lock.isHeld) await removeLeftovers(path);
  return lock;
}

async function take(path: string, own: string): Promise<AgentLock> {
  await makeDirectory(dirname(path));
  const draft = `${path}.${process.pid}`;
  await rm(draft, { force: true });
  try {
    await writeFile(draft, own, { flag: 'wx', mode: 0o600 });
    for (let attempt = 1; attempt <= attempts; attempt += 1) {
      // A link appears with its content, or not at all.
      if (await link(draft, path).then(() => true, unlessCode('EEXIST'))) {
        return { isHeld: true, release: () => release(path, own) };
      }
      const other = await readOrEmpty(path);
      const pid = await findLiveHolder(other);
      if (pid !== undefined) return { isHeld: false, pid };
      await removeStale(path, other);
    }
    throw new Error(`${path} cannot be taken`);
  } finally {
    await rm(draft, { force: true });
  }
}

async function findLiveHolder(content: string): Promise<number | undefined> {
  const pid = Number(content.split(' ')[0]);
  const identity = await readProcessIdentity(pid);
  return identity !== undefined && content === `${pid} ${identity}` ? pid : undefined;
}

/** Drafts of a live process stay: it is trying to take the lock right now. */
async function removeLeftovers(lock: string): Promise<void> {
  for (const name of await readdir(dirname(lock))) {
    const isDeadDraft =
      name.startsWith(`${basename(lock)}.`) &&
      (await readProcessIdentity(Number(name.split('.').at(-1)))) === undefined;
    if (isDeadDraft || name.endsWith(temporarySuffix)) {
      await succeeds(rm(join(dirname(lock), name)));
    }
  }
}

/** Moves the lock aside first. If another agent replaced it since it was read, it is put back. */
async function removeStale(path: string, stale: string): Promise<void> {
  const aside = `${path}.stale.${process.pid}`;
  if (!(await succeeds(rename(path, aside)))) return;
  if ((await readOrEmpty(aside)) !== stale) await succeeds(link(aside, path));
  await rm(aside, { force: true });
}

async function release(path: string, own: string): Promise<void> {
  if ((await readOrEmpty(path)) === own) await rm(path, { force: true }).catch(unlessCode('EROFS'));
}

/** Boot id and start time of a process. Undefined if it is dead or a zombie. */
async function readProcessIdentity(pid: number): Promise<string | undefined> {
  const [state, ...fields] = (await readOrEmpty(`/proc/${pid}/stat`))
    .replace(/^.*\) /s, '')
    .split(' ');
  const started = fields[18];
  // Without /proc, as for a simulated machine on macOS, the id alone has to do.
  if (started === undefined) return exists(pid) ? 'running' : undefined;
  return state === 'Z'
    ? undefined
    : `${(await readOrEmpty('/proc/sys/kernel/random/boot_id')).trim()} ${started}`;
}

function exists(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

const readOrEmpty = (path: string): Promise<string> => readFile(path, 'utf8').catch(() => '');

const succeeds = (action: Promise<unknown>): Promise<boolean> =>
  action.then(
    () => true,
    () => false,
  );
