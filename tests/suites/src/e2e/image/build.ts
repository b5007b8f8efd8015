import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { imageRegistry } from '../real-node/machines/registry.js';
import { run } from '../real-node/parts/run.js';
import { commitStandInBase } from './stand-in-base.js';

export const imageName = `${imageRegistry}/gardener-inplace:e2e`;

export interface BuiltImage {
  /** For `ctr images import`. */
  readonly archive: string;
  /** A copy of the image's files. */
  readonly root: string;
  readonly config: {
    readonly User: string;
    readonly Env: readonly string[];
    readonly Cmd: readonly string[];
  };
}

const repository = fileURLToPath(new URL('../../../../../', import.meta.url));
const base = 'localhost/node:stand-in';

/**
 * Builds the repository's Dockerfile without a container engine. Everything is written to `folder`.
 * This is buildah's equivalent of this command in docs/start/install.md:
 * `docker build --tag registry.example/gardener-inplace:0.1.0 --push .`
 */
export async function buildImage(folder: string): Promise<BuiltImage> {
  // In a mount namespace of its own, so that an interrupted build leaves no mounts.
  const command = ['--mount', 'buildah', `--root=${folder}/storage`, `--runroot=${folder}/run`];
  const buildah = (...args: string[]): Promise<string> =>
    run('unshare', [...command, ...args], { ...process.env, TMPDIR: folder });

  await commitStandInBase(buildah, join(folder, 'base'), base);

  const archive = join(folder, 'image.tar');
  const root = join(folder, 'root');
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
  const { OCIv1 } = JSON.parse(await buildah('inspect', '--type=image', imageName)) as {
    readonly OCIv1: Pick<BuiltImage, 'config'>;
  };
  return { archive, root, config: OCIv1.config };
}
