// A lock file that keeps two agents from running on one node. It has to work after a kill or a
// power cut, so it names its holder, and is stale as soon as that process is dead.
import { link, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { paths } from '@gardener-inplace/node-update/internal';
import { belowRoot } from './below-root.js';
import { makeDirectory, temporarySuffix, unlessCode } from './rooted-files.js';

export type AgentLock =
  | { readonly isAcquired: true; readonly release: () => Promise<void> }
  /** Another live process holds the lock. */
  | { readonly isAcquired: false; readonly pid: number };

const maximumAttempts = 5;

/** The position of `starttime` among the fields that follow the state in /proc/PID/stat. */
const startTimeField = 18;

/**
 * Ensures one agent per node, and removes the temporary files that killed agents left in the state
 * directory. The lock names a process by id, boot and start time, so neither a dead process nor a
 * reused id holds it.
 *
 * Rejects with the file system's error if the disk is full or read-only.
 */
export async function acquireAgentLock(root: string): Promise<AgentLock> {
  const path = await belowRoot(root, paths.lock, 'itself');
  const ownContent = `${process.pid} ${await readProcessIdentity(process.pid)}`;
  const lock = await takeLock(path, ownContent);
  if (lock.isAcquired) await removeLeftovers(path);
  return lock;
}

async function takeLock(path: string, ownContent: string): Promise<AgentLock> {
  await makeDirectory(dirname(path));
  const draft = `${path}.${process.pid}`;
  await rm(draft, { force: true });
  try {
    await writeFile(draft, ownContent, { flag: 'wx', mode: 0o600 });
    for (let attempt = 1; attempt <= maximumAttempts; attempt += 1) {
      // The lock is written as a draft and then linked, so that no process ever sees it half
      // written.
      if (await link(draft, path).then(() => true, unlessCode('EEXIST'))) {
        return { isAcquired: true, release: () => release(path, ownContent) };
      }

      const heldContent = await readOrEmpty(path);
      const pid = await findLiveHolder(heldContent);
      if (pid !== undefined) return { isAcquired: false, pid };
      await removeStale(path, heldContent);
    }
    throw new Error(`${path} cannot be taken`);
  } finally {
    await rm(draft, { force: true });
  }
}

/** Returns the ID of the process that a lock's content names, if that process is still alive. */
async function findLiveHolder(content: string): Promise<number | undefined> {
  const pid = Number(content.split(' ')[0]);
  const identity = await readProcessIdentity(pid);
  return identity !== undefined && content === `${pid} ${identity}` ? pid : undefined;
}

/**
 * Removes what killed agents left in the lock's directory. The draft of a live process stays,
 * because that process is trying to take the lock right now.
 */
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

/**
 * Removes a stale lock. Another agent may have replaced the lock since it was read, so it is first
 * moved aside, and put back if its content has changed.
 */
async function removeStale(path: string, staleContent: string): Promise<void> {
  const aside = `${path}.stale.${process.pid}`;
  if (!(await succeeds(rename(path, aside)))) return;
  if ((await readOrEmpty(aside)) !== staleContent) await succeeds(link(aside, path));
  await rm(aside, { force: true });
}

async function release(path: string, ownContent: string): Promise<void> {
  if ((await readOrEmpty(path)) !== ownContent) return;
  await rm(path, { force: true }).catch(unlessCode('EROFS'));
}

/** Returns the boot ID and start time of a process, or undefined if it is dead or a zombie. */
async function readProcessIdentity(pid: number): Promise<string | undefined> {
  // The state follows the process's name, which is in parentheses and may contain spaces.
  const [state, ...fields] = (await readOrEmpty(`/proc/${pid}/stat`))
    .replace(/^.*\) /s, '')
    .split(' ');
  const startTime = fields[startTimeField];
  // Either the process is dead, or there is no /proc, as for a simulated machine on macOS. Without
  // /proc, a process can be identified only by its ID.
  if (startTime === undefined) return processExists(pid) ? 'running' : undefined;
  if (state === 'Z') return undefined;

  const bootId = (await readOrEmpty('/proc/sys/kernel/random/boot_id')).trim();
  return `${bootId} ${startTime}`;
}

function processExists(pid: number): boolean {
  try {
    // The signal 0 only tests whether the process exists.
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
