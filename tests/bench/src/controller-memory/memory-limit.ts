import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * A cgroup in which the kernel kills a program that exceeds the limit, as it does in a container.
 */
export interface MemoryLimit {
  /** Runs the command that follows it inside the cgroup, under the same process id. */
  readonly prefix: readonly string[];
  /** Call it after the program has exited. */
  remove(): void;
}

/**
 * Creates a cgroup without swap below this process's own. Undefined without cgroup version 1 or the
 * permission to write there.
 */
export function createMemoryLimit(bytes: number): MemoryLimit | undefined {
  const own = /^\d+:memory:(.*)$/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  if (own === undefined) return undefined;
  const group = join('/sys/fs/cgroup/memory', own, `gardener-inplace-bench-${randomUUID()}`);
  try {
    mkdirSync(group);
  } catch {
    return undefined;
  }
  writeFileSync(join(group, 'memory.limit_in_bytes'), String(bytes));
  writeFileSync(join(group, 'memory.swappiness'), '0');
  const withSwap = join(group, 'memory.memsw.limit_in_bytes');
  if (existsSync(withSwap)) writeFileSync(withSwap, String(bytes));
  return {
    // The program has to start inside: memory that it allocated earlier would stay charged to the
    // parent.
    prefix: ['/bin/sh', '-c', 'echo 0 >"$0" && exec "$@"', join(group, 'cgroup.procs')],
    remove: () => rmdirSync(group),
  };
}
