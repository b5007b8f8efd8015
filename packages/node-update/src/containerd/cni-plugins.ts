import { exists } from '../journal/files.js';
import type { FileSystem } from '../ports.js';
import { containerdPaths } from './settings.js';
import { asList, type Table, asTable, valueAt } from './table.js';
import { criPlugin, runtimePlugin } from './versions.js';

/** For ports that cannot list a directory. */
const standardPlugins = [
  'bandwidth',
  'bridge',
  'firewall',
  'host-local',
  'ipvlan',
  'loopback',
  'macvlan',
  'portmap',
  'ptp',
  'tuning',
];

/** The directories in which a config.toml looks for CNI plugins. */
export const listCniFolders = (config: Table): readonly unknown[] =>
  ['cri', criPlugin, runtimePlugin].flatMap((plugin) => {
    const { bin_dir: one, bin_dirs: several } = asTable(
      valueAt(config, ['plugins', plugin, 'cni']),
    );
    return [one, ...asList(several)];
  });

/**
 * containerd is pointed at /opt/cni/bin, where Calico and Cilium install themselves. A node may
 * also need the plugins in the directories that it used so far, so each missing one gets a script
 * that runs it. Unlike a copy, that follows updates of the package.
 */
export async function forwardCniPlugins(
  folders: readonly unknown[],
  files: FileSystem,
  unmanaged: readonly string[] = [],
): Promise<void> {
  for (const folder of folders) {
    if (
      typeof folder !== 'string' ||
      !folder.startsWith('/') ||
      folder === containerdPaths.cniPlugins
    ) {
      continue;
    }
    for (const name of (await files.list?.(folder)) ?? standardPlugins) {
      const from = `${containerdPaths.cniPlugins}/${name}`;
      const to = `${folder}/${name}`;
      if (unmanaged.includes(from) || !(await exists(files, to)) || (await exists(files, from))) {
        continue;
      }
      await files.write(from, `#!/bin/sh\nexec '${to.replaceAll("'", "'\\''")}' "$@"\n`, 0o755);
    }
  }
}
