import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { run } from '../parts/run.js';

/**
 * The root file system of a machine: the shared root folder, with the machine's changes on an ext4
 * image. Paths are the machine's.
 */
export interface Drive {
  /** Where the host has mounted it. */
  readonly path: string;
  /** Undefined if there is no such file. */
  read(path: string): Promise<string | undefined>;
  /** Creates the folders too. Default mode: 0o644. */
  write(path: string, content: string, mode?: number): Promise<void>;
  remove(path: string): Promise<void>;
  sync(): Promise<void>;
  remount(mode: 'ro' | 'rw'): Promise<void>;
  /** Keeps only what has reached the block device. The machine must be off. */
  loseUnsynced(): Promise<void>;
}

export async function createDrive(root: string, home: string): Promise<Drive> {
  const image = join(home, 'drive.img');
  const device = join(home, 'device');
  const top = join(home, 'disk');
  const mount = async (): Promise<void> => {
    // Without periodic commits and ext4's flush on rename, data is safe only after an fsync.
    await run('mount', [
      '-t',
      'ext4',
      '-o',
      'loop,commit=3600,noauto_da_alloc,noinit_itable',
      image,
      device,
    ]);
    for (const part of ['changes', 'work']) await mkdir(join(device, part), { recursive: true });
    await run('mount', [
      '-t',
      'overlay',
      'overlay',
      '-o',
      `lowerdir=${root},upperdir=${device}/changes,workdir=${device}/work`,
      top,
    ]);
  };
  for (const folder of [device, top]) await mkdir(folder);
  await run('mkfs.ext4', ['-q', '-m', '0', image, '3G']);
  await mount();
  return {
    path: top,
    read: (path) =>
      readFile(join(top, path), 'utf8').catch((error: NodeJS.ErrnoException) => {
        if (error.code === 'ENOENT') return undefined;
        throw error;
      }),
    write: async (path, content, mode = 0o644) => {
      await mkdir(dirname(join(top, path)), { recursive: true });
      await writeFile(join(top, path), content, { mode });
    },
    remove: (path) => rm(join(top, path), { recursive: true, force: true }),
    sync: async () => {
      await run('sync', ['--file-system', device]);
    },
    remount: async (mode) => {
      await run('mount', ['--options-mode=ignore', '-o', `remount,${mode}`, top]);
    },
    loseUnsynced: async () => {
      // Unmounting flushes the cache, so the image is copied first.
      await run('cp', ['--sparse=always', image, `${image}.cut`]);
      await run('umount', [top, device]);
      await rename(`${image}.cut`, image);
      await mount();
    },
  };
}
