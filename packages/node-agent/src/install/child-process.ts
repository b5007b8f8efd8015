// Finds out from /proc whether a process is running a command.
import { readdir, readFile } from 'node:fs/promises';

/**
 * Returns the name of a child of the process, or undefined if it has none. Zombies do not count.
 */
export async function findChildName(parent: number): Promise<string | undefined> {
  const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  for (const pid of pids) {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
    // The file begins with `PID (NAME) STATE PARENT_PID`. It is gone if the process has exited.
    const [, name, state, parentPid] = /^\d+ \((.*)\) (\S) (\d+) /s.exec(stat) ?? [];
    if (Number(parentPid) === parent && state !== 'Z') return name;
  }
  return undefined;
}
