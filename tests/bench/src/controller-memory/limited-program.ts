import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Ceiling, toMebibytes } from '../row.js';
import { createMemoryLimit } from './memory-limit.js';

/**
 * A program that runs under a memory limit, as in its container. It is measured through /proc, so
 * it needs Linux.
 */
export interface LimitedProgram {
  readonly exited: Promise<unknown>;
  /** Rejects if the program ends first, or after ten minutes. */
  until(step: string, isDone: () => boolean): Promise<void>;
  /** Its peak memory so far, against the limit. */
  peak(name: string, input: string): Ceiling;
  /** The processor time that its threads have used. */
  cpuMicroseconds(): number;
  stop(): Promise<void>;
}

export function startLimitedProgram(
  words: readonly string[],
  nodeOptions: string,
  mebibytes: number,
): LimitedProgram {
  const cgroup = createMemoryLimit(mebibytes * 2 ** 20);
  const [command = '', ...args] = [...(cgroup?.prefix ?? []), process.execPath, ...words];
  const child = spawn(command, args, {
    env: { NODE_OPTIONS: nodeOptions },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const exited = once(child, 'exit');
  const read = (file: string): string => readFileSync(`/proc/${child.pid}/${file}`, 'utf8');
  return {
    exited,
    async until(step, isDone) {
      const deadline = Date.now() + 600_000;
      while (!isDone()) {
        const end = child.exitCode ?? child.signalCode;
        if (end !== null) throw new Error(`the program ended with ${end} during ${step}`);
        if (Date.now() > deadline) {
          throw new Error(`the program did not finish ${step} in ten minutes`);
        }
        await sleep(1000);
      }
    },
    peak(name, input) {
      const bytes = Number(/VmHWM:\s+(\d+)/.exec(read('status'))?.[1]) * 1024;
      return {
        name,
        input: `${input}, ${cgroup ? 'in' : 'without'} a cgroup`,
        unit: 'MiB',
        ours: toMebibytes(bytes),
        limit: mebibytes,
      };
    },
    cpuMicroseconds() {
      // `stat` has the sum of all threads, but only in steps of 10 ms.
      const nanoseconds = readdirSync(`/proc/${child.pid}/task`).map((thread) =>
        Number.parseInt(read(`task/${thread}/schedstat`), 10),
      );
      return nanoseconds.reduce((sum, each) => sum + each) / 1000;
    },
    async stop() {
      child.kill('SIGKILL');
      await exited;
      cgroup?.remove();
    },
  };
}
