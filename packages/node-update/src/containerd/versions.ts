import { asList, merged, type Table, asTable } from './table.js';

export const criPlugin = 'io.containerd.grpc.v1.cri';
// Version 3 of the file splits that plugin in two.
export const imagesPlugin = 'io.containerd.cri.v1.images';
export const runtimePlugin = 'io.containerd.cri.v1.runtime';

/**
 * Whether `containerd --version` names this release or a later one. Undefined if the release is
 * unknown.
 */
export function isAtLeast(
  release: string | undefined,
  major: number,
  minor: number,
): boolean | undefined {
  const [, first, second] = /(\d{1,9})\.(\d{1,9})\.\d/.exec(release ?? '') ?? [];
  return first === undefined
    ? undefined
    : Number(first) > major || (Number(first) === major && Number(second) >= minor);
}

/**
 * @throws Error if the installed containerd does not know the file's version. It would not start,
 *   or ignore the settings.
 */
export function readConfigVersion(config: Table, release: string | undefined): number {
  const version = config['version'] ?? 1n;
  if (typeof version !== 'bigint' || version < 1n || version > 4n) {
    throw new Error('version must be 1, 2, 3 or 4');
  }
  if (version === 3n && isAtLeast(release, 2, 0) === false) {
    throw new Error('version 3 needs containerd 2.0 or newer');
  }
  if (version === 4n && isAtLeast(release, 2, 3) === false) {
    throw new Error('version 4 needs containerd 2.3 or newer');
  }
  return Number(version);
}

/** An unknown release counts as 1.x if that could read the file, because 1.x fills in less. */
export const mayBeRelease1 = (config: Table, release: string | undefined): boolean =>
  readConfigVersion(config, release) < 3 && isAtLeast(release, 2, 0) !== true;

/** The plugins that version 1 files configure or disable, by their type. */
const pluginsByType: Readonly<Record<string, readonly string[]>> = {
  'grpc.v1': ['cri'],
  'gc.v1': ['scheduler'],
  'internal.v1': ['opt', 'restart', 'tracing'],
  'metadata.v1': ['bolt'],
  'monitor.v1': ['cgroups'],
  'nri.v1': ['nri'],
  'runtime.v1': ['linux'],
  'runtime.v2': ['task'],
  'service.v1': ['diff-service', 'tasks-service'],
  'snapshotter.v1': ['aufs', 'btrfs', 'devmapper', 'native', 'overlayfs', 'zfs'],
  'tracing.processor.v1': ['otlp'],
};

export function fullName(plugin: string): string {
  const [type] = Object.entries(pluginsByType).find(([, names]) => names.includes(plugin)) ?? [];
  return type === undefined ? plugin : `io.containerd.${type}.${plugin}`;
}

const pluginLists = ['disabled_plugins', 'required_plugins'];

/**
 * Turns a file of version 1, or without a version, into one of version 2. In version 1, containerd
 * 1.x reads only short plugin names such as `cri`, and 2.0 to 2.2 ignore the CRI settings under
 * either name.
 */
export function upgraded(config: Table, release: string | undefined): Table {
  if (readConfigVersion(config, release) > 2) return config;
  const plugins = Object.entries(asTable(config['plugins']))
    // If a plugin has both names, the short one was in effect.
    .sort(([a], [b]) => Number(b.includes('.')) - Number(a.includes('.')))
    .reduce<Table>((all, [name, values]) => merged(all, { [fullName(name)]: values }), {});
  const lists = pluginLists
    .filter((key) => key in config)
    .map((key) => [key, asList(config[key]).map(String).map(fullName)] as const);
  return {
    ...config,
    ...Object.fromEntries(lists),
    ...(Object.keys(plugins).length > 0 && { plugins }),
    version: 2n,
  };
}

/** @throws Error if the file has a short plugin name, with which containerd 1.x does not start */
export function checkPluginNames(config: Table): void {
  const names = [
    ...Object.keys(asTable(config['plugins'])),
    ...pluginLists.flatMap((key) => asList(config[key]).map(String)),
  ];
  const short = names.find((name) => name.split('.').length < 4);
  if (short !== undefined) {
    throw new Error(`the plugin ${short} needs its full name, such as ${criPlugin}`);
  }
}
