// Pulls container images with containerd's `ctr`, and copies files such as the kubelet out of them.
// A pull uses the agent's proxy variables with containerd 1.7, and containerd's own with version 2.
import { randomBytes } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import type { ImageExtractor, ImageFile } from '@gardener-inplace/node-update';
import { paths } from '@gardener-inplace/node-update/internal';
import { belowRoot } from './below-root.js';
import { execute, outputOf } from './execute.js';
import {
  copyInto,
  directoriesAbove,
  makeDirectory,
  replaceFile,
  syncDirectory,
  unlessCode,
} from './rooted-files.js';

/** How `createContainerdImages` calls `ctr`, and where it writes. */
export interface ContainerdImagesOptions {
  /** Directory with the node's files. Default: `/`. */
  readonly root?: string;
  /** Program and first arguments. Default `['ctr']`. */
  readonly program?: readonly string[] | undefined;
  /** Time limit of one pull. Default: 5 minutes. */
  readonly deadlineMilliseconds?: number;
}

const mountPrefix = 'image-mount-';
/** Time limit of the calls that download nothing. */
const briefMilliseconds = 30_000;

/** Extracts files from container images with `ctr`, one at a time. */
export function createContainerdImages(options: ContainerdImagesOptions = {}): ImageExtractor {
  let lastExtraction: Promise<void> = Promise.resolve();
  return {
    extract: (file, signal) => {
      const extraction = lastExtraction.then(() => extract(file, options, signal));
      lastExtraction = extraction.catch(() => undefined);
      return extraction;
    },
    pull: (image, signal) => pullImage(image, options, signal),
    has: async (image, signal) => {
      const brief = { ...options, deadlineMilliseconds: briefMilliseconds };
      const names = await runCtr(
        ['list', '--quiet', `name==${JSON.stringify(image)}`],
        brief,
        signal,
      );
      return names.trim() !== '';
    },
    remove: async (image) => {
      await runCtr(['remove', '--sync', image], {
        ...options,
        deadlineMilliseconds: briefMilliseconds,
      });
    },
  };
}

/**
 * Unmounts the images that a killed agent left mounted. Mount points are in the agent's state
 * directory, because containerd keeps the snapshot of a mount across a reboot, under the name of
 * the mount point.
 */
export async function removeImageMounts(options: ContainerdImagesOptions): Promise<void> {
  const directory = await locateStateDirectory(options);
  const names = (await readdir(directory).catch(unlessCode('ENOENT'))) ?? [];
  for (const name of names) {
    if (name.startsWith(mountPrefix)) await unmount(join(directory, name), options);
  }
}

async function extract(
  file: ImageFile,
  options: ContainerdImagesOptions,
  signal: AbortSignal,
): Promise<void> {
  const { root = '/' } = options;
  // A mount that is still busy must not block the update. The next extraction or start tries again.
  await removeImageMounts(options).catch(() => undefined);
  await pullImage(file.image, options, signal);

  // No name is used twice. ctr reuses a snapshot of the same name, whichever image it was made
  // from. And since containerd 2.2, a name stays taken after the unmount, until garbage collection.
  const mountName = mountPrefix + randomBytes(8).toString('hex');
  const mountPoint = join(await locateStateDirectory(options), mountName);
  await makeDirectory(mountPoint);
  try {
    await runCtr(['mount', file.image, mountPoint], options, signal);
    const from = await belowRoot(mountPoint, file.filePathInImage, 'followed');
    const destination = await belowRoot(root, file.destination, 'itself');
    await replaceFile(destination, file.mode, (target) => copyInto(target, from));
    // A killed agent may have created these directories without syncing them. Read-only ones cannot
    // be synced.
    for (const parent of directoriesAbove(dirname(destination), root)) {
      await syncDirectory(parent).catch(() => undefined);
    }
  } catch (error) {
    await unmount(mountPoint, options).catch(() => undefined);
    throw error;
  }
  await unmount(mountPoint, options);
}

/**
 * Pulls an image. ctr 2 needs `--skip-metadata`, or it fetches the manifests of all platforms,
 * which a mirror may lack. ctr 1 does not fetch them and rejects the flag, so the pull is then
 * repeated without it.
 */
async function pullImage(
  image: string,
  options: ContainerdImagesOptions,
  signal: AbortSignal,
): Promise<void> {
  const args = ['--hosts-dir', '/etc/containerd/certs.d', image];
  try {
    await runCtr(['pull', '--skip-metadata', ...args], options, signal);
  } catch (error) {
    if (!outputOf(error).includes('not defined: -skip-metadata')) throw error;
    await runCtr(['pull', ...args], options, signal);
  }
}

/**
 * Unmounts an image and removes its mount point. It takes no signal, so that an agent that is
 * stopping still unmounts. ctr succeeds if nothing is mounted.
 */
async function unmount(mountPoint: string, options: ContainerdImagesOptions): Promise<void> {
  await runCtr(['unmount', '--rm', mountPoint], {
    ...options,
    deadlineMilliseconds: briefMilliseconds,
  });
  await rm(mountPoint, { recursive: true, force: true });
  await syncDirectory(dirname(mountPoint));
}

const locateStateDirectory = ({ root = '/' }: ContainerdImagesOptions): Promise<string> =>
  belowRoot(resolve(root), dirname(paths.journal), 'followed');

const runCtr = (
  args: readonly string[],
  { root = '/', program = ['ctr'], deadlineMilliseconds = 300_000 }: ContainerdImagesOptions,
  signal?: AbortSignal,
): Promise<string> =>
  execute(program, ['--namespace', 'k8s.io', 'images', ...args], {
    deadlineMilliseconds,
    // A pull redraws its progress ten times a second, even into a pipe.
    discardsOutput: args[0] !== 'list',
    environment: { INPLACE_ROOT: root },
    ...(signal && { signal }),
  });
