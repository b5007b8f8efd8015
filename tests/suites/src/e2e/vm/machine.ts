import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@gardener-inplace-tests/cluster/control-plane';
import { run } from '../real-node/parts/run.js';

export const emulator = 'qemu-system-x86_64';

/** Where a machine finds the API server. It reaches nothing else. */
export const apiAddress = '10.0.0.1';

/** With `cx16`, Linux 6.12 dies of a double fault under QEMU 7.2. */
export const hardware = (drive: string): readonly string[] => [
  '-accel',
  'tcg',
  '-cpu',
  'Westmere,-cx16',
  '-m',
  '2048',
  '-nodefaults',
  '-display',
  'none',
  '-machine',
  'graphics=off',
  '-drive',
  `${drive},if=none,id=disk`,
  '-device',
  'nvme,drive=disk,serial=1,bootindex=1',
  '-device',
  'virtio-rng-pci',
];

export interface MachineOptions {
  /** Never written. */
  readonly disk: { readonly file: string; readonly key: string };
  /** For the machine's changes to the disk, and its console. */
  readonly folder: string;
  /** A tar archive, which the machine sees as /dev/vda. */
  readonly supplies: string;
  readonly apiPort: string;
}

export type Machine = Awaited<ReturnType<typeof startMachine>>;

export async function startMachine({ disk, folder, supplies, apiPort }: MachineOptions) {
  const changes = join(folder, 'disk.qcow2');
  const log = join(folder, 'console.log');
  const [port] = await freePorts(1);
  await run('qemu-img', ['create', '-q', '-f', 'qcow2', '-F', 'raw', '-b', disk.file, changes]);
  const forwards = `hostfwd=tcp:127.0.0.1:${port}-10.0.0.15:22,guestfwd=tcp:${apiAddress}:443-cmd:socat - TCP:127.0.0.1:${apiPort}`;
  const args = [
    ...hardware(`file=${changes}`),
    '-serial',
    'stdio',
    '-drive',
    `file=${supplies},format=raw,if=virtio,readonly=on`,
    '-device',
    'virtio-net-pci,netdev=net,romfile=',
    '-netdev',
    `user,id=net,restrict=on,ipv6=off,net=10.0.0.0/24,${forwards}`,
  ];
  const output = openSync(log, 'a');
  // It must not outlive a suite that is killed.
  const powerOn = (): ChildProcess =>
    spawn('setpriv', ['--pdeathsig=KILL', emulator, ...args], {
      stdio: ['ignore', output, output],
    });
  let running = powerOn();
  async function stop(): Promise<void> {
    if (running.kill('SIGKILL')) await once(running, 'exit');
  }
  const settings = [
    'StrictHostKeyChecking=no',
    'UserKnownHostsFile=/dev/null',
    'ConnectTimeout=20',
    'ServerAliveInterval=20',
  ];
  const ssh = [
    '-F',
    'none',
    '-i',
    disk.key,
    '-p',
    String(port),
    ...settings.map((each) => `-o${each}`),
    'root@127.0.0.1',
  ];
  return {
    stop,
    /** Runs a shell script there, and returns its output. Rejects while the machine is down. */
    run: async (script: string): Promise<string> =>
      (await run('ssh', [...ssh, `PATH=/usr/local/sbin:$PATH; ${script}`])).trim(),
    /** All that the serial console has shown. */
    console: (): string => readFileSync(log, 'utf8'),
    /** Loses the machine's page cache, and boots again. */
    async cutPower(): Promise<void> {
      await stop();
      running = powerOn();
    },
  };
}
