import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Check } from '../check.js';
import { childrenOf, makeGroups, ownGroups, removeGroups } from './machines/cgroups.js';
import type { Kubelet } from './parts/kubelets.js';
import { isAbandoned } from './parts/cache.js';

/** What the process in the namespaces is told. */
export interface Orders {
  /** For everything that it writes. */
  readonly folder: string;
  readonly groups: readonly string[];
  readonly root: string;
  readonly kubelets: { readonly old: Kubelet; readonly new: Kubelet };
  /** With it, the nodes run this image instead of being updated. */
  readonly imageArchive?: string;
}

/** What it tells. */
export type Message = { readonly check: Check } | { readonly failure: string };

const prefix = 'gardener-inplace-real-node-';
/** `--kill-child`: when `unshare` is killed, so is the first process, and with it the kernel ends every other. */
const namespaces = ['--fork', '--kill-child', '--pid', '--mount-proc', '--mount', '--net'];
const program = fileURLToPath(new URL('./inside.js', import.meta.url));
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs the suite as the first process of namespaces of its own. Processes, mounts and network interfaces go with that process, however
 * it ends. Folders and control groups are removed here, and those of a run that was killed by the next one.
 */
export async function* runApart(parts: Pick<Orders, 'root' | 'kubelets' | 'imageArchive'>): AsyncIterable<Check> {
  await removeAbandoned();
  const name = `${prefix}${process.pid}`;
  const folder = await mkdtemp(join(tmpdir(), `${name}.`));
  const groups = await makeGroups(await ownGroups(), name);
  const child = fork(program, {
    execPath: 'unshare',
    execArgv: [...namespaces, process.execPath],
    env: { ...process.env, TMPDIR: folder },
    // A group of its own: Ctrl-C is for this process, which ends the other one.
    detached: true,
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const gone = once(child, 'exit');
  // The last checks may arrive after the exit.
  const over = Promise.all([gone, once(child, 'disconnect')]).then(([[code, signal]]) => String(code ?? signal));
  const end = async (): Promise<void> => {
    child.kill('SIGKILL');
    await gone;
    await removeGroups(groups, { self: true });
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  const interrupted = (signal: NodeJS.Signals): void => {
    void end().finally(() => process.exit(128 + constants.signals[signal]));
  };
  signals.forEach((signal) => process.once(signal, interrupted));
  try {
    child.send({ ...parts, folder, groups } satisfies Orders);
    yield* checksOf(child, over);
  } finally {
    signals.forEach((signal) => process.off(signal, interrupted));
    await end();
  }
}

async function* checksOf(child: NodeJS.EventEmitter, over: Promise<string>): AsyncIterable<Check> {
  const messages: Message[] = [];
  let wake = (): void => undefined;
  let exit: string | undefined;
  child.on('message', (message: Message) => {
    messages.push(message);
    wake();
  });
  void over.then((how) => {
    exit = how;
    wake();
  });
  for (;;) {
    const message = messages.shift();
    if (message !== undefined && 'failure' in message) throw new Error(message.failure);
    if (message !== undefined) yield message.check;
    else if (exit === '0') return;
    else if (exit !== undefined) throw new Error(`the process with the nodes ended with ${exit}`);
    else await new Promise<void>((resolve) => (wake = resolve));
  }
}

/** What killed runs left behind. */
async function removeAbandoned(): Promise<void> {
  const isLeftOver = (name: string): boolean => name.startsWith(prefix) && isAbandoned(name);
  for (const parent of await ownGroups()) {
    const left = (await childrenOf(parent)).filter(isLeftOver);
    await removeGroups(
      left.map((name) => join(parent, name)),
      { self: true },
    );
  }
  for (const name of (await readdir(tmpdir())).filter(isLeftOver)) await rm(join(tmpdir(), name), { recursive: true, force: true });
}
