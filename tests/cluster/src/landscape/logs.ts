import { cpSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';

/**
 * Copies every `*.log` below a temporary directory, before that is removed.
 * @param target without one, nothing is copied
 */
export function copyLogs(temporary: string, target: string | undefined): void {
  if (target === undefined) return;
  for (const file of logsBelow(temporary)) {
    cpSync(join(temporary, file), join(target, basename(temporary), file.replaceAll('/', '-')));
  }
}

/**
 * Follows no links, since those of a machine may lead anywhere. A script that outlives its agent
 * may still remove a directory.
 */
function logsBelow(home: string, directory = ''): readonly string[] {
  try {
    return readdirSync(join(home, directory), { withFileTypes: true }).flatMap((entry) => {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) return logsBelow(home, path);
      return entry.isFile() && entry.name.endsWith('.log') ? [path] : [];
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
