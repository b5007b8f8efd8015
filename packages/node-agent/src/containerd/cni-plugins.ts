import { exists } from '../journal/files.js';
import type { FileSystem } from '../ports.js';
import { containerdPaths } from './settings.js';
import { listOf, type Table, tableOf, valueAt } from './table.js';
import { criPlugin, runtimePlugin } from './versions.js';

/** Also searched if the file no longer names it, because an earlier agent has replaced it there. */
const debianFolder = '/usr/lib/cni';

/** For ports that cannot list a directory. */
const standardPlugins = ['bandwidth', 'bridge', 'firewall', 'host-local', 'ipvlan', 'loopback', 'macvlan', 'portmap', 'ptp', 'tuning'];

/**
 * containerd is pointed at /opt/cni/bin, where Calico and Cilium install themselves. A node may also need the plugins in the directory
 * that its config.toml names so far, so each missing one gets a script that runs it. Unlike a copy, that follows updates of the package.
 */
export async function forwardCniPlugins(config: Table, files: FileSystem): Promise<void> {
  const named = ['cri', criPlugin, runtimePlugin].flatMap((plugin) => {
    const { bin_dir: one, bin_dirs: several } = tableOf(valueAt(config, ['plugins', plugin, 'cni']));
    return [one, ...listOf(several)];
  });
  for (const folder of new Set([...named, debianFolder])) {
    if (typeof folder !== 'string' || !folder.startsWith('/') || folder === containerdPaths.cniPlugins) continue;
    for (const name of (await files.list?.(folder)) ?? standardPlugins) {
      const [from, to] = [`${containerdPaths.cniPlugins}/${name}`, `${folder}/${name}`];
      if (!(await exists(files, to)) || (await exists(files, from))) continue;
      await files.write(from, `#!/bin/sh\nexec '${to.replaceAll("'", "'\\''")}' "$@"\n`, 0o755);
    }
  }
}
