import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { run } from '../parts/run.js';
import { makeGroups, removeGroups } from './cgroups.js';

/** A file that is on the machine's disk before its first boot. */
export interface DiskFile {
  readonly content: string;
  /** Default 0o600. */
  readonly mode?: number;
}

export interface MachineOptions {
  readonly name: string;
  /** What every machine starts from; never written. */
  readonly root: string;
  /** For the machine's disk and its console log. */
  readonly folder: string;
  /** By absolute paths on the machine. */
  readonly files: Readonly<Record<string, DiskFile>>;
  /** Units that start with the machine. */
  readonly units: readonly string[];
  /** Paths of this machine by paths there, read-only. */
  readonly shared: Readonly<Record<string, string>>;
  /** Groups of this process, under which the machine gets its own. */
  readonly groups: readonly string[];
}

/** A machine with systemd as its first process. It lives as long as this process does. */
export interface Machine {
  /** How often it has booted. */
  boots(): number;
  /** Runs a program on it, and answers with what it printed. */
  run(file: string, ...args: string[]): Promise<string>;
  /** Switches it off like a plug that is pulled. */
  stop(): Promise<void>;
}

/** systemd-nspawn's exit code for a machine that wants to boot again. */
const wantsReboot = 133;

/**
 * Boots a machine, and again when it asks for it: then with the same disk, as another boot.
 *
 * Its network is this process's, `/proc/sys/net` included. It may use the keyring and BPF, which runc and systemd need.
 */
export async function startMachine({ name, root, folder, files, units, shared, groups }: MachineOptions): Promise<Machine> {
  const home = join(folder, name);
  const disk = join(home, 'disk');
  for (const part of ['changes', 'work', 'disk', 'containerd']) await mkdir(join(home, part), { recursive: true });
  await run('mount', ['-t', 'overlay', 'overlay', '-o', `lowerdir=${root},upperdir=${home}/changes,workdir=${home}/work`, disk]);
  for (const [path, { content, mode = 0o600 }] of Object.entries(files)) {
    await mkdir(dirname(join(disk, path)), { recursive: true });
    await writeFile(join(disk, path), content, { mode });
  }
  for (const unit of units) await symlink(`/etc/systemd/system/${unit}`, join(disk, 'etc/systemd/system/multi-user.target.wants', unit));

  const own = await makeGroups(groups, name);
  const console = openSync(join(home, 'console.log'), 'a');
  const args = [
    ...['--quiet', `--directory=${disk}`, '--boot', `--machine=${name}`, `--hostname=${name}`],
    ...['--register=no', '--keep-unit', '--network-namespace-path=/proc/self/ns/net', '--capability=all'],
    ...['--system-call-filter=@keyring', '--system-call-filter=bpf', '--bind=/dev/kmsg', `--bind=${home}/containerd:/var/lib/containerd`],
    ...Object.entries(shared).map(([path, source]) => `--bind-ro=${source}:${path}`),
  ];
  // A process can't be started in another group, so a shell enters the machine's and becomes systemd-nspawn.
  const enter = 'for group; do [ "$group" = -- ] && break; echo $$ >"$group/cgroup.procs"; shift; done; shift; exec systemd-nspawn "$@"';
  const environment = { ...process.env, SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network' };
  let boots = 0;
  let isStopped = false;
  let running: ChildProcess;
  const boot = (): void => {
    boots += 1;
    running = spawn('/bin/sh', ['-c', enter, 'sh', ...own, '--', ...args], { env: environment, stdio: ['ignore', console, console] });
    running.once('exit', (code) => {
      if (code !== wantsReboot || isStopped) return;
      // A machine that boots knows no groups. With the old ones the kubelet waits for containers that are gone.
      void removeGroups(own, { self: false }).then(boot);
    });
  };
  boot();

  return {
    boots: () => boots,
    run: async (file, ...rest) => {
      const [first] = (await readFile(`/proc/${running.pid}/task/${running.pid}/children`, 'utf8')).trim().split(' ');
      return run('nsenter', [`--target=${first}`, '--all', '--', file, ...rest]);
    },
    stop: async () => {
      isStopped = true;
      if (running.exitCode !== null || running.signalCode !== null) return;
      running.kill('SIGKILL');
      await once(running, 'exit');
      await removeGroups(own, { self: true });
    },
  };
}
