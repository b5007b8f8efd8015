import { createHash } from 'node:crypto';
import { readdir, rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type ImageExtractor, type ImageFile, paths } from '@gardener-inplace/node-update';
import { belowRoot } from './below-root.js';
import { execute } from './execute.js';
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
  let last: Promise<void> = Promise.resolve();
  return {
    extract: (file, signal) => {
      const next = last.then(() => extract(file, options, signal));
      last = next.catch(() => undefined);
      return next;
    },
    pull: (image, signal) => pullImage(image, options, signal),
    has: async (image, signal) => {
      const brief = { ...options, deadlineMilliseconds: briefMilliseconds };
      return (
        (await ctr(['list', '--quiet', `name==${JSON.stringify(image)}`], brief, signal)).trim() !==
        ''
      );
    },
    remove: async (image) => {
      await ctr(['remove', '--sync', image], {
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
  const directory = await stateDirectory(options);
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
  // One mount point per image: ctr reuses a snapshot of the same name, whichever image it was made
  // from.
  const view = join(
    await stateDirectory(options),
    mountPrefix + createHash('sha256').update(file.image).digest('hex').slice(0, 16),
  );
  await makeDirectory(view);
  try {
    await ctr(['mount', file.image, view], options, signal);
    const from = await belowRoot(view, file.filePathInImage, 'followed');
    const destination = await belowRoot(root, file.destination, 'itself');
    await replaceFile(destination, file.mode, (target) => copyInto(target, from));
    // A killed agent may have created these directories without syncing them. Read-only ones cannot
    // be synced.
    for (const parent of directoriesAbove(dirname(destination), root)) {
      await syncDirectory(parent).catch(() => undefined);
    }
  } catch (error) {
    await unmount(view, options).catch(() => undefined);
    throw error;
  }
  await unmount(view, options);
}

/**
 * ctr 2 fetches the manifests of all platforms unless told not to, and a mirror may lack them. ctr
 * 1 neither does so nor has the flag.
 */
async function pullImage(
  image: string,
  options: ContainerdImagesOptions,
  signal: AbortSignal,
): Promise<void> {
  const args = ['--hosts-dir', '/etc/containerd/certs.d', image];
  try {
    await ctr(['pull', '--skip-metadata', ...args], options, signal);
  } catch (error) {
    if (!String(error).includes('not defined: -skip-metadata')) throw error;
    await ctr(['pull', ...args], options, signal);
  }
}

/**
 * Takes no signal, so that an agent that is stopping still unmounts. ctr succeeds if nothing is
 * mounted.
 */
async function unmount(view: string, options: ContainerdImagesOptions): Promise<void> {
  await ctr(['unmount', '--rm', view], { ...options, deadlineMilliseconds: briefMilliseconds });
  await rm(view, { recursive: true, force: true });
  await syncDirectory(dirname(view));
}

const stateDirectory = ({ root = '/' }: ContainerdImagesOptions): Promise<string> =>
  belowRoot(resolve(root), dirname(paths.journal), 'followed');

const ctr = (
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
