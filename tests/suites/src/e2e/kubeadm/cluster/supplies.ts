import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { chmod, copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { download, findHelm, helmVersion } from '../../conda-forge.js';
import { writeArchive } from '../../real-node/machines/registry.js';
import { cached } from '../../real-node/parts/cache.js';
import { run } from '../../real-node/parts/run.js';

/** The last two minors that conda-forge has. `new` is the target of examples/pools/kubeadm.yaml. */
export const versions = { old: '1.33.4', new: '1.34.3' } as const;

/** Images are imported, so this name is never resolved. */
export const imageRepository = 'images.test';
export const idleImage = `${imageRepository}/pause:3.10`;
export const etcdTag = '3.7.0-0';

export const minorOf = (version: string): string => version.replace(/\.\d+$/, '');

/**
 * As the first process of a container, a shell ignores signals without a trap. kubeadm's test Job
 * passes `-v`.
 */
const pauseScript = `#!/bin/sh
[ "$1" = -v ] && exit
trap 'exit 0' TERM INT
sleep 2147483647 & wait
`;

/** kubeadm 1.33 passes flags that etcd 3.7 no longer has. */
const etcdScript = `#!/bin/sh
for flag; do shift; case $flag in --experimental-*) ;; *) set -- "$@" "$flag" ;; esac; done
exec /etcd "$@"
`;

/**
 * A folder with what a cluster would download: an apt repository per minor in `packages/`, image
 * archives in `images/`, and kubectl and helm in `bin/`. Made once.
 * @param root the nodes' root folder, for its busybox
 * @param etcd the program
 */
export function findSupplies(
  root: string,
  etcd: string,
  report: (line: string) => void,
): Promise<string> {
  const inputs = [
    { format: 3 },
    versions,
    helmVersion,
    imageRepository,
    etcdTag,
    pauseScript,
    etcdScript,
    root,
    etcd,
  ];
  return cached(`kubeadm-${sha256(JSON.stringify(inputs)).slice(0, 8)}`, async (draft) => {
    report(`packing Kubernetes ${versions.old} and ${versions.new} from conda-forge`);
    const scratch = join(draft, 'scratch');
    for (const name of ['scratch', 'images', 'bin']) await mkdir(join(draft, name));
    for (const version of Object.values(versions)) {
      const programs = await download([`kubernetes=${version}`], join(scratch, version));
      await writeRepository(
        programs,
        version,
        join(draft, 'packages', `v${minorOf(version)}`, 'deb'),
      );
      for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']) {
        const image = {
          files: { [`bin/${name}`]: join(programs, name), ...(await librariesOf('/bin/sh')) },
        };
        await writeArchive(
          image,
          [`${imageRepository}/${name}:v${version}`],
          join(draft, 'images', `${name}-${version}.tar`),
        );
      }
    }
    await writeScriptImages(root, etcd, scratch, join(draft, 'images'));
    await copyFile(join(scratch, versions.new, 'bin/kubectl'), join(draft, 'bin/kubectl'));
    await copyFile(await findHelm(), join(draft, 'bin/helm'));
    await rm(scratch, { recursive: true });
    // apt reads as a user of its own.
    await chmod(draft, 0o755);
  });
}

const sha256 = (content: string | Buffer): string =>
  createHash('sha256').update(content).digest('hex');

/**
 * conda-forge's programs need the dynamic loader, which ldd lists only for a program that also uses
 * a library.
 */
const librariesOf = async (program: string): Promise<Record<string, string>> =>
  Object.fromEntries(
    ((await run('ldd', [program])).match(/\/\S+/g) ?? []).map((path) => [
      path.slice(1),
      realpathSync(path),
    ]),
  );

/** The packages have the names and the form of version that those of pkgs.k8s.io have. */
async function writeRepository(programs: string, version: string, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true });
  const entries: string[] = [];
  for (const name of ['kubeadm', 'kubelet', 'kubectl']) {
    const content = join(dirname(programs), `package-${name}`);
    const control = `Package: ${name}\nVersion: ${version}-1.1\nArchitecture: all\nMaintainer: test\nDescription: ${name}\n`;
    for (const part of ['DEBIAN', 'usr/bin']) await mkdir(join(content, part), { recursive: true });
    await writeFile(join(content, 'DEBIAN/control'), control);
    await copyFile(join(programs, name), join(content, 'usr/bin', name));
    await run('dpkg-deb', [
      '-Znone',
      '--root-owner-group',
      '--build',
      content,
      join(folder, `${name}.deb`),
    ]);
    const bytes = await readFile(join(folder, `${name}.deb`));
    entries.push(
      `${control}Filename: ./${name}.deb\nSize: ${bytes.length}\nSHA256: ${sha256(bytes)}\n`,
    );
  }
  await writeFile(join(folder, 'Packages'), entries.join('\n'));
}

async function writeScriptImages(
  root: string,
  etcd: string,
  scratch: string,
  folder: string,
): Promise<void> {
  const pause = join(scratch, 'pause');
  const starter = join(scratch, 'etcd');
  await writeFile(pause, pauseScript, { mode: 0o755 });
  await writeFile(starter, etcdScript, { mode: 0o755 });
  const shell = { 'bin/busybox': join(root, 'bin/busybox') };
  const links = { 'bin/sh': 'busybox', 'bin/sleep': 'busybox' };
  // kubeadm 1.34 asks for the second name.
  const pauseNames = [idleImage, `${idleImage}.1`];
  await writeArchive(
    { files: { ...shell, pause }, links, command: ['/pause'] },
    pauseNames,
    join(folder, 'pause.tar'),
  );
  const files = { ...shell, etcd, 'bin/etcd': starter };
  await writeArchive(
    { files, links },
    [`${imageRepository}/etcd:${etcdTag}`],
    join(folder, 'etcd.tar'),
  );
}
