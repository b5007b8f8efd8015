// No public image registry is used, so this machine's Node, npm and shell stand in for the base of
// the Dockerfile.
import { existsSync } from 'node:fs';
import { copyFile, cp, mkdir, realpath, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { run } from '../real-node/parts/run.js';

const forBuild = ['/bin/sh', '/bin/ln', '/bin/mkdir', '/bin/tar', '/bin/gzip', '/usr/bin/env'];
const forAgentPods = ['/bin/sleep', '/usr/bin/nsenter'];
const trustedCertificates = '/etc/ssl/certs/ca-certificates.crt';

/**
 * Names the architecture that the base claims. An image's own metadata cannot show which base it
 * was built on.
 * @public the release rehearsal loads it from dist, which knip cannot see
 */
export const architectureFile = '/etc/stand-in-architecture';

/**
 * Makes it an image in buildah's storage.
 * @param folder a new one, for its files
 * @param arch what the image claims to be for; its programs are this machine's
 */
export async function commitStandInBase(
  buildah: (...args: string[]) => Promise<string>,
  folder: string,
  name: string,
  arch = process.arch.replace('x64', 'amd64'),
): Promise<void> {
  await writeBase(folder);
  await writeFile(join(folder, architectureFile), arch);
  const registry = (await run('npm', ['config', 'get', 'registry'])).trim();
  const env = [
    'PATH=/usr/bin:/bin',
    `NODE_EXTRA_CA_CERTS=${trustedCertificates}`,
    `npm_config_registry=${registry}`,
    `pnpm_config_registry=${registry}`,
  ];
  await buildah('from', '--name=base', 'scratch');
  await buildah('copy', 'base', folder, '/');
  await buildah('config', `--arch=${arch}`, ...env.map((variable) => `--env=${variable}`), 'base');
  await buildah('commit', '--rm', 'base', name);
}

async function writeBase(root: string): Promise<void> {
  const copy = async (source: string, path = source): Promise<void> => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await copyFile(source, join(root, path));
  };
  const programs = {
    '/usr/bin/node': process.execPath,
    ...Object.fromEntries([...forBuild, ...forAgentPods].map((path) => [path, path])),
  };
  for (const [path, source] of Object.entries(programs)) {
    await copy(source, path);
    for (const library of (await run('ldd', [source])).match(/\/\S+/g) ?? []) {
      await copy(library);
      // The native tools of the build link against these parts of glibc.
      const others = ['libdl.so.2', 'libpthread.so.0', 'librt.so.1', 'libutil.so.1'].map((name) =>
        join(dirname(library), name),
      );
      for (const other of others.filter(existsSync)) await copy(other);
    }
  }
  await copy(trustedCertificates);
  const npx = await realpath((await run('which', ['npx'])).trim());
  await cp(join(npx, '../..'), join(root, 'usr/lib/node_modules/npm'), {
    recursive: true,
    dereference: true,
  });
  for (const name of ['npm', 'npx']) {
    await symlink(`../lib/node_modules/npm/bin/${name}-cli.js`, join(root, 'usr/bin', name));
  }
  for (const name of ['tmp', 'root']) await mkdir(join(root, name), { recursive: true });
}
