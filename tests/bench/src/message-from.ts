import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

/**
 * The next message of a process that was forked.
 * @throws Error where it, or another that it needs, ends before
 */
export async function messageFrom<T>(
  child: ChildProcess,
  ...needed: readonly ChildProcess[]
): Promise<T> {
  const over = new AbortController();
  const nextMessage = once(child, 'message', over);
  const ends = [child, ...needed].map(async (subprocess) => {
    if (subprocess.exitCode === null && subprocess.signalCode === null) {
      await once(subprocess, 'exit', over);
    }
    throw new Error(
      `${subprocess.spawnargs.join(' ')} ended early, with ${subprocess.signalCode ?? subprocess.exitCode}`,
    );
  });
  try {
    const [message] = (await Promise.race([nextMessage, ...ends])) as [T];
    return message;
  } finally {
    over.abort();
  }
}
