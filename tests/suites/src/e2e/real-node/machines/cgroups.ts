import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rmdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { until } from '@gardener-inplace-tests/cluster/until';

const mountPoint = '/sys/fs/cgroup';

/** This process's group in each hierarchy of cgroup version 1. */
export async function ownGroups(): Promise<readonly string[]> {
  const lines = (await readFile('/proc/self/cgroup', 'utf8')).trim().split('\n');
  return lines
    .map((line) => {
      const [, controllers = '', ...path] = line.split(':');
      return join(mountPoint, controllers.replace(/^name=/, '') || 'unified', path.join(':'));
    })
    .filter((folder) => existsSync(folder));
}

/**
 * Makes a group below each parent. The processors of one with cpusets must be named before a
 * process can enter it.
 */
export async function makeGroups(
  parents: readonly string[],
  name: string,
): Promise<readonly string[]> {
  const groups = parents.map((parent) => join(parent, name));
  for (const group of groups) {
    await mkdir(group, { recursive: true });
    for (const file of ['cpuset.cpus', 'cpuset.mems']) {
      if (existsSync(join(group, file))) {
        await writeFile(join(group, file), await readFile(join(dirname(group), file)));
      }
    }
  }
  return groups;
}

/**
 * The scheduler weighs a group like a single process by default, which starves a whole cluster on a
 * busy machine.
 */
export async function weighGroups(groups: readonly string[], processes: number): Promise<void> {
  const files = groups.map((group) => join(group, 'cpu.shares')).filter((file) => existsSync(file));
  for (const file of files) await writeFile(file, String(1024 * processes));
}

/** Moves this process, and with it all that it starts from now on. */
export async function enterGroups(groups: readonly string[]): Promise<void> {
  for (const group of groups) await writeFile(join(group, 'cgroup.procs'), '0');
}

/**
 * Removes what is below each group, and with `self` the group too. A process that was killed holds
 * its group for a moment.
 */
export async function removeGroups(
  groups: readonly string[],
  { self }: { readonly self: boolean },
): Promise<void> {
  for (const group of groups) {
    for (const entry of await childrenOf(group)) {
      await removeGroups([join(group, entry)], { self: true });
    }
    const isRemoved = async (): Promise<boolean> =>
      !existsSync(group) || rmdir(group).then(() => true);
    if (self) await until(`the removal of ${group}`, isRemoved, { seconds: 30, mayThrow: true });
  }
}

export const childrenOf = async (group: string): Promise<readonly string[]> => {
  const entries = await readdir(group, { withFileTypes: true }).catch(() => []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
};
