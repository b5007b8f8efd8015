// The disk that every virtual machine starts from: Debian with GRUB, containerd and one kernel, and
// the packages of that and a newer one.
import { createHash } from 'node:crypto';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cached } from '../real-node/parts/cache.js';
import { run } from '../real-node/parts/run.js';
import { emulator, hardware } from './machine.js';

export interface Disk {
  readonly file: string;
  /** Its SSH key. */
  readonly key: string;
  /** As `uname -r` prints them. The disk boots the old one. */
  readonly kernels: { readonly old: string; readonly new: string };
}

/** Without `grub-pc`, which looks for the disks of the machine that builds. */
const packages = [
  'systemd',
  'systemd-sysv',
  'udev',
  'dbus',
  'kmod',
  'iproute2',
  'libstdc++6',
  'containerd',
  'runc',
  'grub-pc-bin',
  'grub2-common',
  'linux-base',
  'tiny-initramfs',
  'dropbear-bin',
];

const unit = (start: string, more = ''): string =>
  `[Service]\nExecStart=${start}\n${more}\n[Install]\nWantedBy=multi-user.target\n`;
const entry = 'Debian GNU/Linux, with Linux';

const files: Readonly<Record<string, string>> = {
  'etc/hostname': 'vm\n',
  'etc/hosts': '127.0.0.1 localhost vm\n',
  'etc/fstab': '/dev/nvme0n1p1 / ext4 defaults 0 0\n',
  'etc/systemd/network/10-wired.network':
    '[Match]\nName=e*\n[Network]\nAddress=10.0.0.15/24\nGateway=10.0.0.2\n',
  'etc/cni/net.d/10-pods.conflist': JSON.stringify({
    cniVersion: '1.0.0',
    name: 'pods',
    plugins: [{ type: 'loopback' }],
  }),
  'etc/default/grub': `GRUB_DEFAULT=saved
GRUB_TIMEOUT=0
GRUB_DISTRIBUTOR=Debian
GRUB_TERMINAL=console
GRUB_DISABLE_SUBMENU=y
GRUB_DISABLE_RECOVERY=true
GRUB_DISABLE_LINUX_UUID=true
GRUB_CMDLINE_LINUX="console=ttyS0 panic=1 mitigations=off"
`,
  'etc/systemd/system/ssh.service': unit('/usr/sbin/dropbear -F -R -s'),
  'etc/systemd/system/kubelet.service': unit(
    '/opt/bin/kubelet --config=/etc/kubernetes/kubelet.json --kubeconfig=/etc/kubernetes/kubelet.conf $FLAGS',
    'EnvironmentFile=/etc/kubernetes/flags\nRestart=always\n[Unit]\nAfter=containerd.service',
  ),
  'etc/systemd/system/booted.service': unit(
    '/usr/local/sbin/booted',
    'Type=oneshot\n[Unit]\nDefaultDependencies=no\nAfter=local-fs.target\nBefore=basic.target',
  ),

  // A kernel that has come this far is the one to fall back to, and gives the system its version.
  'usr/local/sbin/booted': `#!/bin/sh -e
grub-editenv /boot/grub/grubenv set "saved_entry=${entry} $(uname -r)"
printf 'ID=debian\\nPRETTY_NAME="Debian %s"\\n' "$(uname -r | cut -d+ -f1)" >/run/os-release
ln -sf /run/os-release /etc/os-release
`,
  // dpkg tells the serial console how far it is.
  'usr/local/sbin/unpack-kernel': `#!/bin/sh -e
echo "$1" >>/var/lib/runs
sync /var/lib/runs /var/lib
dpkg --status-fd 3 --install "/opt/kernels/$1.deb" 3>/dev/ttyS0
`,
  // GRUB tries the kernel once. Without its root file system, it panics.
  'usr/local/sbin/try-kernel': `#!/bin/sh -e
grub-mkconfig --output=/boot/grub/grub.cfg
test ! -e /etc/broken || sed -i "/vmlinuz-$1 /s|root=[^ ]*|root=/dev/none|" /boot/grub/grub.cfg
grub-editenv /boot/grub/grubenv set "next_entry=${entry} $1"
`,
  'usr/local/sbin/first-boot': `#!/bin/sh -e
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mountpoint -q /dev || mount -t devtmpfs devtmpfs /dev
grub-install /dev/nvme0n1
grub-mkconfig --output=/boot/grub/grub.cfg
mount -o remount,ro /
echo GRUB is installed
reboot -ff
`,
};

/** The disk's drivers are built in, so there is no initrd. `try-kernel` writes GRUB's menu. */
const addKernels = `set -e
rm -f /etc/kernel/postinst.d/* /etc/kernel/postrm.d/*
mkdir -p /opt/kernels /var/log/journal
cd /opt/kernels
for name in $(apt-cache pkgnames linux-image- | grep -E '^linux-image-[0-9.]+[+]deb[0-9]+-cloud-amd64$' | sort -V | tail -n 2); do
  apt-get download "$name"
  mv "$name"_*.deb "\${name#linux-image-}.deb"
done
dpkg --install "$(ls -v | head -n 1)"`;

const offset = 1024 * 1024;

export async function findDisk(report: (line: string) => void): Promise<Disk> {
  const hash = createHash('sha256').update(JSON.stringify([packages, files, addKernels]));
  const folder = await cached(`vm-${hash.digest('hex').slice(0, 8)}`, async (draft) => {
    report('installing Debian trixie on a disk, which takes minutes');
    await fillRoot(join(draft, 'root'), join(draft, 'key'));
    await makeDisk(draft);
  });
  const [old = '', newer = ''] = (await readdir(join(folder, 'kernels'))).sort(
    new Intl.Collator('en', { numeric: true }).compare,
  );
  return { file: join(folder, 'disk.img'), key: join(folder, 'key'), kernels: { old, new: newer } };
}

async function fillRoot(root: string, key: string): Promise<void> {
  // In namespaces of its own, so that an interrupted installation leaves no mounts.
  const apart = ['--fork', '--kill-child', '--pid', '--mount-proc', '--mount'];
  const options = [
    '--variant=minbase',
    `--include=${packages.join()}`,
    '--customize-hook=chroot "$1" sh -c "$ADD_KERNELS"',
  ];
  await run('unshare', [...apart, 'mmdebstrap', ...options, 'trixie', root], {
    ...process.env,
    ADD_KERNELS: addKernels,
  });
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content, { mode: content.startsWith('#!') ? 0o755 : 0o644 });
  }
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'suite', '-f', key]);
  await run('install', ['-D', '--mode=600', `${key}.pub`, join(root, 'root/.ssh/authorized_keys')]);
  await run('chroot', [root, 'mkdir', '-p', '/etc/dropbear']);
  await run('chroot', [root, 'systemctl', 'enable', 'systemd-networkd', 'ssh', 'booted']);
  await run('chroot', [
    root,
    'systemctl',
    'mask',
    'serial-getty@ttyS0',
    'getty.target',
    'systemd-networkd-wait-online',
    'timers.target',
  ]);
}

/**
 * Only a machine that runs can install GRUB without a loop device, so the disk is booted once with
 * a kernel from outside.
 */
async function makeDisk(draft: string): Promise<void> {
  const root = join(draft, 'root');
  const disk = join(draft, 'disk.img');
  const kernels = (await readdir(join(root, 'opt/kernels'))).map((file) =>
    file.replace(/\.deb$/, ''),
  );
  if (kernels.length < 2) {
    throw new Error(`Debian has only the kernel ${kernels.join()}, and the suite needs two`);
  }
  for (const kernel of kernels) await mkdir(join(draft, 'kernels', kernel), { recursive: true });
  await run('truncate', ['--size=4100M', disk]);
  await run('sh', ['-c', 'echo 2048,,83,* | sfdisk --quiet "$0"', disk]);
  await run('mke2fs', [
    '-q',
    '-t',
    'ext4',
    '-E',
    `offset=${offset},lazy_itable_init=0`,
    '-d',
    root,
    disk,
    '4G',
  ]);
  const installed =
    (await readdir(join(root, 'boot'))).find((file) => file.startsWith('vmlinuz-')) ?? '';
  const line =
    'root=/dev/nvme0n1p1 rootwait rw console=ttyS0 panic=1 mitigations=off init=/usr/local/sbin/first-boot';
  const boot = [
    '-no-reboot',
    '-serial',
    'stdio',
    '-kernel',
    join(root, 'boot', installed),
    '-append',
    line,
  ];
  const output = await run('timeout', [
    '600',
    emulator,
    ...hardware(`file=${disk},format=raw`),
    ...boot,
  ]);
  if (!output.includes('GRUB is installed')) {
    throw new Error(`GRUB was not installed:\n${output.slice(-2000)}`);
  }
  await rm(root, { recursive: true });
}
