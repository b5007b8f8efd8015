import { createHash } from 'node:crypto';
import { chmod, mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { cached } from './cache.js';
import { run } from './run.js';

/** The last Debian whose systemd still runs on cgroup version 1. */
const release = 'bookworm';
const packages = [
  'systemd-sysv',
  'dbus',
  'containerd',
  'runc',
  'containernetworking-plugins',
  'iproute2',
  'busybox-static',
];

/** Nodes are ready only with a network for pods; most pods do not use it. */
const network = {
  cniVersion: '1.0.0',
  name: 'pods',
  plugins: [
    {
      type: 'bridge',
      bridge: 'cni0',
      isGateway: true,
      ipam: { type: 'host-local', ranges: [[{ subnet: '10.99.1.0/24' }]] },
    },
  ],
};

/**
 * systemd-nspawn mounts the controllers of cgroup version 1 read-only, and containers need them.
 * The kubelet sets three settings of the kernel, which are the whole machine's: it finds files in
 * their place that have the values it wants.
 */
const prepare = `[Unit]
DefaultDependencies=no
Before=containerd.service kubelet.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c 'for folder in /sys/fs/cgroup/*/; do mountpoint -q $folder && mount -o remount,bind,rw $folder; done; exit 0'
ExecStart=/bin/sh -c 'cd /run; echo 1 >one; echo 10 >ten; mount --bind one /proc/sys/vm/overcommit_memory; mount --bind ten /proc/sys/kernel/panic; mount --bind one /proc/sys/kernel/panic_on_oops'
[Install]
WantedBy=multi-user.target
`;

const files: Readonly<Record<string, string>> = {
  'etc/machine-id': '',
  'etc/cni/net.d/10-pods.conflist': JSON.stringify(network),
  'etc/systemd/system.conf.d/stop.conf': '[Manager]\nDefaultTimeoutStopSec=3s\n',
  'etc/systemd/system/prepare.service': prepare,
};

/**
 * The folder that all nodes start from: Debian with systemd and containerd, without a kubelet and
 * without our agent. Made once, from Debian's packages.
 */
export async function findRootFolder(report: (line: string) => void): Promise<string> {
  const hash = createHash('sha256')
    .update(JSON.stringify([packages, files]))
    .digest('hex')
    .slice(0, 8);
  return cached(`root-${release}-${hash}`, async (draft) => {
    const begin = performance.now();
    report(`installing Debian ${release} into a folder`);
    // In namespaces of its own, so that an interrupted installation leaves no mounts.
    const apart = ['--fork', '--kill-child', '--pid', '--mount-proc', '--mount'];
    await run('unshare', [
      ...apart,
      'debootstrap',
      '--variant=minbase',
      `--include=${packages.join()}`,
      release,
      draft,
    ]);
    await chmod(draft, 0o755);
    for (const folder of ['var/cache/apt/archives', 'var/lib/apt/lists']) {
      for (const entry of await readdir(join(draft, folder))) {
        await rm(join(draft, folder, entry), { recursive: true });
      }
    }
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(draft, path)), { recursive: true });
      await writeFile(join(draft, path), content);
    }
    await symlink(
      '/etc/systemd/system/prepare.service',
      join(draft, 'etc/systemd/system/multi-user.target.wants/prepare.service'),
    );
    report(`installed Debian ${release} in ${Math.round((performance.now() - begin) / 1_000)} s`);
  });
}
