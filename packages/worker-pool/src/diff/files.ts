import { toPlain, type File, type Input, type OperatingSystemConfig } from '@gardener-inplace/api';
import { listOf, sameContent } from '../values.js';

/**
 * Lists a node's files: the control plane's, then the OS extension's. Files meant for other hosts
 * are left out.
 *
 * ```ts
 * collectFiles(osc, 'node-1').map(({ path }) => path);
 * ```
 * @param hostName undefined before the host name is known: only files for every host
 * @source gardener-node-agent, `CollectAllFiles`
 */
export function collectFiles(
  oscInput: Input<OperatingSystemConfig>,
  hostName?: string,
): readonly File[] {
  const osc = toPlain<OperatingSystemConfig>(oscInput);
  // Kubernetes knows a host by its name in lower case.
  const names = [hostName, typeof hostName === 'string' ? hostName.toLowerCase() : hostName];
  return [...listOf(osc?.spec?.files), ...listOf(osc?.status?.extensionFiles)].filter((file) =>
    names.includes(file.hostName ?? hostName),
  );
}

/** The files to write and to delete. */
export interface FileChanges {
  /** New or different, in the order of the desired files. */
  readonly changed: readonly File[];
  readonly deleted: readonly File[];
}

/**
 * Computes the files to write and delete. If a path occurs twice, the last entry wins. For whole
 * configurations, use `diffOperatingSystemConfig`.
 *
 * ```ts
 * const { changed, deleted } = diffFiles(collectFiles(applied, host), collectFiles(desired, host));
 * ```
 * @source gardener-node-agent, `computeFileDiffs`
 */
export function diffFiles(applied: readonly File[], desired: readonly File[]): FileChanges {
  const before = byPath(listOf(applied));
  const after = byPath(listOf(desired));
  return {
    changed: [...after.values()].filter((file) => !sameContent(file, before.get(file.path))),
    deleted: [...before.values()].filter(({ path }) => !after.has(path)),
  };
}

const byPath = (files: readonly File[]): ReadonlyMap<string, File> =>
  new Map(files.map((file) => [file.path, file]));
