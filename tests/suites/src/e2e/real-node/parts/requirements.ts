import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { findGo } from '@gardener-inplace-tests/cluster/control-plane';
import { Unavailable } from '../../../checks/check.js';
import { run } from './run.js';

/** Programs that the suite runs, and Debian's package of each. */
const programs = {
  debootstrap: 'debootstrap',
  'systemd-nspawn': 'systemd-container',
  ip: 'iproute2',
  'mkfs.ext4': 'e2fsprogs',
  nsenter: 'util-linux',
  unshare: 'util-linux',
} as const;

const isInstalled = (program: string): boolean =>
  (process.env['PATH'] ?? '').split(delimiter).some((folder) => existsSync(join(folder, program)));

/**
 * What a machine of this suite does first. A container without the rights for it can't run the
 * suite.
 */
const trial = `set -e
folder=$(mktemp --directory)
trap 'umount "$folder/disk" "$folder" 2>/dev/null; rmdir "$folder"' EXIT
mount -t tmpfs tmpfs "$folder"
mkdir "$folder/root" "$folder/changes" "$folder/work" "$folder/disk"
mount -t overlay overlay -o "lowerdir=$folder/root,upperdir=$folder/changes,workdir=$folder/work" "$folder/disk"
losetup --find
ip link add trial0 type veth peer name trial1`;

/**
 * Looks whether nodes can run here, and installs the programs that are missing.
 * @throws Unavailable with the first reason why not
 */
export async function meetRequirements(report: (line: string) => void): Promise<void> {
  if (process.platform !== 'linux') throw new Unavailable('it needs Linux');
  if (process.getuid?.() !== 0) throw new Unavailable('it needs root');
  // Newer systemds run on version 2 alone; the machines' systemd and the way their groups are made
  // are for version 1.
  if (!existsSync('/sys/fs/cgroup/systemd')) throw new Unavailable('it needs cgroup version 1');
  const go = findGo();
  if (!go.ok) throw new Unavailable(`the kubelets are built from source, and ${go.reason}`);
  await installPrograms(programs, report);
  await run('unshare', [
    '--mount',
    '--net',
    '--pid',
    '--fork',
    '--kill-child',
    '--mount-proc',
    '/bin/sh',
    '-c',
    trial,
  ]).catch((error: unknown) => {
    const [reason = ''] = (error as Error).message.split('\n').slice(-1);
    throw new Unavailable(
      `this machine doesn't allow namespaces, overlays, loop devices or virtual networks: ${reason}`,
    );
  });
}

/** @param wanted Debian's package of each program */
export async function installPrograms(
  wanted: Readonly<Record<string, string>>,
  report: (line: string) => void,
): Promise<void> {
  const missing = Object.entries(wanted).filter(([program]) => !isInstalled(program));
  if (missing.length === 0) return;
  const names = missing.map(([program]) => program).join(', ');
  if (!isInstalled('apt-get')) {
    throw new Unavailable(`${names} missing, and there is no apt-get to install them`);
  }
  const packages = [...new Set(missing.map(([, name]) => name))];
  report(`installing ${packages.join(', ')} with apt-get`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const installing = ['install', '--yes', '--no-install-recommends', ...packages];
  // The lists may be missing or old.
  await run('apt-get', installing, env)
    .catch(async () => {
      await run('apt-get', ['update'], env);
      await run('apt-get', installing, env);
    })
    .catch((error: unknown) => {
      throw new Unavailable(
        `apt-get can't install ${packages.join(', ')}: ${(error as Error).message.split('\n').at(-1)}`,
      );
    });
}
