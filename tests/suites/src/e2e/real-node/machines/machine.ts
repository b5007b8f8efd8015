import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from '../parts/run.js';
import { makeGroups, removeGroups } from './cgroups.js';
import { createDrive, type Drive } from './drive.js';

export interface MachineOptions {
  readonly name: string;
  /** What every machine starts from; never written. */
  readonly root: string;
  /** For the machine's drive and logs. */
  readonly folder: string;
  /** Prepares the drive before each boot. `boots` is 0 the first time. */
  readonly beforeBoot: (drive: Drive, boots: number) => Promise<void>;
  /** Paths of the host by their paths on the machine, read-only. */
  readonly shared: Readonly<Record<string, string>>;
  /** Groups of this process, under which the machine gets its own. */
  readonly groups: readonly string[];
  /** Path of its network namespace. Default: that of this process. */
  readonly network?: string;
}

/** A machine with systemd as its first process. It lives as long as this process does. */
export interface Machine {
  readonly name: string;
  readonly drive: Drive;
  /** How often it has booted. */
  boots(): number;
  /** Runs a program on it and returns its output. Rejects while the machine is down. */
  run(file: string, ...args: string[]): Promise<string>;
  /** Kills every process at once, loses what was not synced, and boots again. */
  cutPower(): Promise<void>;
  stop(): Promise<void>;
}

/** systemd-nspawn's exit code for a machine that wants to boot again. */
const wantsReboot = 133;

/**
 * Boots a machine, and again when it asks for it: then with the same disk, as another boot.
 *
 * It may change its network, `/proc/sys/net` included, and use the keyring and BPF, which runc and
 * systemd need.
 */
export async function startMachine(options: MachineOptions): Promise<Machine> {
  const { name, root, folder, beforeBoot, shared, groups, network = '/proc/self/ns/net' } = options;
  const home = join(folder, name);
  for (const part of ['containerd', 'log/journal']) {
    await mkdir(join(home, part), { recursive: true });
  }
  const drive = await createDrive(root, home);
  const own = await makeGroups(groups, name);
  const console = openSync(join(home, 'console.log'), 'a');
  const args = [
    '--quiet',
    `--directory=${drive.path}`,
    '--boot',
    `--machine=${name}`,
    `--hostname=${name}`,
    '--register=no',
    '--keep-unit',
    `--network-namespace-path=${network}`,
    '--capability=all',
    '--system-call-filter=@keyring',
    '--system-call-filter=bpf',
    '--bind=/dev/kmsg',
    // Overlays can't be stacked, and logs should survive a power cut.
    `--bind=${home}/containerd:/var/lib/containerd`,
    `--bind=${home}/log:/var/log`,
    ...Object.entries(shared).map(([path, source]) => `--bind-ro=${source}:${path}`),
  ];
  // A process can't be started in another group, so a shell enters the machine's and becomes
  // systemd-nspawn.
  const enter =
    'for group; do [ "$group" = -- ] && break; echo $$ >"$group/cgroup.procs"; shift; done; shift; exec systemd-nspawn "$@"';
  const environment = { ...process.env, SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network' };
  let boots = 0;
  let running: ChildProcess;
  const boot = async (): Promise<void> => {
    // With the groups of the last boot, the kubelet would wait for containers that are gone.
    await removeGroups(own, { self: false });
    await beforeBoot(drive, boots);
    boots += 1;
    running = spawn('/bin/sh', ['-c', enter, 'sh', ...own, '--', ...args], {
      env: environment,
      stdio: ['ignore', console, console],
    });
    running.once('exit', (code) => {
      if (code === wantsReboot) void boot();
    });
  };
  /** Until it has become systemd, the child of systemd-nspawn may still see the host's files. */
  const systemd = async (): Promise<number> => {
    const pid = Number.parseInt(
      await readFile(`/proc/${running.pid}/task/${running.pid}/children`, 'utf8').catch(() => ''),
      10,
    );
    if ((await readFile(`/proc/${pid}/comm`, 'utf8').catch(() => '')) !== 'systemd\n') {
      throw new Error(`${name} is down`);
    }
    return pid;
  };
  const stop = async (): Promise<void> => {
    process.kill(await systemd(), 'SIGKILL');
    await once(running, 'exit');
  };
  await boot();

  return {
    name,
    drive,
    boots: () => boots,
    run: async (file, ...rest) =>
      run('nsenter', [`--target=${await systemd()}`, '--all', '--', file, ...rest], {
        PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      }),
    cutPower: async () => {
      await stop();
      await drive.loseUnsynced();
      await boot();
    },
    stop,
  };
}
