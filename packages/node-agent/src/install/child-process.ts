import { readdir, readFile } from 'node:fs/promises';

/** The name of a live child of that process, if it has one. */
export async function findChildName(parent: number): Promise<string | undefined> {
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
    const [, name, state, itsParent] = /^\d+ \((.*)\) (\S) (\d+) /s.exec(stat) ?? [];
    if (Number(itsParent) === parent && state !== 'Z') return name;
  }
  return undefined;
}
