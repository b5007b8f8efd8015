// Programs that the suites download from conda-forge, with micromamba.
import { copyFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Unavailable } from '../checks/check.js';
import { cached } from './real-node/parts/cache.js';
import { run } from './real-node/parts/run.js';

export const helmVersion = '4.2.0';

/**
 * Installs packages such as `kubernetes=1.34.3` into a new folder.
 * @returns the folder with their programs
 * @throws Unavailable if micromamba or a package is missing
 */
export async function download(packages: readonly string[], folder: string): Promise<string> {
  const create = ['create', '--yes', '--quiet', '--prefix', folder];
  const channel = ['--override-channels', '--channel', 'conda-forge'];
  await run('micromamba', [...create, ...channel, ...packages]).catch((error: Error) => {
    const reason = error.message.replaceAll('\n', ' ');
    throw new Unavailable(`it needs ${packages.join(' and ')} from conda-forge, and ${reason}`);
  });
  return join(folder, 'bin');
}

/** Copies some programs of the packages into a folder, and keeps nothing else of them. */
export async function downloadPrograms(
  packages: readonly string[],
  programs: readonly string[],
  folder: string,
): Promise<void> {
  const scratch = join(folder, 'scratch');
  try {
    const installed = await download(packages, scratch);
    for (const name of programs) await copyFile(join(installed, name), join(folder, name));
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** The program. It is downloaded once. */
export async function findHelm(): Promise<string> {
  const folder = await cached(`helm-${helmVersion}`, (draft) =>
    downloadPrograms([`kubernetes-helm=${helmVersion}`], ['helm'], draft),
  );
  return join(folder, 'helm');
}
