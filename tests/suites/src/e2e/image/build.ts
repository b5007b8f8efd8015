import { existsSync } from 'node:fs';
import { chmod, copyFile, cp, mkdir, realpath, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { imageRegistry } from '../real-node/machines/registry.js';
import { run } from '../real-node/parts/run.js';

export const imageName = `${imageRegistry}/gardener-inplace:e2e`;

export interface BuiltImage {
  /** For `ctr images import`. */
  readonly archive: string;
  /** A copy of the image's files. */
  readonly root: string;
  readonly config: { readonly User: string; readonly Env: readonly string[]; readonly Cmd: readonly string[] };
}

const repository = fileURLToPath(new URL('../../../../../', import.meta.url));
const base = 'localhost/node:stand-in';
const forBuild = ['/bin/sh', '/bin/ln', '/bin/mkdir', '/bin/tar', '/bin/gzip', '/usr/bin/env'];
const forAgentPods = ['/bin/sleep', '/usr/bin/nsenter'];
const trustedCertificates = '/etc/ssl/certs/ca-certificates.crt';

/**
 * Builds the repository's Dockerfile without a container engine. Everything is written to `folder`. This is buildah's equivalent of
 * `docker build --tag registry.example/gardener-inplace:0.1.0 --push .` in docs/install.md.
 */
export async function buildImage(folder: string): Promise<BuiltImage> {
  // In a mount namespace of its own, so that an interrupted build leaves no mounts.
  const command = ['--mount', 'buildah', `--root=${folder}/storage`, `--runroot=${folder}/run`];
  const buildah = (...args: string[]): Promise<string> => run('unshare', [...command, ...args], { ...process.env, TMPDIR: folder });

  await writeBase(join(folder, 'base'));
  const registry = (await run('npm', ['config', 'get', 'registry'])).trim();
  const env = [
    'PATH=/usr/bin:/bin',
    `NODE_EXTRA_CA_CERTS=${trustedCertificates}`,
    `npm_config_registry=${registry}`,
    `pnpm_config_registry=${registry}`,
  ];
  await buildah('from', '--name=base', 'scratch');
  await buildah('copy', 'base', join(folder, 'base'), '/');
  await buildah('config', ...env.map((variable) => `--env=${variable}`), 'base');
  await buildah('commit', '--rm', 'base', base);

  const [archive, root] = [join(folder, 'image.tar'), join(folder, 'root')];
  const bases = [`--build-arg=BUILD_BASE=${base}`, `--build-arg=BASE=${base}`];
  await buildah(
    'build',
    '--isolation=chroot',
    '--pull-never',
    ...bases,
    `--tag=${imageName}`,
    `--output=type=local,dest=${root}`,
    repository,
  );
  // buildah creates the folder for root alone.
  await chmod(root, 0o755);
  await buildah('push', imageName, `docker-archive:${archive}:${imageName}`);
  const { OCIv1 } = JSON.parse(await buildah('inspect', '--type=image', imageName)) as { readonly OCIv1: Pick<BuiltImage, 'config'> };
  return { archive, root, config: OCIv1.config };
}

/** The suite uses no image registry, so this machine's Node, npm and shell stand in for `node:24-slim`. */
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
      const others = ['libdl.so.2', 'libpthread.so.0', 'librt.so.1', 'libutil.so.1'].map((name) => join(dirname(library), name));
      for (const other of others.filter(existsSync)) await copy(other);
    }
  }
  await copy(trustedCertificates);
  const npx = await realpath((await run('which', ['npx'])).trim());
  await cp(join(npx, '../..'), join(root, 'usr/lib/node_modules/npm'), { recursive: true, dereference: true });
  for (const name of ['npm', 'npx']) await symlink(`../lib/node_modules/npm/bin/${name}-cli.js`, join(root, 'usr/bin', name));
  for (const name of ['tmp', 'root']) await mkdir(join(root, name), { recursive: true });
}
